package io.runink.slice.shuffle;

import io.runink.api.contract.Contract;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.error.RuninkException;
import io.runink.api.plan.SlicePlan;
import io.runink.api.plan.Wire;
import io.runink.api.slice.Claim;
import io.runink.api.slice.PartAnswer;
import io.runink.api.slice.ShuffleWork;
import io.runink.api.slice.SliceMessage.Prepared;
import io.runink.slice.batch.RowSchema;
import io.runink.slice.deadletter.Rejector;
import io.runink.slice.host.GrantedSpill;
import io.runink.slice.part.FileGrant;
import io.runink.slice.pipeline.Broadcast;
import io.runink.slice.pipeline.ControlTotals;
import io.runink.slice.pipeline.Counters;
import io.runink.slice.pipeline.EdgeIndex;
import io.runink.slice.pipeline.EdgeStage;
import io.runink.slice.pipeline.QualityReport;
import io.runink.slice.pipeline.SelfTime;
import io.runink.slice.pipeline.Stage;
import io.runink.slice.plugin.MemoryBudget;
import io.runink.slice.plugin.SlicePlugins;
import io.runink.slice.routing.NodeOutput;
import io.runink.slice.staging.Staging;
import io.runink.slice.step.PluginStep;
import io.runink.spi.exchange.Exchange;
import io.runink.spi.secret.Secrets;
import io.runink.spi.step.StepContext;
import io.runink.spi.step.StepRows;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.RootAllocator;
import org.apache.arrow.vector.types.pojo.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Runs a step on the rows that the engine shuffled to one task. The node's rules are evaluated in
 * the next stage, since some of them use different keys.
 */
public final class StepTask {

    private final ShuffleWork work;
    private final int part;
    private final SlicePlugins plugins;
    private final Exchange exchange;
    private final Staging staging;
    private final Dag dag;
    private final EdgeIndex edges;

    /** The step's incoming edges, by input. Its output is counted on the first of them. */
    private final List<Integer> into;

    private final boolean orders;
    private final KeyedStep step;
    private final Counters counters;
    private final ControlTotals totals;
    private final QualityReport report = new QualityReport();
    private final SortedMap<Integer, String> files = new TreeMap<>();
    private String records = "";
    private @Nullable PluginStep running;

    /** Creates a task that either runs the step or restores the order of its output. */
    public StepTask(
            ShuffleWork work, int part, SlicePlugins plugins, Exchange exchange, Staging staging) {
        this.staging = staging;
        this.work = work;
        this.part = part;
        this.plugins = plugins;
        this.exchange = exchange;
        this.dag = work.claim().dag();
        this.edges = EdgeIndex.of(dag);
        this.into = edges.into(work.node());
        this.orders = work.phase() == ShuffleWork.Phase.ORDER;
        KeyedStep own = KeyedStep.of(dag, work.node());
        this.step = orders ? own.inOrder(output()) : own;
        this.counters = new Counters(work.node(), new SelfTime());
        this.totals = new ControlTotals(edges);
    }

    /** Returns the node's output contract. */
    private Contract output() {
        return dag.contract(((Node.Step) dag.node(work.node())).output());
    }

    /**
     * Processes the blocks of rows in order. Returns the result, even if the step fails the run;
     * throws only on engine failures.
     */
    public PartAnswer run(Iterator<byte[][]> blocks) throws IOException {
        Claim claim = claim();
        BufferAllocator allocator = new RootAllocator(MemoryBudget.allocatorBytes(claim));
        FileGrant scratch = FileGrant.scratchSpace();
        List<Rejector> rejectors = new ArrayList<>();
        try {
            GrantedSpill spill =
                    new GrantedSpill(scratch.scratch(), claim.slice().resources().scratchBytes());
            feed(blocks, inputs(claim, spill, rejectors, allocator), allocator);
        } catch (RuninkException e) {
            return PartAnswer.failed(e.problems(), report.rules(), 0, 0);
        } finally {
            if (running != null) {
                running.abandon();
            }
            scratch.close();
        }
        allocator.close();
        return new PartAnswer(
                List.of(),
                List.of(),
                orders ? null : prepared(rejectors),
                files,
                records,
                0,
                0,
                0,
                List.of(),
                new TreeMap<>(),
                PartAnswer.RawText.NONE);
    }

    /** Returns a claim for only this node, so that it gets the memory of a whole slice. */
    private Claim claim() {
        Claim all = work.claim();
        SlicePlan plan = all.slice();
        return new Claim(
                all.run(),
                all.herd(),
                all.token(),
                all.issuer(),
                new SlicePlan(
                        plan.name(),
                        List.of(work.node()),
                        plan.resources(),
                        plan.plugins(),
                        plan.reason()),
                dag,
                List.of(),
                all.configuration(),
                Map.of(),
                List.of());
    }

    private List<Stage> inputs(
            Claim claim, GrantedSpill spill, List<Rejector> rejectors, BufferAllocator allocator)
            throws IOException {
        counters.does(Counters.Rows.of(plugins.traits(step.step())));
        Stage rejections = rejections(allocator);
        List<Contract> came =
                orders
                        ? List.of(output())
                        : into.stream().map(it -> dag.contract(edges.at(it).contract())).toList();
        came.forEach(it ->
                rejectors.add(new Rejector(dag, it, counters, allocator, rejections, report)));
        NodeOutput output =
                new NodeOutput(counters, null, yielded(allocator), rejectors, rejections, false);
        MemoryBudget memory = new MemoryBudget(claim, plugins, spill);
        StepContext context =
                new StepContext(
                        work.node(),
                        step.parameters(),
                        step.inputs(),
                        step.output(),
                        memory.stepBytes(step.step()),
                        spill,
                        Secrets.NONE,
                        allocator,
                        1,
                        plugins.stepSettings(step.step(), claim));
        running =
                PluginStep.create(
                        plugins.step(step.step()), context, rejectors, dag.nodes().size(), output);
        List<Stage> inputs = running.inputs(step.inputs().size());
        List<Stage> counted = new ArrayList<>();
        for (int i = 0; i < inputs.size(); i++) {
            counted.add(orders ? inputs.get(i) : counted(into.get(i), inputs.get(i)));
        }
        return counted;
    }

    private Stage counted(int edge, Stage input) {
        return step.marked()
                ? Watermarks.counted(totals.arrived(edge), counters, input)
                : totals.counted(edge, input);
    }

    /** Feeds the blocks to the step, starting with the last input. */
    private void feed(Iterator<byte[][]> blocks, List<Stage> inputs, BufferAllocator allocator)
            throws IOException {
        List<ShuffledRows> rows = new ArrayList<>();
        for (int i = 0; i < inputs.size(); i++) {
            rows.add(new ShuffledRows(step.inputs().get(i), allocator, inputs.get(i)));
        }
        int open = inputs.size();
        while (blocks.hasNext()) {
            byte[][] block = blocks.next();
            int input = ShuffleWriter.input(block[0]);
            while (open > input + 1) {
                rows.get(--open).end();
            }
            rows.get(input).read(block[1]);
        }
        while (open > 0) {
            rows.get(--open).end();
        }
    }

    private Stage rejections(BufferAllocator allocator) throws IOException {
        List<Stage> targets = new ArrayList<>();
        for (int place : orders ? List.<Integer>of() : edges.rejectionsOf(work.node())) {
            int line = Wire.lineOf(edges.all(), place, work.claim().slice().nodes()::contains);
            targets.add(file(line, RowSchema.text(RowSchema.REJECTION), allocator));
        }
        return new Broadcast(targets);
    }

    /** Returns the target of the step's output: the reordering tasks, or the next stage. */
    private Stage yielded(BufferAllocator allocator) throws IOException {
        if (step.placed() && !orders) {
            Path file = path("rows");
            records = file.toString();
            return totals.leaving(
                    into.getFirst(), ShuffleWriter.stage(staging.create(file), part, step, work));
        }
        Schema schema = StepRows.schema(output());
        Stage file = file(into.getFirst(), schema, allocator);
        if (orders) {
            return file;
        }
        Stage counted = totals.leaving(into.getFirst(), file);
        return step.marked() ? Watermarks.without(schema, allocator, counted) : counted;
    }

    private Path path(String what) {
        return Path.of(work.folder(), part + "-" + what + "-" + UUID.randomUUID());
    }

    private Stage file(int place, Schema schema, BufferAllocator allocator) throws IOException {
        Path file = path("edge-" + place);
        files.put(place, file.toString());
        OutputStream stream = FileGrant.writing(staging, file).output();
        return new EdgeStage(
                edges.at(place), schema, rows -> exchange.writer(rows, stream), allocator);
    }

    private Prepared prepared(List<Rejector> rejectors) {
        SortedMap<String, Long> byRule = new TreeMap<>();
        rejectors.forEach(rejector ->
                rejector.byRule().forEach((rule, rows) -> byRule.merge(rule, rows, Long::sum)));
        return new Prepared(
                List.of(counters.figures()),
                List.of(),
                byRule,
                report.rules(),
                report.holds(),
                report.warnings(),
                List.of(),
                List.of(),
                new TreeMap<>(),
                List.of(),
                totals.of(List.of(counters)));
    }
}
