package io.runink.dataset;

import io.runink.dataset.DatasetChange.Cause;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The known rows, readers and changes of one dataset. Immutable.
 *
 * @param layers the rows that Runink has written, least recently written first; empty for a source
 * @param readers the sources and tasks whose runs have read it
 * @param changes its latest changes of each cause, oldest first
 * @param replaced the rows that only earlier versions of a table such as Iceberg still have; null
 *     for none
 */
public record DatasetRecord(
        Dataset dataset,
        List<Layer> layers,
        List<Reader> readers,
        List<DatasetChange> changes,
        @Nullable Layer replaced) {

    /** For each cause outside runs. Beyond this, the oldest changes are combined. */
    static final int CHANGES_MAX = 20;

    /**
     * A source or a task.
     *
     * @param contract the ID of its contract; empty for a task. A node has an entry for each
     *     contract that it has used, because only a later version can withdraw what a contract has
     *     declared
     * @param content the digest of the content that its contract declares; empty for a task
     * @param unread the digest of the content that its next changes may have, even if those rows
     *     have been overwritten since its last run; empty unless it reads changes
     */
    public record Reader(
            String pipeline, String node, String contract, String content, String unread) {

        /** Describes one that reads only the current rows. */
        public Reader(String pipeline, String node, String contract, String content) {
            this(pipeline, node, contract, content, "");
        }

        Reader withUnread(String digest) {
            return new Reader(pipeline, node, contract, content, digest);
        }

        boolean replaces(Reader other) {
            return pipeline.equals(other.pipeline)
                    && node.equals(other.node)
                    && contract.equals(other.contract);
        }
    }

    public DatasetRecord {
        layers = layers.stream().sorted(Comparator.comparing(Layer::until)).toList();
        readers = List.copyOf(readers);
        changes = changes.stream().sorted(Comparator.comparing(DatasetChange::until)).toList();
    }

    /** Creates the record of a dataset without earlier versions. */
    public DatasetRecord(
            Dataset dataset,
            List<Layer> layers,
            List<Reader> readers,
            List<DatasetChange> changes) {
        this(dataset, layers, readers, changes, null);
    }

    /** Returns the record of a dataset about which nothing is known. */
    public static DatasetRecord of(Dataset dataset) {
        return new DatasetRecord(dataset, List.of(), List.of(), List.of());
    }

    public DatasetId id() {
        return dataset.id();
    }

    public String uri() {
        return dataset.uri();
    }

    /** Returns the digests of all contents that it refers to. */
    public Stream<String> contents() {
        return Stream.concat(
                        inAnyVersion().layers.stream().map(Layer::content),
                        readers.stream().flatMap(it -> Stream.of(it.content(), it.unread())))
                .filter(it -> !it.isEmpty());
    }

    /** Returns the layers that have rows in some periods. */
    public List<Layer> layers(Periods periods) {
        return layers.stream().filter(it -> it.periods().overlaps(periods)).toList();
    }

    /** Returns the latest change of one cause that concerns some periods. */
    public Optional<DatasetChange> latest(Cause cause, Periods periods) {
        return changes.reversed().stream()
                .filter(it -> it.cause() == cause && it.periods().overlaps(periods))
                .findFirst();
    }

    /** Returns a copy without the layers and changes that began at a time or later. */
    public DatasetRecord before(Instant time) {
        return new DatasetRecord(
                dataset,
                layers.stream().filter(it -> it.from().isBefore(time)).toList(),
                readers,
                changes.stream().filter(it -> it.from().isBefore(time)).toList(),
                replaced);
    }

    DatasetRecord withLayers(List<Layer> others) {
        return new DatasetRecord(dataset, others, readers, changes, replaced);
    }

    DatasetRecord withReaders(List<Reader> others) {
        return new DatasetRecord(dataset, layers, others, changes, replaced);
    }

    DatasetRecord withReplaced(Layer all) {
        return new DatasetRecord(dataset, layers, readers, changes, all);
    }

    /** Returns the record as a source sees it that reads an earlier version of the table. */
    public DatasetRecord inAnyVersion() {
        return withLayers(Stream.concat(layers.stream(), Stream.ofNullable(replaced)).toList());
    }

    /** Returns the content of a layer, after later writes have renamed its columns. */
    public Content renamed(DatasetRecords records, Layer layer) {
        Content content = records.content(layer.content());
        for (Layer it : layers) {
            content = content.renamed(records.content(it.content()).was());
        }
        return content;
    }

    /** Returns a copy with a reader, which replaces an earlier version of it. */
    DatasetRecord with(Reader reader) {
        if (readers.contains(reader)) {
            return this;
        }
        List<Reader> all = new ArrayList<>(readers);
        all.removeIf(reader::replaces);
        all.add(reader);
        return withReaders(all);
    }

    /** Returns a copy with a change. One that is reported before and after its effect is merged. */
    public DatasetRecord with(DatasetChange change) {
        List<DatasetChange> same = new ArrayList<>();
        List<DatasetChange> others = new ArrayList<>();
        DatasetChange added = change;
        for (DatasetChange it : changes) {
            // An erasure that has found nothing must not move the time of one that has.
            if (it.cause() != change.cause() || it.periods().none() != change.periods().none()) {
                others.add(it);
            } else if (it.reference().equals(change.reference())
                    && it.periods().equals(change.periods())) {
                added = added.including(it);
            } else {
                same.add(it);
            }
        }
        same.add(added);
        same.sort(Comparator.comparing(DatasetChange::until));
        if (change.cause().inHistory()) {
            DatasetChange latest =
                    same.reversed().stream()
                            .filter(it -> it.owner().equals(change.owner()))
                            .findFirst()
                            .orElseThrow();
            same.removeIf(it -> it.owner().equals(latest.owner()) && !it.equals(latest));
            if (same.size() > CHANGES_MAX) {
                same.removeFirst();
            }
        } else if (same.size() > CHANGES_MAX) {
            combineTwo(same);
        }
        others.addAll(same);
        return new DatasetRecord(dataset, layers, readers, others, replaced);
    }

    /** Combines the oldest changes of one owner, or else the oldest of all. */
    private static void combineTwo(List<DatasetChange> all) {
        for (int later = 1; later < all.size(); later++) {
            for (int earlier = 0; earlier < later; earlier++) {
                if (all.get(earlier).owner().equals(all.get(later).owner())) {
                    all.set(later, all.get(later).including(all.get(earlier)));
                    all.remove(earlier);
                    return;
                }
            }
        }
        DatasetChange oldest = all.removeFirst();
        all.set(0, all.getFirst().including(oldest));
    }

    /** Returns when an owner last lost a change in some periods, unless it has reread since. */
    public Optional<Instant> lost(String owner, Periods periods) {
        return changes.reversed().stream()
                .filter(it -> it.owner().isEmpty() || it.owner().equals(owner))
                .filter(it ->
                        it.cause() == Cause.REREAD
                                || (it.cause() == Cause.LOST_CHANGE
                                        && it.periods().overlaps(periods)))
                // A reread can lose changes too, and then ends at the same time.
                .max(Comparator.comparing(DatasetChange::until).thenComparing(DatasetChange::cause))
                .filter(it -> it.cause() == Cause.LOST_CHANGE)
                .map(DatasetChange::until);
    }
}
