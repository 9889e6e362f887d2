package io.runink.dataset;

import io.runink.api.dag.RemoteUri;
import io.runink.api.dag.TaskNode;
import io.runink.api.task.TaskPart;
import io.runink.dataset.Content.Column;
import io.runink.dataset.Content.Personal;
import io.runink.dataset.DatasetWrite.Rewrite;
import io.runink.support.Sha256;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The reads and writes of a task, by its declarations and its parts. Its outputs inherit the
 * columns of its inputs. Not thread-safe.
 */
public final class TaskUse {

    /** The task that every connector provides only for queries without an effect. */
    private static final String READ_ONLY = "wait";

    private final RunUse run;
    private final TaskNode task;
    private final List<TaskPart> parts;
    private final Map<DatasetId, TaskPart> builders = new HashMap<>();
    private final Map<String, StoredInput> inputs = new HashMap<>();
    private final Map<String, Content> contents = new HashMap<>();

    /** The parts whose contents are being computed, because a model can read itself. */
    private final Set<String> open = new HashSet<>();

    /**
     * Describes a task.
     *
     * @param task from {@link PipelineUse#dag}
     */
    public TaskUse(RunUse run, TaskNode task, List<TaskPart> parts) {
        this.run = run;
        this.task = task;
        this.parts = parts;
        parts.forEach(part -> output(part).ifPresent(it -> builders.put(it.id(), part)));
    }

    private Optional<Dataset> output(TaskPart part) {
        return part.written().flatMap(it -> run.pipeline().dataset(it.uri()));
    }

    /** Returns the datasets that it declares or reports as inputs. */
    public List<DatasetUpdate.Read> reads() {
        Stream<DatasetUpdate.Read> reported =
                parts.stream()
                        .filter(it -> it.written().isPresent())
                        .flatMap(it -> reads(it.inputs(), node(it)));
        return Stream.concat(reads(task.values(TaskNode.READS), task.node()), reported).toList();
    }

    private Stream<DatasetUpdate.Read> reads(List<String> uris, String node) {
        DatasetRecord.Reader reader = new DatasetRecord.Reader(scenario(), node, "", "");
        return uris.stream()
                .flatMap(it -> run.pipeline().dataset(it).stream())
                .map(it -> new DatasetUpdate.Read(it, reader));
    }

    /**
     * Returns its writes, without the {@link #undeclared} one.
     *
     * @param selected the parts to include
     * @param finished whether the task has succeeded
     */
    public List<DatasetWrite> writes(Predicate<TaskPart> selected, boolean finished) {
        List<DatasetWrite> all = new ArrayList<>();
        for (String uri : task.values(TaskNode.WRITES)) {
            run.pipeline()
                    .dataset(uri)
                    .filter(it -> !builders.containsKey(it.id()))
                    .ifPresent(it -> all.add(declared(uri, it, finished)));
        }
        parts.stream()
                .filter(selected)
                .forEach(part -> output(part).ifPresent(it -> all.add(reported(part, it))));
        return all;
    }

    /**
     * Returns what a task may have written if it neither declares nor reports any output. Once the
     * same code declares them, the write withdraws that.
     */
    public Optional<DatasetWrite> undeclared(boolean finished) {
        String herd = run.pipeline().herd();
        DatasetId id = DatasetId.undeclared(herd, scenario());
        boolean declares = !task.values(TaskNode.WRITES).isEmpty() || !parts.isEmpty();
        // The outputs of earlier partitions would have no layer.
        boolean withdraws =
                finished
                        && task.values(TaskNode.WRITES).stream().allMatch(it -> run.named(it).all())
                        && run.records().find(id).isPresent();
        if (task.name().equals(READ_ONLY) || (declares && !withdraws)) {
            return Optional.empty();
        }
        Content.Kind kind = declares ? Content.Kind.LISTED : Content.Kind.ASSUMED;
        return Optional.of(
                new DatasetWrite(
                        new Dataset(id, task.source().uri(), ""),
                        run.digest(new Content(kind, List.of(), List.of())),
                        Periods.ALL,
                        code(),
                        scenario(),
                        task.node(),
                        declares ? List.of() : reachable(herd),
                        declares ? Rewrite.ALL : Rewrite.NONE));
    }

    /** Identifies what the task does, regardless of what it declares. */
    private String code() {
        SortedMap<String, List<String>> options = new TreeMap<>(task.source().options());
        options.keySet().removeAll(List.of(TaskNode.READS, TaskNode.WRITES, TaskNode.IDEMPOTENT));
        return Sha256.hex(task.source().uri() + options);
    }

    private List<DatasetId> reachable(String herd) {
        String uri = task.source().uri();
        Optional<String> server = RemoteUri.parse(uri).map(RemoteUri::endpoint);
        List<String> read = new ArrayList<>(task.values(TaskNode.READS));
        if (server.isEmpty() && task.option(TaskNode.TARGET).isPresent()) {
            read.add(uri);
        }
        Stream<DatasetId> servers =
                Stream.concat(server.stream(), run.dag().authority(task.node()).hosts().stream())
                        .map(it -> DatasetId.server(herd, it));
        return Stream.concat(ids(read).stream(), servers).toList();
    }

    /** Returns whether a part of a task has written a layer. */
    public static boolean isPart(Layer layer) {
        return layer.node().contains("/");
    }

    /** Only a script can show that the task has removed the earlier rows. */
    private DatasetWrite declared(String uri, Dataset dataset, boolean finished) {
        return new DatasetWrite(
                dataset,
                run.digest(assumed(task.values(TaskNode.READS))),
                run.written(task.source(), uri),
                "",
                scenario(),
                task.node(),
                inputs(),
                !finished
                        ? Rewrite.NONE
                        : DeletingWrites.empties(task, uri) ? Rewrite.ALL : Rewrite.KEYS);
    }

    private DatasetWrite reported(TaskPart part, Dataset dataset) {
        boolean replaced = part.status().passed() && part.written().orElseThrow().replaced();
        return new DatasetWrite(
                dataset,
                run.digest(content(part)),
                Periods.ALL,
                "",
                scenario(),
                node(part),
                ids(part.inputs()),
                replaced ? Rewrite.ALL : Rewrite.NONE);
    }

    /** Returns its declared inputs. A task that declares none can read anything. */
    List<DatasetId> inputs() {
        List<String> declared = task.values(TaskNode.READS);
        return declared.isEmpty() ? List.of(DatasetId.any(run.pipeline().herd())) : ids(declared);
    }

    private List<DatasetId> ids(List<String> uris) {
        return uris.stream().flatMap(it -> stored(it).datasets().stream()).distinct().toList();
    }

    private String scenario() {
        return run.pipeline().dag().scenario();
    }

    private String node(TaskPart part) {
        return task.node() + "/" + part.name();
    }

    private StoredInput stored(String uri) {
        return inputs.computeIfAbsent(
                uri,
                _ ->
                        run.pipeline()
                                .dataset(uri)
                                .map(it ->
                                        StoredInput.of(
                                                it,
                                                run.named(uri),
                                                run.records(),
                                                run.pipeline().schemes()))
                                .orElse(StoredInput.NONE));
    }

    /** Returns the content of an input, after the part that builds it has done so. */
    private Content input(String uri) {
        TaskPart part =
                run.pipeline()
                        .dataset(uri)
                        .map(it -> builders.get(it.id()))
                        .filter(it -> !open.contains(it.id()))
                        .orElse(null);
        if (part == null) {
            return stored(uri).content();
        }
        return part.written().orElseThrow().replaced()
                ? content(part)
                : content(part).plus(stored(uri).content());
    }

    private Content content(TaskPart part) {
        Content known = contents.get(part.id());
        if (known == null) {
            open.add(part.id());
            Map<String, List<TaskPart.Origin>> columns = part.written().orElseThrow().columns();
            List<Column> listed = new ArrayList<>();
            columns.forEach((name, origins) -> listed.add(column(part, name, origins)));
            known =
                    listed.isEmpty()
                            ? assumed(part.inputs())
                            : new Content(Content.Kind.LISTED, listed, List.of());
            open.remove(part.id());
            contents.put(part.id(), known);
        }
        return known;
    }

    private Column column(TaskPart part, String name, List<TaskPart.Origin> origins) {
        List<Column> all = new ArrayList<>();
        boolean unknown = false;
        for (TaskPart.Origin origin : origins) {
            Content input = input(part.inputs().get(origin.input()));
            if (origin.column().equals(TaskPart.Origin.ANY)) {
                input.columns().forEach(it -> all.add(derived(name, it, false, Personal.POSSIBLE)));
                unknown |= input.kind() != Content.Kind.LISTED || input.columns().isEmpty();
            } else {
                Optional<Column> known = input.column(origin.column());
                known.ifPresent(it -> all.add(derived(name, it, origin.copied(), Personal.YES)));
                unknown |= known.isEmpty();
            }
        }
        Column clear = new Column(name, "", Personal.NO, false, "", List.of(Form.CLEAR), List.of());
        // Values that are mixed in weaken the protection, unless they are known not to be personal.
        Column column =
                all.stream()
                        .filter(Column::sensitive)
                        .reduce(Column::plus)
                        .or(() -> all.stream().reduce(Column::plus))
                        .orElse(clear);
        return unknown ? column.plus(clear) : column;
    }

    private Content assumed(List<String> uris) {
        Content none = new Content(Content.Kind.ASSUMED, List.of(), List.of());
        return new Content(
                Content.Kind.ASSUMED,
                uris.stream().map(this::input).reduce(none, Content::plus).columns().stream()
                        .filter(Column::sensitive)
                        .map(it -> derived(it.name(), it, true, Personal.POSSIBLE))
                        .toList(),
                List.of());
    }

    private static Column derived(String name, Column from, boolean copied, Personal limit) {
        return new Column(
                name,
                copied ? from.type() : "",
                Collections.min(List.of(from.personal(), limit)),
                copied && from.key(),
                from.required(),
                from.forms(),
                List.of());
    }
}
