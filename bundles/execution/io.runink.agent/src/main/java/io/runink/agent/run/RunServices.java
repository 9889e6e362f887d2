package io.runink.agent.run;

import io.runink.agent.command.CommandLauncher;
import io.runink.agent.depot.FileFetcher;
import io.runink.agent.depot.RunReplica;
import io.runink.agent.grant.ErasedKeyFiles;
import io.runink.agent.grant.SealedRepairs;
import io.runink.agent.runtime.NodeRuntimes;
import io.runink.agent.slice.WarmPool;
import io.runink.agent.wire.StreamServices;
import io.runink.api.barn.Barn;
import io.runink.api.plugin.Plugins;
import io.runink.api.secret.SecretProvider;
import io.runink.support.run.KeyTracking;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The services that every run uses.
 *
 * @param barn the Barn, which records decisions about runs
 * @param plugins the installed plugins
 * @param secrets the secret provider for a run ID, which may use the submitting node's secrets
 * @param slices the warm pool
 * @param commands the launcher for external commands
 * @param runtimes the runtimes of this node
 * @param repairs the repairs that replays apply
 * @param erased the keys of erased persons
 * @param tracking waits for the service that follows rejected rows
 * @param depot the fetcher of files from other nodes
 * @param replica the publisher of the files of runs
 * @param wires the streams to nodes that execute other slices of a run
 */
public record RunServices(
        Barn barn,
        Plugins plugins,
        Function<String, SecretProvider> secrets,
        WarmPool slices,
        CommandLauncher commands,
        NodeRuntimes runtimes,
        SealedRepairs repairs,
        ErasedKeyFiles erased,
        Supplier<Optional<KeyTracking>> tracking,
        FileFetcher depot,
        RunReplica replica,
        StreamServices wires) {}
