package io.runink.servicekit.history;

import io.runink.api.error.RuninkException;
import io.runink.api.task.TaskPart;
import io.runink.json.Json;
import io.runink.support.Sha256;
import io.runink.support.home.PartFile;
import java.io.File;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The URIs of the datasets that the parts of a run use.
 *
 * @param inputs including those that other parts write
 * @param outputs including those of skipped parts
 * @param built the outputs of the parts that passed
 * @param reads the inputs of the parts that are not checks, by their output, which is empty for
 *     none
 * @param attempts the runs that built them, because a retry reuses parts
 * @param flow a digest that is equal for runs whose parts have copied the same columns
 * @param damaged whether the parts cannot be read
 */
public record PartDatasets(
        List<String> inputs,
        List<String> outputs,
        List<String> built,
        Map<String, List<String>> reads,
        List<String> attempts,
        String flow,
        boolean damaged) {

    public static final PartDatasets NONE = of(List.of());

    /** Summarizes the parts of a run. */
    public static PartDatasets of(List<TaskPart> parts) {
        // A check may compare an output with a dataset that is derived from it, which is no cycle.
        boolean builds = parts.stream().anyMatch(it -> !it.check() && it.output() != null);
        return new PartDatasets(
                shared(
                        parts.stream()
                                .filter(it -> !(builds && it.check()))
                                .flatMap(it -> it.inputs().stream())),
                outputsOf(parts.stream()),
                outputsOf(parts.stream().filter(it -> it.status().passed())),
                parts.stream()
                        .filter(it -> !it.check() || it.output() != null)
                        .collect(
                                Collectors.toUnmodifiableMap(
                                        it -> it.output() == null ? "" : it.output().uri().intern(),
                                        it -> shared(it.inputs().stream()),
                                        (one, other) ->
                                                shared(
                                                        Stream.concat(
                                                                one.stream(), other.stream())))),
                shared(
                        parts.stream()
                                .filter(it -> it.status().passed() && it.output() != null)
                                .map(TaskPart::run)),
                Sha256.hex(
                        Json.bytes(
                                parts.stream()
                                        .map(it ->
                                                Arrays.asList(
                                                        it.inputs(),
                                                        it.output(),
                                                        it.status(),
                                                        it.check()))
                                        .toList())),
                false);
    }

    private static List<String> outputsOf(Stream<TaskPart> parts) {
        return shared(
                parts.flatMap(it -> Stream.ofNullable(it.output())).map(TaskPart.Output::uri));
    }

    private static List<String> shared(Stream<String> uris) {
        return uris.distinct().map(String::intern).toList();
    }

    /** Returns whether no dataset is known. */
    public boolean isEmpty() {
        return inputs.isEmpty() && outputs.isEmpty();
    }

    /** Parses a file again only after it has changed. Thread-safe. */
    public static final class Cache {
        /** An entry takes about 500 bytes, because runs with the same flow share their lists. */
        private static final int RUNS_MAX = 50_000;

        private record Stamp(File file, long bytes, long modified) {}

        private final Map<Stamp, PartDatasets> known = new ConcurrentHashMap<>();
        private final Map<String, PartDatasets> flows = new ConcurrentHashMap<>();

        /** Like {@link ReportedParts#in}, but does not throw for a damaged file. */
        public PartDatasets in(Path lineage, String run) {
            File file = PartFile.of(lineage, run).path().toFile();
            Stamp stamp = new Stamp(file, file.length(), file.lastModified());
            if (known.size() >= RUNS_MAX) {
                known.clear();
                flows.clear();
            }
            try {
                return stamp.bytes() == 0
                        ? NONE
                        : known.computeIfAbsent(
                                stamp, _ -> compact(of(ReportedParts.in(lineage, run))));
            } catch (RuninkException e) {
                return new PartDatasets(
                        List.of(), List.of(), List.of(), Map.of(), List.of(), run, true);
            }
        }

        private PartDatasets compact(PartDatasets read) {
            PartDatasets first = flows.computeIfAbsent(read.flow(), _ -> read);
            return new PartDatasets(
                    first.inputs(),
                    first.outputs(),
                    first.built(),
                    first.reads(),
                    read.attempts(),
                    first.flow(),
                    false);
        }
    }
}
