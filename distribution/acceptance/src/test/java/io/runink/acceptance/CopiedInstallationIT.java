package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests an installation that was prepared for fast startup and then copied. */
final class CopiedInstallationIT {

    @TempDir Path temporary;

    @Test
    void preparesItselfOnceBesideItsFirstCommand() throws Exception {
        Path copy = copy();
        Files.writeString(copy.resolve("lib/prepared"), "/opt/runink\n");

        assertThat(said(copy, Map.of("CI", "true"))).isEmpty();
        assertThat(said(copy, Map.of("CI", ""))).contains("optimizing startup time");
        assertThat(said(copy, Map.of("CI", ""))).isEmpty();
        Waits.await().until(() -> Files.exists(copy.resolve("asked")));
    }

    /** Links everything but the launcher, to avoid copying 200 MB. */
    private Path copy() throws IOException {
        Path copy = temporary.toRealPath().resolve("copy");
        Path lib = Files.createDirectories(copy.resolve("lib"));
        Files.createDirectory(copy.resolve("bin"));
        Files.copy(
                Runi.distribution().resolve("bin/runi"),
                copy.resolve("bin/runi"),
                StandardCopyOption.COPY_ATTRIBUTES);
        try (Stream<Path> parts = Files.list(Runi.distribution().resolve("lib"))) {
            for (Path part : parts.filter(Files::isDirectory).toList()) {
                Files.createSymbolicLink(lib.resolve(part.getFileName()), part);
            }
        }
        // This takes a minute and is tested elsewhere.
        Path prepare = copy.resolve("bin/prepare");
        Files.writeString(prepare, "#!/bin/sh\n: >\"${0%/bin/prepare}/asked\"\n");
        assertThat(prepare.toFile().setExecutable(true)).isTrue();
        return copy;
    }

    private String said(Path installation, Map<String, String> environment)
            throws IOException, InterruptedException {
        Path err = temporary.resolve("err");
        ProcessBuilder builder =
                new ProcessBuilder(installation + "/bin/runi", "server", "status")
                        .directory(temporary.toFile())
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .redirectError(err.toFile());
        builder.environment().putAll(environment);
        Process process = builder.start();
        assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
        assertThat(process.exitValue()).isZero();
        return Files.readString(err);
    }
}
