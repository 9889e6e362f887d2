package io.runink.servicekit.deploy;

import io.runink.api.contract.Contract;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.evolution.Comparison;
import io.runink.api.evolution.ContractComparer;
import io.runink.api.evolution.Kept;
import io.runink.service.registry.ContractDifferences.AffectedPipeline;
import java.util.List;
import java.util.stream.Stream;

/** Determines whether a new version of a contract breaks a pipeline that uses another one. */
public record BrokenPipelines(ContractComparer comparer) {

    /** Returns how a version breaks one DAG of the herd {@code of}; empty if it does not. */
    public Stream<AffectedPipeline> affected(
            String of, String digest, List<String> deployments, Dag dag, Contract after) {
        return dag.contracts().stream()
                .filter(it -> it.id().equals(after.id()) && !it.inferred())
                .flatMap(it -> {
                    Comparison comparison = comparer.compare(it, after);
                    boolean reads =
                            comparison.forward() != Kept.YES
                                    && dag.nodes(Node.Source.class)
                                            .anyMatch(node -> node.contract().equals(it.name()));
                    boolean writes =
                            comparison.backward() != Kept.YES
                                    && dag.nodes(Node.Sink.class)
                                            .anyMatch(node -> node.contract().equals(it.name()));
                    if (!reads && !writes) {
                        return Stream.empty();
                    }
                    return Stream.of(
                            new AffectedPipeline(
                                    of,
                                    dag.scenario(),
                                    digest,
                                    it.version(),
                                    deployments,
                                    reads,
                                    writes,
                                    (reads && comparison.forward() == Kept.NO)
                                            || (writes && comparison.backward() == Kept.NO),
                                    comparison.changes().stream()
                                            .filter(change ->
                                                    (reads && change.forward() != Kept.YES)
                                                            || (writes
                                                                    && change.backward()
                                                                            != Kept.YES))
                                            .map(change -> change.subject())
                                            .toList()));
                });
    }
}
