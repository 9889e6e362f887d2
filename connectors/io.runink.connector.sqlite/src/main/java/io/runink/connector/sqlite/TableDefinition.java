package io.runink.connector.sqlite;

import io.runink.connector.sqlite.SqlTokens.Token;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The storage layout of rows, parsed from a CREATE TABLE statement.
 *
 * @param columns the stored columns, in order
 * @param computed the names of the virtual generated columns, which the file does not store
 * @param byId whether rows are stored by row ID
 * @param primaryKey the names of its columns, in lowercase
 * @param foreignKeys as the statement spells them
 */
record TableDefinition(
        List<Column> columns,
        List<String> computed,
        boolean byId,
        List<String> primaryKey,
        List<ForeignKey> foreignKeys) {

    /** The keywords that start a table constraint rather than a column. */
    private static final Set<String> CONSTRAINTS =
            Set.of("CONSTRAINT", "PRIMARY", "UNIQUE", "CHECK", "FOREIGN");

    /**
     * A column.
     *
     * @param type the words of its declared type, without a length; may be empty
     * @param id whether it is an alias of the row ID, which is stored outside the record
     * @param defaultValue the value in rows that predate the column, or null if it is not a literal
     */
    record Column(String name, String type, boolean id, @Nullable Value defaultValue) {}

    /**
     * A foreign key.
     *
     * @param referenced empty for the primary key of the table
     */
    record ForeignKey(List<String> columns, String table, List<String> referenced) {}

    static TableDefinition parse(String sql) {
        List<Token> tokens = SqlTokens.of(sql);
        List<List<Token>> parts = new ArrayList<>();
        List<Token> part = new ArrayList<>();
        int depth = 0;
        int end = 0;
        for (int i = 0; i < tokens.size() && end == 0; i++) {
            Token token = tokens.get(i);
            if (token.is("(") && depth++ == 0) {
                continue;
            }
            if (token.is(")") && --depth == 0) {
                end = i;
            }
            if ((depth == 1 && token.is(",")) || end > 0) {
                parts.add(part);
                part = new ArrayList<>();
            } else if (depth > 0) {
                part.add(token);
            }
        }
        boolean byId =
                tokens.subList(end, tokens.size()).stream().noneMatch(it -> it.is("WITHOUT"));
        String key = byId ? key(parts) : "";
        List<Column> columns =
                parts.stream()
                        .filter(it -> !it.isEmpty() && !constraint(it) && stored(it))
                        .map(it -> column(it, key))
                        .toList();
        List<String> computed =
                parts.stream()
                        .filter(it -> !it.isEmpty() && !constraint(it) && !stored(it))
                        .map(it -> it.getFirst().text())
                        .toList();
        return new TableDefinition(columns, computed, byId, primaryKey(parts), foreignKeys(parts));
    }

    private static List<ForeignKey> foreignKeys(List<List<Token>> parts) {
        List<ForeignKey> keys = new ArrayList<>();
        for (List<Token> part : parts) {
            // A column can have several, and table constraints need no commas between them.
            List<String> columns = part.stream().limit(1).map(Token::text).toList();
            for (int i = 0; i + 1 < part.size(); i++) {
                if (part.get(i).is("FOREIGN")) {
                    columns = names(part, i + 2);
                } else if (part.get(i).is("REFERENCES")) {
                    keys.add(new ForeignKey(columns, part.get(i + 1).text(), names(part, i + 2)));
                }
            }
        }
        return keys;
    }

    /** Returns the names in the parentheses that open at an index; none if there are none. */
    private static List<String> names(List<Token> part, int open) {
        List<String> names = new ArrayList<>();
        if (open < part.size() && part.get(open).is("(")) {
            // A collation or a direction can follow each name.
            for (int i = open + 1; i < part.size() && !part.get(i).is(")"); i++) {
                if (i == open + 1 || part.get(i - 1).is(",")) {
                    names.add(part.get(i).text());
                }
            }
        }
        return names;
    }

    private static List<String> primaryKey(List<List<Token>> parts) {
        List<String> names = new ArrayList<>();
        for (List<Token> part : parts) {
            int primary = index(part, "PRIMARY");
            if (primary >= 0 && !constraint(part)) {
                names.add(part.getFirst().text());
            } else if (primary >= 0) {
                names.addAll(names(part, primary + 2));
            }
        }
        return names.stream().map(it -> it.toLowerCase(Locale.ROOT)).toList();
    }

    private static boolean constraint(List<Token> part) {
        return CONSTRAINTS.stream().anyMatch(part.getFirst()::is);
    }

    /** Returns the row ID alias: the single INTEGER column that is the primary key. */
    private static String key(List<List<Token>> parts) {
        List<String> named = new ArrayList<>();
        for (List<Token> part : parts) {
            int primary = index(part, "PRIMARY");
            if (part.isEmpty() || primary < 0) {
                continue;
            }
            if (!constraint(part)) {
                boolean descending = primary + 2 < part.size() && part.get(primary + 2).is("DESC");
                return whole(part) && !descending ? part.getFirst().text() : "";
            }
            for (int i = primary + 3; i < part.size() && !part.get(i).is(")"); i++) {
                named.add(part.get(i).text());
            }
        }
        // For historical reasons, PRIMARY KEY (id DESC) is also an alias.
        boolean one = !named.isEmpty() && !named.contains(",");
        return parts.stream()
                .filter(it -> one && !it.isEmpty() && !constraint(it) && whole(it))
                .map(it -> it.getFirst().text())
                .filter(it -> it.equalsIgnoreCase(named.getFirst()))
                .findFirst()
                .orElse("");
    }

    /** Returns whether the declared type is exactly INTEGER. Synonyms do not count. */
    private static boolean whole(List<Token> part) {
        return part.size() > 1
                && part.get(1).text().equalsIgnoreCase("INTEGER")
                && (part.size() == 2 || begins(part.get(2)));
    }

    /** Returns whether a token starts a column constraint, and thus ends the type. */
    private static boolean begins(Token token) {
        return List.of(
                        "CONSTRAINT",
                        "PRIMARY",
                        "NOT",
                        "NULL",
                        "UNIQUE",
                        "CHECK",
                        "DEFAULT",
                        "COLLATE",
                        "REFERENCES",
                        "GENERATED",
                        "AS")
                .stream()
                .anyMatch(token::is);
    }

    /** Returns whether a column is stored. Virtual generated columns are computed when read. */
    private static boolean stored(List<Token> part) {
        int computed = index(part, "AS");
        return computed < 0 || index(part, "STORED") > computed;
    }

    private static Column column(List<Token> part, String key) {
        String name = part.getFirst().text();
        String type =
                part.stream()
                        .skip(1)
                        .takeWhile(it -> !begins(it) && !it.is("("))
                        .map(Token::text)
                        .collect(Collectors.joining(" "));
        return new Column(
                name, type, !key.isEmpty() && name.equalsIgnoreCase(key), defaultValue(part));
    }

    private static @Nullable Value defaultValue(List<Token> part) {
        for (int i = 1; i < part.size(); i++) {
            // SET DEFAULT is the action of a foreign key.
            if (part.get(i).is("DEFAULT") && !part.get(i - 1).is("SET")) {
                return DefaultValues.of(part.subList(i + 1, part.size())).orElse(null);
            }
        }
        return Value.NONE;
    }

    private static int index(List<Token> part, String word) {
        int depth = 0;
        for (int i = 1; i < part.size(); i++) {
            Token token = part.get(i);
            depth += token.is("(") ? 1 : token.is(")") ? -1 : 0;
            if (depth == 0 && token.is(word)) {
                return i;
            }
        }
        // The first token is a keyword only in a constraint; in a column it is the name.
        return !part.isEmpty() && constraint(part) && part.getFirst().is(word) ? 0 : -1;
    }
}
