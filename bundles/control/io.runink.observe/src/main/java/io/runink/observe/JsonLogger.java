package io.runink.observe;

import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.ops4j.pax.logging.PaxContext;

/** Filters log events by level, and writes them as structured lines of JSON. */
final class JsonLogger {

    /** Keys of the mapped diagnostic context (MDC) that lines include. */
    private static final List<String> IDS = List.of("run", "step", "herd");

    /** Verbose libraries, which log only at WARN and above unless the level is TRACE. */
    private static final List<String> CHATTY =
            List.of("org.apache.ratis", "org.apache.felix", "org.ops4j", "io.netty", "io.grpc");

    /** The AWS SDK's signer logs the headers of each request, which include the session token. */
    private static final String SIGNER = "software.amazon.awssdk";

    /** Maximum number of stack frames in a log line. */
    private static final int FRAMES = 40;

    /** Maximum number of exception causes in a log line. */
    private static final int CAUSES = 8;

    private final RotatingLogFile file;
    private final PaxContext context;
    private final InstantSource clock;
    private volatile Level level;

    JsonLogger(RotatingLogFile file, PaxContext context, InstantSource clock, Level level) {
        this.file = file;
        this.context = context;
        this.clock = clock;
        this.level = level;
    }

    void level(Level wanted) {
        level = wanted;
    }

    Level level(String logger) {
        boolean quiet =
                logger.startsWith(SIGNER)
                        || (level != Level.TRACE && CHATTY.stream().anyMatch(logger::startsWith));
        return quiet && level.compareTo(Level.WARN) < 0 ? Level.WARN : level;
    }

    boolean enabled(String logger, Level wanted) {
        // Libraries ask for every message that they process, so the cheaper condition is first.
        return wanted.compareTo(level) >= 0 && wanted.compareTo(level(logger)) >= 0;
    }

    void log(String logger, Level at, String message, @Nullable Throwable cause) {
        if (!enabled(logger, at)) {
            return;
        }
        Map<String, Object> line = new TreeMap<>();
        line.put("ts", clock.instant().truncatedTo(ChronoUnit.MILLIS).toString());
        line.put("level", at.name());
        line.put("logger", logger);
        line.put("message", message);
        for (String id : IDS) {
            Object value = context.get(id);
            if (value != null) {
                line.put(id, value.toString());
            }
        }
        if (cause != null) {
            line.put("error", error(cause));
        }
        file.write(line);
    }

    private static List<String> error(Throwable thrown) {
        List<String> lines = new ArrayList<>();
        Throwable at = thrown;
        for (int i = 0; i < CAUSES && at != null; i++, at = at.getCause()) {
            lines.add((i == 0 ? "" : "caused by ") + at);
            for (StackTraceElement frame : at.getStackTrace()) {
                if (lines.size() >= FRAMES) {
                    return lines;
                }
                lines.add("at " + frame);
            }
        }
        return lines;
    }
}
