# SPDX-License-Identifier: GPL-2.0-or-later
"""Divides work into requests of a limited size."""
from typing import Callable, Iterable, Iterator, List, TypeVar

T = TypeVar("T")


def batches(items: Iterable[T], most: int, most_bytes: int = 0,
            size_of: Callable[[T], int] = lambda item: 0) -> Iterator[List[T]]:
    """An item that is larger than most_bytes is a batch of its own."""
    batch: List[T] = []
    size = 0
    for item in items:
        if batch and (size + size_of(item) > most_bytes or len(batch) == most):
            yield batch
            batch, size = [], 0
        batch.append(item)
        size += size_of(item)
    if batch:
        yield batch
