package io.runink.slice.assembly;

import io.runink.api.contract.Contract;
import io.runink.api.contract.StepFunction.Cardinality;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.dag.Node.Work.Call;
import io.runink.api.dag.Node.Work.Decode;
import io.runink.api.dag.Node.Work.Mask;
import io.runink.api.dag.Node.Work.Plug;
import io.runink.api.dag.Node.Work.Validate;
import io.runink.api.dag.PythonStep;
import io.runink.api.dag.QueryThreads;
import io.runink.api.slice.Endpoint;
import io.runink.slice.command.ArrowOutput;
import io.runink.slice.command.CommandInput;
import io.runink.slice.command.CommandOutput;
import io.runink.slice.command.JsonLinesOutput;
import io.runink.slice.command.PythonInput;
import io.runink.slice.command.PythonOutput;
import io.runink.slice.command.RowOrigin;
import io.runink.slice.command.WireFormat;
import io.runink.slice.deadletter.Rejector;
import io.runink.slice.error.Failures;
import io.runink.slice.function.CallWork;
import io.runink.slice.function.CodeLoader;
import io.runink.slice.function.UserFunction;
import io.runink.slice.host.Grant;
import io.runink.slice.host.Grants;
import io.runink.slice.pipeline.Counters;
import io.runink.slice.pipeline.Inlet;
import io.runink.slice.pipeline.Stage;
import io.runink.slice.plugin.MemoryBudget;
import io.runink.slice.plugin.SlicePlugins;
import io.runink.slice.routing.NodeOutput;
import io.runink.slice.step.DecodeWork;
import io.runink.slice.step.MaskWork;
import io.runink.slice.step.PluginStep;
import io.runink.slice.step.StepStage;
import io.runink.slice.step.ValidateWork;
import io.runink.slice.step.Work;
import io.runink.slice.step.Work.Form;
import io.runink.spi.step.StepContext;
import io.runink.spi.step.StepRows;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.types.pojo.Schema;
import org.jspecify.annotations.Nullable;

/** Builds the stages of built-in steps, plugin steps, user functions and external commands. */
final class StepBuilder {

    private final SliceContext context;
    private final EdgeBuilder edges;
    private final OutputBuilder outputs;
    private final MemoryBudget memory;
    private final List<Inlet> inlets;
    private @Nullable ClassLoader code;

    /**
     * Creates a builder.
     *
     * @param inlets the list that collects the inlets of external commands
     */
    StepBuilder(
            SliceContext context,
            EdgeBuilder edges,
            OutputBuilder outputs,
            MemoryBudget memory,
            List<Inlet> inlets) {
        this.context = context;
        this.edges = edges;
        this.outputs = outputs;
        this.memory = memory;
        this.inlets = inlets;
    }

    /** Builds a step's input stages: one for all incoming edges, or one per edge. */
    List<Stage> inputs(Node.Step node) throws IOException {
        List<Edge> in = edges.into(node.name());
        if (in.isEmpty() || in.stream().map(Edge::kind).distinct().count() > 1) {
            throw Failures.claim(
                    "step '" + node.name() + "' receives no rows, or rows of two kinds");
        }
        Form form = in.getFirst().kind() == Edge.Kind.LEXICAL ? Form.TEXT : Form.TYPED;
        if (form == Form.TEXT && (node.work() instanceof Call || node.work() instanceof Plug)) {
            throw Failures.claim(
                    "step '" + node.name() + "' receives rows that have not been validated");
        }
        if (!(node.work() instanceof Plug plug)) {
            return List.of(step(node, form, in.size()));
        }
        return switch (plug.step()) {
            case SlicePlugins.COMMAND -> List.of(command(node, plug, in));
            case PythonStep.NAME -> List.of(python(node, in.size()));
            default -> plugin(node, plug, in);
        };
    }

    private Stage python(Node.Step node, int upstreams) throws IOException {
        String name = node.name();
        Counters counters = outputs.counters(name);
        counters.does(PythonStep.rowWise(node) ? Counters.Rows.KEEPS : Counters.Rows.MAKES);
        Contract contract = context.dag().contract(node.output());
        Stage rejections = edges.rejections(name);
        Rejector raised = outputs.rejector(context.dag().contract(node.input()), name, rejections);
        NodeOutput output =
                outputs.output(
                        name, contract, Form.TEXT, node.enforced(), List.of(raised), rejections);
        BufferAllocator allocator = context.allocator();
        PythonInput requests =
                new PythonInput(
                        context.dag(),
                        node,
                        context.exchange(),
                        grant(Endpoint.Role.COMMAND_IN, name).output(),
                        allocator);
        PythonOutput responses =
                new PythonOutput(
                        contract,
                        requests,
                        grant(Endpoint.Role.COMMAND_OUT, name).input(),
                        origin(name),
                        raised,
                        memory.spill(),
                        allocator);
        CommandInput input = new CommandInput(name, requests, counters, upstreams);
        inlets.add(input);
        inlets.add(new CommandOutput(name, responses, input, output));
        return input;
    }

    private Grant grant(Endpoint.Role role, String node) {
        Grants grants = context.grants();
        return grants.of(grants.endpointTo(role, node));
    }

    private RowOrigin origin(String node) {
        Set<Integer> sources = edges.sourcesOf(node);
        return new RowOrigin(node, Collections.min(sources), sources);
    }

    /** Builds a step that is executed by an external command. */
    private Stage command(Node.Step node, Plug plug, List<Edge> in) throws IOException {
        String name = node.name();
        outputs.counters(name).does(Counters.Rows.MAKES);
        Contract contract = context.dag().contract(node.output());
        NodeOutput output =
                outputs.output(
                        name,
                        contract,
                        Form.TEXT,
                        node.enforced(),
                        List.of(),
                        edges.rejections(name));
        Grant read = grant(Endpoint.Role.COMMAND_IN, name);
        Grant written = grant(Endpoint.Role.COMMAND_OUT, name);
        Schema schema = StepRows.schema(context.dag().contract(in.getFirst().contract()));
        RowOrigin origin = origin(name);
        BufferAllocator allocator = context.allocator();
        boolean lines =
                plug.parameters()
                        .getOrDefault(WireFormat.PARAMETER, List.of())
                        .contains(WireFormat.JSON_LINES);
        WireFormat format =
                lines
                        ? WireFormat.jsonLines(schema, read.output())
                        : WireFormat.arrow(schema, context.exchange(), read.output(), allocator);
        CommandOutput.Rows rows =
                lines
                        ? new JsonLinesOutput(name, contract, written.input(), origin, allocator)
                        : new ArrowOutput(
                                name, contract, written.input(), origin, memory.spill(), allocator);
        CommandInput input = new CommandInput(name, format, outputs.counters(name), in.size());
        inlets.add(input);
        inlets.add(new CommandOutput(name, rows, input, output));
        return input;
    }

    private Stage step(Node.Step node, Form form, int upstreams) throws IOException {
        Contract input = context.dag().contract(node.input());
        Contract output = context.dag().contract(node.output());
        BufferAllocator allocator = context.allocator();
        Stage rejections = edges.rejections(node.name());
        List<Rejector> own = new ArrayList<>();
        Work work =
                switch (node.work()) {
                    case Validate validate -> new ValidateWork(form);
                    case Mask mask ->
                            new MaskWork(input, mask.columns(), form, context.secrets(), allocator);
                    case Decode decode -> {
                        Rejector undecoded = outputs.rejector(input, node.name(), rejections);
                        own.add(undecoded);
                        yield new DecodeWork(input, decode.column(), output, undecoded, allocator);
                    }
                    case Plug plug -> throw new IllegalStateException(plug.step());
                    case Call call -> {
                        if (call.cardinality() == Cardinality.LIST) {
                            outputs.counters(node.name()).does(Counters.Rows.MAKES);
                        }
                        yield new CallWork(
                                node.name(),
                                code(),
                                UserFunction.find(node.name(), call, input, output, code()),
                                output,
                                call.cardinality(),
                                allocator);
                    }
                };
        NodeOutput out =
                outputs.output(node.name(), output, work.form(), node.enforced(), own, rejections);
        return new StepStage(work, out, upstreams);
    }

    private List<Stage> plugin(Node.Step node, Plug plug, List<Edge> in) throws IOException {
        Contract output = context.dag().contract(node.output());
        List<Contract> inputs =
                in.stream().map(it -> context.dag().contract(it.contract())).toList();
        Stage rejections = edges.rejections(node.name());
        List<Rejector> own =
                inputs.stream().map(it -> outputs.rejector(it, node.name(), rejections)).toList();
        outputs.counters(node.name()).does(Counters.Rows.of(context.plugins().traits(plug.step())));
        NodeOutput out =
                outputs.output(node.name(), output, Form.TYPED, node.enforced(), own, rejections);
        StepContext wanted =
                new StepContext(
                        node.name(),
                        plug.parameters(),
                        inputs,
                        output,
                        memory.stepBytes(plug.step()),
                        memory.spill(),
                        context.secrets(),
                        context.allocator(),
                        QueryThreads.of(context.dag(), node),
                        context.plugins().stepSettings(plug.step(), context.claim()));
        List<Stage> stages =
                PluginStep.create(
                                context.plugins().step(plug.step()),
                                wanted,
                                own,
                                context.dag().nodes().size(),
                                out)
                        .inputs(in.size());
        // The key of a deletion must be masked like that of its row.
        return plug.step().equals("mask") ? stages : stages.stream().map(out::bypass).toList();
    }

    private ClassLoader code() throws IOException {
        ClassLoader loader = code;
        if (loader == null) {
            Grants grants = context.grants();
            Grant grant = grants.of(grants.endpointTo(Endpoint.Role.CODE, ""));
            try (InputStream jar = grant.input()) {
                loader = CodeLoader.read(jar, Dag.class.getClassLoader());
            }
            code = loader;
        }
        return loader;
    }
}
