package io.runink.step.gather.rows;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.spi.step.StepRows;
import io.runink.spill.RowCodec;
import java.util.List;

/** Looks up the columns of contracts by name. */
public final class Columns {

    private Columns() {}

    /** Returns the index of a column in a contract. */
    public static int place(Contract contract, String name) {
        List<Field> fields = contract.fields();
        for (int i = 0; i < fields.size(); i++) {
            if (fields.get(i).name().equals(name)) {
                return i;
            }
        }
        throw new IllegalArgumentException("column '" + name + "' is not in the input");
    }

    /** Returns whether a contract has a column. */
    public static boolean has(Contract contract, String name) {
        return contract.field(name).isPresent();
    }

    /** Checks that an output column has the expected type. */
    public static void require(Field output, DataType type) {
        if (!output.type().equals(type)) {
            throw new IllegalArgumentException(
                    "column '"
                            + output.name()
                            + "' of the output is "
                            + output.type()
                            + ", expected "
                            + type);
        }
    }

    /**
     * Maps each input column, including the origin columns, to its output index or -1.
     *
     * @throws IllegalArgumentException if the output has a column that the input lacks
     */
    public static int[] passed(Contract input, Contract output) {
        int[] places = origins(input, output);
        for (int i = 0; i < output.fields().size(); i++) {
            Field field = output.fields().get(i);
            int place = place(input, field.name());
            require(field, input.fields().get(place).type());
            places[place] = i;
        }
        return places;
    }

    /** Returns a codec for the input columns that a mapping includes. */
    public static RowCodec codec(Contract input, int[] places) {
        return new RowCodec(StepRows.schema(input).getFields(), column -> places[column] >= 0);
    }

    /** Returns a mapping like {@link #passed} that includes only the origin columns. */
    public static int[] origins(Contract input, Contract output) {
        int[] places = none(input);
        int columns = input.fields().size();
        places[columns] = output.fields().size();
        places[columns + 1] = output.fields().size() + 1;
        return places;
    }

    /** Returns a mapping like {@link #passed} that includes no columns. */
    public static int[] none(Contract input) {
        int[] places = new int[input.fields().size() + 2];
        java.util.Arrays.fill(places, -1);
        return places;
    }
}
