#!/usr/bin/env python3
"""Times a chain of empty tasks in Runink and Airflow 3, and measures what waiting tasks cost.

Each task of the chain runs 'true': as a command task in Runink, and as a BashOperator in Airflow,
which would not execute an EmptyOperator. Both servers are warm, and run one after the other. A
time is that from the start to the end of a workflow, as its system records them.

Airflow uses SQLite and the LocalExecutor, in a network namespace that has only a loopback device.
To install it:

    micromamba create -p DIR -c conda-forge apache-airflow=3.1.8 'sqlalchemy<2.1'
"""

import argparse
import json
import os
import secrets
import socket
import sqlite3
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from contextlib import closing
from datetime import datetime
from pathlib import Path
from typing import Any

CHECKOUT = Path(__file__).resolve().parents[3]
RUNI = CHECKOUT / "distribution/assembly/target/runink/bin/runi"

TIMEOUT_SECONDS = 1800
AIRFLOW_PORT = 8080

HERD = """id = "bench"

[policy]
isolation = "{isolation}"
reuse-slices = true

[grants]
commands = ["sh", "true"]
"""

CONTRACT = """@io.runink.api.Contract(id = "item", version = "1.0.0")
record Item(String item) {}
"""

ITEMS = """seq "$1" | sed 's/.*/{"item": "&"}/' > "$RUNINK_RESULT"
"""

WAITING = """@contract("Item.java")
Feature: Waiting

Scenario: Items
  @task("command", run=["sh", "items.sh", "{count}"], files=["items.sh"], contract="Item")

@each("Items", together={count})
@parameter("item")
Scenario: Wait
  @task("wait", for=12h)
"""

AIRFLOW_DAG = """from airflow.providers.standard.operators.bash import BashOperator
from airflow.sdk import DAG, chain

with DAG("chain", schedule=None):
    chain(*[BashOperator(task_id=f"t{{n}}", bash_command="true") for n in range({count})])
"""


def run(directory: Path, *words: object) -> str:
    command = [str(it) for it in words]
    done = subprocess.run(command, cwd=directory, text=True, capture_output=True, check=False)
    if done.returncode != 0:
        raise SystemExit(f"{' '.join(command)} failed:\n{done.stdout}{done.stderr}")
    return done.stdout.strip()


def wait_until(what: str, condition: Callable[[], object], interval: float = 1) -> None:
    deadline = time.monotonic() + TIMEOUT_SECONDS
    while not condition():
        if time.monotonic() > deadline:
            raise SystemExit(f"timed out waiting until {what}")
        time.sleep(interval)


def seconds(start: str, end: str) -> float:
    return (datetime.fromisoformat(end) - datetime.fromisoformat(start)).total_seconds()


def airflow_chain(home: Path, options: argparse.Namespace) -> list[float]:
    """Runs as the first process of the namespaces, so its exit also ends Airflow's servers."""
    run(home, "ip", "link", "set", "lo", "up")
    os.environ.update(
        PATH=f"{options.airflow / 'bin'}:{os.environ['PATH']}",
        AIRFLOW_HOME=str(home),
        AIRFLOW__CORE__LOAD_EXAMPLES="False",
        AIRFLOW__CORE__DAGS_ARE_PAUSED_AT_CREATION="False",
        # The default starts 32 workers, which a chain cannot use.
        AIRFLOW__CORE__PARALLELISM="2",
        AIRFLOW__API_AUTH__JWT_SECRET=secrets.token_hex(64),
        SCARF_ANALYTICS="false",
        DO_NOT_TRACK="1",
    )
    (home / "dags").mkdir()
    (home / "dags/chain.py").write_text(AIRFLOW_DAG.format(count=options.tasks))
    run(home, "airflow", "db", "migrate")
    run(home, "airflow", "dags", "reserialize")
    log = home / "servers.log"
    with log.open("w") as output:
        servers = [
            subprocess.Popen(["airflow", *it], stdout=output, stderr=output)
            for it in (["api-server", "--workers", "1"], ["scheduler", "--skip-serve-logs"])
        ]

    def query(sql: str) -> list[Any]:
        if any(it.poll() is not None for it in servers):
            raise SystemExit(f"an Airflow server has exited:\n{log.read_text()}")
        with closing(sqlite3.connect(home / "airflow.db", timeout=60)) as database:
            return database.execute(sql).fetchall()

    def ready() -> bool:
        with socket.socket() as probe:
            schedulers = query("SELECT id FROM job")
            return bool(schedulers) and probe.connect_ex(("127.0.0.1", AIRFLOW_PORT)) == 0

    wait_until("Airflow has started", ready)
    unfinished = "SELECT id FROM dag_run WHERE end_date IS NULL"
    for _ in range(options.repeats + 1):
        run(home, "airflow", "dags", "trigger", "chain")
        wait_until("Airflow's run has ended", lambda: not query(unfinished))
    states = query("SELECT state, count(*) FROM task_instance GROUP BY state")
    if states != [("success", options.tasks * (options.repeats + 1))]:
        raise SystemExit(f"Airflow's tasks are {states}:\n{log.read_text()}")
    return [seconds(*it) for it in query("SELECT start_date, end_date FROM dag_run ORDER BY id")]


class Runink:
    """A workspace and its server."""

    def __init__(self, workspace: Path, options: argparse.Namespace) -> None:
        self.workspace = workspace
        self.options = options

    def command(self, *words: object) -> Any:
        return json.loads(run(self.workspace, self.options.runi, *words, "--json"))

    def write(self, name: str, text: str) -> None:
        (self.workspace / name).parent.mkdir(exist_ok=True)
        (self.workspace / name).write_text(text)

    def chain(self) -> list[float]:
        lines = ["@workflow", "Feature: Chain"]
        for n in range(self.options.tasks):
            lines += [f'@requires("Task {n - 1}")'] if n > 0 else []
            lines += [f"Scenario: Task {n}", '  @task("command", run=["true"])', ""]
        self.write("chain.dsl", "\n".join(lines) + "\n")
        times = []
        for _ in range(self.options.repeats + 1):
            workflow = self.command("run", "--scenario", "chain.dsl")["workflow"]
            if workflow["counts"] != {"completed": self.options.tasks}:
                raise SystemExit(f"Runink's tasks are {workflow['counts']}")
            times.append(seconds(workflow["started"], workflow["ended"]))
        return times

    def waiting(self) -> None:
        count = self.options.waiting
        self.write("Item.java", CONTRACT)
        self.write("items.sh", ITEMS)
        self.write("waiting.dsl", WAITING.format(count=count))
        idle = self.cpu_percent()
        start = time.monotonic()
        workflow = self.command("run", "--scenario", "waiting.dsl", "--detach")["run"]

        def all_wait() -> bool:
            shown = self.command("workflows", "show", workflow)
            if shown["status"] != "running":
                raise SystemExit(f"the workflow has ended: {shown}")
            rows = [it for it in shown["scenarios"] if it.get("row")]
            runs = [it["run"] for it in rows if it["state"] == "pending"]
            # A run is also pending before it starts, but runs start in the order of their rows.
            return len(runs) == count and "waits until" in str(self.command("why", runs[-1]))

        wait_until("all tasks wait", all_wait, interval=5)
        print(f"{count} tasks wait after {time.monotonic() - start:.0f} s")
        busy = self.cpu_percent()
        # Slices without a run are idle in the pool.
        slices = self.command("slices", "list")["slices"]
        held = sum(bool(it.get("run")) for it in slices)
        print(f"slices held: {held}, target 0; in the pool: {len(slices) - held}")
        print(f"server CPU: {busy:.2f} % of a core, target under 2 %; before: {idle:.2f} %")

    def cpu_percent(self) -> float:
        stat = Path(f"/proc/{self.command('server', 'status')['pid']}/stat")

        def used() -> float:
            # After the name, fields 12 to 15 are the times of the process and its ended children.
            fields = stat.read_text().rpartition(")")[2].split()
            return sum(map(int, fields[11:15])) / os.sysconf("SC_CLK_TCK")

        # The JIT compiler and the pool are still busy after a burst of runs.
        time.sleep(self.options.seconds / 2)
        before = used()
        time.sleep(self.options.seconds)
        return 100 * (used() - before) / self.options.seconds


def report(name: str, times: list[float], tasks: int) -> float:
    """Prints the times without the first, which warms the server, and returns their median."""
    median = statistics.median(times[1:])
    each = " ".join(f"{it:.2f}" for it in times[1:])
    print(f"{name}: median {median:.2f} s ({each}), {median / tasks:.3f} s per task", flush=True)
    return median


def main() -> None:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("--airflow", type=Path, help="its environment; omit to measure only Runink")
    parser.add_argument("--runi", type=Path, default=RUNI)
    parser.add_argument("--isolation", default="full")
    parser.add_argument("--tasks", type=int, default=20)
    parser.add_argument("--repeats", type=int, default=3)
    parser.add_argument("--waiting", type=int, default=1000, help="0 skips this measurement")
    parser.add_argument("--seconds", type=float, default=30, help="how long CPU use is measured")
    parser.add_argument("--airflow-home", type=Path, help=argparse.SUPPRESS)
    options = parser.parse_args()
    options.runi = options.runi.resolve()
    options.airflow = options.airflow and options.airflow.resolve()
    if options.airflow_home:
        print(json.dumps(airflow_chain(options.airflow_home, options)))
        return
    for variable in ("RUNINK_HOME", "RUNINK_SERVER", "RUNI_ENV"):
        os.environ.pop(variable, None)

    print(f"a chain of {options.tasks} tasks, at isolation {options.isolation}", flush=True)
    with tempfile.TemporaryDirectory() as workspace:
        runink = Runink(Path(workspace), options)
        runink.write("environments/dev.toml", 'herd = "bench"\n')
        runink.write("herd/bench.herd", HERD.format(isolation=options.isolation))
        runink.command("server", "start")
        try:
            own = report("Runink", runink.chain(), options.tasks)
            if options.waiting:
                runink.waiting()
        finally:
            runink.command("server", "stop")

    if options.airflow:
        unshare = ["unshare", "--map-root-user", "--net", "--pid", "--mount-proc", "--kill-child"]
        with tempfile.TemporaryDirectory() as home:
            script = [sys.executable, __file__, *sys.argv[1:], "--airflow-home", home]
            peer = report("Airflow", json.loads(run(Path.cwd(), *unshare, *script)), options.tasks)
        print(f"Runink takes {own / peer:.2f} of Airflow's time, target at most 0.20")


if __name__ == "__main__":
    main()
