package io.runink.synth.reference;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.contract.Rule;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.error.Problem;
import io.runink.api.synth.Golden;
import io.runink.api.synth.Synthesizer;
import io.runink.json.Json;
import io.runink.synth.constraint.ConstraintReader;
import io.runink.synth.error.SynthError;
import io.runink.synth.file.GoldenFiles;
import io.runink.synth.file.RowReader;
import io.runink.synth.row.Tuples;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the existing keys that a foreign key may reference. */
public final class ReferencedKeys {

    /**
     * Maximum keys in memory. With more, only these are used and no dangling keys are generated.
     */
    private static final int KEYS_MAX = 200_000;

    private final Synthesizer.Request request;

    public ReferencedKeys(Synthesizer.Request request) {
        this.request = request;
    }

    /**
     * The keys that were found.
     *
     * @param tuples the key values, in the order of the rule's columns
     * @param complete whether these are all existing keys
     */
    public record Found(Tuples tuples, boolean complete) {}

    /**
     * Returns the keys that a rule references. If there are none, adds a problem and returns empty.
     */
    public Optional<Found> of(
            Contract contract, Rule rule, ConstraintReader reader, List<Problem> problems) {
        String wanted = ConstraintReader.value(rule, "contract");
        List<String> to = rule.parameters().getOrDefault("to", List.of());
        Optional<Contract> other =
                request.compiled().contracts().contracts().stream()
                        .filter(it -> it.name().equals(wanted))
                        .findFirst();
        Optional<Path> file = file(wanted);
        if (other.isEmpty() || file.isEmpty() || to.size() != rule.columns().size()) {
            problems.add(
                    missing(
                            contract,
                            rule,
                            reader,
                            "looks up rows of '" + wanted + "', which are not read from a file",
                            wanted));
            return Optional.empty();
        }
        try {
            Found found = read(other.get(), to, file.get());
            if (!found.tuples().rows().isEmpty()) {
                return Optional.of(found);
            }
            problems.add(
                    missing(
                            contract,
                            rule,
                            reader,
                            "looks up keys in '"
                                    + file.get()
                                    + "', which has no valid row with a key",
                            wanted));
        } catch (IOException e) {
            problems.add(
                    missing(
                            contract,
                            rule,
                            reader,
                            "looks up keys in '"
                                    + file.get()
                                    + "', which cannot be read ("
                                    + GoldenFiles.reason(e)
                                    + ")",
                            wanted));
        }
        return Optional.empty();
    }

    private static Problem missing(
            Contract contract, Rule rule, ConstraintReader reader, String what, String wanted) {
        return SynthError.KEYS_MISSING.at(
                reader.location(contract, rule.id()),
                "rule '" + rule.id() + "' " + what + ", expected JSON lines or CSV",
                "generate that file first with runi synth, or specify one with --keys "
                        + wanted
                        + "=FILE");
    }

    private Optional<Path> file(String wanted) {
        Path named = request.keys().get(wanted);
        if (named != null) {
            return Optional.of(named);
        }
        List<Node.Source> sources =
                request.compiled()
                        .dag()
                        .nodes(Node.Source.class)
                        .filter(it -> it.contract().equals(wanted))
                        .toList();
        return sources.size() == 1
                ? DatasetUri.parse(sources.getFirst().uri())
                        .map(it -> it.resolve(request.workspace()).path())
                : Optional.empty();
    }

    private Found read(Contract contract, List<String> to, Path file) throws IOException {
        Set<Long> invalid = invalidLines(new Golden(file));
        RowValidator validator = RowValidator.of(contract, request.compiled().contracts().places());
        Set<List<String>> keys = new LinkedHashSet<>();
        boolean csv = String.valueOf(file.getFileName()).endsWith(".csv");
        try (Stream<RowReader.Row> rows = csv ? RowReader.csv(file) : RowReader.json(file)) {
            for (RowReader.Row row : (Iterable<RowReader.Row>) rows::iterator) {
                if (keys.size() > KEYS_MAX) {
                    break;
                }
                List<String> key = key(contract, to, row.values());
                if (key.size() == to.size()
                        && !invalid.contains(row.line())
                        && validator.accepts(row.values())) {
                    keys.add(key);
                }
            }
        }
        List<List<String>> found = new ArrayList<>(keys);
        boolean complete = found.size() <= KEYS_MAX;
        return new Found(new Tuples(complete ? found : found.subList(0, KEYS_MAX)), complete);
    }

    /** Returns the lines that are labeled invalid, or none if there are no labels. */
    private static Set<Long> invalidLines(Golden golden) throws IOException {
        Set<Long> invalid = new HashSet<>();
        if (Files.isRegularFile(golden.labels())) {
            try (BufferedReader reader = Files.newBufferedReader(golden.labels())) {
                for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                    label(line).ifPresent(it -> invalid.add(it.line()));
                }
            }
        }
        return invalid;
    }

    private static Optional<Golden.Label> label(String line) {
        try {
            byte[] json = line.getBytes(StandardCharsets.UTF_8);
            return Optional.of(Json.read(json, Golden.Label.class));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private static List<String> key(
            Contract contract, List<String> to, Map<String, String> values) {
        List<String> key = new ArrayList<>();
        for (String column : to) {
            Field field = contract.field(column).orElseThrow();
            String text = values.get(column);
            if (text != null && !field.missing().contains(text)) {
                key.add(text);
            }
        }
        return key;
    }
}
