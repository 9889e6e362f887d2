package io.runink.lineage.index;

import io.runink.api.lineage.DataFlow.Origin;
import io.runink.api.lineage.DatasetName;
import io.runink.json.Json;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The lineage fields of a run's last event.
 *
 * @param eventType the event type, which is non-terminal for an unfinished run and null for a
 *     pipeline
 */
record FinalEvent(
        @Nullable String eventType,
        Instant eventTime,
        Job job,
        List<DatasetName> inputs,
        List<Output> outputs) {

    record Job(String namespace, String name) {}

    record Output(String namespace, String name, @Nullable Facets facets) {
        boolean reported() {
            Tags tags = facets == null ? null : facets.tags();
            return tags != null && tags.tags().contains(new Tag("reported"));
        }
    }

    record Tags(List<Tag> tags) {}

    record Tag(String key) {}

    record Facets(
            @Nullable ColumnLineage columnLineage,
            @Nullable Lineage lineage,
            @Nullable Change lifecycleStateChange,
            @Nullable Tags tags) {}

    record ColumnLineage(SortedMap<String, Column> fields) {}

    record Column(List<Input> inputFields) {}

    record Input(String namespace, String name, String field, List<Step> transformations) {}

    record Step(String description, boolean masking) {}

    /** The lineage facet, which events from earlier versions lack. */
    record Lineage(List<DatasetName> inputs) {}

    record Change(String lifecycleStateChange) {}

    static FinalEvent read(String line) {
        return Json.read(line.getBytes(StandardCharsets.UTF_8), FinalEvent.class);
    }

    /** Whether this is a terminal event. */
    boolean ended() {
        return eventType != null && List.of("COMPLETE", "FAIL", "ABORT").contains(eventType);
    }

    boolean completed() {
        return "COMPLETE".equals(eventType);
    }

    /** Returns the outputs that have changed. The parts of a task write outside the commit. */
    List<Made> published() {
        return completed()
                ? all()
                : outputs.stream().filter(Output::reported).map(this::made).toList();
    }

    /** Returns the outputs with their lineage, whether or not they were published. */
    List<Made> all() {
        return outputs.stream()
                .filter(it -> !DatasetName.standIn(it.name()))
                .map(this::made)
                .toList();
    }

    /**
     * An output with its lineage.
     *
     * @param from the input datasets
     * @param columns the origins of each column
     * @param replaces whether the previous contents were replaced; null if the event does not say
     */
    record Made(
            DatasetName to,
            List<DatasetName> from,
            SortedMap<String, List<Origin>> columns,
            @Nullable Boolean replaces) {}

    private Made made(Output output) {
        DatasetName to = new DatasetName(output.namespace(), output.name());
        Facets facets = output.facets();
        if (facets == null) {
            return new Made(to, inputs, new TreeMap<>(), null);
        }
        Lineage lineage = facets.lineage();
        List<DatasetName> from = lineage == null ? inputs : lineage.inputs();
        SortedMap<String, List<Origin>> columns = new TreeMap<>();
        ColumnLineage known = facets.columnLineage();
        if (known != null) {
            known.fields().forEach((name, column) -> columns.put(name, origins(column, from)));
        }
        return new Made(
                to, from, columns, lineage == null ? null : facets.lifecycleStateChange() != null);
    }

    private static List<Origin> origins(Column column, List<DatasetName> from) {
        List<Origin> origins = new ArrayList<>();
        for (Input input : column.inputFields()) {
            int place = from.indexOf(new DatasetName(input.namespace(), input.name()));
            if (place >= 0) {
                Step step = input.transformations().getFirst();
                origins.add(new Origin(place, input.field(), step.masking(), step.description()));
            }
        }
        return List.copyOf(origins);
    }
}
