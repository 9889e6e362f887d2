package io.runink.lineage.delivery;

import io.runink.support.AtomicFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/**
 * Tracks how much of each run's event file a catalog has received. The offsets are stored as lines
 * of the form {@code RUN OFFSET}, and the last line for a run wins. If lines are lost, the events
 * are sent again.
 */
final class DeliveryProgress {

    /** Number of superseded lines after which the file is rewritten. */
    private static final int STALE_MAX = 10_000;

    private final Path file;
    private final Map<String, Long> places = new HashMap<>();
    private final boolean first;
    private int lines;

    /** Reads the file, if it exists. */
    DeliveryProgress(Path file) throws IOException {
        this.file = file;
        first = Files.notExists(file);
        lines = read(file, places::put);
    }

    /** Passes each offset in a file to a consumer, and returns the number of lines. */
    static int read(Path file, BiConsumer<String, Long> offsets) throws IOException {
        try {
            List<String> known = Files.readAllLines(file, StandardCharsets.UTF_8);
            for (String line : known) {
                String[] words = line.split(" ", 2);
                if (words.length == 2 && words[1].matches("[0-9]{1,18}")) {
                    offsets.accept(words[0], Long.parseLong(words[1]));
                }
            }
            return known.size();
        } catch (NoSuchFileException e) {
            return 0;
        }
    }

    /** Whether the catalog is new. */
    boolean first() {
        return first;
    }

    long place(String run) {
        return places.getOrDefault(run, 0L);
    }

    void put(String run, long place) throws IOException {
        places.put(run, place);
        Files.createDirectories(file.resolveSibling(""));
        Files.writeString(
                file,
                run + " " + place + "\n",
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
        lines++;
    }

    /** Retains only the given runs. */
    void keep(Collection<String> runs) throws IOException {
        places.keySet().retainAll(runs);
        if (lines > places.size() + STALE_MAX) {
            String all =
                    places.entrySet().stream()
                            .map(it -> it.getKey() + " " + it.getValue() + "\n")
                            .collect(Collectors.joining());
            AtomicFiles.writeUnsynced(file, all.getBytes(StandardCharsets.UTF_8));
            lines = places.size();
        }
    }
}
