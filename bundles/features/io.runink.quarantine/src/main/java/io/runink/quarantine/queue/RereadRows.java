package io.runink.quarantine.queue;

import io.runink.api.command.KernelInfo;
import io.runink.json.Json;
import io.runink.servicekit.file.AtomicFile;
import io.runink.support.run.KeyTracking;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The rejected rows whose keys a run has read again. Each component has their numbers, by the run
 * that rejected them, so the file contains no values.
 *
 * @param superseded rows that were open
 * @param corrected rows whose corrections the run applied
 * @param changed corrected rows that now have other values, which ends their corrections
 */
public record RereadRows(
        Map<String, Set<Long>> superseded,
        Map<String, Set<Long>> corrected,
        Map<String, Set<Long>> changed) {
    /** Creates an empty, mutable value. */
    public static RereadRows empty() {
        return new RereadRows(new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
    }

    /** Reads the file of a run. If it is lost, rows stay open or are rejected again. */
    public static RereadRows of(KernelInfo kernel, String run) {
        try {
            return Json.read(Files.readAllBytes(file(kernel, run)), RereadRows.class);
        } catch (IOException | IllegalArgumentException e) {
            return empty();
        }
    }

    public int correctedRows() {
        return corrected.values().stream().mapToInt(Set::size).sum();
    }

    /** Writes the file of a run, in place of that of an earlier attempt. */
    public void write(KernelInfo kernel, String run) {
        Path file = file(kernel, run);
        if (!equals(empty()) || Files.exists(file)) {
            AtomicFile.write(file, file.toString(), Json.bytes(this));
        }
    }

    private static Path file(KernelInfo kernel, String run) {
        return DeadLetterQueue.folder(kernel).resolve(run + KeyTracking.EXTENSION);
    }
}
