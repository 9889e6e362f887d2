package io.runink.api.dag;

import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Binds the query of an {@code sql} step to empty tables. Binding evaluates constant expressions in
 * native code, so the compiler receives the result instead of computing it.
 */
@ConsumerType
public interface QueryAnalyzer {

    /**
     * A query with its inputs.
     *
     * @param tables one table name per input, or none
     * @param inputs the columns of each input
     * @param wanted the columns of the declared output contract; empty if there is none
     */
    record Query(String sql, List<String> tables, List<List<Field>> inputs, List<Field> wanted) {

        public Query {
            tables = List.copyOf(tables);
            inputs = List.copyOf(inputs);
            wanted = List.copyOf(wanted);
        }
    }

    /**
     * A column of the result.
     *
     * @param sqlType the DuckDB type, for messages
     * @param type the contract type that it converts to; null if there is none
     */
    record Column(String name, String sqlType, @Nullable DataType type) {}

    /**
     * An error in a query.
     *
     * @param line the one-based line; 0 if it is unknown
     * @param column the one-based column; 0 if it is unknown
     */
    record Failure(String message, int line, int column) {}

    /**
     * The analysis of a query.
     *
     * @param misfits the differences between the result and the wanted columns
     * @param tables the zero-based input of each table name
     * @param syntaxTree the JSON of {@code json_serialize_sql}; empty if it is unavailable
     * @param plan the JSON of {@code json_serialize_plan}, unoptimized; empty if it is unavailable
     * @param error the reason why the query is invalid; null if it is valid
     */
    record Analysis(
            List<Column> columns,
            List<String> misfits,
            Map<String, Integer> tables,
            String syntaxTree,
            String plan,
            @Nullable Failure error) {

        public Analysis {
            columns = List.copyOf(columns);
            misfits = List.copyOf(misfits);
            tables = Map.copyOf(tables);
        }

        /** Returns the analysis of an invalid query. */
        public static Analysis invalid(Failure error) {
            return new Analysis(List.of(), List.of(), Map.of(), "", "", error);
        }
    }

    /** Analyzes a query; returns empty if the analysis cannot start or exceeds its limits. */
    Optional<Analysis> analyze(Query query);
}
