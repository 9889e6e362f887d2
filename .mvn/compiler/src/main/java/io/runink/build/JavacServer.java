package io.runink.build;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/**
 * Runs concurrent compilations until its standard input is closed.
 *
 * <p>Each input line names a file that has one javac argument per line. The server replaces the
 * file's content with the diagnostics, and then prints {@code compiled STATUS FILE}.
 */
public final class JavacServer {

    static final String REPLY = "compiled ";

    /** The status with which javac reports its own failure. */
    private static final int ABNORMAL = 4;

    /** Null unless the environment variable RUNINK_COMPILE_CACHE names a directory. */
    private static CompileCache cache;

    private JavacServer() {}

    /** Serves the requests on standard input. */
    public static void main(String[] arguments) throws IOException {
        String folder = System.getenv().getOrDefault("RUNINK_COMPILE_CACHE", "");
        cache = folder.isEmpty() ? null : new CompileCache(Path.of(folder));
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
                .lines()
                .forEach(file -> new Thread(() -> serve(Path.of(file))).start());
        // Maven has exited, so nothing waits for the remaining compilations.
        System.exit(0);
    }

    private static void serve(Path file) {
        int status = ABNORMAL;
        try {
            String[] arguments = Files.readAllLines(file).toArray(String[]::new);
            try (PrintWriter out = new PrintWriter(file.toFile(), StandardCharsets.UTF_8)) {
                status = compile(out, arguments);
            }
        } catch (IOException e) {
            e.printStackTrace();
        } finally {
            byte[] reply = (REPLY + status + " " + file + "\n").getBytes(StandardCharsets.UTF_8);
            System.out.write(reply, 0, reply.length);
            System.out.flush();
        }
    }

    /**
     * Runs one analysis at a time. NullAway numbers syntax trees in a static hash map without a
     * lock, and concurrent use can corrupt the map so that a lookup never returns.
     */
    private static int compile(PrintWriter out, String[] arguments) throws IOException {
        ToolProvider javac = ToolProvider.findFirst("javac").orElseThrow();
        if (Stream.of(arguments).noneMatch(it -> it.contains("-Xplugin:ErrorProne"))) {
            return javac.run(out, out, arguments);
        }
        synchronized (JavacServer.class) {
            IntSupplier analysis = () -> javac.run(out, out, arguments);
            return cache == null
                    ? analysis.getAsInt()
                    : cache.compile(List.of(arguments), analysis);
        }
    }
}
