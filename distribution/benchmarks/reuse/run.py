#!/usr/bin/env python3
"""Times the 1,000-row example beside an earlier build, and looks for growth over many runs.

A time is that of the whole 'runi run' command. CPU time is that of the whole machine, because
slices are not children of the command, so the machine must otherwise be idle. The builds take
turns. Each needs a prepared distribution, which './runi --version' makes.
"""

import argparse
import hashlib
import json
import os
import shutil
import statistics
import subprocess
import tempfile
import time
import zipfile
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

CHECKOUT = Path(__file__).resolve().parents[3]
RUNI = CHECKOUT / "distribution/assembly/target/runink/bin/runi"
EXAMPLE = ["--scenario", "features/trade_cdm.dsl", "--contract", "contracts/TradeCdmMulti.java"]

# The first run starts the slices, and the second still loads classes.
UNTIMED_RUNS = 2
SAMPLES = 10
# A machine's speed drifts by more than the builds differ, so their turns must be short.
RUNS_PER_TURN = 5


@dataclass(frozen=True)
class Cost:
    """The elapsed time and the CPU time of one run, in seconds."""

    elapsed: float
    cpu: float


def machine_cpu() -> float:
    fields = [int(it) for it in Path("/proc/stat").read_text().split()[1:8]]
    idle = fields[3] + fields[4]
    return (sum(fields) - idle) / os.sysconf("SC_CLK_TCK")


class Workspace:
    """The compiled example and its data, in the home of one build."""

    def __init__(self, runi: Path, directory: Path) -> None:
        self.runi = runi
        self.directory = directory
        self.command("herd", "init", "bench")
        self.command("compile", *EXAMPLE, "--out", "dag.jar")
        self.command("synth", *EXAMPLE, "--golden", "golden/cdm_trade_input.json", "--rows", "1000")

    def command(self, *words: str) -> Any:
        command = [str(self.runi), *words, "--json"]
        done = subprocess.run(
            command, cwd=self.directory, text=True, capture_output=True, check=False
        )
        if done.returncode != 0:
            raise SystemExit(f"{' '.join(command)} failed:\n{done.stdout}{done.stderr}")
        return json.loads(done.stdout)

    def change_herd(self, old: str, new: str) -> None:
        herd = self.directory / "herd/bench.herd"
        herd.write_text(herd.read_text().replace(old, new))
        self.command("herd", "apply", str(herd))

    @contextmanager
    def server(self) -> Iterator[None]:
        self.command("server", "start")
        try:
            yield
        finally:
            self.command("server", "stop")

    def runs(self, count: int) -> Cost:
        """Returns the mean cost of consecutive runs."""
        start, cpu = time.monotonic(), machine_cpu()
        for _ in range(count):
            if self.command("run", "--dag", "dag.jar")["rows"]["read"] != 1000:
                raise SystemExit("a run did not read 1,000 rows")
        return Cost((time.monotonic() - start) / count, (machine_cpu() - cpu) / count)

    def first_run(self) -> Cost:
        with self.server():
            return self.runs(1)


def back_to_back(builds: list[Workspace], count: int) -> list[Cost]:
    """Returns the mean cost of a run for each build. All servers run, and take turns."""
    with ExitStack() as servers:
        for it in builds:
            servers.enter_context(it.server())
            it.runs(UNTIMED_RUNS)
        turns = [
            [it.runs(RUNS_PER_TURN) for it in builds] for _ in range(max(1, count // RUNS_PER_TURN))
        ]
    return [mean(list(it)) for it in zip(*turns, strict=True)]


def mean(costs: list[Cost]) -> Cost:
    return Cost(
        statistics.mean(it.elapsed for it in costs), statistics.mean(it.cpu for it in costs)
    )


def median(costs: list[Cost]) -> Cost:
    return Cost(
        statistics.median(it.elapsed for it in costs), statistics.median(it.cpu for it in costs)
    )


def row(name: str, costs: list[Cost]) -> None:
    cells = [f"{it.elapsed:.3f} s, CPU {it.cpu:.2f} s" for it in costs]
    ratio = [f"{costs[0].elapsed / costs[1].elapsed:.3f}"] if len(costs) > 1 else []
    print("| " + " | ".join([name, *cells, *ratio]) + " |", flush=True)


def compare(builds: list[Workspace], options: argparse.Namespace) -> None:
    print("| work | this build | earlier build | ratio |")
    cold = [[it.runs(1) for it in builds] for _ in range(options.repeats)]
    row("without a server", [median(list(it)) for it in zip(*cold, strict=True)])
    first = [[it.first_run() for it in builds] for _ in range(options.repeats)]
    row("first run of a server", [median(list(it)) for it in zip(*first, strict=True)])
    row(f"{options.runs} runs back to back", back_to_back(builds, options.runs))
    if options.all:
        builds[0].change_herd("reuse-slices = true", "reuse-slices = false")
        row("the same without reuse", back_to_back(builds, options.runs))
        for it in builds:
            level = it.command("herd", "show", "bench")["isolation"]
            it.change_herd(f'isolation = "{level}"', 'isolation = "none"')
        row("the same at isolation none", back_to_back(builds, options.runs))


def usage(pid: int) -> str:
    lines = Path(f"/proc/{pid}/status").read_text().splitlines()
    status = {name: value.split() for name, _, value in (it.partition(":") for it in lines)}
    descriptors = len(os.listdir(f"/proc/{pid}/fd"))
    return f"{int(status['RssAnon'][0]) // 1024} MiB, {status['Threads'][0]}, {descriptors}"


def soak(workspace: Workspace, count: int) -> None:
    print("| runs | s per run | server | slices (anonymous memory, threads, descriptors) |")
    with workspace.server():
        server = workspace.command("server", "status")["pid"]
        step = max(2, count // SAMPLES)
        # Samples are taken one run early, because a slice retires with its 1,000th claim.
        for done in range(step - 1, count, step):
            cost = workspace.runs(min(step, done))
            slices = sorted(
                workspace.command("slices", "list")["slices"], key=lambda it: it["slice"]
            )
            each = "; ".join(f"{it['slice']} {usage(it['pid'])}" for it in slices)
            print(f"| {done} | {cost.elapsed:.3f} | {usage(server)} | {each} |", flush=True)
        print(workspace.command("slices", "list")["pool"])


def plugin_changes(workspace: Workspace, repeats: int) -> None:
    """Times a change together with the whole next run, which includes its first row."""
    plugin = "io.runink.contract.value"
    original = workspace.runi.parents[1] / f"lib/plugins/{plugin}.jar"

    def next_run(*change: str) -> tuple[float, Any]:
        start = time.monotonic()
        workspace.command(*change)
        run = workspace.command("run", "--dag", "dag.jar")["run"]
        return time.monotonic() - start, workspace.command("runs", "show", run)

    times = []
    for number in range(repeats):
        jar = Path(shutil.copy(original, workspace.directory / f"{number}.jar"))
        with zipfile.ZipFile(jar, "a") as build:
            build.writestr("build.txt", str(number))
        digest = hashlib.sha256(jar.read_bytes()).hexdigest()
        rows = str(100 + number)
        with workspace.server():
            cold = workspace.runs(1).elapsed
            setting, run = next_run("config", "set", "csv", "batch-rows", rows)
            if run["settings"]["io.runink.connector.file/batch-rows"] != rows:
                raise SystemExit("the next run did not use the setting")
            update, run = next_run("plugin", "update", str(jar))
            if not any(digest in it for it in run["lock"]):
                raise SystemExit("the next run did not use the build")
        times.append((cold, setting, update))
    medians = [statistics.median(it) for it in zip(*times, strict=True)]
    names = ["first run of a server", "change a setting, and run", "update a plugin, and run"]
    for name, seconds in zip(names, medians, strict=True):
        print(f"| {name} | {seconds:.2f} s | {seconds / medians[0]:.2f} |")


def main() -> None:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("--runi", type=Path, default=RUNI)
    parser.add_argument("--earlier", type=Path, help="bin/runi of the build to compare with")
    parser.add_argument("--runs", type=int, default=50)
    parser.add_argument("--repeats", type=int, default=5, help="of cold runs and first runs")
    parser.add_argument("--all", action="store_true", help="also without reuse, and in-process")
    parser.add_argument("--soak", type=int, default=0, help="instead, observe this many runs")
    parser.add_argument("--plugins", action="store_true", help="instead, time plugin changes")
    options = parser.parse_args()
    for variable in ("RUNINK_HOME", "RUNINK_SERVER", "RUNI_ENV"):
        os.environ.pop(variable, None)
    # No kernel remains after a command.
    os.environ["CI"] = "true"
    with tempfile.TemporaryDirectory() as own, tempfile.TemporaryDirectory() as other:
        builds = [Workspace(options.runi.resolve(), Path(own))]
        if options.soak:
            soak(builds[0], options.soak)
            return
        if options.plugins:
            plugin_changes(builds[0], options.repeats)
            return
        if options.earlier:
            builds.append(Workspace(options.earlier.resolve(), Path(other)))
        compare(builds, options)


if __name__ == "__main__":
    main()
