package io.runink.relational.table;

import static io.runink.relational.table.TableOptions.VALID_FROM;
import static io.runink.relational.table.TableOptions.VALID_TO;

import io.runink.api.run.RunReport.Changes;
import io.runink.relational.Connections;
import io.runink.relational.SinkOptions.Mode;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The SQL of the modes {@code replace}, {@code merge} and {@code history}. In all statements, the
 * target is {@code t} and the staging table is {@code s}. Only an INSERT reads the target in a
 * subquery, because MySQL forbids that in other statements.
 *
 * @param target the target's quoted name; for queries, a subquery may replace it
 * @param staging the quoted name of the staging table
 * @param kept the quoted name of the table with the keys of rejected rows, if there is one
 * @param listed whether {@code kept} instead has the only keys that may be deleted
 * @param columns the staged columns
 * @param options the options, with the table's spelling of names
 */
public record ModeStatements(
        Syntax sql,
        String target,
        String staging,
        Optional<String> kept,
        boolean listed,
        List<String> columns,
        List<String> key,
        TableOptions options) {

    /** The parts of the statements that differ between databases. */
    public interface Syntax {
        /** Quotes the name of a column. */
        String name(String column);

        /** Returns the condition that {@code s} and {@code t} agree in a column of the key. */
        String sameKey(String column);

        /** Returns the condition, never null, that {@code s} and {@code t} have equal values. */
        String same(List<String> columns);

        /** Returns whether different values of a key column can be equal, such as 1.0 and 1.00. */
        default boolean lenient(String column) {
            return false;
        }

        /** Returns whether the commit locks the table, so that counts cannot become outdated. */
        default boolean locked() {
            return false;
        }

        /** Returns the prefix that a column of {@code t} needs on the left side of SET. */
        String assigned();

        /** Returns an UPDATE of the rows of {@code t} that join a row of {@code s}. */
        String updateJoin(String target, String staging, String on, String set, String where);

        /** Returns a DELETE from {@code t}. */
        String delete(String target, String where);

        /** Returns an INSERT of the result of a query. */
        default String insert(String target, String columns, String select) {
            return "INSERT INTO %s (%s) %s".formatted(target, columns, select);
        }

        /** Returns the condition that {@code t} is in the partition to replace. */
        String partition();

        /** Returns the time of the commit, which is the same in all of its statements. */
        String now();

        /** Returns a time plus one microsecond. */
        String next(String time);
    }

    /** Whether a statement makes a row current, changes a current row, or ends its version. */
    public enum Effect {
        INSERTED,
        UPDATED,
        CLOSED
    }

    /** A statement that writes staged rows. */
    public record Step(String sql, Effect effect) {}

    /** Returns the query that counts the rows that {@code replace} removes. */
    public String countReplaced() {
        return "SELECT count(*) FROM %s t WHERE %s".formatted(target, sql.partition());
    }

    /** TRUNCATE would commit in MySQL, and show an empty table to older PostgreSQL snapshots. */
    public String deleteReplaced() {
        return options.where().isEmpty()
                ? "DELETE FROM " + target
                : sql.delete(target, sql.partition());
    }

    /** Returns the query that counts the rows that are neither flagged nor closed. */
    public String countCurrent() {
        return "SELECT count(*) FROM %s t WHERE %s".formatted(target, current());
    }

    /** Returns the query that counts the current rows whose key is neither staged nor kept. */
    public String countMissing() {
        return "SELECT count(*) FROM %s t WHERE %s".formatted(target, missing());
    }

    /** Counts what {@link #writes} will do to a number of staged rows. */
    public Changes count(Connection connection, long staged) throws SQLException {
        List<String> values = values();
        String select =
                "SELECT count(*), count(CASE WHEN %s THEN 1 END) FROM %s s JOIN %s t ON %s WHERE %s"
                        .formatted(
                                values.isEmpty() ? "1 = 0" : changed(values),
                                staging,
                                target,
                                on(),
                                current());
        List<String> found = Connections.rows(connection, select).getFirst();
        long matched = Long.parseLong(found.getFirst());
        long updated = Long.parseLong(found.getLast());
        return new Changes(staged - matched, updated, matched - updated, 0);
    }

    /** Returns the statement that deletes, flags or closes those rows. */
    public String deleteMissing() {
        String update = "UPDATE %s t SET %s WHERE %s";
        if (options.mode() == Mode.HISTORY) {
            return update.formatted(target, close(sql.now()), missing());
        }
        return options.deleted()
                .map(it -> update.formatted(target, assign(it, "TRUE"), missing()))
                .orElseGet(() -> sql.delete(target, missing()));
    }

    /** Returns the condition that the staged row {@code s} is older than the current version. */
    public Optional<String> older() {
        return options.at()
                .map(it ->
                        "EXISTS (SELECT 1 FROM %s t WHERE %s AND %s AND %s)"
                                .formatted(target, on(), current(), newer(it)));
    }

    /** Returns the statements that insert and update rows, in order. */
    public List<Step> writes() {
        return options.mode() == Mode.HISTORY ? history() : merge();
    }

    /** Returns the statements that are needed for the result of {@link #count}. */
    public CheckedWrite writes(Changes predicted) {
        List<Step> steps =
                writes().stream()
                        .filter(it ->
                                !sql.locked()
                                        || predicted.updated() > 0
                                        || (predicted.inserted() > 0
                                                && it.effect() == Effect.INSERTED))
                        .toList();
        return new CheckedWrite(
                steps.stream().map(Step::sql).toList(),
                (on, counts) ->
                        agree(steps, counts, predicted)
                                ? 0
                                : Connections.count(on, countUnwritten()));
    }

    /** An update in a history closes one version and inserts another. */
    private static boolean agree(List<Step> steps, List<Long> counts, Changes predicted) {
        Map<Effect, Long> rows = new EnumMap<>(Effect.class);
        for (int i = 0; i < steps.size(); i++) {
            rows.merge(steps.get(i).effect(), counts.get(i), Long::sum);
        }
        long closed = rows.getOrDefault(Effect.CLOSED, 0L);
        return rows.getOrDefault(Effect.UPDATED, 0L) + closed == predicted.updated()
                && rows.getOrDefault(Effect.INSERTED, 0L) - closed == predicted.inserted();
    }

    /** Returns the query that counts the staged rows that still need to be written. */
    public String countUnwritten() {
        return "SELECT count(*) FROM "
                + staging
                + " s WHERE NOT EXISTS"
                + " (SELECT 1 FROM %s t WHERE %s AND %s AND NOT (%s))"
                        .formatted(
                                target,
                                on(),
                                current(),
                                values().isEmpty() ? "1 = 0" : changed(values()));
    }

    /** Returns the columns in which two rows with the same key can differ. */
    public List<String> values() {
        return columns.stream().filter(it -> !key.contains(it) || sql.lenient(it)).toList();
    }

    private List<Step> merge() {
        List<Step> steps = new ArrayList<>();
        List<String> values = values();
        if (!values.isEmpty()) {
            steps.add(update(copy(values), changed(values), Effect.UPDATED));
        }
        String names = join(columns, ", ", sql::name);
        String selected = join(columns, ", ", it -> "s." + sql.name(it));
        if (options.deleted().isPresent()) {
            String flag = options.deleted().get();
            String set = (values.isEmpty() ? "" : copy(values) + ", ") + assign(flag, "FALSE");
            steps.add(update(set, "NOT (" + current() + ")", Effect.INSERTED));
            names += ", " + sql.name(flag);
            selected += ", FALSE";
        }
        String select =
                "SELECT %s FROM %s s WHERE NOT EXISTS (SELECT 1 FROM %s t WHERE %s)"
                        .formatted(selected, staging, target, on());
        steps.add(new Step(sql.insert(target, names, select), Effect.INSERTED));
        return steps;
    }

    private List<Step> history() {
        List<Step> steps = new ArrayList<>();
        String time = options.at().map(it -> "s." + sql.name(it)).orElse(sql.now());
        List<String> tracked = options.tracked(columns, key);
        List<String> others = values().stream().filter(it -> !tracked.contains(it)).toList();
        if (!tracked.isEmpty()) {
            steps.add(update(close(time), changed(tracked), Effect.CLOSED));
        }
        if (!others.isEmpty()) {
            steps.add(update(copy(others), changed(others), Effect.UPDATED));
        }
        // A version starts no earlier than the end of the last one, so periods never overlap.
        String start =
                "GREATEST(%s, COALESCE((SELECT max(t.%s) FROM %s t WHERE %s), %s))"
                        .formatted(time, sql.name(VALID_TO), target, on(), time);
        String select =
                "SELECT %s, %s FROM %s s WHERE NOT EXISTS (SELECT 1 FROM %s t WHERE %s AND %s)"
                        .formatted(
                                join(columns, ", ", it -> "s." + sql.name(it)),
                                start,
                                staging,
                                target,
                                on(),
                                current());
        String names = join(columns, ", ", sql::name) + ", " + sql.name(VALID_FROM);
        steps.add(new Step(sql.insert(target, names, select), Effect.INSERTED));
        return steps;
    }

    private Step update(String set, String where, Effect effect) {
        return new Step(sql.updateJoin(target, staging, on(), set, where), effect);
    }

    /** A row can become older than the current version between its check and the commit. */
    private String changed(List<String> values) {
        return "%s AND NOT (%s)".formatted(current(), sql.same(values))
                + options.at().map(it -> " AND (" + newer(it) + ") IS NOT TRUE").orElse("");
    }

    private String newer(String at) {
        return "t." + sql.name(at) + " > s." + sql.name(at);
    }

    private String close(String time) {
        return assign(
                VALID_TO,
                "GREATEST(%s, %s)".formatted(time, sql.next("t." + sql.name(VALID_FROM))));
    }

    private String copy(List<String> values) {
        return join(values, ", ", it -> assign(it, "s." + sql.name(it)));
    }

    private String assign(String column, String value) {
        return sql.assigned() + sql.name(column) + " = " + value;
    }

    private String current() {
        return options.mode() == Mode.HISTORY
                ? "t." + sql.name(VALID_TO) + " IS NULL"
                : options.deleted().map(it -> "t." + sql.name(it) + " IS NOT TRUE").orElse("1 = 1");
    }

    /** Returns the condition that {@code t} is a current row that the run removes. */
    public String missing() {
        String absent = " AND NOT EXISTS (SELECT 1 FROM %s s WHERE %s)";
        String named = listed ? absent.replace("NOT ", "") : absent;
        return current()
                + absent.formatted(staging, on())
                + kept.map(it -> named.formatted(it, on())).orElse(listed ? " AND 1 = 0" : "");
    }

    private String on() {
        return join(key, " AND ", sql::sameKey);
    }

    private static String join(List<String> names, String between, Function<String, String> each) {
        return names.stream().map(each).collect(Collectors.joining(between));
    }
}
