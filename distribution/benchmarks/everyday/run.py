#!/usr/bin/env python3
"""Measures six everyday pipelines in Runink, DuckDB and Polars, and verifies every result.

Runink's time is that of the whole `runi run` command on a warm server. DuckDB and Polars run inside
this process, so their times exclude startup. The engines take turns, and each waits until the
machine is idle, which is not timed. Requires a built distribution, an idle machine,
and a Python with DuckDB and Polars:

    micromamba create -p peers -c conda-forge python-duckdb polars
    peers/bin/python run.py --rows 5000000
"""

import argparse
import json
import os
import shutil
import statistics
import subprocess
import time
from collections.abc import Callable
from dataclasses import dataclass
from functools import partial
from pathlib import Path

import duckdb
import polars as pl

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[2]
RUNI = ROOT / "distribution/assembly/target/runink/bin/runi"
CUSTOMERS = 250_000
# The JIT compiler may still be working after a run; the next engine must not compete with it.
IDLE_SHARE = 0.9
IDLE_SECONDS_MAX = 0 if "SMOKE" in os.environ else 40
# Longer than the pause of 0.5 s after which the pool starts replacements.
IDLE_SECONDS = 1.2

ORDER_RULES = """order_id IS NOT NULL AND customer_id IS NOT NULL
    AND status IN ('new', 'paid', 'shipped', 'returned') AND amount > 0
    AND quantity BETWEEN 1 AND 100 AND ordered_at IS NOT NULL"""
CUSTOMER_RULES = "customer_id IS NOT NULL AND segment IS NOT NULL AND city IS NOT NULL"
CSV_TYPES = """{order_id: 'BIGINT', customer_id: 'BIGINT', status: 'VARCHAR',
    amount: 'DECIMAL(12,2)', quantity: 'INTEGER', ordered_at: 'TIMESTAMPTZ', sku: 'VARCHAR'}"""
REVENUE = (
    "SELECT city, sum(amount) AS revenue FROM orders JOIN customers USING (customer_id)"
    " GROUP BY city"
)
JOIN = "SELECT o.*, segment, city FROM orders o JOIN customers USING (customer_id)"
SORT = "SELECT * FROM orders ORDER BY amount DESC, order_id"
BOTH = 'from=["orders", "customers"]'
SQL = f'{BOTH}, tables=["orders", "customers"], @requires(memory="1 GiB")'

Frames = Callable[[pl.LazyFrame, pl.LazyFrame], pl.LazyFrame]


@dataclass(frozen=True)
class Workload:
    """One pipeline in each engine's notation; Polars has none for the additional SQL cases."""

    name: str
    steps: list[str]
    query: str
    frames: Frames | None
    form: str = "parquet"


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
    ),
]
# These show that a query completes in a slice of 1 GiB. They run only if --only names them.
SPILLING = [
    Workload(
        "sql-sort",
        [f'"sql", "{SORT}", tables=["orders"], @requires(memory="1 GiB"), contract="Order"'],
        SORT,
        None,
    ),
    Workload("sql-join", [f'"sql", "{JOIN}", {SQL}'], JOIN, None),
]


def generate(data: Path, rows: int) -> None:
    """Writes the inputs, unless they exist. Values are hashes of the row number."""
    if (data / "complete").exists():
        return
    data.mkdir(parents=True, exist_ok=True)
    duckdb.connect().execute(f"""
        COPY (SELECT i AS order_id, (hash(i, 1) % {CUSTOMERS})::BIGINT AS customer_id,
                  ['new', 'paid', 'shipped', 'returned'][1 + (hash(i, 2) % 4)::INT] AS status,
                  ((1 + hash(i, 3) % 100000)::INT * 0.01)::DECIMAL(12, 2) AS amount,
                  (1 + hash(i, 4) % 100)::INT AS quantity,
                  to_timestamp(1700000000 + hash(i, 5) % 31536000) AS ordered_at,
                  'SKU-' || (hash(i, 6) % 50000) AS sku
              FROM range({rows}) t(i)) TO '{data}/orders.parquet';
        COPY (FROM '{data}/orders.parquet') TO '{data}/orders.csv'
            (TIMESTAMPFORMAT '%Y-%m-%dT%H:%M:%SZ');
        COPY (SELECT i AS customer_id, 'segment ' || (hash(i, 7) % 8) AS segment,
                  'city ' || (hash(i, 8) % 1000) AS city
              FROM range({CUSTOMERS}) t(i)) TO '{data}/customers.parquet'
    """)
    (data / "complete").touch()


def runi(*arguments: str) -> str:
    done = subprocess.run([RUNI, *arguments], capture_output=True, text=True, check=False)
    if done.returncode:
        raise SystemExit(f"runi {' '.join(arguments)}: {done.stdout[-1500:]}{done.stderr}")
    return done.stdout


def compile_pipeline(work: Workload, data: Path) -> None:
    orders = f"{work.form}://{data}/orders.{work.form}"
    tags = [f'@source("{orders}", contract="Order", name="orders")']
    if "customers" in work.query:
        customers = f"parquet://{data}/customers.parquet"
        tags.append(f'@source("{customers}", contract="Customer", name="customers")')
    tags += [f"@step({step})" for step in work.steps]
    tags.append('@sink("parquet://result.parquet")')
    Path(f"{work.name}.dsl").write_text("\n  ".join([f"Scenario: {work.name}", *tags]) + "\n")
    files = ["--scenario", f"{work.name}.dsl", "--contract", "Shop.java"]
    runi("compile", *files, "--out", f"{work.name}.jar")


def run_runink(work: Workload, _data: Path) -> None:
    report = runi("run", "--json", "--dag", f"{work.name}.jar")
    Path(f"{work.name}.json").write_text(json.dumps(json.loads(report), indent=1))


def run_duckdb(work: Workload, data: Path, rules: bool = False) -> None:
    """With rules, DuckDB removes invalid rows, but neither counts nor stores them."""
    orders = f"'{data}/orders.parquet'"
    if work.form == "csv":
        orders = f"read_csv('{data}/orders.csv', header = true, columns = {CSV_TYPES})"
    duckdb.connect().execute(f"""
        CREATE VIEW orders AS FROM {orders} WHERE {ORDER_RULES if rules else "true"};
        CREATE VIEW customers AS FROM '{data}/customers.parquet'
            WHERE {CUSTOMER_RULES if rules else "true"};
        COPY ({work.query}) TO 'result.parquet'
    """)


def run_polars(work: Workload, data: Path) -> None:
    assert work.frames is not None
    orders = pl.scan_parquet(data / "orders.parquet")
    if work.form == "csv":
        orders = pl.scan_csv(data / "orders.csv", schema=orders.collect_schema())
    result = work.frames(orders, pl.scan_parquet(data / "customers.parquet"))
    result.sink_parquet("result.parquet", compression="snappy")


ENGINES: dict[str, Callable[[Workload, Path], None]] = {
    "Runink": run_runink,
    "DuckDB": run_duckdb,
    "DuckDB with rules": partial(run_duckdb, rules=True),
    "Polars": run_polars,
}


def fingerprint(work: Workload) -> object:
    """Returns the result's row count and a checksum, which covers the order of sorted rows."""
    database = duckdb.connect()
    types = database.execute("DESCRIBE 'result.parquet'").fetchall()
    values = [
        f"{name}::DECIMAL(38, 2)" if kind.startswith("DECIMAL") else name
        for name, kind, *_ in sorted(types)
    ]
    if "ORDER BY" in work.query:
        values.append("file_row_number")
    return database.execute(
        f"SELECT count(*), sum(hash({', '.join(values)}))"
        " FROM read_parquet('result.parquet', file_row_number = true)"
    ).fetchone()


def wait_until_idle() -> None:
    def ticks() -> tuple[int, int]:
        fields = [int(it) for it in Path("/proc/stat").read_text().split()[1:9]]
        return fields[3] + fields[4], sum(fields)

    deadline = time.monotonic() + IDLE_SECONDS_MAX
    while time.monotonic() < deadline:
        idle, total = ticks()
        time.sleep(IDLE_SECONDS)
        idle_after, total_after = ticks()
        if idle_after - idle >= IDLE_SHARE * (total_after - total):
            return


def measure(work: Workload, data: Path, given: argparse.Namespace) -> dict[str, float]:
    """Returns each engine's median time in seconds."""
    engines = list(ENGINES) if work.frames and not given.duckdb_only else ["Runink", "DuckDB"]
    seconds: dict[str, list[float]] = {engine: [] for engine in engines}
    results: dict[str, object] = {}
    compile_pipeline(work, data)
    for _ in range(given.reps):
        for engine in reversed(engines):
            if engine == "Runink" and not given.cold and not seconds[engine]:
                run_runink(work, data)
            Path("result.parquet").unlink(missing_ok=True)
            wait_until_idle()
            started = time.perf_counter()
            ENGINES[engine](work, data)
            seconds[engine].append(time.perf_counter() - started)
            if engine not in results:
                results[engine] = fingerprint(work)
    if len(set(results.values())) != 1:
        raise SystemExit(f"the results of '{work.name}' differ: {results}")
    return {engine: statistics.median(times) for engine, times in seconds.items()}


def report(workloads: list[Workload], data: Path, given: argparse.Namespace) -> None:
    print(f"| work | {' | '.join(f'{it}, s' for it in ENGINES)} | Runink / DuckDB |")
    print("| --- |" + " ---: |" * (len(ENGINES) + 1), flush=True)
    ratios = []
    for work in workloads:
        runi("server", "start")
        try:
            seconds = measure(work, data, given)
        finally:
            runi("server", "stop")
        ratios.append(seconds["Runink"] / seconds["DuckDB"])
        cells = [f"{seconds[it]:.2f}" if it in seconds else "–" for it in ENGINES]
        print(f"| {work.name} | {' | '.join(cells)} | {ratios[-1]:.1f} |", flush=True)
    print(f"\nGeometric mean: {statistics.geometric_mean(ratios):.2f}")


def main() -> None:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("--rows", type=int, default=5_000_000)
    parser.add_argument("--reps", type=int, default=3)
    parser.add_argument("--only", nargs="+", choices=[it.name for it in EVERYDAY + SPILLING])
    parser.add_argument("--cold", action="store_true", help="skip the untimed first run")
    parser.add_argument("--duckdb-only", action="store_true", help="compare with DuckDB alone")
    parser.add_argument("--work", type=Path, default=ROOT / "target/everyday")
    given = parser.parse_args()
    names = given.only or [it.name for it in EVERYDAY]
    data = given.work.resolve() / str(given.rows)
    generate(data, given.rows)
    workspace = given.work.resolve() / "workspace"
    shutil.rmtree(workspace, ignore_errors=True)
    workspace.mkdir()
    os.chdir(workspace)
    shutil.copy(HERE / "Shop.java", ".")
    runi("herd", "init", "everyday")
    print(f"{given.rows:,} rows, medians of {given.reps}, {os.cpu_count()} cores;")
    print(f"DuckDB {duckdb.__version__}, Polars {pl.__version__}\n")
    report([it for it in EVERYDAY + SPILLING if it.name in names], data, given)


if __name__ == "__main__":
    main()
