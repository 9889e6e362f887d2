"""Converts the columns of a `python` step between the types of contracts, Arrow and Python."""

from __future__ import annotations

import base64
import datetime
import decimal
import json
from collections.abc import Iterable, Mapping
from typing import Any

import runink_adapter as adapter

# The types of contracts as JSON: "kind", and "precision", "scale", "fields" or "element".
Type = dict[str, Any]

# PyArrow; runink_step.py sets it after loading the function's file.
pa: Any = None

INTEGERS = ("int8", "int16", "int32", "int64")
FLOATS = ("float32", "float64")
NESTED = ("struct", "list", "map")

# Float64 represents every integer below this value exactly.
WHOLE_MAX = 2**53


def arrow_type(of: Type) -> Any:
    match of["kind"]:
        case "struct":
            return pa.struct([(name, arrow_type(it)) for name, it in of["fields"].items()])
        case "list":
            return pa.list_(arrow_type(of["element"]))
        case "map":
            return pa.map_(pa.string(), arrow_type(of["element"]))
        case "decimal":
            return pa.decimal128(of["precision"], of["scale"])
        case "timestamp":
            return pa.timestamp("us", "UTC")
    aliases = {"boolean": "bool", "bytes": "binary", "date": "date32", "time": "time64[us]"}
    return pa.type_for_alias(aliases.get(of["kind"], of["kind"]))


def from_json(value: Any, of: Type) -> Any:
    """Converts a part of a nested column, which Runink stores as JSON."""
    if value is None:
        return None
    match of["kind"]:
        case "struct":
            return {name: from_json(value.get(name), it) for name, it in of["fields"].items()}
        case "list":
            return [from_json(it, of["element"]) for it in value]
        case "map":
            return {key: from_json(it, of["element"]) for key, it in value.items()}
        case "decimal":
            return decimal.Decimal(value)
        case "float32" | "float64":
            return float(value)
        case "date":
            return datetime.date.fromisoformat(value)
        case "time":
            return datetime.time.fromisoformat(value)
        case "timestamp":
            return adapter.instant(value)
        case "bytes":
            return base64.b64decode(value)
    return value


def nested_values(column: Any, of: Type) -> list[Any]:
    return [
        it and from_json(json.loads(it, parse_float=decimal.Decimal), of)
        for it in column.to_pylist()
    ]


def fitted(value: Any, of: Type) -> Any:
    """Gives a result the shape of its type, where libraries represent that type differently."""
    value = adapter.plain(value)
    kind = of["kind"]
    if isinstance(value, float):
        whole = kind in INTEGERS and value.is_integer() and abs(value) < WHOLE_MAX
        return int(value) if whole else value
    if kind == "decimal" and isinstance(value, decimal.Decimal):
        # Arithmetic adds trailing zeros. An invalid operation returns NaN, which equals nothing.
        scaled = decimal.Context(38, traps=[]).quantize(value, decimal.Decimal(f"1e-{of['scale']}"))
        return scaled if scaled == value else value
    if kind == "map" and isinstance(value, list):
        # PyArrow returns pairs, and Polars returns structs with a key and a value.
        pairs = [tuple(it.values()) if isinstance(it, dict) else it for it in value]
        if all(isinstance(it, tuple) and len(it) == 2 for it in pairs):
            value = dict(pairs)
    if kind == "list" and isinstance(value, (list, tuple)):
        return [fitted(it, of["element"]) for it in value]
    if kind == "map" and isinstance(value, Mapping):
        return {key: fitted(it, of["element"]) for key, it in value.items()}
    if kind == "struct" and isinstance(value, Mapping):
        return {name: fitted(value.get(name), it) for name, it in of["fields"].items()}
    return value


def texts(values: Iterable[Any], of: Type) -> Any:
    """Returns values as text, which the contract casts. An invalid one rejects only its row."""
    return pa.array([adapter.text(fitted(it, of)) for it in values], pa.string())


def conformed(column: Any, of: Type) -> Any:
    """Converts a result column to the contract's type if that loses nothing, or else to text."""
    types, kind, wanted = pa.types, of["kind"], arrow_type(of)
    if types.is_dictionary(column.type):
        column = column.cast(column.type.value_type)
    found = column.type
    if types.is_nested(found) or (types.is_floating(found) and kind == "decimal"):
        return texts(column.to_pylist(), of)
    exact = types.is_integer(found) or types.is_decimal(found)
    if found == wanted:
        return column
    if kind in FLOATS and (exact or (types.is_floating(found) and kind == "float64")):
        return column.cast(wanted, safe=False)
    if (exact and kind in (*INTEGERS, "decimal")) or (
        kind == "timestamp" and types.is_timestamp(found) and found.tz
    ):
        try:
            return column.cast(wanted)
        except pa.ArrowInvalid:
            return texts(column.to_pylist(), of) if types.is_decimal(found) else column
    # The slice converts the remaining types, or reports them.
    return column


def comparable(column: Any, wanted: Any) -> Any:
    """Returns a column with another type, or None if its values do not have that type."""
    if column is None:
        return None
    column = column if isinstance(column, pa.ChunkedArray) else pa.chunked_array([column])
    try:
        column = column if column.type == wanted else column.cast(wanted)
    except pa.ArrowException:
        return None
    if pa.types.is_floating(wanted):
        # Compared by their bits, because NaN equals nothing.
        bits = pa.type_for_alias(f"int{wanted.bit_width}")
        return pa.chunked_array([it.view(bits) for it in column.chunks], bits)
    return column
