package io.runink.registry.evolution;

import io.runink.api.barn.BarnImage;
import io.runink.api.contract.Contract;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.Node;
import io.runink.api.error.Outcome;
import io.runink.api.evolution.Comparison;
import io.runink.api.evolution.ContractComparer;
import io.runink.api.evolution.Kept;
import io.runink.service.registry.ContractDifferences.AffectedPipeline;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.context.ServiceContext;
import io.runink.support.home.FileKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds the pipelines that a new contract version breaks: those that read rows which their own
 * version rejects, and those that write rows which the new version rejects. It examines the latest
 * DAG of each scenario, and all deployed DAGs.
 */
public final class AffectedPipelines {

    private final ServiceContext context;
    private final String herd;

    public AffectedPipelines(ServiceContext context, String herd) {
        this.context = context;
        this.herd = herd;
    }

    /** Returns the pipelines that a version breaks. */
    List<AffectedPipeline> of(Contract after) {
        BarnImage image = context.barn().image();
        context.files().require(FileKind.DAGS);
        List<AffectedPipeline> affected = new ArrayList<>();
        for (Map.Entry<String, List<String>> dag : current(image).entrySet()) {
            String[] key = dag.getKey().split("/", 2);
            if (!herd.isEmpty() && !herd.equals(key[0])) {
                continue;
            }
            Path jar = new DagStore(context.kernel().home()).jar(key[1]);
            if (Files.exists(jar)
                    && context.compiler().open(key[1], jar)
                            instanceof Outcome.Done<DagArchive> archive) {
                affected(key[0], key[1], dag.getValue(), archive.value().dag(), after)
                        .forEach(affected::add);
            }
        }
        return affected;
    }

    /** Returns the DAGs to examine, as {@code herd/digest}, with their deployments. */
    private Map<String, List<String>> current(BarnImage image) {
        Map<String, String> last = new TreeMap<>();
        image.dags()
                .forEach((key, scenario) ->
                        last.merge(
                                key.substring(0, key.indexOf('/')) + "/" + scenario,
                                key,
                                (one, other) -> age(one).compareTo(age(other)) >= 0 ? one : other));
        Map<String, List<String>> current = new TreeMap<>();
        last.values().forEach(it -> current.put(it, new ArrayList<>()));
        image.automation().deployments().values().stream()
                .flatMap(it -> it.deployment().members().stream())
                .forEach(it ->
                        current.computeIfAbsent(
                                        it.herd() + "/" + it.dagDigest(), _ -> new ArrayList<>())
                                .add(it.name()));
        return current;
    }

    private FileTime age(String key) {
        try {
            return Files.getLastModifiedTime(
                    new DagStore(context.kernel().home()).jar(key.substring(key.indexOf('/') + 1)));
        } catch (IOException e) {
            // This node does not store the DAG.
            return FileTime.fromMillis(0);
        }
    }

    /** Returns how a version breaks one DAG of the herd {@code of}; empty if it does not. */
    public Stream<AffectedPipeline> affected(
            String of, String digest, List<String> deployments, Dag dag, Contract after) {
        return dag.contracts().stream()
                .filter(it -> it.id().equals(after.id()) && !it.inferred())
                .flatMap(it -> {
                    Comparison comparison = context.need(ContractComparer.class).compare(it, after);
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
