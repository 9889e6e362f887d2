package io.runink.barn.ratis;

import io.runink.barn.cluster.Address;
import io.runink.barn.state.decision.BarnError;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.client.RaftClientConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.rpc.SupportedRpcType;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/**
 * All Ratis options that affect durability, reads, addresses or timing. Each option is set by name
 * and read back through the library's own accessor before startup. If an option has been renamed or
 * has changed its meaning, the Barn does not start.
 */
public final class Settings {

    /** Maximum size of an entry. The log's write buffer must hold an entry plus its framing. */
    public static final int ENTRY_BYTES = 4 * 1024 * 1024;

    /** Number of entries after which a snapshot is taken and older log files can be purged. */
    static final int SNAPSHOT_ENTRIES = 4096;

    /** Minimum number of entries to purge at once, about ten runs. */
    private static final int PURGED_MIN = 64;

    /**
     * A Ratis option.
     *
     * @param key the option's name
     * @param text the value to set
     * @param reader the library's accessor for the option
     * @param expected the value that the accessor must return
     */
    public record Option(
            String key, String text, Function<RaftProperties, Object> reader, Object expected) {}

    private Settings() {}

    /** Returns the options for a standalone node. */
    public static List<Option> standalone(Path groups) {
        return Stream.of(
                        common(groups),
                        // There are no followers that need the commit index.
                        List.of(commitsInLog(false)),
                        List.of(rpc(NoTransport.class.getName(), NoTransport.NAME)),
                        // A single peer needs only its own vote.
                        elections("50ms", "100ms", "5ms", "10ms"))
                .flatMap(List::stream)
                .toList();
    }

    /** Returns the options for a node in a cluster. */
    public static List<Option> member(Path groups, Address address) {
        return Stream.of(
                        common(groups),
                        // Followers receive the commit index immediately instead of with the next
                        // heartbeat, because reads on a follower wait for it.
                        List.of(commitsInLog(true)),
                        transport(address.host(), address.port()),
                        // On a busy machine, a JVM occasionally pauses for a few hundred ms.
                        elections("600ms", "1200ms", "300ms", "600ms"))
                .flatMap(List::stream)
                .toList();
    }

    /**
     * Returns the options of the client for requests to handlers. Ratis would end each request
     * after three seconds, whereas an erasure waits up to two minutes for a node.
     */
    public static List<Option> questions() {
        return List.of(
                time(
                        "raft.client.rpc.request.timeout",
                        "180s",
                        RaftClientConfigKeys.Rpc::requestTimeout));
    }

    private static Option commitsInLog(boolean enabled) {
        return flag(
                "raft.server.log.log-metadata.enabled",
                enabled,
                RaftServerConfigKeys.Log::logMetadataEnabled);
    }

    private static List<Option> common(Path groups) {
        return Stream.of(folders(groups), log(), snapshots(), reads(), members())
                .flatMap(List::stream)
                .toList();
    }

    private static List<Option> folders(Path groups) {
        Path removed = groups.resolveSibling("removed");
        return List.of(
                new Option(
                        "raft.server.storage.dir",
                        groups.toString(),
                        RaftServerConfigKeys::storageDir,
                        List.of(groups.toFile())),
                new Option(
                        "raft.server.removed.groups.dir",
                        removed.toString(),
                        RaftServerConfigKeys::removedGroupsDir,
                        removed.toFile()));
    }

    /** Durability options: log to disk, fsync before responding, and fail on corruption. */
    private static List<Option> log() {
        return List.of(
                flag("raft.server.log.use.memory", false, RaftServerConfigKeys.Log::useMemory),
                flag(
                        "raft.server.log.unsafe-flush.enabled",
                        false,
                        RaftServerConfigKeys.Log::unsafeFlushEnabled),
                flag(
                        "raft.server.log.async-flush.enabled",
                        false,
                        RaftServerConfigKeys.Log::asyncFlushEnabled),
                // Ratis 3.3.0 mistakes a longer request for a retry of the one being written. It
                // then acknowledges all entries but stores only the first ones.
                flag(
                        "raft.server.log.append-entries.compose.enabled",
                        false,
                        RaftServerConfigKeys.Log::appendEntriesComposeEnabled),
                flag(
                        "raft.server.log.statemachine.data.sync",
                        true,
                        RaftServerConfigKeys.Log.StateMachineData::sync),
                new Option(
                        "raft.server.log.corruption.policy",
                        "EXCEPTION",
                        RaftServerConfigKeys.Log::corruptionPolicy,
                        RaftServerConfigKeys.Log.CorruptionPolicy.EXCEPTION),
                size(
                        "raft.server.log.write.buffer.size",
                        ENTRY_BYTES + 1024,
                        RaftServerConfigKeys.Log::writeBufferSize),
                size(
                        "raft.server.log.appender.buffer.byte-limit",
                        ENTRY_BYTES,
                        RaftServerConfigKeys.Log.Appender::bufferByteLimit),
                // Use small files, so that an idle home does not occupy megabytes.
                size(
                        "raft.server.log.segment.size.max",
                        16 * 1024 * 1024,
                        RaftServerConfigKeys.Log::segmentSizeMax),
                size(
                        "raft.server.log.preallocated.size",
                        256 * 1024,
                        RaftServerConfigKeys.Log::preallocatedSize));
    }

    /** Snapshot options. The log is purged only after a snapshot is written and verified. */
    private static List<Option> snapshots() {
        return List.of(
                flag(
                        "raft.server.snapshot.auto.trigger.enabled",
                        true,
                        RaftServerConfigKeys.Snapshot::autoTriggerEnabled),
                new Option(
                        "raft.server.snapshot.auto.trigger.threshold",
                        Integer.toString(SNAPSHOT_ENTRIES),
                        RaftServerConfigKeys.Snapshot::autoTriggerThreshold,
                        (long) SNAPSHOT_ENTRIES),
                flag(
                        "raft.server.snapshot.trigger-when-stop.enabled",
                        true,
                        RaftServerConfigKeys.Snapshot::triggerWhenStopEnabled),
                new Option(
                        "raft.server.snapshot.retention.file.num",
                        "2",
                        RaftServerConfigKeys.Snapshot::retentionFileNum,
                        2),
                // Each CLI command closes a log file, and each start reads all of them.
                new Option(
                        "raft.server.log.purge.gap",
                        Integer.toString(PURGED_MIN),
                        RaftServerConfigKeys.Log::purgeGap,
                        PURGED_MIN),
                flag(
                        "raft.server.log.purge.upto.snapshot.index",
                        false,
                        RaftServerConfigKeys.Log::purgeUptoSnapshotIndex));
    }

    /**
     * Options for linearizable reads without a leader lease, which would depend on clocks. They are
     * not sufficient in a cluster: Ratis 3.3.0 confirms a read index only once, and lets a leader
     * that has since been replaced serve reads from it.
     */
    private static List<Option> reads() {
        return List.of(
                new Option(
                        "raft.server.read.option",
                        "LINEARIZABLE",
                        RaftServerConfigKeys.Read::option,
                        RaftServerConfigKeys.Read.Option.LINEARIZABLE),
                flag(
                        "raft.server.read.leader.lease.enabled",
                        false,
                        RaftServerConfigKeys.Read::leaderLeaseEnabled),
                flag(
                        "raft.server.read.leader.heartbeat-check.enabled",
                        true,
                        RaftServerConfigKeys.Read::leaderHeartbeatCheckEnabled),
                time("raft.server.read.timeout", "10s", RaftServerConfigKeys.Read::timeout),
                // The library's retry cache, in addition to ours by client and sequence.
                time(
                        "raft.server.retrycache.expirytime",
                        "60s",
                        RaftServerConfigKeys.RetryCache::expiryTime));
    }

    /** Options for elections, and for nodes that join or catch up. */
    private static List<Option> members() {
        return List.of(
                flag(
                        "raft.server.leaderelection.pre-vote",
                        true,
                        RaftServerConfigKeys.LeaderElection::preVote),
                flag(
                        "raft.server.leaderelection.member.majority-add",
                        false,
                        RaftServerConfigKeys.LeaderElection::memberMajorityAdd),
                flag(
                        "raft.server.log.appender.install.snapshot.enabled",
                        true,
                        RaftServerConfigKeys.Log.Appender::installSnapshotEnabled),
                // A laptop that slept for an hour must not close its Barn.
                time("raft.server.close.threshold", "3650d", RaftServerConfigKeys::closeThreshold));
    }

    private static Option rpc(String type, String name) {
        return new Option(
                "raft.rpc.type",
                type,
                properties -> RaftConfigKeys.Rpc.type(properties, line -> {}).name(),
                name);
    }

    private static List<Option> transport(String host, int port) {
        return List.of(
                rpc("GRPC", SupportedRpcType.GRPC.name()),
                new Option("raft.grpc.server.host", host, GrpcConfigKeys.Server::host, host),
                new Option(
                        "raft.grpc.server.port",
                        Integer.toString(port),
                        GrpcConfigKeys.Server::port,
                        port));
    }

    private static List<Option> elections(
            String min, String max, String firstMin, String firstMax) {
        return List.of(
                time("raft.server.rpc.timeout.min", min, RaftServerConfigKeys.Rpc::timeoutMin),
                time("raft.server.rpc.timeout.max", max, RaftServerConfigKeys.Rpc::timeoutMax),
                time(
                        "raft.server.rpc.first-election.timeout.min",
                        firstMin,
                        RaftServerConfigKeys.Rpc::firstElectionTimeoutMin),
                time(
                        "raft.server.rpc.first-election.timeout.max",
                        firstMax,
                        RaftServerConfigKeys.Rpc::firstElectionTimeoutMax));
    }

    /**
     * Sets the options and reads each one back.
     *
     * @throws io.runink.api.error.RuninkException if an option does not have the expected value
     */
    public static RaftProperties checked(List<Option> options) {
        RaftProperties properties = new RaftProperties();
        options.forEach(option -> properties.set(option.key(), option.text()));
        for (Option option : options) {
            Object found = option.reader().apply(properties);
            if (!option.expected().equals(found)) {
                throw BarnError.UNSAFE_SETTING.exception(
                        "option '%s' is '%s', expected '%s'"
                                .formatted(option.key(), found, option.expected()),
                        "report this error: this version of Ratis is incompatible with this"
                                + " version of Runink");
            }
        }
        return properties;
    }

    private static Option flag(String key, boolean value, Function<RaftProperties, Object> reader) {
        return new Option(key, Boolean.toString(value), reader, value);
    }

    private static Option size(String key, int bytes, Function<RaftProperties, Object> reader) {
        return new Option(key, bytes + "B", reader, SizeInBytes.valueOf(bytes));
    }

    private static Option time(String key, String text, Function<RaftProperties, Object> reader) {
        return new Option(
                key,
                text,
                reader,
                TimeDuration.valueOf(text, java.util.concurrent.TimeUnit.MILLISECONDS));
    }
}
