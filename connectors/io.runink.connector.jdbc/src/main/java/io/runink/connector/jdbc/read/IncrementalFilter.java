package io.runink.connector.jdbc.read;

import io.runink.api.error.RuninkException;
import io.runink.connector.jdbc.dialect.Sql;
import io.runink.connector.jdbc.dialect.Statements;
import io.runink.connector.jdbc.server.Arguments;
import io.runink.connector.jdbc.server.JdbcError;
import io.runink.relational.Column;
import io.runink.relational.Connections;
import io.runink.relational.SourceOptions;
import io.runink.relational.ValueKind;
import io.runink.spi.connector.SourceContext;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Selects the rows added since the last run by their timestamp. Transactions do not commit in
 * timestamp order, so a run reads only up to the current time minus a lag, by which all have
 * committed.
 *
 * @param condition the SQL condition
 * @param bookmark the bookmark for the next run, or empty if every run reads all rows
 * @param lagging the SQL condition for rows that are within the lag, or empty if there can be none
 */
record IncrementalFilter(String condition, String bookmark, String lagging) {

    private static final IncrementalFilter ALL = new IncrementalFilter("1 = 1", "", "");

    /** Matches a bookmark: the column's time zone, and the end of the range that was read. */
    private static final Pattern BOOKMARK =
            Pattern.compile("time (\\S+) ([0-9]{4}-[0-9]{2}-[0-9]{2} [0-9:]{8}\\.[0-9]{6})");

    /** Keeps all digits. With only milliseconds, the last rows would be repeated or skipped. */
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSSSSS", Locale.ROOT);

    /** The validated options of the scenario. */
    private record Wanted(Column column, Duration lag, ZoneId zone) {}

    /** Determines the rows to read. Must be called before the snapshot is taken. */
    static IncrementalFilter of(Connection connection, SourceContext context, Relation relation)
            throws SQLException {
        Optional<Column> since = SourceOptions.since(context, relation.address(), relation::column);
        if (since.isEmpty()) {
            return ALL;
        }
        Wanted wanted = wanted(context, relation, since.get());
        String column = relation.reference(wanted.column());
        requireTimes(connection, context, relation, wanted.column());
        Optional<String> again =
                context.option(SourceOptions.AGAIN_NAME)
                        .map(it -> again(context, it, wanted.zone()));
        // The clock is read first: the delay that is measured afterward then covers that time.
        Instant now = now(connection, relation).toInstant(ZoneOffset.UTC);
        Duration delay = new ReplicationDelay(connection, relation.address()).measure();
        String end =
                TIME.format(HighWatermark.of(now.minus(delay).minus(wanted.lag()), wanted.zone()));
        String clock = TIME.format(now.atZone(wanted.zone()));
        if (context.bookmark().isEmpty()) {

            return new IncrementalFilter(
                    column + " <= " + moment(relation, end),
                    bookmark(wanted, end),
                    lagging(relation, column, end, clock));
        }
        Matcher last = BOOKMARK.matcher(context.bookmark());
        if (!last.matches() || !last.group(1).equals(wanted.zone().getId())) {
            throw JdbcError.BOOKMARK.exception(
                    "the bookmark of '" + context.uri() + "' was created with different options",
                    "restore the options, or read all rows again with 'runi run --again'");
        }
        String begin = last.group(2);
        boolean clockBehind =
                TIME.format(HighWatermark.of(now, wanted.zone())).compareTo(begin) < 0;
        if (clockBehind && again.isEmpty()) {
            throw JdbcError.CLOCK_BEHIND.exception(
                    "the clock of the server of '"
                            + context.uri()
                            + "' is earlier than the bookmark "
                            + begin
                            + ", so new rows would be skipped",
                    "correct the clock, then run 'runi run --again-from TIME' with the earliest"
                            + " time that it showed");
        }
        // A greater lag or delay must not cause rows to be read twice.
        String until = clockBehind || end.compareTo(begin) > 0 ? end : begin;

        String lower =
                column
                        + " > "
                        + moment(relation, begin)
                        + again.map(it -> " OR " + column + " >= " + moment(relation, it))
                                .orElse("");
        return new IncrementalFilter(
                "(" + lower + ") AND " + column + " <= " + moment(relation, until),
                bookmark(wanted, until),
                lagging(relation, column, until, clock));
    }

    /** Rows with a future time do not count, because no wait for the lag would deliver them. */
    private static String lagging(Relation relation, String column, String end, String clock) {
        return end.compareTo(clock) >= 0
                ? ""
                : "%s > %s AND %s <= %s"
                        .formatted(column, moment(relation, end), column, moment(relation, clock));
    }

    /**
     * Warns about rows within the lag. Outside a snapshot, SQL Server would wait for their writers.
     */
    void reportLagging(Connection snapshot, SourceContext context, Relation relation)
            throws SQLException {
        String select = "SELECT 1 FROM " + relation.from() + " WHERE " + lagging;
        if (!lagging.isEmpty()
                && Connections.ask(snapshot, select, relation.arguments()).isPresent()) {
            SourceOptions.reportLagging(context, relation.address());
        }
    }

    /** Rejects rows without a time, because they would never be later than the bookmark. */
    private static void requireTimes(
            Connection connection, SourceContext context, Relation relation, Column column)
            throws SQLException {
        String name = relation.reference(column);
        String zero = relation.address().dialect().statements().get(Sql.ZERO_DATE);
        List<String> missing = new ArrayList<>();
        if (!column.filled()) {
            missing.add(name + " IS NULL");
        }
        if (!zero.isEmpty()) {
            missing.add(Statements.fill(zero, "column", name));
        }
        String select =
                "SELECT 1 FROM " + relation.from() + " WHERE " + String.join(" OR ", missing);
        if (!missing.isEmpty()
                && Connections.ask(connection, select, relation.arguments()).isPresent()) {
            throw option(
                    context,
                    "has rows without a value, or with a zero date, in column '"
                            + column.name()
                            + "' of 'since'",
                    "set them to the current time, and declare the column NOT NULL with the"
                            + " current time as its default");
        }
    }

    /** Converts the value of {@code again-from} to the column's time zone. */
    private static String again(SourceContext context, String value, ZoneId zone) {
        try {
            return TIME.format(Arguments.localTime(value.strip(), zone));
        } catch (DateTimeException e) {
            throw option(
                    context,
                    "has an invalid value of 'again-from', expected a time",
                    "specify it as 2026-01-31, '2026-01-31 09:30:00' or 2026-01-31T09:30:00Z");
        }
    }

    private static Wanted wanted(SourceContext context, Relation relation, Column column) {
        Optional<Duration> lag = SourceOptions.lag(context, relation.address());
        if (lag.isEmpty()) {
            throw option(
                    context,
                    "has 'since' without 'lag'",
                    "specify how late rows may be committed: lag=\"5m\"");
        }
        return new Wanted(column, lag.get(), zone(context, column));
    }

    private static ZoneId zone(SourceContext context, Column column) {
        if (column.form() == ValueKind.INSTANT) {
            return ZoneOffset.UTC;
        }
        if (column.form() != ValueKind.LOCAL) {
            throw option(
                    context,
                    "has 'since' with a column of type '" + column.type() + "'",
                    "specify a column with the date and time of a row's last change");
        }
        return ZoneId.of(
                context.option("zone")
                        .orElseThrow(() ->
                                option(
                                        context,
                                        "has 'since' with a column that has no time zone",
                                        "specify the column's time zone: zone=\"Europe/Zurich\"")));
    }

    private static LocalDateTime now(Connection connection, Relation relation) throws SQLException {
        String select = relation.address().dialect().statements().get(Sql.NOW);
        String now = Connections.ask(connection, select).orElseThrow();
        return LocalDateTime.parse(now.replace(' ', 'T'));
    }

    private static String moment(Relation relation, String time) {
        String form = relation.address().dialect().statements().get(Sql.MOMENT);
        return form.isEmpty() ? "'" + time + "'" : Statements.fill(form, "time", time);
    }

    private static String bookmark(Wanted wanted, String end) {
        return "time " + wanted.zone().getId() + " " + end;
    }

    private static RuninkException option(SourceContext context, String found, String remedy) {
        return JdbcError.OPTION.exception("'" + context.uri() + "' " + found, remedy);
    }
}
