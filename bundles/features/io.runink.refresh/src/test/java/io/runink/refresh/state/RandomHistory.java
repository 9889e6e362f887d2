package io.runink.refresh.state;

import io.runink.api.Masking;
import io.runink.api.barn.BarnImage;
import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Moments;
import io.runink.api.deploy.Partition;
import io.runink.api.deploy.PartitionSet;
import io.runink.api.plan.RowReplay;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.api.scheme.Schemes;
import io.runink.dataset.Content;
import io.runink.dataset.Dataset;
import io.runink.dataset.DatasetChange;
import io.runink.dataset.DatasetWrite;
import io.runink.dataset.Form;
import io.runink.dataset.Periods;
import io.runink.dataset.RecordEditor;
import io.runink.service.history.RunGroup;
import io.runink.service.quarantine.QuarantineService.OpenRows;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The runs of random pipelines in consecutive hours, with a few disturbances. */
final class RandomHistory {
    static final PartitionKey FIRST = new PartitionKey("2027-03-01T18");
    static final int HOURS = 32;

    private static final int DAY_HOURS = 24;

    /** In a long history, the oldest runs have no state. */
    private static final int LONG_HOURS = 1_990;

    private static final DateTimeFormatter ID =
            DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

    final List<RandomPipeline> pipelines = new ArrayList<>();
    final List<RandomPipeline> removed = new ArrayList<>();
    final List<RunRecord> runs = new ArrayList<>();
    final List<OpenRows> rejected = new ArrayList<>();
    final RecordEditor records = new RecordEditor(BarnImage.EMPTY);
    final Map<String, List<Instant>> accepted = new HashMap<>();
    final List<String> events = new ArrayList<>();

    private final Random random;
    private final boolean isLong;

    /** A change in a record leaves few partitions settled, so most histories have none. */
    private final boolean editsRecords;

    /** The last hour in which the pipelines without partitions run. */
    private final int lastUnpartitioned;

    private final Map<String, PartitionSet> complete = new HashMap<>();
    private final Map<String, String> dags = new HashMap<>();
    private final List<Runnable> later = new ArrayList<>();
    private final List<PartitionKey> hours = new ArrayList<>();

    /** Later than the times of the files in the inbox. */
    private Instant now = Instant.parse("2200-01-01T00:00:00Z");

    RandomHistory(int seed, Path inbox, boolean isLong) {
        random = new Random(new SplittableRandom(seed).nextLong());
        this.isLong = isLong;
        this.editsRecords = !isLong && seed % 3 == 0;
        this.lastUnpartitioned = HOURS - 2 * random.nextInt(2);
        events.add("seed " + seed);
        for (int left = isLong ? 2 : 2 + random.nextInt(5); left > 0; left--) {
            RandomPipeline it = RandomPipeline.of(random, pipelines, inbox, isLong);
            pipelines.add(it);
            events.add(it.toString());
            List<String> old = List.of("old", RandomPipeline.MOVED, RandomPipeline.EXPIRED);
            int version = random.nextInt(16);
            dags.put(it.name(), version < old.size() ? old.get(version) : RandomPipeline.LATEST);
        }
        int disturbances = isLong ? HOURS / 2 : random.nextInt(8);
        for (int i = 0; i < HOURS; i++) {
            int skipped = isLong && i > HOURS / 2 ? LONG_HOURS : 0;
            hours.add(FIRST.plus(i + skipped));
            if (i == HOURS / 4) {
                dags.clear();
            }
            playHour(disturbances);
        }
        if (isLong) {
            for (RandomPipeline it : pipelines) {
                TreeMap<String, String> ranges = new TreeMap<>(complete(it).ranges());
                PartitionKey last = hours.get(HOURS / 2);
                ranges.put(last.plus(1).text(), last.plus(LONG_HOURS).text());
                complete.put(it.name(), new PartitionSet(ranges));
            }
        }
        if (random.nextInt(4) == 0) {
            // The oldest runs expire, whereas the Barn still knows their partitions.
            runs.subList(0, random.nextInt(runs.size() / 2)).clear();
        }
    }

    private void playHour(int disturbances) {
        PartitionKey hour = hours.getLast();
        for (RandomPipeline it : pipelines) {
            boolean due =
                    it.unit() != Partition.DAY || hour.text().endsWith("23") || hours.size() == 1;
            if (random.nextInt(HOURS * pipelines.size()) < disturbances) {
                disturb(it, hour);
            } else if (due && !(it.unit() == Partition.NONE && hours.size() > lastUnpartitioned)) {
                run(it, hour, it.name(), RunStatus.COMPLETED, 0, null);
            }
        }
        if (!later.isEmpty() && random.nextInt(3) == 0) {
            later.remove(random.nextInt(later.size())).run();
        }
    }

    private void disturb(RandomPipeline it, PartitionKey hour) {
        PartitionKey past = hours.get(random.nextInt(hours.size()));
        // A second writer would leave no partition of a long history settled.
        int kind = random.nextInt(editsRecords ? 14 : isLong ? 7 : 8);
        events.add("disturbance %d of %s in %s, past %s".formatted(kind, it.name(), hour, past));
        if (kind > 2) {
            run(it, hour, it.name(), RunStatus.COMPLETED, 0, null);
        }
        switch (kind) {
            case 0 -> repeat(it, hour);
            case 1 -> {
                run(it, hour, it.name(), RunStatus.FAILED, 0, null);
                repeat(it, hour);
            }
            case 2 -> reject(it, hour);
            case 3, 4 -> repeat(it, past);
            case 5 -> run(it, past, "", RunStatus.COMPLETED, 0, null);
            case 6 -> run(it, past, it.name(), RunStatus.FAILED, 0, null);
            case 7 -> {
                String name = "removed" + removed.size();
                removed.add(
                        new RandomPipeline(name, it.unit(), List.of(), it.output(), it.effect()));
                run(removed.getLast(), past, name, RunStatus.COMPLETED, 0, null);
            }
            case 8 -> strengthenMask(it, past);
            case 9 -> accepted.computeIfAbsent(it.name(), _ -> new ArrayList<>()).add(tick());
            default -> change(it, past);
        }
    }

    /** May run a partition later, and then also some of the pipelines that follow. */
    private void repeat(RandomPipeline it, PartitionKey hour) {
        int first = pipelines.indexOf(it);
        int end = first + random.nextInt(pipelines.size() - first + 1);
        later.add(() ->
                pipelines
                        .subList(first, end)
                        .forEach(each ->
                                run(each, hour, each.name(), RunStatus.COMPLETED, 0, null)));
    }

    private void reject(RandomPipeline it, PartitionKey hour) {
        RunRecord run = run(it, hour, it.name(), RunStatus.COMPLETED, 1, null);
        int index = rejected.size();
        rejected.add(open(run, 1));
        if (random.nextBoolean()) {
            later.add(() -> {
                RowReplay replay = new RowReplay("shop", run.run(), "", false, "", "");
                run(it, hour, it.name(), RunStatus.COMPLETED, 0, replay);
                rejected.set(index, open(run, 0));
            });
        }
    }

    private static OpenRows open(RunRecord run, long rows) {
        return new OpenRows(run, "", 1, rows, Set.of(), false, Set.of(), RunGroup.NEVER, Set.of());
    }

    /** Logs a change outside runs for the output of a pipeline, or for one of its inputs. */
    private void change(RandomPipeline it, PartitionKey hour) {
        List<DatasetChange.Cause> causes =
                Stream.of(DatasetChange.Cause.values()).filter(each -> !each.inHistory()).toList();
        DatasetChange change =
                new DatasetChange(
                        causes.get(random.nextInt(causes.size())),
                        List.of(Periods.ALL, Periods.ALL, Periods.of(hour), Periods.NONE)
                                .get(random.nextInt(4)),
                        tick(),
                        tick(),
                        random.nextBoolean() ? "e1" : "rebuilt 0");
        String uri =
                it.sources().isEmpty() || random.nextInt(3) > 0
                        ? it.output()
                        : it.sources().getLast().uri();
        events.add(change + " in " + uri);
        datasets(uri).forEach(dataset -> records.change(dataset, change));
    }

    /** Leaves clear rows in one partition, and masked ones in a later one. */
    private void strengthenMask(RandomPipeline it, PartitionKey hour) {
        store(it, hour, Form.CLEAR);
        store(it, hours.getLast(), new Form(List.of(new Form.Mask(Masking.REDACT, "", "", ""))));
    }

    private void store(RandomPipeline it, PartitionKey hour, Form form) {
        Content.Column email =
                new Content.Column(
                        "email",
                        "string",
                        Content.Personal.YES,
                        false,
                        "",
                        List.of(form),
                        List.of());
        String content = records.add(new Content(Content.Kind.LISTED, List.of(email), List.of()));
        Instant at = tick();
        for (Dataset dataset : datasets(it.output())) {
            records.begin(
                    new DatasetWrite(
                            dataset,
                            content,
                            Periods.of(hour),
                            "",
                            it.name(),
                            "out",
                            List.of(),
                            DatasetWrite.Rewrite.NONE),
                    at);
        }
    }

    /** Without a DAG, each filled URI has its own record, so all of them get the same entries. */
    private List<Dataset> datasets(String uri) {
        return Stream.of(PartitionKey.SAMPLE, FIRST)
                .flatMap(first -> IntStream.range(-DAY_HOURS, HOURS).mapToObj(first::plus))
                .map(key -> key.fill(uri))
                .distinct()
                .flatMap(filled -> Dataset.of("shop", filled, Schemes.RELEASED).stream())
                .toList();
    }

    private Instant tick() {
        now = now.plusSeconds(1);
        return now;
    }

    private RunRecord run(
            RandomPipeline it,
            PartitionKey hour,
            String deployment,
            RunStatus status,
            int rejections,
            @Nullable RowReplay replay) {
        String partition = it.unit() == Partition.NONE ? "" : hour.first(it.unit().unit()).text();
        String dag = dags.getOrDefault(it.name(), RandomPipeline.LATEST);
        Instant from = tick();
        String id = ID.format(from) + "-" + it.name();
        // The files of the inbox have one byte.
        List<RunReport.InputFile> files =
                List.of(new RunReport.InputFile("f", random.nextInt(30) == 0 ? 2 : 1, ""));
        List<RunReport.Input> inputs =
                IntStream.range(0, it.sources().size())
                        .mapToObj(i -> new RunReport.Input("in" + i, "uri", files, 0, "digest"))
                        .toList();
        String uri = it.written(dag, partition).replace("csv://", "file://");
        RunReport report =
                new RunReport(
                        id,
                        "shop",
                        status.text(),
                        dag,
                        "none",
                        new RunReport.Rows(1, 1, rejections, 0),
                        List.of(),
                        List.of(new RunReport.Output("out", uri, random.nextInt(2), 0, "")),
                        null,
                        1,
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        inputs,
                        null);
        SortedMap<String, String> none = new TreeMap<>();
        SortedMap<String, String> cause = new TreeMap<>(Map.of("/trigger", "schedule"));
        RunOrigin origin =
                new RunOrigin(deployment, partition, "", "/", none, none, null, cause, "", replay);
        RunRecord run =
                new RunRecord(
                                id, "shop", it.name(), dag, List.of(), from, status, List.of(),
                                report, origin)
                        .during(new RunRecord.Span(from, tick()));
        runs.add(run);
        if (status == RunStatus.COMPLETED && !deployment.isEmpty()) {
            PartitionKey.parse(partition)
                    .ifPresent(key -> complete.put(it.name(), complete(it).with(key)));
        }
        return run;
    }

    private PartitionSet complete(RandomPipeline it) {
        return complete.getOrDefault(it.name(), PartitionSet.EMPTY);
    }

    /** In a long history, the first pipeline triggers the second. */
    boolean triggered(RandomPipeline it) {
        return isLong && it.equals(pipelines.getLast());
    }

    /** Returns the partitions whose triggering input exists. */
    Set<PartitionKey> available(RandomPipeline it) {
        if (!triggered(it)) {
            return Set.of();
        }
        int delay = it.sources().getFirst().uri().contains("-1}") ? 1 : 0;
        return complete(pipelines.getFirst())
                .keys()
                .map(key -> key.plus(delay))
                .filter(key -> key.start(ZoneOffset.UTC).isBefore(end()))
                .collect(Collectors.toSet());
    }

    /** Returns a time in the last hour. */
    Instant end() {
        return hours.getLast().start(ZoneOffset.UTC).plus(Duration.ofMinutes(1));
    }

    Deployed deployed(RandomPipeline it) {
        Instant since = FIRST.start(ZoneOffset.UTC);
        return new Deployed(
                it.deployment(triggered(it)),
                false,
                since,
                Moments.after(since).until(end()),
                complete(it));
    }
}
