package io.runink.relational;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.spi.connector.SinkWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.apache.arrow.vector.types.FloatingPointPrecision;
import org.apache.arrow.vector.types.pojo.ArrowType;
import org.apache.arrow.vector.types.pojo.Schema;

/** The names of contract types, from which dialects derive SQL types. Nested ones are "json". */
public final class ContractTypes {

    /** The precision of the widest decimal in contracts. */
    private static final int DIGITS_MAX = 38;

    private ContractTypes() {}

    /** Returns the type for an exact number, which is a string if no decimal represents it. */
    public static String decimal(int precision, int scale) {
        return precision > 0 && precision <= DIGITS_MAX && scale >= 0 && scale <= precision
                ? "decimal(" + precision + "," + scale + ")"
                : "string";
    }

    public static String of(org.apache.arrow.vector.types.pojo.Field field) {
        boolean json = SinkWriter.JSON.equals(field.getMetadata().get(SinkWriter.CONTENT));
        return switch (field.getType()) {
            case ArrowType.Utf8 _ -> json ? "json" : "string";
            case ArrowType.Bool _ -> "boolean";
            case ArrowType.Int it -> "int" + it.getBitWidth();
            case ArrowType.FloatingPoint it ->
                    it.getPrecision() == FloatingPointPrecision.SINGLE ? "float32" : "float64";
            case ArrowType.Decimal it -> decimal(it.getPrecision(), it.getScale());
            case ArrowType.Date _ -> "date";
            case ArrowType.Time _ -> "time";
            case ArrowType.Timestamp _ -> "timestamp";
            case ArrowType.Binary _ -> "bytes";
            default -> throw new IllegalArgumentException("unsupported column type: " + field);
        };
    }

    /** Parses a name. All nested types are stored alike. */
    public static DataType parse(String type) {
        return type.equals("json")
                ? DataType.list(DataType.of(DataType.Kind.STRING))
                : DataType.parse(type);
    }

    /** Returns a contract for rows that have none, such as those of a dead-letter queue. */
    public static Contract infer(Schema rows, Function<String, DataType> types) {
        List<Field> fields = new ArrayList<>();
        for (var it : rows.getFields()) {
            fields.add(
                    new Field(it.getName(), it.getName(), types.apply(of(it)), false, null, null));
        }
        return new Contract("Rows", "rows", "1.0.0", "", "", fields, List.of(), null, null, null);
    }
}
