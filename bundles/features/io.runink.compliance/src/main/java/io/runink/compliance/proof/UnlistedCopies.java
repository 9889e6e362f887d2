package io.runink.compliance.proof;

import io.runink.api.dag.Node;
import io.runink.api.dag.RemoteUri;
import io.runink.api.dag.TaskNode;
import io.runink.api.flow.SubjectScope;
import io.runink.api.lineage.DatasetName;
import io.runink.api.lineage.DatasetOverlap;
import io.runink.compliance.pipeline.PipelineRun;
import io.runink.compliance.pipeline.VisiblePipelines;
import io.runink.dataset.Dataset;
import io.runink.dataset.DatasetRecords;
import io.runink.servicekit.context.ServiceContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the outputs whose layers do not list the personal data that their writer could read. */
record UnlistedCopies(
        ServiceContext context, Searches searches, DatasetRecords records, PersonalDatasets scope) {

    List<Searches.Failure> in(VisiblePipelines pipelines) {
        List<Searches.Failure> all = new ArrayList<>();
        scope.unrecorded(pipelines.parts())
                .forEach((uri, why) ->
                        all.add(new Searches.Failure(uri, why, Searches.Subject.DATASET, null)));
        Set<String> personal = scope.uris();
        for (PipelineRun by : pipelines.versions()) {
            by.sinks()
                    .filter(it -> queries(by, it, personal))
                    .forEach(it ->
                            all.add(
                                    new Searches.Failure(
                                            by.dataset(context, it).uri(),
                                            PersonalDatasets.queriedBy(by.run().scenario()),
                                            Searches.Subject.DATASET,
                                            searches.dataset(by, it).orElse(null))));
            TaskNode.of(by.dag()).ifPresent(it -> all.addAll(fromOtherServers(by, it, personal)));
        }
        return all;
    }

    /** A query lists only the tables that had records when it ran. */
    private boolean queries(PipelineRun by, Node.Sink sink, Set<String> personal) {
        return by.upstream(sink).stream()
                        .anyMatch(node ->
                                node instanceof Node.Source source
                                        && source.options().containsKey("query")
                                        && !SubjectScope.possible(by.contract(source))
                                        && !"none"
                                                .equals(
                                                        by.contract(source)
                                                                .labels()
                                                                .get("personal-data"))
                                        && names(by, source, personal))
                && searches.dataset(by, sink)
                        .flatMap(records::find)
                        .filter(it -> !scope.contains(it.id()))
                        .isPresent();
    }

    private boolean names(PipelineRun by, Node.Source query, Set<String> personal) {
        String uri = by.absolute(context, query);
        return scope.selected().stream()
                .filter(it ->
                        personal.contains(it.uri()) && !it.dataset().part().equals(Dataset.QUERY))
                .anyMatch(it ->
                        DatasetOverlap.queries(
                                query, uri, it.uri(), it.dataset().part(), by.schemes(context)));
    }

    /** The layer of a task without {@code reads} implies only the server of its output. */
    private List<Searches.Failure> fromOtherServers(
            PipelineRun by, TaskNode task, Set<String> personal) {
        if (!task.values(TaskNode.READS).isEmpty()) {
            return List.of();
        }
        Set<String> servers =
                personal.stream()
                        .flatMap(it -> RemoteUri.parse(it).stream())
                        .map(RemoteUri::endpoint)
                        .filter(by.dag().authority(task.node()).hosts()::contains)
                        .collect(Collectors.toSet());
        String why =
                PersonalDatasets.copiedBy(by.run().scenario())
                        + " from another server; add 'reads'";
        return by.taskDatasets(context, TaskNode.WRITES).stream()
                .filter(uri ->
                        RemoteUri.parse(uri)
                                .filter(it -> !Set.of(it.endpoint()).containsAll(servers))
                                .isPresent())
                .flatMap(it -> DatasetName.of(it).stream())
                .map(it -> new Searches.Failure(it.uri(), why, Searches.Subject.CONTENT, null))
                .toList();
    }
}
