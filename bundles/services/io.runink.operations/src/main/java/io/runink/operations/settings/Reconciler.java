package io.runink.operations.settings;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.Fact;
import io.runink.api.barn.Facts;
import io.runink.api.barn.SharedSettings;
import io.runink.api.error.RuninkException;
import io.runink.api.node.HomeSettings;
import io.runink.api.node.NodeLink;
import io.runink.service.ServiceError;
import io.runink.support.AtomicFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes this home match the cluster's settings. A file records the values that were last applied,
 * which distinguishes an edit in the home from a change that the node has missed. Instances lock
 * the kernel's {@link HomeSettings}.
 */
final class Reconciler {

    private static final Logger LOG = LoggerFactory.getLogger(Reconciler.class);

    /** A conflict means that another change succeeded, so only heavy contention reaches this. */
    private static final int ATTEMPTS = 20;

    private static final String PLUGIN_MIB = HomeSettings.CONFIG + "io.runink.agent/plugin-mib";
    private static final String PLUGIN_MIB_DEFAULT = "256";

    private final Barn barn;
    private final NodeLink link;
    private final HomeSettings home;
    private final SharedFiles files;
    private final Path appliedFile;

    Reconciler(SettingsStores stores) {
        this.barn = stores.barn().get();
        this.link = stores.link().get();
        this.home = stores.home().get();
        this.files = new SharedFiles(stores.kernel().home(), stores.replica().get());
        this.appliedFile = stores.kernel().home().resolve("config/cluster.properties");
    }

    /** Imports the home or its edits, applies the cluster's values, and returns the failures. */
    Map<String, String> sync() {
        synchronized (home) {
            Map<String, String> local = home.read();
            boolean known = Files.exists(appliedFile);
            Map<String, String> applied = known ? applied() : Map.of();
            SharedSettings shared = commit(draft -> collect(draft, local, known, applied));
            if (!known || !local.equals(applied)) {
                save(local);
                reportOverrides(shared, SettingsDraft.differences(local, applied), !known);
            }
            return apply(shared.effective(barn.node()), local);
        }
    }

    private void collect(
            SettingsDraft draft,
            Map<String, String> local,
            boolean known,
            Map<String, String> applied) {
        String node = barn.node();
        if (link.leads()) {
            List<String> members = new ArrayList<>(link.others());
            members.add(node);
            draft.retainNodes(members);
        }
        if (known && "true".equals(draft.result().facts().get(SharedSettings.IMPORTED + node))) {
            draft.importEdits(node, permitted(local, applied), applied);
        } else {
            draft.importHome(node, permitted(local, Map.of()), link.others());
        }
    }

    /**
     * A restricted worker may not add jars or certificates to the cluster, so they are reverted.
     */
    private Map<String, String> permitted(Map<String, String> local, Map<String, String> applied) {
        Map<String, String> edits = new TreeMap<>(local);
        for (String key : SettingsDraft.differences(local, applied)) {
            if ((trust(key) || key.startsWith(HomeSettings.PLUGIN))
                    && Facts.restricts(barn.node(), barn.image())) {
                edits.compute(key, (_, _) -> applied.get(key));
            }
        }
        return edits;
    }

    private void reportOverrides(SharedSettings shared, Set<String> edited, boolean imported) {
        for (String key : shared.under(SharedSettings.NODE + barn.node() + "/").keySet()) {
            if ((imported || edited.contains(key))
                    && !key.startsWith(SharedSettings.RETENTION)
                    && !SettingsDraft.perNode(key)) {
                LOG.warn("'{}' differs from the cluster's value; it is now an override", key);
            }
        }
    }

    /** Stores a change in the Barn, after the files that it needs. */
    SharedSettings commit(Consumer<SettingsDraft> change) {
        for (int attempt = 1; ; attempt++) {
            SharedSettings before = SharedSettings.of(barn.image());
            SettingsDraft draft = new SettingsDraft(before);
            change.accept(draft);
            List<Fact> changes = draft.changes();
            if (changes.isEmpty()) {
                return before;
            }
            try {
                files.add(before, draft.result(), home);
                barn.submit(new BarnCommand.PutFacts(changes));
            } catch (RuninkException e) {
                if (!Facts.conflict(e) || attempt == ATTEMPTS) {
                    throw e;
                }
                continue;
            }
            try {
                files.remove(before, SharedSettings.of(barn.image()));
            } catch (RuninkException e) {
                LOG.warn("an unused file in 'shared' was not deleted: {}", e.getMessage());
            }
            return draft.result();
        }
    }

    /**
     * Changes this home, which verifies the change, and then the cluster. If the Barn does not
     * accept it, the next synchronization reverts the home.
     *
     * @param subject the key to publish even if this home already had its value
     * @param override whether the change applies only to this node
     * @param changed receives the published keys
     */
    <T> T publish(
            Supplier<T> action,
            Function<T, String> subject,
            boolean override,
            Set<String> changed) {
        synchronized (home) {
            var _ = sync();
            Map<String, String> before = applied();
            T result = action.get();
            Map<String, String> after = home.read();
            changed.addAll(SettingsDraft.differences(before, after));
            changed.removeIf(it -> !it.startsWith(HomeSettings.PLUGIN));
            changed.add(subject.apply(result));
            changed.forEach(it -> before.compute(it, (_, _) -> after.get(it)));
            save(before);
            commit(draft -> {
                for (String key : changed) {
                    if (override) {
                        draft.keep(barn.node(), key, after.getOrDefault(key, ""));
                    } else {
                        draft.set(key, after.getOrDefault(key, ""));
                    }
                }
            });
            return result;
        }
    }

    /** Repeats while that helps, because a plugin may need one that comes later. */
    private Map<String, String> apply(Map<String, String> wanted, Map<String, String> local) {
        List<String> open = new ArrayList<>(SettingsDraft.differences(wanted, local));
        open.sort(Comparator.comparingInt(it -> rank(it, wanted)));
        Map<String, String> failures = new TreeMap<>();
        for (int before = -1; before != open.size(); open.retainAll(failures.keySet())) {
            before = open.size();
            failures.clear();
            for (String key : open) {
                try {
                    if (rank(key, wanted) > 1 && failures.keySet().stream().anyMatch(this::trust)) {
                        failures.put(key, "the trusted certificates are not current");
                    } else {
                        write(key, wanted);
                        local.compute(key, (_, _) -> wanted.get(key));
                        save(local);
                    }
                } catch (RuninkException e) {
                    failures.put(key, e.problems().getFirst().text());
                }
            }
        }
        return failures;
    }

    private boolean trust(String key) {
        return key.startsWith(HomeSettings.TRUST);
    }

    /** Adds certificates first: a home without any would accept unsigned jars. */
    private int rank(String key, Map<String, String> wanted) {
        if (trust(key)) {
            return wanted.containsKey(key) ? 1 : 2;
        }
        return key.startsWith(HomeSettings.PLUGIN) ? 3 : key.startsWith(HomeSettings.PIN) ? 4 : 0;
    }

    private void write(String key, Map<String, String> wanted) {
        String value = wanted.getOrDefault(key, "");
        long limit = Long.parseLong(wanted.getOrDefault(PLUGIN_MIB, PLUGIN_MIB_DEFAULT));
        if (!trust(key) && SharedFiles.hasFile(key, value)) {
            if (fetch(key, value).toFile().length() > limit << 20) {
                throw ServiceError.NOT_APPLIED.exception(
                        "the jar exceeds the node's setting 'plugin-mib', which is " + limit,
                        "raise it with 'runi config set agent plugin-mib'");
            }
        }
        write(key, value);
    }

    /** Changes this home only. */
    void write(String key, String value) {
        home.write(key, value, fetch(key, value));
        LOG.info("applied '{}' from the cluster: '{}'", key, value.replace('\0', ' '));
    }

    private Path fetch(String key, String value) {
        Path file = files.path(key, value);
        if (SharedFiles.hasFile(key, value) && !Files.exists(file)) {
            var _ = files.replica().sync();
            if (!Files.exists(file)) {
                throw ServiceError.NOT_APPLIED.exception(
                        "the file '" + value + "' has not been copied to this node",
                        "see 'runi barn status'");
            }
        }
        return file;
    }

    private Map<String, String> applied() {
        try {
            return TextMap.parse(Files.readAllBytes(appliedFile));
        } catch (IOException e) {
            throw ServiceError.UNREADABLE.exception(
                    "cannot read '" + appliedFile + "': " + e.getMessage(),
                    "delete it, so that the node imports its settings again");
        }
    }

    private void save(Map<String, String> applied) {
        try {
            Files.createDirectories(appliedFile.resolveSibling(""));
            AtomicFiles.write(appliedFile, TextMap.bytes(applied));
        } catch (IOException e) {
            throw ServiceError.UNWRITABLE.exception(
                    "cannot write '" + appliedFile + "': " + e.getMessage(),
                    "check the permissions and free space of the home");
        }
    }
}
