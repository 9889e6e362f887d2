package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests a connector that retains what the first line of its input names, after its run. */
final class RetainingPluginIT {

    private static final String MODULE =
            """
            module acme.keeps {
                requires io.runink.spi;
                provides io.runink.spi.connector.Connector with acme.keeps.Lines;
            }
            """;

    private static final String CONNECTOR =
            """
            package acme.keeps;
            import io.runink.spi.connector.*;
            import java.io.*;
            import java.nio.channels.FileChannel;
            import java.nio.file.*;
            import java.util.concurrent.ForkJoinPool;
            import java.util.concurrent.locks.LockSupport;

            public final class Lines implements Connector {
                private static Object kept;

                public String scheme() { return "keeps"; }

                private static void waits() { while (true) { LockSupport.park(); } }

                private static Object retain(String what) throws IOException {
                    Path file = Files.writeString(Files.createTempFile("rows", ""), "rows");
                    try (FileChannel channel = FileChannel.open(file)) {
                        return switch (what) {
                            case "descriptor" -> FileChannel.open(file);
                            case "mapping" -> channel.map(FileChannel.MapMode.READ_ONLY, 0, 4);
                            case "thread" -> Thread.ofPlatform().name("Finalizer").start(Lines::waits);
                            case "virtual" -> Thread.ofVirtual().start(Lines::waits);
                            case "task" -> ForkJoinPool.commonPool().submit(Lines::waits);
                            case "child" -> new ProcessBuilder("/bin/sleep", "60").inheritIO().start();
                            case "file" -> Files.createTempFile("rows", "");
                            default -> what;
                        };
                    } finally {
                        Files.delete(file);
                    }
                }

                public SourceReader source(SourceContext context) {
                    return new SourceReader() {
                        public int batchRows() { return 10; }
                        public long bytesRead() { return 0; }
                        public void close() {}
                        public boolean read(RowBatch batch) throws IOException {
                            kept = retain(new String(context.input().readAllBytes(), "UTF-8").strip());
                            byte[] text = "BUILD".getBytes("UTF-8");
                            batch.begin(1);
                            batch.set(0, text, 0, text.length);
                            batch.end();
                            return false;
                        }
                    };
                }
            }
            """;

    @TempDir static Path temporary;
    private static LeasedServer server;
    private static Runi runi;

    @BeforeAll
    static void start() throws IOException {
        server = LeasedServer.acquire();
        runi = server.in(Files.createDirectory(temporary.resolve("workspace")));
        ReusedSlices.herd(runi, "plugins", "process", "reuse-slices = true");
        runi.run("plugin", "install", build("1.0.0")).exits(0);
        TestPluginCompiler.pipeline(runi.folder(), "keeps", "retain.txt");
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static String build(String version) throws IOException {
        return TestPluginCompiler.connector(
                        temporary, "keeps", version, MODULE, CONNECTOR.replace("BUILD", version))
                .toString();
    }

    private static Map<String, Long> run(String retained, boolean sandboxed) throws IOException {
        runi.write("retain.txt", retained);
        return ReusedSlices.run(
                runi,
                "--herd=plugins",
                "--scenario",
                "keeps.dsl",
                "--isolation",
                sandboxed ? FiveCommandsTest.level() : "process");
    }

    @ParameterizedTest
    @CsvSource({
        "descriptor, true, file descriptor",
        "mapping, true, memory mapping",
        "thread, true, thread",
        "virtual, true, virtual threads",
        "task, true, thread or task",
        "child, true, child process",
        "file, true, temporary file",
        "child, false, child process",
        "file, false, temporary file"
    })
    void aSliceThatRetainsSomethingCompletesItsRunAndIsNotReused(
            String retained, boolean sandboxed, String finding) throws IOException {
        // The first run may claim a slice during its warm-up, which is then not kept.
        Map<String, Long> clean = run("nothing", sandboxed);
        for (int i = 0; i < 5 && !clean.values().stream().allMatch(ReusedSlices::alive); i++) {
            clean = run("nothing", sandboxed);
        }

        assertThat(run(retained, sandboxed))
                .as("it is reused until it misbehaves")
                .isEqualTo(clean);

        assertThat(ReusedSlices.alive(Objects.requireNonNull(clean.get("source")))).isFalse();
        assertThat(ReusedSlices.idle(runi, "plugins")).contains(clean.get("sink"));
        assertThat(ReusedSlices.list(runi).at("/pool/lastFinding").asText()).contains(finding);
    }

    @Test
    void aSliceThatFailsTheCheckIsReplacedByAWarmOneWhichCanBeReused() throws Exception {
        run("file", true);
        // Slices do not warm up while the machine is overloaded, so this wait may time out.
        for (int i = 0; i < 100 && !parked(); i++) {
            Thread.sleep(100);
        }
        long failed = ReusedSlices.list(runi).at("/pool/failedChecks").asLong();

        run("nothing", true);

        assertThat(ReusedSlices.list(runi).at("/pool/failedChecks").asLong()).isEqualTo(failed);
    }

    private static boolean parked() {
        return ReusedSlices.list(runi)
                .path("slices")
                .valueStream()
                .filter(it -> it.path("herd").asText().equals("plugins"))
                .anyMatch(it -> it.path("state").asText().equals("PARKED"));
    }

    @Test
    void anUpdatedPluginAppliesToTheNextRunAndItsOldSliceIsRetired() throws Exception {
        Map<String, Long> before = run("nothing", true);

        runi.run("plugin", "update", build("1.1.0")).exits(0);
        run("nothing", true);

        assertThat(runi.folder().resolve("out/keeps.json")).content().contains("1.1.0");
        assertThat(ReusedSlices.surviving(List.of(before.get("source")))).isEmpty();
    }
}
