package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Copies of a stopped home that has only the herd of {@link Trade}. Each saves a kernel boot. */
final class InitializedHome {

    private InitializedHome() {}

    /** Created on first use. */
    private static final class Template {

        static final Path HOME = create();

        private static Path create() {
            try {
                Path root = Files.createTempDirectory("initialized-home");
                Runtime.getRuntime()
                        .addShutdownHook(new Thread(() -> execute("rm", "-rf", root.toString())));
                Path folder = Files.createDirectory(root.resolve("workspace"));
                return Trade.workspace(folder).home();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Creates the home of {@code runi}, without the files of a workspace. */
    static Runi copyFor(Runi runi) {
        assertThat(runi.home()).doesNotExist();
        execute("cp", "-a", Template.HOME.toString(), runi.home().toString());
        return runi;
    }

    private static void execute(String... command) {
        try {
            Process process = new ProcessBuilder(command).start();
            assertThat(process.onExit().join().exitValue()).as(command[0]).isZero();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
