#!/usr/bin/env python3
"""Times a run of 1,000 rows on a follower of a three-node cluster, for several builds.

    run.py [--runs 15] BASELINE/bin/runi OTHER/bin/runi

Each build gets its own cluster on loopback. The builds take turns, so that they see the same
load. Use prepared distributions on an otherwise idle machine.
"""

import argparse
import os
import socket
import statistics
import subprocess
import tempfile
import time
from contextlib import ExitStack
from pathlib import Path

EXAMPLE = ["--scenario", "features/trade_cdm.dsl", "--contract", "contracts/TradeCdmMulti.java"]

# Long enough for the server to replace the warm slices that a run has used.
REFILL_SECONDS = 4

# The first runs load and compile the server's classes.
WARM_UP = 0 if "SMOKE" in os.environ else 3


def runi(program: str, node: Path, *arguments: str) -> None:
    environment = os.environ | {"CI": "true", "XDG_CONFIG_HOME": str(node.parent / "config")}
    done = subprocess.run(
        [program, *arguments],
        cwd=node,
        env=environment,
        capture_output=True,
        text=True,
        check=False,
    )
    if done.returncode:
        raise SystemExit(f"'runi {' '.join(arguments)}' failed:\n{done.stdout}{done.stderr}")


def free_address() -> str:
    with socket.socket() as free:
        free.bind(("127.0.0.1", 0))
        return f"127.0.0.1:{free.getsockname()[1]}"


def start_cluster(program: str, cleanup: ExitStack) -> Path:
    """Starts three nodes, and returns the directory of the one that has the pipeline."""
    root = Path(cleanup.enter_context(tempfile.TemporaryDirectory())).resolve()
    invitation = str(root / "n1/.runink/barn/invitation.json")
    for name in ("n1", "n2", "n3"):
        node = root / name
        node.mkdir()
        command = ["init"] if name == "n1" else ["join", invitation]
        runi(program, node, "server", *command, "--name", name, "--listen", free_address())
        cleanup.callback(runi, program, node, "server", "stop")
    node = root / "n2"
    runi(program, node, "herd", "init", "bench")
    runi(program, node, "compile", *EXAMPLE, "--out", "dag.jar")
    golden = ["--golden", "golden/cdm_trade_input.json"]
    runi(program, node, "synth", *EXAMPLE, *golden, "--rows", "1000")
    return node


def milliseconds(program: str, node: Path) -> float:
    time.sleep(REFILL_SECONDS)
    start = time.monotonic()
    runi(program, node, "run", "--dag", "dag.jar", "--json")
    return (time.monotonic() - start) * 1000


def main() -> None:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("--runs", type=int, default=15)
    parser.add_argument("programs", nargs="+", type=os.path.abspath)
    options = parser.parse_args()
    with ExitStack() as cleanup:
        nodes = {it: start_cluster(it, cleanup) for it in options.programs}
        rounds = [
            [milliseconds(program, node) for program, node in nodes.items()]
            for _ in range(WARM_UP + options.runs)
        ]
    medians = [statistics.median(times) for times in zip(*rounds[WARM_UP:], strict=True)]
    print("| build | median, ms | ratio |\n| --- | ---: | ---: |")
    for program, median in zip(nodes, medians, strict=True):
        print(f"| {program} | {median:.0f} | {median / medians[0]:.2f} |")


if __name__ == "__main__":
    main()
