package io.runink.operations.settings;

import io.runink.api.barn.SharedSettings;
import io.runink.api.node.HomeReplica;
import io.runink.api.node.HomeSettings;
import io.runink.service.ServiceError;
import io.runink.support.AtomicFiles;
import io.runink.support.home.FileKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The replicated jars and certificates that the cluster's values name by digest. */
record SharedFiles(Path home, HomeReplica replica) {

    private static final Pattern DIGEST = Pattern.compile("[0-9a-f]{64}");

    static boolean hasFile(String key, String value) {
        return !key.startsWith(HomeSettings.ENGINE) && DIGEST.matcher(value).matches();
    }

    /** Returns the file of a value, or the directory for a value that has none. */
    Path path(String key, String value) {
        return FileKind.SHARED.in(home).resolve(hasFile(key, value) ? value : "");
    }

    /** Publishes the files that only the later settings need. They must be in this home. */
    void add(SharedSettings before, SharedSettings after, HomeSettings source) {
        for (Map.Entry<String, String> added : only(after, before).entrySet()) {
            Path file = path(added.getValue(), added.getKey());
            change(
                    file,
                    () -> {
                        Files.createDirectories(file.resolveSibling(""));
                        Path partial = file.resolveSibling(added.getKey() + ".writing");
                        AtomicFiles.replace(
                                file,
                                partial,
                                it -> source.export(added.getValue(), added.getKey(), it));
                    });
        }
    }

    /** Deletes, on every node, the files that only the earlier settings need. */
    void remove(SharedSettings before, SharedSettings after) {
        for (Map.Entry<String, String> removed : only(before, after).entrySet()) {
            Path file = path(removed.getValue(), removed.getKey());
            change(file, () -> Files.deleteIfExists(file));
        }
    }

    private interface Edit {
        void run() throws IOException;
    }

    private void change(Path file, Edit edit) {
        replica.change(
                List.of(file),
                () -> {
                    try {
                        edit.run();
                        return file;
                    } catch (IOException e) {
                        throw ServiceError.UNWRITABLE.exception(
                                "cannot write '" + file + "': " + e.getMessage(),
                                "check the permissions and free space of the home");
                    }
                });
    }

    private static Map<String, String> only(SharedSettings settings, SharedSettings other) {
        Map<String, String> keys = keysByDigest(settings);
        keys.keySet().removeAll(keysByDigest(other).keySet());
        return keys;
    }

    /** Overrides need no file, because their node has it. */
    private static Map<String, String> keysByDigest(SharedSettings settings) {
        Map<String, String> keys = new TreeMap<>();
        for (String scope : List.of(SettingsDraft.PREVIOUS, SharedSettings.CLUSTER)) {
            for (Map.Entry<String, String> it : settings.under(scope).entrySet()) {
                if (hasFile(it.getKey(), it.getValue())) {
                    keys.put(it.getValue(), it.getKey());
                }
            }
        }
        return keys;
    }
}
