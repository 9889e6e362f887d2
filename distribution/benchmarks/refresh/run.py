#!/usr/bin/env python3
"""Measures 'runi today' and 'runi refresh --dry-run' on a server with many datasets.

The deployed pipelines form a binary tree, and each writes several files. All of them run once. The
commands are timed when everything is current, and after a change has outdated everything.

With --hours, the pipelines have hourly partitions, and copies of their real runs make up a history.
The second measurement then follows a late rerun, a failure and a rejected row in past partitions.
"""

import argparse
import json
import os
import re
import statistics
import subprocess
import tempfile
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

RUNI = Path(__file__).resolve().parents[2] / "assembly/target/runink/bin/runi"

CONTRACT = """import io.runink.api.*;

@Contract(id = "item", version = "1.0.0")
record Item(long id) {}
"""

ROWS = "id\n1\n"

HOUR = timedelta(hours=1)

# Older partitions have no state, so their files are never examined.
STATE_HOURS = 2_000


@dataclass
class Home:
    """A workspace and its home, with the release that serves them."""

    program: Path
    workspace: Path
    pid: int = 0

    @property
    def directory(self) -> Path:
        return self.workspace.with_name("home")

    def runi(self, *words: str) -> str:
        done = subprocess.run(
            [str(self.program.resolve()), *words],
            cwd=self.workspace,
            env={**os.environ, "RUNINK_HOME": str(self.directory)},
            text=True,
            capture_output=True,
            check=False,
        )
        if done.returncode != 0:
            raise SystemExit(f"runi {' '.join(words)} failed:\n{done.stdout}{done.stderr}")
        return done.stdout

    def start(self) -> None:
        self.pid = int(re.findall(r"pid (\d+)", self.runi("server", "start"))[0])

    def cpu_seconds(self) -> float:
        fields = Path(f"/proc/{self.pid}/stat").read_text().rpartition(")")[2].split()
        return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")

    def peak_mib(self) -> int:
        status = Path(f"/proc/{self.pid}/status").read_text()
        return int(re.findall(r"VmHWM:\s*(\d+)", status)[0]) // 1024

    def timed(self, command: str) -> tuple[float, float]:
        """Returns the elapsed time, and the CPU time of the server."""
        cpu, start = self.cpu_seconds(), time.perf_counter()
        self.runi(*command.split())
        return time.perf_counter() - start, self.cpu_seconds() - cpu

    def states(self, *words: str) -> list[dict[str, Any]]:
        return list(json.loads(self.runi("datasets", "status", "--json", *words))["datasets"])

    def run(self, pipeline: int, hour: datetime) -> None:
        self.runi("deployments", "run", f"copy-{pipeline}", "--partition", key(hour))

    def await_runs(self) -> None:
        """Triggers leave short pauses between runs, so the list must stay the same for a while."""
        before = None
        while True:
            runs = json.loads(self.runi("runs", "list", "--json"))["runs"]
            if runs == before and all(it["status"] in ("completed", "failed") for it in runs):
                return
            before = runs
            time.sleep(2)


def key(hour: datetime) -> str:
    return hour.strftime("%Y-%m-%dT%H")


def source(pipeline: int) -> str:
    return f"lake/{(pipeline - 1) // 2}-0" if pipeline else "in"


def create(workspace: Path, options: argparse.Namespace) -> None:
    for directory in ("contracts", "environments", "features", "in"):
        (workspace / directory).mkdir(parents=True)
    (workspace / "environments/prod.toml").write_text('herd = "prod"\n')
    (workspace / "contracts/Item.java").write_text(CONTRACT)
    file = "/{hour}.csv" if options.hours else ".csv"
    for n in range(options.pipelines):
        trigger = f'@on(hook="copy-{n}")'
        if options.hours and not options.triggered:
            trigger = "@every(1h)"
        elif options.hours and n:
            trigger = f'@on(dataset="csv://{source(n)}/")'
        lines = [
            '@contract("contracts/Item.java")',
            trigger,
            *(['@runs(partition="hour")'] if options.hours else []),
            f"Scenario: Copy {n}",
            f'  @source("csv://{source(n)}{file}", contract="Item", name="items")',
        ]
        for i in range(options.sinks):
            lines.append(f'  @sink("csv://lake/{n}-{i}{file}", name="o{i}", from="items")')
        if options.hours:
            lines.append(f'  @dlq("json://rejected/{n}/{{hour}}.json")')
        (workspace / f"features/copy{n}.dsl").write_text("\n".join(lines) + "\n")


def shortened(line: str) -> str:
    """Removes the large parts of a record, on which no state depends."""
    run = json.loads(line)
    run["publications"] = run["report"]["steps"] = []
    run["report"].pop("balance", None)
    return json.dumps(run, separators=(",", ":"))


def copier(line: str, now: datetime, count: int) -> Callable[[datetime, datetime], str]:
    """Returns a function that moves a run to another partition, and gives it another span."""
    run = json.loads(line)
    run.update(started="<started>", span={"from": "<from>", "until": "<until>"})
    text = json.dumps(run, separators=(",", ":")).replace(key(now), "<key>")
    suffix = f"{count:0{len(run['run'].rpartition('-')[2])}x}"
    text = text.replace(run["run"], "<run>")

    def stamp(time: datetime) -> str:
        return time.strftime("%Y-%m-%dT%H:%M:%S.%fZ")

    return lambda hour, begin: (
        text.replace("<key>", key(hour))
        .replace("<run>", hour.strftime("%Y%m%d-%H0000-") + suffix)
        .replace("<started>", stamp(hour))
        .replace("<from>", stamp(begin))
        .replace("<until>", stamp(begin + timedelta(microseconds=1)))
    )


def fabricate(home: Home, now: datetime, options: argparse.Namespace) -> None:
    """Copies the run of each pipeline to the earlier hours, as far as the history retains them.

    The time of a file cannot be set back, so the runs get spans after the creation of all files.
    """
    history = home.directory / "history"
    lines = [it for file in history.glob("*.jsonl") for it in file.read_text().splitlines()]
    lines = [shortened(it) for it in lines] if options.short else lines
    real = {json.loads(it)["scenario"]: it for it in lines if f'"{key(now)}"' in it}
    copiers = [copier(real[f"Copy {n}"], now, n) for n in range(options.pipelines)]
    hours = min(options.hours, options.history_mib * 2**20 // sum(map(len, real.values())))
    for directory in {source(n) for n in range(options.pipelines)}:
        rows = (home.workspace / directory / f"{key(now)}.csv").read_bytes()
        for back in range(1, min(hours, STATE_HOURS) + 1):
            (home.workspace / directory / f"{key(now - back * HOUR)}.csv").write_bytes(rows)
    begin = datetime.now(UTC)
    for back in range(hours, 0, -1):
        hour = now - back * HOUR
        with (history / hour.strftime("%Y%m%d.jsonl")).open("a") as file:
            for copy in copiers:
                begin += timedelta(microseconds=2)
                print(copy(hour, begin), file=file)
    config = home.directory / "config/io/runink/retention.config"
    limit = f'history-mib=I"{2 * options.history_mib}"'
    config.write_text(re.sub(r"history-mib=.*", limit, config.read_text()))
    size = sum(it.stat().st_size for it in history.glob("*.jsonl")) // 2**20
    print(f"{hours * options.pipelines} runs in {hours} hours, {size} MiB of history")


def measure_first(home: Home, now: datetime, options: argparse.Namespace) -> None:
    """The first call indexes the history, and imports that of an earlier release."""
    seconds = []
    with ThreadPoolExecutor() as pool:
        first = pool.submit(home.timed, "today")
        while options.earlier and not first.done():
            start = time.perf_counter()
            home.run(options.pipelines - 1, now)
            home.await_runs()
            seconds.append(time.perf_counter() - start)
    print(f"first today: {first.result()[0]:.1f} s, {home.cpu_seconds():.1f} s of CPU since start")
    if seconds:
        print(f"{len(seconds)} runs meanwhile, each seen to end within {max(seconds):.1f} s")


def disturb(home: Home, now: datetime, options: argparse.Namespace) -> None:
    """The pipeline has few readers, so that its triggers cause few real runs."""
    pipeline = max(0, options.pipelines // 4 - 1)
    for back, rows in ((3, "id\n2\n"), (5, "other\n1\n"), (7, ROWS * 2 + "2\n" * 200)):
        hour = now - back * HOUR
        (home.workspace / source(pipeline) / f"{key(hour)}.csv").write_text(rows)
        home.run(pipeline, hour)
    home.await_runs()


def measure(home: Home, options: argparse.Namespace, current: bool, last: str = "") -> None:
    """A schedule may add a partition after the last one, and its state is ignored."""
    found = home.states()

    def problems(states: list[dict[str, Any]]) -> list[dict[str, Any]]:
        return [it for it in states if it["state"] != "current" and it.get("partition", "") <= last]

    others = problems(found)
    if len(found) < options.pipelines * options.sinks or current == bool(others):
        raise SystemExit(f"{len(others)} of {len(found)} datasets are not current: {others[:3]}")
    if options.verify and others != problems(home.states("--all")):
        raise SystemExit("an evaluation of all partitions has another result")
    for command in ("today", "refresh --dry-run"):
        seconds, cpu = zip(*(home.timed(command) for _ in range(options.repeats)), strict=True)
        print(
            f"{len(others)} of {len(found)} datasets not current, {command}:"
            f" median {statistics.median(seconds):.2f} s, at most {max(seconds):.2f} s,"
            f" median server CPU {statistics.median(cpu):.2f} s"
        )


def with_history(home: Home, options: argparse.Namespace) -> None:
    now = datetime.now(UTC).replace(minute=0, second=0, microsecond=0)
    for hour in (now, now + HOUR):
        (home.workspace / f"in/{key(hour)}.csv").write_text(ROWS)
    # Each level of the tree needs the files of the one before.
    for n in range(1 if options.triggered else options.pipelines):
        home.run(n, now)
        if (n + 2).bit_count() == 1:
            home.await_runs()
    home.await_runs()
    home.runi("server", "stop")
    fabricate(home, now, options)
    home.program = options.runi
    home.start()
    measure_first(home, now, options)
    measure(home, options, current=True, last=key(now))
    disturb(home, now, options)
    measure(home, options, current=False, last=key(now))
    print(f"peak memory of the server: {home.peak_mib()} MiB")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--runi", type=Path, default=RUNI)
    parser.add_argument("--pipelines", type=int, default=100)
    parser.add_argument("--sinks", type=int, default=10)
    parser.add_argument("--repeats", type=int, default=7)
    parser.add_argument("--hours", type=int, default=0, help="past partitions; a year has 8760")
    parser.add_argument("--history-mib", type=int, default=1024, help="the history to retain")
    parser.add_argument("--short", action="store_true", help="records of a quarter of the size")
    parser.add_argument("--triggered", action="store_true", help="dataset triggers, no schedules")
    parser.add_argument("--verify", action="store_true", help="compare with 'status --all'")
    parser.add_argument(
        "--from", dest="earlier", type=Path, help="the runi of a release that creates the history"
    )
    options = parser.parse_args()
    if options.earlier and not options.hours:
        parser.error("--from requires --hours")

    with tempfile.TemporaryDirectory() as temporary:
        home = Home(options.earlier or options.runi, Path(temporary) / "workspace")
        create(home.workspace, options)
        try:
            home.start()
            home.runi("apply", "--env", "prod")
            if options.hours:
                with_history(home, options)
            else:
                (home.workspace / "in.csv").write_text(ROWS)
                home.runi("refresh")
                measure(home, options, current=True)
                (home.workspace / "in.csv").write_text("id\n2\n")
                measure(home, options, current=False)
        finally:
            home.runi("server", "stop")


if __name__ == "__main__":
    main()
