package io.runink.agent.run;

import io.runink.agent.command.CommandLauncher;
import io.runink.agent.depot.Depot;
import io.runink.agent.grant.SealedRepairs;
import io.runink.agent.slice.WarmPool;
import io.runink.agent.wire.Wires;
import io.runink.api.barn.Barn;
import io.runink.api.plugin.Plugins;
import io.runink.api.secret.SecretProvider;
import java.util.function.Function;

/**
 * What every run uses.
 *
 * @param barn where it is decided
 * @param plugins that are installed
 * @param secrets of herds, as a run means them: it may need those of the node that was asked
 * @param slices from the warm pool
 * @param commands starts external commands
 * @param repairs what replays change
 * @param depot brings what other nodes have
 * @param wires to the nodes that have other slices of a run
 */
public record RunServices(
        Barn barn,
        Plugins plugins,
        Function<String, SecretProvider> secrets,
        WarmPool slices,
        CommandLauncher commands,
        SealedRepairs repairs,
        Depot depot,
        Wires wires) {}
