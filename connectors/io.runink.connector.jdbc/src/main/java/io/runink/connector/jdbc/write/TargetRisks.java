package io.runink.connector.jdbc.write;

import io.runink.connector.jdbc.server.DatasetUri;
import io.runink.connector.jdbc.server.ForeignKey;
import io.runink.connector.jdbc.server.JdbcError;
import io.runink.connector.jdbc.server.TableMetadata;
import io.runink.connector.jdbc.server.TableMetadata.Reference;
import io.runink.relational.Connections;
import io.runink.relational.SinkOptions.DryRunChoice;
import io.runink.relational.SinkOptions.Mode;
import io.runink.relational.TableUri;
import io.runink.relational.commit.Deletions;
import io.runink.relational.commit.DryRun;
import io.runink.relational.commit.DryRun.Scope;
import io.runink.relational.commit.Load;
import io.runink.relational.table.TableOptions;
import io.runink.relational.table.TargetTable;
import io.runink.relational.table.TargetTable.Trait;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds what may make a MySQL or MariaDB table refuse rows that its staging table has accepted.
 * That table has the same checks and generated columns, but no triggers, foreign keys or old rows.
 */
record TargetRisks(DatasetUri target, Load load) {
    /** The columns of indexes, and whether one is unique in only a prefix or an expression. */
    private static final String INDEXES =
            "SELECT column_name, non_unique = 0 AND (sub_part IS NOT NULL OR column_name IS NULL)"
                    + " FROM information_schema.statistics"
                    + " WHERE table_schema = DATABASE() AND table_name = ?";

    /** Matches the expressions of checks, generated columns and indexes in SHOW CREATE TABLE. */
    private static final Pattern EXPRESSION =
            Pattern.compile("(?: CHECK | GENERATED ALWAYS AS |KEY .*[(,](?=\\())\\(.*");

    private static final Pattern PARTITIONING = Pattern.compile("(?s)PARTITION BY .*");
    private static final Pattern COUNTER = Pattern.compile("(?m)^\\) .*?AUTO_INCREMENT=(\\d+)");

    /**
     * The numbers for each row of a dry run and its commit. InnoDB reserves them in batches that
     * double, so a dry run consumes up to two for each row.
     */
    private static final int WITH_DRY_RUN = 3;

    private static final Map<String, Integer> BITS =
            Map.of("tinyint", 8, "smallint", 16, "mediumint", 24, "int", 32, "integer", 32);

    /**
     * Returns the dry run that the target needs.
     *
     * @param elsewhere the tables of the server that other transactions of the run write
     */
    DryRun dryRun(
            Connection connection,
            Deletions deletions,
            DryRunChoice choice,
            List<TableUri> elsewhere)
            throws SQLException {
        TriggerCode code = new TriggerCode(connection, target);
        List<String> triggers = code.read(events(deletions));
        rejectRenames(triggers);
        if (choice == DryRunChoice.NEVER) {
            return DryRun.of(target, Scope.NONE, choice, elsewhere);
        }
        Optional<String> column =
                load.plan().table().names().stream().filter(this::written).findFirst();
        if (triggers.isEmpty() && column.isPresent()) {
            code.probe(events(deletions), column.get());
        }
        Scope scope = code.scope();
        if (scope == Scope.NONE && (missesExpression(connection) || missesKey(connection))) {
            scope = Scope.TABLE;
        }
        DryRun need = DryRun.of(target, scope, choice, elsewhere);
        String remedy =
                "GRANT TRIGGER on the table and on those that its triggers write, give them the"
                        + " engine InnoDB, and let the user read the routines that are called";
        return code.irreversible() ? need.irreversible(remedy) : need;
    }

    /** Returns the events of the triggers that the commit can fire. */
    private Set<String> events(Deletions deletions) {
        TableOptions options = load.options();
        if (options.mode() == Mode.REPLACE) {
            return Set.of("INSERT", "DELETE");
        }
        if (options.deletesMissing() && deletions.missing() > 0) {
            return Set.of("INSERT", "UPDATE", "DELETE");
        }
        return options.keyed() ? Set.of("INSERT", "UPDATE") : Set.of("INSERT");
    }

    /** The server renames a column without changing the triggers that use it, which then fail. */
    private void rejectRenames(List<String> triggers) {
        List<String> bodies = triggers.stream().map(it -> it.replaceAll("[`\"]", "")).toList();
        for (String column : load.columns()) {
            String old = load.plan().schema().before(column);
            if (!old.equalsIgnoreCase(column)
                    && (mentions(bodies, "NEW." + old) || mentions(bodies, "OLD." + old))) {
                throw JdbcError.SCHEMA_CONFLICT.exception(
                        "a trigger of %s uses the column '%s', which the run would rename"
                                .formatted(target.place(), old),
                        "rename the column yourself, and create the trigger again");
            }
        }
    }

    /** In the staging table, the other columns have their defaults and not the stored values. */
    private boolean missesExpression(Connection connection) throws SQLException {
        TargetTable table = load.plan().table();
        List<String> others =
                table.names().stream()
                        .filter(it -> !written(it) && !table.has(it, Trait.COMPUTED))
                        .toList();
        if (others.isEmpty()) {
            return false;
        }
        String definition = definition(connection);
        List<String> expressions = new ArrayList<>(find(PARTITIONING, definition));
        if (load.options().keyed()) {
            expressions.addAll(find(EXPRESSION, definition));
        }
        // Flagging or closing a stored row evaluates all checks again.
        boolean retires = load.options().followsDeletes() && !load.options().deletesMissing();
        return (retires && definition.contains(" CHECK ("))
                || others.stream().anyMatch(it -> mentions(expressions, it));
    }

    private boolean missesKey(Connection connection) throws SQLException {
        List<List<String>> indexed = Connections.rows(connection, INDEXES, target.table());
        if (load.retained().isPresent()
                && (indexed.stream().anyMatch(it -> it.getLast().equals("1"))
                        || load.table().keys().stream()
                                .anyMatch(it -> !it.columns().isEmpty() && load.misses(it)))) {
            return true;
        }
        for (Reference key : TableMetadata.of(connection, target).references(target.table())) {
            List<String> own =
                    key.columns().keySet().stream().map(load.plan().schema()::after).toList();
            if (load.missesReference(own)) {
                return true;
            }
        }
        // Only an indexed column can be referenced, and listing the keys scans the whole server.
        return indexed.stream().anyMatch(it -> updated(it.getFirst()))
                && ForeignKey.all(connection).stream()
                        .filter(it -> it.parent().is(target))
                        .anyMatch(it -> it.referenced().stream().anyMatch(this::updated));
    }

    private boolean written(String column) {
        return load.columns().contains(load.plan().schema().after(column));
    }

    private boolean updated(String column) {
        return load.options().keyed()
                && (written(column) || load.plan().table().has(column, Trait.COMPUTED))
                && !load.key().contains(load.plan().schema().after(column));
    }

    /**
     * Fails if an AUTO_INCREMENT column outside the contract cannot number the new rows.
     *
     * @return the need, with an obstacle if a dry run could take the commit's numbers
     */
    DryRun requireNumbers(Connection connection, long rows, DryRun needed) throws SQLException {
        for (String column : load.table().names().stream().filter(load::numbered).toList()) {
            String type = load.table().column(column).type().toLowerCase(Locale.ROOT);
            Integer bits = BITS.get(type.split(" ", 2)[0]);
            if (bits == null) {
                // A bigint has more numbers than a table can consume.
                continue;
            }
            BigInteger end = BigInteger.TWO.pow(type.contains("unsigned") ? bits : bits - 1);
            Matcher counter = COUNTER.matcher(definition(connection));
            // MySQL's counter stays at the highest value of the type once that is taken.
            String stored = "SELECT coalesce(max(" + target.name(column) + "), 0) FROM ";
            String last = Connections.value(connection, stored + target.qualified());
            BigInteger next =
                    new BigInteger(counter.find() ? counter.group(1) : "1")
                            .max(new BigInteger(last).add(BigInteger.ONE));
            long step = Connections.count(connection, "SELECT @@auto_increment_increment");
            long left = end.subtract(next).divide(BigInteger.valueOf(step)).longValue();
            // Counting the new rows takes a join, so the number of all rows is tried first.
            long inserted = left >= WITH_DRY_RUN * rows ? 0 : load.inserted(connection, rows);
            if (inserted == 0 || left >= WITH_DRY_RUN * inserted) {
                continue;
            }
            if (left < inserted) {
                throw target.errors().exhausted(column, widening(connection, column));
            }
            return needed.scarce(column, widening(connection, column), true);
        }
        return needed;
    }

    /** The server refuses to change the type of a column that a foreign key refers to. */
    private String widening(Connection connection, String column) throws SQLException {
        boolean unsigned = load.table().column(column).type().matches("(?i).*unsigned.*");
        String statement =
                new TableDefinition(target, load.plan().shape())
                        .retyping(connection, column, unsigned ? "bigint unsigned" : "bigint");
        String keys =
                ForeignKey.all(connection).stream()
                        .filter(it -> it.parent().is(target) && it.referenced().contains(column))
                        .map(it -> "the foreign key '%s' of '%s'".formatted(it.name(), it.child()))
                        .collect(Collectors.joining(" and "));
        return keys.isEmpty()
                ? statement
                : "drop %s, run %s, give the referring columns that type, and add the keys again"
                        .formatted(keys, statement);
    }

    private String definition(Connection connection) throws SQLException {
        String show = "SHOW CREATE TABLE " + target.qualified();
        return Connections.rows(connection, show).getFirst().get(1);
    }

    private static List<String> find(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(MatchResult::group).toList();
    }

    /** The quotes around a name depend on the session, so any occurrence as a word counts. */
    private static boolean mentions(List<String> texts, String name) {
        Pattern word = Pattern.compile("(?iu)(?<!\\w)" + Pattern.quote(name) + "(?!\\w)");
        return texts.stream().anyMatch(word.asPredicate());
    }
}
