package io.runink.agent.depot;

import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.error.RuninkException;
import io.runink.api.node.NodeOffer;
import io.runink.api.plugin.Plugin;
import io.runink.api.plugin.Plugins;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.RunRecord;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches the plugin builds that queued runs are locked to and this node lacks, so that the node
 * can offer them and accept those runs. The builds are verified as for a local installation, and no
 * other run loads them.
 */
final class PluginBuildFetcher {

    private static final Logger LOG = LoggerFactory.getLogger(PluginBuildFetcher.class);

    /** How long a rejection is remembered. A new certificate may make the build acceptable. */
    private static final long REFUSED_NANOS = TimeUnit.MINUTES.toNanos(10);

    private final FileFetcher depot;
    private final Plugins plugins;
    private final RetryingFetcher copies = new RetryingFetcher();
    private final Map<String, Long> refused = new ConcurrentHashMap<>();

    /** The most recently opened run; its queue record follows. */
    private @Nullable RunRecord opened;

    PluginBuildFetcher(FileFetcher depot, Plugins plugins) {
        this.depot = depot;
        this.plugins = plugins;
    }

    /** Fetches builds requested while this node was offline. Active runs may restart here. */
    void follow(BarnImage image) {
        Set<List<String>> locks = new HashSet<>();
        for (QueuedRun queued : image.automation().queue().values()) {
            RunRecord run = image.runs().get(queued.run());
            if (run != null && travels(queued) && locks.add(run.lock())) {
                copy(run.lock());
            }
        }
    }

    /** Fetches the builds that a record refers to. */
    void follow(BarnRecord record) {
        RunRecord run = opened;
        if (record instanceof BarnRecord.RunOpened it) {
            opened = it.run();
        } else if (record instanceof BarnRecord.RunQueued it
                && run != null
                && run.run().equals(it.queued().run())
                && travels(it.queued())) {
            copy(run.lock());
        }
    }

    private static boolean travels(QueuedRun run) {
        return run.reach() != null
                && run.storages().stream().noneMatch(it -> it.startsWith(NodeOffer.own("")));
    }

    private void copy(List<String> lock) {
        if (!depot.takesBuilds()) {
            return;
        }
        List<String> here =
                Stream.concat(plugins.installed().stream(), plugins.kept().stream())
                        .map(Plugin::build)
                        .toList();
        lock.stream()
                .filter(it -> !here.contains(it) && !refusedLately(it))
                .forEach(it -> copies.begin(it, () -> bring(it)));
    }

    private boolean refusedLately(String build) {
        Long at = refused.get(build);
        return at != null && System.nanoTime() - at < REFUSED_NANOS;
    }

    /** Fetches a build. Returns true if it is now present or was rejected. */
    private boolean bring(String build) {
        String[] words = build.split(" ", 3);
        if (words.length < 3) {
            return true;
        }
        try {
            return depot.build(words[0], words[2], plugins::receive);
        } catch (RuninkException e) {
            refused.put(build, System.nanoTime());
            LOG.warn(
                    "this node does not accept runs that use plugin '{} {}': {}",
                    words[0],
                    words[1],
                    e.getMessage());
            return true;
        }
    }
}
