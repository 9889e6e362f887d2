package io.runink.refresh.footprint;

import io.runink.api.lineage.DatasetOverlap;
import io.runink.api.scheme.Schemes;
import io.runink.servicekit.history.PartDatasets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Follows the parts of a task from each of its outputs to the datasets that others write. */
public final class PartRoutes {
    private final Schemes schemes;

    /**
     * All datasets are stored by their identities, because a declaration may spell them
     * differently.
     */
    private final Map<String, String> identities = new HashMap<>();

    private final Map<String, Set<String>> reads = new HashMap<>();

    /** The URIs of the outputs. */
    private final Map<String, String> built = new HashMap<>();

    /** The inputs whose readers are known. Any other may reach every output. */
    private final Set<String> traced = new HashSet<>();

    private final Map<String, Route> byOutput = new HashMap<>();
    private final Map<Set<String>, Route.Inputs> byInputs = new HashMap<>();

    public PartRoutes(List<PartDatasets> reports, Set<String> outputs, Schemes schemes) {
        this.schemes = schemes;
        outputs.forEach(it -> built.put(identity(it), it));
        Set<String> untraced = new HashSet<>();
        for (PartDatasets report : reports) {
            report.reads()
                    .forEach((output, inputs) -> {
                        List<String> read = inputs.stream().map(this::identity).toList();
                        traced.addAll(read);
                        (output.isEmpty()
                                        ? untraced
                                        : reads.computeIfAbsent(
                                                identity(output), _ -> new HashSet<>()))
                                .addAll(read);
                    });
        }
        traced.removeAll(untraced);
    }

    public Route of(String output) {
        return byOutput.computeIfAbsent(
                identity(output), it -> reads.containsKey(it) ? route(it) : Route.UNKNOWN);
    }

    private Route route(String output) {
        Set<String> origins = upstream(output);
        Set<String> models =
                origins.stream()
                        .flatMap(it -> Stream.ofNullable(built.get(it)))
                        .collect(Collectors.toSet());
        origins.removeIf(built::containsKey);
        return new Route(
                Set.of(),
                Set.of(),
                false,
                models,
                "",
                byInputs.computeIfAbsent(origins, this::inputs));
    }

    private Route.Inputs inputs(Set<String> origins) {
        return all ->
                all.stream()
                        .filter(it ->
                                origins.contains(identity(it.uri()))
                                        || !traced.contains(identity(it.uri())))
                        .toList();
    }

    private Set<String> upstream(String output) {
        Set<String> seen = new HashSet<>();
        Deque<String> open = new ArrayDeque<>(List.of(output));
        while (!open.isEmpty()) {
            for (String input : reads.getOrDefault(open.pop(), Set.of())) {
                if (seen.add(input) && built.containsKey(input)) {
                    open.push(input);
                }
            }
        }
        return seen;
    }

    private String identity(String uri) {
        return identities.computeIfAbsent(uri, it -> DatasetOverlap.identity(it, schemes));
    }
}
