package io.runink.service.history;

import io.runink.api.error.RuninkException;
import io.runink.api.run.RunRecord;
import io.runink.json.Json;
import io.runink.service.file.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Groups the ended runs of all herds by their definitions. Each run is parsed only once. */
public final class RunGroups {
    private static final Logger LOG = LoggerFactory.getLogger(RunGroups.class);
    private static final int FORMAT = 3;

    /** Parsing this many records again costs about as much as saving the index. */
    private static final int UNSAVED_MAX = 500;

    /** The index grows with the history, so it is saved less often when that is long. */
    private static final int SAVED_PER_UNSAVED = 100;

    /** The content of the index file, which can be deleted at any time. */
    record Stored(int format, Map<String, Long> offsets, List<RunGroup> groups) {}

    private final Path file;
    private final HistoryReader history;
    private final Map<RunDefinition, RunGroup> groups = new HashMap<>();

    /** The Barn's runs that the groups include. */
    private final Set<String> included = new HashSet<>();

    private boolean loaded;
    private int unsaved;

    public RunGroups(Path home) {
        file = home.resolve("lineage/.index/run-groups.json");
        history = new HistoryReader(home.resolve("history"), new HashMap<>());
    }

    /**
     * Returns the groups of the runs in the history and in the Barn.
     *
     * @param recent all runs in the Barn, which the history may not have yet
     */
    public synchronized List<RunGroup> of(Collection<RunRecord> recent) {
        if (!loaded) {
            loaded = true;
            load();
        }
        while (!history.readNew(this::addRecorded)) {
            history.offsets().clear();
            groups.clear();
            included.clear();
            unsaved = UNSAVED_MAX;
        }
        included.retainAll(recent.stream().map(RunRecord::run).collect(Collectors.toSet()));
        for (RunRecord run : recent) {
            if (run.status().ended() && included.add(run.run())) {
                add(run);
            }
        }
        if (unsaved >= UNSAVED_MAX
                && unsaved
                        >= groups.values().stream().mapToInt(it -> it.periods().size()).sum()
                                / SAVED_PER_UNSAVED) {
            save();
        }
        return groups.values().stream().filter(it -> it.runs().findAny().isPresent()).toList();
    }

    private void addRecorded(RunRecord run) {
        unsaved++;
        add(run);
    }

    private void add(RunRecord run) {
        RunDefinition.of(run)
                .ifPresent(it ->
                        groups.put(it, groups.getOrDefault(it, RunGroup.empty(it)).with(run)));
    }

    private void load() {
        try {
            Stored stored = Json.read(Files.readAllBytes(file), Stored.class);
            if (stored.format() == FORMAT) {
                stored.groups().forEach(it -> groups.put(it.definition(), it));
                history.offsets().putAll(stored.offsets());
            }
        } catch (IOException | IllegalArgumentException e) {
            // The groups are rebuilt from the history.
        }
    }

    private void save() {
        unsaved = 0;
        try {
            AtomicFile.write(
                    file,
                    file.toString(),
                    Json.bytes(
                            new Stored(FORMAT, history.offsets(), List.copyOf(groups.values()))));
        } catch (RuninkException e) {
            LOG.warn("cannot save the index of runs: {}", e.getMessage());
        }
    }
}
