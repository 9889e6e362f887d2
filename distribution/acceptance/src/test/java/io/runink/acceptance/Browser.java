package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Runs the console's Playwright scripts in the installed Chromium. */
record Browser(Path executable) {

    static final Path CHECKOUT =
            Path.of(System.getProperty("runink.checkout", "../..")).toAbsolutePath();
    private static final Path CONSOLE =
            CHECKOUT.resolve("bundles/adapters/io.runink.web/src/main/console");

    /** The headless shell comes first, because it spends no CPU time on windows and tabs. */
    private static final List<String> NAMES =
            List.of("chromium-headless-shell", "chromium", "chromium-browser", "google-chrome");

    /** Finds the browser. Without {@code -Pweb}, the test is skipped if it cannot run. */
    static Browser require() {
        String[] path = System.getenv().getOrDefault("PATH", "").split(":", -1);
        Optional<Path> found =
                NAMES.stream()
                        .flatMap(name -> Arrays.stream(path).map(it -> Path.of(it, name)))
                        .filter(Files::isExecutable)
                        .findFirst();
        if (!Boolean.getBoolean("runink.browser")) {
            assumeTrue(found.isPresent(), "Chromium is not on the PATH");
            assumeTrue(Files.exists(CONSOLE.resolve("node_modules")), "built without -Pweb");
        }
        return new Browser(found.orElseThrow());
    }

    /** Runs a script, whose first argument is the browser, and asserts that it succeeds. */
    void run(String script, Map<String, String> environment, String... arguments)
            throws IOException, InterruptedException {
        Path log = Path.of("target", script.replace('/', '-') + ".log");
        List<String> command = new ArrayList<>(List.of("node", script, executable.toString()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder =
                new ProcessBuilder(command)
                        .directory(CONSOLE.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile());
        builder.environment().putAll(environment);
        Process node = builder.start();
        boolean ended = node.waitFor(15, TimeUnit.MINUTES);
        node.destroy();
        assertThat(ended && node.exitValue() == 0).as(Files.readString(log)).isTrue();
    }
}
