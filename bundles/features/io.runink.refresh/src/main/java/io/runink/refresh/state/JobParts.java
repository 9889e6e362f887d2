package io.runink.refresh.state;

import io.runink.api.deploy.TimeWindow;
import org.jspecify.annotations.Nullable;
import java.util.HashMap;
import java.util.Map;
import io.runink.api.dag.Node;
import io.runink.api.lineage.DatasetOverlap;
import io.runink.api.scheme.Schemes;
import io.runink.service.history.EndedRun;
import io.runink.servicekit.history.PartDatasets;
import io.runink.dataset.WriteEffect;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds the datasets that the parts of tasks have reported to the footprints of their jobs. */
final class JobParts {
    private JobParts() {}

    /**
     * Extends the jobs, and retires the manual ones whose datasets now belong to another.
     *
     * @param parts is called only for the runs of tasks
     */
    static void addTo(List<Job> jobs, Schemes schemes, Function<String, PartDatasets> parts) {
        Map<List<Object>, PartRoutes> routes = new HashMap<>();
        jobs.stream()
                .filter(it -> it.declared.task() != null)
                .forEach(it -> extend(it, schemes, parts, routes));
        List<Job> reporting = jobs.stream().filter(it -> !it.reported.isEmpty()).toList();
        if (reporting.isEmpty()) {
            return;
        }
        Set<String> deployed =
                identities(
                        schemes,
                        jobs.stream()
                                .filter(it -> it.deployed().isPresent())
                                .flatMap(it -> it.footprint().written().stream()));
        for (Job job : jobs) {
            if (job.deployed().isEmpty()) {
                job.replaced |=
                        job.footprint().written().stream()
                                        .map(it -> DatasetOverlap.identity(it, schemes))
                                        .anyMatch(deployed::contains)
                                || reporting.stream().anyMatch(it -> succeeds(it, job));
                job.retired |= job.replaced;
            }
        }
    }

    /** Returns whether a renamed or moved scenario has since built all outputs of a job. */
    private static boolean succeeds(Job later, Job job) {
        return !job.reported.isEmpty()
                && later.definition().partition().equals(job.definition().partition())
                && (job.declared.step() == null || !later.workflowKey().equals(job.workflowKey()))
                && later.read().isAfter(job.latest().orElseThrow().until())
                && later.reported.containsAll(job.reported);
    }

    /** A DAG that has not completed a run is assumed to use the datasets of its predecessor. */
    private static void extend(
            Job job,
            Schemes schemes,
            Function<String, PartDatasets> parts,
            Map<List<Object>, PartRoutes> known) {
        Set<EndedRun> runs = new LinkedHashSet<>();
        job.built().ifPresent(runs::add);
        job.latest().ifPresent(runs::add);
        Set<String> inputs = new LinkedHashSet<>();
        List<PartDatasets> reports = new ArrayList<>();
        List<Object> flows = new ArrayList<>();
        for (EndedRun run : runs) {
            PartDatasets found = parts.apply(run.run());
            reports.add(found);
            flows.add(List.of(found.flow(), run.error().isEmpty()));
            inputs.addAll(found.inputs());
            job.reported.addAll(run.error().isEmpty() ? found.built() : found.outputs());
            job.partsDamaged |= found.damaged();
        }
        job.built().ifPresent(it -> job.attempts = parts.apply(it.run()).attempts());
        inputs.removeAll(job.reported);
        // Most partitions report the same flow.
        PartRoutes routes =
                known.computeIfAbsent(flows, _ -> new PartRoutes(reports, job.reported, schemes));
        job.extend(with(job.declared, inputs, job.reported, routes, schemes));
        job.versions.replaceAll(it ->
                it.runs().runs().anyMatch(runs::contains)
                        ? new Job.Version(
                                it.runs(),
                                with(it.footprint(), inputs, job.reported, routes, schemes))
                        : it);
    }

    private static Footprint with(
            Footprint declared,
            Set<String> read,
            Set<String> written,
            PartRoutes routes,
            Schemes schemes) {
        Node.Source task = declared.task();
        if (task == null) {
            return declared;
        }
        List<Footprint.Input> inputs = new ArrayList<>(declared.inputs());
        for (String uri : except(read, declared.read(), schemes)) {
            inputs.add(
                    new Footprint.Input(
                            task,
                            uri,
                            schemes.of(uri),
                            false,
                            false,
                            false,
                            Footprint.Reference.NONE));
        }
        List<Footprint.Output> outputs = new ArrayList<>();
        for (Footprint.Output output : declared.outputs()) {
            outputs.add(
                    output.node().equals(task.name())
                            ? output(task, output.uri(), routes, output.hours())
                            : output);
        }
        for (String uri : except(written, declared.written(), schemes)) {
            outputs.add(output(task, uri, routes, null));
        }
        return declared.with(inputs, outputs);
    }

    private static Footprint.Output output(
            Node.Source task, String uri, PartRoutes routes, @Nullable TimeWindow hours) {
        return new Footprint.Output(
                task.name(), uri, false, WriteEffect.UNKNOWN, List.of(), routes.of(uri), hours);
    }

    private static List<String> except(
            Set<String> reported, List<String> declared, Schemes schemes) {
        Set<String> known = identities(schemes, declared.stream());
        return reported.stream()
                .filter(it ->
                        known.isEmpty() || !known.contains(DatasetOverlap.identity(it, schemes)))
                .toList();
    }

    private static Set<String> identities(Schemes schemes, Stream<String> uris) {
        return uris.distinct()
                .map(it -> DatasetOverlap.identity(it, schemes))
                .collect(Collectors.toSet());
    }
}
