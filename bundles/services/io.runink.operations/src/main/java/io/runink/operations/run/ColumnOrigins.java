package io.runink.operations.run;

import io.runink.api.lineage.DatasetName;
import io.runink.api.task.TaskPart;
import io.runink.json.Json;
import io.runink.service.provenance.ReceiptError;
import io.runink.service.run.RunService.ColumnOrigin;
import io.runink.service.run.RunService.OutputLineage;
import io.runink.servicekit.file.AtomicFile;
import io.runink.servicekit.history.ReportedParts;
import io.runink.support.home.FileKind;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Traces the output columns of a run to its source columns. The run's OpenLineage events describe
 * each step; this class collapses the steps in between.
 */
public final class ColumnOrigins {

    /** The properties of an event that are used. */
    private record Event(String eventType, Job job, List<Dataset> outputs) {}

    private record Job(String name) {}

    private record Dataset(String namespace, String name, @Nullable Facets facets) {

        Map<String, Column> columns() {
            ColumnLineage lineage = facets == null ? null : facets.columnLineage();
            return lineage == null ? Map.of() : lineage.fields();
        }
    }

    private record Facets(@Nullable ColumnLineage columnLineage) {}

    private record ColumnLineage(SortedMap<String, Column> fields) {}

    private record Column(List<Input> inputFields) {}

    private record Input(
            String namespace, String name, String field, List<Change> transformations) {}

    private record Change(String subtype, String description, boolean masking) {}

    private final String scenario;

    /** The output dataset of each node, by the name of its job. */
    private final Map<String, Dataset> nodes = new LinkedHashMap<>();

    private final Map<String, List<ColumnOrigin>> known = new HashMap<>();

    private ColumnOrigins(List<Event> events) {
        scenario = events.getFirst().job().name();
        for (Event event : events.subList(1, events.size())) {
            event.outputs().stream()
                    .filter(it -> !it.columns().isEmpty())
                    .findFirst()
                    .ifPresent(it -> nodes.put(event.job().name(), it));
        }
    }

    /** Reads the lineage that the home stores for a run. */
    public static List<OutputLineage> of(Path home, String run) {
        Path file = FileKind.LINEAGE.in(home).resolve(run + ".jsonl");
        try (Stream<String> lines = Files.lines(file, StandardCharsets.UTF_8)) {
            List<Event> events =
                    lines.filter(it -> it.contains("\"eventType\":\"START\""))
                            .map(it -> Json.read(it.getBytes(StandardCharsets.UTF_8), Event.class))
                            .toList();
            List<OutputLineage> outputs =
                    events.isEmpty() ? new ArrayList<>() : new ColumnOrigins(events).outputs();
            for (TaskPart part : ReportedParts.in(FileKind.LINEAGE.in(home), run)) {
                part.written().ifPresent(it -> outputs.add(reported(part, it)));
            }
            return outputs;
        } catch (NoSuchFileException e) {
            throw ReceiptError.NO_LINEAGE.exception(
                    "no lineage is stored for run '" + run + "'",
                    "run its DAG again; 'runi config show retention' shows how long lineage is"
                            + " retained");
        } catch (IOException e) {
            throw AtomicFile.unreadable(file.toString(), e);
        }
    }

    private static OutputLineage reported(TaskPart part, TaskPart.Output output) {
        SortedMap<String, List<ColumnOrigin>> columns = new TreeMap<>();
        output.columns()
                .forEach((name, origins) ->
                        columns.put(name, origins.stream().map(it -> reported(part, it)).toList()));
        return new OutputLineage(part.name(), lineageUri(output.uri()), columns);
    }

    private static ColumnOrigin reported(TaskPart part, TaskPart.Origin origin) {
        String uri = part.inputs().get(origin.input());
        return new ColumnOrigin(
                uri.substring(uri.lastIndexOf('/') + 1),
                lineageUri(uri),
                origin.column(),
                false,
                ReportedParts.describe(part, origin));
    }

    private static String lineageUri(String uri) {
        return DatasetName.of(uri).map(DatasetName::uri).orElse(uri);
    }

    private List<OutputLineage> outputs() {
        List<OutputLineage> outputs = new ArrayList<>();
        nodes.forEach((job, written) -> {
            if (!intermediate(written.namespace())) {
                SortedMap<String, List<ColumnOrigin>> columns = new TreeMap<>();
                written.columns().keySet().forEach(it -> columns.put(it, origins(job, it)));
                outputs.add(
                        new OutputLineage(
                                node(job), uri(written.namespace(), written.name()), columns));
            }
        });
        return outputs;
    }

    private List<ColumnOrigin> origins(String job, String column) {
        String key = job + "\n" + column;
        List<ColumnOrigin> found = known.get(key);
        if (found == null) {
            Dataset output = nodes.get(job);
            Column from = output == null ? null : output.columns().get(column);
            found = from == null ? List.of() : origins(job, from);
            known.put(key, found);
        }
        return found;
    }

    private List<ColumnOrigin> origins(String job, Column column) {
        Map<String, ColumnOrigin> origins = new LinkedHashMap<>();
        for (Input from : column.inputFields()) {
            List<ColumnOrigin> before =
                    intermediate(from.namespace())
                            ? origins(from.name(), from.field())
                            : List.of(
                                    new ColumnOrigin(
                                            node(job),
                                            uri(from.namespace(), from.name()),
                                            from.field(),
                                            false,
                                            "passed on"));
            for (ColumnOrigin origin : before) {
                ColumnOrigin now = transformed(origin, from.transformations().getFirst());
                // A column counts as masked only if every path from it masks.
                origins.merge(
                        now.source() + "\n" + now.column(),
                        now,
                        (one, other) -> one.masked() ? other : one);
            }
        }
        return List.copyOf(origins.values());
    }

    private static ColumnOrigin transformed(ColumnOrigin origin, Change change) {
        return new ColumnOrigin(
                origin.source(),
                origin.uri(),
                origin.column(),
                origin.masked() || change.masking(),
                change.subtype().equals("IDENTITY") ? origin.how() : change.description());
    }

    /** Returns whether a dataset only passes rows from one node to the next. */
    private static boolean intermediate(String namespace) {
        return namespace.startsWith("inmemory:");
    }

    private String node(String job) {
        return job.substring(scenario.length() + 1);
    }

    private static String uri(String namespace, String name) {
        try {
            return namespace.equals("file")
                    ? new URI("file", "", name, null).toString()
                    : namespace + "/" + name;
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException(name, e);
        }
    }
}
