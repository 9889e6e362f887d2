package io.runink.operations.forward;

import io.runink.api.error.ErrorCategory;
import io.runink.api.error.RuninkException;
import io.runink.api.node.ClusterStorage.BackupContents;
import io.runink.api.node.NodeLink;
import io.runink.json.Json;
import io.runink.operations.forward.Message.Step;
import io.runink.posix.Ownership;
import io.runink.service.Caller;
import io.runink.service.ServiceError;
import io.runink.service.cluster.ClusterAdmin;
import java.io.ByteArrayOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;

/** One forwarded call on the worker. */
final class VoterCall implements AutoCloseable {

    private static final long RESPONSE_SECONDS = 10;

    /** With a pause of a second after each, these outlast a short partition or a long GC pause. */
    private static final int ATTEMPTS = 20;

    private final NodeLink link;
    private final String node;
    private final String id;

    /** Whether contact was lost. The call then continues, instead of stopping halfway. */
    private boolean lost;

    private String work = "";

    private VoterCall(NodeLink link, String node, String id) {
        this.link = link;
        this.node = node;
        this.id = id;
    }

    /** Selects a voting node that has a master key. The leader is known to be reachable. */
    static VoterCall open(NodeLink link) {
        List<String> reasons = new ArrayList<>();
        Optional<String> leader = link.leader();
        for (String voter :
                link.voters().stream()
                        .sorted(Comparator.comparing(it -> !leader.equals(Optional.of(it))))
                        .toList()) {
            try {
                return new VoterCall(
                        link,
                        voter,
                        new String(
                                ask(link, voter, Json.bytes(new Message(Step.OPEN, "", 0, null))),
                                StandardCharsets.UTF_8));
            } catch (IOException e) {
                reasons.add(voter + ": " + e.getMessage());
            }
        }
        throw notForwarded("no voting node accepted it (" + String.join("; ", reasons) + ")");
    }

    private static RuntimeException notForwarded(String reason) {
        return ServiceError.NOT_FORWARDED.exception(
                "this worker has no master key for the command, and " + reason,
                "nothing was changed; run it on a voting node, or sign in to one with 'runi"
                        + " login'");
    }

    /** Executes the call, and waits for its response. */
    <R> R execute(String name, Caller caller, Object request, Class<R> type) {
        byte[] start =
                Json.bytes(
                        new Message(
                                Step.START,
                                id,
                                0,
                                new Message.Call(
                                        name,
                                        caller.who(),
                                        caller.herd(),
                                        caller.access(),
                                        Json.text(request))));
        if (start.length > NodeLink.BYTES_MAX) {
            throw notForwarded("the request exceeds 1 MiB");
        }
        caller.listener()
                .warn(
                        List.of(
                                ServiceError.FORWARDED.problem(
                                        "node '"
                                                + node
                                                + "' executes the command, because this worker has"
                                                + " no master key",
                                        "note that it uses the datasets and the workspace that it"
                                                + " sees")));
        var _ = repeat(start);
        Message.State state;
        do {
            Message.Status status = Json.read(repeat(Step.POLL, 0), Message.Status.class);
            if (!status.work().isEmpty() && !status.work().equals(work)) {
                work = status.work();
                caller.listener().starting(work);
            }
            state = status.state();
        } while (state == Message.State.RUNNING);
        if (state == Message.State.UNKNOWN) {
            throw unknown("it has restarted, or its log has an error");
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (byte[] part = repeat(Step.OUTCOME, 0);
                part.length > 0;
                part = repeat(Step.OUTCOME, bytes.size())) {
            bytes.writeBytes(part);
        }
        Message.Outcome outcome = Json.read(bytes.toByteArray(), Message.Outcome.class);
        caller.listener().warn(outcome.warnings());
        if (!outcome.problems().isEmpty()) {
            outcome.codes().forEach(ErrorCategory::register);
            throw new RuninkException(outcome.problems());
        }
        return Message.parse(outcome.response(), type);
    }

    /** Writes a backup to a private file, which appears only when it is complete. */
    BackupContents backup(Caller caller, ClusterAdmin.BackupFile request) throws IOException {
        Path target = request.file().toAbsolutePath();
        if (Files.exists(target)) {
            throw ServiceError.UNWRITABLE.exception(
                    "file '" + target + "' already exists", "specify another file name");
        }
        Path temporary = Files.createTempFile(target.resolveSibling(""), ".backup", ".tmp");
        try (FileOutputStream out = new FileOutputStream(temporary.toFile());
                FileChannel directory = FileChannel.open(target.resolveSibling(""))) {
            BackupContents contents =
                    execute(
                            Message.BACKUP,
                            caller,
                            new Message.BackupOptions(request.partial(), request.encrypt()),
                            BackupContents.class);
            for (byte[] part = repeat(Step.FILE, 0);
                    part.length > 0;
                    part = repeat(Step.FILE, Files.size(temporary))) {
                out.write(part);
            }
            out.getFD().sync();
            Ownership.inherit(Files.move(temporary, target));
            directory.force(true);
            return contents;
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    private byte[] repeat(Step step, long offset) {
        return repeat(Json.bytes(new Message(step, id, offset, null)));
    }

    private byte[] repeat(byte[] message) {
        for (int attempt = 1; ; attempt++) {
            try {
                return ask(link, node, message);
            } catch (IOException e) {
                lost = attempt == ATTEMPTS;
                if (lost || Thread.currentThread().isInterrupted()) {
                    throw unknown(String.valueOf(e.getMessage()));
                }
                LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
            }
        }
    }

    private static byte[] ask(NodeLink link, String node, byte[] message) throws IOException {
        try {
            return link.ask(node, Message.TOPIC, message).get(RESPONSE_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new IOException(Objects.requireNonNullElse(e.getCause(), e).getMessage(), e);
        } catch (TimeoutException e) {
            throw new IOException("it does not respond", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the command was interrupted", e);
        }
    }

    private RuntimeException unknown(String reason) {
        return ServiceError.FORWARD_LOST.exception(
                "the outcome of the command on node '" + node + "' is unknown: " + reason,
                work.isEmpty()
                        ? "check whether it took effect before you repeat it"
                        : "look for " + work + " in 'runi runs list' before you repeat it");
    }

    @Override
    public void close() {
        if (!lost) {
            var _ = link.ask(node, Message.TOPIC, Json.bytes(new Message(Step.CLOSE, id, 0, null)));
        }
    }
}
