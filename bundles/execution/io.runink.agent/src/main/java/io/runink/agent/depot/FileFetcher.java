package io.runink.agent.depot;

import io.runink.agent.depot.FileChunkRequest.Kind;
import io.runink.agent.error.AgentError;
import io.runink.api.error.RuninkException;
import io.runink.api.node.HomeReplica;
import io.runink.api.node.NodeLink;
import io.runink.support.AtomicFiles;
import io.runink.support.Sha256;
import io.runink.support.home.HomeStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches files from other nodes. A file that has a digest is verified before it is moved into
 * place, so a corrupt or forged file is treated as missing. Once the replica is active, it provides
 * all files except plugin builds: another node's copy might be one that was deleted.
 */
public final class FileFetcher {

    private static final Logger LOG = LoggerFactory.getLogger(FileFetcher.class);

    /** The timeout for one chunk of 1 MiB. */
    private static final long ANSWER_SECONDS_MAX = 10;

    private static final int MEBIBYTE = 1024 * 1024;

    /**
     * Limits repeated fetches: clients poll a run several times a second, and a node may be down
     * for a long time.
     */
    private static final long AGAIN_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Path home;
    private final HomeReplica replica;
    private final Supplier<@Nullable NodeLink> link;
    private final RetryingFetcher copies = new RetryingFetcher();
    private final IntSupplier buildMebibytes;
    private final LongSupplier nanos;

    /** The time of the last request for each run's files. */
    private final Map<String, Long> asked = new ConcurrentHashMap<>();

    /**
     * A file to fetch.
     *
     * @param kind the kind of file
     * @param name the name that identifies it on all nodes
     * @param to the destination
     * @param sha256 the required digest in hex; empty to accept any content
     */
    private record Wanted(Kind kind, String name, Path to, String sha256) {}

    /**
     * Creates the depot of a home.
     *
     * @param link the link to the other nodes; supplies null while unavailable
     * @param buildMebibytes the maximum size of a fetched plugin build; 0 disables fetching
     */
    public FileFetcher(
            Path home,
            HomeReplica replica,
            Supplier<@Nullable NodeLink> link,
            IntSupplier buildMebibytes) {
        this(home, replica, link, buildMebibytes, System::nanoTime);
    }

    FileFetcher(
            Path home,
            HomeReplica replica,
            Supplier<@Nullable NodeLink> link,
            IntSupplier buildMebibytes,
            LongSupplier nanos) {
        this.home = home;
        this.replica = replica;
        this.link = link;
        this.buildMebibytes = buildMebibytes;
        this.nanos = nanos;
    }

    /** Returns whether the jar of a DAG is present on this node. */
    boolean hasDag(String digest) {
        return Files.exists(Kind.DAG.in(home, hex(digest)));
    }

    private static String hex(String digest) {
        return digest.substring(digest.indexOf(':') + 1);
    }

    /** Returns the jar of a DAG, fetching it from another node if it is missing. */
    public Path dag(String digest) {
        String hex = hex(digest);
        Path jar = Kind.DAG.in(home, hex);
        if (!Files.exists(jar)) {
            bring(new Wanted(Kind.DAG, hex, jar, hex));
        }
        return jar;
    }

    /**
     * Fetches a DAG's jar if necessary. Returns true if it is present or there is no other node.
     */
    public boolean has(String digest) {
        NodeLink nodes = link.get();
        return Files.exists(dag(digest)) || nodes == null || nodes.others().isEmpty();
    }

    /** Returns whether a file that a command needs is present; if not, starts fetching it. */
    public boolean hasFile(String sha256) {
        Path file = Kind.FILE.in(home, sha256);
        if (Files.exists(file)) {
            return true;
        }
        copies.begin(
                sha256,
                () -> {
                    bring(new Wanted(Kind.FILE, sha256, file, sha256));
                    return Files.exists(file);
                });
        return false;
    }

    /**
     * Fetches the missing files of a past run from the node that executed it. Files that no node
     * provided are requested again after a delay.
     */
    public void past(String run) {
        long now = nanos.getAsLong();
        Long before = asked.get(run);
        if (before != null && now - before < AGAIN_NANOS) {
            return;
        }
        asked.values().removeIf(it -> now - it >= AGAIN_NANOS);
        asked.put(run, now);
        for (Kind kind : new Kind[] {Kind.REJECTED, Kind.ORIGINS, Kind.LINEAGE}) {
            Path file = kind.in(home, run);
            if (!Files.exists(file)) {
                bring(new Wanted(kind, run, file, ""));
            }
        }
    }

    /** Returns whether this node fetches plugin builds for runs. */
    boolean takesBuilds() {
        return buildMebibytes.getAsInt() > 0;
    }

    /**
     * Fetches a plugin build and passes it to a callback.
     *
     * @param taker the callback for the jar and its digest; the jar is deleted afterwards
     * @return false if no node provided the build
     * @throws io.runink.api.error.RuninkException if the build exceeds this node's size limit
     */
    boolean build(String plugin, String sha256, BiConsumer<Path, String> taker) {
        // The next start cleans this directory, in case the kernel is killed.
        Path jar = home.resolve("run").resolve("scratch").resolve("build-" + sha256 + ".jar");
        try {
            bring(new Wanted(Kind.BUILD, sha256 + "-" + plugin, jar, sha256));
            if (Files.notExists(jar)) {
                return false;
            }
            taker.accept(jar, sha256);
            return true;
        } finally {
            boolean _ = jar.toFile().delete();
        }
    }

    /** Rejects a build that exceeds the configured size limit. */
    private void checkSize(Wanted wanted, long bytes) {
        int most = buildMebibytes.getAsInt();
        if (wanted.kind() == Kind.BUILD && bytes > (long) most * MEBIBYTE) {
            throw AgentError.BUILD_TOO_LARGE.exception(
                    "plugin build '"
                            + wanted.name()
                            + "' on another node exceeds the transfer limit of '"
                            + most
                            + "' MiB",
                    "install the plugin on this node, or raise 'plugin-mib' with 'runi config set"
                            + " agent'");
        }
    }

    /** Returns the log entries of a run from the other nodes, one JSON object per line. */
    public List<String> logged(String run, Predicate<String> trusted) {
        NodeLink nodes = link.get();
        List<String> lines = new ArrayList<>();
        for (String node : nodes == null ? List.<String>of() : nodes.others()) {
            if (!trusted.test(node)) {
                continue;
            }
            ByteArrayOutputStream all = new ByteArrayOutputStream();
            try {
                byte[] part = part(nodes, node, new FileChunkRequest(Kind.LOG, run, 0));
                while (part.length > 0) {
                    all.writeBytes(part);
                    part = part(nodes, node, new FileChunkRequest(Kind.LOG, run, all.size()));
                }
            } catch (ExecutionException | TimeoutException e) {
                LOG.debug("node '{}' did not return its log", node, e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            all.toString(StandardCharsets.UTF_8).lines().forEach(lines::add);
        }
        return lines;
    }

    private void bring(Wanted wanted) {
        if (wanted.kind() == Kind.BUILD) {
            askPeers(wanted);
            return;
        }
        try {
            HomeStore.of(replica).fetch(() -> askPeers(wanted));
        } catch (RuninkException e) {
            LOG.debug("'{}' was not replicated to this node", wanted.name(), e);
        }
    }

    /** Tries the other nodes in turn. */
    private void askPeers(Wanted wanted) {
        NodeLink nodes = link.get();
        if (nodes == null) {
            return;
        }
        for (String node : nodes.others()) {
            try {
                if (bring(nodes, node, wanted)) {
                    return;
                }
                LOG.warn(
                        "node '{}' sent a copy of '{}' that does not match its digest",
                        node,
                        wanted.name());
            } catch (ExecutionException | TimeoutException | IOException e) {
                LOG.debug("node '{}' did not send '{}'", node, wanted.name(), e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    private boolean bring(NodeLink nodes, String node, Wanted wanted)
            throws InterruptedException, ExecutionException, TimeoutException, IOException {
        byte[] part = part(nodes, node, new FileChunkRequest(wanted.kind(), wanted.name(), 0));
        Path folder = wanted.to().resolveSibling(".");
        Files.createDirectories(folder);
        Path temporary = Files.createTempFile(folder, ".coming", ".tmp");
        MessageDigest digest = Sha256.create();
        try {
            try (FileChannel file = FileChannel.open(temporary, StandardOpenOption.WRITE);
                    var out = Channels.newOutputStream(file)) {
                long size = 0;
                while (part.length > 0) {
                    out.write(part);
                    digest.update(part);
                    size += part.length;
                    checkSize(wanted, size);
                    part =
                            part(
                                    nodes,
                                    node,
                                    new FileChunkRequest(wanted.kind(), wanted.name(), size));
                }
                file.force(true);
            }
            String sha256 = HexFormat.of().formatHex(digest.digest());
            if (!wanted.sha256().isEmpty() && !wanted.sha256().equals(sha256)) {
                return false;
            }
            AtomicFiles.rename(temporary, wanted.to());
            return true;
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    private static byte[] part(NodeLink nodes, String node, FileChunkRequest part)
            throws InterruptedException, ExecutionException, TimeoutException {
        return nodes.ask(node, FileResponder.TOPIC, part.question())
                .get(ANSWER_SECONDS_MAX, TimeUnit.SECONDS);
    }
}
