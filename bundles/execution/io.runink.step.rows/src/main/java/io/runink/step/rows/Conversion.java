package io.runink.step.rows;

import io.runink.api.contract.DataType;
import io.runink.api.contract.DataType.Kind;
import io.runink.spi.contract.Lexemes;
import io.runink.spi.contract.TextColumn;
import io.runink.spi.contract.TypedColumns;
import io.runink.spi.contract.ValueText;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Optional;
import org.apache.arrow.vector.BigIntVector;
import org.apache.arrow.vector.DateDayVector;
import org.apache.arrow.vector.DecimalVector;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.Float4Vector;
import org.apache.arrow.vector.Float8Vector;
import org.apache.arrow.vector.IntVector;
import org.apache.arrow.vector.SmallIntVector;
import org.apache.arrow.vector.TinyIntVector;
import org.apache.arrow.vector.VarCharVector;

/**
 * Converts a column to another type. A value that the target type cannot represent becomes null,
 * which is how callers detect it. Strings are parsed as in contracts, and values are formatted as
 * in reports. Numeric conversions preserve the value, except that floating-point results are
 * rounded to the nearest. A float converts to the exact number that its shortest representation
 * denotes.
 */
@FunctionalInterface
interface Conversion {

    /**
     * Fills a new column with the converted values.
     *
     * @param into an empty column of the target type
     */
    void convert(FieldVector from, FieldVector into, int rows);

    /** Returns the conversion between two types, which must be castable. */
    static Conversion of(DataType from, DataType to) {
        if (to.kind() == Kind.STRING) {
            return Conversion::write;
        }
        if (from.kind() == Kind.STRING) {
            TextColumn text = new TextColumn();
            Lexemes lexemes = Lexemes.of(to);
            return (column, into, rows) -> {
                text.load((VarCharVector) column, rows);
                TypedColumns.cast(text, lexemes, into);
                text.release();
            };
        }
        return (column, into, rows) -> {
            ValueWriter writer = new ValueWriter(into, to);
            writer.allocate(rows);
            for (int row = 0; row < rows; row++) {
                if (!column.isNull(row)) {
                    int at = row;
                    value(column, row, to).ifPresent(it -> writer.set(at, it));
                }
            }
            into.setValueCount(rows);
        };
    }

    private static void write(FieldVector column, FieldVector into, int rows) {
        VarCharVector to = (VarCharVector) into;
        ValueText value = new ValueText();
        to.allocateNew(rows);
        for (int row = 0; row < rows; row++) {
            if (!column.isNull(row)) {
                value.load(column, row);
                to.setSafe(row, value.bytes(), 0, value.length());
            }
        }
        to.setValueCount(rows);
    }

    /** Returns a row's value in the Java class that the target type's writer accepts. */
    private static Optional<Object> value(FieldVector column, int row, DataType to) {
        return switch (column) {
            case TinyIntVector numbers -> Optional.of((long) numbers.get(row));
            case SmallIntVector numbers -> Optional.of((long) numbers.get(row));
            case IntVector numbers -> Optional.of((long) numbers.get(row));
            case BigIntVector numbers -> Optional.of(numbers.get(row));
            case DecimalVector numbers -> exact(numbers.getObject(row), to);
            case Float4Vector numbers -> {
                float value = numbers.get(row);
                yield real(value, Float.isFinite(value) ? Float.toString(value) : "", to);
            }
            case Float8Vector numbers -> {
                double value = numbers.get(row);
                yield real(value, Double.isFinite(value) ? Double.toString(value) : "", to);
            }
            case DateDayVector days ->
                    Optional.of(
                            LocalDate.ofEpochDay(days.get(row))
                                    .atStartOfDay()
                                    .toInstant(ZoneOffset.UTC));
            default ->
                    throw new IllegalArgumentException(
                            "not a numeric column: " + column.getField());
        };
    }

    private static Optional<Object> real(double value, String text, DataType to) {
        if (to.kind() == Kind.FLOAT32 || to.kind() == Kind.FLOAT64) {
            return Optional.of(value);
        }
        return text.isEmpty() ? Optional.empty() : exact(new BigDecimal(text), to);
    }

    private static Optional<Object> exact(BigDecimal value, DataType to) {
        return switch (to.kind()) {
            case DECIMAL -> Optional.of(value);
            case FLOAT32 -> Optional.of(value.floatValue());
            case FLOAT64 -> Optional.of(value.doubleValue());
            default -> whole(value);
        };
    }

    private static Optional<Object> whole(BigDecimal value) {
        try {
            return Optional.of(value.longValueExact());
        } catch (ArithmeticException e) {
            return Optional.empty();
        }
    }
}
