package io.runink.dataset;

import io.runink.api.barn.BarnImage;
import io.runink.api.dag.Node;
import io.runink.api.flow.DatasetLabel;
import io.runink.api.lineage.DatasetOverlap;
import io.runink.api.scheme.Schemes;
import io.runink.json.Json;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * The dataset records of all herds at one revision. The Barn stores them as text, which is parsed
 * when needed. Callers must check what a user may see. Not thread-safe.
 */
public final class DatasetRecords {

    static final String RECORD = "dataset/";
    static final String CONTENT = "content/";
    static final String SINCE = "since";
    static final String IMPORTED = "imported";

    /** Present while the records have the changes of all erasures. A restore removes it. */
    public static final String ERASURES = "erasures";

    /** Begins the name of a record that stands for many datasets. */
    static final String SHARED = "*";

    /** An entry of the log has at most 2 MiB, and escaping can double the size of a record. */
    private static final int BATCH_BYTES = 256 * 1024;

    /** The options with which a source selects a version of a table. */
    private static final Set<String> VERSION_OPTIONS = Set.of("version", "snapshot", "at");

    private final SortedMap<String, String> stored;
    private final Set<String> herds;
    private final Map<String, DatasetRecord> parsed = new HashMap<>();
    private final Map<String, Content> contents = new HashMap<>();

    private final Map<Dataset, List<DatasetId>> overlaps = new HashMap<>();

    /** The records that an editor has added or changed. */
    final NavigableMap<String, DatasetRecord> edited = new TreeMap<>();

    final Map<String, Content> addedContents = new HashMap<>();
    final Map<String, String> addedSecrets = new HashMap<>();

    private DatasetRecords(SortedMap<String, String> stored, Set<String> herds) {
        this.stored = stored;
        this.herds = new HashSet<>(herds);
    }

    /** Returns the records in an image of the platform's Barn. Those of users have none. */
    public static DatasetRecords of(BarnImage image) {
        return new DatasetRecords(image.governance().datasets(), image.herds().keySet());
    }

    /** Returns whether both have the same entries. Unchanged ones are compared by identity. */
    boolean unchangedIn(DatasetRecords later) {
        return edited.isEmpty() && later.edited.isEmpty() && stored.equals(later.stored);
    }

    /** Returns whether they also cover the runs of earlier releases. */
    public boolean imported() {
        return stored.containsKey(IMPORTED);
    }

    /** Returns whether they also cover the erasures from before them, and from after a backup. */
    public boolean erasuresImported() {
        return stored.containsKey(ERASURES);
    }

    /** Returns whether a run recorded a layer before the records of its inputs were imported. */
    boolean duringImport(Layer layer) {
        return since().filter(layer.until()::isAfter).isPresent()
                && text(IMPORTED).map(Instant::parse).filter(layer.until()::isBefore).isPresent();
    }

    /** Returns a view in which only some herds have records. */
    public DatasetRecords only(Predicate<String> herd) {
        SortedMap<String, String> visible = new TreeMap<>(stored);
        herds.stream()
                .filter(herd.negate())
                .map(it -> RECORD + it + "/")
                .forEach(it -> visible.subMap(it, it + Character.MAX_VALUE).clear());
        DatasetRecords view = new DatasetRecords(visible, herds);
        view.addedContents.putAll(addedContents);
        edited.values().stream().filter(it -> herd.test(it.id().herd())).forEach(view::put);
        return view;
    }

    /** Returns since when runs record their datasets; empty if they do not yet. */
    public Optional<Instant> since() {
        return text(SINCE).map(Instant::parse);
    }

    /** Returns the fingerprint of a secret before its first recorded change; empty for none. */
    public String originalSecret(String herd, String name) {
        String key = secretKey(herd, name);
        return text(key).orElse(addedSecrets.getOrDefault(key, ""));
    }

    static String secretKey(String herd, String name) {
        return "secret/" + herd + "/" + name;
    }

    Optional<String> text(String key) {
        return Optional.ofNullable(stored.get(key));
    }

    static String key(DatasetId id) {
        return RECORD + id.herd() + "/" + id.name();
    }

    public Optional<DatasetRecord> find(DatasetId id) {
        return find(key(id));
    }

    private Optional<DatasetRecord> find(String key) {
        return Optional.ofNullable(edited.get(key))
                .or(() ->
                        text(key)
                                .map(it ->
                                        parsed.computeIfAbsent(
                                                key, _ -> parse(it, DatasetRecord.class))));
    }

    static <T> T parse(String text, Class<T> type) {
        return Json.read(text.getBytes(StandardCharsets.UTF_8), type);
    }

    /** Returns the records that other herds have of the same dataset. */
    List<DatasetRecord> inOtherHerds(DatasetId id) {
        return herds.stream()
                .filter(it -> !it.equals(id.herd()))
                .flatMap(it -> find(new DatasetId(it, id.name())).stream())
                .toList();
    }

    /** Returns the records, in all herds, whose names begin with a prefix. */
    Stream<DatasetRecord> below(String prefix) {
        return keys("").filter(it -> it.startsWith(prefix, it.indexOf('/', RECORD.length()) + 1))
                .flatMap(it -> find(it).stream());
    }

    /**
     * Splits items so that the records of each part fit into one entry of the Barn's log, which
     * stores every changed record in full.
     */
    public <T> List<List<T>> batches(List<T> items, Function<T, Dataset> dataset) {
        return split(
                items,
                it ->
                        2 * Json.bytes(it).length
                                + text(key(dataset.apply(it).id())).orElse("").length());
    }

    static <T> List<List<T>> split(List<T> items, ToIntFunction<T> size) {
        List<List<T>> all = new ArrayList<>();
        for (int first = 0, end = 0; first < items.size(); first = end) {
            for (int bytes = 0; end < items.size() && bytes < BATCH_BYTES; end++) {
                bytes += size.applyAsInt(items.get(end));
            }
            all.add(List.copyOf(items.subList(first, end)));
        }
        return all;
    }

    /** Returns the records of a herd, or of all herds if it is empty. */
    public Stream<DatasetRecord> in(String herd) {
        return keys(herd).flatMap(it -> find(it).stream());
    }

    /**
     * Like {@link #in}, for the {@link Dataset#undeclared} outputs, which all other lookups omit.
     */
    public Stream<DatasetRecord> undeclared(String herd) {
        return allKeys(herd).filter(DatasetRecords::isUndeclared).flatMap(it -> find(it).stream());
    }

    private static boolean isUndeclared(String key) {
        return key.startsWith(DatasetId.UNDECLARED, key.indexOf('/', RECORD.length()) + 1);
    }

    private Stream<String> keys(String herd) {
        return allKeys(herd).filter(it -> !isUndeclared(it));
    }

    private Stream<String> allKeys(String herd) {
        String first = herd.isEmpty() ? RECORD : RECORD + herd + "/";
        String end = first + Character.MAX_VALUE;
        return Stream.concat(
                stored.subMap(first, end).keySet().stream(),
                List.copyOf(edited.subMap(first, end).keySet()).stream()
                        .filter(it -> !stored.containsKey(it)));
    }

    /**
     * Returns the records, in all herds, that may share rows with a dataset. They can add
     * protection; only a record with the same name is certain to be that dataset.
     */
    public List<DatasetRecord> overlapping(Dataset dataset, Schemes schemes) {
        return overlaps.computeIfAbsent(dataset, _ -> search(dataset, schemes)).stream()
                .flatMap(it -> find(it).stream())
                .toList();
    }

    /** Returns the {@link #overlapping} records, with all versions if a source selects one. */
    public List<DatasetRecord> readBy(Node.Source source, Dataset dataset, Schemes schemes) {
        boolean earlier = !Collections.disjoint(source.options().keySet(), VERSION_OPTIONS);
        return overlapping(dataset, schemes).stream()
                .map(it -> earlier ? it.inAnyVersion() : it)
                .toList();
    }

    private List<DatasetId> search(Dataset dataset, Schemes schemes) {
        String name = dataset.id().name();
        return keys("").filter(
                        it -> similar(name, it.substring(it.indexOf('/', RECORD.length()) + 1)))
                .flatMap(it -> find(it).stream())
                .filter(it ->
                        it.id().name().equals(name)
                                || DatasetOverlap.possible(dataset.uri(), it.uri(), schemes))
                .map(DatasetRecord::id)
                .toList();
    }

    void put(DatasetRecord record) {
        herds.add(record.id().herd());
        DatasetRecord before = edited.put(key(record.id()), record);
        if (before == null || !before.uri().equals(record.uri())) {
            overlaps.clear();
        }
    }

    /** Excludes most pairs cheaply, because comparing URIs may list directories. */
    private static boolean similar(String one, String other) {
        int length = Math.min(literal(one), literal(other));
        return one.regionMatches(true, 0, other, 0, length)
                || (!one.startsWith("/") && table(one).equals(table(other)));
    }

    /** Returns the length of a name without its wildcards and its part. */
    private static int literal(String name) {
        int end = 0;
        while (end < name.length() && "*?[{#".indexOf(name.charAt(end)) < 0) {
            end++;
        }
        return end;
    }

    private static String table(String name) {
        String whole = name.substring(0, literal(name));
        return whole.substring(Math.max(whole.lastIndexOf('.'), whole.lastIndexOf('/')) + 1)
                .replace("\"", "")
                .toLowerCase(Locale.ROOT);
    }

    /** Returns some records, and all those from which their rows derive. */
    public List<DatasetRecord> withInputs(List<DatasetRecord> first) {
        List<DatasetRecord> found = new ArrayList<>(first);
        Set<DatasetId> seen = new HashSet<>(first.stream().map(DatasetRecord::id).toList());
        for (int i = 0; i < found.size(); i++) {
            found.get(i).layers().stream()
                    .flatMap(it -> it.inputs().stream())
                    .filter(seen::add)
                    .flatMap(it -> find(it).stream())
                    .forEach(found::add);
        }
        return found;
    }

    /** Returns whether a content is stored. */
    public boolean has(String digest) {
        return addedContents.containsKey(digest) || stored.containsKey(CONTENT + digest);
    }

    /** Returns the content with a digest, or else {@link Content#UNKNOWN}. */
    public Content content(String digest) {
        Content added = addedContents.get(digest);
        return added != null
                ? added
                : contents.computeIfAbsent(
                        digest,
                        _ ->
                                text(CONTENT + digest)
                                        .map(it -> parse(it, Content.class))
                                        .orElse(Content.UNKNOWN));
    }

    /**
     * Returns what the rows of some periods may contain, with the latest columns first. If Runink
     * has written none, that is what the contracts of their readers declare.
     */
    public Content content(DatasetRecord record, Periods periods) {
        List<Layer> layers = record.layers(periods);
        Stream<String> digests =
                layers.isEmpty()
                        ? declared(record)
                        : layers.reversed().stream().map(Layer::content);
        return digests.distinct().map(this::content).reduce(Content::plus).orElse(Content.UNKNOWN);
    }

    private static Stream<String> declared(DatasetRecord record) {
        return record.readers().reversed().stream()
                .map(DatasetRecord.Reader::content)
                .filter(it -> !it.isEmpty());
    }

    /** Returns the protection that the writers and readers of a dataset require of its columns. */
    public List<DatasetLabel> labels(DatasetRecord record) {
        return Stream.concat(record.layers().stream().map(Layer::content), declared(record))
                .distinct()
                .flatMap(it -> content(it).labels().stream())
                .distinct()
                .map(it -> it.at(record.dataset()))
                .toList();
    }
}
