package io.runink.connector.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;

/** The programs that {@code .ci/test-servers} installs. */
public final class TestServers {

    private TestServers() {}

    /** Returns the path of a program, after installing it if necessary. */
    public static Path program(String name) throws IOException {
        Path script = Path.of(System.getProperty("runink.checkout"), ".ci", "test-servers");
        Process process = new ProcessBuilder(script.toString()).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        if (process.onExit().join().exitValue() != 0) {
            throw new IOException(script + " failed: " + output);
        }
        return Path.of(output.lines().toList().getLast(), "bin", name);
    }
}
