package io.runink.connector.jdbc.write;

import io.runink.connector.jdbc.server.DatasetUri;
import io.runink.connector.jdbc.server.ServerFailures;
import io.runink.relational.Connections;
import io.runink.relational.FailureKind;
import io.runink.relational.commit.DryRun.Scope;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds what the triggers of a MySQL or MariaDB table may do, by following the tables that they
 * write and the routines that they call. What the user cannot see counts as irreversible.
 */
final class TriggerCode {
    private static final String TRIGGERS =
            "SELECT event_manipulation, action_statement FROM information_schema.triggers"
                    + " WHERE event_object_schema = ? AND event_object_table = ?";

    private static final String TRANSACTIONAL =
            "SELECT 1 FROM information_schema.tables JOIN information_schema.engines USING (engine)"
                    + " WHERE table_schema = ? AND table_name = ? AND transactions = 'YES'";

    private static final String ROUTINES =
            "SELECT routine_definition FROM information_schema.routines"
                    + " WHERE routine_schema = ? AND routine_name = ?";

    private static final String TABLE_CACHE = "Table_open_cache";

    /** In MySQL 9, a statement uses this cache if it writes a table that has any trigger. */
    private static final String TRIGGER_CACHE = "Table_open_cache_triggers";

    private static final Pattern SEQUENCE = Pattern.compile("(?i)\\b(next|last|set)val\\(");

    private static final Pattern TRIGGER_GRANT =
            Pattern.compile("GRANT (?:ALL PRIVILEGES|.*\\bTRIGGER\\b.*?) ON (.*?) TO ");

    /** Matches a quoted name, a string or a comment. */
    private static final Pattern TOKEN =
            Pattern.compile(
                    "(?s)`[^`]*+`|'(?:[^'\\\\]|\\\\.)*+'|\"(?:[^\"\\\\]|\\\\.)*+\""
                            + "|/\\*.*?\\*/|(?:--\\s|#)[^\\n]*+");

    /** A question mark replaces a string, which ANSI_QUOTES can make a name. */
    private static final String PART = "(`[^`]++`|[\\p{L}\\w$]++|\\?)";

    /** The groups are the optional database and the name. */
    private static final String NAME = "(?:" + PART + " ?\\. ?)?" + PART;

    private static final String MODIFIERS =
            "(?: ?(?:LOW_PRIORITY|HIGH_PRIORITY|DELAYED|IGNORE|INTO)\\b)*+ ?";

    private static final Pattern INSERTED =
            Pattern.compile("(?i)(?<![.`])\\b(?:INSERT|REPLACE)\\b" + MODIFIERS + NAME);

    /** Matches the list of tables in an update or a deletion. */
    private static final Pattern CHANGED =
            Pattern.compile(
                    "(?i)(?<![.`]|KEY |FOR )\\b(?:UPDATE|DELETE\\b.*?\\bFROM)\\b"
                            + "(.*?)(?:\\b(?:SET|WHERE|ORDER)\\b|;|$)");

    private static final Pattern LISTED =
            Pattern.compile("(?i)(?:^|,|(?:\\b|_)JOIN\\b|\\bUSING\\b)" + MODIFIERS + NAME);

    private static final Pattern PROCEDURE = Pattern.compile("(?i)(?<![.`])\\bCALL\\b ?" + NAME);
    private static final Pattern FUNCTION = Pattern.compile(NAME + " ?\\(");
    private static final Pattern TABLES = Pattern.compile("(?i)\\bFROM\\b");

    private record Name(String database, String name) {
        static Name of(MatchResult match, String database) {
            String given = match.group(1) == null ? database : match.group(1);
            return new Name(given.replace("`", ""), match.group(2).replace("`", ""));
        }
    }

    private final Connection connection;
    private final DatasetUri target;
    private final Set<Name> tables = new HashSet<>();
    private final Set<Name> routines = new HashSet<>();
    private boolean irreversible;
    private Scope scope = Scope.NONE;

    TriggerCode(Connection connection, DatasetUri target) {
        this.connection = connection;
        this.target = target;
    }

    /** Returns whether the code may have an effect that a rollback does not undo. */
    boolean irreversible() {
        return irreversible;
    }

    /** Returns what a dry run of the triggers depends on; {@code NONE} if none is known. */
    Scope scope() {
        return scope;
    }

    private void reach(Scope other) {
        scope = other.compareTo(scope) > 0 ? other : scope;
    }

    /** Examines the target's visible triggers for some events, and returns their statements. */
    List<String> read(Set<String> events) throws SQLException {
        List<String> bodies =
                Connections.rows(connection, TRIGGERS, target.database(), target.table()).stream()
                        .filter(it -> events.contains(it.getFirst()))
                        .map(List::getLast)
                        .toList();
        for (String body : bodies) {
            follow(body, target.database());
        }
        return bodies;
    }

    /**
     * Examines the triggers that the user cannot see. A statement opens all tables of its triggers
     * before it runs, so it has no lasting effect if it opens only the target.
     *
     * @param column a column that the user can update
     */
    void probe(Set<String> events, String column) throws SQLException {
        Name own = new Name(target.database(), target.table());
        if (seesTriggers(own)) {
            return;
        }
        // Foreign keys would open their tables too.
        String checks = Connections.value(connection, "SELECT @@foreign_key_checks + 0");
        Connections.run(connection, "SET foreign_key_checks = 0");
        try {
            long alone = openedTables("SELECT 1 FROM " + target.qualified());
            long triggered = uses(TRIGGER_CACHE);
            for (String event : events) {
                long others = openedTables(statement(event, column)) - alone;
                if (others > 0 && !event.equals("INSERT")) {
                    others -= cascades(event, own);
                }
                irreversible |= others > 0;
                if (others > 0 && onlyTriggersOpenTables(event)) {
                    reach(Scope.READS);
                }
            }
            reach(uses(TRIGGER_CACHE) > triggered ? Scope.TABLE : Scope.NONE);
        } catch (SQLException e) {
            // EXPLAIN can need privileges that the commit does not, as for a view.
            irreversible = true;
        }
        Connections.run(connection, "SET foreign_key_checks = " + checks);
    }

    /** MariaDB also opens sequences, and tables that a cascade reaches but the user cannot see. */
    private boolean onlyTriggersOpenTables(String event) throws SQLException {
        if (!Connections.value(connection, "SELECT version()").contains("MariaDB")) {
            return true;
        }
        String show = "SHOW CREATE TABLE " + target.qualified();
        return event.equals("INSERT")
                && !SEQUENCE.matcher(Connections.rows(connection, show).getFirst().get(1)).find();
    }

    /** MariaDB opens the tables that a foreign key changes, even if it checks no keys. */
    private int cascades(String event, Name parent) throws SQLException {
        String select =
                "SELECT DISTINCT constraint_schema, table_name"
                        + " FROM information_schema.referential_constraints"
                        + " WHERE version() LIKE '%MariaDB%' AND unique_constraint_schema = ?"
                        + " AND referenced_table_name = ? AND table_name <> referenced_table_name"
                        + (" AND " + event + "_rule NOT IN ('RESTRICT', 'NO ACTION')");
        return rows(select, parent).size();
    }

    private String statement(String event, String column) {
        String table = target.qualified();
        return switch (event) {
            case "INSERT" -> "INSERT INTO " + table + " () VALUES ()";
            case "UPDATE" -> "UPDATE %s SET %s = %2$s".formatted(table, target.name(column));
            default -> "DELETE FROM " + table;
        };
    }

    /** The first use of a table also opens tables of the catalog, so the second is counted. */
    private long openedTables(String statement) throws SQLException {
        Connections.run(connection, "EXPLAIN " + statement);
        long before = uses(TABLE_CACHE);
        Connections.run(connection, "EXPLAIN " + statement);
        return uses(TABLE_CACHE) - before;
    }

    /** Returns the session's hits and misses in a cache; 0 if the server has no such cache. */
    private long uses(String cache) throws SQLException {
        String show =
                "SHOW SESSION STATUS WHERE variable_name IN ('%s_hits', '%1$s_misses')"
                        .formatted(cache);
        return Connections.rows(connection, show).stream()
                .mapToLong(it -> Long.parseLong(it.getLast()))
                .sum();
    }

    /** Without the privilege TRIGGER, the catalog omits a table's triggers. */
    private boolean seesTriggers(Name table) throws SQLException {
        List<String> levels =
                List.of("*.*", table.database() + ".*", table.database() + "." + table.name());
        return Connections.rows(connection, "SHOW GRANTS").stream()
                .map(it -> TRIGGER_GRANT.matcher(it.getFirst()))
                .filter(Matcher::lookingAt)
                .anyMatch(it -> levels.contains(it.group(1).replaceAll("[`\"\\\\]", "")));
    }

    private void follow(String body, String database) throws SQLException {
        String code = TOKEN.matcher(body).replaceAll(TriggerCode::masked).replaceAll("\\s+", " ");
        // The catalog may omit a body, or the escapes in its strings.
        irreversible |= body.isEmpty() || code.contains("'");
        boolean reads = TABLES.matcher(code).find() || CHANGED.matcher(code).find();
        reach(reads || body.isEmpty() ? Scope.READS : Scope.TABLE);
        for (MatchResult table : find(INSERTED, code)) {
            followTable(Name.of(table, database));
        }
        for (MatchResult list : find(CHANGED, code)) {
            for (MatchResult table : find(LISTED, list.group(1))) {
                followTable(Name.of(table, database));
            }
        }
        for (MatchResult call : find(PROCEDURE, code)) {
            boolean visible = followRoutine(Name.of(call, database));
            irreversible |= !visible;
        }
        for (MatchResult call : find(FUNCTION, INSERTED.matcher(code).replaceAll(";"))) {
            if (!followRoutine(Name.of(call, database))) {
                irreversible |= forbidden(call.group());
            }
        }
    }

    private static String masked(MatchResult token) {
        return switch (token.group().charAt(0)) {
            case '`' -> "$0";
            case '\'', '"' -> "?";
            default -> " ";
        };
    }

    private void followTable(Name table) throws SQLException {
        if (!tables.add(table)) {
            return;
        }
        reach(Scope.WRITES);
        irreversible |= rows(TRANSACTIONAL, table).isEmpty() || !seesTriggers(table);
        for (List<String> trigger : rows(TRIGGERS, table)) {
            follow(trigger.getLast(), table.database());
        }
    }

    /** Returns whether the catalog shows a routine of this name. */
    private boolean followRoutine(Name routine) throws SQLException {
        List<List<String>> found = rows(ROUTINES, routine);
        if (routines.add(routine)) {
            for (List<String> definition : found) {
                follow(definition.getFirst(), routine.database());
            }
        }
        return !found.isEmpty();
    }

    /** Tells a stored function that the user cannot see from a keyword or a built-in function. */
    private boolean forbidden(String call) {
        try {
            Connections.run(connection, "SELECT " + call + ") FROM DUAL WHERE 1 = 0");
            return false;
        } catch (SQLException e) {
            return ServerFailures.failure(e, target.dialect()) == FailureKind.NO_RIGHT;
        }
    }

    private List<List<String>> rows(String select, Name object) throws SQLException {
        return Connections.rows(connection, select, object.database(), object.name());
    }

    private static List<MatchResult> find(Pattern pattern, String text) {
        return pattern.matcher(text).results().toList();
    }
}
