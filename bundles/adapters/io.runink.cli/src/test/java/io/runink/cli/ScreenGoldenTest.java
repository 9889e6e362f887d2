package io.runink.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.error.ExitStatus;
import io.runink.api.run.RunStatus;
import io.runink.api.run.WaitReason;
import io.runink.servicekit.testing.FakePlugins;
import io.runink.servicekit.testing.FakeRuns;
import io.runink.servicekit.testing.Samples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares the output of each command with a readable file. {@code -Dscreens.update=true}
 * regenerates the files.
 */
final class ScreenGoldenTest {

    private static final Path SCREENS = Path.of("src/test/resources/screens");
    private static final List<String> WHAT =
            List.of("--scenario", "features/orders.dsl", "--contract", "contracts/Orders.java");

    @TempDir Path root;

    /** A screen: the name of its file, and the command. */
    record Screen(String name, List<String> command) {
        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Screen> screens() {
        return Stream.of(
                screen("runi"),
                screen("version", "--version"),
                screen("unknown", "compil"),
                screen("unknown-verb", "herd", "lst"),
                screen("herd-init", "herd", "init", "demo"),
                screen("herd-list", "herd", "list"),
                screen("herd-show", "herd", "show", "demo"),
                screen("compile", with("compile", "--out", "dags/orders.jar")),
                screen("compile-json", with("compile", "--out", "dags/orders.jar", "--json")),
                screen("compile-refused", with("compile", "--herd", "broken", "--out", "o.jar")),
                screen("synth", with("synth", "--golden", "golden/orders.json")),
                screen("synth-json", with("synth", "--golden", "golden/orders.json", "--json")),
                screen("audit", with("audit", "--golden", "golden/orders.json")),
                screen("audit-json", with("audit", "--golden", "golden/orders.json", "--json")),
                screen("run", with("run")),
                screen("run-json", with("run", "--json")),
                screen("run-held", with("run")),
                screen("runs-publish", "runs", "publish", "01b"),
                screen("runs-discard", "runs", "discard", "01b", "--json"),
                screen("runs-cancel", "runs", "cancel", "01a"),
                screen("run-detached", with("run", "--detach", "--wait", "2h")),
                screen("run-detached-json", with("run", "--detach", "--now", "--json")),
                screen("run-contradiction", with("run", "--now", "--wait", "2h")),
                screen("run-no-duration", with("run", "--wait", "soon")),
                screen("why", "why", "01a"),
                screen("why-json", "why", "01a", "--json"),
                screen("why-ended", "why", "01b"),
                screen("runs-list", "runs", "list"),
                screen("runs-list-json", "runs", "list", "--json"),
                screen("runs-show", "runs", "show", "01b"),
                screen("demo", "demo"),
                screen("demo-verbose", "demo", "--verbose"),
                screen("explain", "explain", "--dag", "dags/kept.jar"),
                screen("explain-json", "explain", "--dag", "dags/kept.jar", "--json"),
                screen("contract-lint", "contract", "lint", "contracts/Orders.java"),
                screen("contract-lint-json", "contract", "lint", "contracts/Orders.java", "--json"),
                screen("contract-hash", "contract", "hash", "contracts/Orders.java"),
                screen("contract-hash-json", "contract", "hash", "contracts/Orders.java", "--json"),
                screen(
                        "contract-export",
                        "contract",
                        "export",
                        "contracts/Orders.java",
                        "--format",
                        "odcs"),
                screen(
                        "contract-export-json",
                        "contract",
                        "export",
                        "order@1.0.0",
                        "--format=sql",
                        "--out=orders.sql",
                        "--json"),
                screen(
                        "contract-import",
                        "contract",
                        "import",
                        "features/orders.dsl",
                        "--format",
                        "avro",
                        "--out",
                        "contracts/orders.odcs.yaml"),
                screen("contract-history", "contract", "history", "order"),
                screen("contract-history-json", "contract", "history", "order", "--json"),
                screen("contract-show", "contract", "show", "order@1.0.0"),
                screen("contract-show-json", "contract", "show", "order", "--json"),
                screen("contract-unknown", "contract", "history", "ordr"),
                screen("contract-version-unknown", "contract", "show", "order@9.9.9"),
                screen("secrets-put", "secrets", "put", "door"),
                screen("secrets-list", "secrets", "list"),
                screen("secrets-list-json", "secrets", "list", "--json"),
                screen("secrets-rotate", "secrets", "rotate"),
                screen("plugin-list", "plugin", "list"),
                screen("plugin-list-json", "plugin", "list", "--json"),
                screen("plugin-show", "plugin", "show", "store"),
                screen("plugin-show-json", "plugin", "show", "store", "--json"),
                screen("plugin-search", "plugin", "search", "key"),
                screen("plugin-search-none", "plugin", "search", "nothing"),
                screen("plugin-verify", "plugin", "verify", "my.jar"),
                screen("plugin-verify-json", "plugin", "verify", "my.jar", "--json"),
                screen("plugin-update", "plugin", "update", "key"),
                screen("config-list", "config", "list"),
                screen(
                        "config-set",
                        "config",
                        "set",
                        "io.runink.connector.file",
                        "batch-rows",
                        "7"));
    }

    private static Screen screen(String name, String... command) {
        return new Screen(name, List.of(command));
    }

    private static String[] with(String command, String... options) {
        return Stream.of(List.of(command), WHAT, List.of(options))
                .flatMap(List::stream)
                .toArray(String[]::new);
    }

    @ParameterizedTest
    @MethodSource("screens")
    void looksAsReviewed(Screen screen) throws IOException {
        CliFixture bench = new CliFixture(root);
        if (!screen.name().equals("herd-init")) {
            bench.run("herd", "init", "demo");
        }
        if (screen.name().startsWith("contract-")) {
            bench.run(with("compile", "--out", "dags/orders.jar"));
        }
        if (screen.name().startsWith("plugin-show")) {
            bench.plugins.others.add(FakePlugins.STORE);
        }
        if (screen.name().startsWith("secrets-")) {
            bench.given("hunter2\n").run("secrets", "put", "door");
            bench.given("hunter2");
        }
        bench.runs.records.add(
                FakeRuns.record(
                        "01b",
                        RunStatus.FAILED,
                        Samples.report(
                                "failed",
                                bench.directory.toString(),
                                List.of(Samples.problem(ExitStatus.RUN_FAILED)))));
        bench.runs.records.add(FakeRuns.record("01a", RunStatus.RUNNING, null));
        Files.createDirectories(bench.directory.resolve("dags"));
        Files.writeString(bench.directory.resolve("dags/kept.jar"), "a DAG");
        if (screen.name().equals("compile-refused")) {
            bench.compiler.problems =
                    List.of(
                            Samples.problem(ExitStatus.BAD_INPUT),
                            Samples.problem(ExitStatus.BAD_INPUT));
        }
        if (screen.name().equals("run-held")) {
            bench.runs.status = "held";
            bench.runs.problems = List.of(Samples.problem(ExitStatus.FINDINGS));
        }
        if (!screen.name().equals("why-ended")) {
            bench.runs.reason =
                    new WaitReason(
                            WaitReason.Cause.NO_ROOM,
                            "agent 'local' is full",
                            "it would start now if run '019' ended");
        }
        CliFixture.Result result = bench.run(screen.command().toArray(String[]::new));
        String seen =
                "$ runi "
                        + String.join(" ", screen.command())
                        + "\n"
                        + result.out()
                        + "--- err\n"
                        + result.err()
                        + "--- ends with "
                        + result.status()
                        + "\n";
        if (screen.name().equals("demo-verbose")) {
            // Command durations vary between runs, and so does the column width.
            seen = seen.replaceAll("(?m) +([0-9.]+ m?s|TIME)$", " (time)");
        }
        Path golden = SCREENS.resolve(screen.name() + ".txt");
        if (Boolean.getBoolean("screens.update")) {
            Files.writeString(golden, seen);
        }
        assertThat(seen).isEqualTo(Files.readString(golden));
    }
}
