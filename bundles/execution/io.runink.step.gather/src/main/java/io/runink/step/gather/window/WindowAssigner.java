package io.runink.step.gather.window;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.spi.step.StepArguments;
import io.runink.step.gather.rows.Columns;
import java.util.Set;

/**
 * Assigns rows to tumbling, sliding or session windows by event time, and detects late rows with a
 * watermark. Times are microseconds since 1970-01-01T00:00:00Z, to which all windows are aligned.
 */
public final class WindowAssigner {

    public static final String START = "window_start";
    public static final String END = "window_end";

    /** The parameters that describe windows. */
    public static final Set<String> PARAMETERS =
            Set.of(
                    "window.kind",
                    "window.time",
                    "window.size",
                    "window.slide",
                    "window.gap",
                    "window.watermark",
                    "window.late");

    /** The maximum number of windows that contain one row. */
    private static final long OVERLAP_MAX = 10_000;

    /** The action for a late row. */
    public enum Late {
        QUARANTINE,
        FILTER,
        INCLUDE
    }

    private final int column;
    private final boolean sessions;
    private final long size;
    private final long slide;
    private final long allowed;
    private final Late late;
    private final long[] starts;
    private long latest = Long.MIN_VALUE;

    /** Creates an assigner from a step's arguments. */
    public WindowAssigner(StepArguments arguments, Contract input) {
        String kind = arguments.oneOf("window.kind", "tumbling", "sliding", "session");
        String time = arguments.required("window.time").getFirst();
        column = Columns.place(input, time);
        if (input.fields().get(column).type().kind() != DataType.Kind.TIMESTAMP) {
            throw new IllegalArgumentException(
                    "column '"
                            + time
                            + "' is "
                            + input.fields().get(column).type()
                            + ", expected a timestamp");
        }
        sessions = kind.equals("session");
        size = positive(arguments, sessions ? "window.gap" : "window.size");
        slide = kind.equals("sliding") ? positive(arguments, "window.slide") : size;
        if (slide > size || size / slide > OVERLAP_MAX) {
            throw new IllegalArgumentException(
                    "parameter 'window.slide' must be between 1/"
                            + OVERLAP_MAX
                            + " of the window size and the full size");
        }
        allowed = micros(arguments, "window.watermark");
        late =
                Late.valueOf(
                        arguments
                                .oneOf("window.late", "quarantine", "filter", "include")
                                .toUpperCase(java.util.Locale.ROOT));
        starts = new long[(int) ((size + slide - 1) / slide)];
    }

    private static long positive(StepArguments arguments, String name) {
        long micros = micros(arguments, name);
        if (micros <= 0) {
            throw new IllegalArgumentException("parameter '" + name + "' is missing or 0");
        }
        return micros;
    }

    /** Converts a parameter from milliseconds to microseconds; returns -1 if it is not set. */
    private static long micros(StepArguments arguments, String name) {
        String text = arguments.text(name, "");
        if (text.isEmpty()) {
            return -1;
        }
        try {
            return Math.multiplyExact(Long.parseLong(text), 1000L);
        } catch (NumberFormatException | ArithmeticException e) {
            throw new IllegalArgumentException(
                    "parameter '" + name + "' is '" + text + "', expected milliseconds", e);
        }
    }

    /** Returns the index of the event time column. */
    public int column() {
        return column;
    }

    /** Returns whether the windows are sessions, whose boundaries depend on the rows. */
    public boolean sessions() {
        return sessions;
    }

    /** Returns the window size or, for sessions, the maximum gap between rows. */
    public long size() {
        return size;
    }

    /** Returns the action for late rows. */
    public Late late() {
        return late;
    }

    /** Returns the start of a window that {@link #assign} found. */
    public long start(int window) {
        return starts[window];
    }

    /**
     * Finds the open windows that contain a row, in order of their start. A window closes when the
     * latest event time is past its end by the allowed lateness. For sessions, this tests the
     * session that the row would start on its own.
     *
     * @return the number of windows, which is 0 if the row is late
     */
    public int assign(long time) {
        latest = Math.max(latest, time);
        boolean closing = allowed >= 0 && late != Late.INCLUDE;
        long watermark = closing ? latest - allowed : Long.MIN_VALUE;
        if (sessions) {
            starts[0] = time;
            return time + size <= watermark ? 0 : 1;
        }
        int count = 0;
        long last = Math.floorDiv(time, slide) * slide;
        long first = last - (last - (time - size + 1)) / slide * slide;
        for (long start = first; start <= last; start += slide) {
            if (start + size > watermark) {
                starts[count++] = start;
            }
        }
        return count;
    }
}
