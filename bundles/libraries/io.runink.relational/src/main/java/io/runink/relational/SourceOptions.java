package io.runink.relational;

import io.runink.spi.connector.SourceContext;
import java.time.DateTimeException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Source options other than those for connecting. */
public final class SourceOptions {

    public static final String QUERY_NAME = "query";
    public static final String SINCE_NAME = "since";
    public static final String LAG_NAME = "lag";
    public static final String AGAIN_NAME = "again-from";
    static final String EXPECTED_NAME = "expected-tables";
    static final String IGNORED_NAME = "ignored-tables";

    public static final String QUERY =
            QUERY_NAME + "=file::a single SELECT statement, instead of a table in the URI";
    public static final String SINCE =
            SINCE_NAME
                    + "=text::column with the time of a row's last change (in PostgreSQL, any"
                    + " increasing column), so that a run reads only"
                    + " rows changed since the last run";
    public static final String LAG =
            LAG_NAME
                    + "=text::with 'since': maximum delay between a row's time and its commit,"
                    + " such as 5m";

    public static final String AGAIN =
            AGAIN_NAME
                    + "=text::with 'since': rereads rows whose column is at least this value;"
                    + " 'runi run --again-from' sets it for one run";

    public static final String EXPECTED =
            EXPECTED_NAME
                    + "=texts::patterns of the tables that the group should read; a run warns"
                    + " about those that it lacks";

    public static final String IGNORED =
            IGNORED_NAME + "=texts::patterns of the exceptions to 'expected-tables'";

    private SourceOptions() {}

    /** Returns the query, and fails unless the source has either a query or a table. */
    public static Optional<String> query(SourceContext context, TableUri uri) {
        Optional<String> query = context.option(QUERY_NAME);
        if (query.isPresent() == uri.hasTable()) {
            String found = uri.hasTable() ? "both a table and" : "neither a table nor";
            throw SqlError.OPTION.at(
                    uri,
                    "%s specifies " + found + " 'query', expected exactly one of them",
                    "specify a table in the URI, or only the database and a query");
        }
        return query;
    }

    /** Wraps the only statement of a query file as a subquery, ignoring mere comments. */
    public static String subquery(Stream<String> statements, TableUri uri) {
        List<String> all =
                statements
                        .filter(it -> !it.replaceAll("(?s)--[^\n]*|/\\*.*?\\*/", "").isBlank())
                        .toList();
        if (all.size() != 1) {
            throw SqlError.QUERY.at(
                    uri,
                    "the query of %s has " + all.size() + " statements, expected one SELECT",
                    "keep one statement, and move the others into a view");
        }
        // The last line may end with a comment.
        return "(" + all.getFirst() + "\n)";
    }

    /** Finds the column of {@code since}; empty if every run reads all rows. */
    public static <C> Optional<C> since(
            SourceContext context, TableUri uri, Function<String, Optional<C>> columns) {
        Optional<String> since = context.option(SINCE_NAME);
        for (String name : List.of(LAG_NAME, AGAIN_NAME)) {
            if (since.isEmpty() && context.option(name).isPresent()) {
                throw SqlError.OPTION.at(
                        uri, "%s has '" + name + "' without 'since'", "add since=\"COLUMN\"");
            }
        }
        Optional<C> column = since.flatMap(columns);
        if (since.isPresent() && column.isEmpty()) {
            throw SqlError.COLUMN_MISSING.at(
                    uri,
                    "%s has no column '" + since.get() + "', which 'since' specifies",
                    "correct the name, which is case-sensitive");
        }
        return column;
    }

    public static Optional<Duration> lag(SourceContext context, TableUri uri) {
        Optional<String> text = context.option(LAG_NAME);
        Optional<Duration> lag = text.flatMap(SourceOptions::duration);
        if (text.isPresent() && lag.isEmpty()) {
            throw SqlError.OPTION.at(
                    uri,
                    "%s has the lag '" + text.get() + "', expected a duration",
                    "write it as 90s, 5m, 1h or PT1H30M");
        }
        return lag;
    }

    /** Warns that a table has rows that are too recent for this run. */
    public static void reportLagging(SourceContext context, TableUri uri) {
        context.columns()
                .deferred(
                        uri.code(SqlError.DEFERRED)
                                .problem(
                                        "their time is within its 'lag'",
                                        "to load them, run again when it has passed"));
    }

    /** Parses a duration such as {@code 90s} or {@code PT1H30M}; empty if it is negative. */
    private static Optional<Duration> duration(String text) {
        String iso =
                text.replaceFirst("^\\d{1,9}[smh]$", "PT$0").replaceFirst("^\\d{1,9}d$", "P$0");
        try {
            return Optional.of(Duration.parse(iso)).filter(it -> !it.isNegative());
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }
}
