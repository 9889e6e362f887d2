package io.runink.retention;

import io.runink.api.error.RuninkException;
import io.runink.api.run.RunHistory;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.json.Json;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stores the records of finished runs, one per line, in a file per day. Runs whose IDs start with
 * {@code 20261220}, the day they were created, are in {@code history/20261220.jsonl}.
 */
final class RunFiles implements RunHistory {

    private static final DateTimeFormatter DAY =
            DateTimeFormatter.ofPattern("yyyyMMdd", Locale.ROOT).withZone(ZoneOffset.UTC);

    private static final int DAY_CHARS = 8;

    /** Matches a run ID in a line. Quotes inside strings are escaped, so only a key can match. */
    private static final Pattern RUN = Pattern.compile("\"run\":\"([^\"]+)\"");

    private static final Comparator<RunRecord> NEWEST_FIRST =
            Comparator.comparing(RunRecord::started).thenComparing(RunRecord::run).reversed();

    private final Path folder;

    /** The Barn's runs that are already in the files; null until the files have been read. */
    private @Nullable Set<String> recorded;

    /** By file name. The console requests them at every change, but few files change. */
    private final Map<String, Failures> failures = new HashMap<>();

    private record Failures(long bytes, long modified, List<RunRecord> runs) {}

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
                                        run -> folder.resolve(file(run)),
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

    /** Returns the day with which a file's name begins. */
    static String day(String file) {
        return file.substring(0, Math.min(DAY_CHARS, file.length()));
    }

    /** Returns the name of the file that stores a run. */
    static String file(RunRecord run) {
        String id = run.run();
        boolean dated = id.matches("\\d{8}-.*");
        return (dated ? id.substring(0, DAY_CHARS) : DAY.format(run.started())) + ".jsonl";
    }

    /** Includes the files of {@link SharedHistory}, which a restored home has. */
    private Set<String> written(Collection<Path> files) throws IOException {
        Set<String> days = new HashSet<>();
        files.forEach(it -> days.add(day(String.valueOf(it.getFileName()))));
        Set<String> runs = new HashSet<>();
        for (String name : Objects.requireNonNullElse(folder.toFile().list(), new String[0])) {
            if (name.endsWith(".jsonl") && days.contains(day(name))) {
                lines(folder.resolve(name), line -> runs.add(id(line)));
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

    @Override
    public synchronized List<RunRecord> since(Instant from) {
        // A run may be opened shortly after its ID was generated.
        String first = DAY.format(from.minus(Duration.ofMinutes(1)));
        return read(
                day -> day.compareTo(first) >= 0,
                line -> true,
                run -> run.started().isBefore(from) ? Optional.empty() : Optional.of(summary(run)));
    }

    @Override
    public synchronized List<RunRecord> find(String id) {
        String begin = id.substring(0, Math.min(DAY_CHARS, id.length()));
        return read(day -> day.startsWith(begin), line -> id(line).startsWith(id), Optional::of);
    }

    @Override
    public synchronized List<RunRecord> failedPartitions() {
        Set<String> names =
                Set.of(Objects.requireNonNullElse(folder.toFile().list(), new String[0]));
        failures.keySet().retainAll(names);
        names.forEach(it -> failures.compute(it, this::currentFailures));
        return failures.values().stream().flatMap(it -> it.runs().stream()).toList();
    }

    private Failures currentFailures(String name, @Nullable Failures cached) {
        long bytes = folder.resolve(name).toFile().length();
        long modified = folder.resolve(name).toFile().lastModified();
        if (cached != null && cached.bytes() == bytes && cached.modified() == modified) {
            return cached;
        }
        List<RunRecord> runs =
                read(
                        name::equals,
                        line -> line.contains("\"failed\""),
                        run ->
                                Optional.of(summary(run))
                                        .filter(it ->
                                                it.status() == RunStatus.FAILED
                                                        && !it.partition().isEmpty()));
        return new Failures(bytes, modified, runs);
    }

    private List<RunRecord> read(
            Predicate<String> days,
            Predicate<String> lines,
            Function<RunRecord, Optional<RunRecord>> runs) {
        List<RunRecord> found = new ArrayList<>();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file :
                    files.filter(it ->
                                    it.toString().endsWith(".jsonl")
                                            && days.test(it.getFileName().toString()))
                            .toList()) {
                lines(
                        file,
                        line -> {
                            if (lines.test(line)) {
                                runs.apply(record(line)).ifPresent(found::add);
                            }
                        });
            }
        } catch (NoSuchFileException e) {
            // No run has finished yet.
        } catch (IOException | IllegalArgumentException e) {
            throw new RuninkException(
                    RetentionError.NOT_READ.problem(
                            "the run history in '" + folder + "' cannot be read: " + e,
                            "check that the home's owner can read it, and restore or remove any"
                                    + " modified file"),
                    e);
        }
        // Earlier versions recorded a replay again at each start.
        Set<String> seen = new HashSet<>();
        found.removeIf(it -> !seen.add(it.run()));
        found.sort(NEWEST_FIRST);
        return found;
    }

    private static RunRecord record(String line) {
        return Json.read(line.getBytes(StandardCharsets.UTF_8), RunRecord.class);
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

    /** Keys are sorted, so the record's ID follows nested ones, such as that of a replayed run. */
    static String id(String line) {
        return RUN.matcher(line)
                .results()
                .reduce((_, last) -> last)
                .map(it -> it.group(1))
                .orElse("");
    }

    /** Drops the details, because step metrics for thousands of runs would not fit in memory. */
    private static RunRecord summary(RunRecord run) {
        RunReport report = run.report();
        return new RunRecord(
                run.run(),
                run.herd(),
                run.scenario(),
                run.dagDigest(),
                List.of(),
                run.started(),
                run.status(),
                List.of(),
                report == null
                        ? null
                        : new RunReport(
                                report.run(),
                                report.herd(),
                                report.status(),
                                report.dag(),
                                report.isolation(),
                                report.rows(),
                                List.of(),
                                List.of(),
                                report.dlq(),
                                report.millis(),
                                report.problems().stream().limit(1).toList()),
                run.origin());
    }
}
