package io.runink.connector.jdbc.write;

import io.runink.connector.jdbc.dialect.Sql;
import io.runink.connector.jdbc.dialect.Statements;
import io.runink.connector.jdbc.server.DatasetUri;
import io.runink.connector.jdbc.server.ServerFailures;
import io.runink.relational.Connections;
import io.runink.relational.FailureKind;
import io.runink.relational.StagingNames;
import io.runink.relational.ValueKind;
import io.runink.relational.commit.Conditions;
import io.runink.relational.commit.Expected;
import io.runink.relational.commit.Load;
import io.runink.relational.commit.Lookup;
import io.runink.relational.table.Equality;
import io.runink.relational.table.TargetTable;
import io.runink.relational.table.TargetTable.Trait;
import io.runink.relational.table.TargetTable.UniqueKey;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The target's constraints on single rows. Rows that violate one are rejected with the name of the
 * constraint.
 */
record RowConstraints(DatasetUri target, Load load, List<String> columns) {

    private static final String EXACT_KEY =
            "a key that does not differ from an existing key only in case, accents or trailing"
                    + " spaces, which the column's collation ignores";

    /** Describes what the server expected. Empty if no single row caused the error. */
    Optional<Expected> expected(Connection connection, SQLException e) throws SQLException {
        String name = ServerFailures.constraint(e);
        return switch (ServerFailures.failure(e, target.dialect())) {
            case CHECK -> name.isEmpty() ? Optional.empty() : Optional.of(check(connection, name));
            case DUPLICATE ->
                    load.rowKeys().stream()
                            .filter(it -> it.name().equals(name))
                            .map(it -> Expected.unique(columns, it))
                            .findFirst();
            case NO_PARTITION ->
                    Optional.of(
                            new Expected(
                                    firstColumn(connection, Sql.PARTITIONING, target.table()),
                                    "a value for which the table has a partition"));
            default -> {
                int column = columns.indexOf(ServerFailures.column(e, columns));
                yield ServerFailures.expected(e, target)
                        .filter(_ -> column >= 0)
                        .map(it -> new Expected(column, it));
            }
        };
    }

    /** Fails if the error means that two rows of the run have the same identity. */
    void rejectDuplicate(SQLException e) {
        boolean duplicate = ServerFailures.failure(e, target.dialect()) == FailureKind.DUPLICATE;
        for (UniqueKey key : load.table().keys()) {
            if (duplicate
                    && key.name().equals(ServerFailures.constraint(e))
                    && !load.rowKeys().contains(key)) {
                List<String> named = new ArrayList<>(key.columns());
                load.plan().shape().managed().forEach(it -> named.remove(it.name()));
                List<String> absent = named.stream().filter(it -> !columns.contains(it)).toList();
                throw absent.isEmpty()
                        ? target.errors().duplicate(named, StagingChecks.COLLATION)
                        : target.errors().duplicateOfUnwritten(named, absent);
            }
        }
    }

    /** Returns whether a single row may have caused the error, so that a search is worthwhile. */
    boolean blames(SQLException e) {
        FailureKind failure = ServerFailures.failure(e, target.dialect());
        return failure == FailureKind.CHECK
                || failure == FailureKind.DUPLICATE
                || failure == FailureKind.NO_PARTITION
                || ServerFailures.expected(e, target).isPresent();
    }

    /** Describes a violated check. A column check has the column's name; others are looked up. */
    private Expected check(Connection connection, String name) throws SQLException {
        int column =
                columns.contains(name)
                        ? columns.indexOf(name)
                        : firstColumn(connection, Sql.CHECK, name);
        // MySQL renames the checks of a copied table, and users could not find that name.
        String its = name.startsWith(StagingNames.PREFIX) ? "a check" : "the check '" + name + "'";
        return new Expected(column, "what " + its + " allows");
    }

    /** Returns the first column that occurs in the expression that a statement returns, or 0. */
    private int firstColumn(Connection connection, Sql purpose, String parameter)
            throws SQLException {
        String text = target.rows(connection, purpose, parameter).toString();
        return IntStream.range(0, columns.size())
                .filter(it -> text.contains(target.dialect().name(columns.get(it))))
                .findFirst()
                .orElse(0);
    }

    /** Returns the checks of each batch, except those of foreign keys. */
    List<Lookup> lookups(MysqlSyntax syntax) {
        List<Lookup> lookups = new ArrayList<>();
        for (Equality it : load.options().where()) {
            Expected inside =
                    new Expected(columns.indexOf(it.column()), "the value that 'where' specifies");
            lookups.add(new Lookup("NOT (" + syntax.condition(it, "s") + ")", inside));
        }
        lookups.addAll(load.lookups());
        load.retained().ifPresent(it -> lookups.addAll(collisions(it, load.key())));
        return lookups;
    }

    /**
     * Finds rows whose upsert key equals that of an existing row only under the column's collation,
     * such as {@code k7Qa} and {@code k7qA}. Such a row would overwrite a different one.
     */
    private List<Lookup> collisions(String retained, List<String> key) {
        String exact = target.dialect().statements().get(Sql.EXACT);
        List<Lookup> lookups = new ArrayList<>();
        for (String column : key) {
            ValueKind form = load.table().column(column).form();
            if (!exact.isEmpty() && (form == ValueKind.TEXT || form == ValueKind.PADDED)) {
                String name = target.dialect().name(column);
                String broken =
                        "EXISTS (SELECT 1 FROM %s t WHERE %s AND %s <> %s)"
                                .formatted(
                                        retained,
                                        new Conditions(target).equal(key, key),
                                        Statements.fill(exact, "value", "t." + name),
                                        Statements.fill(exact, "value", "s." + name));
                lookups.add(new Lookup(broken, new Expected(columns.indexOf(column), EXACT_KEY)));
            }
        }
        return lookups;
    }

    /**
     * Returns the columns in which NULL rejects a row. NULL matches no key, and MySQL replaces it
     * in a NOT NULL column with the time or with the staging table's next AUTO_INCREMENT value.
     * That value is harmless only if the target keeps no other rows.
     */
    Set<String> required(Connection connection) throws SQLException {
        Optional<String> retained = load.retained();
        boolean keepsRows =
                retained.isPresent() && Connections.hasRows(connection, retained.get() + " t");
        Set<String> required = new HashSet<>(load.key());
        load.options().at().ifPresent(required::add);
        TargetTable table = load.table();
        for (String it : columns) {
            if (table.has(it, Trait.AUTO_INCREMENT) ? keepsRows : table.has(it, Trait.NOT_NULL)) {
                required.add(it);
            }
        }
        return required;
    }
}
