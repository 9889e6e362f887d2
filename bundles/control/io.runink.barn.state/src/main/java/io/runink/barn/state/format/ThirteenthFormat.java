package io.runink.barn.state.format;

import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;

/**
 * Recognizes dataset records. An older leader ignores the datasets in a commit, and a newer one
 * does so too while the cluster has older nodes.
 */
public final class ThirteenthFormat {

    private ThirteenthFormat() {}

    public static boolean usedBy(BarnCommand command) {
        return command instanceof BarnCommand.RecordDatasets;
    }

    public static boolean usedBy(BarnRecord record) {
        return record instanceof BarnRecord.DatasetsPut;
    }

    public static boolean usedBy(BarnImage image) {
        return !image.governance().datasets().isEmpty();
    }
}
