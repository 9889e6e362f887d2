package io.runink.compile.typing;

import io.runink.api.plugin.StepShape;
import io.runink.api.plugin.StepTrait;
import io.runink.compile.binding.Binding;
import io.runink.compile.binding.ResolvedTags;
import io.runink.compile.graph.Vertex;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/** Propagates type information upstream by finding the contracts that consumers require. */
final class RequiredContracts {

    /**
     * The requirements of a vertex's consumers.
     *
     * @param contracts the distinct contract names
     * @param known whether every consumer's requirement is known; an unbound step is reported
     *     separately
     */
    record Demand(NavigableSet<String> contracts, boolean known) {

        /** Returns the contract if exactly one is required. */
        Optional<String> single() {
            return contracts.size() == 1 ? Optional.of(contracts.first()) : Optional.empty();
        }
    }

    private final ResolvedTags resolved;
    private final Map<String, List<Vertex>> takers = new HashMap<>();
    private final Map<String, Demand> through = new HashMap<>();

    RequiredContracts(List<Vertex> vertices, ResolvedTags resolved) {
        this.resolved = resolved;
        for (Vertex vertex : vertices) {
            vertex.upstream().stream()
                    .distinct()
                    .forEach(it -> takers.computeIfAbsent(it, k -> new ArrayList<>()).add(vertex));
        }
    }

    /** Returns the requirements of a step's direct consumers. */
    Demand of(Vertex step) {
        return demand(step, false);
    }

    /**
     * Returns the requirements of a source's consumers, looking through steps that preserve its
     * columns.
     */
    Demand through(Vertex source) {
        Demand known = through.get(source.name());
        if (known == null) {
            known = demand(source, true);
            through.put(source.name(), known);
        }
        return known;
    }

    private Demand demand(Vertex vertex, boolean beyond) {
        NavigableSet<String> contracts = new TreeSet<>();
        boolean known = true;
        for (Vertex taker : takers.getOrDefault(vertex.name(), List.of())) {
            Optional<String> named = resolved.contract(taker);
            if (taker.kind() == Vertex.Kind.SINK) {
                named.ifPresent(contracts::add);
                continue;
            }
            switch (resolved.step(taker).orElse(null)) {
                case Binding.ContractStep declared -> contracts.add(declared.input());
                case Binding.PluginStep plugged -> {
                    if (beyond
                            && plugged.step().shape() == StepShape.SAME
                            && passes(plugged, taker, vertex)) {
                        Demand further =
                                named.isPresent()
                                        ? new Demand(new TreeSet<>(List.of(named.get())), true)
                                        : through(taker);
                        contracts.addAll(further.contracts());
                        known &= further.known();
                    }
                }
                case null -> known = false;
            }
        }
        return new Demand(contracts, known);
    }

    /**
     * Returns whether a step passes a vertex's rows through instead of only using them for lookups.
     */
    private static boolean passes(Binding.PluginStep step, Vertex taker, Vertex vertex) {
        return !step.step().has(StepTrait.FIRST_INPUT)
                || taker.upstream().getFirst().equals(vertex.name());
    }
}
