package io.runink.operations.engine;

import io.runink.api.barn.BarnImage;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DatasetFiles;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.engine.Engine;
import io.runink.api.error.Outcome;
import io.runink.api.error.Problem;
import io.runink.api.herd.Herd;
import io.runink.api.plan.Plan;
import io.runink.api.plan.Planner;
import io.runink.api.plan.Sizing;
import io.runink.api.plugin.Plugin;
import io.runink.api.run.Bindings;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.service.Quantities;
import io.runink.servicekit.context.ServiceContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Suggests an engine for a pipeline that is too large for this node. An engine is never selected
 * automatically, because it does not isolate slices from each other.
 */
public final class EngineAdvisor {

    /** The error codes of runs that ran out of scratch space or time. */
    private static final Set<String> OUTGROWN = Set.of("RNK-SLICE-020", "RNK-AGENT-014");

    private final ServiceContext context;
    private final Supplier<Planner> planner;
    private final Dag dag;
    private final String digest;

    public EngineAdvisor(
            ServiceContext context, Supplier<Planner> planner, Dag dag, String digest) {
        this.context = context;
        this.planner = planner;
        // Other pipelines do not wait for the Barn.
        Herd herd = dag.format() < Dag.BOUND ? null : herd(context, dag);
        this.dag = herd == null ? dag : Bindings.connect(dag, herd.connections());
        this.digest = digest;
    }

    /**
     * Suggests an engine if the sources exceed a slice's scratch space, or if the run would time
     * out at the throughput of the previous run.
     *
     * @param inputs URIs that replace those of sources, by node
     */
    public Optional<String> before(Map<String, String> inputs) {
        Collection<Engine> known = engines();
        Herd herd = known.isEmpty() ? null : herd(context, dag);
        if (herd == null || herd.engines().isEmpty()) {
            return Optional.empty();
        }
        long bytes = bytes(inputs);
        long scratch =
                plan(herd, null, Sizing.of(bytes)).stream()
                        .flatMap(it -> it.slices().stream())
                        .mapToLong(it -> it.resources().scratchBytes())
                        .filter(it -> it > 0)
                        .min()
                        .orElse(Long.MAX_VALUE);
        List<RunRecord> past = dag.policy().timeoutMillis() == 0 ? List.of() : past(herd);
        return obstacle(bytes, scratch, past)
                .flatMap(why -> engine(known, herd).map(it -> why + proposal(it)));
    }

    /** Suggests an engine if a run failed because it was too large for this node. */
    public Optional<String> after(RunReport report) {
        boolean outgrown =
                report.problems().stream().map(Problem::code).anyMatch(OUTGROWN::contains);
        Herd herd = outgrown ? herd(context, dag) : null;
        return herd == null
                ? Optional.empty()
                : engine(engines(), herd)
                        .map(it -> "The run was too large for this node." + proposal(it));
    }

    private static String proposal(String engine) {
        return " It would fit on '%s': add '--on %s', or preview with 'runi explain --on %s'."
                .formatted(engine, engine, engine);
    }

    private Collection<Engine> engines() {
        return new EngineStore(context.kernel().home()).readable();
    }

    /** Explains why an input of this size may not fit. */
    private Optional<String> obstacle(long bytes, long scratch, List<RunRecord> past) {
        if (bytes > scratch) {
            return Optional.of(
                    "The sources total %s, but a slice on this node has %s of scratch space."
                            .formatted(Quantities.bytes(bytes), Quantities.bytes(scratch)));
        }
        long most = dag.policy().timeoutMillis();
        long expected = past.stream().mapToLong(it -> millis(it, bytes)).max().orElse(0);
        return expected <= most
                ? Optional.empty()
                : Optional.of(
                        "At the throughput of its last run it would take %s, but the timeout is %s."
                                .formatted(Quantities.millis(expected), Quantities.millis(most)));
    }

    /** Scales a run's duration to an input size; 0 if its own input size is unknown. */
    private static long millis(RunRecord run, long bytes) {
        RunReport report = run.report();
        if (report == null || report.inputs().stream().anyMatch(it -> it.more() > 0)) {
            return 0;
        }
        long read =
                report.inputs().stream()
                        .flatMap(it -> it.files().stream())
                        .mapToLong(RunReport.InputFile::bytes)
                        .sum();
        return read == 0 ? 0 : Math.round(1.0 * report.millis() * bytes / read);
    }

    /** Returns the last run of the pipeline that completed without an engine, if any. */
    private List<RunRecord> past(Herd herd) {
        return context.runs().list().stream()
                .filter(it -> it.herd().equals(herd.name()))
                .filter(it -> it.scenario().equals(dag.scenario()))
                .filter(it -> it.status() == RunStatus.COMPLETED && here(it.origin()))
                .limit(1)
                .toList();
    }

    private static boolean here(@Nullable RunOrigin origin) {
        return origin == null || origin.engine().isEmpty();
    }

    private long bytes(Map<String, String> inputs) {
        Path workspace = context.workspace().root();
        return dag.nodes(Node.Source.class)
                .flatMap(it -> DatasetUri.parse(inputs.getOrDefault(it.name(), it.uri())).stream())
                .flatMap(it -> DatasetFiles.of(it.resolve(workspace).path()).stream())
                .mapToLong(EngineAdvisor::size)
                .sum();
    }

    private static long size(Path file) {
        try {
            return Files.size(file);
        } catch (IOException e) {
            // The file was deleted; the run will report that.
            return 0;
        }
    }

    /** Returns the pipeline's herd, or null if it is not registered. */
    private static @Nullable Herd herd(ServiceContext context, Dag dag) {
        BarnImage image = context.barn().image();
        if (!dag.herd().isEmpty()) {
            return image.herds().get(dag.herd());
        }
        List<Herd> meant = image.unnamed();
        return meant.size() == 1 ? meant.getFirst() : null;
    }

    /** Finds a granted engine that leaves no work on this node that needs scratch space. */
    private Optional<String> engine(Collection<Engine> known, Herd herd) {
        return known.stream()
                .filter(it -> herd.engines().contains(it.name()))
                .filter(engine ->
                        plan(herd, engine, Sizing.UNKNOWN)
                                .filter(plan ->
                                        plan.slices().stream()
                                                .filter(it -> it.engine() == null)
                                                .allMatch(it -> it.resources().scratchBytes() == 0))
                                .isPresent())
                .map(Engine::name)
                .findFirst();
    }

    private Optional<Plan> plan(Herd herd, @Nullable Engine engine, Sizing sizing) {
        List<Plugin> installed = context.plugins().installed();
        return planner.get().plan(dag, digest, herd, herd.isolation(), installed, engine, sizing)
                        instanceof Outcome.Done<Plan> done
                ? Optional.of(done.value())
                : Optional.empty();
    }
}
