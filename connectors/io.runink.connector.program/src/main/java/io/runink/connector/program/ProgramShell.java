package io.runink.connector.program;

import io.runink.spi.connector.SourceContext;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/**
 * Runs a program through the shell in its sandbox. The shell reports the exit status after the
 * program's last line, so the end of the output alone never counts as success.
 */
final class ProgramShell implements AutoCloseable {

    /** The shell's expression for the program and the arguments in the scenario. */
    static final String PROGRAM = "\"$@\"";

    /** Creates a directory in memory, because the files may contain secrets. */
    private static final String PREAMBLE =
            """
            runink_dir=$(mktemp -d "${RUNI_MEMORY:-/dev/shm}/runink.XXXXXXXX") || exit
            trap 'kill $runink_job 2>/dev/null; rm -rf "$runink_dir"' EXIT
            trap 'exit 1' HUP TERM PIPE
            """;

    /**
     * Starts the line with the exit status. It is random, so that no row can be mistaken for it.
     */
    private final String marker = UUID.randomUUID() + " ";

    private final byte[] markerBytes = marker.getBytes(StandardCharsets.US_ASCII);
    private final StringBuilder script = new StringBuilder(PREAMBLE);
    private final OutputStream commands;
    private final Lines lines;
    private boolean running;
    private boolean closed;
    private int status;

    /** Wraps the input of a source, which must be a {@link SourceContext.Shell}. */
    ProgramShell(InputStream input) {
        if (!(input instanceof SourceContext.Shell shell)) {
            throw ProgramError.OPTION.exception(
                    "a program can only be read by a run of its scenario",
                    "use it in a scenario, and start that with 'runi run'");
        }
        this.commands = shell.commands();
        this.lines = new Lines(shell);
    }

    static String quoted(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }

    /** Adds a file for the next program, and returns the shell's expression for its path. */
    String file(String name, String content) {
        String path = "\"$runink_dir/" + name + "\"";
        // printf is built in, so the content is not visible in any process's arguments.
        script.append("printf %s ").append(quoted(content)).append(" >" + path + " || exit\n");
        return path;
    }

    /** Sets an environment variable to the value of a shell expression. */
    void export(String name, String expression) {
        script.append("export ").append(name).append('=').append(expression).append('\n');
    }

    /** Starts a command whose standard output {@link #next} reads. */
    void start(String command) {
        start(command, "");
    }

    /** Starts a command whose output is logged. If it succeeds, {@link #next} reads a file. */
    void startWithResult(String command, String path) {
        start(command + " >&2", "[ $s != 0 ] || [ ! -e " + path + " ] || cat " + path + " || s=$?");
    }

    private void start(String command, String afterward) {
        // The program runs in the background, so that the shell can receive a command to stop it.
        script.append(
                """
                (trap 'kill -9 $!' TERM; %s </dev/null & wait $! 2>/dev/null; s=$?; %s
                printf '\\n%s%%s\\n' $s) &
                runink_job=$!
                """
                        .formatted(command, afterward, marker));
        running = true;
        send();
    }

    /** Sends a signal to a process in the sandbox. Any thread may call this. */
    void signal(String name, long pid) {
        write("kill -" + name + " " + pid + " 2>/dev/null\n");
    }

    private void send() {
        write(script.toString());
        script.setLength(0);
    }

    private synchronized void write(String text) {
        try {
            commands.write(text.getBytes(StandardCharsets.UTF_8));
            commands.flush();
        } catch (IOException e) {
            // The shell has exited, which the next read reports.
        }
    }

    /**
     * Advances {@link #lines} to the program's next line.
     *
     * @return false if the program has exited
     * @throws IOException if the shell ended first, so that the program's outcome is unknown
     */
    boolean next() throws IOException {
        if (!lines.next()) {
            running = false;
            throw new IOException("the program's sandbox ended without an exit status");
        }
        if (lines.startsWith(markerBytes)) {
            status = Integer.parseInt(lines.text().substring(marker.length()));
            running = false;
            script.append("runink_job=\n");
        }
        return running;
    }

    Lines lines() {
        return lines;
    }

    /**
     * Fails unless the program succeeded.
     *
     * @param what the subject of the message
     */
    void requireSuccess(String what) {
        if (status != 0) {
            throw ProgramError.FAILED.exception(
                    what + " exited with status " + status,
                    "run 'runi runs logs ID' to see its output, which requires the permission"
                            + " run.output");
        }
    }

    /**
     * Kills the program if it is running, and ends the shell. The remaining output is discarded,
     * since a broken pipe would make the program log a misleading error.
     */
    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        // The shell always succeeds, so that the connector's error is the only cause of a failure.
        script.append(running ? "kill $runink_job 2>/dev/null; wait; runink_job=\n" : "");
        script.append("exit 0\n");
        send();
        try (commands) {
            while (running && next()) {
                // Discard the line.
            }
        } catch (IOException e) {
            // The shell has already exited.
        }
    }
}
