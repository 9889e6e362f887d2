package io.runink.retention;

import io.runink.api.error.RuninkException;
import io.runink.api.run.RunRecord;
import io.runink.json.Json;
import io.runink.retention.catalog.HistoryFiles;
import io.runink.retention.catalog.RetentionError;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Stores the records of finished runs, one per line, in a file per day. Runs whose IDs start with
 * {@code 20261220}, the day they were created, are in {@code history/20261220.jsonl}.
 */
final class RunFiles {

    private final Path folder;

    /** The Barn's runs that are already in the files; null until the files have been read. */
    private @Nullable Set<String> recorded;

    RunFiles(Path folder) {
        this.folder = folder;
    }

    Path folder() {
        return folder;
    }

    /**
     * Records the finished runs that are not in the files yet.
     *
     * @param known all runs in the Barn
     */
    synchronized void record(Collection<RunRecord> known) {
        Map<Path, List<RunRecord>> days =
                known.stream()
                        .filter(run -> run.status().ended())
                        .collect(
                                Collectors.groupingBy(
                                        run -> folder.resolve(HistoryFiles.day(run) + ".jsonl"),
                                        TreeMap::new,
                                        Collectors.toList()));
        try {
            Set<String> before = recorded == null ? written(days.keySet()) : recorded;
            // After a failure, only rereading the files shows what was written.
            recorded = null;
            Set<String> now = new HashSet<>();
            for (Map.Entry<Path, List<RunRecord>> day : days.entrySet()) {
                append(
                        day.getKey(),
                        day.getValue().stream().filter(it -> !before.contains(it.run())).toList());
                day.getValue().forEach(it -> now.add(it.run()));
            }
            recorded = now;
        } catch (IOException e) {
            throw notRecorded(folder, e);
        }
    }

    static RuninkException notRecorded(Path folder, Exception cause) {
        return new RuninkException(
                RetentionError.NOT_RECORDED.problem(
                        "finished runs cannot be recorded in '" + folder + "': " + cause,
                        "check that the directory is writable and the disk has free space;"
                                + " these runs will be recorded when the next run finishes"),
                cause);
    }

    /** Includes the files of {@link SharedHistory}, which a restored home has. */
    private Set<String> written(Collection<Path> files) throws IOException {
        Set<String> days = new HashSet<>();
        files.forEach(it -> days.add(HistoryFiles.day(String.valueOf(it.getFileName()))));
        Set<String> runs = new HashSet<>();
        for (String name : Objects.requireNonNullElse(folder.toFile().list(), new String[0])) {
            if (name.endsWith(".jsonl") && days.contains(HistoryFiles.day(name))) {
                lines(folder.resolve(name), line -> runs.add(HistoryFiles.id(line)));
            }
        }
        return runs;
    }

    /** Removes a partial last line left by a process that crashed. */
    private static void cut(Path day) throws IOException {
        try (FileChannel file =
                FileChannel.open(day, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            ByteBuffer one = ByteBuffer.allocate(1);
            long end = file.size();
            while (end > 0 && file.read(one.clear(), end - 1) == 1 && one.get(0) != '\n') {
                end--;
            }
            file.truncate(end);
        }
    }

    private void append(Path day, List<RunRecord> runs) throws IOException {
        if (runs.isEmpty()) {
            return;
        }
        ByteArrayOutputStream lines = new ByteArrayOutputStream();
        for (RunRecord run : runs) {
            lines.writeBytes(Json.bytes(run));
            lines.write('\n');
        }
        Files.createDirectories(folder);
        Files.write(day, lines.toByteArray(), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    /** Reads the complete lines of a file, if it exists. */
    static void lines(Path day, Consumer<String> each) throws IOException {
        try {
            cut(day);
            try (BufferedReader reader = Files.newBufferedReader(day)) {
                for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                    each.accept(line);
                }
            }
        } catch (NoSuchFileException e) {
            // No run from that day has finished, or the file has been deleted.
        }
    }
}
