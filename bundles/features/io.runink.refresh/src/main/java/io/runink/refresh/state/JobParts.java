package io.runink.refresh.state;

import io.runink.api.dag.Node;
import io.runink.api.deploy.Partition.TimeWindow;
import io.runink.api.lineage.DatasetName;
import io.runink.api.lineage.DatasetOverlap;
import io.runink.api.scheme.Schemes;
import io.runink.dataset.WriteEffect;
import io.runink.refresh.footprint.Footprint;
import io.runink.refresh.footprint.PartRoutes;
import io.runink.service.history.EndedRun;
import io.runink.service.provenance.Erasure;
import io.runink.servicekit.history.PartDatasets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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

    /**
     * Marks the tasks that built their parts before an erasure that no dataset record has, because
     * an earlier release took part in it.
     *
     * @param since when the records begin
     * @param started returns when a run was queued
     */
    static void markErased(
            List<Job> jobs,
            List<Erasure> erasures,
            Instant since,
            Function<String, Instant> started,
            Schemes schemes) {
        Set<String> latest =
                jobs.stream()
                        .filter(it -> !it.past && !it.retired)
                        .flatMap(it -> it.reported.stream())
                        .collect(Collectors.toSet());
        for (Erasure erasure : erasures) {
            Instant approved = erasure.approved();
            if (approved == null || !approved.isBefore(since)) {
                continue;
            }
            Instant applied = Objects.requireNonNullElse(erasure.finished(), approved);
            // If partitions report the same tables, only the latest has to rebuild them.
            jobs.stream()
                    .filter(it ->
                            !it.reported.isEmpty() && !(it.past && latest.containsAll(it.reported)))
                    .filter(it ->
                            it.read().isBefore(applied)
                                    || it.attempts.stream().map(started).anyMatch(applied::isAfter))
                    .filter(it ->
                            erasure.left().stream()
                                            .map(Erasure.Left::dataset)
                                            .anyMatch(names(it.reported, schemes))
                                    || erasure.deleted().stream()
                                            .map(Erasure.Deleted::file)
                                            .anyMatch(names(it.footprint().read(), schemes)))
                    .forEach(it -> it.erasure = erasure.id());
        }
    }

    private static Predicate<String> names(Collection<String> uris, Schemes schemes) {
        return uris.stream()
                        .flatMap(it -> DatasetName.of(it).stream())
                        .flatMap(it -> Stream.concat(Stream.of(it), it.aliases(schemes).stream()))
                        .map(DatasetName::uri)
                        .collect(Collectors.toSet())
                ::contains;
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
                    output.node().equals(task.name()) && !output.emptied()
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
