package io.runink.slice.error;

import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import java.io.EOFException;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Objects;
import org.apache.arrow.memory.OutOfMemoryException;
import org.jspecify.annotations.Nullable;

/** Converts exceptions to coded problems for users, without row values or stack traces. */
public final class Failures {

    /** The slice's log, if {@link System#err} has been replaced. */
    private static volatile @Nullable PrintStream log;

    private Failures() {}

    /** Sets where {@link #log} writes. */
    public static void logTo(PrintStream stream) {
        log = stream;
    }

    /** Creates the error for an invalid claim. */
    public static RuninkException claim(String found) {
        return SliceError.CLAIM_REFUSED.exception(
                "the slice rejected its assignment: " + found,
                "report this error and attach the agent's log");
    }

    /** Creates the error for an unexpected exception from a plugin. */
    public static RuninkException plugin(String what, Throwable thrown) {
        return new RuninkException(
                SliceError.PLUGIN_FAILED.problem(
                        what + " threw '" + thrown.getClass().getName() + "'",
                        "update the plugin, or report this to its author"),
                thrown);
    }

    /** Creates the error for an edge that was closed prematurely. */
    public static RuninkException edge(String from, String to, IOException thrown) {
        return new RuninkException(
                SliceError.EDGE_BROKEN.problem(
                        "the edge from '"
                                + from
                                + "' to '"
                                + to
                                + "' was closed before the slice at its other end finished",
                        "find out why the other slice exited"),
                thrown);
    }

    /** Creates the error for a command that stopped prematurely. */
    public static RuninkException command(String node, String what, IOException thrown) {
        return new RuninkException(
                SliceError.COMMAND_ENDED.problem(
                        "the command of step '" + node + "' " + what,
                        "check the program's error output; it must read all rows and complete its"
                                + " output"),
                thrown);
    }

    /** Creates the error for an unreadable input. */
    public static RuninkException input(String uri, IOException thrown) {
        return new RuninkException(
                SliceError.INPUT_UNREADABLE.problem(
                        "reading '" + uri + "' failed with '" + reason(thrown) + "'",
                        "make the input readable, then run again"),
                thrown);
    }

    /** Creates the error for an unwritable output. */
    public static RuninkException output(String uri, IOException thrown) {
        return new RuninkException(
                SliceError.OUTPUT_UNWRITABLE.problem(
                        "writing '" + uri + "' failed with '" + reason(thrown) + "'",
                        "free up space at the destination, then run again"),
                thrown);
    }

    /** Wraps a connector's failure to read from an external system, unless it is already coded. */
    public static RuninkException remoteInput(String uri, Exception thrown) {
        return switch (thrown) {
            case RuninkException coded -> coded;
            case IOException e ->
                    new RuninkException(
                            SliceError.REMOTE_INPUT.problem(
                                    "reading from '" + uri + "' failed with '" + reason(e) + "'",
                                    "check that the external system is running and reachable,"
                                            + " then run again"),
                            e);
            default -> plugin("the connector of '" + uri + "'", thrown);
        };
    }

    /** Creates the error for a connector that violates its interface. */
    public static RuninkException connector(String uri, String found, String expected) {
        return SliceError.CONNECTOR_UNFIT.exception(
                "the connector of '" + uri + "' " + found + ", expected " + expected,
                "update the plugin, or report this to its author");
    }

    /** Creates the error for a failed write, commit or abort in an external system. */
    public static RuninkException remoteOutput(String uri, IOException thrown) {
        return new RuninkException(
                SliceError.REMOTE_OUTPUT.problem(
                        "writing '" + uri + "' failed with '" + reason(thrown) + "'",
                        // Some sinks stage their rows in the home.
                        reason(thrown).equals("No space left on device")
                                ? "free disk space in the node's home or the external system,"
                                        + " then run again"
                                : "check that the external system is reachable and accepts"
                                        + " the rows, then run again"),
                thrown);
    }

    /** Returns the operating system's error message, which never contains row data. */
    public static String reason(IOException thrown) {
        return thrown instanceof EOFException || thrown.getMessage() == null
                ? thrown.getClass().getSimpleName()
                : thrown.getMessage();
    }

    /** Rethrows another thread's failure, unwrapped if possible. */
    public static IOException rethrown(Throwable failure) throws IOException {
        switch (failure) {
            case RuntimeException e -> throw e;
            case Error e -> throw e;
            case IOException e -> throw e;
            default -> throw new IOException(failure);
        }
    }

    /** Returns the problems to report for a failure that stopped the slice. */
    public static List<Problem> problems(Throwable thrown) {
        return switch (thrown) {
            case RuninkException coded -> coded.problems();
            case OutOfMemoryError heap -> List.of(memory("heap", heap));
            case OutOfMemoryException buffers -> List.of(memory("batch buffers", buffers));
            default ->
                    List.of(
                            SliceError.DEFECTIVE.problem(
                                    "the slice failed with an unexpected '"
                                            + thrown.getClass().getName()
                                            + "'",
                                    "report this error and attach the slice's log"));
        };
    }

    private static Problem memory(String which, Throwable thrown) {
        return SliceError.MEMORY_SHORT.problem(
                "the slice ran out of " + which + " (" + thrown.getClass().getSimpleName() + ")",
                "make the rows smaller, or collect fewer of them at once");
    }

    /**
     * Writes a stack trace to the slice's log. Exception messages are omitted because they may
     * contain row values.
     */
    public static void log(String what, Throwable thrown) {
        StringBuilder text = new StringBuilder(what).append(System.lineSeparator());
        Throwable at = thrown;
        for (int depth = 0; at != null && depth < CAUSES_MAX; depth++) {
            text.append(depth == 0 ? "" : "caused by ").append(at.getClass().getName());
            StackTraceElement[] frames = at.getStackTrace();
            for (int i = 0; i < Math.min(frames.length, FRAMES_MAX); i++) {
                text.append(System.lineSeparator()).append("    at ").append(frames[i]);
            }
            text.append(System.lineSeparator());
            at = at.getCause();
        }
        Objects.requireNonNullElse(log, System.err).print(text);
    }

    private static final int CAUSES_MAX = 5;
    private static final int FRAMES_MAX = 40;
}
