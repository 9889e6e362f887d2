"""Converts the variables of a task into dbt's option --vars.

A value has the type that it has in dbt, unless it could also be meant as text, as NO and 01234
could. Deployed tasks rely on such text, so it remains text and causes a warning.
"""

import operator
import re
import uuid
from collections.abc import Callable, Iterator
from datetime import date
from typing import Any

import yaml
from dbt.clients.yaml_helper import SafeLoader

STRING = "tag:yaml.org,2002:str"
TIMESTAMP = "tag:yaml.org,2002:timestamp"
DATE_TEXT = "!date-text"

LITERAL = re.compile(r"true|false|-?(0|[1-9]\d*)(\.\d+)?", re.ASCII)

# The start of a list, a map or a tag, but not of Jinja.
YAML = re.compile(r"\[|\{(?![{%#])|!![a-z]")

# The values that nobody means as text, unlike NO, 01234 or 12:30.
EVIDENT = re.compile(r"(?ai)true|false|null|~|-?(0|[1-9]\d*)(\.\d+(e[-+]\d+)?)?")

KEEP = "to keep the text, write it as !!str '…' and double its apostrophes"

# Receives a problem and its remedy. Both omit the value, because it may be confidential.
Warn = Callable[[str, str], None]


def comparison(operation: Callable[[Any, Any], Any]) -> Callable[[Any, Any], Any]:
    """Returns a method that compares with a string as text, and with other values as a date."""

    def method(self: "DateText", other: Any) -> Any:
        if isinstance(other, str):
            return operation(str(self), str(other))
        return operation(parsed(self), other)

    return method


class DateText(str):
    """A date or timestamp that is also its text.

    In dbt it is a date, but existing tasks use it as a string, as a microbatch's 'begin' requires.
    """

    __slots__ = ()
    __hash__ = str.__hash__
    __eq__, __ne__ = comparison(operator.eq), comparison(operator.ne)
    __lt__, __le__ = comparison(operator.lt), comparison(operator.le)
    __gt__, __ge__ = comparison(operator.gt), comparison(operator.ge)

    def __sub__(self, other: Any) -> Any:
        return parsed(self) - parsed(other)

    def __rsub__(self, other: Any) -> Any:
        return other - parsed(self)

    def __add__(self, other: Any) -> Any:
        return (str(self) if isinstance(other, str) else parsed(self)) + other

    def __radd__(self, other: Any) -> Any:
        return other + (str(self) if isinstance(other, str) else parsed(self))

    def __format__(self, pattern: str) -> str:
        return format(parsed(self) if "%" in pattern else str(self), pattern)

    def __getattr__(self, name: str) -> Any:
        if name.startswith("_"):
            raise AttributeError(name)
        return getattr(parsed(self), name)

    def replace(self, *texts: Any, **fields: Any) -> Any:
        return str(self).replace(*texts, **fields) if texts else parsed(self).replace(**fields)


def parsed(value: Any) -> Any:
    return yaml.safe_load(str(value)) if isinstance(value, DateText) else value


class Variable:
    """An entry of vars. Parameters are inserted after parsing, so they add no structure."""

    def __init__(self, name: str, text: str, parameters: dict[str, dict[str, str]]) -> None:
        self.name = name
        self.tokens = {f"p{uuid.uuid4().hex}": it for it in parameters.values()}
        for parameter, token in zip(parameters, self.tokens, strict=True):
            text = text.replace("{" + parameter + "}", token)
        self.text = self.filled(text)
        self.source = text.strip(" ")

    def filled(self, text: str) -> str:
        for token, parameter in self.tokens.items():
            text = text.replace(token, parameter["text"])
        return text

    def written(self, node: Any) -> str:
        return self.source[node.start_mark.index : node.end_mark.index]

    def fill(self, node: yaml.Node) -> None:
        types = {it["type"] for token, it in self.tokens.items() if token in node.value}
        plain = self.written(node) == node.value
        node.value = self.filled(node.value)
        if types and "string" not in types and plain:
            tag = yaml.SafeLoader("").resolve(yaml.ScalarNode, node.value, (True, False))
            # Other results remain text, so that {hours}:{minutes} is no number in base 60.
            if tag == TIMESTAMP or LITERAL.fullmatch(node.value):
                node.tag = tag

    def read(self) -> tuple[yaml.Node, Any] | None:
        """Returns what dbt would read, if the text is exactly one inline YAML value."""
        try:
            node = yaml.compose(self.source, yaml.SafeLoader)
            if node is None or self.written(node) != self.source:
                return None
            if isinstance(node, yaml.CollectionNode) and not node.flow_style:
                return None
            for it in scalars(node):
                # In text such as PostgreSQL's array {a,b}, YAML sees keys without values.
                if not self.written(it):
                    return None
                self.fill(it)
            return node, yaml.SafeLoader("").construct_document(node)
        except (yaml.YAMLError, ValueError, LookupError, AttributeError, RecursionError):
            # The other exceptions are for a scalar that does not fit its tag, or a cyclic alias.
            return None

    def value(self, warn: Warn) -> Any:
        subject = f"the dbt variable '{self.name}'"
        read = self.read()
        if read is None:
            if YAML.match(self.source):
                warn(
                    f"{subject} is passed as text, because it is not just one valid YAML value",
                    f"correct its YAML, remove comments, and give each key a value; {KEEP}",
                )
            return self.text
        node, value = read
        if YAML.match(self.source):
            if any(map(self.ambiguous, scalars(node))):
                warn(
                    f"{subject} has a member that looks like text, but is a Boolean or a number",
                    "put that member in quotes, or write it as true, false or a decimal number",
                )
            return value
        # Models insert the text NULL into their SQL, where dbt's null would become None.
        if EVIDENT.fullmatch(self.text) and self.text != "NULL":
            return value
        if self.source.startswith(("'", '"')):
            warn(
                f"{subject} keeps its quotes, although dbt's --vars would remove them",
                f"to remove them, put !!str and a space before the value; {KEEP}",
            )
        elif isinstance(value, date):
            return DateText(self.text)
        elif node.tag != STRING:
            tag = "!!" + node.tag.rpartition(":")[2]
            warn(
                f"{subject} is passed as text, although dbt's --vars would read it as {tag}",
                f"for that type, put {tag} and a space before the value; {KEEP}",
            )
        return self.text

    def ambiguous(self, node: yaml.Node) -> bool:
        return (
            node.tag not in (STRING, TIMESTAMP)
            and self.written(node) == node.value
            and not EVIDENT.fullmatch(node.value)
        )


def scalars(node: yaml.Node) -> Iterator[yaml.Node]:
    if isinstance(node, yaml.ScalarNode):
        yield node
        return
    for it in node.value:
        for child in it if isinstance(it, tuple) else [it]:
            yield from scalars(child)


def argument(variables: dict[str, str], parameters: dict[str, dict[str, str]], warn: Warn) -> str:
    """Returns the option --vars, and enables dbt to read it."""
    yaml.SafeDumper.add_representer(
        DateText, lambda to, it: to.represent_scalar(DATE_TEXT, str(it))
    )
    SafeLoader.add_constructor(DATE_TEXT, lambda _, node: DateText(node.value))
    values = {name: Variable(name, it, parameters).value(warn) for name, it in variables.items()}
    return "--vars=" + yaml.safe_dump(values, default_flow_style=True, sort_keys=False)
