package io.runink.agent.commit;

import io.runink.agent.error.AgentError;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.dag.TaskNode;
import io.runink.api.error.Problem;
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
import io.runink.dataset.LostChanges;
import io.runink.dataset.PipelineUse;
import io.runink.dataset.RunUse;
import io.runink.dataset.TaskUse;
import io.runink.dataset.WeakLayer;
import io.runink.support.run.RunAttributes;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the Barn what a run reads and writes. Used only by the thread that supervises the run. */
public final class DatasetRecorder {

    private static final Logger LOG = LoggerFactory.getLogger(DatasetRecorder.class);
    private static final AtomicBoolean SERIALIZED = new AtomicBoolean();

    private final Assignment assignment;
    private final Barn barn;
    private final SecretProvider secrets;
    private final Plugins plugins;
    private final boolean internal;
    private final Supplier<PipelineUse> pipeline;
    private final Bindings bindings;
    private final DatasetRecords records;
    private final Map<String, String> fingerprints = new HashMap<>();
    private @Nullable RunUse use;

    /** Whether the analysis has failed. The Barn then records the outputs with unknown content. */
    private boolean failed;

    /** The writes that were too many for the commit, and that {@link #completed} must end. */
    private List<DatasetWrite> separate = List.of();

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
        this.internal = origin == null || RunAttributes.of(origin).internal();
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
        boolean _ = enabled();
    }

    private boolean enabled() {
        if (internal || failed || !barn.recordsDatasets()) {
            return false;
        }
        try {
            if (use == null) {
                RunUse.Extent extent = new RunUse.Extent(false, _ -> false, Set.of(), _ -> false);
                DatasetUpdate.Begin update = begin(extent, _ -> true);
                if (!SERIALIZED.getAndSet(true)) {
                    // The result is not needed, but the first serialization loads classes.
                    DatasetUpdate _ = DatasetUpdate.parse(update.text());
                }
            }
        } catch (RuntimeException e) {
            LOG.warn("the datasets of the run cannot be analyzed", e);
            failed = true;
        }
        return !failed;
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
        if (!enabled()) {
            return "";
        }
        Predicate<String> rejecting =
                node ->
                        report.steps().stream()
                                .anyMatch(it -> it.step().equals(node) && it.rejected() > 0);

        use().include(DatasetRecords.of(new RetryingBarn(barn).ask(barn::image)));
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
        if (records.batches(update.reads(), DatasetUpdate.Read::dataset).size() <= 1
                && records.batches(update.writes(), DatasetWrite::dataset).size() <= 1) {
            return new DatasetUpdate.Begin(update.reads(), update.writes(), List.copyOf(losing))
                    .text();
        }
        // A lost change must be recorded together with the end of its run.
        Map<Boolean, List<DatasetWrite>> lacking =
                update.writes().stream()
                        .collect(Collectors.partitioningBy(it -> losing.contains(it.node())));
        separate = lacking.getOrDefault(false, List.of());
        submitBegin(update.reads(), separate);
        return new DatasetUpdate.Begin(
                        List.of(), lacking.getOrDefault(true, List.of()), List.copyOf(losing))
                .text();
    }

    /** Returns the datasets for the commit of a dry run. */
    public static String nothing() {
        return new DatasetUpdate.Begin(List.of(), List.of()).text();
    }

    /** Ends the writes that the commit of a completed run did not include. */
    public void completed() throws InterruptedException {
        if (!separate.isEmpty()) {
            submitEnd(separate);
        }
    }

    private void submitBegin(List<DatasetUpdate.Read> reads, List<DatasetWrite> writes)
            throws InterruptedException {
        for (List<DatasetUpdate.Read> some : records.batches(reads, DatasetUpdate.Read::dataset)) {
            submit(new DatasetUpdate.Begin(some, List.of()));
        }
        for (List<DatasetWrite> some : records.batches(writes, DatasetWrite::dataset)) {
            submit(new DatasetUpdate.Begin(List.of(), some));
        }
    }

    /** Without an end, the earlier layers remain. That is no reason to fail a finished effect. */
    private void submitEnd(List<DatasetWrite> writes) throws InterruptedException {
        try {
            storeContents();
            for (List<DatasetWrite> some : records.batches(writes, DatasetWrite::dataset)) {
                submit(new DatasetUpdate.End(some));
            }
        } catch (RuninkException e) {
            LOG.warn("the dataset records still list the earlier rows: {}", e.getMessage());
        }
    }

    /** Warns of the stored rows that the run leaves with weaker masks than it applies. */
    public List<Problem> weakMasks(Predicate<String> fromStart, Set<String> deleting) {
        if (!enabled()) {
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
        return List.copyOf(warnings);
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
            List<DatasetWrite> writes = writes(task, false);
            storeContents();
            submitBegin(task.reads(), writes);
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
            submitEnd(writes(task, finished));
        }
    }

    private List<DatasetWrite> writes(TaskUse task, boolean finished) {
        return Stream.concat(
                        task.writes(this::own, finished).stream(),
                        task.undeclared(finished).stream())
                .toList();
    }

    private boolean own(TaskPart part) {
        return part.run().equals(assignment.run());
    }

    private Optional<TaskUse> task(List<TaskPart> parts) {
        return enabled()
                ? TaskNode.of(use().dag()).map(it -> new TaskUse(use(), it, parts))
                : Optional.empty();
    }

    private void storeContents() throws InterruptedException {
        for (DatasetUpdate it :
                DatasetUpdate.batches(use().takeContents(), DatasetUpdate.Contents::new)) {
            submit(it);
        }
    }

    private void submit(DatasetUpdate update) throws InterruptedException {
        BarnCommand command = new BarnCommand.RecordDatasets(assignment.run(), update.text());
        long _ = new RetryingBarn(barn).ask(() -> barn.submit(command));
    }
}
