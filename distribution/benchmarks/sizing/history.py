#!/usr/bin/env python3
"""Compares homes that have the same pipelines, but different numbers of runs.

The deployed pipelines form a binary tree, and each runs once. Runink's writers then store copies
of these runs for the past year in each home. Homes that already exist in --work are reused.
"""

import argparse
import json
import os
import shutil
import statistics
import subprocess
import time
from dataclasses import dataclass
from pathlib import Path

HERE = Path(__file__).resolve().parent

CONTRACT = """import io.runink.api.*;

@Contract(id = "item", version = "1.0.0")
record Item(long id) {}
"""

SCENARIO = """@contract("contracts/Item.java")
@on(hook="copy-{n}")
Scenario: Copy{n}
  @source("csv://{source}", contract="Item")
  @sink("csv://lake/{n}.csv")
"""

PAGE = "runs list --since 2000-01-01 --limit 50 --json"

QUERIES = {
    "page of runs": PAGE,
    "page of one pipeline": "runs list --since 2000-01-01 --limit 10 --json --pipeline Copy1",
    "today": "today",
    "lineage": "lineage lake/1.csv --depth 2",
}


@dataclass(frozen=True)
class Home:
    """A home, and the workspace that all homes share."""

    program: Path
    work: Path
    name: str

    @property
    def path(self) -> Path:
        return self.work / self.name

    def runi(self, command: str) -> str:
        variables = {"RUNINK_HOME": str(self.path), "XDG_CONFIG_HOME": str(self.work / "config")}
        done = subprocess.run(
            [self.program, *command.split()],
            cwd=self.work / "project",
            env=os.environ | variables | {"CI": "true"},
            text=True,
            capture_output=True,
            check=False,
        )
        if done.returncode != 0:
            raise SystemExit(f"runi {command} failed:\n{done.stdout}{done.stderr}")
        return done.stdout

    def seconds(self, command: str) -> float:
        start = time.perf_counter()
        self.runi(command)
        return time.perf_counter() - start

    def peak_mebibytes(self) -> float:
        pid = json.loads(self.runi("server status --json"))["pid"]
        return int(Path(f"/proc/{pid}/status").read_text().split("VmHWM:")[1].split()[0]) / 1024


def deploy(base: Home, pipelines: int) -> None:
    project = base.work / "project"
    for directory in ("contracts", "environments", "features"):
        (project / directory).mkdir(parents=True)
    (project / "environments/prod.toml").write_text('herd = "prod"\n')
    (project / "contracts/Item.java").write_text(CONTRACT)
    (project / "in.csv").write_text("id\n1\n")
    for n in range(pipelines):
        source = f"lake/{(n - 1) // 2}.csv" if n else "in.csv"
        (project / f"features/copy{n}.dsl").write_text(SCENARIO.format(n=n, source=source))
    base.runi("server start")
    try:
        # Retention stays active, with limits that all runs fit in.
        for limit in ("history-mib 100000", "lineage-mib 100000", "lineage-days 400"):
            base.runi(f"config set retention {limit}")
        base.runi("apply --env prod")
        base.runi("refresh")
    finally:
        base.runi("server stop")


def generate(base: Home, home: Home, runs: int) -> None:
    shutil.copytree(base.path, home.path, symlinks=True, ignore=shutil.ignore_patterns("*.sock"))
    environment = os.environ | {"RUNINK_PRINT_JDK": "1"}
    jdk = Path(subprocess.check_output([home.program], env=environment, text=True).strip())
    libraries = [f"{home.program.parents[1]}/lib/{it}/*" for it in ("bundles", "slice", "kernel")]
    classes = home.work / "classes"
    path = ["-cp", ":".join([str(classes), *libraries])]
    options = ["-nowarn", "-proc:none", "-d", str(classes)]
    subprocess.run([jdk / "bin/javac", *path, *options, *HERE.glob("*.java")], check=True)
    arguments = ["io.runink.retention.PastYear", str(home.path), str(runs)]
    subprocess.run([jdk / "bin/java", "-XX:+UseSerialGC", *path, *arguments], check=True)


def report(label: str, values: list[float]) -> None:
    cells = " | ".join(f"{it:.3f}" for it in values)
    print(f"| {label} | {cells} | {values[-1] / values[0]:.2f} |", flush=True)


def medians(homes: list[Home], command: str, repeats: int) -> list[float]:
    """The homes take turns, so that they see the same load. The first half is a warm-up."""
    rounds = [[it.seconds(command) for it in homes] for _ in range(2 * repeats)]
    return [statistics.median(it) for it in zip(*rounds[repeats:], strict=True)]


def restart(home: Home) -> float:
    home.runi("server stop")
    return home.seconds("server start")


def measure(homes: list[Home], repeats: int) -> None:
    for home in homes:
        for index in home.path.glob("*/.index"):
            shutil.rmtree(index)
        home.runi("server start")
    for name, command in QUERIES.items():
        report(f"{name}, without an index, s", [it.seconds(command) for it in homes])
    for home in homes:
        if json.loads(home.runi(PAGE))["total"] != int(home.name):
            raise SystemExit(f"the home does not list {home.name} runs")
    for name, command in QUERIES.items():
        report(f"{name}, s", medians(homes, command, repeats))
    report("peak memory of the server, MiB", [it.peak_mebibytes() for it in homes])
    starts = [[restart(it) for it in homes] for _ in range(min(3, repeats))]
    report("server start, s", [statistics.median(it) for it in zip(*starts, strict=True)])
    for name, command in QUERIES.items():
        report(f"{name}, first after a start, s", [it.seconds(command) for it in homes])


def back_up(homes: list[Home]) -> None:
    for home in homes:
        home.runi("server start")
        # The backup's memory adds to that of the indexes.
        for command in QUERIES.values():
            home.runi(command)
    report("backup, s", [it.seconds(f"barn backup {it.path}.zip") for it in homes])
    report("backup, MiB", [it.path.with_suffix(".zip").stat().st_size / 2**20 for it in homes])
    report("peak memory of the server, MiB", [it.peak_mebibytes() for it in homes])
    seconds = []
    for home in homes:
        copy = Home(home.program, home.work, f"{home.name}-restored")
        seconds.append(copy.seconds(f"barn restore {home.path}.zip"))
        for directory in ("history", "lineage"):
            counts = {sum(1 for _ in it.path.glob(f"{directory}/*.jsonl")) for it in (home, copy)}
            if len(counts) != 1:
                raise SystemExit(f"the restored home lacks files in {directory}")
        shutil.rmtree(copy.path)
        home.path.with_suffix(".zip").unlink()
    report("restore, s", seconds)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    default = HERE.parents[1] / "assembly/target/runink/bin/runi"
    parser.add_argument("--runi", type=Path, default=default)
    parser.add_argument("--work", type=Path, required=True, help="a path without spaces")
    parser.add_argument("--pipelines", type=int, default=1000)
    parser.add_argument("--runs", type=int, nargs="+", default=[10_000, 1_000_000])
    parser.add_argument("--repeats", type=int, default=15)
    parser.add_argument("--only", choices=["homes", "queries", "backup"])
    options = parser.parse_args()

    base = Home(options.runi.resolve(), options.work.resolve(), "base")
    if not base.path.exists():
        deploy(base, options.pipelines)
    homes = [Home(base.program, base.work, str(it)) for it in options.runs]
    for home in homes:
        if not home.path.exists():
            generate(base, home, int(home.name))
    print(f"| measure | {' | '.join(f'{it:,} runs' for it in options.runs)} | ratio |")
    print("| --- |" + " ---: |" * (len(homes) + 1))
    for name in ("queries", "backup"):
        if options.only in (None, name):
            try:
                measure(homes, options.repeats) if name == "queries" else back_up(homes)
            finally:
                for home in homes:
                    home.runi("server stop")


if __name__ == "__main__":
    main()
