package io.runink.relational;

import io.runink.spi.connector.ColumnNames;
import java.sql.Types;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A column of a table, view or query.
 *
 * @param type the driver's name for the type, such as {@code int4}; for a domain, its base type
 * @param kind the type as a constant of {@link Types}
 * @param precision the digits of a decimal, or the length of a string; 0 if it is unconstrained
 * @param scale the digits after the decimal point; for times, the fractional digits of a second
 * @param filled whether the column is known to be NOT NULL
 * @param contractType the narrowest contract type that represents all values, or else a string
 */
public record Column(
        String name,
        String type,
        int kind,
        int precision,
        int scale,
        boolean filled,
        ValueKind form,
        String contractType) {
    /**
     * Returns the column with this name. Failing that, it returns the only column whose name
     * differs in case, and then in case, spaces, hyphens and underscores, as sources do.
     */
    public static Optional<Column> named(String name, Collection<Column> columns) {
        String folded = ColumnNames.fold(name);
        return Stream.<Predicate<String>>of(
                        name::equals,
                        name::equalsIgnoreCase,
                        it -> ColumnNames.fold(it).equals(folded))
                .map(same -> columns.stream().filter(it -> same.test(it.name())).toList())
                .filter(it -> it.size() == 1)
                .map(List::getFirst)
                .findFirst();
    }

    /** Returns whether the column is an array or a composite type. */
    public boolean nested() {
        return kind == Types.ARRAY || kind == Types.STRUCT;
    }

    /** Returns the type for display. */
    public String described() {
        return form == ValueKind.DECIMAL && precision > 0
                ? type + "(" + precision + "," + scale + ")"
                : type;
    }
}
