"""A column that may contain an email address is traced to it, or is not traced at all."""

import unittest

from runink_dbt_columns import Query
from sqlglot.errors import OptimizeError

COLUMNS = {("db", "raw", "people"): ["id", "email"], ("db", "raw", "orders"): ["id", "Note"]}

TRACED = {
    "select email as x from raw.people": {"email"},
    "select id + 1 as x from db.raw.people where email <> ''": {"id"},
    "with p as (select * from raw.people) select lower(email) x from p": {"email"},
    "with p(y, x) as (select * from raw.people) select x from p": {"email"},
    'select "Note" x from raw.orders union all select EMAIL from raw.people': {"Note", "email"},
    "select count(*) x from raw.people": set(),
    "select id as email, email as x from raw.people": {"email"},
    "select max(email) over (order by id) x from raw.people": {"email", "id"},
}

HIDDEN = [
    "select lookup_email(id) x from raw.orders",
    """select '' x, 1, '' union all
       select * from (select email from raw.people) p cross join raw.orders""",
    """with t(a, x, b) as (
         select * from (select email, id from raw.people) p join raw.orders using (id))
       select x from t""",
    "select to_jsonb(p) x from raw.people p",
    "select to_jsonb(p.*) x from raw.people p",
    "select 1 as p, p::text x from raw.people p",
    "select p.to_json x from raw.people p",
    "select (p).email x from raw.people p",
    "select (select max(email) from raw.people) x from raw.orders",
    "select id x from raw.people p(email, id)",
    "select x from raw.people, unnest(array[email]) x",
    "select l.x from raw.people, lateral (select email x) l",
    "select v.x from raw.people, lateral (values (email)) v(x)",
    "select value x from raw.people p, jsonb_each(to_jsonb(p))",
    "select format(a => email) x from raw.people",
    "select coalesce(email -> 'a', '1') x from raw.people",
    "select lower(email -> 'a') x from raw.people",
    "select custom(email -> 'a') x from raw.people",
    "select '' x union (select email from raw.people)",
    "select x from (select '' x) a natural full join (select email x from raw.people) b",
    "select x from (select '' x) a full join (select email x from raw.people) b using (x)",
    "select * from (select '' x) a full join (select email x from raw.people) b using (x)",
    """with recursive r as (select '' x, email y from raw.people union select y, x from r)
       select x from r""",
]


def origins(sql):
    query = Query(sql, "postgres", "db")
    try:
        found = query.origins({it: COLUMNS.get(it, []) for it in query.tables}).get("x")
    except OptimizeError:
        return None
    return found and {column for _, column, _ in found}


class ColumnsTest(unittest.TestCase):
    def test_ordinary_queries_are_traced_exactly(self):
        for sql, expected in TRACED.items():
            with self.subTest(sql):
                self.assertEqual(origins(sql), expected)

    def test_no_construct_hides_an_origin(self):
        for sql in HIDDEN:
            with self.subTest(sql):
                found = origins(sql)
                self.assertTrue(found is None or "email" in found, found)

    def test_tables_with_the_same_name_are_not_confused(self):
        query = Query("select b.people.email x from a.people, b.people", "postgres", "db")
        self.assertEqual(query.origins({it: ["email"] for it in query.tables}), {})


if __name__ == "__main__":
    unittest.main()
