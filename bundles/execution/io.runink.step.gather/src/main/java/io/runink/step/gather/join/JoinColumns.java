package io.runink.step.gather.join;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.spi.step.StepContext;
import io.runink.step.gather.block.BlockLayout;
import io.runink.step.gather.rows.Columns;
import io.runink.step.gather.rows.JoinKeys;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * The columns that a join stores, and their indexes in its output. A column that both inputs have
 * comes from the first.
 *
 * @param alonePlaces the indexes of the key and the origin of an unmatched row of the second input
 */
record JoinColumns(
        JoinKeys keys,
        BlockLayout first,
        BlockLayout second,
        int[] firstPlaces,
        int[] secondPlaces,
        int[] alonePlaces) {

    static JoinColumns of(
            StepContext context, JoinKind kind, List<String> firstKey, List<String> secondKey) {
        Contract first = context.inputs().get(0);
        Contract second = context.inputs().get(1);
        Contract output = context.output();
        JoinKeys keys = JoinKeys.of(first, firstKey, second, secondKey);
        int[] firstPlaces = Columns.origins(first, output);
        int[] secondPlaces = Columns.none(second);
        int[] alonePlaces = Columns.origins(second, output);
        for (int i = 0; i < output.fields().size(); i++) {
            Field field = output.fields().get(i);
            boolean own = Columns.has(first, field.name());
            Contract from = own ? first : second;
            int place = Columns.place(from, field.name());
            Columns.require(field, from.fields().get(place).type());
            (own ? firstPlaces : secondPlaces)[place] = i;
            int key = firstKey.indexOf(field.name());
            if (own && key >= 0) {
                alonePlaces[Columns.place(second, secondKey.get(key))] = i;
            }
        }

        IntPredicate emitted =
                it -> secondPlaces[it] >= 0 || (kind == JoinKind.FULL && alonePlaces[it] >= 0);
        return new JoinColumns(
                keys,
                BlockLayout.of(first, it -> firstPlaces[it] >= 0, keys.first()),
                BlockLayout.of(second, emitted, keys.second()),
                firstPlaces,
                secondPlaces,
                alonePlaces);
    }
}
