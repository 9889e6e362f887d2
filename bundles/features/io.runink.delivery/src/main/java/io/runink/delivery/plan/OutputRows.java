package io.runink.delivery.plan;

import io.runink.api.command.KernelInfo;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.delivery.plan.DataComparison.Output;
import io.runink.json.Json;
import io.runink.service.Caller;
import io.runink.service.golden.GoldenResult.ChangedRow;
import io.runink.service.golden.GoldenResult.OutputDiff;
import io.runink.service.golden.GoldenTests;
import io.runink.service.golden.OutputComparer;
import io.runink.service.plan.DataDifference.SinkDifference;
import io.runink.servicekit.context.InternalRuns;
import io.runink.servicekit.deploy.PersonalColumns;
import io.runink.servicekit.file.TemporaryFolder;
import io.runink.support.Sha256;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the outputs of two runs with the row comparison of golden tests. Personal values are
 * replaced with salted digests first, so that no result can contain one. The rows are partitioned
 * by key, because that comparison holds its rows in memory.
 */
final class OutputRows {

    /** Half of the limit of a golden file, since partitions differ in size. */
    private static final int PARTITION_ROWS = 50_000;

    /** Each partition is an open file. This allows for 25 million rows. */
    private static final int PARTITIONS_MAX = 500;

    private static final int EXAMPLES_MAX = 5;
    private static final int EXAMPLE_LENGTH_MAX = 300;
    private static final int DIGEST_DIGITS = 32;
    private static final Pattern DIGEST = Pattern.compile("\"#[0-9a-f]{" + DIGEST_DIGITS + "}\"");

    private final Caller caller;
    private final KernelInfo kernel;
    private final Supplier<OutputComparer> comparer;
    private final Output before;
    private final Output after;
    private final Set<String> hidden;
    private final String salt = UUID.randomUUID().toString();

    OutputRows(
            Caller caller,
            KernelInfo kernel,
            Supplier<OutputComparer> comparer,
            Output before,
            Output after) {
        this.caller = caller;
        this.kernel = kernel;
        this.comparer = comparer;
        this.before = before;
        this.after = after;
        this.hidden = PersonalColumns.hidden(List.of(before.dag(), after.dag()));
    }

    /** Compares the sinks of the same name, and the numbers of rejected rows. */
    List<SinkDifference> compare() throws IOException {
        Map<String, Dag> sinks = new TreeMap<>();
        for (Dag dag : List.of(before.dag(), after.dag())) {
            dag.nodes(Node.Sink.class).forEach(it -> sinks.put(it.name(), only(dag, it)));
        }
        List<SinkDifference> differences = new ArrayList<>();
        for (Dag sink : sinks.values()) {
            try (TemporaryFolder scratch = InternalRuns.scratch(kernel)) {
                differences.add(compare(sink, scratch.path()));
            }
        }
        long old = before.report().rows().quarantined();
        long now = after.report().rows().quarantined();
        if (old != now) {
            differences.add(
                    new SinkDifference(
                            "rejected rows",
                            old,
                            now,
                            Math.max(0, now - old),
                            Math.max(0, old - now),
                            0,
                            List.of(),
                            List.of(),
                            List.of()));
        }
        return differences;
    }

    private static Dag only(Dag dag, Node.Sink sink) {
        return new Dag(
                Dag.FORMAT,
                dag.scenario(),
                "",
                new TreeMap<>(),
                List.of(dag.contract(sink.contract())),
                List.of(sink),
                List.of(),
                List.of(),
                new TreeMap<>());
    }

    private SinkDifference compare(Dag sink, Path scratch) throws IOException {
        String name = sink.nodes().getFirst().name();
        List<String> key = GoldenTests.key(sink.contracts().getFirst());
        long rows = Math.max(count(before, name), count(after, name));
        int partitions = (int) Math.min(PARTITIONS_MAX, rows / PARTITION_ROWS + 1);
        long old = split(before, name, key, partitions, it -> scratch.resolve(it + "/out"));
        long now = split(after, name, key, partitions, it -> scratch.resolve(it + "/new"));
        long added = 0;
        long removed = 0;
        long changed = 0;
        SortedSet<String> columns = new TreeSet<>();
        List<String> examples = new ArrayList<>();
        for (int i = 0; i < partitions; i++) {
            Path folder = scratch.resolve(Integer.toString(i));
            var request =
                    new OutputComparer.OutputComparison(
                            sink, sink.scenario(), name, folder, folder.resolve("new"));
            OutputDiff diff = comparer.get().compare(caller, request).outputs().getFirst();
            added += diff.totals().unexpected();
            removed += diff.totals().missing();
            changed += diff.totals().changed();
            diff.changed().forEach(row -> row.cells().forEach(it -> columns.add(it.column())));
            examples(diff).limit(EXAMPLES_MAX - examples.size()).forEach(examples::add);
        }
        return new SinkDifference(
                name, old, now, added, removed, changed, key, List.copyOf(columns), examples);
    }

    /** Opens a sink's output, which is empty if the DAG has no such sink. */
    private static BufferedReader reader(Output output, String sink) throws IOException {
        return output.dag().nodes(Node.Sink.class).anyMatch(it -> it.name().equals(sink))
                ? Files.newBufferedReader(output.folder().resolve(sink + ".json"))
                : new BufferedReader(Reader.nullReader());
    }

    private static long count(Output output, String sink) throws IOException {
        try (BufferedReader reader = reader(output, sink)) {
            return reader.lines().count();
        }
    }

    /** Writes the rows, without personal values, to one directory for each partition. */
    private long split(
            Output output,
            String sink,
            List<String> key,
            int partitions,
            Function<Integer, Path> folder)
            throws IOException {
        List<Writer> writers = new ArrayList<>();
        long rows = 0;
        try (BufferedReader reader = reader(output, sink)) {
            for (int i = 0; i < partitions; i++) {
                Path file = Files.createDirectories(folder.apply(i)).resolve(sink + ".json");
                writers.add(Files.newBufferedWriter(file));
            }
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                Map<String, String> cells = Json.members(line);
                cells.replaceAll(
                        (column, value) -> hidden.contains(column) ? digest(value) : value);
                String row =
                        cells.entrySet().stream()
                                .map(it -> Json.text(it.getKey()) + ":" + it.getValue())
                                .collect(Collectors.joining(",", "{", "}\n"));
                Object identity =
                        key.isEmpty()
                                ? row
                                : key.stream().map(it -> cells.getOrDefault(it, "")).toList();
                writers.get(Math.floorMod(identity.hashCode(), partitions)).write(row);
                rows++;
            }
        } finally {
            for (Writer writer : writers) {
                writer.close();
            }
        }
        return rows;
    }

    private String digest(String value) {
        return "\"#" + Sha256.hex(salt + value).substring(0, DIGEST_DIGITS) + "\"";
    }

    private static Stream<String> examples(OutputDiff diff) {
        return Stream.of(
                        diff.changed().stream().map(OutputRows::text),
                        diff.missing().stream().map(it -> "removed " + it),
                        diff.unexpected().stream().map(it -> "added " + it))
                .flatMap(it -> it.limit(2))
                .map(it -> DIGEST.matcher(it).replaceAll("(hidden)"))
                .map(it ->
                        it.length() <= EXAMPLE_LENGTH_MAX
                                ? it
                                : it.substring(0, EXAMPLE_LENGTH_MAX) + "...");
    }

    private static String text(ChangedRow row) {
        return row.cells().stream()
                .map(it -> it.column() + " " + it.expected() + " -> " + it.actual())
                .collect(Collectors.joining(", ", "changed " + row.key() + ": ", ""));
    }
}
