package io.runink.connector.jdbc.write;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.runink.connector.jdbc.dialect.DialectFeature;
import io.runink.connector.jdbc.server.DatasetUri;
import io.runink.connector.jdbc.server.Encodings;
import io.runink.connector.jdbc.server.JsonNumbers;
import io.runink.relational.Column;
import io.runink.relational.ValueKind;
import io.runink.spi.contract.ValueText;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import org.apache.arrow.vector.BaseIntVector;
import org.apache.arrow.vector.BitVector;
import org.apache.arrow.vector.DecimalVector;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.Float4Vector;
import org.apache.arrow.vector.Float8Vector;
import org.apache.arrow.vector.TimeStampMicroTZVector;
import org.apache.arrow.vector.VarBinaryVector;
import org.apache.arrow.vector.VarCharVector;
import org.apache.arrow.vector.VectorSchemaRoot;

/** Sets the parameters of an INSERT to the values of a row. */
final class RowBinder {

    private final List<ColumnLimits> columns;
    private final Set<String> required;
    private final DatasetUri address;
    private final Encodings encodings;
    private final ValueText text = new ValueText();
    private long bytes;
    private int current;

    /**
     * Creates a binder.
     *
     * @param columns the table's columns, in parameter order
     * @param required the names of the columns that must not be NULL
     */
    RowBinder(
            List<ColumnLimits> columns,
            Set<String> required,
            DatasetUri address,
            Encodings encodings) {
        this.columns = columns;
        this.required = required;
        this.address = address;
        this.encodings = encodings;
    }

    /** Returns a binder for some of the columns, in the given order. */
    RowBinder only(List<String> names) {
        List<ColumnLimits> some =
                names.stream()
                        .flatMap(name ->
                                columns.stream().filter(it -> it.column().name().equals(name)))
                        .toList();
        return new RowBinder(some, required, address, encodings);
    }

    /** Returns the approximate number of bytes bound so far. */
    long bytes() {
        return bytes;
    }

    /** Returns the column that was bound last. */
    int column() {
        return current;
    }

    void bind(VectorSchemaRoot rows, int row, PreparedStatement insert)
            throws SQLException, UnstorableValueException {
        for (int i = 0; i < columns.size(); i++) {
            current = i;
            FieldVector values = rows.getVector(i);
            ColumnLimits limits = columns.get(i);
            Column column = limits.column();
            if (values.isNull(row)) {
                if (required.contains(column.name())) {
                    throw new UnstorableValueException("a value");
                }
                insert.setNull(i + 1, column.kind());
            } else if (values instanceof VarCharVector texts) {
                String value = text(texts.get(row), column);
                limits.check(value);
                if (limits.type().equals("json")
                        && !JsonNumbers.exact(insert.getConnection(), address.dialect(), value)) {
                    throw new UnstorableValueException("numbers that the type json stores exactly");
                }
                insert.setString(i + 1, value);
            } else if (limits.interpretsNumbers()) {
                String value = plain(values, row);
                limits.check(value);
                // As text, the year 0 would be 2000.
                insert.setString(
                        i + 1, value.equals("0") && limits.members().isEmpty() ? "0000" : value);
            } else if (column.form() == ValueKind.TEXT) {
                insert.setString(i + 1, plain(values, row));
            } else {
                bind(values, row, column, insert, i + 1);
            }
            bytes += 8;
        }
    }

    private void bind(
            FieldVector values, int row, Column column, PreparedStatement insert, int index)
            throws SQLException, UnstorableValueException {
        switch (values) {
            case VarBinaryVector binary -> insert.setBytes(index, bytes(binary.get(row), column));
            case BitVector bits -> insert.setInt(index, bits.get(row));
            case BaseIntVector numbers -> insert.setLong(index, numbers.getValueAsLong(row));
            case DecimalVector numbers -> insert.setBigDecimal(index, numbers.getObject(row));
            case Float4Vector numbers -> insert.setString(index, finite(numbers.get(row)));
            case Float8Vector numbers -> insert.setString(index, finite(numbers.get(row)));
            // Columns without a time zone store UTC.
            case TimeStampMicroTZVector _ ->
                    insert.setString(index, plain(values, row).replace('T', ' ').replace("Z", ""));
            default -> insert.setString(index, plain(values, row));
        }
    }

    private String plain(FieldVector values, int row) {
        text.load(values, row);
        return new String(text.bytes(), 0, text.length(), US_ASCII);
    }

    private String text(byte[] utf8, Column column) throws UnstorableValueException {
        bytes += utf8.length;
        if (column.form() == ValueKind.PADDED && utf8.length > 0 && utf8[utf8.length - 1] == ' ') {
            throw new UnstorableValueException("text without a blank at its end");
        }
        requireSome(utf8);
        String value = new String(utf8, UTF_8);
        if (!encodings.hold(value, column)) {
            throw new UnstorableValueException("letters that it has");
        }
        return value;
    }

    /** Rejects an empty value if the database would treat it as NULL. */
    private void requireSome(byte[] value) throws UnstorableValueException {
        if (value.length == 0 && address.dialect().has(DialectFeature.EMPTY_IS_NULL)) {
            throw new UnstorableValueException("one that is not empty");
        }
    }

    private byte[] bytes(byte[] value, Column column) throws UnstorableValueException {
        requireSome(value);
        bytes += value.length;
        if (column.form() == ValueKind.PADDED_BYTES && value.length != column.precision()) {
            throw new UnstorableValueException(column.precision() + " bytes");
        }
        return value;
    }

    /**
     * Formats a float as text, because drivers send -0.0 as an exact number without a sign. It uses
     * double precision: the shortest text of the largest float denotes a double outside the float
     * range.
     */
    private static String finite(double value) throws UnstorableValueException {
        if (!Double.isFinite(value)) {
            throw new UnstorableValueException("a finite number");
        }
        return Double.toString(value);
    }
}
