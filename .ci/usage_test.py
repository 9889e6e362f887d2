"""Tests usage.py with command lines, and with real processes that have the names of a kernel's."""

import json
import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

import usage

JAVA = "/jdk/bin/java -cp a.jar "
KERNEL = JAVA + "io.runink.kernel.RuniMain "
SLICE = "-m io.runink.slice/io.runink.slice.SliceMain"
# It uses CPU time, and then waits for the end of its input.
WORK = """
import sys, time
while time.process_time() < 0.3:
    pass
print(flush=True)
sys.stdin.read()
"""


class UsageTest(unittest.TestCase):
    def test_commands_are_classified(self):
        cases = {
            KERNEL + "server start --foreground --detached": "servers",
            KERNEL + "server start --foreground --detached --warm": "warm kernels",
            KERNEL + "server start --http 127.0.0.1:0 --foreground": "servers",
            KERNEL + "server start": "commands",
            KERNEL + "check": "commands",
            KERNEL.strip(): "commands",
            JAVA + "io.runink.kernel.ClientMain run": "",
            JAVA + SLICE: "slices",
            "/usr/bin/bwrap /runink/jdk/bin/java " + SLICE: "",
        }
        for command, kind in cases.items():
            self.assertEqual(usage.kind_of(command.split(" ")), kind, command)

    def test_a_command_has_booted_once_it_has_a_thread_of_the_framework(self):
        self.assertFalse(usage.has_booted(os.getpid()))
        name = Path("/proc/self/comm")
        before = name.read_text().strip()
        self.addCleanup(name.write_text, before)
        name.write_text("FelixStartLevel")
        self.assertTrue(usage.has_booted(os.getpid()))

    def test_amounts_belong_to_the_class_that_was_running(self):
        ends = {"jvm": [(20, "Second"), (10, "First")]}
        events = [("jvm", 5, 1), ("jvm", 15, 2), ("jvm", 21, 0.5), ("fixture", 5, 4), ("", 1, 8)]
        self.assertEqual(
            list(usage.by_class(events, ends).items()),
            [("the build", 8), ("fixture", 4), ("Second", 2.5), ("First", 1)],
        )

    def test_only_descendants_are_counted_and_a_fixture_owns_its_processes(self):
        with tempfile.TemporaryDirectory() as temporary:
            directory = Path(temporary, "runink-fixture-plain-1")
            directory.mkdir()
            server = f"(exec -a /bin/java '{sys.executable}' -c '{WORK}' {KERNEL[14:]}"
            server += "server start --foreground); true"
            # Python finds its library by its own name.
            environment = {"PYTHONHOME": sys.base_prefix}
            observed, other = (
                subprocess.Popen(
                    ["/bin/bash", "-c", server],
                    stdin=subprocess.PIPE,
                    stdout=subprocess.PIPE,
                    cwd=directory,
                    env=environment,
                )
                for _ in range(2)
            )
            with observed, other:
                observer = usage.Observer(observed.pid)
                observed.stdout.readline()
                other.stdout.readline()
                observer.sample()
            observer.sample()
        result = json.loads(json.dumps(observer.finish()))
        owner = "shared fixture 'plain'"
        self.assertEqual([it[0] for it in result["starts"]["servers"]], [owner])
        self.assertGreater(result["seconds"][owner][0][1], 0.2)


if __name__ == "__main__":
    unittest.main()
