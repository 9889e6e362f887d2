package io.runink.dataset;

import io.runink.api.barn.BarnImage;
import io.runink.json.Json;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The only definition of how events change dataset records. It edits a copy, from which {@link
 * #entries} returns what has changed. Not thread-safe.
 */
public final class RecordEditor {

    /** Beyond this, the oldest layers are merged, which keeps all forms of their columns. */
    static final int LAYERS_MAX = 16;

    /** Beyond this, the further datasets of a source or sink share a record. */
    static final int DATASETS_MAX = 1000;

    private static final String COUNT = "count/";

    private final DatasetRecords records;
    private final SortedMap<String, String> texts = new TreeMap<>();

    public RecordEditor(BarnImage image) {
        this.records = DatasetRecords.of(image);
    }

    /** Returns the records with the edits, including later ones. */
    public DatasetRecords records() {
        return records;
    }

    /** Returns the entries that the Barn must store. */
    public SortedMap<String, String> entries() {
        SortedMap<String, String> all = new TreeMap<>(texts);
        all.putAll(records.addedSecrets);
        records.edited.forEach((key, it) -> all.put(key, Json.text(it)));
        records.addedContents.forEach(
                (digest, it) -> all.put(DatasetRecords.CONTENT + digest, Json.text(it)));
        all.entrySet().removeIf(it -> records.text(it.getKey()).equals(Optional.of(it.getValue())));
        return all;
    }

    /** Notes that runs record their datasets from now on, unless they already do. */
    public void start(Instant now) {
        if (records.since().isEmpty()) {
            texts.put(DatasetRecords.SINCE, now.toString());
        }
    }

    /** Notes that no earlier run remains to be imported. */
    public void imported(Instant now) {
        if (!records.imported()) {
            texts.put(DatasetRecords.IMPORTED, now.toString());
        }
    }

    /** Notes that the records have the changes of all erasures. */
    public void erasuresImported() {
        texts.put(DatasetRecords.ERASURES, "true");
    }

    /** Stores a content, and returns its digest. */
    public String add(Content content) {
        String digest = content.digest();
        if (!records.has(digest)) {
            records.addedContents.put(digest, content);
        }
        return digest;
    }

    /** Records a reader. */
    public void read(DatasetUpdate.Read read) {
        DatasetRecord.Reader reader = read.reader();
        DatasetRecord record = record(read.dataset(), reader.pipeline(), reader.node());
        if (!record.readers().contains(reader) || shared(record)) {
            records.put(record.with(reader));
        }
    }

    /**
     * Adds the layer of a write whose rows may become visible.
     *
     * @param from when its run began to read
     */
    public void begin(DatasetWrite write, Instant from) {
        DatasetRecord record = record(write.dataset(), write.pipeline(), write.node());
        // Most runs repeat an earlier one, and then only their end is stored.
        if (!begun(write)) {
            records.put(with(record, List.of(write.layer(from, from))));
        }
        addToUnreadChanges(write);
    }

    /** A source of changes receives these rows even after a later run has overwritten them. */
    private void addToUnreadChanges(DatasetWrite write) {
        DatasetId id = write.dataset().id();
        List<DatasetRecord> all = new ArrayList<>(records.inOtherHerds(id));
        records.find(id).ifPresent(all::add);
        for (DatasetRecord record : all) {
            List<DatasetRecord.Reader> readers =
                    record.readers().stream().map(it -> receiving(it, write)).toList();
            if (!readers.equals(record.readers())) {
                records.put(record.withReaders(readers));
            }
        }
    }

    private DatasetRecord.Reader receiving(DatasetRecord.Reader reader, DatasetWrite write) {
        if (reader.unread().isEmpty()) {
            return reader;
        }
        Content unread = records.content(reader.unread());
        Content written = records.content(write.content());
        return written.weakerThan(unread).isEmpty()
                ? reader
                : reader.withUnread(add(unread.plus(written)));
    }

    private boolean begun(DatasetWrite write) {
        Layer layer = write.layer(Instant.MIN, Instant.MIN);
        return records.find(write.dataset().id()).stream()
                .flatMap(it -> it.layers().stream())
                .anyMatch(it -> covers(it, layer));
    }

    private static boolean covers(Layer known, Layer added) {
        return known.continuedBy(added)
                && added.periods().minus(known.periods()).none()
                && known.inputs().containsAll(added.inputs());
    }

    /**
     * Completes a write, and removes what it has overwritten.
     *
     * @param before the layers that were written until this time can have been overwritten
     */
    public void complete(DatasetWrite write, Instant from, Instant until, Instant before) {
        DatasetRecord record = record(write.dataset(), write.pipeline(), write.node());
        records.put(with(overwritten(record, write, before), List.of(write.layer(from, until))));
        addToUnreadChanges(write);
    }

    /**
     * Removes the layers of other herds from a file or table that a sink has replaced. A task's
     * declaration is not verified, so it must not change the records of another herd.
     */
    public void replaceInOtherHerds(DatasetWrite write) {
        if (write.rewrite() == DatasetWrite.Rewrite.ALL) {
            records.inOtherHerds(write.dataset().id())
                    .forEach(it -> records.put(overwritten(it, write, Instant.MAX)));
        }
    }

    private DatasetRecord overwritten(DatasetRecord record, DatasetWrite write, Instant before) {
        List<Layer> layers = new ArrayList<>();
        DatasetRecord result = record.withLayers(List.of());
        for (Layer it : record.layers()) {
            boolean reached =
                    !shared(record)
                            && !it.until().isAfter(before)
                            && (write.scope().isEmpty() || write.scope().equals(it.scope()));
            layers.addAll(reached ? remaining(it, write) : List.of(it));
            if (reached && write.versioned() && write.rewrite() != DatasetWrite.Rewrite.NONE) {
                result = archived(result, it);
            }
        }
        return with(result, layers);
    }

    private DatasetRecord archived(DatasetRecord record, Layer layer) {
        Layer earlier = record.replaced();
        return record.withReplaced(earlier == null ? layer : merged(earlier, layer));
    }

    private Layer merged(Layer older, Layer newer) {
        return older.plus(
                newer,
                add(records.content(newer.content()).plus(records.content(older.content()))));
    }

    private List<Layer> remaining(Layer layer, DatasetWrite write) {
        Layer untouched = layer.in(layer.periods().minus(write.periods()));
        Layer rewritten = layer.in(layer.periods().within(write.periods()));
        return switch (write.rewrite()) {
            case NONE -> List.of(layer);
            case KEYS ->
                    rereads(write, layer) && !layer.content().equals(write.content())
                            ? List.of(untouched, rewritten.asResidual(layer.content()))
                            : List.of(layer);
            case ROWS -> {
                Content rest =
                        records.content(layer.content()).without(records.content(write.content()));
                yield rest.columns().isEmpty() && rest.kind() == Content.Kind.LISTED
                        ? List.of(untouched)
                        : List.of(untouched, rewritten.asResidual(add(rest)));
            }
            case ALL -> List.of(untouched);
        };
    }

    /** The rows of another writer are not read again, unless a scenario was only renamed. */
    private static boolean rereads(DatasetWrite write, Layer layer) {
        return layer.pipeline().equals(write.pipeline())
                || (!layer.inputs().isEmpty() && write.inputs().containsAll(layer.inputs()));
    }

    /** Logs a change that a write has made. */
    public void change(DatasetWrite write, DatasetChange change) {
        records.put(record(write.dataset(), write.pipeline(), write.node()).with(change));
    }

    /** Logs that a run has read all rows again, unless the layers already show that. */
    public void reread(DatasetWrite write, Instant from, Instant until, String run, String owner) {
        if (write.periods().all() && write.rewrite() != DatasetWrite.Rewrite.ALL) {
            change(
                    write,
                    new DatasetChange(
                            DatasetChange.Cause.REREAD, Periods.NONE, from, until, run, owner));
        }
    }

    /** Logs a change outside runs. */
    public void change(Dataset dataset, DatasetChange change) {
        DatasetRecord record =
                records.find(dataset.id()).orElse(DatasetRecord.of(dataset)).with(change);
        records.put(
                change.cause() == DatasetChange.Cause.ACCEPTANCE ? withoutRemoved(record) : record);
    }

    /** Only the earlier versions of a table can still have the rows that a user has removed. */
    private DatasetRecord withoutRemoved(DatasetRecord record) {
        List<Layer> layers = new ArrayList<>();
        DatasetRecord result = record;
        for (Layer it : record.layers()) {
            if (WeakLayer.removed(record, it) && !shared(record)) {
                result = archived(result, it);
            } else {
                layers.add(it);
            }
        }
        return result.withLayers(layers);
    }

    /** Records the fingerprint of a secret, unless an earlier one is known. */
    public void secret(DatasetUpdate.Secret secret) {
        if (records.originalSecret(secret.herd(), secret.name()).isEmpty()) {
            records.addedSecrets.put(
                    DatasetRecords.secretKey(secret.herd(), secret.name()), secret.fingerprint());
        }
    }

    /** Adds what another record knows about earlier runs. */
    public void merge(DatasetRecord earlier) {
        DatasetRecord record =
                with(
                        records.find(earlier.id()).orElse(DatasetRecord.of(earlier.dataset())),
                        earlier.layers());
        for (DatasetRecord.Reader it : earlier.readers()) {
            record = record.readers().stream().anyMatch(it::replaces) ? record : record.with(it);
        }
        if (earlier.replaced() != null) {
            record = archived(record, earlier.replaced());
        }
        for (DatasetChange it : earlier.changes()) {
            record = record.with(it);
        }
        records.put(record);
    }

    private DatasetRecord with(DatasetRecord record, List<Layer> added) {
        List<Layer> layers = new ArrayList<>(record.layers());
        for (Layer layer : added) {
            if (!layer.periods().none()) {
                Optional<Layer> same = layers.stream().filter(layer::continuedBy).findFirst();
                same.ifPresent(layers::remove);
                layers.add(same.map(it -> it.plus(layer, layer.content())).orElse(layer));
            }
        }
        layers.sort(Comparator.comparing(Layer::until));
        while (layers.size() > LAYERS_MAX) {
            Layer oldest = layers.removeFirst();
            layers.set(0, merged(oldest, layers.getFirst()));
        }
        return record.withLayers(layers);
    }

    private static boolean shared(DatasetRecord record) {
        return record.id().name().startsWith(DatasetRecords.SHARED);
    }

    /** Returns the record of a node's dataset, which the caller must store if it is new. */
    private DatasetRecord record(Dataset dataset, String pipeline, String node) {
        DatasetRecord known = records.find(dataset.id()).orElse(null);
        if (known != null) {
            return known;
        }
        String owner = pipeline + "/" + node;
        String key = COUNT + dataset.id().herd() + "/" + owner;
        int count = Integer.parseInt(texts.getOrDefault(key, records.text(key).orElse("0")));
        if (count < DATASETS_MAX) {
            texts.put(key, String.valueOf(count + 1));
            return DatasetRecord.of(dataset);
        }
        DatasetId id = new DatasetId(dataset.id().herd(), DatasetRecords.SHARED + owner);
        DatasetRecord shared = records.find(id).orElse(DatasetRecord.of(dataset));
        return new DatasetRecord(
                new Dataset(id, matchingBoth(shared.uri(), dataset.uri()), ""),
                shared.layers(),
                shared.readers(),
                shared.changes());
    }

    private static String matchingBoth(String one, String other) {
        int common = Arrays.mismatch(one.toCharArray(), other.toCharArray());
        return common < 0 ? one : one.substring(0, common).replaceFirst("\\**$", "**");
    }
}
