package io.runink.slice;

import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.dag.RemoteUri;
import io.runink.api.engine.StagingBucket;
import io.runink.api.error.ErrorType;
import io.runink.api.error.RuninkException;
import io.runink.api.plan.SlicePlan;
import io.runink.api.plan.Wire;
import io.runink.api.run.RunReport.RuleFigures;
import io.runink.api.slice.Claim;
import io.runink.api.slice.Endpoint;
import io.runink.api.slice.EngineTask;
import io.runink.api.slice.EngineTask.Purpose;
import io.runink.api.slice.PartAnswer;
import io.runink.api.slice.PartWork;
import io.runink.api.slice.SliceMessage;
import io.runink.api.slice.SourcePart;
import io.runink.slice.assembly.EdgeRelay;
import io.runink.slice.assembly.Pipeline;
import io.runink.slice.assembly.PipelineBuilder;
import io.runink.slice.assembly.SliceContext;
import io.runink.slice.host.Grant;
import io.runink.slice.host.Grants;
import io.runink.slice.part.FileGrant;
import io.runink.slice.part.PartKeys;
import io.runink.slice.part.SlicePart;
import io.runink.slice.plugin.MemoryBudget;
import io.runink.slice.plugin.SlicePlugins;
import io.runink.slice.staging.RunFiles;
import io.runink.spi.connector.Network;
import io.runink.spi.exchange.Exchange;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.memory.RootAllocator;

/**
 * Runs one part of a source, or of a step's output, through the downstream nodes. It works like a
 * slice whose descriptors are files. Output file names are unique to each attempt.
 */
final class PartTask {

    private final EngineTask message;
    private final RunFiles files;
    private final PartWork work;
    private final SourcePart source;
    private final int part;
    private final SlicePlugins plugins;
    private final Exchange exchange;
    private final Claim all;
    private final Dag dag;
    private final String attempt;
    private final ByteArrayOutputStream origins = new ByteArrayOutputStream();
    private final List<Endpoint> endpoints = new ArrayList<>();
    private final List<Grant> grants = new ArrayList<>();
    private final SortedMap<Integer, String> edges = new TreeMap<>();

    PartTask(
            EngineTask message, int task, SlicePlugins plugins, Exchange exchange, RunFiles files) {
        this.message = message;
        this.files = files;
        this.work = (PartWork) message.work();
        this.part = work.chosen().get(task);
        this.source = work.parts().get(part);
        this.plugins = plugins;
        this.exchange = exchange;
        this.all = Objects.requireNonNull(work.claim(), "claim is null");
        this.dag = all.dag();
        this.attempt =
                String.format(
                        Locale.ROOT,
                        "%06d%019d",
                        part,
                        new SecureRandom().nextLong(Long.MAX_VALUE));
    }

    /** Returns the part's result, even if a rule fails the run; throws only on engine failures. */
    PartAnswer run() throws IOException {
        BufferAllocator allocator = new RootAllocator(MemoryBudget.allocatorBytes(all));
        Path keyFile = file("keys");
        try (PartKeys keys =
                new PartKeys(
                        part,
                        work.parts().size(),
                        files.staging(),
                        keyFile,
                        message.purpose() != Purpose.OUTPUT)) {
            SlicePart slice =
                    new SlicePart(
                            source,
                            keys,
                            work.masked().contains(part),
                            message.access().sinks(),
                            attempt);
            Claim claim = claim(allocator);
            Grants granted = new Grants(claim, grants);
            try {
                return answer(claim, granted, slice, keys, allocator);
            } catch (RuninkException e) {
                return failed(e, List.of(), slice);
            } finally {
                granted.close();
            }
        }
    }

    private PartAnswer answer(
            Claim claim, Grants granted, SlicePart slice, PartKeys keys, BufferAllocator allocator)
            throws IOException {
        Pipeline pipeline =
                PipelineBuilder.build(
                        new SliceContext(
                                claim,
                                granted,
                                files.secrets(),
                                Network.NONE,
                                plugins,
                                exchange,
                                allocator,
                                slice,
                                null));
        SliceRun run = new SliceRun(pipeline);
        SliceMessage prepared;
        try {
            keys.answer(work.keys().stream().filter(it -> it.part() == part).toList());
            run.run();
            prepared = run.prepare();
            run.leave();
        } catch (RuninkException e) {
            run.abort();
            return failed(e, run.broken(), slice);
        }
        if (origins.size() > 0) {
            try (OutputStream output = files.staging().create(file("origins"))) {
                origins.writeTo(output);
            }
            edges.put(PartAnswer.ORIGINS, file("origins").toString());
        }
        PartAnswer answer =
                new PartAnswer(
                        List.of(),
                        List.of(),
                        prepared,
                        edges,
                        keys.file(),
                        keys.digest(),
                        slice.first(),
                        slice.next(),
                        slice.states(),
                        pipeline.report().seen(),
                        slice.raw());
        allocator.close();
        return answer;
    }

    /** Lets the engine retry if an external system failed, possibly only for this executor. */
    private PartAnswer failed(RuninkException failure, List<RuleFigures> broken, SlicePart slice)
            throws IOException {
        boolean connects =
                StagingBucket.usedBy(message.access().engine())
                        || !message.access().sinks().isEmpty()
                        || RemoteUri.parse(source.uri()).isPresent();
        if (connects
                && failure.problems().stream().allMatch(it -> it.type() == ErrorType.EXTERNAL)) {
            throw new IOException(failure.getMessage());
        }
        return PartAnswer.failed(failure.problems(), broken, slice.first(), slice.next());
    }

    private Claim claim(BufferAllocator allocator) throws IOException {
        SlicePlan plan = all.slice();
        Set<String> onEngine = Set.copyOf(plan.nodes());
        Set<String> nodes = reached();
        grant(reading(Path.of(work.code())), Endpoint.Role.CODE, "", "", "", 0);
        if (all.endpoints().stream().anyMatch(it -> it.role() == Endpoint.Role.ERASED_KEYS)) {
            Path erased = PartWork.erasedKeys(Path.of(work.code()));
            grant(reading(erased), Endpoint.Role.ERASED_KEYS, "", "", "", 0);
        }
        boolean reads = dag.node(source.source()) instanceof Node.Source;
        if (reads) {
            grant(
                    FileGrant.of(() -> files.open(dag, source)),
                    Endpoint.Role.INPUT,
                    source.source(),
                    "",
                    source.uri(),
                    source.bytes());
        }
        long scratch = plan.resources().scratchBytes();
        if (scratch > 0) {
            grant(FileGrant.scratchSpace(), Endpoint.Role.SPILL, "", "", "", scratch);
        }
        List<Edge> known = dag.edges();
        for (int place : EdgeRelay.leaving(dag, nodes)) {
            Edge edge = known.get(place);
            Path file = file("edge-" + place);
            Grant rows =
                    message.purpose() == Purpose.KEYS
                            ? FileGrant.of(OutputStream::nullOutputStream)
                            : FileGrant.writing(files.staging(), file);
            grant(rows, Endpoint.Role.EDGE_OUT, edge.from(), edge.to(), "", 0);
            edges.put(Wire.lineOf(known, place, onEngine::contains), file.toString());
        }
        bring(nodes, reads, allocator);
        grantSinks(nodes);
        return new Claim(
                all.run(),
                all.herd(),
                all.token(),
                all.issuer(),
                new SlicePlan(
                        plan.name(),
                        plan.nodes().stream().filter(nodes::contains).toList(),
                        plan.resources(),
                        plan.plugins(),
                        plan.reason()),
                dag,
                endpoints,
                all.configuration(),
                all.bookmarks(),
                List.of(),
                Set.of(),
                all.staging());
    }

    private void grantSinks(Set<String> nodes) {
        grant(FileGrant.of(() -> origins), Endpoint.Role.ORIGINS, "", "", "", 0);
        for (var sink : message.access().sinks().entrySet()) {
            String uri = sink.getValue().uri();
            Grant output = FileGrant.scratchSpace();
            if (RemoteUri.parse(uri).isEmpty() && nodes.contains(sink.getKey())) {
                int index = dag.nodes().indexOf(dag.node(sink.getKey()));
                Path file = file("output-" + index);
                output = FileGrant.writing(files.staging(), file);
                edges.put(PartAnswer.output(index), file.toString());
            }
            grant(output, Endpoint.Role.OUTPUT, "", sink.getKey(), uri, 0);
        }
    }

    private FileGrant reading(Path file) {
        return FileGrant.of(() -> files.staging().open(file));
    }

    /**
     * Grants the receiving ends of the edges into the given nodes.
     *
     * @param reads whether the part belongs to a source; otherwise its rows arrive on the first
     *     input edge of the step that emitted them
     */
    private void bring(Set<String> nodes, boolean reads, BufferAllocator allocator)
            throws IOException {
        boolean brought = reads;
        for (Edge edge : dag.edges()) {
            boolean comes = nodes.contains(edge.to()) && !nodes.contains(edge.from());
            boolean own = !brought && edge.to().equals(source.source());
            if (comes && (own || edge.kind() != Edge.Kind.REJECTIONS)) {
                // Rows of other sources are processed by other parts.
                FileGrant rows =
                        own
                                ? reading(source.path())
                                : FileGrant.of(EdgeRelay.empty(dag, edge, exchange, allocator));
                brought |= own;
                grant(rows, Endpoint.Role.EDGE_IN, edge.from(), edge.to(), "", 0);
            }
        }
    }

    private void grant(
            Grant grant, Endpoint.Role role, String from, String to, String uri, long bytes) {
        grants.add(grant);
        endpoints.add(new Endpoint(role, from, to, uri, bytes));
    }

    private Path file(String what) {
        return Path.of(work.folder(), what + "-" + attempt);
    }

    /** Returns the source and the nodes of this stage that its rows reach. */
    private Set<String> reached() {
        Set<String> reached = new HashSet<>(Set.of(source.source()));
        for (String node : work.nodes()) {
            boolean comes =
                    dag.edges().stream()
                            .filter(it -> it.kind() != Edge.Kind.REJECTIONS)
                            .anyMatch(it -> it.to().equals(node) && reached.contains(it.from()));
            if (comes || dag.node(node) instanceof Node.Dlq) {
                reached.add(node);
            }
        }
        return reached;
    }
}
