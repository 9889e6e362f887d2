package io.runink.agent.commit;

import io.runink.dataset.WeakLayer;
import io.runink.api.error.Problem;
import io.runink.agent.error.AgentError;
import io.runink.dataset.LostChanges;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.dag.TaskNode;
import io.runink.api.error.RuninkException;
import io.runink.api.plan.Assignment;
import io.runink.api.plugin.Plugins;
import io.runink.api.run.Bindings;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.secret.SecretProvider;
import io.runink.api.table.Tables;
import io.runink.api.task.TaskPart;
import io.runink.dataset.DatasetRecords;
import io.runink.dataset.DatasetUpdate;
import io.runink.dataset.DatasetWrite;
import io.runink.dataset.Form;
import io.runink.dataset.PipelineUse;
import io.runink.dataset.RunUse;
import io.runink.dataset.TaskUse;
import io.runink.support.run.RunAttributes;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Tells the Barn what a run reads and writes. Used only by the thread that supervises the run. */
public final class DatasetRecorder {

    private final Assignment assignment;
    private final Barn barn;
    private final SecretProvider secrets;
    private final Plugins plugins;
    private final boolean enabled;
    private final Supplier<PipelineUse> pipeline;
    private final Bindings bindings;
    private final DatasetRecords records;
    private final Map<String, String> fingerprints = new HashMap<>();
    private @Nullable RunUse use;

    /**
     * Does no work yet.
     *
     * @param image the state from before the run reads
     */
    public DatasetRecorder(
            Assignment assignment,
            RunRecord run,
            Dag compiled,
            BarnImage image,
            Barn barn,
            Plugins plugins,
            SecretProvider secrets) {
        this.assignment = assignment;
        this.barn = barn;
        this.secrets = secrets;
        this.plugins = plugins;
        this.records = DatasetRecords.of(image);
        RunOrigin origin = run.origin();
        this.enabled =
                records.since().isPresent()
                        && origin != null
                        && !RunAttributes.of(origin).internal();
        Path workspace = Path.of(assignment.workspace());
        this.bindings = Bindings.of(run);
        this.pipeline = () -> new PipelineUse(run.herd(), compiled, bindings, workspace, plugins);
    }

    private RunUse use() {
        if (use == null) {
            use = new RunUse(pipeline.get(), bindings, records, this::fingerprint);
        }
        return use;
    }

    private String fingerprint(String secret) {
        return fingerprints.computeIfAbsent(secret, this::open);
    }

    private String open(String secret) {
        try {
            Optional<byte[]> value = secrets.open(assignment.plan().herd(), secret);
            String fingerprint = value.map(it -> Form.Mask.fingerprint(barn.id(), it)).orElse("");
            value.ifPresent(it -> Arrays.fill(it, (byte) 0));
            return fingerprint;
        } catch (RuninkException e) {
            // The slice that needs the secret reports this. The records treat it as unknown.
            return "";
        }
    }

    /** Analyzes the pipeline while its slices start, so that the commit need not wait for it. */
    public void prepare() {
        if (enabled) {
            RunUse.Extent extent = new RunUse.Extent(false, _ -> false, Set.of(), _ -> false);
            String _ = begin(extent, _ -> true).text();
        }
    }

    private DatasetUpdate.Begin begin(RunUse.Extent extent, Predicate<Node> hasRows) {
        List<DatasetWrite> writes = new ArrayList<>();
        for (Node node : use().dag().nodes()) {
            Optional<DatasetWrite> write =
                    switch (node) {
                        case Node.Sink it -> use().write(it, extent);
                        case Node.Dlq it -> use().write(it);
                        case Node.Source _, Node.Step _ -> Optional.empty();
                    };
            write.filter(it -> it.rewrite() != DatasetWrite.Rewrite.NONE || hasRows.test(node))
                    .ifPresent(writes::add);
        }
        return new DatasetUpdate.Begin(use().reads(), writes);
    }

    /**
     * Returns the datasets for the commit of the run, after storing their contents.
     *
     * @param fromStart whether an incremental source has read all of its rows
     * @param deleting the sinks that follow deletes and have received their complete dataset
     * @param resumed the sources whose bookmarks the run moves
     */
    public String commit(
            RunReport report,
            Predicate<String> fromStart,
            Set<String> deleting,
            Set<String> resumed)
            throws InterruptedException {
        if (!enabled) {
            return "";
        }
        Predicate<String> rejecting =
                node ->
                        report.steps().stream()
                                .anyMatch(it -> it.step().equals(node) && it.rejected() > 0);

        Dag dag = use().dag();
        Set<String> losing =
                report.rows().quarantined() == 0 || LostChanges.retained(dag)
                        ? Set.of()
                        : LostChanges.sinks(dag, plugins, rejecting, resumed);
        DatasetUpdate.Begin update =
                begin(
                        new RunUse.Extent(
                                assignment.replay() != null, fromStart, deleting, rejecting),
                        it -> losing.contains(it.name()) || mayChange(it, report));
        storeContents();
        return new DatasetUpdate.Begin(update.reads(), update.writes(), List.copyOf(losing)).text();
    }

    /** Warns of the stored rows that the run leaves with weaker masks than it applies. */
    public List<Problem> weakMasks(Predicate<String> fromStart, Set<String> deleting) {
        if (!enabled) {
            return List.of();
        }
        RunUse.Extent extent =
                new RunUse.Extent(assignment.replay() != null, fromStart, deleting, _ -> false);
        List<Problem> warnings = new ArrayList<>();
        for (Node.Sink sink : use().dag().nodes(Node.Sink.class).toList()) {
            use().write(sink, extent)
                    .flatMap(it -> remaining(sink, it))
                    .ifPresent(it ->
                            warnings.add(
                                    AgentError.WEAK_MASK.problem(
                                            "earlier rows of sink '"
                                                    + sink.name()
                                                    + "' "
                                                    + it.problem(),
                                            "run 'runi refresh --herd "
                                                    + assignment.plan().herd()
                                                    + "'")));
        }
        return warnings;
    }

    private Optional<WeakLayer> remaining(Node.Sink sink, DatasetWrite write) {
        boolean overwrites =
                write.rewrite() == DatasetWrite.Rewrite.ALL
                        || write.rewrite() == DatasetWrite.Rewrite.ROWS;
        return records.find(write.dataset().id()).stream()
                .filter(record ->
                        record.layers().stream()
                                .anyMatch(it -> !it.content().equals(write.content())))
                .flatMap(it -> WeakLayer.of(records, it, use().content(sink)).stream())
                .filter(it ->
                        it.acceptance() == null && it.layer().pipeline().equals(write.pipeline()))
                .filter(it -> !overwrites || !it.layer().periods().minus(write.periods()).none())
                .findFirst();
    }

    /** A sink that follows deletes can change its table without writing a row. */
    private static boolean mayChange(Node node, RunReport report) {
        if (!(node instanceof Node.Sink sink)) {
            return report.rows().quarantined() > 0;
        }
        return Tables.followsDeletes(sink)
                || report.outputs().stream()
                        .anyMatch(it -> it.name().equals(sink.name()) && it.rows() > 0);
    }

    /** Adds the layers of a task, before its effect begins. */
    public void beginTask(List<TaskPart> parts) throws InterruptedException {
        TaskUse task = task(parts).orElse(null);
        if (task != null) {
            List<DatasetWrite> writes = task.writes(this::own, false);
            storeContents();
            submit(
                    DatasetUpdate.batches(
                            task.reads(), it -> new DatasetUpdate.Begin(it, List.of())));
            submit(DatasetUpdate.batches(writes, it -> new DatasetUpdate.Begin(List.of(), it)));
        }
    }

    /**
     * Records what a task has changed.
     *
     * @param finished whether it has succeeded
     */
    public void endTask(List<TaskPart> parts, boolean finished) throws InterruptedException {
        TaskUse task = task(parts).orElse(null);
        if (task != null) {
            List<DatasetWrite> writes = task.writes(this::own, finished);
            storeContents();
            submit(DatasetUpdate.batches(writes, DatasetUpdate.End::new));
        }
    }

    private boolean own(TaskPart part) {
        return part.run().equals(assignment.run());
    }

    private Optional<TaskUse> task(List<TaskPart> parts) {
        return enabled
                ? TaskNode.of(use().dag()).map(it -> new TaskUse(use(), it, parts))
                : Optional.empty();
    }

    private void storeContents() throws InterruptedException {
        submit(DatasetUpdate.batches(use().takeContents(), DatasetUpdate.Contents::new));
    }

    private void submit(List<DatasetUpdate> updates) throws InterruptedException {
        for (DatasetUpdate update : updates) {
            BarnCommand command = new BarnCommand.RecordDatasets(assignment.run(), update.text());
            long _ = new RetryingBarn(barn).ask(() -> barn.submit(command));
        }
    }
}
