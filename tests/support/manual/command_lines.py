# SPDX-License-Identifier: GPL-2.0-or-later
"""Finds the command lines of the manual: README.md, docs/*.md, the man pages and every `--help`. Also finds
the commands that messages quote.

Whatever looks like a command counts as one, so that a line with an unknown program is not missed."""

import ast
import pathlib
import re
from typing import Iterator, NamedTuple

from support.paths import SOURCE

C_TOKEN = re.compile(r"""/\*.*?\*/|'(?:[^'\\]|\\.)+'|((?:"(?:[^"\\\n]|\\.)*"[\s\\]*)+)""", re.S)
# A program, perhaps in a subshell or after variables. " = " and "{" belong to settings.
COMMAND = re.compile(r"\(?(\w+=\$\(|(\w+=[^\s\"]+ )*)[./]*[a-z][\w./-]*( (?![={]).*)?(?<![^\\][;{])")
MESSAGE_COMMAND = re.compile(r"(?!.*( = |\{ |: ))[a-z][\w-]+ \S.*")
COMMENT = re.compile(r"""((?:[^'"]|'[^']*'|"[^"]*")*?)\s+# (.*)""")
LIST_ITEM = re.compile(r" *([-*]|\d+\.) +")
FENCED = re.compile(r"^ *```.*?\n(.*?)^ *```", re.M | re.S)
HELP = re.compile(r"^(Usage:|Examples?$)", re.M)


class Line(NamedTuple):
    text: str
    file: str
    is_displayed: bool  # in a block of its own, not within a sentence


def _displayed(block: str) -> Iterator[str]:
    """A comment that begins with "or:" has a command too. Columns of text belong to a diagram."""
    for line in re.sub(r"\s*\\\n\s*", " ", block).splitlines():
        line = line.strip().removeprefix("$ ")
        if commented := COMMENT.fullmatch(line):
            line = commented[1]
            if commented[2].startswith("or: "):
                yield commented[2].removeprefix("or: ")
        if COMMAND.fullmatch(line) and "   " not in line:
            yield line


def _quoted(prose: str) -> Iterator[str]:
    """A single word is a name, unless the text says to run it."""
    for run, quote in re.findall(r"(\b[Rr]un\s+)?`([^`]+)`", prose):
        line = " ".join(quote.replace("\\|", "|").split())
        if COMMAND.fullmatch(line) and (run or " " in line):
            yield line


def _markdown(text: str) -> tuple[str, str]:
    """The code blocks and the prose. A block is indented by four more than its list item. Lines that are
    indented further are output, unless they continue a command."""
    blocks, prose, margin, indent_of_block = FENCED.findall(text), [""], 0, 0
    for line in re.sub(r" \\\n +", " ", FENCED.sub("", text)).expandtabs(4).splitlines():
        indent = len(line) - len(line.lstrip())
        if indent >= margin + 4 and not prose[-1]:
            indent_of_block = min(indent_of_block or indent, indent)
            if indent == indent_of_block:
                blocks.append(line)
            continue
        if item := LIST_ITEM.match(line):
            margin = item.end()
        elif line:
            margin = min(margin, indent)
        indent_of_block = 0 if line else indent_of_block
        prose.append(line.strip())
    return "\n".join(blocks), "\n".join(prose)


def _page(path: pathlib.Path) -> tuple[str, str]:
    blocks, prose = _markdown(path.read_text(encoding="utf-8"))
    if path.name == "troubleshooting.md":  # the first column of a table quotes symptoms
        prose = re.sub(r"^\|[^|]*\|", "", prose, flags=re.M)
    return blocks, prose


def _man_page(path: pathlib.Path) -> tuple[str, str]:
    """Bold text is quoted. The synopsis and the tags of paragraphs give a syntax."""
    text = path.read_text(encoding="utf-8")
    text = re.sub(r"^\.SH SYNOPSIS.*?(?=^\.SH)|^\.T[PQ][^\n]*\n[^\n]*", "", text, flags=re.M | re.S)
    blocks = re.findall(r"^\.(?:nf|EX)\n(.*?)^\.(?:fi|EE)", text, re.M | re.S)
    bold = re.findall(r'^\.BI? (.*)|^\.(?:BR|RB \S+) "(.*?)"|\\fB(.*?)\\f[RP]', text, re.M)

    def plain(troff: str) -> str:
        for escape, character in ("\\-", "-"), ("\\(dq", '"'), ("\\(aq", "'"), ("\\&", ""), ("\\e", "\\"):
            troff = troff.replace(escape, character)
        return re.sub(r"\\f[BIRP]", "", troff)

    return plain("".join(blocks)), plain(" ".join(f"`{''.join(one)}`" for one in bold).replace('"', ""))


def _lines(file: str, blocks: str, prose: str) -> Iterator[Line]:
    yield from (Line(text, file, True) for text in _displayed(blocks))
    yield from (Line(text, file, False) for text in _quoted(prose))


def in_help(file: str, text: str) -> Iterator[Line]:
    return _lines(file, "".join(re.findall(r"^Examples?:?\n((?: +.*\n?)+)", text, re.M)), text)


def _python_strings(node: ast.AST) -> Iterator[str]:
    """Without docstrings, and with "%s" for the fields of a formatted string."""
    if isinstance(node, ast.JoinedStr):
        yield "".join(str(part.value) if isinstance(part, ast.Constant) else "%s" for part in node.values)
    elif isinstance(node, ast.Constant) and isinstance(node.value, str):
        yield node.value
    elif not (isinstance(node, ast.Expr) and isinstance(node.value, ast.Constant)):
        for child in ast.iter_child_nodes(node):
            yield from _python_strings(child)


def _c_string(literals: str) -> str:
    joined = "".join(re.findall(r'"((?:[^"\\]|\\.)*)"', literals))
    return re.sub(r"\\(.)", lambda escape: {"n": "\n", "t": "\t"}.get(escape[1], escape[1]), joined)


def _texts(root: pathlib.Path) -> Iterator[tuple[str, str, bool]]:
    """What the programs print: the file, a text, and whether that is a help."""
    for top in "common", "zcsmgr", "monitoring", "packaging":
        for path in sorted((root / top).rglob("*")):
            name = str(path.relative_to(root))
            if not path.is_file() or path.suffix not in ("", ".c", ".h", ".py", ".sh") or "simulator" in name:
                continue
            source = path.read_text(encoding="utf-8")
            if path.suffix in (".c", ".h"):
                texts = [_c_string(literals) for literals in C_TOKEN.findall(source) if literals]
            elif path.suffix == ".py":
                texts = list(_python_strings(ast.parse(source)))
            else:
                if source.startswith("#!") and "--help)" in source:  # a script prints its head
                    yield name, re.sub("(?m)^# ?", "", re.split(r"\n(?=[^#])", source)[0]), True
                texts = [line.replace("\\`", "`") for line in source.splitlines()
                         if top != "packaging" and not line.lstrip().startswith("#")]
            yield from ((name, text, path.name == "verbs.c" or bool(HELP.search(text))) for text in texts)


def in_manual(root: pathlib.Path = SOURCE) -> Iterator[Line]:
    for path in root / "README.md", *sorted(root.glob("docs/*.md")):
        yield from _lines(str(path.relative_to(root)), *_page(path))
    for path in sorted(root.glob("docs/man/*")):
        yield from _lines(str(path.relative_to(root)), *_man_page(path))
    for file, text, is_help in _texts(root):
        if is_help:
            yield from in_help(file, text)


def in_messages(root: pathlib.Path = SOURCE) -> Iterator[Line]:
    for file, text, is_help in _texts(root):
        quotes = [] if is_help else text.replace("\n", " ").split("`")[1:-1:2]
        yield from (Line(quote, file, False) for quote in quotes if MESSAGE_COMMAND.fullmatch(quote))
