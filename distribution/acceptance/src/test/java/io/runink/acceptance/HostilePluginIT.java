package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests plugins that misbehave when their class is loaded. Jar inspection cannot detect this: the
 * sandbox contains it, the run fails with a clear error, and the node keeps running.
 */
final class HostilePluginIT {

    @TempDir static Path temporary;

    /** One node must survive all of them. */
    private static LeasedServer server;

    private static Runi runi;

    @BeforeAll
    static void start() throws IOException {
        server = LeasedServer.acquire();
        runi = server.in(Files.createDirectory(temporary.resolve("workspace")));
        Files.writeString(runi.folder().resolve("lines.txt"), "one\ntwo\n");
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    fails   | throw new IllegalStateException("no");
                    exits   | System.exit(0);
                    hangs   | while (true) { Thread.onSpinWait(); }
                    hoards  | var all = new java.util.ArrayList<long[]>(); while (true) { all.add(new long[1 << 20]); }
                    """)
    void isContainedByItsSlice(String scheme, String initialiser) throws IOException {
        contained(scheme, initialiser);
    }

    @Test
    void reachesNoSocketThatItWasNotGiven() throws IOException {
        try (ServerSocket host = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            contained(
                    "calls",
                    """
                    try (var socket = new java.net.Socket("127.0.0.1", %d)) {
                        System.out.println(socket);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                    """
                            .formatted(host.getLocalPort()));
            host.setSoTimeout(1);
            assertThatThrownBy(host::accept).isInstanceOf(SocketTimeoutException.class);
        }
    }

    private void contained(String scheme, String initialiser) throws IOException {
        Path jar = TestPluginCompiler.connector(temporary, scheme, "1.0.0", initialiser);
        TestPluginCompiler.pipeline(runi.folder(), scheme, "lines.txt");
        if (scheme.equals("hangs")) {
            // Only this one runs until its timeout.
            Path scenario = runi.folder().resolve(scheme + ".dsl");
            Files.writeString(scenario, Files.readString(scenario).replace("20s", "5s"));
        }

        runi.run("plugin", "install", jar.toString()).exits(0);
        Runi.Result result =
                runi.run(
                        "run",
                        "--scenario",
                        scheme + ".dsl",
                        "--isolation",
                        FiveCommandsTest.level());

        assertThat(result.exit()).as(result.err()).isNotZero();
        assertThat(result.err()).contains("RNK-").doesNotContain("\tat ");
        assertThat(runi.folder().resolve("out")).doesNotExist();
        assertThat(runi.run("plugin", "remove", scheme).exits(0).out()).contains("acme." + scheme);
    }
}
