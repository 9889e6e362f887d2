package io.runink.duckdb;

import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.error.RuninkException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The description of a query, which DuckDB provides without running it. */
public final class QueryDescription {

    private static final long MEMORY_BYTES = 32L << 20;

    private final List<PreparedQuery.Column> columns;
    private final String syntaxTree;
    private final String plan;
    private final @Nullable Failure error;

    private QueryDescription(
            List<PreparedQuery.Column> columns,
            String syntaxTree,
            String plan,
            @Nullable Failure error) {
        this.columns = columns;
        this.syntaxTree = syntaxTree;
        this.plan = plan;
        this.error = error;
    }

    /**
     * A column of the result.
     *
     * @param sqlType the DuckDB type, for messages
     * @param type the contract type that it converts to, or null if there is none
     */
    public record Column(String name, String sqlType, @Nullable DataType type) {}

    /**
     * An error in a query.
     *
     * @param line the one-based line in the query, or 0 if DuckDB reports none
     * @param column the one-based column in that line, or 0 if it is unknown
     */
    public record Failure(String message, int line, int column) {}

    /** Describes a query over empty tables, given by name. */
    public static QueryDescription of(String sql, Map<String, List<Field>> tables) {
        try (DuckDatabase duck = DuckDatabase.open(MEMORY_BYTES)) {
            tables.forEach(duck::create);
            List<PreparedQuery.Column> columns;
            try (PreparedQuery selection = duck.select(sql)) {
                columns = selection.described();
            }
            return new QueryDescription(columns, duck.syntaxTree(sql), duck.plan(sql), null);
        } catch (RuninkException e) {
            if (!e.problems().getFirst().code().equals(DuckError.SQL.code())) {
                throw e;
            }
            String message = e.problems().getFirst().message();
            return new QueryDescription(
                    List.of(),
                    "",
                    "",
                    e.getCause() instanceof ErrorMessages.Position at
                            ? new Failure(message, at.line(), at.column())
                            : new Failure(message, 0, 0));
        }
    }

    /** Returns the columns of the result; none if the query is invalid. */
    public List<Column> columns() {
        return columns.stream()
                .map(it -> new Column(it.name(), it.type().toString(), it.type().contractType()))
                .toList();
    }

    /** Returns the JSON of {@code json_serialize_sql}; empty if the query is invalid. */
    public String syntaxTree() {
        return syntaxTree;
    }

    /** Returns the bound, unoptimized plan as JSON; empty if DuckDB cannot serialize it. */
    public String plan() {
        return plan;
    }

    /** Returns why the query is invalid, or null. */
    public @Nullable Failure error() {
        return error;
    }

    /**
     * Describes how the result differs from the given columns; see {@link PreparedQuery#misfits}.
     */
    public List<String> misfits(List<Field> wanted) {
        return PreparedQuery.misfits(columns, wanted);
    }

    /**
     * Returns the tables that the {@code sql} step provides; see {@link TableNames}.
     *
     * @param names one name per input, or none
     */
    public static Map<String, List<Field>> tables(List<String> names, List<List<Field>> inputs) {
        Map<String, List<Field>> tables = new LinkedHashMap<>();
        TableNames.of(names, inputs.size())
                .forEach((name, input) -> tables.put(name, inputs.get(input)));
        return tables;
    }
}
