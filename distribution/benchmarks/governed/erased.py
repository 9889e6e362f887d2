#!/usr/bin/env python3
"""Times the governed pipeline with and without the digests of erased persons, in turns.

One erasure creates the herd's file, and random digests are added to it. No row matches, so both
variants write the same rows. The machine must otherwise be idle.
"""

import argparse
import json
import os
import random
import statistics
import struct
import subprocess
import tempfile
import time
import zlib
from pathlib import Path
from typing import Any

HERE = Path(__file__).resolve().parent
RUNI = HERE.parents[1] / "assembly/target/runink/bin/runi"
JAVA = Path(os.environ["JAVA_HOME"], "bin/java") if "JAVA_HOME" in os.environ else Path("java")

# See ErasedKeys: the file ends with the count of its numbers, three for each entry, and a CRC-32.
LAST_ENTRY = struct.Struct(">i3q4x")


def runi(folder: Path, *arguments: str) -> Any:
    environment = {**os.environ, "XDG_CONFIG_HOME": str(folder / "config")}
    result = subprocess.run(
        [RUNI, *arguments, "--json"], cwd=folder, env=environment, capture_output=True, check=False
    )
    # Compliance commands exit with status 1 if they have findings.
    if result.returncode > 1:
        raise SystemExit(result.stderr.decode())
    return json.loads(result.stdout)


def generate(folder: Path, rows: int) -> None:
    command = [str(JAVA), str(HERE / "TradesGen.java"), "--rows", str(rows), "--out", str(folder)]
    subprocess.run(command, check=True, stdout=subprocess.DEVNULL)
    (folder / f"trades-{rows}.csv").rename(folder / "trades.csv")


def prepare(folder: Path) -> None:
    runi(folder, "herd", "init", "bench")
    runi(folder, "herd", "apply", "herd/bench.herd")
    secret = folder / "secrets/bench/bench-key"
    secret.parent.mkdir(parents=True, mode=0o700)
    secret.touch(mode=0o600)
    secret.write_text("runink-bench-key")
    contract = (HERE / "runink/Trades.java").read_text()
    label = '@Label(name = "subject-key", value = "account") @Masks'
    (folder / "Trades.java").write_text(contract.replace("@Masks", label))
    (folder / "trades.dsl").write_text((HERE / "runink/trades.dsl").read_text())
    runi(folder, "compile", "--scenario", "trades.dsl", "--out", "trades.jar")


def erase(folder: Path, keys: int) -> tuple[Path, bytes]:
    """Returns the file of the digests, and a content for it that has the given number."""
    generate(folder, 1000)
    runi(folder, "run", "--dag", "trades.jar")
    request = runi(folder, "compliance", "erase", "nobody", "--request")["request"]
    runi(folder, "compliance", "approve", request)
    (file,) = (folder / ".runink/erasures/keys").iterdir()
    stored = file.read_bytes()
    forms = LAST_ENTRY.unpack(stored[-LAST_ENTRY.size :])[-1]
    digests = random.Random(1)
    content = stored[: -LAST_ENTRY.size] + struct.pack(">i", 3 * keys)
    content += b"".join(digests.randbytes(16) + struct.pack(">q", forms) for _ in range(keys))
    return file, content + struct.pack(">I", zlib.crc32(content))


def measure(folder: Path, rows: int, keys: int, repetitions: int) -> None:
    file, content = erase(folder, keys)
    generate(folder, rows)
    times: dict[int, list[float]] = {0: [], keys: []}
    written = set()
    # The first round starts the slices, and is not counted.
    for turn in range(repetitions + 1):
        for count in sorted(times, reverse=turn % 2 == 0):
            if count:
                file.write_bytes(content)
            else:
                file.unlink(missing_ok=True)
            started = time.monotonic()
            written.add(runi(folder, "run", "--dag", "trades.jar")["rows"]["written"])
            times[count].append(time.monotonic() - started)
    if len(written) != 1:
        raise SystemExit(f"the runs wrote different numbers of rows: {sorted(written)}")
    for count, seconds in times.items():
        median = statistics.median(seconds[1:])
        print(f"{count:>7} erased keys: median {median:.2f} s, fastest {min(seconds[1:]):.2f} s")
    # Adjacent runs are compared, because the speed of a virtual machine drifts.
    ratios = [erased / plain for plain, erased in zip(times[0], times[keys], strict=True)][1:]
    print(f"ratio: median {statistics.median(ratios):.3f}, {min(ratios):.2f} to {max(ratios):.2f}")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--rows", type=int, default=3_000_000)
    parser.add_argument("--keys", type=int, default=100_000)
    parser.add_argument("--reps", type=int, default=21)
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        prepare(folder)
        runi(folder, "server", "start")
        try:
            measure(folder, options.rows, options.keys, options.reps)
        finally:
            runi(folder, "server", "stop")


if __name__ == "__main__":
    main()
