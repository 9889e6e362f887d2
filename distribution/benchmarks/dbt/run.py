#!/usr/bin/env python3
"""Compares a dbt task with a plain 'dbt build' in a clean directory, with the same Python.

The models form a binary tree of small tables and views, so the overhead for each model dominates.
"""

import argparse
import json
import os
import shutil
import statistics
import subprocess
import tempfile
import time
from pathlib import Path

CHECKOUT = Path(__file__).resolve().parents[3]

MODEL = """{{{{ config(materialized='{kind}') }}}}
with parent as (select * from {{{{ ref('m{parent}') }}}})
select id, lower(name) as name, amount + {n} as amount, day, note from parent where id > 0
"""

ROOT = """{{ config(materialized='table') }}
select i as id, md5(i::text) as name, i % 97 as amount, date '2026-01-01' + i as day, 'x' as note
from generate_series(1, 1000) i
"""

SCENARIO = """Scenario: Build
  @task("dbt", "project/", on="postgres://{{db}}/", schema="mart", runtime="dbt",
        files=["adapter/", "untraced/"], env=["PYTHONPATH={path}"])
"""

HERD = """id = "bench"
[policy]
isolation = "{level}"
reuse-slices = true
[grants]
commands = ["python3"]
runtimes = ["dbt"]
hosts = ["127.0.0.1:{port}"]
"""

ENVIRONMENT = """herd = "bench"
[connections.db]
address = "postgres://127.0.0.1:{port}/postgres"
user = "postgres"
tls = "off"
"""


def run(*command: str | Path) -> str:
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    if done.returncode != 0:
        raise SystemExit(f"{command[0]} failed:\n{done.stdout[-4000:]}{done.stderr[-4000:]}")
    return done.stdout.strip()


def postgres(program: str, *arguments: str) -> None:
    """Runs one of the server's programs, which refuse to run as root."""
    newest = max(Path("/usr/lib/postgresql").glob("*/bin"), key=lambda it: int(it.parent.name))
    user = ["setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups"]
    run(*(user if os.geteuid() == 0 else []), newest / program, *arguments)


def write_workspace(models: int, port: int) -> None:
    login = {"host": "127.0.0.1", "port": port, "user": "postgres", "password": ""}
    output = login | {"type": "postgres", "dbname": "postgres", "schema": "mart", "threads": 4}
    files = {
        "project/dbt_project.yml": "name: bench\nprofile: bench\n",
        "profiles.yml": json.dumps({"bench": {"target": "a", "outputs": {"a": output}}}),
        "herd/bench.herd": HERD.format(level="sandbox" if os.geteuid() else "full", port=port),
        "environments/dev.toml": ENVIRONMENT.format(port=port),
        "traced.dsl": SCENARIO.format(path="adapter"),
        "untraced.dsl": SCENARIO.format(path="adapter:untraced"),
        "untraced/sitecustomize.py": "import sys\nsys.modules['sqlglot'] = None\n",
    }
    for n in range(models):
        model = MODEL.format(n=n, parent=(n - 1) // 2, kind="view" if n % 2 else "table")
        files[f"project/models/m{n}.sql"] = model if n else ROOT
    for name, text in files.items():
        Path(name).parent.mkdir(parents=True, exist_ok=True)
        Path(name).write_text(text)


def compare(options: argparse.Namespace) -> None:
    runtime = run(CHECKOUT / ".ci/test-runtime", "--dbt", ".", ".runink")
    run(options.runi, "herd", "apply", "herd/bench.herd")
    dbt = ["env", "PYTHONPATH=adapter", "DO_NOT_TRACK=1", f"{runtime}/bin/dbt"]
    task = [options.runi, "run", "--env", "dev", "--scenario"]
    commands = {
        "dbt build": [*dbt, "build", "--project-dir=project", "--profiles-dir=."],
        "task without column lineage": [*task, "untraced.dsl"],
        "task with column lineage": [*task, "traced.dsl"],
    }
    psql = ["psql", "-qAtX", f"postgres://postgres@127.0.0.1:{options.port}", "-c"]
    rows = " UNION ALL ".join(f"SELECT * FROM mart.m{n}" for n in range(options.models))
    times: dict[str, list[float]] = {it: [] for it in commands}
    results = set()
    for _ in range(1 + options.repeats):
        for name, command in commands.items():
            run(*psql, "DROP SCHEMA IF EXISTS mart CASCADE")
            shutil.rmtree("project/target", ignore_errors=True)
            start = time.perf_counter()
            run(*command)
            times[name].append(time.perf_counter() - start)
            results.add(run(*psql, f"SELECT sum(hashtext(t::text)) FROM ({rows}) t"))
    if len(results) != 1:
        raise SystemExit("the tables differ")
    # The first round warms up the server.
    medians = {name: statistics.median(it[1:]) for name, it in times.items()}
    for name, seconds in medians.items():
        rounds = ", ".join(f"{it:.1f}" for it in times[name])
        print(f"{name}: {seconds:.1f} s, ratio {seconds / medians['dbt build']:.2f} ({rounds})")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--runi", default=CHECKOUT / "distribution/assembly/target/runink/bin/runi")
    parser.add_argument(
        "--adapter",
        default=CHECKOUT / "distribution/acceptance/src/test/dbt/adapter",
        help="the absolute path of a directory that contains dbt/adapters/postgres",
    )
    parser.add_argument("--models", type=int, default=200)
    parser.add_argument("--repeats", type=int, default=3)
    parser.add_argument("--port", type=int, default=54368)
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as work, tempfile.TemporaryDirectory() as data:
        os.chmod(work, 0o755)
        os.chdir(work)
        os.environ.update(RUNINK_HOME=f"{work}/.runink", XDG_CONFIG_HOME=f"{work}/config")
        if os.geteuid() == 0:
            shutil.chown(data, "postgres")
        write_workspace(options.models, options.port)
        shutil.copytree(options.adapter, "adapter")
        postgres("initdb", "-U", "postgres", "-A", "trust", "--no-sync", data)
        settings = f"-p {options.port} -h 127.0.0.1 -k {data} -F"
        postgres("pg_ctl", "start", "-D", data, "-l", f"{data}/log", "-o", settings)
        try:
            run(options.runi, "server", "start")
            compare(options)
        finally:
            postgres("pg_ctl", "stop", "-D", data, "-m", "immediate")
            run(options.runi, "server", "stop")


if __name__ == "__main__":
    main()
