package io.runink.acceptance;

import io.runink.acceptance.HistoryServer.Disruption;
import io.runink.acceptance.ModelDataset.Branch;
import io.runink.acceptance.ModelDataset.Input;
import io.runink.acceptance.ModelDataset.Storage;
import io.runink.acceptance.ModelPipeline.Kind;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Random chains of pipelines. All datasets have the same columns, so any can follow any other. */
final class GeneratedProject {

    /** The last hours before the clocks go forward or back, and before a year ends. */
    private static final List<String> MOMENTS =
            List.of(
                    "Europe/Berlin 2026-03-29T01",
                    "America/New_York 2026-03-08T01",
                    "Europe/Berlin 2025-10-26T01",
                    "Asia/Kolkata 2025-12-31T22");

    /** dbt takes several seconds for each run. */
    private static final int SEEDS_PER_DBT = 50;

    /** A server polls files once a second, so only some loads have a file trigger. */
    private static final int SEEDS_PER_FILE_TRIGGER = 8;

    private static final int SEEDS_PER_LOG = 10;

    /** Whether the test is to show the faults of release 1.1.0. */
    static final boolean RELEASED = Boolean.getBoolean("datasets.released");

    private static final ZoneId UTC = ZoneId.of("UTC");

    final String id;
    final Instant created = Instant.now();

    /** It is about noon in this zone, so that today does not end during a history. */
    final ZoneId noon =
            ZoneId.of("Etc/GMT%+d".formatted(created.atOffset(ZoneOffset.UTC).getHour() - 12));

    /** Each follows its inputs. */
    final List<ModelDataset> datasets = new ArrayList<>();

    final List<ModelPipeline> pipelines = new ArrayList<>();

    /** The mask of the subject key; empty for none. */
    final String keyMask;

    /** The partitions that the partitioned load has data for. */
    final List<String> periods = new ArrayList<>();

    /** Whether it omits what release 1.1.0 lacks. */
    final boolean compatible;

    private final Random random;

    GeneratedProject(int seed, Random random) {
        this.compatible = RELEASED || Disruption.of(seed) == Disruption.UPGRADE;
        this.id = "d" + seed;
        this.random = random;
        keyMask = oneIn(3) ? "PSEUDONYM" : "";
        boolean dbt = seed % SEEDS_PER_DBT == SEEDS_PER_DBT - 1;
        if (!dbt && oneIn(3)) {
            partitionedLoad();
        } else {
            root(oneIn(3) ? Kind.LOAD : Kind.CAPTURE);
            if (oneIn(2)) {
                root(Kind.LOAD);
            }
        }
        if (dbt) {
            reader(Kind.DBT);
        }
        for (int i = 2 + random.nextInt(2); i > 0; i--) {
            reader(pick(List.of(Kind.COPY, Kind.INCREMENTAL, Kind.QUERY, Kind.QUERY, Kind.TASK)));
        }
        if (seed % SEEDS_PER_FILE_TRIGGER == 5 && !compatible) {
            watchFiles();
        }
        if (seed % SEEDS_PER_LOG == 3 && !compatible) {
            appendToLogs();
        }
    }

    /** Lets the files of its first source trigger each load. */
    private void watchFiles() {
        for (ModelPipeline pipeline : pipelines) {
            Input input = pipeline.inputs().getFirst();
            if (pipeline.kind == Kind.LOAD
                    && Objects.equals(input.dataset().partitioning, pipeline.partitioning)) {
                pipeline.trigger = input;
            }
        }
    }

    /** Appends the new rows of a table to a log, and those of the log to a second one. */
    private void appendToLogs() {
        List<ModelDataset> tables =
                outputs().stream()
                        .filter(it -> it.isTable() && it.partitioning == null)
                        .filter(it -> it.storage != Storage.HISTORY)
                        .toList();
        for (int i = 0; i < 2 && !tables.isEmpty(); i++) {
            ModelPipeline pipeline = pipeline(Kind.INCREMENTAL, null);
            // Unlike an exported contract, a reference to a log has no primary key.
            Input input =
                    i == 0
                            ? input(pipeline, pick(tables))
                            : new Input(datasets.getLast(), null, 0, 0, true);
            trigger(pipeline, List.of(input));
            output(new Branch(pipeline, List.of(input), false), Storage.APPEND);
        }
    }

    List<ModelDataset> sources() {
        return datasets.stream().filter(it -> it.branch == null).toList();
    }

    List<ModelDataset> outputs() {
        return datasets.stream().filter(it -> it.branch != null).toList();
    }

    /** Returns the outputs that derive from a dataset, including itself. */
    List<ModelDataset> downstream(ModelDataset dataset) {
        return outputs().stream().filter(it -> it.upstream().anyMatch(dataset::equals)).toList();
    }

    ModelPipeline loader(ModelDataset source) {
        return downstream(source).getFirst().writer();
    }

    /** Returns the dataset that a URI or a path names, in any spelling. */
    Optional<ModelDataset> dataset(String uri) {
        return Pattern.compile("\\b" + id + "x(\\d+)\\b")
                .matcher(uri)
                .results()
                .findFirst()
                .map(it -> datasets.get(Integer.parseInt(it.group(1))));
    }

    Optional<ModelPipeline> pipeline(String name) {
        return pipelines.stream().filter(it -> it.name.equals(name)).findFirst();
    }

    private void root(Kind kind) {
        ModelPipeline pipeline = pipeline(kind, null);
        boolean capture = kind == Kind.CAPTURE;
        pipeline.hasQueue = !capture || oneIn(2);
        for (int i = capture || oneIn(3) ? 2 : 1; i > 0; i--) {
            ModelDataset source = source(capture ? Storage.MERGE : Storage.FILE, null);
            Branch branch =
                    new Branch(pipeline, List.of(new Input(source, null, 0, 0, false)), false);
            // A history has no readers, so it is always a second sink.
            output(
                    branch,
                    capture
                            ? Storage.MERGE
                            : pick(
                                    List.of(
                                            Storage.FILE,
                                            Storage.REPLACE,
                                            Storage.UPSERT,
                                            Storage.MERGE)));
            if (oneIn(3)) {
                output(branch, capture || oneIn(2) ? Storage.HISTORY : Storage.FILE);
            }
        }
    }

    private void partitionedLoad() {
        String[] moment = pick(MOMENTS).split(" ", 2);
        ChronoUnit unit = oneIn(2) ? ChronoUnit.HOURS : ChronoUnit.DAYS;
        Partitioning calendar =
                new Partitioning(
                        unit, unit == ChronoUnit.DAYS && oneIn(2) ? noon : ZoneId.of(moment[0]));
        IntStream.range(0, 3)
                .forEach(it -> periods.add(calendar.plus(calendar.enclosing(moment[1]), it)));
        ModelPipeline pipeline = pipeline(Kind.LOAD, calendar);
        schedule(pipeline);
        // A source without partitions has all periods in one file, and is filtered.
        ModelDataset source = source(Storage.FILE, oneIn(4) ? null : calendar);
        Branch branch =
                new Branch(
                        pipeline,
                        List.of(new Input(source, calendar, random.nextInt(2), 0, false)),
                        false);
        output(branch, oneIn(3) ? Storage.REPLACE : Storage.FILE);
    }

    private void reader(Kind wanted) {
        List<ModelDataset> readable =
                outputs().stream()
                        .filter(it -> it.storage != Storage.HISTORY && !mixesMasks(it))
                        .toList();
        List<ModelDataset> tables =
                readable.stream().filter(it -> it.isTable() && it.partitioning == null).toList();
        boolean inDatabase = wanted != Kind.COPY && wanted != Kind.QUERY;
        Kind kind = inDatabase && tables.isEmpty() ? Kind.COPY : wanted;
        List<ModelDataset> choices = inDatabase && !tables.isEmpty() ? tables : readable;
        ModelDataset first = pick(choices);
        ModelPipeline pipeline = pipeline(kind, partitioningAfter(first));
        List<Input> inputs = new ArrayList<>(List.of(input(pipeline, first)));
        boolean computes = kind != Kind.COPY && kind != Kind.INCREMENTAL;
        List<ModelDataset> others =
                choices.stream().filter(it -> !it.writer().equals(first.writer())).toList();
        if (computes && pipeline.partitioning == null && !others.isEmpty() && !oneIn(3)) {
            inputs.add(input(pipeline, pick(others)));
        }
        Branch branch = new Branch(pipeline, inputs, computes && oneIn(3));
        trigger(pipeline, inputs);
        if (kind == Kind.INCREMENTAL || pipeline.isTask()) {
            output(branch, pipeline.isTask() ? Storage.REPLACE : Storage.UPSERT);
            return;
        }
        boolean selectable =
                pipeline.partitioning == null
                        ? first.partitioning == null
                        : new ModelDataset("", Storage.FILE, pipeline.partitioning, branch)
                                .isAligned();
        output(branch, selectable && oneIn(2) ? Storage.REPLACE : Storage.FILE);
        if (oneIn(5)) {
            output(branch, Storage.FILE);
        }
    }

    /**
     * Runink cannot tell whose columns such a task has copied, so it confirms none of the masks.
     */
    private static boolean mixesMasks(ModelDataset output) {
        return output.writer().kind == Kind.TASK
                && !output.isTotal()
                && output.inputs().stream().map(it -> it.dataset().origin()).distinct().count() > 1;
    }

    private void trigger(ModelPipeline pipeline, List<Input> inputs) {
        ModelPipeline producer = inputs.getFirst().dataset().writer();
        if (pipeline.kind == Kind.TASK && inputs.size() == 1 && !producer.isRoot()) {
            pipeline.required = producer;
        } else if (pipeline.partitioning != null || !oneIn(3)) {
            pipeline.trigger = respelled(pick(inputs));
        }
        if (pipeline.partitioning != null && !pipeline.partitioning.zone().equals(UTC)) {
            schedule(pipeline);
        }
    }

    /** A change of a day runs 24 hours, so that case is rare. */
    private @Nullable Partitioning partitioningAfter(ModelDataset input) {
        Partitioning before = input.partitioning;
        if (before == null || oneIn(6)) {
            return null;
        }
        boolean hourly = before.unit() == ChronoUnit.HOURS ? oneIn(2) : oneIn(30);
        // Without a schedule, the zone is UTC. Only the names of files match across zones.
        boolean utc = !input.isTable() && !before.zone().equals(noon) && oneIn(3);
        return new Partitioning(
                hourly ? ChronoUnit.HOURS : ChronoUnit.DAYS, utc ? UTC : before.zone());
    }

    private Input input(ModelPipeline reader, ModelDataset dataset) {
        Partitioning own = reader.partitioning;
        Partitioning window =
                own == null
                                || Objects.requireNonNull(dataset.partitioning).unit()
                                        == ChronoUnit.HOURS
                        ? own
                        : new Partitioning(ChronoUnit.DAYS, own.zone());
        int earlier = window != null && oneIn(3) ? 1 : 0;
        boolean byRef = oneIn(2) && !reader.isTask() && !dataset.writer().isTask() && !compatible;
        return new Input(dataset, window, earlier, random.nextInt(3), byRef);
    }

    private Input respelled(Input input) {
        return new Input(
                input.dataset(), input.window(), input.earlier(), random.nextInt(3), false);
    }

    private void schedule(ModelPipeline pipeline) {
        boolean hourly = Objects.requireNonNull(pipeline.partitioning).unit() == ChronoUnit.HOURS;
        pipeline.due = created.plus(hourly ? Duration.ofMinutes(58) : Duration.ofHours(6));
    }

    private ModelPipeline pipeline(Kind kind, @Nullable Partitioning partitioning) {
        pipelines.add(new ModelPipeline(id + "p" + pipelines.size(), kind, partitioning));
        return pipelines.getLast();
    }

    private ModelDataset source(Storage storage, @Nullable Partitioning partitioning) {
        datasets.add(new ModelDataset(id + "x" + datasets.size(), storage, partitioning, null));
        datasets.getLast().emailMask = pick(List.of("REDACT", "PSEUDONYM"));
        return datasets.getLast();
    }

    private void output(Branch branch, Storage storage) {
        ModelPipeline pipeline = branch.pipeline();
        datasets.add(
                new ModelDataset(
                        id + "x" + datasets.size(), storage, pipeline.partitioning, branch));
        pipeline.outputs.add(datasets.getLast());
    }

    /** Returns the periods that a source needs rows for. */
    List<String> periodsWithRows(Input input) {
        Partitioning calendar = Objects.requireNonNull(input.window());
        Stream<String> today = Stream.of(calendar.key(created));
        return Stream.concat(periods.stream(), today.filter(_ -> calendar.zone().equals(noon)))
                .map(input::prefix)
                .toList();
    }

    <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    boolean oneIn(int cases) {
        return random.nextInt(cases) == 0;
    }
}
