#!/usr/bin/env python3
"""Refuses a format that inserts a string into an advised command, because nothing would quote it.
Such a command must be the format of shell_command() (proto/base/shell.h).

usage: advice.py [ROOT]
"""
import os
import pathlib
import re
import sys

LITERAL = r'"((?:\\.|[^"\\\n])*)"'
TOKENS = re.compile(rf"/\*.*?\*/|'(?:\\.|[^'\\])'|((?:{LITERAL}(?:[\s\\]|PRI\w+)*)+)", re.S)
# A command ends with its line, or at the punctuation of the sentence around it.
REST = r"(?: (?:[^\s.,;:()\\]|[.:]\w)+)*? \S*?%(?!1s)[\d.*]*s"
# The text of these formats is no advice, or released versions stored it for trac review.
EXEMPT = ("trac import %s %.400s", "trac privacy erase too", "--copy to make a backup copy in",
          "trac merge %.60s %.60s")


def read_commands():
    table = pathlib.Path(__file__).parents[2].joinpath("cli/terminal/verb.h").read_text()
    return sorted(set(re.findall(r"\bX\(([a-z]+)", table)) - {"help"})


def main():
    # "%sbackup" begins with the result of home_trac_command().
    start = r"(?:(?<![\w/.-])(?<!usage: )trac |%s)"
    advice = re.compile(rf"{start}(?:{'|'.join(read_commands())}){REST}")
    os.chdir(sys.argv[1] if sys.argv[1:] else pathlib.Path(__file__).parents[2])
    failed = False
    for path in sorted(p for top in ("cli", "daemon", "proto", "store")
                       for p in pathlib.Path(top).rglob("*.[ch]")):
        source = path.read_text()
        for token in TOKENS.finditer(source):
            text = "".join(re.findall(LITERAL, token[1] or ""))
            found = advice.search(text)
            if not found or any(exempt in text for exempt in EXEMPT):
                continue
            if not re.search(r"shell_command\(\s*(_\()?$", source[:token.start()][-80:]):
                line = source.count("\n", 0, token.start()) + 1
                print(f'{path}:{line}: write "{found[0]}" with shell_command()', file=sys.stderr)
                failed = True
    return int(failed)


if __name__ == "__main__":
    sys.exit(main())
