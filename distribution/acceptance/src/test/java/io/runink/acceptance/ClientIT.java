package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.acceptance.Runi.Result;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the JVM-free client gets the same responses as the Java client. */
final class ClientIT {

    /** Covers long or unusual output, usage errors, and names that need shell quoting. */
    private static final List<List<String>> COMMANDS =
            List.of(
                    List.of("herd", "list"),
                    List.of("explain", "--scenario", "features/trade_cdm.dsl", "--json"),
                    List.of("herd", "show", "ünder \"x\"\ny", "--json"),
                    List.of("bogus"),
                    List.of("runs", "show", ""));

    @TempDir Path root;

    @Test
    void bothClientsAnswerAlikeAndSayIfTheServerIsLost() throws Exception {
        Runi runi = new Runi(Files.createDirectory(root.resolve("lake")));
        Runi java = new Runi(runi.folder()).with("RUNINK_CLIENT", "again");
        runi.run("server", "start").exits(0);
        runi.run("herd", "init", "lake").exits(0);
        try {
            for (List<String> command : COMMANDS) {
                String[] words = command.toArray(String[]::new);
                Result quick = runi.run(words);
                assertThat(quick).as("%s", command).isEqualTo(java.run(words));
            }
            assertThat(readByHead(runi.folder())).startsWith("HERD");
            aSlowClientExecutesItsCommandOnce(runi);
        } finally {
            long pid = runi.run("server", "status", "--json").json().path("pid").asLong();
            Process waits = runi.start("run", "--dag", dag(runi), "--json");
            Waits.await().until(() -> runi.run("runs", "list").out(), it -> it.contains("running"));
            ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly);
            assertThat(runi.result(waits).exits(5).codes()).containsExactly("RNK-KERNEL-010");
            assertThat(runi.said(waits)).containsPattern("run '[-0-9a-f]+' may still complete");
        }
        theSocketOfAKilledServerKeepsNobodyFromWorking(runi);
    }

    /** On a busy machine, the kernel can finish a command before the client's next write. */
    private void aSlowClientExecutesItsCommandOnce(Runi runi) throws IOException {
        runi.write(
                "perl/SlowWrites.pm",
                """
                *CORE::GLOBAL::syswrite = sub {
                    my $sent = CORE::syswrite $_[0], $_[1];
                    sleep 1 if $sent;
                    return $sent;
                };
                1;
                """);
        Runi slow = runi.at(runi.folder()).with("PERL5OPT", "-Iperl -MSlowWrites");
        runi.run("engine", "add", "once", "local:1", "--staging", root.toString()).exits(0);

        assertThat(slow.run("engine", "remove", "once").exits(0).out()).contains("Removed");
    }

    private static void theSocketOfAKilledServerKeepsNobodyFromWorking(Runi runi) {
        assertThat(runi.home().resolve("run/kernel.sock")).exists();
        assertThat(runi.run("herd", "list").exits(0).out()).contains("lake");
        assertThat(runi.run("herd", "show", "nobody", "--json").exit()).isNotZero();
    }

    /** Compiles a pipeline whose step never finishes. */
    private static String dag(Runi runi) throws IOException {
        Path contracts = runi.folder().resolve("contracts/Slow.java");
        Files.writeString(
                contracts,
                """
                import io.runink.api.Contract;
                import io.runink.api.Step;

                @Contract(id = "slow", version = "1.0.0")
                public record Slow(String id) {
                    @Step("wait")
                    static Slow waits(Slow row) throws InterruptedException {
                        Thread.sleep(60_000);
                        return row;
                    }
                }
                """);
        Files.writeString(runi.folder().resolve("one.csv"), "id\na\n");
        Files.writeString(
                runi.folder().resolve("features/slow.dsl"),
                """
                @source("csv://one.csv", contract="Slow")
                @step("wait")
                @sink("csv://out/one.csv")
                Scenario: Slow
                """);
        runi.run(
                        "compile",
                        "--scenario",
                        "features/slow.dsl",
                        "--contract",
                        "contracts/Slow.java",
                        "--out",
                        "slow.jar")
                .exits(0);
        return "slow.jar";
    }

    /** A reader that closes the pipe early only ends the output. */
    private static String readByHead(Path folder) throws IOException, InterruptedException {
        ProcessBuilder builder =
                new ProcessBuilder(
                                "sh",
                                "-c",
                                "(\"$0\" herd list; echo \"exit $?\" >&2) | head -c 4",
                                Runi.distribution() + "/bin/runi")
                        .directory(folder.toFile());
        builder.environment().put("CI", "true");
        Process process = builder.start();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8))
                .endsWith("exit 0\n");
        assertThat(process.waitFor()).isZero();
        return out;
    }
}
