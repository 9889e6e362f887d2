package io.runink.compliance.pipeline;

import io.runink.api.barn.Barn;
import io.runink.api.dag.DatasetFiles;
import io.runink.api.dag.Node;
import io.runink.api.dag.TaskNode;
import io.runink.api.lineage.DataFlow;
import io.runink.api.lineage.DatasetName;
import io.runink.service.context.ServiceContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Finds the datasets to which tasks may have copied personal data. Their rows cannot be traced. */
final class TaskOutputs {

    private TaskOutputs() {}

    /** Returns those datasets and all that derive from them, each with the reason. */
    static Map<String, String> unsearched(ServiceContext context, List<PipelineRun> runs) {
        Map<String, String> gaps = new TreeMap<>();
        Set<DatasetName> personal = new HashSet<>();
        for (PipelineRun by : runs) {
            by.ends()
                    .filter(it -> EarlierRuns.personal(by.contract(it)))
                    .forEach(it -> personal.add(by.dataset(context, it)));
        }
        int known = -1;
        while (known != personal.size() + gaps.size()) {
            known = personal.size() + gaps.size();
            runs.forEach(by -> by.flows().forEach(it -> follow(by, it, personal, gaps)));
        }
        // A deleted file has no rows. In a cluster, another node may have it.
        for (DatasetName it : personal) {
            if (it.local()
                    && gaps.containsKey(it.uri())
                    && DatasetFiles.of(Path.of(it.name())).isEmpty()
                    && Files.notExists(Path.of(it.name()))
                    && context.need(Barn.class).alone()) {
                gaps.remove(it.uri());
            }
        }
        // A file that a pipeline reads with a subject key is searched as a source.
        for (PipelineRun by : runs) {
            by.dag()
                    .nodes(Node.Source.class)
                    .filter(it -> !SubjectKey.declared(by.contract(it)).isEmpty())
                    .map(it -> by.dataset(context, it))
                    .filter(DatasetName::local)
                    .forEach(it -> gaps.remove(it.uri()));
        }
        return gaps;
    }

    private static void follow(
            PipelineRun by, DataFlow flow, Set<DatasetName> personal, Map<String, String> gaps) {
        DatasetName to = flow.to();
        Optional<TaskNode> task = TaskNode.of(by.dag());
        // A task that declares no inputs can read anything in the database that it writes to.
        boolean undeclared =
                task.filter(it ->
                                it.values(TaskNode.READS).isEmpty()
                                        && !it.values(TaskNode.WRITES).isEmpty())
                                .isPresent()
                        && !to.local()
                        && personal.stream().anyMatch(it -> it.namespace().equals(to.namespace()));
        if (!undeclared && Collections.disjoint(flow.from(), personal)) {
            return;
        }
        personal.add(to);
        // Discarded output has no namespace.
        if (to.namespace().isEmpty()) {
            return;
        }
        if (task.isPresent()) {
            gaps.putIfAbsent(
                    to.uri(),
                    "the task of '" + flow.pipeline() + "' may have copied personal data to it");
        } else if (!EarlierRuns.personal(by.dag())
                && flow.from().stream().anyMatch(it -> gaps.containsKey(it.uri()))) {
            gaps.putIfAbsent(to.uri(), "it derives from the output of a task");
        }
    }
}
