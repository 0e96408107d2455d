"""Makes the program say which template and which values each sentence came from.

The tagged catalog is an ordinary translation: "{node} leads" becomes "⟦17¦⟨0{node}⟩ leads⟧".
"""

import json
import re
import tomllib
from collections.abc import Iterator
from typing import Any

from .sentence import Sentence

PLACEHOLDER = re.compile(r"\{\{|\{(\w+)\}")
TAG = re.compile(r"⟦(?P<template>\d+)¦|⟨(?P<value>\d)|[⟩⟧]")
# A value's tag has one digit.
MAX_PLACEHOLDERS = 10
# The program parses or rewrites these messages, and they assert nothing about a run.
UNTAGGED = re.compile(r"(action|cli|theme|role|ruleSource|message\.name)\..*|why\.and")

# A message's variants, by the suffix of their key: "" or a plural form such as ".one".
Forms = dict[str, list[str]]


class Catalog:
    def __init__(self, toml: str) -> None:
        self.messages = dict(_messages(tomllib.loads(toml)))
        self.keys = list(self.messages)
        self.placeholders = {key: _placeholders(forms) for key, forms in self.messages.items()}

    def tagged(self) -> str:
        """The text of the tagged language file."""
        lines = ['code = "en"', 'name = "Tagged"']
        for number, (key, forms) in enumerate(self.messages.items()):
            names = self.placeholders[key]
            if UNTAGGED.fullmatch(key) or len(names) > MAX_PLACEHOLDERS:
                continue
            for suffix, variants in forms.items():
                tagged = [_tag(variant, number, names) for variant in variants]
                lines.append(f"{key}{suffix} = {json.dumps(tagged, ensure_ascii=False)}")
        return "\n".join(lines) + "\n"

    def parse(self, line: str) -> tuple[str, list[Sentence]]:
        """Returns a tagged line's plain text, and its sentences in the order of their starts."""
        plain = ""
        sentences: list[Sentence] = []
        # Each open tag's sentence, its placeholder if it marks a value, and its offset.
        stack: list[tuple[Sentence, str | None, int]] = []
        position = 0
        for tag in TAG.finditer(line):
            plain += line[position : tag.start()]
            position = tag.end()
            enclosing = stack[-1][0] if stack else None
            if tag["template"]:
                sentence = Sentence(self.keys[int(tag["template"])], len(plain), enclosing)
                sentences.append(sentence)
                stack.append((sentence, None, len(plain)))
            elif enclosing is None:
                continue  # The message began on an earlier line.
            elif tag["value"]:
                placeholder = self.placeholders[enclosing.key][int(tag["value"])]
                stack.append((enclosing, placeholder, len(plain)))
            else:
                sentence, placeholder, start = stack.pop()
                if placeholder:
                    sentence.values[placeholder] = plain[start:]
                else:
                    sentence.text = plain[start:]
        return plain + line[position:], [sentence for sentence in sentences if sentence.text]


def _messages(table: dict[str, Any], prefix: str = "") -> Iterator[tuple[str, Forms]]:
    for name, value in table.items():
        if isinstance(value, dict) and "other" in value:
            yield prefix + name, {f".{plural}": _variants(form) for plural, form in value.items()}
        elif isinstance(value, dict):
            yield from _messages(value, f"{prefix}{name}.")
        elif prefix:
            yield prefix + name, {"": _variants(value)}


def _variants(form: str | list[str]) -> list[str]:
    return [form] if isinstance(form, str) else form


def _placeholders(forms: Forms) -> list[str]:
    text = " ".join(variant for variants in forms.values() for variant in variants)
    return sorted(set(PLACEHOLDER.findall(text)) - {""})


def _tag(variant: str, number: int, names: list[str]) -> str:
    def tag_value(match: re.Match[str]) -> str:
        return f"⟨{names.index(match[1])}{match[0]}⟩" if match[1] else match[0]

    return f"⟦{number}¦{PLACEHOLDER.sub(tag_value, variant)}⟧"
