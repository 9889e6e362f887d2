package io.runink.compliance.proof;

import io.runink.api.access.Action;
import io.runink.api.dag.DatasetFiles;
import io.runink.api.dag.RemoteUri;
import io.runink.api.lineage.DatasetName;
import io.runink.api.scheme.Schemes;
import io.runink.compliance.pipeline.PartOutputs;
import io.runink.dataset.Content;
import io.runink.dataset.Dataset;
import io.runink.dataset.DatasetId;
import io.runink.dataset.DatasetRecord;
import io.runink.dataset.DatasetRecords;
import io.runink.dataset.Layer;
import io.runink.dataset.TaskUse;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.history.StoredDatasets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The datasets that may have personal data according to their records: those with a personal column
 * or a subject key, and all that derive from them. Not thread-safe.
 */
public final class PersonalDatasets {

    /**
     * A dataset to which a task may have copied personal data.
     *
     * @param name for a task that declares no outputs, that of the server on which it runs
     */
    public record TaskOutput(String herd, String pipeline, DatasetName name) {}

    private final DatasetRecords records;
    private final Predicate<String> herds;
    private final Schemes schemes;
    private final boolean alone;
    private final Set<DatasetId> otherKinds;
    private final Map<DatasetId, DatasetRecord> personal = new TreeMap<>();
    private final Map<List<Object>, List<DatasetRecord>> inputs = new HashMap<>();
    private final Map<String, Optional<String>> endpoints = new HashMap<>();

    /**
     * Follows the records of all herds.
     *
     * @param herd the one to report; empty for all that the caller may read
     * @param otherKinds the datasets that describe only other kinds of subject
     * @param suspect selects further datasets, in which a search has met personal data
     */
    PersonalDatasets(
            ServiceContext context,
            DatasetRecords records,
            String herd,
            Set<DatasetId> otherKinds,
            Predicate<DatasetRecord> suspect) {
        Map<String, Boolean> visible = new HashMap<>();
        this.records = records;
        this.herds =
                it ->
                        (herd.isEmpty() || it.equals(herd))
                                && visible.computeIfAbsent(
                                        it, _ -> context.may(Action.RUN_READ, it));
        this.schemes = context.plugins().schemes();
        this.alone = context.platformBarn().alone();
        this.otherKinds = otherKinds;
        List<DatasetRecord> open =
                Stream.concat(records.in(""), records.undeclared(""))
                        .filter(it -> !otherKinds.contains(it.id()))
                        .collect(Collectors.toCollection(ArrayList::new));
        Predicate<DatasetRecord> wanted = suspect.or(this::hasPersonalData);
        for (int known = -1; known != personal.size(); wanted = this::derives) {
            known = personal.size();
            open.stream().filter(wanted).forEach(it -> personal.put(it.id(), it));
            open.removeIf(it -> personal.containsKey(it.id()));
        }
    }

    /** Returns those of a herd, or of all herds that the caller may read if it is empty. */
    public static PersonalDatasets of(ServiceContext context, String herd) {
        return new PersonalDatasets(
                context, StoredDatasets.read(context), herd, Set.of(), _ -> false);
    }

    private boolean hasPersonalData(DatasetRecord record) {
        return !record.dataset().undeclared()
                && (declaredPersonal(record)
                        || record.inAnyVersion().layers().stream()
                                .anyMatch(it -> mayBePersonal(it) && !copiesOtherKinds(it)));
    }

    boolean mayBePersonal(Layer layer) {
        return content(layer).kind() == Content.Kind.UNKNOWN || sensitive(content(layer));
    }

    /** Returns whether the contract of a reader has a personal column or a subject key. */
    boolean declaredPersonal(DatasetRecord record) {
        return record.readers().stream()
                .anyMatch(
                        it -> !it.content().isEmpty() && sensitive(records.content(it.content())));
    }

    private static boolean sensitive(Content content) {
        return content.columns().stream().anyMatch(Content.Column::sensitive);
    }

    /** A task only inherits personal columns, so its other inputs decide whether it is included. */
    private boolean copiesOtherKinds(Layer layer) {
        return !otherKinds.isEmpty()
                && byTask(layer)
                && records
                        .withInputs(
                                layer.inputs().stream()
                                        .flatMap(it -> records.find(it).stream())
                                        .toList())
                        .stream()
                        .anyMatch(it -> otherKinds.contains(it.id()));
    }

    private boolean derives(DatasetRecord record) {
        return record.inAnyVersion().layers().stream()
                .anyMatch(it -> !knownInputs(record, it).isEmpty());
    }

    Content content(Layer layer) {
        return records.content(layer.content());
    }

    boolean byTask(Layer layer) {
        return content(layer).kind() == Content.Kind.ASSUMED || TaskUse.isPart(layer);
    }

    boolean contains(DatasetId dataset) {
        return personal.containsKey(dataset);
    }

    /** Returns whether a layer may derive from datasets that it does not list. */
    static boolean hasUnlistedInputs(Layer layer) {
        return layer.inputs().stream().anyMatch(it -> it.equals(DatasetId.any(it.herd())));
    }

    /** Returns the datasets with personal data from which a layer may derive. */
    List<DatasetRecord> inputs(DatasetRecord record, Layer layer) {
        return inputs.computeIfAbsent(List.of(record.id(), layer), _ -> knownInputs(record, layer));
    }

    private List<DatasetRecord> knownInputs(DatasetRecord record, Layer layer) {
        String herd = record.id().herd();
        Predicate<String> server = servers(record, layer).orElse(null);
        Stream<DatasetRecord> reachable =
                server == null
                        ? Stream.empty()
                        : personal.values().stream()
                                .filter(it ->
                                        !it.dataset().undeclared()
                                                && !it.id().name().equals(record.id().name()))
                                .filter(it ->
                                        it.id().herd().equals(herd) || herds.test(it.id().herd()))

                                // A part would have reported another part as its input.
                                .filter(it ->
                                        !TaskUse.isPart(layer)
                                                || !writtenOnlyBy(it, layer.pipeline()))
                                .filter(it -> server(it).filter(server).isPresent());
        // To its readers, the output of another herd is a source.
        Stream<DatasetRecord> listed =
                layer.inputs().stream()
                        .filter(it ->
                                it.herd().equals(herd) || !contains(new DatasetId(herd, it.name())))
                        .filter(it -> isInput(it, herd, layer.pipeline()))
                        .flatMap(it -> Stream.ofNullable(personal.get(it)));
        return Stream.concat(listed, reachable).distinct().toList();
    }

    /** A query overlaps all tables of its database, but only its own pipeline receives its rows. */
    boolean isInput(DatasetId dataset, String herd, String pipeline) {
        DatasetRecord record = personal.get(dataset);
        return record != null
                && (!record.dataset().part().equals(Dataset.QUERY)
                        || (dataset.herd().equals(herd)
                                && record.readers().stream()
                                        .anyMatch(it -> it.pipeline().equals(pipeline))));
    }

    private static boolean writtenOnlyBy(DatasetRecord record, String pipeline) {
        return !record.layers().isEmpty()
                && record.layers().stream().allMatch(it -> it.pipeline().equals(pipeline));
    }

    /** Selects the servers of which a task may have read any dataset; empty for none. */
    private Optional<Predicate<String>> servers(DatasetRecord record, Layer layer) {
        if (record.dataset().undeclared()) {
            return Optional.of(
                    it -> layer.inputs().contains(DatasetId.server(record.id().herd(), it)));
        }
        if (!hasUnlistedInputs(layer) && !(TaskUse.isPart(layer) && layer.inputs().isEmpty())) {
            return Optional.empty();
        }
        String own = server(record).orElse("");
        if (byTask(layer) && !own.isEmpty()) {
            return Optional.of(own::equals);
        }
        // Only a task without declared outputs records the servers that it can reach.
        String herd = record.id().herd();
        List<Layer> runs =
                records.find(DatasetId.undeclared(herd, layer.pipeline())).stream()
                        .flatMap(it -> it.layers().stream())
                        .toList();
        boolean known = !runs.isEmpty() && runs.stream().allMatch(this::byTask);
        return Optional.of(it ->
                !known
                        || runs.stream()
                                .anyMatch(
                                        run -> run.inputs().contains(DatasetId.server(herd, it))));
    }

    private Optional<String> server(DatasetRecord record) {
        return endpoints.computeIfAbsent(
                record.uri(), it -> RemoteUri.parse(it).map(RemoteUri::endpoint));
    }

    /** Returns whether a dataset consists of local files, of which none remains on any node. */
    boolean absent(DatasetRecord record) {
        DatasetName name = DatasetName.of(record.uri()).filter(DatasetName::local).orElse(null);
        if (name == null || !alone || record.dataset().undeclared()) {
            return false;
        }
        Path path = Path.of(name.name());
        return !Files.isRegularFile(path)
                && DatasetFiles.of(path).isEmpty()
                && DatasetFiles.of(path.resolve("**")).isEmpty();
    }

    /** Returns the datasets of the selected herds. */
    List<DatasetRecord> selected() {
        return personal.values().stream().filter(it -> herds.test(it.id().herd())).toList();
    }

    /** Returns the absolute URIs of the datasets. */
    public Set<String> uris() {
        return selected().stream()
                .filter(it -> !it.dataset().undeclared())
                .map(DatasetRecord::uri)
                .collect(Collectors.toSet());
    }

    /** Returns the names by which an attestation can refer to the datasets. */
    public Set<String> places() {
        return selected().stream().map(Item::place).collect(Collectors.toSet());
    }

    /** Returns the existing datasets that tasks have written. */
    public List<TaskOutput> ofTasks() {
        List<TaskOutput> all = new ArrayList<>();
        for (DatasetRecord record : selected()) {
            record.layers().stream()
                    .filter(it -> byTask(it) && !absent(record))
                    .filter(it -> mayBePersonal(it) || !inputs(record, it).isEmpty())
                    .forEach(it ->
                            all.add(
                                    new TaskOutput(
                                            record.id().herd(), it.pipeline(), Item.name(record))));
        }
        return all.stream().distinct().toList();
    }

    /**
     * Returns the outputs of tasks, known or not, with the reason why a scan of sinks omits them.
     */
    public Map<String, String> unscanned(PartOutputs parts) {
        Map<String, String> all = new TreeMap<>(personal.isEmpty() ? Map.of() : parts.gaps(uris()));
        ofTasks().forEach(it -> all.putIfAbsent(it.name().uri(), copiedBy(it.pipeline())));
        all.putAll(unrecorded(parts));
        return all;
    }

    /** Returns {@code HERD/PIPELINE} for each task whose parts may have read personal data. */
    public Set<String> partReaders(PartOutputs parts) {
        Set<String> found = parts.readers(uris());
        selected()
                .forEach(record ->
                        record.layers().stream()
                                .filter(it -> TaskUse.isPart(it) && !inputs(record, it).isEmpty())
                                .forEach(
                                        it -> found.add(record.id().herd() + "/" + it.pipeline())));
        return found;
    }

    /**
     * Returns the tables of parts that derive from these datasets and have no layer. The import
     * omits them if their DAG has expired.
     */
    Map<String, String> unrecorded(PartOutputs parts) {
        Map<String, String> all = new TreeMap<>();
        for (String uri : personal.isEmpty() ? Set.<String>of() : parts.derivedFrom(uris())) {
            PartOutputs.Table table = parts.table(uri);
            if (Dataset.of(table.herd(), uri, schemes)
                    .flatMap(it -> records.find(it.id()))
                    .filter(it -> !it.layers().isEmpty())
                    .isEmpty()) {
                all.put(table.name().uri(), copiedBy(table.pipeline()));
            }
        }
        return all;
    }

    static String copiedBy(String task) {
        return "the task of '" + task + "' may have copied personal data to it";
    }

    static String queriedBy(String pipeline) {
        return "the query of '" + pipeline + "' may have copied personal data to it";
    }
}
