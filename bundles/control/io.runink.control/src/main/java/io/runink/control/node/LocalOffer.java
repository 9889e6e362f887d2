package io.runink.control.node;

import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.node.NodeOffer;
import io.runink.api.node.SharedDirectories;
import io.runink.api.plan.ClusterImage.AgentCapacity;
import io.runink.api.plugin.Plugin;
import io.runink.api.plugin.Plugins;
import io.runink.api.run.NodeFit;
import io.runink.api.run.QueuedRun;
import io.runink.spi.isolation.Launcher;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Computes this node's current offer. The relevant directories are learned from the Barn. */
final class LocalOffer {

    /** A network file system that does not respond within this time is treated as unavailable. */
    private static final long LOOK_SECONDS_MAX = 3;

    private final AgentCapacity capacity;
    private final Launcher launcher;
    private final Plugins plugins;
    private final SortedMap<String, String> labels;
    private final Predicate<String> here;
    private final Set<String> known = new ConcurrentSkipListSet<>();

    /** The command files and file secrets that each unfinished run needs. */
    private final Map<String, List<String>> wanted = new ConcurrentHashMap<>();

    /** The items that were present at the last check. They stay offered, as runs reuse them. */
    private final Set<String> copied = ConcurrentHashMap.newKeySet();

    /** The builds of each unfinished run. Several updates may have replaced them meanwhile. */
    private final Map<String, List<String>> locks = new ConcurrentHashMap<>();

    private volatile SortedSet<String> builds = new TreeSet<>();
    private FutureTask<SortedSet<String>> look = new FutureTask<>(TreeSet::new);

    /**
     * Creates the offer of this node.
     *
     * @param here the test for whether a file or secret is present, which fetches missing ones
     */
    LocalOffer(
            AgentCapacity capacity,
            Launcher launcher,
            Plugins plugins,
            SortedMap<String, String> labels,
            Predicate<String> here) {
        this.here = here;
        this.capacity = capacity;
        this.launcher = launcher;
        this.plugins = plugins;
        this.labels = labels;
        look.run();
    }

    /** Records the directories that runs and other nodes refer to. */
    void learn(BarnImage image) {
        image.nodes().values().forEach(it -> learn(it.offer().storages()));
        image.automation().queue().values().forEach(this::learn);
        image.runs().values().stream()
                .filter(it -> !it.status().ended())
                .forEach(it -> locks.put(it.run(), it.lock()));
    }

    /** Applies a change, and returns whether the offer may have changed. */
    boolean learn(BarnRecord record) {
        return switch (record) {
            case BarnRecord.NodePut put -> learn(put.node().offer().storages());
            case BarnRecord.RunQueued queued -> learn(queued.queued());
            case BarnRecord.RunEnded ended -> {
                wanted.remove(ended.run());
                locks.remove(ended.run());
                yield false;
            }
            // The run may be locked to a build that was just installed or fetched.
            case BarnRecord.RunOpened opened -> {
                locks.put(opened.run().run(), opened.run().lock());
                yield !builds.containsAll(opened.run().lock()) && !builds.equals(builds());
            }
            default -> false;
        };
    }

    /** Returns the plugin builds that slices can load on this node. */
    private SortedSet<String> builds() {
        Stream<String> retained =
                Stream.concat(plugins.installed().stream(), plugins.kept().stream())
                        .map(Plugin::build);
        Stream<String> locked =
                locks.values().stream().flatMap(List::stream).distinct().filter(this::stored);
        return Stream.concat(retained, locked).collect(Collectors.toCollection(TreeSet::new));
    }

    private boolean stored(String build) {
        String[] parts = build.split(" ", 3);
        return parts.length == 3 && plugins.jar(parts[0], parts[2]).isPresent();
    }

    private boolean learn(QueuedRun run) {
        List<String> needed = run.storages().stream().filter(NodeFit::copied).toList();
        if (!needed.isEmpty()) {
            wanted.put(run.run(), needed);
        }
        boolean queue = learn(List.of(run.rejections()));
        return learn(run.storages()) || queue || !copied.containsAll(needed);
    }

    /** Records the directories among the storages. */
    private boolean learn(Collection<String> storages) {
        return known.addAll(storages.stream().filter(it -> it.contains(" /")).toList());
    }

    /** Returns the items from other nodes that runs need and that are present here. */
    private Set<String> copied() {
        Set<String> all = new HashSet<>(copied);
        wanted.values().forEach(all::addAll);
        copied.clear();
        all.stream().filter(here).forEach(copied::add);
        return copied;
    }

    NodeOffer now() throws InterruptedException {
        builds = builds();
        return new NodeOffer(
                capacity.name(),
                capacity.memoryBytes(),
                capacity.cpuMillis(),
                labels,
                Arrays.stream(IsolationLevel.values())
                        .filter(launcher.capabilities()::gives)
                        .collect(Collectors.toCollection(TreeSet::new)),
                builds,
                storages());
    }

    private SortedSet<String> storages() throws InterruptedException {
        SortedSet<String> all = new TreeSet<>(seen());
        all.addAll(copied());
        return all;
    }

    /** Returns the accessible directories; empty while a check is hanging. */
    private SortedSet<String> seen() throws InterruptedException {
        if (look.isDone()) {
            look =
                    new FutureTask<>(() ->
                            known.stream()
                                    .filter(SharedDirectories::sees)
                                    .collect(Collectors.toCollection(TreeSet::new)));
            Thread.ofPlatform().daemon().name("runink-folders").start(look);
        }
        try {
            return look.get(LOOK_SECONDS_MAX, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            return new TreeSet<>();
        }
    }
}
