#!/usr/bin/env python3
"""Runs every benchmark, or the named ones, at a tiny size, without evaluating times.

The exit status is 1 if a benchmark fails or is not listed here, and otherwise 3 if a benchmark or
a peer could not run. Requires a built distribution; README.md lists the other requirements.
"""

import argparse
import os
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from dataclasses import dataclass
from pathlib import Path

HERE = Path(__file__).resolve().parent
RUNI = HERE.parent / "assembly/target/runink/bin/runi"
TIMEOUT = "20m"
TIMED_OUT = 124
STATUS = {"FAILED": 1, "NOT RUN": 3, "PARTIAL": 3}

# barn/run, shapes/run and parquet/compare.py print these faults as results, and exit with 0.
FAULT = re.compile(r"\d+ failed \||\d+ rows lost|: (different|rejected).*")

# Shell commands that test the requirements that are not programs on the PATH.
PROBES = {
    "postgresql": "ls /usr/lib/postgresql/*/bin/initdb && command -v psql",
    "chromium": 'test -x "${CHROMIUM:-/usr/bin/chromium}"',
    "playwright": "ls ../../bundles/adapters/io.runink.web/src/main/console/node_modules/playwright-core",
    "spark.classpath": "ls ../../bundles/execution/io.runink.engine.spark/target/spark.classpath",
    "release": "ls ../packages/target/release/SHA256SUMS",
    "root": 'test "$(id -u)" = 0',
    "RESTATE": 'test -n "$RESTATE"',
    **{it: f"python3 -c 'import {it}'" for it in ("duckdb", "polars", "pyarrow")},
}

# Writes the input of the everyday benchmark, which the Parquet readers also use.
ORDERS = """python3 -c 'from everyday.inputs import *; generate(Path(os.environ["WORK"]), 1000)'"""


@dataclass(frozen=True)
class Benchmark:
    """A shell command, its requirements, and the optional peers that its results must name."""

    command: str
    needs: str = ""
    peers: str = ""


BENCHMARKS = {
    "run": Benchmark("RUNS=1 ROWS=1000 ./run", peers="DuckDB"),
    "barn": Benchmark("SECONDS_EACH=1 barn/run", "mvn openssl", "etcd"),
    "barn-restart": Benchmark("KEYS=100 barn/run restart", "mvn", "etcd"),
    "changes": Benchmark(
        "changes/run.py --rows 1000 --repeats 1 --warm-up 1 --seconds 2 --idle-seconds 2",
        "mvn postgresql",
        "Debezium",
    ),
    "cluster": Benchmark('cluster/run.py --runs 1 "$RUNI"'),
    "compile": Benchmark("RUNS=1 ./compile"),
    "connectors": Benchmark(
        "connectors/run --rows 1000 --reps 1", "mvn postgresql sftp curl", "pgloader kcat rclone"
    ),
    "console": Benchmark(
        "TRIALS=1 PIPELINES=2 DATASETS=4 console/run", "node chromium playwright curl"
    ),
    "dbt": Benchmark("dbt/run.py --models 3 --repeats 1", "micromamba postgresql"),
    "deployments": Benchmark("DUE=2 WAITING=2 SECONDS_EACH=1 deployments/run"),
    "everyday": Benchmark(
        'everyday/run.py --rows 1000 --reps 1 --cold --work "$WORK"', "duckdb polars"
    ),
    "everyday-additional": Benchmark(
        'everyday/run.py --rows 6000 --reps 1 --cold --work "$WORK" --only join-sources'
        " join-inputs tpch-1 tpch-3 tpch-6 wide wide-sort sql-sort sql-join",
        "duckdb polars mvn",
    ),
    "exchange": Benchmark("ROUNDS=1 exchange/run", peers="Flight memcpy"),
    "exchange-rows": Benchmark("ROWS=1000 exchange/run rows"),
    "failover": Benchmark("failover/run --kills 1"),
    "gather": Benchmark("gather/run 1000 32"),
    "governed": Benchmark("governed/run --rows 1000 --reps 1", "mvn", "clickhouse spark"),
    "governed-erased": Benchmark("governed/erased.py --rows 1000 --reps 1"),
    "install": Benchmark("RUNS=1 ./install", "release"),
    "kernels": Benchmark("kernels/run", "mvn"),
    "lakes-delta": Benchmark("lakes/delta.py --rows 1000 --repetitions 1", "micromamba"),
    "lakes-stores": Benchmark("lakes/stores.py --rows 1000 --repetitions 1", "micromamba npm"),
    "parquet": Benchmark("parquet/run", "mvn"),
    "parquet-read": Benchmark(
        f'{ORDERS} && parquet/run read "$WORK/orders.parquet"', "mvn duckdb polars"
    ),
    "parquet-compare": Benchmark(
        f'{ORDERS} && rm "$WORK/customers.parquet" && parquet/run compare "$WORK"',
        "mvn duckdb polars pyarrow",
    ),
    "refresh": Benchmark("refresh/run.py --pipelines 2 --repeats 1"),
    "plan": Benchmark("plan/run.py --scenarios 10 --repeats 1"),
    "postgres": Benchmark("postgres/run --rows 1000 --reps 1", "mvn postgresql"),
    "postgres-history": Benchmark("postgres/run --rows 1000 --reps 1 --history", "postgresql"),
    "python": Benchmark("python/run.py --rows 1000 --repeats 1", "micromamba"),
    "restate": Benchmark(
        'script=$(realpath small/restate.mjs) && cd "$RESTATE" && node "$script"', "node RESTATE"
    ),
    "reuse": Benchmark("reuse/run.py --runs 1 --repeats 1"),
    "reuse-plugins": Benchmark("reuse/run.py --plugins --repeats 1"),
    "reuse-soak": Benchmark("reuse/run.py --soak 2"),
    "schedule": Benchmark("NODES=20 WAITING=1000 PLACEMENTS=100 schedule/run"),
    "schedule-committed": Benchmark("SECONDS_EACH=1 CLIENTS=2 schedule/run committed"),
    "shapes": Benchmark("shapes/run --rows 100"),
    "sizing-history": Benchmark(
        'sizing/history.py --pipelines 3 --runs 30 --repeats 1 --work "$WORK"'
    ),
    "sizing-soak": Benchmark("sizing/soak.py --minutes 0.1 --interval 0.1"),
    "slices": Benchmark("TRIALS=1 slices/run", "root unshare", "bwrap crun runc"),
    "spark": Benchmark("spark/run --rows 1000 --reps 1", "mvn spark.classpath"),
    "spark-scale": Benchmark("spark/scale.py --rows 1000", "mvn spark.classpath minio curl"),
    "tables": Benchmark("tables/run.py --tables 2 --rows 10 --repetitions 1", "postgresql"),
    "tasks": Benchmark(
        "tasks/run.py --tasks 2 --repeats 1 --waiting 2 --seconds 1"
        ' ${AIRFLOW:+--airflow "$AIRFLOW"}',
        "root",
        "Airflow",
    ),
}

# These scripts are not benchmarks.
HELPERS = ["smoke.py", "parquet/compare.py", "everyday/inputs.py", "everyday/workloads.py"]


def unlisted() -> list[str]:
    """Returns the scripts and the top-level directories that no command mentions."""
    words = re.findall(r"[\w./-]+", " ".join(it.command for it in BENCHMARKS.values()))
    listed = {HERE / it for it in words + HELPERS if (HERE / it).is_file()}
    found = {it for it in HERE.iterdir() if it.is_dir() and it.name[0] not in "._"}
    for it in HERE.rglob("*"):
        if it.is_file() and (os.access(it, os.X_OK) or it.suffix in (".py", ".sh", ".mjs")):
            found.add(it)
    known = listed | {parent for it in listed for parent in it.parents}
    return sorted(str(it.relative_to(HERE)) for it in found - known)


def available(need: str) -> bool:
    probe = ["bash", "-c", PROBES.get(need, f"command -v {need}")]
    return subprocess.run(probe, cwd=HERE, capture_output=True, check=False).returncode == 0


def execute(command: str, work: Path, log: Path) -> int:
    # 'timeout' signals the whole process group, and SIGINT lets the scripts stop their servers.
    with log.open("w") as output:
        process = subprocess.Popen(
            ["timeout", "--signal=INT", "--kill-after=1m", TIMEOUT, "bash", "-c", command],
            cwd=HERE,
            env=os.environ | {"WORK": str(work)},
            stdin=subprocess.DEVNULL,
            stdout=output,
            stderr=output,
        )
    try:
        return process.wait()
    finally:
        process.send_signal(signal.SIGINT)
        process.wait()


def check(benchmark: Benchmark, work: Path) -> tuple[str, str]:
    """Returns the outcome and its reason. The working directory remains only after a failure."""
    if missing := [it for it in benchmark.needs.split() if not available(it)]:
        return "NOT RUN", f"missing: {', '.join(missing)}"
    log = work.with_suffix(".log")
    if code := execute(benchmark.command, work, log):
        reason = "timed out" if code == TIMED_OUT else f"exit status {code}"
        return "FAILED", f"{reason}; see {log}"
    output = log.read_text(errors="replace")
    if FAULT.search(output):
        return "FAILED", f"incorrect results; see {log}"
    shutil.rmtree(work, ignore_errors=True)
    results = "\n".join(re.findall(r"^(?:\|.*\||\w+: median .*)$", output, re.MULTILINE))
    if missing := [it for it in benchmark.peers.split() if it not in results]:
        return "PARTIAL", f"peers not run: {', '.join(missing)}"
    return "ok", ""


def prepare_environment() -> None:
    if not RUNI.exists():
        raise SystemExit("the distribution is not built; run './runi --version' first")
    jdk = subprocess.check_output([RUNI], env=os.environ | {"RUNINK_PRINT_JDK": "1"}, text=True)
    # Each benchmark creates its own home, and decides whether its kernel stays warm.
    for variable in ("CI", "RUNINK_HOME", "RUNINK_SERVER", "RUNI_ENV"):
        os.environ.pop(variable, None)
    os.environ.update(
        SMOKE="1",
        RUNI=str(RUNI),
        JAVA_HOME=jdk.strip(),
        PYTHONDONTWRITEBYTECODE="1",
        # At these sizes, the optimizing compiler only costs time.
        JAVA_TOOL_OPTIONS=f"{os.environ.get('JAVA_TOOL_OPTIONS', '')} -XX:TieredStopAtLevel=1",
    )


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("names", nargs="*", metavar="NAME", help=", ".join(BENCHMARKS))
    names = parser.parse_args().names or list(BENCHMARKS)
    if unknown := [it for it in names if it not in BENCHMARKS]:
        parser.error(f"unknown benchmarks: {', '.join(unknown)}; --help lists the names")
    if scripts := unlisted():
        raise SystemExit(f"unlisted benchmarks: {', '.join(scripts)}; add them to smoke.py")
    prepare_environment()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    logs = Path(tempfile.mkdtemp(prefix="smoke-"))
    # PostgreSQL runs as another user if this one is root.
    logs.chmod(0o755)
    print(f"The logs are in {logs}.", flush=True)
    outcomes = []
    for name in names:
        start = time.monotonic()
        outcome, reason = check(BENCHMARKS[name], logs / name)
        outcomes.append(outcome)
        line = f"{name:<20}{outcome:<8}{time.monotonic() - start:4.0f} s  {reason}"
        print(line.rstrip(), flush=True)
    return min((STATUS[it] for it in outcomes if it != "ok"), default=0)


if __name__ == "__main__":
    sys.exit(main())
