package io.runink.agent.slice;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.dag.RemoteUri;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;
import io.runink.api.error.Problem;
import io.runink.api.run.RowBalance;
import io.runink.api.run.RunReport;
import io.runink.api.slice.Claim;
import io.runink.api.slice.Endpoint;
import io.runink.api.slice.SliceMessage;
import io.runink.json.Json;
import io.runink.posix.Posix;
import io.runink.posix.Received;
import io.runink.spi.isolation.ControlChannel;
import io.runink.spi.isolation.SliceExit;
import io.runink.spi.isolation.SliceProcess;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A slice simulated by a thread. It writes one line to each output, or fails as scripted. */
public final class ScriptedSlice implements SliceProcess {

    /** The slice's reaction to its claim. */
    public enum Script {
        WORK,
        /** Succeeds, but is still warming up when its claim arrives. */
        REHEARSE_LONG,
        /** Succeeds and reports a rule violation. */
        WARN,
        /** Succeeds and requests a review. */
        HOLD,
        /** Crashes after it has prepared. */
        PREPARE_AND_DIE,
        /** Prepares, but fails its part of the commit. */
        FAIL_TO_COMMIT,
        /** Hangs until it is killed. */
        HANG,
        /** Sends a line through its command, and writes the response. */
        FILTER,
        /** Reports that its command ended. */
        SEE_COMMAND_END,
        DIE_BY_KILL,
        /** Exits without a message. */
        LEAVE,
        RUN_OUT_OF_MEMORY,
        /** Exceeds its thread limit, which the JVM reports as out of memory. */
        RUN_OUT_OF_THREADS,
        /** Sends a malformed message to its agent, and continues. */
        SAY_GARBAGE,
        /** Sends an oversized message to its agent, and continues. */
        SAY_TOO_MUCH,
        SEE_BROKEN_EDGE,
        /** Reports two input rows and one output row per node, leaving one row unaccounted for. */
        LOSE_A_ROW,
        /** Encounters a row that fails the run. */
        BREAK_A_RULE,
        /** Dies while it is parked, unnoticed. */
        GONE
    }

    private final SeqPacketChannel.Pair pair = SeqPacketChannel.pair();
    private final CompletableFuture<SliceExit> exit = new CompletableFuture<>();
    private final Script script;
    private final ScriptedStore store;

    private String came = "";
    private volatile boolean gone;
    private volatile boolean closed;

    /** Called when the claim arrives. */
    public volatile Runnable atClaim = () -> {};

    /** What its agent told it at the end. */
    public volatile @Nullable SliceMessage lastWord;

    /**
     * Creates a slice.
     *
     * @param store the external system that its sinks may write to
     */
    public ScriptedSlice(Script script, ScriptedStore store) {
        this.script = script;
        this.store = store;
        Thread.ofPlatform().daemon().start(this::play);
    }

    private void play() {
        say(new SliceMessage.Ready(pid()));
        if (script == Script.GONE) {
            Posix.close(pair.descriptor());
            gone = true;
            return;
        }
        Optional<Received> claimed =
                Posix.receiveText(pair.descriptor(), ControlChannel.MESSAGE_BYTES_MAX);
        byte[] warmUp = Json.bytes(new SliceMessage.WarmUp());
        if (claimed.filter(it -> Arrays.equals(it.message(), warmUp)).isPresent()) {
            if (script != Script.REHEARSE_LONG) {
                say(new SliceMessage.Parked());
            }
            claimed = Posix.receiveText(pair.descriptor(), ControlChannel.MESSAGE_BYTES_MAX);
        }
        if (claimed.isEmpty()) {
            exit.complete(new SliceExit(0, 9, false, 0));
            return;
        }
        Claim claim;
        try {
            claim = Json.read(claimed.get().message(), Claim.class);
        } catch (IllegalArgumentException e) {
            // Stopped before it received any work.
            exit.complete(new SliceExit(1, 0, false, 0));
            return;
        }
        atClaim.run();
        List<Integer> descriptors = claimed.get().descriptors();
        if (!claim.tasks().isEmpty()) {
            answer(store.finish(claim));
            descriptors.forEach(Posix::close);
            return;
        }
        switch (script) {
            case DIE_BY_KILL -> exit.complete(new SliceExit(137, 0, false, 0));
            case LEAVE -> exit.complete(new SliceExit(1, 0, false, 0));
            case RUN_OUT_OF_MEMORY -> exit.complete(new SliceExit(137, 0, true, 7));
            case RUN_OUT_OF_THREADS -> exit.complete(new SliceExit(3, 0, false, 7, 0, 5));
            case SAY_GARBAGE -> {
                Posix.send(pair.descriptor(), new byte[] {'{', 0, -1}, List.of(), 1000);
                exit.join();
            }
            case SAY_TOO_MUCH -> {
                byte[] much = new byte[ControlChannel.MESSAGE_BYTES_MAX + 1];
                Posix.sendText(pair.descriptor(), much, List.of(), 1000);
                exit.join();
            }
            case SEE_BROKEN_EDGE -> {
                say(new SliceMessage.Failed("x", List.of(problem("RNK-EXCHANGE-001"))));
                exit.complete(new SliceExit(1, 0, false, 0));
            }
            case BREAK_A_RULE -> {
                say(
                        new SliceMessage.Failed(
                                "source",
                                List.of(problem("RNK-SLICE-022")),
                                List.of(
                                        new RunReport.RuleFigures(
                                                "source", "a.required", "fail-run", 1))));
                exit.complete(new SliceExit(1, 0, false, 0));
            }
            case HANG, GONE -> exit.join();
            case SEE_COMMAND_END -> {
                filter(claim, descriptors);
                say(new SliceMessage.Failed("sink", List.of(problem("RNK-SLICE-026"))));
                exit.complete(new SliceExit(1, 0, false, 0));
            }
            case FILTER -> {
                filter(claim, descriptors);
                work(claim, descriptors);
            }
            case WORK, REHEARSE_LONG, WARN, HOLD, FAIL_TO_COMMIT, PREPARE_AND_DIE, LOSE_A_ROW ->
                    work(claim, descriptors);
        }
        descriptors.forEach(Posix::close);
    }

    /** Exits with the success or failure of its commit in the external system. */
    private void answer(boolean done) {
        if (!done) {
            say(new SliceMessage.Failed("sink", List.of(problem("RNK-TEST-003"))));
        }
        exit.complete(new SliceExit(done ? 0 : 1, 0, false, 42));
    }

    private void work(Claim claim, List<Integer> descriptors) {
        say(new SliceMessage.Working());
        List<SliceMessage.Written> written = new ArrayList<>();
        for (int i = 0; i < claim.endpoints().size(); i++) {
            Endpoint endpoint = claim.endpoints().get(i);
            if (RemoteUri.parse(endpoint.uri()).isPresent()) {
                if (endpoint.role() == Endpoint.Role.OUTPUT) {
                    String prepared = store.prepare(claim.staging(), endpoint.to());
                    written.add(new SliceMessage.Written(endpoint.to(), 1, 0, "", false, prepared));
                }
            } else if (endpoint.role() == Endpoint.Role.OUTPUT) {
                byte[] line = (endpoint.to() + came + "\n").getBytes(StandardCharsets.UTF_8);
                try {
                    // Closed with the descriptors below.
                    new FileOutputStream(Posix.adopt(descriptors.get(i))).write(line);
                } catch (IOException e) {
                    exit.complete(new SliceExit(1, 0, false, 0));
                    return;
                }
                written.add(
                        new SliceMessage.Written(
                                endpoint.to(),
                                1,
                                line.length,
                                sha256(line),
                                script == Script.FAIL_TO_COMMIT,
                                null));
            }
        }
        if (script == Script.PREPARE_AND_DIE) {
            exit.complete(new SliceExit(137, 0, false, 0));
            return;
        }
        List<SliceMessage.Figures> figures =
                claim.slice().nodes().stream()
                        .map(node -> new SliceMessage.Figures(node, 1, 1, 0, 0, 1, 2, 3))
                        .toList();
        List<Problem> found = List.of(problem("RNK-TEST-001"));
        boolean broken = script == Script.WARN || script == Script.HOLD;
        say(
                new SliceMessage.Prepared(
                        figures,
                        written,
                        new TreeMap<>(),
                        broken
                                ? List.of(new RunReport.RuleFigures("sink", "c.count", "warn", 1))
                                : List.of(),
                        script == Script.HOLD ? found : List.of(),
                        script == Script.WARN ? found : List.of(),
                        List.of(),
                        List.of(),
                        new TreeMap<>(),
                        List.of(),
                        script == Script.LOSE_A_ROW ? lossy(claim) : RowBalance.Part.NONE));
        Optional<Received> last =
                Posix.receive(pair.descriptor(), ControlChannel.MESSAGE_BYTES_MAX);
        last.ifPresent(it -> lastWord = Json.read(it.message(), SliceMessage.class));
        if (lastWord instanceof SliceMessage.Commit && script == Script.FAIL_TO_COMMIT) {
            say(new SliceMessage.Failed("sink", List.of(problem("RNK-TEST-002"))));
            exit.complete(new SliceExit(1, 0, false, 0));
        }
        if (lastWord instanceof SliceMessage.Commit) {
            answer(
                    written.stream()
                            .map(SliceMessage.Written::prepared)
                            .allMatch(it -> it == null || store.commit(it)));
        }
        exit.complete(new SliceExit(last.isPresent() ? 0 : 1, 0, false, 42));
    }

    private static RowBalance.Part lossy(Claim claim) {
        RowBalance.Total one = RowBalance.Total.of(1, 7);
        RowBalance.Total none = RowBalance.Total.NONE;
        return new RowBalance.Part(
                claim.slice().nodes().stream()
                        .map(it ->
                                new RowBalance.NodeTotals(it, true, one.plus(one), one, none, none))
                        .toList(),
                new TreeMap<>(),
                new TreeMap<>());
    }

    private void filter(Claim claim, List<Integer> descriptors) {
        int in = descriptors.get(place(claim, Endpoint.Role.COMMAND_IN));
        int out = descriptors.get(place(claim, Endpoint.Role.COMMAND_OUT));
        try {
            // Closed with the descriptors; shut down, so that the command sees the end.
            new FileOutputStream(Posix.adopt(in)).write("rows\n".getBytes(StandardCharsets.UTF_8));
            Posix.shutdown(in);
            byte[] answer = new FileInputStream(Posix.adopt(out)).readAllBytes();
            came = " " + new String(answer, StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            came = " broken";
        }
    }

    private static int place(Claim claim, Endpoint.Role role) {
        for (int i = 0; i < claim.endpoints().size(); i++) {
            Endpoint endpoint = claim.endpoints().get(i);
            if (endpoint.role() == role) {
                assertThat(endpoint.from()).isEqualTo(claim.slice().nodes().getFirst());
                assertThat(endpoint.to()).isEqualTo(endpoint.from());
                return i;
            }
        }
        throw new AssertionError("no " + role);
    }

    static String sha256(byte[] bytes) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError(e);
        }
    }

    private static Problem problem(String code) {
        return new Problem(
                code,
                ErrorType.EXTERNAL,
                ExitStatus.RUN_FAILED,
                null,
                "something was found",
                "look at it");
    }

    private void say(SliceMessage message) {
        Posix.send(pair.descriptor(), Json.bytes(message), List.of(), 1_000);
    }

    /** Returns whether the slice died as described for {@link Script#GONE}. */
    boolean gone() {
        return gone;
    }

    /** Returns whether the slice's resources were released. */
    boolean closed() {
        return closed;
    }

    @Override
    public long pid() {
        return 4711;
    }

    @Override
    public long uid() {
        return 4712;
    }

    @Override
    public ControlChannel control() {
        return pair.agent();
    }

    @Override
    public CompletableFuture<SliceExit> exit() {
        return exit;
    }

    @Override
    public void kill() {
        exit.complete(new SliceExit(0, 9, false, 0));
    }

    @Override
    public void close() {
        closed = true;
        kill();
        pair.agent().close();
    }
}
