package io.runink.step.gather.rows;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.spill.KeyPart;
import java.util.ArrayList;
import java.util.List;

/**
 * The columns on which the rows of two inputs are matched.
 *
 * @param first the key parts of the first input
 * @param second the key parts of the second input, in the same order
 */
public record JoinKeys(List<KeyPart> first, List<KeyPart> second) {

    public JoinKeys {
        first = List.copyOf(first);
        second = List.copyOf(second);
    }

    /**
     * Resolves the key columns of both inputs.
     *
     * @throws IllegalArgumentException if a column is missing, or the keys differ in length or type
     */
    public static JoinKeys of(
            Contract first, List<String> columns, Contract second, List<String> others) {
        if (columns.size() != others.size()) {
            throw new IllegalArgumentException(
                    columns.size() + " columns are compared with " + others.size());
        }
        List<KeyPart> one = new ArrayList<>();
        List<KeyPart> other = new ArrayList<>();
        for (int i = 0; i < columns.size(); i++) {
            KeyPart part = new KeyPart(Columns.place(first, columns.get(i)));
            KeyPart counterpart = new KeyPart(Columns.place(second, others.get(i)));
            DataType type = first.fields().get(part.column()).type();
            DataType counter = second.fields().get(counterpart.column()).type();
            if (!type.equals(counter)) {
                throw new IllegalArgumentException(
                        "column '"
                                + columns.get(i)
                                + "' is "
                                + type
                                + ", but column '"
                                + others.get(i)
                                + "' of the second input is "
                                + counter
                                + "; the types must match");
            }
            one.add(part);
            other.add(counterpart);
        }
        return new JoinKeys(one, other);
    }
}
