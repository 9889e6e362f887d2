package io.runink.connector.parquet.write;

import io.runink.spi.connector.SinkWriter;
import org.apache.arrow.vector.types.FloatingPointPrecision;
import org.apache.arrow.vector.types.pojo.ArrowType;
import org.apache.arrow.vector.types.pojo.Field;
import org.apache.parquet.format.ConvertedType;
import org.apache.parquet.format.DateType;
import org.apache.parquet.format.DecimalType;
import org.apache.parquet.format.FieldRepetitionType;
import org.apache.parquet.format.IntType;
import org.apache.parquet.format.JsonType;
import org.apache.parquet.format.LogicalType;
import org.apache.parquet.format.MicroSeconds;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.StringType;
import org.apache.parquet.format.TimeType;
import org.apache.parquet.format.TimeUnit;
import org.apache.parquet.format.TimestampType;
import org.apache.parquet.format.Type;

/**
 * The Parquet schema of an Arrow column. Older readers support only converted types, so both
 * converted and logical types are written.
 *
 * @param type the physical type
 * @param element the schema element
 */
record ColumnSchema(Type type, SchemaElement element) {

    /** The highest precision that always fits in 64 bits. */
    private static final int NARROW_DIGITS_MAX = 18;

    private static final TimeUnit MICROS = TimeUnit.MICROS(new MicroSeconds());

    /** The Arrow metadata key for the field ID, by which table formats identify a column. */
    static final String FIELD_ID = "PARQUET:field_id";

    /**
     * The field ID that Iceberg reserves for {@code file_path} in a position delete file. PyIceberg
     * reads that column as a dictionary, which PyArrow cannot build from DELTA_LENGTH_BYTE_ARRAY.
     */
    private static final int DELETED_FILE_PATH = 2_147_483_546;

    static ColumnSchema of(Field field) {
        ColumnSchema column = typed(field);
        String id = field.getMetadata().get(FIELD_ID);
        if (id != null) {
            column.element.setField_id(Integer.parseInt(id));
        }
        return column;
    }

    private static ColumnSchema typed(Field field) {
        return switch (field.getType()) {
            case ArrowType.Utf8 text ->
                    SinkWriter.JSON.equals(field.getMetadata().get(SinkWriter.CONTENT))
                            ? json(field)
                            : text(field);
            case ArrowType.Binary binary -> plain(field, Type.BYTE_ARRAY);
            case ArrowType.Bool bool -> plain(field, Type.BOOLEAN);
            case ArrowType.Int whole -> whole(field, whole.getBitWidth());
            case ArrowType.FloatingPoint real ->
                    plain(
                            field,
                            real.getPrecision() == FloatingPointPrecision.SINGLE
                                    ? Type.FLOAT
                                    : Type.DOUBLE);
            case ArrowType.Decimal decimal -> decimal(field, decimal);
            case ArrowType.Date date -> {
                ColumnSchema column = plain(field, Type.INT32);
                column.element.setConverted_type(ConvertedType.DATE);
                column.element.setLogicalType(LogicalType.DATE(new DateType()));
                yield column;
            }
            case ArrowType.Time time -> {
                // Not adjusted to UTC. The converted type implies that it is, but the format still
                // requires it.
                ColumnSchema column = plain(field, Type.INT64);
                column.element.setConverted_type(ConvertedType.TIME_MICROS);
                column.element.setLogicalType(LogicalType.TIME(new TimeType(false, MICROS)));
                yield column;
            }
            case ArrowType.Timestamp instant -> {
                ColumnSchema column = plain(field, Type.INT64);
                column.element.setConverted_type(ConvertedType.TIMESTAMP_MICROS);
                column.element.setLogicalType(
                        LogicalType.TIMESTAMP(new TimestampType(true, MICROS)));
                yield column;
            }
            default -> throw new IllegalArgumentException("unsupported column type: " + field);
        };
    }

    private static ColumnSchema plain(Field field, Type type) {
        SchemaElement element = new SchemaElement(field.getName());
        element.setType(type);
        element.setRepetition_type(FieldRepetitionType.OPTIONAL);
        return new ColumnSchema(type, element);
    }

    private static ColumnSchema text(Field field) {
        ColumnSchema column = plain(field, Type.BYTE_ARRAY);
        column.element.setConverted_type(ConvertedType.UTF8);
        column.element.setLogicalType(LogicalType.STRING(new StringType()));
        return column;
    }

    private static ColumnSchema json(Field field) {
        ColumnSchema column = plain(field, Type.BYTE_ARRAY);
        column.element.setConverted_type(ConvertedType.JSON);
        column.element.setLogicalType(LogicalType.JSON(new JsonType()));
        return column;
    }

    private static ColumnSchema whole(Field field, int bits) {
        ColumnSchema column = plain(field, bits == Long.SIZE ? Type.INT64 : Type.INT32);
        column.element.setConverted_type(
                switch (bits) {
                    case Byte.SIZE -> ConvertedType.INT_8;
                    case Short.SIZE -> ConvertedType.INT_16;
                    case Integer.SIZE -> ConvertedType.INT_32;
                    default -> ConvertedType.INT_64;
                });
        column.element.setLogicalType(LogicalType.INTEGER(new IntType((byte) bits, true)));
        return column;
    }

    private static ColumnSchema decimal(Field field, ArrowType.Decimal decimal) {
        boolean narrow = decimal.getPrecision() <= NARROW_DIGITS_MAX;
        ColumnSchema column = plain(field, narrow ? Type.INT64 : Type.FIXED_LEN_BYTE_ARRAY);
        if (!narrow) {
            column.element.setType_length(WideDecimalEncoder.WIDTH);
        }
        column.element.setConverted_type(ConvertedType.DECIMAL);
        column.element.setScale(decimal.getScale());
        column.element.setPrecision(decimal.getPrecision());
        column.element.setLogicalType(
                LogicalType.DECIMAL(new DecimalType(decimal.getScale(), decimal.getPrecision())));
        return column;
    }

    /** Creates the encoder for the column's values. */
    ValueEncoder encoder() {
        return switch (type) {
            case BYTE_ARRAY -> new BinaryEncoder(element.getField_id() == DELETED_FILE_PATH);
            case FIXED_LEN_BYTE_ARRAY -> new WideDecimalEncoder();
            default -> new NumericEncoder(type);
        };
    }
}
