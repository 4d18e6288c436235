# SPDX-License-Identifier: GPL-2.0-or-later
"""An XML tree that records what has been read. Whatever is left at the end is a to-do, so an element, an
attribute or a value that the converter does not know cannot be lost silently."""
from typing import Callable, Dict, Iterator, List, Optional, Set, TypeVar

from verbs.importer.notes import todo

T = TypeVar("T")
WITHOUT_EFFECT = ("id", "description")


class Element:
    def __init__(self, tag: str, attributes: Dict[str, str]) -> None:
        self.tag, self.id = tag, attributes.get("id", "")
        self.has_text = False
        self._attributes = attributes
        self._children: List[Element] = []
        self._unread: Set[str] = set(attributes).difference(WITHOUT_EFFECT)
        self._is_read = False

    def append(self, child: "Element") -> None:
        self._children.append(child)

    def walk(self) -> Iterator["Element"]:
        """This element and all below it. They do not count as read."""
        yield self
        for child in self._children:
            yield from child.walk()

    def children(self, *tags: str) -> List["Element"]:
        """The children with one of these tags. Their own attributes and children remain to be read."""
        found = [child for child in self._children if child.tag in tags]
        for child in found:
            child._is_read = True
        return found

    def has(self, name: str) -> bool:
        return name in self._attributes

    def get(self, name: str, default: str = "") -> str:
        """An attribute that may have any value, such as a name."""
        self._unread.discard(name)
        return self._attributes.get(name, default)

    def read(self, name: str, parse: Callable[[str], Optional[T]], default: T) -> Optional[T]:
        """If parse() returns None, so does this, and the attribute remains unread."""
        value = parse(self._attributes[name]) if self.has(name) else default
        if value is not None:
            self._unread.discard(name)
        return value

    def choice(self, name: str, *known: str) -> Optional[str]:
        """One of the known values, in lower case. The first is the default."""
        return self.read(name, lambda text: text.lower() if text.lower() in known else None, known[0])

    def dismiss(self) -> None:
        """Marks all of the element as read, because it has no effect or one note covers it."""
        for element in self.walk():
            element._is_read, element.has_text = True, False
            element._unread.clear()

    def note_unread(self, about: str = "") -> None:
        about = self.id or about
        for name in sorted(self._unread):
            todo(about or self.tag, f"attribute '{name}' of <{self.tag}> is not imported: zcsmgr.conf has no "
                 "equivalent for it, or for its value. Check whether you need it")
        if self.has_text:
            todo(about or self.tag, f"the text in <{self.tag}> is not imported. Check whether you need it")
        for child in self._children:
            if child._is_read:
                child.note_unread(about)
            else:
                todo(child.id or about or self.tag, f"element <{child.tag}> in <{self.tag}> is not imported: "
                     "zcsmgr.conf has no equivalent. Check whether you need it")
