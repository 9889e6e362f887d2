"""Loads a user's function and converts its values, for the scripts that call one.

Runink supplies this file to the interpreter, so users install nothing. It requires only the
standard library of Python 3.10 or later.
"""

import base64
import dataclasses
import datetime
import decimal
import enum
import faulthandler
import importlib
import importlib.util
import inspect
import json
import math
import os
import re
import sys
import traceback
import types
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from typing import Any, BinaryIO

Function = Callable[..., Any]

# Numerical libraries start a pool with one thread per CPU of the machine. On a large machine,
# these pools exceed a program's default limit of 128 threads.
THREADS_MAX = 8
THREAD_VARIABLES = ("OMP_NUM_THREADS", "OPENBLAS_NUM_THREADS", "POLARS_MAX_THREADS")

# The workspace. The function may change the working directory later.
ROOT = Path.cwd()


class Failure(Exception):
    """A problem that ends the run. Its text must not contain row values or secrets."""

    def __init__(self, problem: str, remedy: str) -> None:
        super().__init__(f"{problem}; {remedy}")
        self.problem = problem
        self.remedy = remedy


def streams() -> tuple[BinaryIO, BinaryIO]:
    """Takes standard input and output away from the function, its libraries and its children.

    Whatever they write to standard output then goes to standard error.
    """
    taken = os.fdopen(os.dup(0), "rb"), os.fdopen(os.dup(1), "wb")
    with open(os.devnull, "rb") as nothing:
        os.dup2(nothing.fileno(), 0)
    os.dup2(2, 1)
    sys.stdout = sys.stderr
    return taken


def load(file: str, name: str) -> Function:
    """Imports a workspace file and returns one of its functions."""
    sys.dont_write_bytecode = True
    # Logs the line at which a library crashes the interpreter.
    faulthandler.enable()
    for variable in THREAD_VARIABLES:
        os.environ.setdefault(variable, str(min(os.cpu_count() or 1, THREADS_MAX)))
    try:
        module = _import(ROOT / file)
    except Exception as error:  # noqa: BLE001
        # The message is safe to log, because no row has been read.
        log(error, message=True)
        if isinstance(error, ImportError):
            raise missing(error) from None
        raise Failure(
            f"importing '{file}' raised {describe(error)}",
            "correct the file; the run's log has the traceback",
        ) from None
    function = getattr(module, name, None)
    if not callable(function):
        raise Failure(f"'{file}' has no function '{name}'", "correct the name")
    return function


def _import(path: Path) -> object:
    top, parts = path.parent, [path.stem]
    while top != ROOT and (top / "__init__.py").is_file():
        parts.insert(0, top.name)
        top = top.parent
    taken = parts[0] in sys.modules or importlib.util.find_spec(parts[0].replace(".", "_"))
    # Appended, so that a file such as steps/email.py does not hide the standard library.
    sys.path += [str(it) for it in dict.fromkeys([path.parent, top, ROOT])]
    if len(parts) > 1 and not taken:
        return importlib.import_module(".".join(parts))
    if re.search(rb"(?m)^\s*from\s+\.", path.read_bytes()):
        # A relative import needs a parent package, so the workspace becomes one.
        package = sys.modules["runink_workspace"] = types.ModuleType("runink_workspace")
        package.__path__ = [str(ROOT)]
        names = path.relative_to(ROOT).with_suffix("").parts
        return importlib.import_module(".".join([package.__name__, *names]))
    name = f"runink_{path.stem}_" if taken else path.stem
    spec = importlib.util.spec_from_file_location(name, path)
    if spec is None or spec.loader is None:
        raise ImportError(name=name)
    # Dataclasses and pickle look the module up by name.
    module = sys.modules[name] = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    return module


def missing(error: ImportError) -> Failure:
    """Describes a failed import."""
    if isinstance(error, ModuleNotFoundError) and error.name:
        return Failure(
            f"Python has no module '{error.name}'",
            'add its package to a runtime and select that with runtime="…", or list a'
            " workspace module in files=[…]",
        )
    return Failure(f"an import raised {describe(error)}", "check the versions of the packages")


def describe(error: BaseException) -> str:
    """Returns an exception's type and its innermost line in the workspace.

    The message is omitted, because messages often quote the value that caused them.
    """
    frames = [(it.f_code.co_filename, line) for it, line in traceback.walk_tb(error.__traceback__)]
    if isinstance(error, SyntaxError) and error.filename and error.lineno:
        frames.append((error.filename, error.lineno))
    for file, line in reversed(frames):
        path = Path(file)
        if path.is_relative_to(ROOT) and path.parent != Path(__file__).parent:
            path = path.relative_to(ROOT)
            # At some isolation levels, the home and its runtimes are inside the workspace.
            if not {".runink", "site-packages"} & set(path.parts):
                return f"{type(error).__name__} at {path}:{line}"
    return type(error).__name__


def log(error: BaseException, message: bool = False) -> None:
    """Writes an exception's traceback to the run's log, by default without its message."""
    own = Path(__file__).parent
    frames = traceback.extract_tb(error.__traceback__)
    shown = [it for it in frames if Path(it.filename).parent != own and it.filename[:1] != "<"]
    last = traceback.format_exception_only(error) if message else [f"{type(error).__name__}\n"]
    lines = ["Traceback (most recent call last):\n", *traceback.format_list(shown), *last]
    sys.stderr.write("".join(lines))


def keywords(function: Function, values: Mapping[str, Sequence[str]], skip: int) -> dict[str, Any]:
    """Returns the scenario's parameters that a function names after its first `skip` arguments.

    `values` has the type and the text of each parameter.
    """
    parsers: dict[str, Callable[[str], Any]] = {
        "integer": int,
        "decimal": decimal.Decimal,
        "boolean": lambda it: it == "true",
        "date": datetime.date.fromisoformat,
        "timestamp": instant,
    }
    found = {}
    for argument in list(inspect.signature(function).parameters.values())[skip:]:
        if argument.kind in (argument.VAR_POSITIONAL, argument.VAR_KEYWORD):
            continue
        if argument.name in values:
            kind, value = values[argument.name]
            found[argument.name] = parsers.get(kind.partition("(")[0], str)(value)
        elif argument.default is argument.empty:
            raise Failure(
                f"the argument '{argument.name}' is not a parameter of the scenario",
                "declare it with @parameter, or give it a default value",
            )
    return found


def instant(value: str) -> datetime.datetime:
    """Parses a timestamp. Python 3.10 does not accept the suffix Z."""
    return datetime.datetime.fromisoformat(value.replace("Z", "+00:00"))


def plain(value: Any) -> Any:
    """Converts enums, sets, dataclasses and the values of NumPy and pandas to built-in values."""
    if isinstance(value, enum.Enum):
        return plain(value.value)
    if isinstance(value, (set, frozenset)):
        # Sorted, so that every run writes the same text.
        return sorted(value, key=to_json)
    if dataclasses.is_dataclass(value) and not isinstance(value, type):
        return dataclasses.asdict(value)
    kind = type(value).__name__
    if kind in ("NAType", "NaTType"):
        return None
    if kind == "datetime64":
        return value.astype("datetime64[us]").tolist()
    return value.tolist() if type(value).__module__ == "numpy" else value


def text(value: Any) -> str | None:
    """Returns a value in the syntax of contracts, without rounding it; None for null."""
    if type(value) is str:
        return value
    value = plain(value)
    if value is None:
        return None
    if isinstance(value, bool):
        return "true" if value else "false"
    if isinstance(value, decimal.Decimal):
        digits = format(value, "f")
        return digits.rstrip("0").rstrip(".") if "." in digits else digits
    if isinstance(value, (datetime.date, datetime.time)):
        return value.isoformat()
    if isinstance(value, (bytes, bytearray)):
        return base64.b64encode(value).decode()
    if isinstance(value, (Mapping, list, tuple)):
        return to_json(value)
    kind: Any = type(value)
    if kind.__str__ is object.__str__ and kind.__repr__ is object.__repr__:
        raise Failure(f"a value of type '{kind.__name__}' has no text form", "convert it first")
    return str(value)


def to_json(value: Any) -> str:
    """Returns a value as JSON, in which decimals are exact numbers."""
    value = plain(value)
    if isinstance(value, Mapping):
        members = (f"{json.dumps(text(key) or '')}:{to_json(it)}" for key, it in value.items())
        return "{" + ",".join(members) + "}"
    if isinstance(value, (list, tuple)):
        return "[" + ",".join(map(to_json, value)) + "]"
    written = text(value)
    if written is None:
        return "null"
    if isinstance(value, decimal.Decimal) and value.is_finite():
        return format(value, "f")
    number = isinstance(value, int) or (isinstance(value, float) and math.isfinite(value))
    return written if number else json.dumps(written)
