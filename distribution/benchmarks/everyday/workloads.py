"""The pipelines of the everyday benchmark."""

import json
from collections.abc import Callable
from dataclasses import dataclass

import polars as pl

REVENUE = (
    "SELECT city, sum(amount) AS revenue FROM orders JOIN customers USING (customer_id)"
    " GROUP BY city"
)
JOIN = "SELECT o.*, segment, city FROM orders o JOIN customers USING (customer_id)"
SORT = "SELECT * FROM orders ORDER BY amount DESC, order_id"
SHOP = ("orders", "customers")
BOTH = 'from=["orders", "customers"]'
SQL = f'{BOTH}, tables=["orders", "customers"], @requires(memory="1 GiB")'

Frames = Callable[[pl.LazyFrame, pl.LazyFrame], pl.LazyFrame]


@dataclass(frozen=True)
class Workload:
    """One pipeline in each engine's notation; Polars has none for the additional cases."""

    name: str
    steps: list[str]
    query: str
    frames: Frames | None
    form: str = "parquet"
    # The inputs, in the order of their @source tags.
    tables: tuple[str, ...] = ("orders",)


EVERYDAY = [
    Workload("csv", [], "SELECT * FROM orders", lambda o, _: o, form="csv"),
    Workload(
        "filter",
        ['"filter", "status == \'returned\'"', '"select", ["order_id", "amount"]'],
        "SELECT order_id, amount FROM orders WHERE status = 'returned'",
        lambda o, _: o.filter(pl.col("status") == "returned").select("order_id", "amount"),
    ),
    Workload(
        "sum",
        ['"aggregate", by=["customer_id"], revenue="sum(amount)"'],
        "SELECT customer_id, sum(amount) AS revenue FROM orders GROUP BY customer_id",
        lambda o, _: o.group_by("customer_id").agg(revenue=pl.col("amount").sum()),
    ),
    Workload(
        "join",
        [f'"join", {BOTH}, on="customer_id"'],
        JOIN,
        lambda o, c: o.join(c, on="customer_id"),
        tables=SHOP,
    ),
    Workload(
        "sort",
        ['"sort", by=["amount desc", "order_id"]'],
        SORT,
        lambda o, _: o.sort(["amount", "order_id"], descending=[True, False]),
    ),
    Workload(
        "sql",
        [f'"sql", "{REVENUE}", {SQL}, contract="Revenue"'],
        REVENUE,
        lambda o, c: (
            o.join(c, on="customer_id").group_by("city").agg(revenue=pl.col("amount").sum())
        ),
        tables=SHOP,
    ),
]

# TPC-H queries with the validation parameters of the specification. Query 3 filters before it
# joins, because the equal-work peer does not push filters down.
TPCH_1 = """SELECT returnflag, linestatus, sum(quantity) AS quantity, sum(extendedprice) AS base,
    sum(extendedprice * (1 - discount)) AS discounted,
    sum(extendedprice * (1 - discount) * (1 + tax)) AS charge, avg(quantity) AS mean_quantity,
    avg(extendedprice) AS mean_price, avg(discount) AS mean_discount, count(*) AS items
    FROM lineitem WHERE shipdate <= DATE '1998-09-02'
    GROUP BY returnflag, linestatus ORDER BY returnflag, linestatus"""
TPCH_3 = """SELECT orderkey, sum(extendedprice * (1 - discount)) AS revenue, orderdate, shippriority
    FROM (FROM customer WHERE mktsegment = 'BUILDING')
    JOIN (FROM purchase WHERE orderdate < DATE '1995-03-15') USING (custkey)
    JOIN (FROM lineitem WHERE shipdate > DATE '1995-03-15') USING (orderkey)
    GROUP BY orderkey, orderdate, shippriority ORDER BY revenue DESC, orderdate LIMIT 10"""
TPCH_6 = """SELECT sum(extendedprice * discount) AS revenue FROM lineitem
    WHERE shipdate >= DATE '1994-01-01' AND shipdate < DATE '1995-01-01'
    AND discount BETWEEN 0.05 AND 0.07 AND quantity < 24"""


def sql(name: str, query: str, *tables: str) -> Workload:
    names = json.dumps(tables)
    options = f'from={names}, tables={names}, @requires(memory="1 GiB")'
    return Workload(
        name, [f'"sql", "{" ".join(query.split())}", {options}'], query, None, tables=tables
    )


# These run only if --only names them.
ADDITIONAL = [
    Workload("join-sources", EVERYDAY[3].steps, JOIN, None, tables=SHOP[::-1]),
    Workload(
        "join-inputs",
        ['"join", from=["customers", "orders"], on="customer_id"'],
        JOIN,
        None,
        tables=SHOP,
    ),
    sql("tpch-1", TPCH_1, "lineitem"),
    sql("tpch-3", TPCH_3, "customer", "purchase", "lineitem"),
    sql("tpch-6", TPCH_6, "lineitem"),
    Workload("wide", [], "FROM wide", None, tables=("wide",)),
    Workload(
        "wide-sort",
        ['"sort", by=["c1", "id"]'],
        "FROM wide ORDER BY c1 NULLS LAST, id",
        None,
        tables=("wide",),
    ),
    Workload("sort-1gib", [f'{EVERYDAY[4].steps[0]}, @requires(memory="1 GiB")'], SORT, None),
    sql("sql-sort", SORT, "orders"),
    sql("sql-join", JOIN, *SHOP),
]
