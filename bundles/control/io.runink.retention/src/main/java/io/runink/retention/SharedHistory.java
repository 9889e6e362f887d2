package io.runink.retention;

import io.runink.api.node.HomeReplica;
import io.runink.api.run.RunRecord;
import io.runink.json.Json;
import io.runink.retention.catalog.HistoryFiles;
import io.runink.support.AtomicFiles;
import io.runink.support.home.FileKind;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Writes the history of a cluster to replicated files. A day is split into parts, such as {@code
 * 20261220-00000.jsonl}, because each append copies the whole file. Not thread-safe.
 */
final class SharedHistory {

    static final int PART_BYTES = 128 * 1024;

    private final Path folder;
    private final HomeReplica replica;

    /** The runs in the parts of the days that the Barn has runs of, so that they are read once. */
    private final Map<String, Part> parts = new HashMap<>();

    private record Part(long bytes, long modified, Set<String> runs) {}

    SharedHistory(Path folder, HomeReplica replica) {
        this.folder = folder;
        this.replica = replica;
    }

    static boolean isOwn(String name) {
        return FileKind.isOwnHistory(FileKind.HISTORY.directory() + "/" + name);
    }

    /** Moves the runs of this node's own files to the shared ones, unless they are there. */
    void importOwn() {
        try {
            for (String name : names().stream().filter(SharedHistory::isOwn).toList()) {
                Path own = folder.resolve(name);
                SortedMap<String, Supplier<byte[]>> runs = new TreeMap<>();
                RunFiles.lines(
                        own,
                        it ->
                                runs.put(
                                        HistoryFiles.id(it),
                                        () -> it.getBytes(StandardCharsets.UTF_8)));
                append(HistoryFiles.day(name), runs, names(), own.toFile().lastModified());
                Files.deleteIfExists(own);
                parts.clear();
            }
        } catch (IOException | UncheckedIOException e) {
            throw RunFiles.notRecorded(folder, e);
        }
    }

    /** Appends those of the Barn's finished runs that are not in the files yet. */
    void record(Collection<RunRecord> known) {
        Map<String, SortedMap<String, Supplier<byte[]>>> days = new TreeMap<>();
        known.stream()
                .filter(it -> it.status().ended())
                .forEach(it ->
                        days.computeIfAbsent(HistoryFiles.day(it), _ -> new TreeMap<>())
                                .put(it.run(), () -> Json.bytes(it)));
        parts.keySet().removeIf(it -> !days.containsKey(HistoryFiles.day(it)));
        List<String> names = names();
        try {
            for (var day : days.entrySet()) {
                append(day.getKey(), day.getValue(), names, System.currentTimeMillis());
            }
        } catch (IOException | UncheckedIOException e) {
            throw RunFiles.notRecorded(folder, e);
        }
    }

    private void append(
            String day, SortedMap<String, Supplier<byte[]>> runs, List<String> names, long time)
            throws IOException {
        for (Path part = next(day, runs, names); !runs.isEmpty(); part = next(day, runs, names())) {
            if (replica.sync().stream().anyMatch(it -> it.startsWith("history/" + day))) {
                throw new IOException("this node does not have all files of " + day);
            }
            Path target = part;
            replica.change(
                    List.of(target),
                    () -> {
                        try {
                            // Another node may have appended runs, or begun the next part.
                            if (next(day, runs, names()).equals(target) && !runs.isEmpty()) {
                                write(target, runs.values(), time);
                            }
                            return target;
                        } catch (IOException e) {
                            throw new UncheckedIOException(e);
                        }
                    });
        }
    }

    /** Removes the runs that are recorded, and returns the part for the others. */
    private Path next(String day, Map<String, Supplier<byte[]>> runs, List<String> names)
            throws IOException {
        int number = 0;
        for (String name : names) {
            if (name.startsWith(day) && name.matches("\\d{8}-\\d{5}\\.jsonl")) {
                Part part = part(name);
                part.runs().forEach(runs::remove);
                int own = Integer.parseInt(name, day.length() + 1, name.indexOf('.'), 10);
                number = Math.max(number, part.bytes() < PART_BYTES ? own : own + 1);
            }
        }
        return folder.resolve(String.format(Locale.ROOT, "%s-%05d.jsonl", day, number));
    }

    private Part part(String name) throws IOException {
        File file = folder.resolve(name).toFile();
        Part part = parts.get(name);
        if (part == null
                || part.bytes() != file.length()
                || part.modified() != file.lastModified()) {
            Set<String> runs = new HashSet<>();
            part = new Part(file.length(), file.lastModified(), runs);
            RunFiles.lines(file.toPath(), it -> runs.add(HistoryFiles.id(it)));
            parts.put(name, part);
        }
        return part;
    }

    private void write(Path part, Collection<Supplier<byte[]>> runs, long time) throws IOException {
        long modified = Math.max(time, part.toFile().lastModified());
        ByteArrayOutputStream lines = new ByteArrayOutputStream();
        if (Files.exists(part)) {
            Files.copy(part, lines);
        }
        for (var rest = runs.iterator(); rest.hasNext() && lines.size() < PART_BYTES; ) {
            lines.writeBytes(rest.next().get());
            lines.write('\n');
        }
        Files.createDirectories(folder);
        AtomicFiles.writeUnsynced(part, lines.toByteArray());
        // Retention must not count imported runs as new.
        Files.setLastModifiedTime(part, FileTime.fromMillis(modified));
    }

    private List<String> names() {
        return Stream.ofNullable(folder.toFile().list()).flatMap(Stream::of).sorted().toList();
    }
}
