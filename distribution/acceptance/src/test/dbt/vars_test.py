"""Every difference from dbt's own --vars has a warning and a remedy."""

import json
import random
import re
import unittest
from datetime import date

import yaml
from dbt.config.utils import parse_cli_vars
from runink_dbt_vars import argument

SCALARS = [
    *("NO", "yes", "Off", "tRue", "NULL", "01234", "-012", "0x1F", "0b11"),
    *("+41791234567", "1_000", "12:30", "-1:30", "1:30.5", ".5", "1.", "-.inf", " 10"),
    *("'EU'", '"EU"', "''", "'it''s'", "'2027-03-28'", "'10'", "true", "false", "0", "-0.50"),
    *("EU", "1e3", "1٣", "a, b", "a: b", "*.csv", "'a','b'", "", "=", "2027-13-01", "2027-03-28"),
    *("!!! a", "{{ env_var('A', 1) }}", "{% if a %}b{% endif %}", "Zürich 🚲"),
]
TYPED = {
    **dict.fromkeys(("True", "TRUE"), True),
    **dict.fromkeys(("False", "FALSE"), False),
    **dict.fromkeys(("null", "Null", "~")),
    "1.5e+3": 1500.0,
}
PIECES = [*"017-+.:_xe'\"~a, ", "30", "no", "null", "true", "2027-03-28"]
PARAMETERS = {
    "country": {"type": "string", "text": "NO"},
    "word": {"type": "string", "text": "null"},
    "count": {"type": "integer", "text": "3"},
}


def read(text):
    """Returns the value that dbt gets, and the warnings."""
    warnings = []
    option = argument({"v": text}, PARAMETERS, lambda *it: warnings.append("; ".join(it)))
    return parse_cli_vars(option.removeprefix("--vars="))["v"], warnings


def expected(text):
    """Returns the value that dbt must get. Except for TYPED, it is that of release 1.1.0."""
    literal = re.fullmatch(r"true|false|-?(0|[1-9][0-9]*)(\.[0-9]+)?", text)
    return json.loads(text) if literal else TYPED.get(text, text)


def native(text):
    """Returns the value in dbt's --vars, or the text if that is not one scalar."""
    try:
        value = yaml.safe_load("v: " + text)["v"]
    except (yaml.YAMLError, ValueError):
        return text
    return text if isinstance(value, date | dict) or not text.strip() else value


def quoted(text):
    return "!!str '" + text.replace("'", "''") + "'"


class VarsTest(unittest.TestCase):
    def check(self, text, wanted, warning=None):
        value, warnings = read(text)
        self.assertEqual(repr(value), repr(wanted), text)
        self.assertEqual(len(warnings), 1 if warning else 0, (text, warnings))
        for it in warnings:
            self.assertRegex(it, "'v'.*" + warning)
        return warnings

    def test_a_scalar_has_its_type_or_a_warning_whose_remedies_work(self):
        choose = random.Random(94)
        generated = ["".join(choose.choices(PIECES, k=choose.randint(1, 4))) for _ in range(600)]
        for text in [*TYPED, *SCALARS, *generated]:
            differs = repr(native(text)) not in (repr(expected(text)), repr(text.strip()))
            for warning in self.check(text, expected(text), "--vars would" if differs else None):
                self.check(re.search(r"put (!!\w+)", warning)[1] + " " + text, native(text))
            self.check(quoted(text), text)
        self.check("!!null", None)

    def test_lists_and_maps_have_the_types_of_dbt(self):
        for text in ("[eu, us]", "[]", '{"a": [1, -2.5, null, True]}', "['NO', !!int 017]"):
            self.check(text, yaml.safe_load(text))
        for text in ("[NO, SE]", "[01234]", "{a: [12:30]}", "{on: 1}", "[+4179]"):
            self.check(text, yaml.safe_load(text), "looks like text")

    def test_invalid_yaml_remains_text(self):
        for text in ("[eu, us", "{a: 1", "[a-z]+", "{1,2}", "{eu:0.19}", "!!int a", "[&a [*a]]"):
            self.check(text, text, "one valid YAML value")
            self.check(quoted(text), text)

    def test_a_parameter_keeps_its_type(self):
        self.check("{country}", "NO")
        self.check("{word}", "null")
        self.check("{count}", 3)
        self.check("0{count}", "03")
        self.check("[{country}, {count}]", ["NO", 3])
        self.check("'{country}'", "'NO'", "keeps its quotes")
        self.check("!!str '{country}'", "NO")
        self.check(quoted("'{country}'"), "'NO'")

    def test_dates_compare_as_text_with_each_other(self):
        day, hour = read("2027-03-28")[0], read("2027-03-28T06:00:00Z")[0]

        self.assertLess(day, hour)
        self.assertEqual(day, date(2027, 3, 28))
        self.assertEqual((day - read("2027-03-01")[0]).days, 27)
