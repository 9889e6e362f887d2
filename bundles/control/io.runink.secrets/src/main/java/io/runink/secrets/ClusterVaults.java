package io.runink.secrets;

import io.runink.api.access.Principal;
import io.runink.api.barn.Barn;
import io.runink.api.barn.Facts;
import io.runink.api.barn.Governance;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.node.NodeLink;
import io.runink.api.secret.SecretProvider;
import io.runink.api.secret.SecretStore;
import io.runink.json.Json;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The vaults on any node. A node that lacks a herd's master key forwards writes to a voting node
 * that has it. No request returns a secret: agents obtain those for each run.
 */
final class ClusterVaults implements SecretProvider, SecretStore {

    static final String TOPIC = "vault";

    /** A rotation takes one Barn command per secret. */
    private static final long WRITE_SECONDS_MAX = 60;

    private static final long QUERY_SECONDS_MAX = 5;

    private final Barn barn;
    private final NodeLink link;
    private final MasterKeyFile masterKeys;
    private final MasterKeyGuard guard;
    private final EnvelopeVaults local;

    private enum Operation {
        PUT,
        ROTATE,
        KEY_IDS
    }

    private record Request(
            Operation operation, Principal who, String herd, String name, byte[] value) {
        static final Request KEY_IDS =
                new Request(Operation.KEY_IDS, Principal.OWNER, "", "", new byte[0]);
    }

    /** The result of a write, or its problems, or the node's key IDs. */
    private record Response(int result, List<Problem> problems, List<String> keyIds) {}

    ClusterVaults(Barn barn, NodeLink link, MasterKeyFile masterKeys, SecureRandom random) {
        this.barn = barn;
        this.link = link;
        this.masterKeys = masterKeys;
        this.guard = new MasterKeyGuard(barn, link, masterKeys);
        this.local = new EnvelopeVaults(barn, masterKeys, random);
    }

    @Override
    public Optional<byte[]> open(String herd, String name) {
        try {
            return local.open(herd, name);
        } catch (RuninkException e) {
            guard.rejectWorker();
            throw e;
        }
    }

    @Override
    public byte[] openFor(Principal who, String herd, String name) {
        guard.requireKeyOrFirst();
        return local.openFor(who, herd, name);
    }

    @Override
    public int put(Principal who, String herd, String name, byte[] value) {
        return write(new Request(Operation.PUT, who, herd, name, value));
    }

    @Override
    public int rotate(Principal who, String herd) {
        return write(new Request(Operation.ROTATE, who, herd, "", new byte[0]));
    }

    private boolean shared() {
        return !barn.alone() && Facts.enabled(barn.image());
    }

    private int write(Request request) {
        if (shared() && !suits(keyIds(), request.herd())) {
            Optional<String> leader = link.leader();
            List<String> voters = new ArrayList<>(link.voters());
            voters.remove(barn.node());
            // The leader is known to be reachable.
            voters.sort(Comparator.comparing(it -> !leader.equals(Optional.of(it))));
            for (String voter : voters) {
                Optional<Response> response =
                        await(send(voter, Request.KEY_IDS), QUERY_SECONDS_MAX)
                                .filter(it -> suits(it.keyIds(), request.herd()))
                                .flatMap(_ -> await(send(voter, request), WRITE_SECONDS_MAX));
                if (response.isPresent()) {
                    if (!response.get().problems().isEmpty()) {
                        throw new RuninkException(response.get().problems());
                    }
                    // Wait for the change to arrive, so that this node reads its own write.
                    barn.image();
                    return response.get().result();
                }
            }
        }
        return writeHere(request);
    }

    private int writeHere(Request request) {
        guard.requireKeyOrFirst();
        return request.operation() == Operation.PUT
                ? local.put(request.who(), request.herd(), request.name(), request.value())
                : local.rotate(request.who(), request.herd());
    }

    /** Returns whether keys include a herd's, or, for a new vault, one that other herds use. */
    private boolean suits(List<String> ids, String herd) {
        Governance governance = barn.image().governance();
        Set<String> own = MasterKeyGuard.required(List.of(governance.vault(herd)));
        Set<String> all = MasterKeyGuard.required(governance.vaults().values());
        return !ids.isEmpty()
                && ids.containsAll(own)
                && (all.isEmpty() || !Collections.disjoint(ids, all));
    }

    /** An unreadable file counts as missing, so that another node can do the work. */
    private List<String> keyIds() {
        try {
            return masterKeys.idsIfPresent();
        } catch (RuninkException e) {
            return List.of();
        }
    }

    /** Handles another node's request. The Barn authorizes the user, as for a local write. */
    byte[] answer(byte[] question) {
        Request request = Json.read(question, Request.class);
        try {
            return Json.bytes(
                    request.operation() == Operation.KEY_IDS
                            ? new Response(0, List.of(), keyIds())
                            : new Response(writeHere(request), List.of(), List.of()));
        } catch (RuninkException e) {
            return Json.bytes(new Response(0, e.problems(), List.of()));
        } finally {
            Arrays.fill(request.value(), (byte) 0);
            Arrays.fill(question, (byte) 0);
        }
    }

    private CompletableFuture<byte[]> send(String node, Request request) {
        return link.ask(node, TOPIC, Json.bytes(request));
    }

    /** Returns a response; empty if the node is unreachable. */
    private static Optional<Response> await(CompletableFuture<byte[]> answer, long seconds) {
        try {
            return Optional.of(Json.read(answer.get(seconds, TimeUnit.SECONDS), Response.class));
        } catch (ExecutionException | TimeoutException e) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    @Override
    public Optional<MasterKeys> masterKeys() {
        if (!shared()) {
            return Optional.empty();
        }
        Map<String, CompletableFuture<byte[]>> asked = new TreeMap<>();
        link.others().forEach(it -> asked.put(it, send(it, Request.KEY_IDS)));
        asked.put(
                barn.node(),
                CompletableFuture.completedFuture(answer(Json.bytes(Request.KEY_IDS))));
        Set<String> required = MasterKeyGuard.required(barn.image().governance().vaults().values());
        List<String> voters = link.voters();
        Set<List<String>> distinct = new HashSet<>();
        Map<String, List<String>> nodesByState = new LinkedHashMap<>();
        asked.forEach((node, answer) -> {
            List<String> ids = await(answer, QUERY_SECONDS_MAX).map(Response::keyIds).orElse(null);
            boolean votes = voters.contains(node);
            if (votes && ids != null) {
                distinct.add(ids);
            }
            if (votes || ids == null || !ids.isEmpty()) {
                String state =
                        ids == null
                                ? "no response"
                                : ids.isEmpty() ? "none" : String.join("+", ids);
                nodesByState
                        .computeIfAbsent(state, _ -> new ArrayList<>())
                        .add(votes ? node : "worker " + node);
            }
        });
        List<String> parts = new ArrayList<>();
        nodesByState.forEach((state, nodes) -> parts.add(String.join(", ", nodes) + ": " + state));
        boolean good = distinct.size() == 1 && distinct.iterator().next().containsAll(required);
        if (!good && !required.isEmpty()) {
            parts.add("secrets require " + String.join("+", required));
        }
        return Optional.of(new MasterKeys(good, String.join("; ", parts)));
    }
}
