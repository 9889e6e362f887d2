package io.runink.connector.postgres.write;

import io.runink.api.error.Problem;
import io.runink.connector.postgres.server.PostgresError;
import io.runink.connector.postgres.server.Sql;
import io.runink.relational.Connections;
import io.runink.relational.SinkErrors;
import io.runink.relational.SinkOptions.Mode;
import io.runink.relational.TableUri;
import io.runink.relational.commit.DryRun;
import io.runink.relational.commit.Load;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Consumer;

/**
 * The sequences of identity and serial columns for which a run supplies values. PostgreSQL does not
 * advance them, so the application's next insert would repeat a value.
 */
record Sequences(StagingTable staging, List<Sequence> all) {

    /** A partition uses the identity columns of its root table. */
    private static final String FIND =
            """
            SELECT DISTINCT a.attname,
              (pg_identify_object('pg_class'::regclass, s.seqrelid, 0)).identity AS name,
              s.seqincrement, s.seqcycle, greatest(s.seqmin, -1 - most) AS seqmin,
                least(s.seqmax, most) AS seqmax,
                a.attidentity <> '' OR has_sequence_privilege(s.seqrelid, 'USAGE, UPDATE')
                    AS usable,
              has_sequence_privilege(s.seqrelid, 'SELECT, USAGE') AS visible,
              has_sequence_privilege(s.seqrelid, 'SELECT') AS readable,
              has_sequence_privilege(s.seqrelid, 'UPDATE') AS writable
            FROM pg_attribute a JOIN pg_type t ON t.oid = a.atttypid
            CROSS JOIN LATERAL (SELECT CASE t.typname WHEN 'int2' THEN 32767
                WHEN 'int4' THEN 2147483647 ELSE 9223372036854775807 END) type(most)
            JOIN pg_sequence s ON s.seqrelid IN (
              SELECT objid FROM pg_depend WHERE classid = 'pg_class'::regclass AND deptype = 'i'
                AND refclassid = classid AND refobjid = a.attrelid AND refobjsubid = a.attnum
              UNION ALL
              SELECT d.refobjid FROM pg_attrdef e JOIN pg_depend d
                ON d.classid = 'pg_attrdef'::regclass AND d.objid = e.oid
              WHERE e.adrelid = a.attrelid AND e.adnum = a.attnum
                AND pg_get_expr(e.adbin, e.adrelid) LIKE 'nextval(%')
            WHERE a.attrelid IN (to_regclass(?), pg_partition_root(to_regclass(?)))
              AND t.typcategory = 'N'
            """;

    record Sequence(
            String name,
            String column,
            long step,
            long min,
            long max,
            boolean cycles,
            boolean usable,
            boolean visible,
            boolean readable,
            boolean writable) {}

    static Sequences find(Connection connection, StagingTable staging, List<String> columns)
            throws SQLException {
        List<Sequence> all = of(connection, staging.target().sql());
        all.removeIf(it -> !columns.contains(it.column()));
        return new Sequences(staging, all);
    }

    /** Returns the sequences of all columns of a table. */
    static List<Sequence> of(Connection connection, String table) throws SQLException {
        Connections.Mapper<Sequence> read =
                found ->
                        new Sequence(
                                found.getString("name"),
                                found.getString("attname"),
                                found.getLong("seqincrement"),
                                found.getLong("seqmin"),
                                found.getLong("seqmax"),
                                found.getBoolean("seqcycle"),
                                found.getBoolean("usable"),
                                found.getBoolean("visible"),
                                found.getBoolean("readable"),
                                found.getBoolean("writable"));
        return Connections.list(connection, FIND, read, table, table);
    }

    /** Fails if a sequence may have to advance and the user cannot advance it. */
    void require(Connection connection) throws SQLException {
        for (Sequence it : all) {
            if (!it.readable()
                    || (!it.writable() && Connections.any(connection, "SELECT " + behind(it)))) {
                throw PostgresError.NO_RIGHT.exception(
                        "the run writes column '%s' of '%s', but the user cannot advance its"
                                        .formatted(it.column(), staging.target())
                                + " sequence",
                        "GRANT SELECT, UPDATE ON SEQUENCE "
                                + it.name()
                                + " to the user, or remove the column from the contract");
            }
        }
    }

    /** Moves each sequence past the staged values, by whole steps and never backward. */
    void advance(Connection connection) throws SQLException {
        for (Sequence it : all) {
            // Earlier versions prepared runs without these privileges, and a commit must not fail.
            if (it.readable() && it.writable()) {
                Connections.run(
                        connection,
                        "SELECT setval(%s, (last_value + div(distance, %s) * %s)::bigint) %s"
                                .formatted(Sql.text(it.name()), it.step(), it.step(), behind(it)));
            }
        }
    }

    /** Returns the FROM and WHERE clauses of a query that has a row if the sequence is behind. */
    private String behind(Sequence it) {
        String column = Sql.name(it.column());
        return """
        FROM (SELECT last_value, is_called, extreme::numeric - last_value AS distance
          FROM (SELECT %s(%s) AS extreme FROM %s WHERE %s BETWEEN %s AND %s) staged, %s) s
        WHERE distance / %s >= is_called::int
        """
                .formatted(
                        it.step() > 0 ? "max" : "min",
                        column,
                        staging.sql(),
                        column,
                        it.min(),
                        it.max(),
                        it.name(),
                        it.step());
    }

    /**
     * Checks the sequences of the identity and serial columns that the contract omits.
     *
     * @param rows the number of staged rows
     */
    record Generated(Load load, List<Sequence> sequences, long rows) {
        private enum Obstacle {
            NONE,
            FORBIDDEN,
            EXHAUSTED,
            TAKEN
        }

        static Generated find(Connection connection, StagingTable staging, Load load, long rows)
                throws SQLException {
            List<Sequence> all = Sequences.of(connection, staging.target().sql());
            all.removeIf(it -> load.columns().contains(load.plan().schema().after(it.column())));
            return new Generated(load, all, rows);
        }

        /**
         * Fails if the commit could not number its new rows.
         *
         * @return the need, with an obstacle if a dry run could take the commit's numbers
         */
        DryRun require(Connection connection, DryRun needed, Consumer<Problem> warnings)
                throws SQLException {
            DryRun result = needed;
            for (Sequence it : sequences) {
                Obstacle twice = obstacleOfCommits(connection, it, 2);
                if (twice == Obstacle.NONE) {
                    continue;
                }
                result = result.scarce(it.column(), remedy(it, twice), it.visible());
                if (it.visible() || twice == Obstacle.FORBIDDEN) {
                    reject(it, obstacleOfCommits(connection, it, 1));
                }
                if (!it.visible() && !needed.needed()) {
                    SinkErrors errors = load.staging().target().errors();
                    warnings.accept(errors.fewNumbers(it.column(), remedy(it, twice)));
                }
            }
            return result;
        }

        private Obstacle obstacleOfCommits(Connection connection, Sequence it, int commits)
                throws SQLException {
            // Counting the new rows takes a join, so the number of all rows is tried first.
            Obstacle found = obstacle(connection, it, commits * rows);
            if (found == Obstacle.NONE) {
                return found;
            }
            long inserted = load.inserted(connection, rows);
            // An upsert also draws a number for each row that it updates, and discards it.
            if (load.options().mode() != Mode.UPSERT) {
                return obstacle(connection, it, commits * inserted);
            }
            return found == Obstacle.TAKEN && inserted == 0 ? Obstacle.NONE : found;
        }

        private Obstacle obstacle(Connection connection, Sequence it, long count)
                throws SQLException {
            if (count == 0 || !it.usable()) {
                return count == 0 ? Obstacle.NONE : Obstacle.FORBIDDEN;
            }
            boolean unique =
                    load.table().keys().stream()
                            .anyMatch(key -> key.consistsOf(List.of(it.column())));
            if (!it.visible() && !unique) {
                return Obstacle.NONE;
            }
            boolean collides =
                    it.visible()
                            && unique
                            && load.retained().isPresent()
                            && Math.abs(it.step()) == 1;
            // One statement reads the position and the table, so it does not see the rows whose
            // numbers another client has drawn after that position.
            String select =
                    """
                    SELECT CASE WHEN reached NOT BETWEEN %s AND %s THEN '%s'
                        WHEN %s AND %s THEN 'TAKEN' ELSE 'NONE' END
                    FROM (%s) p(last),
                        LATERAL (SELECT last + %s, last + %s * %s::numeric) n(next, reached)
                    """
                            .formatted(
                                    it.min(),
                                    it.max(),
                                    it.cycles() ? Obstacle.NONE : Obstacle.EXHAUSTED,
                                    collides,
                                    stores(it, "n.next", "n.reached"),
                                    position(it, count, collides),
                                    it.step(),
                                    it.step(),
                                    count);
            return Obstacle.valueOf(Connections.value(connection, select));
        }

        /** Returns a query for the last number that a sequence has given. */
        private String position(Sequence it, long count, boolean collides) {
            if (it.readable()) {
                return "SELECT last_value::numeric - %s * (NOT is_called)::int FROM %s"
                        .formatted(it.step(), it.name());
            }
            if (it.visible()) {
                // After a restart, only drawing a number shows whether the sequence is at its
                // start.
                String end = "s.start_value::numeric + %s".formatted(it.step() * count);
                return """
                SELECT coalesce(last_value, CASE WHEN %s AND %s THEN nextval(%s) END,
                    start_value::numeric - increment_by)
                FROM pg_sequences s WHERE format('%%I.%%I', schemaname, sequencename) = %3$s
                """
                        .formatted(collides, stores(it, "s.start_value", end), Sql.text(it.name()));
            }
            // An identity column needs no privilege, so its position can only be guessed. A value
            // at or beyond the end of its range is more likely a marker than a drawn number.
            String column = Sql.name(it.column());
            return "SELECT %s(%s)::numeric FROM %s WHERE %2$s > %s AND %2$s < %s"
                    .formatted(
                            it.step() > 0 ? "max" : "min",
                            column,
                            load.staging().target().sql(),
                            it.min(),
                            it.max());
        }

        /** Returns the condition that the table has a value between two numbers. */
        private String stores(Sequence it, String one, String other) {
            return """
            EXISTS (SELECT FROM %s t WHERE t.%s BETWEEN greatest(least(%s, %s), %s)::bigint
                AND least(greatest(%3$s, %4$s), %s)::bigint)
            """
                    .formatted(
                            load.staging().target().sql(),
                            Sql.name(it.column()),
                            one,
                            other,
                            it.min(),
                            it.max());
        }

        private void reject(Sequence it, Obstacle found) {
            TableUri target = load.staging().target();
            String column = "column '%s' of '%s'".formatted(it.column(), target);
            switch (found) {
                case NONE -> {}
                case FORBIDDEN ->
                        throw PostgresError.NO_RIGHT.exception(
                                "the user cannot use the sequence of " + column,
                                "GRANT USAGE ON SEQUENCE " + it.name() + " to the user");
                case EXHAUSTED -> throw target.errors().exhausted(it.column(), remedy(it, found));
                case TAKEN ->
                        throw PostgresError.VALUE_REFUSED.exception(
                                "the sequence of " + column + " would repeat a stored value",
                                remedy(it, found));
            }
        }

        private String remedy(Sequence it, Obstacle found) {
            String table = load.staging().target().sql();
            String column = Sql.name(it.column());
            boolean rises = it.step() > 0;
            return found == Obstacle.TAKEN
                    ? "SELECT setval(%s, %s(%s)) FROM %s"
                            .formatted(Sql.text(it.name()), rises ? "max" : "min", column, table)
                    : "ALTER TABLE %s ALTER %s TYPE bigint; ALTER SEQUENCE %s AS bigint NO %s"
                            .formatted(table, column, it.name(), rises ? "MAXVALUE" : "MINVALUE");
        }
    }
}
