package io.runink.compliance.pipeline;

import io.runink.api.barn.BarnImage;
import io.runink.api.contract.Field;
import io.runink.api.dag.Node;
import io.runink.api.deploy.Deployment;
import io.runink.api.error.RuninkException;
import io.runink.api.herd.Herd;
import io.runink.api.run.Bindings;
import io.runink.api.run.RunRecord;
import io.runink.api.secret.SecretProvider;
import io.runink.dataset.ClaimedMask;
import io.runink.dataset.Content;
import io.runink.dataset.DatasetRecord;
import io.runink.dataset.DatasetRecords;
import io.runink.dataset.Form;
import io.runink.dataset.PipelineUse;
import io.runink.dataset.RunUse;
import io.runink.dataset.StoredInput;
import io.runink.dataset.WeakLayer;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.history.DatasetChangeLog;
import io.runink.servicekit.history.StoredDatasets;
import io.runink.spi.connector.ColumnNames;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares the masks of the rows that an output stores with those that its pipeline applies. */
public final class StoredMasks {
    private final DatasetChangeLog log;
    private final DatasetRecords records;
    private final @Nullable Supplier<SecretProvider> secrets;
    private final Map<String, Optional<PipelineUse>> pipelines = new HashMap<>();
    private final Map<String, List<PipelineUse>> deployed = new HashMap<>();

    /**
     * Reads the records.
     *
     * @param secrets null if replaced secrets do not matter
     */
    public StoredMasks(ServiceContext context, @Nullable Supplier<SecretProvider> secrets) {
        this.log = new DatasetChangeLog(context);
        this.records = StoredDatasets.read(context);
        this.secrets = secrets;
    }

    private Optional<PipelineUse> pipeline(PipelineRun by) {
        return pipelines.computeIfAbsent(by.run().run(), _ -> log.pipeline(by.run()));
    }

    private Optional<DatasetRecord> record(PipelineRun by, Node.Sink sink) {
        return pipeline(by).flatMap(it -> it.dataset(sink)).flatMap(it -> records.find(it.id()));
    }

    /**
     * Returns the rows of a sink's dataset that are less protected than those of a run, or than
     * those that a newer deployment of its scenario will write.
     */
    public List<WeakLayer> weak(PipelineRun by, Node.Sink sink) {
        DatasetRecord record = record(by, sink).orElse(null);
        if (record == null) {
            return List.of();
        }
        RunRecord run = by.run();
        UnaryOperator<String> fingerprints =
                name -> secrets == null ? "" : log.fingerprint(secrets.get(), run.herd(), name);
        List<Content> wanted = new ArrayList<>();
        wanted.add(
                new RunUse(pipeline(by).orElseThrow(), Bindings.of(run), records, fingerprints)
                        .content(sink));
        for (PipelineUse next : deployed.computeIfAbsent(run.run(), _ -> deployed(run))) {
            RunUse use = new RunUse(next, Bindings.of(run), records, fingerprints);
            next.dag()
                    .nodes(Node.Sink.class)
                    .filter(it ->
                            next.dataset(it)
                                    .filter(own -> own.id().equals(record.id()))
                                    .isPresent())
                    .forEach(it -> wanted.add(use.content(it)));
        }
        return wanted.stream()
                .flatMap(it -> WeakLayer.of(records, record, it).stream())
                .filter(it -> !WeakLayer.removed(record, it.layer()))
                .distinct()
                .toList();
    }

    /** Returns the deployed versions of a run's scenario that have another DAG. */
    private List<PipelineUse> deployed(RunRecord run) {
        ServiceContext context = log.context();
        BarnImage image = context.platformBarn().image();
        Herd herd = image.herds().get(run.herd());
        return herd == null
                ? List.of()
                : image.automation().deployments().values().stream()
                        .flatMap(it -> it.deployment().members().stream())
                        .filter(it ->
                                it.herd().equals(run.herd())
                                        && it.scenario().equals(run.scenario())
                                        && !it.dagDigest().equals(run.dagDigest()))
                        .flatMap(it -> bind(it, herd, run.partition()).stream())
                        .toList();
    }

    private Optional<PipelineUse> bind(Deployment it, Herd herd, String partition) {
        ServiceContext context = log.context();
        try {
            return DagStore.ifStored(context, it.dagDigest())
                    .map(dag ->
                            new PipelineUse(
                                    it.herd(),
                                    dag,
                                    Bindings.of(
                                                    herd,
                                                    dag,
                                                    it.parameters(),
                                                    it.inputs(),
                                                    it.outputs())
                                            .partitioned(partition),
                                    Path.of(it.workspace()),
                                    context.plugins()));
        } catch (RuninkException _) {
            // It lacks a value that each run supplies, so its datasets are not known yet.
            return Optional.empty();
        }
    }

    /** Returns the columns that a run masks, and that are unmasked in earlier rows. */
    public Stream<String> clear(PipelineRun by, Node.Sink sink) {
        return weak(by, sink).stream()
                .flatMap(it -> it.weaker().stream())
                .filter(it -> it.forms().contains(Form.CLEAR))
                .map(it -> name(by, sink, it));
    }

    /** Returns the name that the contract of a sink has for a stored column. */
    public static String name(PipelineRun by, Node.Sink sink, Content.Column column) {
        String folded = ColumnNames.fold(column.name());
        return by.contract(sink).fields().stream()
                .filter(it ->
                        ColumnNames.fold(it.name()).equals(folded)
                                || ColumnNames.fold(ColumnNames.sourceName(it)).equals(folded))
                .map(Field::name)
                .findFirst()
                .orElse(column.name());
    }

    /**
     * Corrects the masks of columns with the records. A pipeline does not know the masks that its
     * contracts omit, nor whether those that they claim were applied.
     */
    public List<PersonalColumn> recorded(List<PersonalColumn> columns) {
        Set<List<Object>> masked = new HashSet<>();
        columns.stream().filter(PersonalColumn::masked).forEach(it -> masked.add(place(it)));
        // If another version masks the column, the masked rows are those of that version.
        return columns.stream()
                .map(it -> it.masked() || masked.contains(place(it)) ? it : inherited(it))
                .map(this::doubted)
                .toList();
    }

    private static List<Object> place(PersonalColumn it) {
        RunRecord run = it.by().run();
        return List.of(run.herd(), run.scenario(), it.dataset(), it.column(), it.source());
    }

    /** Returns the sources or sinks that have a column. */
    private Stream<Node> ends(PersonalColumn column) {
        PipelineRun by = column.by();
        return by.ends()
                .filter(it -> it instanceof Node.Source == column.source())
                .filter(it -> by.contract(it).field(column.column()).isPresent())
                .filter(it -> by.dataset(log.context(), it).equals(column.dataset()));
    }

    private PersonalColumn inherited(PersonalColumn column) {
        List<Form> forms = new ArrayList<>();
        for (Node end : ends(column).toList()) {
            List<Form> own =
                    end instanceof Node.Sink sink
                            ? overwritten(column.by(), sink, column.column())
                                    ? written(column, sink)
                                    : List.of()
                            : read(column, (Node.Source) end);
            forms.addAll(own.isEmpty() ? List.of(Form.CLEAR) : own);
        }
        return forms.stream()
                .filter(_ -> !forms.contains(Form.CLEAR))
                .flatMap(it -> it.strongest().stream())
                .max(Comparator.comparing(Form.Mask::method))
                .map(it -> column.masked(it.method().text(), it.key(), unproven(forms)))
                .orElse(column);
    }

    /** Marks a masked column whose mask is only claimed. */
    public PersonalColumn doubted(PersonalColumn column) {
        return column.masked() && ends(column).anyMatch(it -> claimed(column, it))
                ? column.masked(column.rule(), column.key(), true)
                : column;
    }

    private boolean claimed(PersonalColumn column, Node end) {
        if (end instanceof Node.Sink sink) {
            return unproven(written(column, sink));
        }
        PipelineRun by = column.by();
        String uri = by.allPartitions(log.context(), end);
        return ClaimedMask.of(by.dag(), (Node.Source) end, uri, records, by.schemes(log.context()))
                .stream()
                .anyMatch(it -> it.column().equals(column.column()) && !it.confirmed());
    }

    private static boolean unproven(List<Form> forms) {
        return forms.stream()
                .anyMatch(it -> !it.equals(Form.CLEAR) && it.proven().equals(Form.CLEAR));
    }

    /** Returns the forms in which the rows of a column's own pipeline have it. */
    private List<Form> written(PersonalColumn column, Node.Sink sink) {
        return record(column.by(), sink).stream()
                .flatMap(it -> it.layers().stream().filter(own -> !WeakLayer.removed(it, own)))
                .filter(it -> it.pipeline().equals(column.by().run().scenario()))
                .flatMap(it -> forms(records.content(it.content()), column, sink))
                .toList();
    }

    /** Returns the forms in all partitions of a source; empty unless they are certain. */
    private List<Form> read(PersonalColumn column, Node.Source source) {
        PipelineUse pipeline = pipeline(column.by()).orElse(null);
        if (pipeline == null) {
            return List.of();
        }
        Bindings last = Bindings.of(column.by().run());
        List<StoredInput> inputs =
                Stream.of(last, last.partitioned(""))
                        .map(it -> new RunUse(pipeline, it, records, _ -> "").input(source))
                        .toList();
        return inputs.stream()
                        .allMatch(it -> it.certain() && it.written().kind() == Content.Kind.LISTED)
                ? forms(inputs.getLast().written(), column, source).toList()
                : List.of();
    }

    private static Stream<Form> forms(Content content, PersonalColumn column, Node end) {
        return column.by().contract(end).field(column.column()).stream()
                .flatMap(it -> Stream.of(ColumnNames.sourceName(it), it.name()))
                .flatMap(it -> content.column(it).stream())
                .flatMap(it -> it.forms().stream());
    }

    /** Omits the unmasked columns of earlier versions whose values were all masked since. */
    public List<PersonalColumn> remaining(List<PersonalColumn> columns) {
        return columns.stream()
                .filter(column ->
                        column.source()
                                || column.masked()
                                || column.by()
                                        .dag()
                                        .nodes(Node.Sink.class)
                                        .filter(it ->
                                                column.by()
                                                        .dataset(log.context(), it)
                                                        .equals(column.dataset()))
                                        .noneMatch(it ->
                                                overwritten(column.by(), it, column.column())))
                .toList();
    }

    /** Returns whether the records show that no clear value of a column remains in a dataset. */
    private boolean overwritten(PipelineRun by, Node.Sink sink, String column) {
        String stored = by.contract(sink).field(column).map(ColumnNames::sourceName).orElse(column);
        return record(by, sink)
                .filter(record ->
                        !record.layers().isEmpty()
                                && record.layers().stream()
                                        .filter(it -> !WeakLayer.removed(record, it))
                                        .map(it -> records.content(it.content()))
                                        .allMatch(it ->
                                                it.kind() == Content.Kind.LISTED
                                                        && masked(it, column)
                                                        && masked(it, stored)))
                .filter(record ->
                        record.layers().stream()
                                .map(it -> records.content(it.content()))
                                .anyMatch(it ->
                                        it.column(column).or(() -> it.column(stored)).isPresent()))
                .isPresent();
    }

    private static boolean masked(Content content, String column) {
        return content.column(column).filter(it -> it.forms().contains(Form.CLEAR)).isEmpty();
    }
}
