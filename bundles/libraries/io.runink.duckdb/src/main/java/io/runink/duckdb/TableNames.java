package io.runink.duckdb;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The names by which a query refers to its inputs: {@code input1} and so on, the names that the
 * scenario specifies, and {@code input} for the first input unless that name is taken.
 */
public final class TableNames {

    private TableNames() {}

    /**
     * Returns the zero-based input of each table name. Like SQL, the map ignores case.
     *
     * @param names one name per input, or none
     * @throws IllegalArgumentException if the names are not distinct, or their number is wrong
     */
    public static Map<String, Integer> of(List<String> names, int inputs) {
        if (!names.isEmpty() && names.size() != inputs) {
            throw new IllegalArgumentException(
                    "parameter 'tables' has " + names.size() + " names for " + inputs + " inputs");
        }
        Map<String, Integer> tables = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (int i = 0; i < inputs; i++) {
            tables.put("input" + (i + 1), i);
        }
        for (int i = 0; i < names.size(); i++) {
            String name = names.get(i);
            Integer taken = tables.putIfAbsent(name, i);
            if (name.isBlank() || (taken != null && taken != i)) {
                throw new IllegalArgumentException(
                        "parameter 'tables' has '" + name + "', expected distinct names");
            }
        }
        tables.putIfAbsent("input", 0);
        return tables;
    }
}
