#!/usr/bin/env python3
"""Measures how much CPU time stays on the node when a trusted Spark cluster uses an object store.

'node' and 'engine' read the governed trades from MinIO and write both outputs to it; 'engine'
also stages there. 'sql' is Spark SQL with the same rules, on local files and without encryption of
its shuffle files. Every result is verified. CPU time is that of the processes, without the store
and Spark's master and worker daemons. Memory is the peak RSS of the node's processes.

Needs what 'run' needs, curl, and 'minio' on the PATH. MinIO uses port 8333 on loopback.
"""

import argparse
import contextlib
import os
import re
import runpy
import shutil
import signal
import subprocess
import sys
import time
import types
from pathlib import Path
from typing import Any

spark = types.SimpleNamespace(**runpy.run_path(str(Path(__file__).with_name("run"))))
governed, WORK = spark.governed, spark.WORK
# The script 'run' has no type annotations.
Cluster = Any
Figures = tuple[float, float, float]
BUCKET = "http://127.0.0.1:8333/lake"
KEY = "key-of-the-benchmark"
SETTINGS = {
    "spark.executor.extraJavaOptions": "-XX:+UseParallelGC",
    "spark.authenticate": "true",
    "spark.authenticate.secret": "of-the-benchmark",
    "spark.network.crypto.enabled": "true",
}
HERD = 'id = "bench"\n[policy]\nisolation = "process"\n[grants]\nengines = ["cluster"]\ntrusted-engines = ["cluster"]\n'
ENVIRONMENT = """herd = "bench"
[connections.lake]
address = "s3://lake"
endpoint = "127.0.0.1:8333"
tls = "off"
user = "bench"
secrets = ["lake"]
"""


def curl(*arguments: str | Path) -> bytes:
    login = ["--aws-sigv4", "aws:amz:us-east-1:s3", "-u", f"bench:{KEY}"]
    unsigned = ["-H", "x-amz-content-sha256: UNSIGNED-PAYLOAD"]
    command = ["curl", "-fsS", "--noproxy", "*", *login, *unsigned]
    return subprocess.run([*command, *arguments], check=True, capture_output=True).stdout


def start_store() -> subprocess.Popen[bytes]:
    folder = WORK / "store"
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    settings = {
        "MINIO_ROOT_USER": "bench",
        "MINIO_ROOT_PASSWORD": KEY,
        "MINIO_BROWSER": "off",
        "MINIO_UPDATE": "off",
    }
    with open(folder / "log", "w") as log:
        return subprocess.Popen(
            ["minio", "server", "--address=127.0.0.1:8333", "--certs-dir=certs", "data"],
            env=os.environ | settings,
            cwd=folder,
            stdout=log,
            stderr=log,
        )


def runi(folder: Path, *arguments: str | Path, given: str = "") -> None:
    subprocess.run(
        ["env", "CI=true", governed.RUNI, *arguments],
        check=True,
        cwd=folder,
        input=given,
        text=True,
        stdout=subprocess.DEVNULL,
    )


def workspace(cluster: Cluster) -> Path:
    folder = WORK / "scale"
    shutil.rmtree(folder, ignore_errors=True)
    shutil.copytree(governed.HERE / "runink", folder)
    (folder / "bench.herd").write_text(HERD)
    runi(folder, "herd", "apply", "bench.herd")
    (folder / "environments").mkdir()
    (folder / "environments" / "dev.toml").write_text(ENVIRONMENT)
    scenario = folder / "trades.dsl"
    scenario.write_text(
        scenario.read_text()
        .replace("csv://trades.csv", "s3://{lake}/trades.csv")
        .replace('parquet://valid.parquet"', 's3://{lake}/valid/", mode="append", format="parquet"')
        .replace('json://rejected.json"', 's3://{lake}/dlq/", mode="append"')
    )
    runi(folder, "secrets", "put", "lake", given=KEY)
    runi(folder, "secrets", "put", "bench-key", given="runink-bench-key")
    runi(
        folder,
        "engine",
        "add",
        "cluster",
        cluster.uri,
        "--spark-home",
        cluster.home,
        "--staging",
        "s3://{lake}/staging",
    )
    runi(folder, "compile", "--scenario", "trades.dsl", "--out", "trades.jar")
    return folder


def data(rows: int, invalid: str) -> tuple[Path, Path]:
    """Returns the input and its expected results."""
    if not invalid:
        trades = spark.data(rows)
        return trades.table, trades.expected
    name = f"trades-{rows}-{invalid}"
    expected = governed.DATA / f"expected-{name}.json"
    if not expected.exists():
        options = ["--rows", str(rows), "--invalid", invalid, "--name", name]
        command = [governed.JAVA, governed.HERE / "TradesGen.java", "--out", governed.DATA]
        subprocess.run([*command, *options], check=True, stdout=subprocess.DEVNULL)
    return governed.DATA / f"{name}.csv", expected


def stat(pid: int) -> list[str]:
    return Path(f"/proc/{pid}/stat").read_text().rsplit(")", 1)[1].split()


def executor_seconds(cluster: Cluster) -> float:
    """Waits for the executors to exit, which adds their CPU time to that of the worker's children."""
    worker = cluster.processes[-1].pid
    for _ in range(120):
        if governed.tree([worker]) == {worker}:
            return sum(map(int, stat(worker)[13:15])) / os.sysconf("SC_CLK_TCK")
        time.sleep(0.5)
    raise SystemExit("an executor does not exit")


def measure(cluster: Cluster, command: list[str], folder: Path) -> Figures:
    """Returns the CPU seconds of the node and of the executors, and the node's peak MiB."""
    before, peak = executor_seconds(cluster), 0
    with open(WORK / "command.log", "w") as log:
        process = subprocess.Popen(command, cwd=folder, stdout=log, stderr=log)
    while not (ended := os.wait4(process.pid, os.WNOHANG))[0]:
        with contextlib.suppress(OSError):
            peak = max(peak, sum(int(stat(it)[21]) for it in governed.tree([process.pid])))
        time.sleep(0.5)
    if ended[1]:
        raise SystemExit((WORK / "command.log").read_text()[-3000:])
    return (
        ended[2].ru_utime + ended[2].ru_stime,
        executor_seconds(cluster) - before,
        peak * os.sysconf("SC_PAGE_SIZE") / 2**20,
    )


def download(directory: str, out: Path) -> None:
    """Moves the files of an output out of the bucket."""
    for name in re.findall(f"<Key>{directory}/([^/<]+)</Key>", curl(BUCKET).decode()):
        curl("-o", out / f"{directory}-{name}", f"{BUCKET}/{directory}/{name}")
        curl("-X", "DELETE", f"{BUCKET}/{directory}/{name}")


def trial(cluster: Cluster, folder: Path, name: str, table: Path, expected: Path) -> Figures:
    out = WORK / "out"
    shutil.rmtree(out, ignore_errors=True)
    out.mkdir()
    if name == "sql":
        command = spark.commands(cluster, folder, ["sql"], [])["sql"](table, out)
        figures = measure(cluster, command.words, command.folder)
    else:
        figures = measure(
            cluster,
            [
                "env",
                "CI=true",
                governed.RUNI,
                "run",
                "--dag",
                "trades.jar",
                "--isolation",
                "process",
                *(["--on", "cluster"] if name == "engine" else []),
            ],
            folder,
        )
        download("valid", out)
        download("dlq", out)
        with open(out / "dlq.json", "wb") as queue:
            for part in sorted(out.glob("dlq-*")):
                queue.write(part.read_bytes())
                part.unlink()
    if fault := governed.right(table, table, out, expected):
        raise SystemExit(f"{name} is wrong: {fault}")
    return figures


def main() -> None:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("--rows", default="1000000,10000000,30000000")
    parser.add_argument("--only", default="node,engine,sql")
    parser.add_argument("--invalid", default="", help="percentage of invalid rows; 2 by default")
    options = parser.parse_args()
    spark.fetch_checker()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    with contextlib.ExitStack() as started:
        started.callback(start_store().kill)
        cluster = spark.Cluster(os.cpu_count(), "1g", SETTINGS)
        started.callback(cluster.stop)
        with open(cluster.home / "conf" / "spark-defaults.conf", "a") as defaults:
            defaults.write("spark.io.encryption.enabled true\n")
        curl("--retry", "6", "--retry-all-errors", "-X", "PUT", BUCKET)
        folder = workspace(cluster)
        print(
            "| run | million rows | node, CPU s | executors, CPU s | node, MiB |\n|---|---:|---:|---:|---:|"
        )
        for rows in map(int, options.rows.split(",")):
            table, expected = data(rows, options.invalid)
            curl("-T", table, f"{BUCKET}/trades.csv")
            for name in options.only.split(","):
                node, executors, peak = trial(cluster, folder, name, table, expected)
                print(
                    f"| {name} | {rows / spark.MILLION:g} | {node:.1f} | {executors:.1f} | {peak:.0f} |",
                    flush=True,
                )


if __name__ == "__main__":
    main()
