"""Measures where a build spends its CPU time, and counts the processes that it starts.

It samples /proc instead of asking the tests, so it also sees the commands that scripts, manual
pages and other users start. A JVM lives for several samples. It is missed only if a script starts
it in the background and exits within one interval.

Usage: usage.py PID FILE. Observes the descendants of PID until it exits or SIGTERM arrives, and
then writes the result to FILE.
"""

import json
import os
import re
import signal
import sys
import time
from collections import Counter, defaultdict
from dataclasses import dataclass
from pathlib import Path
from typing import NamedTuple, TypedDict

INTERVAL_SECONDS = 0.2
# Most processes are idle slices and their sandboxes. They are read only this often.
SETTLED_SECONDS = 2
TICKS_PER_SECOND = os.sysconf("SC_CLK_TCK")
# Between fork and exec, a child has the command line of its parent, but has used no CPU time.
SECONDS_MIN = 0.05

SERVERS = "servers"
WARM_KERNELS = "warm kernels"
COLD_KERNELS = "cold kernels"
SLICES = "slices"
COUNTED = (SERVERS, WARM_KERNELS, COLD_KERNELS, SLICES)
# A command that may still boot a kernel.
COMMANDS = "commands"
KERNEL_MAIN = "io.runink.kernel.RuniMain"
SLICE_MAIN = "io.runink.slice.SliceMain"
TEST_JVM = re.compile(r"surefirebooter[-\w]*\.jar")
# FixtureDirectory creates these directories, in which the processes of a fixture work.
FIXTURE = re.compile(r"/runink-fixture-([a-z0-9-]+)-\d+")


class Usage(TypedDict):
    """The result. An owner is the jar of a test JVM, or the name of a shared fixture."""

    # By kind, the owner and the time of each start.
    starts: dict[str, list[tuple[str, float]]]
    # By owner, the CPU seconds that its processes used until each time.
    seconds: dict[str, list[tuple[float, float]]]


class Status(NamedTuple):
    parent: int
    seconds: float
    # It distinguishes processes that have the same ID.
    start: str


@dataclass
class Process:
    owner: str
    start: str
    first_seen: float
    seconds: float = 0
    kind: str = ""
    last_read: float = 0
    idle: bool = False

    def due(self, now: float) -> bool:
        settled = self.idle and now - self.first_seen >= SETTLED_SECONDS
        return not settled or now - self.last_read >= SETTLED_SECONDS


def no_usage() -> Usage:
    return {"starts": {kind: [] for kind in COUNTED}, "seconds": {}}


def kind_of(command: list[str]) -> str:
    """Classifies a command line. A sandbox's wrapper has the words of its slice, and is none."""
    if not command[0].endswith("/java"):
        return ""
    if SLICE_MAIN in (it.partition("/")[2] for it in command):
        return SLICES
    if KERNEL_MAIN not in command:
        return ""
    words = command[command.index(KERNEL_MAIN) + 1 :]
    if words[:2] == ["server", "start"] and "--foreground" in words:
        return WARM_KERNELS if "--warm" in words else SERVERS
    return COMMANDS


def has_booted(pid: int) -> bool:
    """Returns whether a command runs the OSGi framework, instead of asking a server."""
    try:
        names = [it.read_bytes() for it in Path(f"/proc/{pid}/task").glob("*/comm")]
    except OSError:
        return False  # A thread has ended; the next sample decides.
    return any(it.startswith(b"Felix") for it in names)


def status_of(pid: int) -> Status:
    with open(f"/proc/{pid}/stat", "rb") as file:
        fields = file.read().rpartition(b")")[2].split()
    ticks = int(fields[11]) + int(fields[12])
    return Status(int(fields[1]), ticks / TICKS_PER_SECOND, fields[19].decode())


class Observer:
    def __init__(self, root: int) -> None:
        self.processes = {root: Process("", status_of(root).start, time.time())}
        self.foreign: set[int] = set()
        self.usage = no_usage()

    def sample(self) -> None:
        now = time.time()
        alive = {int(it) for it in os.listdir("/proc") if it.isdigit()}
        self.foreign &= alive
        statuses = {}
        resting = {pid for pid, it in self.processes.items() if pid in alive and not it.due(now)}
        for pid in alive - self.foreign - resting:
            try:
                statuses[pid] = status_of(pid)
            except (OSError, IndexError):
                pass  # It has exited.
        for pid, process in list(self.processes.items()):
            if pid not in resting and (pid not in statuses or statuses[pid].start != process.start):
                self.count(self.processes.pop(pid))
        used: defaultdict[str, float] = defaultdict(float)
        # Parents come first. Within one tick, they have the lower IDs.
        for pid, status in sorted(statuses.items(), key=lambda it: (int(it[1].start), it[0])):
            if pid not in self.processes and status.parent in self.processes:
                self.processes[pid] = Process(
                    self.processes[status.parent].owner, status.start, now
                )
            if pid not in self.processes:
                self.foreign.add(pid)
                continue
            process = self.processes[pid]
            if process.seconds < 1 and status.seconds > process.seconds:
                # Until then, a launcher may still replace itself with a JVM.
                self.identify(pid, process)
            if process.kind == COMMANDS and has_booted(pid):
                process.kind = COLD_KERNELS
            used[process.owner] += status.seconds - process.seconds
            process.idle = status.seconds == process.seconds
            process.seconds = status.seconds
            process.last_read = now
        for owner, seconds in used.items():
            if owner and seconds > 0:
                self.usage["seconds"].setdefault(owner, []).append((now, round(seconds, 2)))

    @staticmethod
    def identify(pid: int, process: Process) -> None:
        try:
            line = Path(f"/proc/{pid}/cmdline").read_text("utf-8", "replace")
            if not line:
                return  # It is exiting.
            if process.kind != COLD_KERNELS:
                process.kind = kind_of(line.split("\0"))
            if jar := TEST_JVM.search(line):
                process.owner = jar[0]
            elif fixture := FIXTURE.search(os.readlink(f"/proc/{pid}/cwd")):
                process.owner = f"shared fixture '{fixture[1]}'"
        except OSError:
            pass  # It has exited, or belongs to another user.

    def count(self, process: Process) -> None:
        if process.kind in COUNTED and process.seconds >= SECONDS_MIN:
            self.usage["starts"][process.kind].append((process.owner, process.first_seen))

    def finish(self) -> Usage:
        for process in self.processes.values():
            self.count(process)
        return self.usage


def by_class(
    events: list[tuple[str, float, float]], ends: dict[str, list[tuple[float, str]]]
) -> dict[str, float]:
    """Sums the amounts of (owner, time, amount) by the test class that the owner was running.

    The second argument has, for each test JVM, the times at which its classes ended.
    """
    ordered = {owner: sorted(classes) for owner, classes in ends.items()}
    sums: Counter[str] = Counter()
    for owner, moment, amount in events:
        classes = ordered.get(owner, [(0.0, owner or "the build")])
        name = next((name for end, name in classes if moment <= end), classes[-1][1])
        sums[name] += round(amount * 100)
    return {name: hundredths / 100 for name, hundredths in sums.most_common()}


def main(root: int, result: Path) -> None:
    observer = Observer(root)
    signal.pthread_sigmask(signal.SIG_BLOCK, {signal.SIGTERM})
    while root in observer.processes:
        stopped = signal.sigtimedwait({signal.SIGTERM}, INTERVAL_SECONDS)
        observer.sample()
        if stopped:
            break
    result.write_text(json.dumps(observer.finish()))


if __name__ == "__main__":
    main(int(sys.argv[1]), Path(sys.argv[2]))
