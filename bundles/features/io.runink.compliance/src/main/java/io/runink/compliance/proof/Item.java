package io.runink.compliance.proof;

import io.runink.api.error.PlainText;
import io.runink.api.lineage.DatasetName;
import io.runink.dataset.DatasetRecord;
import io.runink.dataset.Layer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One thing that needs evidence.
 *
 * @param place its name in reports and attestations. All layers of a dataset have the same
 * @param record null for a place that is no dataset, such as a node
 * @param layer null unless Runink has written the rows
 */
record Item(String place, @Nullable DatasetRecord record, @Nullable Layer layer) {

    static Item of(String place) {
        return new Item(place, null, null);
    }

    /** Returns an item for each layer, or one for the rows that others have written. */
    static List<Item> of(DatasetRecord record) {
        String place = place(record);
        List<Layer> layers = record.inAnyVersion().layers();
        return layers.isEmpty()
                ? List.of(new Item(place, record, null))
                : layers.stream().map(it -> new Item(place, record, it)).toList();
    }

    static String place(DatasetRecord record) {
        return record.dataset().undeclared()
                ? "task:" + record.id().herd() + "/" + record.layers().getLast().pipeline()
                : name(record).uri();
    }

    /** Returns the lineage name of a dataset, with an asterisk in place of its partition. */
    static DatasetName name(DatasetRecord record) {
        return DatasetName.of(PlainText.withAsterisks(record.uri()))
                .orElse(new DatasetName("", record.uri()));
    }

    /** Returns whether only the earlier versions of a table have the rows. */
    boolean archived() {
        return record != null && layer != null && layer.equals(record.replaced());
    }
}
