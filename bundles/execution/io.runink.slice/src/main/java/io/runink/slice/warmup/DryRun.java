package io.runink.slice.warmup;

import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.error.RuninkException;
import io.runink.api.plan.SlicePlan;
import io.runink.api.plan.Wire;
import io.runink.api.slice.Claim;
import io.runink.api.slice.Endpoint;
import io.runink.api.slice.Endpoint.Role;
import io.runink.api.slice.SliceMessage;
import io.runink.api.slice.SliceMessage.Commit;
import io.runink.api.slice.SliceMessage.Prepared;
import io.runink.json.Json;
import io.runink.posix.OpenMode;
import io.runink.posix.Posix;
import io.runink.posix.Received;
import io.runink.posix.TextChannel;
import io.runink.slice.error.Failures;
import io.runink.slice.host.ControlLink;
import io.runink.slice.host.PosixLink;
import io.runink.slice.plugin.SlicePlugins;
import java.io.ByteArrayOutputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** A run without an agent, whose slices are threads in this JVM and whose files are in memory. */
final class DryRun {

    private static final int SEND_MILLIS_MAX = 10_000;
    private static final int MESSAGE_BYTES_MAX = 1 << 20;

    /** The size of a ring slot; more than the warm-up rows need. */
    private static final long SLOT_BYTES = 1 << 20;

    private static final Path NOWHERE = Path.of("/dev/null");

    private final WarmUpDag rehearsed;
    private final SlicePlugins plugins;
    private final ClaimedSlice slice;
    private final int[] output = Posix.streamPair();
    private final Map<Edge, int[]> edges = new HashMap<>();
    private final List<TextChannel> agents = new ArrayList<>();

    private volatile boolean stopped;

    DryRun(WarmUpDag rehearsed, SlicePlugins plugins, ClaimedSlice slice) {
        this.rehearsed = rehearsed;
        this.plugins = plugins;
        this.slice = slice;
    }

    /** A descriptor that is sent with a claim, and its endpoint. */
    private record Given(Endpoint endpoint, int descriptor) {}

    /**
     * Executes the run.
     *
     * @param inputs the input bytes by source; other sources are empty
     * @return the output of the sink {@link WarmUpDag#READ}, if it exists
     */
    byte[] run(Map<String, byte[]> inputs) throws IOException {
        List<Thread> slices = new ArrayList<>();
        for (SlicePlan plan : rehearsed.slices()) {
            int[] control = Posix.datagramPair();
            TextChannel agent = new TextChannel(control[0], SEND_MILLIS_MAX);
            claim(agent, plan, given(plan.nodes(), inputs));
            slices.add(Thread.ofPlatform().name("dry-run").daemon().start(() -> work(control[1])));
            Thread.ofPlatform().name("dry-agent").daemon().start(() -> decide(agent));
            watch(agent);
        }
        Posix.close(output[0]);
        try (FileInputStream written = new FileInputStream(Posix.adopt(output[1]))) {
            byte[] bytes = written.readAllBytes();
            for (Thread slice : slices) {
                slice.join();
            }
            return bytes;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new byte[0];
        } finally {
            stop();
        }
    }

    private synchronized void watch(TextChannel agent) {
        agents.add(agent);
        if (stopped) {
            agent.close();
        }
    }

    /** Stops the run by closing the control channels: a slice exits when its agent is gone. */
    synchronized void stop() {
        stopped = true;
        agents.forEach(TextChannel::close);
    }

    /** Commits what a slice has prepared. */
    private void decide(TextChannel agent) {
        try {
            Optional<Received> said = agent.receive(MESSAGE_BYTES_MAX);
            while (said.isPresent()) {
                if (Json.read(said.get().message(), SliceMessage.class) instanceof Prepared) {
                    agent.send(Json.bytes(new Commit(1)), List.of());
                    return;
                }
                said = agent.receive(MESSAGE_BYTES_MAX);
            }
        } catch (RuntimeException e) {
            // The slice has exited; its own thread reports why.
            agent.close();
        }
    }

    private void work(int control) {
        try (PosixLink link = new PosixLink(control)) {
            slice.run(new Stoppable(link), plugins);
        } catch (IOException | RuntimeException e) {
            Failures.log("the warm-up failed", e);
        }
    }

    /** A slice's end of a control channel that the agent may close at any time. */
    private final class Stoppable implements ControlLink {

        private final ControlLink link;

        Stoppable(ControlLink link) {
            this.link = link;
        }

        @Override
        public void send(byte[] message) throws IOException {
            try {
                link.send(message);
            } catch (RuninkException e) {
                if (!stopped) {
                    throw e;
                }
            }
        }

        @Override
        public Optional<Mail> receive() throws IOException {
            return link.receive();
        }

        @Override
        public boolean abandoned() {
            return stopped;
        }
    }

    /** Sends a claim, which transfers ownership of the descriptors to the slice. */
    private void claim(TextChannel agent, SlicePlan plan, List<Given> given) {
        Claim claim =
                new Claim(
                        "rehearsal",
                        "rehearsal",
                        1,
                        plan,
                        rehearsed.dag(),
                        given.stream().map(Given::endpoint).toList(),
                        Map.of());
        List<Integer> descriptors = given.stream().map(Given::descriptor).toList();
        agent.send(Json.bytes(claim), descriptors);
        descriptors.stream().filter(it -> it != output[0]).forEach(Posix::close);
    }

    private List<Given> given(List<String> nodes, Map<String, byte[]> inputs) throws IOException {
        List<Given> given = new ArrayList<>();
        given.add(new Given(new Endpoint(Role.CODE, "", "", "", 0), Posix.memfd("code", code())));
        for (String name : nodes) {
            switch (rehearsed.dag().node(name)) {
                case Node.Source it -> {
                    byte[] input = inputs.getOrDefault(name, new byte[0]);
                    given.add(
                            new Given(
                                    new Endpoint(Role.INPUT, name, "", it.uri(), input.length),
                                    Posix.memfd("input", input)));
                }
                case Node.Sink it ->
                        given.add(
                                new Given(
                                        output(name, it.uri()),
                                        name.equals(WarmUpDag.READ)
                                                ? output[0]
                                                : Posix.open(NOWHERE, OpenMode.APPEND)));
                case Node.Dlq it ->
                        given.add(
                                new Given(
                                        output(name, String.valueOf(it.uri())),
                                        Posix.open(NOWHERE, OpenMode.APPEND)));
                case Node.Step it -> {}
            }
        }
        List<Edge> all = rehearsed.dag().edges();
        for (int place = 0; place < all.size(); place++) {
            Edge edge = all.get(place);
            boolean from = nodes.contains(edge.from());
            if (from != nodes.contains(edge.to())
                    && Wire.lineOf(all, place, this::sliceOf) == place) {
                given.add(
                        new Given(
                                new Endpoint(
                                        from ? Role.RING_OUT : Role.RING_IN,
                                        edge.from(),
                                        edge.to(),
                                        "",
                                        from ? SLOT_BYTES : 0),
                                ends(edge)[from ? 0 : 1]));
            }
        }
        return given;
    }

    private SlicePlan sliceOf(String node) {
        return rehearsed.slices().stream()
                .filter(slice -> slice.nodes().contains(node))
                .findFirst()
                .orElseThrow();
    }

    private int[] ends(Edge edge) {
        return edges.computeIfAbsent(edge, key -> Posix.datagramPair());
    }

    private static Endpoint output(String node, String uri) {
        return new Endpoint(Role.OUTPUT, "", node, uri, 0);
    }

    /** Returns a jar without classes; the warm-up function is part of the runtime. */
    private static byte[] code() throws IOException {
        ByteArrayOutputStream jar = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(jar)) {
            zip.putNextEntry(new ZipEntry("rehearsal"));
            zip.closeEntry();
        }
        return jar.toByteArray();
    }
}
