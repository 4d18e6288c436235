# SPDX-License-Identifier: GPL-2.0-or-later
"""Finds the settings in which two versions of zcsmgr.conf differ."""
import re
from typing import Any, Dict, Iterator, List, Tuple

from base import settings

# Any other value may have a password, even mount options.
SHOWN = re.compile(r"(.*[._])?(timeout|interval|grace|lease|delay|after|limit|window|ip|interface|gateway)")


def _label(item: Any) -> str:
    return str(item.get("name") or item.get("node") or item.get("type") or "entry").strip('"')


def _flatten(value: Any, path: str = "") -> Iterator[Tuple[str, Any]]:
    if isinstance(value, dict):
        for name, member in value.items():
            yield from _flatten(member, f"{path}.{name}".lstrip("."))
    elif value and isinstance(value, list) and isinstance(value[0], dict):
        labels = [_label(item) if isinstance(item, dict) else "entry" for item in value]
        for index, (label, item) in enumerate(zip(labels, value)):
            number = labels[:index + 1].count(label)
            yield from _flatten(item, f"{path}.{label}{f'[{number}]' * (number > 1)}")
    else:
        yield path, value


def values(text: str) -> Dict[str, Any]:
    """All settings, by their dotted paths. Raises ValueError."""
    return dict(_flatten(settings.libconfig(text).value))


def describe(old_text: str, new_text: str) -> List[str]:
    """Leaves out the values that may be secret."""
    try:
        old, new = values(old_text), values(new_text)
    except ValueError:  # The daemon's parser has accepted both.
        return []
    return [f"{path} from {old.get(path, '(not set)')} to {new.get(path, '(not set)')}"
            if SHOWN.fullmatch(path)
            else f"{path} is {'added' if path not in old else 'changed' if path in new else 'removed'}"
            for path in {**old, **new} if old.get(path) != new.get(path)]


def _resources(text: str) -> Dict[Tuple[str, int], Dict[str, Any]]:
    return {(_label(service), index): resource for service in settings.libconfig(text).value["services"]
            for index, resource in enumerate(service["stack"])}


def of_resources(old_text: str, new_text: str) -> Dict[Tuple[str, int], Dict[str, str]]:
    """The changed settings of each resource, by its service and its place in the stack. A removed setting
    is empty. The daemon's parser must have accepted both texts."""
    try:
        old, new = _resources(old_text), _resources(new_text)
    except ValueError:
        return {}
    return {place: {key: str(resource.get(key, "")) for key in {**old.get(place, {}), **resource}
                    if old.get(place, {}).get(key) != resource.get(key)}
            for place, resource in new.items()}
