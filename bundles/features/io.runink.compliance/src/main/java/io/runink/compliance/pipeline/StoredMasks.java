package io.runink.compliance.pipeline;

import io.runink.api.contract.Field;
import io.runink.api.dag.Node;
import io.runink.api.run.Bindings;
import io.runink.api.secret.SecretProvider;
import io.runink.dataset.Content;
import io.runink.dataset.DatasetRecord;
import io.runink.dataset.DatasetRecords;
import io.runink.dataset.Form;
import io.runink.dataset.PipelineUse;
import io.runink.dataset.RunUse;
import io.runink.dataset.WeakLayer;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.history.DatasetChangeLog;
import io.runink.servicekit.history.StoredDatasets;
import io.runink.spi.connector.ColumnNames;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares the masks of the rows that an output stores with those that its pipeline applies. */
public final class StoredMasks {
    private final DatasetChangeLog log;
    private final DatasetRecords records;
    private final @Nullable Supplier<SecretProvider> secrets;
    private final Map<String, Optional<PipelineUse>> pipelines = new HashMap<>();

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

    /** Returns the rows of a sink's dataset that are less protected than those of a run. */
    public List<WeakLayer> weak(PipelineRun by, Node.Sink sink) {
        DatasetRecord record = record(by, sink).orElse(null);
        if (record == null) {
            return List.of();
        }
        RunUse use =
                new RunUse(
                        pipeline(by).orElseThrow(),
                        Bindings.of(by.run()),
                        records,
                        name ->
                                secrets == null
                                        ? ""
                                        : log.fingerprint(secrets.get(), by.run().herd(), name));
        return WeakLayer.of(records, record, use.content(sink)).stream()
                .filter(it -> !WeakLayer.removed(record, it.layer()))
                .toList();
    }

    /** Returns the columns that a run masks, and that earlier rows have in clear. */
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
