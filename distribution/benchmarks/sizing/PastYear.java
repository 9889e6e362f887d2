package io.runink.retention;

import io.runink.api.dag.Dag;
import io.runink.api.run.RunRecord;
import io.runink.compile.archive.DagArchiveReader;
import io.runink.json.Json;
import io.runink.lineage.PastLineage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** Repeats the runs of a home evenly over the past year. The arguments are the home and a total. */
public final class PastYear {
    private static final Duration YEAR = Duration.ofDays(365);
    private static final DateTimeFormatter ID =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss-").withZone(ZoneOffset.UTC);

    private record Original(String line, RunRecord run, Dag dag) {}

    private PastYear() {}

    public static void main(String[] arguments) throws IOException {
        Path home = Path.of(arguments[0]);
        List<Original> originals = originals(home);
        int copies = Integer.parseInt(arguments[1]) - originals.size();
        Instant first = originals.getFirst().run().started().minus(YEAR);
        Duration interval = YEAR.dividedBy(Math.max(1, copies));
        RunFiles history = new RunFiles(home.resolve("history"));
        for (int from = 0; from < copies; from += originals.size()) {
            history.record(
                    IntStream.range(from, Math.min(copies, from + originals.size()))
                            .parallel()
                            .mapToObj(it ->
                                    copy(
                                            home,
                                            originals.get(it % originals.size()),
                                            first.plus(interval.multipliedBy(it))))
                            .toList());
        }
    }

    private static List<Original> originals(Path home) throws IOException {
        List<Original> originals = new ArrayList<>();
        try (DirectoryStream<Path> days =
                Files.newDirectoryStream(home.resolve("history"), "*.jsonl")) {
            for (Path day : days) {
                for (String line : Files.readAllLines(day)) {
                    RunRecord run = parse(line);
                    Path jar = home.resolve(run.dagDigest().replace("sha256:", "dags/") + ".jar");
                    Dag dag = new DagArchiveReader(jar.toString()).open(jar).orThrow().dag();
                    originals.add(new Original(line, run, dag));
                }
            }
        }
        originals.sort(Comparator.comparing(it -> it.run().started()));
        return originals;
    }

    /** Writes the lineage of a copy, and returns its record. */
    private static RunRecord copy(Path home, Original original, Instant started) {
        String old = original.run().run();
        String id = ID.format(started) + old.substring(old.lastIndexOf('-') + 1);
        String line =
                original.line()
                        .replace(old, id)
                        .replace(original.run().started().toString(), started.toString());
        RunRecord run = parse(line).during(new RunRecord.Span(started, started.plusSeconds(1)));
        PastLineage.write(home, run, original.dag());
        return run;
    }

    private static RunRecord parse(String line) {
        return Json.read(line.getBytes(StandardCharsets.UTF_8), RunRecord.class);
    }
}
