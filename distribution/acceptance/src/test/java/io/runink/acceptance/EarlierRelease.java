package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** Provides the distributions of earlier releases, for the tests that {@code -Plong} adds. */
final class EarlierRelease {

    private static final long BUILD_MINUTES = 60;

    private EarlierRelease() {}

    /** Returns the distribution that a property names, or builds that of a commit in a folder. */
    static Path distribution(String commit, String property, Path folder)
            throws IOException, InterruptedException {
        String built = System.getProperty(property, "");
        if (!built.isEmpty()) {
            return Path.of(built);
        }
        Path source = Files.createDirectory(folder.resolve("released"));
        Process build =
                new ProcessBuilder(
                                "sh",
                                "-ec",
                                """
                                git -C "$1" archive "$2" | tar -x
                                exec "$3/bin/mvn" -q -B package -DskipTests \
                                    -Dspotless.check.skip=true -pl distribution/assembly -am
                                """,
                                "sh",
                                System.getProperty("runink.checkout"),
                                commit,
                                System.getProperty("runink.maven.home"))
                        .directory(source.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(folder.resolve("build.log").toFile())
                        .start();
        assertThat(build.waitFor(BUILD_MINUTES, TimeUnit.MINUTES)).isTrue();
        assertThat(build.exitValue()).as(Files.readString(folder.resolve("build.log"))).isZero();
        return source.resolve("distribution/assembly/target/runink");
    }
}
