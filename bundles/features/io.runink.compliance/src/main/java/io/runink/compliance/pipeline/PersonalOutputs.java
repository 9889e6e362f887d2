package io.runink.compliance.pipeline;

import io.runink.api.dag.DatasetFiles;
import io.runink.api.dag.TaskNode;
import io.runink.api.flow.DatasetLabel.Copies;
import io.runink.api.flow.SubjectScope;
import io.runink.api.lineage.DataFlow;
import io.runink.api.lineage.DatasetName;
import io.runink.api.scheme.Schemes;
import io.runink.service.compliance.Coverage;
import io.runink.servicekit.context.ServiceContext;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The existing datasets that may have personal data according to lineage, whatever wrote them. They
 * are the scope of searches, which must provide evidence for each.
 */
public final class PersonalOutputs {

    private final ServiceContext context;
    private final Set<DatasetName> personal = new HashSet<>();
    private final Set<DatasetName> afterTasks = new HashSet<>();
    private final Set<DataFlow> ofTasks = new HashSet<>();
    private final Map<String, String> scope = new HashMap<>();

    /** The outputs of tasks and queries, whose rows cannot be traced. */
    private final Set<DatasetName> copies = new HashSet<>();

    private final FlowInputs inputs;
    private final PartOutputs parts;
    private final Map<String, PartOutputs.Table> ofParts = new TreeMap<>();

    /** Follows the personal data of the latest run of each pipeline version. */
    public PersonalOutputs(ServiceContext context, VisiblePipelines all) {
        List<PipelineRun> runs = all.versions();
        this.context = context;
        this.parts = all.parts();
        this.inputs = new FlowInputs(context, runs);
        parts.tables().forEach((uri, table) -> inputs.add(uri, table.name()));
        for (OtherSource it : all.others()) {
            inputs.add(it.by(), it.node());
            personal.add(it.by().dataset(context, it.node()));
        }
        for (PipelineRun by : runs) {
            by.ends()
                    .filter(it -> SubjectScope.possible(by.contract(it)))
                    .forEach(it -> personal.add(by.dataset(context, it)));
        }
        int known = -1;
        while (known != personal.size() + afterTasks.size()) {
            known = personal.size() + afterTasks.size();
            runs.forEach(by -> by.flows().forEach(it -> follow(by, it)));
            parts.derivedFrom(inputs.uris(personal)).forEach(it -> follow(it, parts.table(it)));
        }
        ofParts.values()
                .forEach(it ->
                        scope.put(
                                it.name().uri(),
                                "the task of '%s' may have copied personal data to it"
                                        .formatted(it.pipeline())));
        if (!personal.isEmpty()) {
            scope.putAll(parts.gaps(inputs.uris(personal)));
        }
    }

    private void follow(String uri, PartOutputs.Table table) {
        if (ofParts.put(uri, table) == null) {
            Schemes schemes = context.plugins().schemes();
            Set<DatasetName> names = inputs.matching(it -> Copies.mayBe(uri, it, schemes));
            List.of(personal, copies, afterTasks).forEach(it -> it.addAll(names));
        }
    }

    /** Returns the tables to which the parts of tasks may have copied personal data. */
    public List<PartOutputs.Table> ofParts() {
        return List.copyOf(ofParts.values());
    }

    /** Returns {@code HERD/PIPELINE} for each task whose parts may have read personal data. */
    public Set<String> partReaders() {
        Set<String> found = parts.readers(inputs.uris(personal));
        ofParts.values().forEach(it -> found.add(it.herd() + "/" + it.pipeline()));
        return found;
    }

    private void follow(PipelineRun by, DataFlow flow) {
        DatasetName to = flow.to();
        TaskNode task = TaskNode.of(by.dag()).orElse(null);
        // A task that declares no inputs can read anything in the database that it writes to.
        boolean undeclared =
                task != null
                        && task.values(TaskNode.READS).isEmpty()
                        && !task.values(TaskNode.WRITES).isEmpty()
                        && !to.local()
                        && personal.stream().anyMatch(it -> it.namespace().equals(to.namespace()));
        boolean queried = !Collections.disjoint(inputs.queried(by, flow), personal);
        boolean derived =
                undeclared || queried || !Collections.disjoint(inputs.read(by, flow), personal);
        if (!derived && !personal.contains(to)) {
            return;
        }
        boolean copied = queried || (task != null && derived);
        personal.add(to);
        if (copied) {
            copies.add(to);
        }
        if (copied || !Collections.disjoint(inputs.read(by, flow), afterTasks)) {
            afterTasks.add(to);
        }
        if (!mayExist(to)) {
            return;
        }
        if (copied) {
            if (task != null) {
                ofTasks.add(flow);
            }
            scope.put(
                    to.uri(),
                    "the %s of '%s' may have copied personal data to it"
                            .formatted(queried ? "query" : "task", flow.pipeline()));
        } else if (task == null) {
            scope.putIfAbsent(to.uri(), "it derives from personal data that was not searched");
        }
    }

    /**
     * Discarded output has no namespace. Another node may have an absent file, and nodes are asked
     * only about the outputs of searched runs.
     */
    private boolean mayExist(DatasetName dataset) {
        if (!dataset.local()) {
            return !dataset.namespace().isEmpty();
        }
        Path path = Path.of(dataset.name());
        return !DatasetFiles.of(path).isEmpty()
                || !DatasetFiles.of(path.resolve("**")).isEmpty()
                || (afterTasks.contains(dataset) && !context.platformBarn().alone());
    }

    /** Returns the flows of the tasks that may have copied personal data. */
    public List<DataFlow> ofTasks() {
        return ofTasks.stream()
                .sorted(
                        Comparator.comparing((DataFlow it) -> it.to().uri())
                                .thenComparing(DataFlow::pipeline))
                .toList();
    }

    /** Returns the datasets, without any evidence. */
    public Coverage coverage() {
        return new Coverage(scope);
    }

    /**
     * Adds the evidence of runs whose rows were traced or searched. What a task wrote has none,
     * unless a pipeline reads the file with a subject key. A pipeline without personal data is only
     * traced, so its outputs are as well covered as its inputs.
     */
    public Coverage afterSearching(List<PipelineRun> runs) {
        Coverage coverage = coverage();
        Map<String, Set<DatasetName>> traced = new HashMap<>();
        for (PipelineRun by : runs) {
            by.sources()
                    .filter(it -> !SubjectScope.declared(by.contract(it)).isEmpty())
                    .map(it -> by.dataset(context, it))
                    .filter(DatasetName::local)
                    .forEach(it -> coverage.checked(it.uri()));
            for (DataFlow flow : by.flows()) {
                boolean own = flow.run().isEmpty() || flow.run().equals(by.run().run());
                if (own && !copies.contains(flow.to())) {
                    traced.computeIfAbsent(flow.to().uri(), _ -> new HashSet<>())
                            .addAll(inputs.read(by, flow));
                    if (EarlierRuns.personal(by.dag())) {
                        coverage.checked(flow.to().uri());
                    }
                }
            }
        }
        Set<String> open = new HashSet<>(coverage.unchecked().keySet());
        // Rows that were read from a copy remain after the copy is deleted.
        copies.stream()
                .map(DatasetName::uri)
                .filter(it -> !scope.containsKey(it))
                .forEach(open::add);
        open.removeAll(traced.keySet());
        int known = -1;
        while (known != open.size()) {
            known = open.size();
            traced.forEach((to, from) -> {
                if ((coverage.lacks(to) || !scope.containsKey(to))
                        && from.stream().anyMatch(it -> open.contains(it.uri()))) {
                    open.add(to);
                }
            });
        }
        traced.keySet().stream().filter(it -> !open.contains(it)).forEach(coverage::checked);
        return coverage;
    }
}
