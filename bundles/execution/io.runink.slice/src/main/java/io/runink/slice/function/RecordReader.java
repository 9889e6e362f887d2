package io.runink.slice.function;

import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.error.RuninkException;
import io.runink.slice.error.SliceError;
import io.runink.spi.contract.TextColumn;
import java.lang.invoke.MethodHandle;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.List;
import java.util.Objects;
import org.apache.arrow.memory.ArrowBuf;
import org.apache.arrow.vector.DecimalVector;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VarBinaryVector;
import org.apache.arrow.vector.VarCharVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.jspecify.annotations.Nullable;

/** Creates instances of a contract's record class from the rows of a batch. */
final class RecordReader {

    private final String step;
    private final MethodHandle constructor;

    /** In the order of the constructor's parameters. */
    private final List<Column> columns;

    /** A record component and the column that it is read from. */
    static final class Column {
        private final Field field;
        private final int index;
        private final boolean primitive;
        private final @Nullable NestedReader nested;
        private final ScalarReader scalar;
        private final TextColumn text = new TextColumn();
        private @Nullable FieldVector vector;

        /**
         * Creates the mapping.
         *
         * @param index the column's index
         * @param primitive whether the component requires a value
         * @param nested the reader for a nested type, otherwise null
         * @param scalar the reader for the column's text
         */
        Column(
                Field field,
                int index,
                boolean primitive,
                @Nullable NestedReader nested,
                ScalarReader scalar) {
            this.field = field;
            this.index = index;
            this.primitive = primitive;
            this.nested = nested;
            this.scalar = scalar;
        }
    }

    /**
     * Creates a reader.
     *
     * @param constructor a handle that accepts the record's components as an array
     * @param columns the columns, in component order
     */
    RecordReader(String step, MethodHandle constructor, List<Column> columns) {
        this.step = step;
        this.constructor = constructor;
        this.columns = List.copyOf(columns);
    }

    /** Prepares to read the rows of a batch. */
    void load(VectorSchemaRoot batch) {
        for (Column column : columns) {
            FieldVector vector = batch.getVector(column.index);
            column.vector = vector;
            if (vector instanceof VarCharVector strings) {
                column.text.load(strings, batch.getRowCount());
            }
        }
    }

    /** Frees the buffers that were enlarged for huge values. */
    void release() {
        for (Column column : columns) {
            column.text.release();
        }
    }

    /** Creates the record for a row. */
    Object read(int row, long line) {
        @Nullable Object[] values = new @Nullable Object[columns.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = value(columns.get(i), row, line);
        }
        try {
            return constructor.invokeExact(values);
        } catch (OutOfMemoryError e) {
            throw e;
        } catch (Throwable thrown) {
            throw threw(step, "the constructor of its input", line, thrown);
        }
    }

    private @Nullable Object value(Column column, int row, long line) {
        FieldVector vector = column.vector;
        if (vector == null || vector.isNull(row)) {
            if (column.primitive) {
                throw SliceError.VALUE_ABSENT.exception(
                        "step '"
                                + step
                                + "' reads column '"
                                + column.field.name()
                                + "' as a primitive, but it is null in the row at line "
                                + line,
                        "mark the column as required, or declare its record component with an"
                                + " object type");
            }
            return null;
        }
        DataType type = column.field.type();
        ArrowBuf data = vector.getDataBuffer();
        return switch (type.kind()) {
            case STRING -> string(column, row, line);
            case BOOLEAN -> (data.getByte(row >> 3) & (1 << (row & 7))) != 0;
            case INT8 -> data.getByte(row);
            case INT16 -> data.getShort(row * 2L);
            case INT32 -> data.getInt(row * 4L);
            case INT64 -> data.getLong(row * 8L);
            case FLOAT32 -> data.getFloat(row * 4L);
            case FLOAT64 -> data.getDouble(row * 8L);
            case DECIMAL ->
                    // The low 64 bits contain a decimal of up to 18 digits, including its sign.
                    type.precision() <= 18
                            ? BigDecimal.valueOf(data.getLong(row * 16L), type.scale())
                            : ((DecimalVector) vector).getObject(row);
            case DATE -> LocalDate.ofEpochDay(data.getInt(row * 4L));
            case TIME -> LocalTime.ofNanoOfDay(data.getLong(row * 8L) * 1000);
            case TIMESTAMP -> ScalarReader.instant(data.getLong(row * 8L));
            case BYTES -> ((VarBinaryVector) vector).get(row);
            case STRUCT, LIST, MAP -> nested(column, row, line);
        };
    }

    private static @Nullable Object nested(Column column, int row, long line) {
        NestedReader reader = Objects.requireNonNull(column.nested, "nested is null");
        TextColumn text = column.text;
        return reader.read(text.bytes(), text.start(row), text.length(row), line);
    }

    private Object string(Column column, int row, long line) {
        TextColumn text = column.text;
        Object value = column.scalar.read(text.bytes(), text.start(row), text.length(row));
        if (value == null) {
            throw SliceError.VALUE_ABSENT.exception(
                    "step '"
                            + step
                            + "' reads column '"
                            + column.field.name()
                            + "' as an enum, which has no constant for the row at line "
                            + line,
                    "add a rule to the contract that allows only the enum's constants");
        }
        return value;
    }

    /** Creates the error for an exception in user code. Names its class, never its message. */
    static RuninkException threw(String step, String what, long line, Throwable thrown) {
        return new RuninkException(
                SliceError.FUNCTION_THREW.problem(
                        "step '"
                                + step
                                + "': "
                                + what
                                + " threw '"
                                + thrown.getClass().getName()
                                + "' for the row at line "
                                + line,
                        "handle such rows in the code, or add a rule to the contract that rejects"
                                + " them"),
                thrown);
    }
}
