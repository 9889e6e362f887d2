"""Calls the function of a `python` step. Usage: runink_step.py FILE FUNCTION

The slice sends a line of JSON with the settings, and then an Arrow stream of the declared columns.
The response consists of frames, each of which starts with a letter:

    B  starts the response to the next batch: a count, then the index and the reason of each row
       that is rejected
    R  a complete Arrow stream with the next result rows, so that each can have its own types
    F  a problem and a remedy, which end the run
    E  the end

Numbers are 32-bit big-endian. A string is its length in bytes, followed by UTF-8.
"""

from __future__ import annotations

import inspect
import itertools
import json
import os
import re
import struct
import sys
from collections.abc import Mapping
from typing import Any, BinaryIO

# Without a sandbox, this script is a link, and Python would search the directory of its target.
sys.path.insert(0, os.path.dirname(__file__))

import runink_adapter as adapter
import runink_types
from runink_adapter import Failure, Function
from runink_types import NESTED, Type, arrow_type, comparable, conformed, nested_values, texts

# PyArrow is imported after the function's file, which may configure it.
pa: Any = None

# The number of distinct tracebacks that are logged.
TRACEBACKS_MAX = 10

FORMS = {
    "pandas": r"(pandas|pd)\.(\w+\.)*DataFrame",
    "polars": r"(polars|pl)\.(\w+\.)*DataFrame",
    "lazy": r"(polars|pl)\.(\w+\.)*LazyFrame",
    "table": r"(pyarrow|pa)\.(\w+\.)*Table",
    "batch": r"(pyarrow|pa)\.(\w+\.)*RecordBatch",
    "dict": r"(\w+\.)*(dict|Dict|Mapping)",
}


def form_of(function: Function) -> str:
    """Returns the key in FORMS for the annotation of the first argument."""
    first = next(iter(inspect.signature(function).parameters.values()), None)
    annotation: Any = first and first.annotation
    # With postponed annotations, a quoted one is quoted twice.
    for _ in range(2):
        if isinstance(annotation, str):
            try:
                annotation = eval(annotation, getattr(inspect.unwrap(function), "__globals__", {}))
            except (NameError, AttributeError, SyntaxError, TypeError):
                # The library need not be imported: the name is enough.
                break
    annotation = getattr(annotation, "__origin__", annotation)
    names = (
        [f"{it.__module__}.{it.__name__}" for it in annotation.__mro__]
        if isinstance(annotation, type)
        else [str(annotation).partition("[")[0]]
    )
    for form, pattern in FORMS.items():
        if any(re.fullmatch(pattern, it) for it in names):
            return form
    raise Failure(
        "its first argument has no supported annotation",
        "annotate it with pandas.DataFrame, polars.DataFrame, pyarrow.Table or dict",
    )


class Raised(Exception):
    """Carries an exception of the function, as opposed to one of this script."""

    def __init__(self, error: BaseException) -> None:
        super().__init__()
        self.error = error


class Step:
    def __init__(self, function: Function, form: str, settings: Any, out: BinaryIO) -> None:
        self.function = function
        self.form = form
        self.out = out
        self.inputs: dict[str, Type] = settings["inputs"]
        self.outputs: dict[str, Type] = settings["outputs"]
        self.passed: list[str] = settings["passed"]
        self.whole: bool = settings["whole"]
        self.once: bool = settings["once"]
        self.batch_rows: int = settings["batch"]
        self.budget: int = settings["errors"]
        self.keywords = adapter.keywords(function, settings["parameters"], 1)
        self.rejected = 0
        # The output columns that no dict has had yet; None until the first result.
        self.unseen: set[str] | None = None
        self.keys: list[Any] = []
        self.logged: set[str] = set()
        # The columns that reveal the order of rows if the function returns them unchanged.
        self.witnesses = [name for name, it in self.inputs.items() if it["kind"] not in NESTED]

    def run(self, reader: Any) -> None:
        if not self.whole:
            for batch in reader:
                self.respond(pa.Table.from_batches([batch]))
            if self.unseen:
                name = min(self.unseen)
                raise Failure(
                    f"it returned no key '{name}' for any row{similar(name, self.keys)}",
                    "return it, with None for null, or remove it from the contract",
                )
        elif self.form == "dict":
            raise Failure(
                "whole=true passes a table, but its first argument is a dict",
                "annotate it with pandas.DataFrame, polars.DataFrame or pyarrow.Table",
            )
        else:
            try:
                self.send([self.result(self.typed(reader.read_all()))])
            except Raised as raised:
                adapter.log(raised.error)
                raise Failure(
                    f"it raised {adapter.describe(raised.error)}",
                    "correct the function; with whole=true, no single row can be rejected",
                ) from None

    def respond(self, rows: Any) -> None:
        rejections: list[tuple[int, str]] = []
        if self.form == "dict":
            results = [self.each(rows, rejections)]
        else:
            rows = self.typed(rows)
            size = self.batch_rows or len(rows)
            results = []
            for at in range(0, len(rows), size):
                results += self.bisect(rows.slice(at, size), at, rejections)
        self.out.write(b"B" + struct.pack(">i", len(rejections)))
        for row, reason in rejections:
            self.out.write(struct.pack(">i", row) + string(reason))
        self.send(results)

    def send(self, results: list[Any]) -> None:
        for schema, alike in itertools.groupby(results, lambda it: it.schema):
            table = pa.concat_tables(alike).combine_chunks()
            self.out.write(b"R")
            with pa.ipc.new_stream(self.out, schema) as writer:
                # The slice reads one batch at a time, and spills a large one to disk.
                writer.write_table(table, max_chunksize=65_536)
        self.out.flush()

    def call(self, argument: Any) -> Any:
        try:
            result = self.function(argument, **self.keywords)
            # A lazy query fails only when it is executed.
            return result.collect() if type(result).__name__ == "LazyFrame" else result
        except ImportError as error:
            adapter.log(error)
            raise adapter.missing(error) from None
        except MemoryError:
            raise Failure(
                "it ran out of memory", 'raise the limit with @requires(memory="…")'
            ) from None
        except (SystemExit, KeyboardInterrupt) as error:
            raise Failure(
                f"it raised {adapter.describe(error)}", "raise an ordinary exception instead"
            ) from None
        except BaseException as error:
            # A panic of Polars is not an Exception.
            raise Raised(error) from error

    def reject(self, rows: range, error: BaseException, into: list[tuple[int, str]]) -> None:
        reason = adapter.describe(error)
        if reason not in self.logged and len(self.logged) < TRACEBACKS_MAX:
            self.logged.add(reason)
            adapter.log(error)
        self.rejected += len(rows)
        if self.rejected > self.budget:
            raise Failure(
                f"it raised exceptions for more than {self.budget} rows, most recently {reason}",
                "correct the function, or raise the limit with errors=…"
                + ("; with hosts, all rows of a failed call count" if len(rows) > 1 else ""),
            )
        into += [(row, reason) for row in rows]

    def each(self, rows: Any, rejections: list[tuple[int, str]]) -> Any:
        """Calls the function with one row at a time."""
        columns = [
            nested_values(rows[name], of) if of["kind"] in NESTED else rows[name].to_pylist()
            for name, of in self.inputs.items()
        ]
        results = []
        for at, values in enumerate(zip(*columns, strict=True)):
            row = dict(zip(self.inputs, values, strict=True))
            try:
                result = self.call(dict(row))
            except Raised as raised:
                self.reject(range(at, at + 1), raised.error, rejections)
                continue
            if not isinstance(result, Mapping):
                raise Failure(f"it returned {type(result).__name__}", "return a dict")
            self.refuse_passed(result)
            row.update(result)
            if self.unseen is None or self.unseen:
                self.unseen = (self.unseen or set(self.outputs)) - row.keys()
                self.keys = list(result)
            results.append(row)
        return pa.table(
            {name: texts([it.get(name) for it in results], of) for name, of in self.outputs.items()}
        )

    def bisect(self, rows: Any, first: int, rejections: list[tuple[int, str]]) -> list[Any]:
        """Returns the results for some rows, halving them to find those that cause exceptions."""
        try:
            result = self.result(rows)
        except Raised as raised:
            if len(rows) == 1 or self.once:
                self.reject(range(first, first + len(rows)), raised.error, rejections)
                return []
        else:
            return [result]
        half = len(rows) // 2
        left = self.bisect(rows.slice(0, half), first, rejections)
        return left + self.bisect(rows.slice(half), first + half, rejections)

    def typed(self, rows: Any) -> Any:
        for at, (name, of) in enumerate(self.inputs.items()):
            if of["kind"] in NESTED:
                values = pa.array(nested_values(rows[name], of), arrow_type(of))
                rows = rows.set_column(at, name, values)
        return rows

    def result(self, rows: Any) -> Any:
        """Calls the function with a table, and returns the columns that the slice expects."""
        count, columns = self.returned(rows)
        if not self.whole:
            if count != len(rows):
                raise Failure(
                    f"it returned {count} rows for {len(rows)}",
                    "return one row for each input row, or specify whole=true",
                )
            self.check_order(rows, columns)
            columns = {name: rows[name] for name in self.inputs} | columns
        for name in self.outputs:
            if name not in columns and count > 0:
                raise Failure(
                    f"it returned no column '{name}'", "return it, or remove it from the contract"
                )
        return pa.table(
            {
                name: conformed(columns[name], of) if count > 0 else pa.nulls(0)
                for name, of in self.outputs.items()
            }
        )

    def returned(self, rows: Any) -> tuple[int, dict[str, Any]]:
        """Returns the length of the function's result, and its columns that have a use."""
        result = self.call(self.argument(rows))
        library, kind = type(result).__module__.partition(".")[0], type(result).__name__
        read: Function
        if "pandas" in sys.modules and isinstance(result, sys.modules["pandas"].DataFrame):
            result = self.reindexed(result)
            names, read = list(result.columns), lambda it: self.from_pandas(result[it], it)
        elif (library, kind) == ("polars", "DataFrame"):
            names, read = result.columns, lambda it: result[it].to_arrow()
        elif isinstance(result, (pa.Table, pa.RecordBatch)):
            names, read = result.schema.names, lambda it: result.column(it)
        else:
            raise Failure(f"it returned {kind}", "return a DataFrame or an Arrow table")
        self.refuse_passed(names)
        used = [it for it in names if it in self.outputs or it in self.witnesses]
        for name in used:
            if used.count(name) > 1:
                raise Failure(f"it returned two columns '{name}'", "return only one")
        return len(result), {it: read(it) for it in used}

    def argument(self, rows: Any) -> Any:
        match self.form:
            case "pandas":
                # With NumPy types, a null turns the integers of its column into rounded floats.
                return rows.to_pandas(types_mapper=sys.modules["pandas"].ArrowDtype)
            case "polars":
                return sys.modules["polars"].from_arrow(rows)
            case "lazy":
                return sys.modules["polars"].from_arrow(rows).lazy()
            case "batch":
                return pa.record_batch([it.combine_chunks() for it in rows.columns], rows.schema)
        return rows

    def reindexed(self, frame: Any) -> Any:
        """Turns the keys of groups into columns, and restores the order of sorted rows."""
        keys = [it for it in frame.index.names if it is not None]
        if any(it in self.inputs or it in self.outputs for it in keys):
            keys = [it for it in keys if it not in frame.columns]
            return frame.reset_index(keys) if keys else frame
        sorted_rows = frame.index.dtype.kind == "i" and not frame.index.is_monotonic_increasing
        if sorted_rows and not self.whole and sorted(frame.index) == list(range(len(frame))):
            return frame.sort_index()
        return frame

    def from_pandas(self, series: Any, name: str) -> Any:
        if str(series.dtype) != "object":
            return pa.array(series, from_pandas=True)
        # Arrow would infer one type for mixed values, and read naive times as UTC.
        values = (None if absent else it for it, absent in zip(series, series.isna(), strict=True))
        return texts(values, self.outputs.get(name) or self.inputs[name])

    def refuse_passed(self, returned: Any) -> None:
        for name in self.passed:
            if name in returned:
                raise Failure(
                    f"it returned the column '{name}', which bypasses it",
                    "add the column to columns=[…], or use another name",
                )

    def check_order(self, rows: Any, columns: dict[str, Any]) -> None:
        """Fails if a column came back in another order, since results are matched by position."""
        for name in [it for it in self.witnesses if it in columns]:
            before, after = (comparable(it[name], rows[name].type) for it in (rows, columns))
            if after is not None and after.equals(before):
                continue
            permuted = after is not None and after.sort().equals(before.sort())
            if permuted and self.moved(rows, name, before, after):
                raise Failure(
                    "it changed the order of the rows",
                    "return them in their original order, or specify whole=true",
                )

    def moved(self, rows: Any, name: str, before: Any, after: Any) -> bool:
        """Tells moved rows from a computation that permutes values, such as negating a flag."""
        if self.once:
            return self.inputs[name]["kind"] != "boolean"
        at = next(i for i in range(len(rows)) if after[i] != before[i])
        try:
            alone = comparable(self.returned(rows.slice(at, 1))[1].get(name), rows[name].type)
        except Raised:
            return True
        return alone is None or not alone.equals(after.slice(at, 1))


def similar(name: str, keys: list[Any]) -> str:
    """Names the keys that differ from a column only in spelling. Other keys could be row values."""
    folded = re.sub(r"[-_ ]", "", name).lower()
    found = [f"'{it}'" for it in keys if re.sub(r"[-_ ]", "", str(it)).lower() == folded]
    return f", but it returned {', '.join(found)}" if found else ""


def string(value: str) -> bytes:
    encoded = value[:1000].encode(errors="replace")
    return struct.pack(">i", len(encoded)) + encoded


def main(file: str, name: str) -> None:
    global pa
    rows, out = adapter.streams()
    try:
        function = adapter.load(file, name)
        form = form_of(function)
        try:
            pa = runink_types.pa = __import__("pyarrow")
            if form in ("pandas", "polars", "lazy"):
                __import__("pandas" if form == "pandas" else "polars")
        except ImportError as error:
            raise adapter.missing(error) from None
        try:
            Step(function, form, json.loads(rows.readline()), out).run(pa.ipc.open_stream(rows))
        except (Failure, OSError):
            raise
        except Exception as error:  # noqa: BLE001
            # Python would print the message, which may quote a value.
            adapter.log(error)
            raise Failure(
                f"converting its rows raised {adapter.describe(error)}",
                "return the types of the contract; the run's log has the traceback",
            ) from None
    except Failure as failure:
        out.write(b"F" + string(failure.problem) + string(failure.remedy))
        out.flush()
        # If this process exited now, the slice could report a broken pipe instead of the cause.
        while rows.read(1 << 16):
            pass
        # The slice fails the run. A failed process would be reported first, without the cause.
        return
    out.write(b"E")
    out.flush()


if __name__ == "__main__":
    main(*sys.argv[1:])
