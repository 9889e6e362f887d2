package io.runink.relational.commit;

import io.runink.relational.TableUri;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Writes conditions on the staged row {@code s}, with names quoted for a table's database. */
public record Conditions(TableUri table) {

    /** Returns the condition that a row {@code t} has the values of {@code s} in its columns. */
    public String equal(List<String> theirs, List<String> own) {
        return IntStream.range(0, own.size())
                .mapToObj(
                        it -> "t." + table.name(theirs.get(it)) + " = s." + table.name(own.get(it)))
                .collect(Collectors.joining(" AND "));
    }

    /** Returns the condition that no column is NULL. Only then does a foreign key apply. */
    public String filled(List<String> own) {
        return own.stream()
                .map(it -> "s." + table.name(it) + " IS NOT NULL")
                .collect(Collectors.joining(" AND "));
    }

    /** Returns the condition that a table or subquery lacks the row to which {@code s} refers. */
    public String absent(String parents, List<String> theirs, List<String> own) {
        return "NOT EXISTS (SELECT 1 FROM %s t WHERE %s)".formatted(parents, equal(theirs, own));
    }

    /** Returns the condition that a row has the unique value of {@code s}, but not its key. */
    public String taken(String rows, List<String> unique, List<String> key) {
        String other = key.isEmpty() ? "" : " AND NOT (" + equal(key, key) + ")";
        return "EXISTS (SELECT 1 FROM %s t WHERE %s)"
                .formatted(rows, equal(unique, unique) + other);
    }
}
