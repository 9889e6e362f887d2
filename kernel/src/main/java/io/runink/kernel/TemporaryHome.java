package io.runink.kernel;

import io.runink.api.error.PlainText;
import io.runink.kernel.error.KernelError;
import io.runink.kernel.home.Home;
import io.runink.kernel.ipc.Request;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A home for a single stateless command, used if no home exists yet. A home applies to all
 * directories below it, so only commands that store state create a permanent one.
 */
public final class TemporaryHome implements AutoCloseable {

    /**
     * The commands that store state, by their first one or two words. All others leave no home
     * behind, so a new command that stores state must be added here.
     */
    private static final Set<String> KEEPING =
            Set.of(
                    "apply",
                    "barn restore",
                    "config set",
                    "demo",
                    "deploy",
                    "herd apply",
                    "herd init",
                    "new",
                    "plugin dev",
                    "plugin install",
                    "plugin pin",
                    "plugin remove",
                    "plugin update",
                    "policy apply",
                    "run",
                    "secrets put",
                    "server init",
                    "server join");

    /**
     * From this exit status up (failed run, defect), messages refer to logs, which are retained.
     */
    private static final int EXIT_LOGGED = 5;

    /** How long an interrupted command and its kernel may take to finish. */
    private static final long END_SECONDS_MAX = 15;

    private final Home home;
    private final PrintStream err;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread hook = Thread.ofPlatform().unstarted(this::awaitClose);
    private boolean logged = true;

    private TemporaryHome(Home home, PrintStream err) {
        this.home = home;
        this.err = err;
    }

    /** Returns whether no home exists and the request needs no permanent one. */
    static boolean suffices(Home home, Request request) {
        return request.kind() == Request.Kind.COMMAND
                && Files.notExists(home.path())
                && !keeps(request.arguments());
    }

    /** Returns whether a request must leave an existing home unchanged, and so never uses it. */
    static boolean required(Request request) {
        return request.kind() == Request.Kind.COMMAND
                && fromCommand(request.arguments()).stream().limit(1).anyMatch("check"::equals);
    }

    /** Skips an {@code --env} that precedes the command. */
    private static List<String> fromCommand(List<String> words) {
        int command = 0;
        while (command < words.size() && words.get(command).startsWith("--env")) {
            command += words.get(command).equals("--env") ? 2 : 1;
        }
        return words.subList(Math.min(command, words.size()), words.size());
    }

    /**
     * Copies the plugins of the permanent home, and their settings. Runink's own settings are not
     * copied, because they would report runs to external systems.
     */
    void copyPlugins() {
        Path from = home.lasting();
        for (String name : List.of("plugins", "trust", "config")) {
            if (!Files.isDirectory(from.resolve(name))) {
                continue;
            }
            try (Stream<Path> walk = Files.walk(from.resolve(name))) {
                for (Path file : walk.filter(Files::isRegularFile).toList()) {
                    Path relative = from.relativize(file);
                    if (!relative.startsWith("config/io/runink")
                            && !relative.startsWith("config/engines")) {
                        Path copy = home.path().resolve(relative);
                        Files.createDirectories(copy.resolveSibling(""));
                        Files.copy(file, copy);
                    }
                }
            } catch (IOException | UncheckedIOException e) {
                logged = false;
                throw KernelError.HOME.exception(
                        "cannot copy '" + from.resolve(name) + "' to a temporary home",
                        "check its permissions and the free space in TMPDIR, and try again");
            }
        }
    }

    private static boolean keeps(List<String> arguments) {
        boolean elsewhere = arguments.stream().anyMatch(it -> it.matches("--server(=.*)?"));
        if (elsewhere || arguments.contains("--help") || arguments.contains("-h")) {
            return false;
        }
        List<String> words =
                fromCommand(arguments).stream().filter(it -> !it.startsWith("-")).limit(2).toList();
        return !words.isEmpty()
                && (KEEPING.contains(words.getFirst())
                        || KEEPING.contains(String.join(" ", words)));
    }

    /**
     * Creates a temporary home that only this user can access.
     *
     * @param missing the home that a stateful command would create
     * @param err the stream on which retained logs are reported
     */
    static TemporaryHome insteadOf(Home missing, PrintStream err) {
        try {
            Path folder = Files.createTempDirectory("runink-home-");
            TemporaryHome made = new TemporaryHome(new Home(folder, missing.path()), err);
            Runtime.getRuntime().addShutdownHook(made.hook);
            return made;
        } catch (IOException e) {
            throw KernelError.HOME.exception(
                    "cannot create a temporary home in '"
                            + System.getProperty("java.io.tmpdir")
                            + "' ("
                            + Home.reason(e)
                            + ")",
                    "free space there, or set TMPDIR to another directory");
        }
    }

    Home home() {
        return home;
    }

    /** Records and returns the command's exit status. */
    int ended(int exit) {
        logged = exit >= EXIT_LOGGED;
        return exit;
    }

    /** Delays the JVM's exit after a signal until the home has been removed. */
    private void awaitClose() {
        try {
            boolean _ = closed.await(END_SECONDS_MAX, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Removes the home, except for the logs of a failed command. */
    @Override
    public void close() {
        try (Stream<Path> walk = Files.walk(home.path())) {
            List<Path> files = walk.sorted(Comparator.reverseOrder()).toList();
            boolean kept = logged && files.stream().anyMatch(this::isLog);
            for (Path file : files) {
                if (!kept || !(file.startsWith(home.logs()) || home.logs().startsWith(file))) {
                    Files.deleteIfExists(file);
                }
            }
            if (kept) {
                err.println(PlainText.line("logs of this command are in '" + home.logs() + "'"));
            }
        } catch (IOException | UncheckedIOException e) {
            // Leftovers are in the system's temporary directory, readable only by this user.
        } finally {
            closed.countDown();
            KernelProcess.remove(hook);
        }
    }

    private boolean isLog(Path file) {
        return file.startsWith(home.logs()) && file.toFile().isFile() && file.toFile().length() > 0;
    }
}
