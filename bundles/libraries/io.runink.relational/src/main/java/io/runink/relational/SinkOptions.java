package io.runink.relational;

import io.runink.spi.connector.SinkContext;
import java.util.Locale;
import java.util.Optional;

/** The options of a sink that writes a table. */
public final class SinkOptions {

    public static final String MODE =
            "mode=choice:append|upsert|replace:append adds rows; upsert also replaces rows with"
                    + " the same key; replace removes all existing rows";
    public static final String KEY =
            "key=texts::columns that identify a row for upsert; by default, the table's primary"
                    + " key";

    public static final String SKIPPED_ROWS =
            "skipped-rows=choice:fail|allow:whether a policy, trigger or rule of the table may"
                    + " skip rows; by default, the commit fails if its row count shows that";

    public static final String DRY_RUN =
            "dry-run=choice:auto|always|never:whether the commit is first run and rolled back,"
                    + " which runs triggers twice and skips numbers; by default, only if the"
                    + " table may refuse staged rows and that has no lasting effect";

    private SinkOptions() {}

    /** The values of {@link #DRY_RUN}. */
    public enum DryRunChoice {
        AUTO,
        ALWAYS,
        NEVER;

        public static DryRunChoice of(SinkContext context) {
            return valueOf(context.option("dry-run").orElse("auto").toUpperCase(Locale.ROOT));
        }
    }

    /** How existing rows are treated. */
    public enum Mode {
        APPEND,
        UPSERT,
        REPLACE,
        MERGE,
        HISTORY
    }

    /** Returns the specified mode, which only an empty table may omit. */
    public static Optional<Mode> mode(SinkContext context) {
        return context.option("mode").map(it -> Mode.valueOf(it.toUpperCase(Locale.ROOT)));
    }

    /** Returns {@code fail}, {@code allow}, or an empty string if the user has not chosen. */
    public static String skippedRows(SinkContext context) {
        return context.option("skipped-rows").orElse("");
    }
}
