package io.runink.compliance.proof;

import io.runink.dataset.Content;
import io.runink.dataset.DatasetId;
import io.runink.dataset.DatasetRecord;
import io.runink.dataset.DatasetWrite;
import io.runink.dataset.Layer;
import io.runink.dataset.Periods;
import io.runink.servicekit.history.StoredDatasets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * All rows were written after the erasure, and after each input had become clean. In inputs that
 * others write, their runs have suppressed the key.
 */
final class Rebuilt implements Evidence {

    private final Item item;
    private final String erasure;
    private final CleanSince since;

    private Rebuilt(Item item, String erasure, CleanSince since) {
        this.item = item;
        this.erasure = erasure;
        this.since = since;
    }

    static Optional<Rebuilt> of(Item item, CleanTimes times) {
        DatasetRecord record = item.record();
        Layer layer = item.layer();
        PersonalDatasets scope = times.findings().scope();
        if (record == null
                || layer == null
                || !record.id().herd().equals(times.erasure().herd())
                || !eligible(item, scope)
                || times.findings().doubted(record)
                || !times.findings().rows(record).isEmpty()) {
            return Optional.empty();
        }
        List<CleanSince> ready = times.inputs(record, layer).orElse(null);
        if (ready == null) {
            return Optional.empty();
        }
        // Rows without a layer may precede those of a task, or of a table that a reader marks.
        boolean recent =
                !layer.inputs().contains(record.id())
                        && !scope.byTask(layer)
                        && !scope.declaredPersonal(record)
                        && ready.stream().allMatch(it -> it.precedes(layer, layer.from()));
        return rewritten(record, layer, ready, times)
                .or(() ->
                        Optional.of(CleanSince.of(layer, layer.from(), layer.until()))
                                .filter(_ -> recent))
                .map(it -> new Rebuilt(item, times.erasure().id(), it));
    }

    /** Returns whether a rewrite can replace the rows of an item, and their inputs are known. */
    static boolean eligible(Item item, PersonalDatasets scope) {
        DatasetRecord record = item.record();
        Layer layer = item.layer();
        return record != null
                && layer != null
                && !item.archived()
                && !record.dataset().undeclared()
                && scope.content(layer).kind() != Content.Kind.REJECTED
                && (!PersonalDatasets.hasUnlistedInputs(layer)
                        || (scope.byTask(layer) && !Item.name(record).local()));
    }

    /** Returns when runs with clean inputs had replaced all partitions of a layer. */
    private static Optional<CleanSince> rewritten(
            DatasetRecord record, Layer layer, List<CleanSince> ready, CleanTimes times) {
        PersonalDatasets scope = times.findings().scope();
        Periods open = layer.periods();
        CleanSince done = null;
        for (StoredDatasets.Write write : times.writes(record)) {
            DatasetWrite rows = write.rows();
            if (!rows.inputs().stream()
                    .allMatch(it ->
                            layer.inputs().contains(it)
                                    || !(scope.isInput(it, record.id().herd(), rows.pipeline())
                                            || it.equals(DatasetId.any(it.herd()))))) {
                // Another version or pipeline has written rows from an input that was not examined.
                open = layer.periods();
                done = null;
            } else if (done == null
                    && write.completed()
                    && rows.rewrite() == DatasetWrite.Rewrite.ALL
                    && rows.pipeline().equals(layer.pipeline())
                    && (rows.scope().isEmpty() || rows.scope().equals(layer.scope()))
                    && !rows.inputs().contains(record.id())
                    && ready.stream().allMatch(it -> it.precedes(layer, write.from()))) {
                open = open.minus(rows.periods());
                done = open.none() ? CleanSince.of(layer, write.from(), write.until()) : null;
            }
        }
        return Optional.ofNullable(done);
    }

    CleanSince since() {
        return since;
    }

    @Override
    public Item item() {
        return item;
    }

    @Override
    public String detail() {
        return "'%s' has written all rows after erasure %s, from inputs without the person."
                .formatted(Objects.requireNonNull(item.layer()).pipeline(), erasure);
    }
}
