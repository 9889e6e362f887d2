package io.runink.registry.evolution;

import io.runink.api.barn.BarnImage;
import io.runink.api.contract.Contract;
import io.runink.api.dag.DagArchive;
import io.runink.api.error.Outcome;
import io.runink.api.evolution.ContractComparer;
import io.runink.service.registry.ContractDifferences.AffectedPipeline;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.deploy.BrokenPipelines;
import io.runink.support.home.FileKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Finds the pipelines that a new contract version breaks: those that read rows which their own
 * version rejects, and those that write rows which the new version rejects. It examines the latest
 * DAG of each scenario, and all deployed DAGs.
 */
final class AffectedPipelines {

    private final ServiceContext context;
    private final Supplier<ContractComparer> comparer;
    private final String herd;

    AffectedPipelines(ServiceContext context, Supplier<ContractComparer> comparer, String herd) {
        this.context = context;
        this.comparer = comparer;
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
            Path jar = context.dags().jar(key[1]);
            if (Files.exists(jar)
                    && context.compiler().open(key[1], jar)
                            instanceof Outcome.Done<DagArchive> archive) {
                new BrokenPipelines(comparer.get())
                        .affected(key[0], key[1], dag.getValue(), archive.value().dag(), after)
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
                    context.dags().jar(key.substring(key.indexOf('/') + 1)));
        } catch (IOException e) {
            // This node does not store the DAG.
            return FileTime.fromMillis(0);
        }
    }
}
