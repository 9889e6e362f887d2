package io.runink.slice.batch;

import io.runink.api.contract.Contract;
import io.runink.spi.contract.TypedColumns;
import io.runink.spi.step.StepRows;
import java.util.ArrayList;
import java.util.List;
import org.apache.arrow.vector.types.pojo.Field;
import org.apache.arrow.vector.types.pojo.Schema;

/**
 * Schemas of batches with text columns: raw rows and rejected rows. Like the typed rows of {@link
 * StepRows}, they end with the two origin columns.
 */
public final class RowSchema {

    /** The columns of a rejected row, without the two origin columns. */
    public static final List<String> REJECTION = List.of("step", "record", "violations");

    private RowSchema() {}

    /** Returns the schema of a contract's raw rows, in which every column is text. */
    public static Schema text(Contract contract) {
        return text(contract.fields().stream().map(io.runink.api.contract.Field::name).toList());
    }

    /** Returns a schema with the given text columns and the origin columns. */
    public static Schema text(List<String> columns) {
        List<Field> fields = new ArrayList<>();
        columns.forEach(column -> fields.add(TypedColumns.textField(column)));
        return StepRows.withOrigin(fields);
    }
}
