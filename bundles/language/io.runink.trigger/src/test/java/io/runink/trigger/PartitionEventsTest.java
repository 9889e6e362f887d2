package io.runink.trigger;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.dag.Node;
import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Due;
import io.runink.api.deploy.Listing;
import io.runink.api.deploy.Moments;
import io.runink.api.deploy.News;
import io.runink.api.deploy.News.Backlog;
import io.runink.api.deploy.Partition;
import io.runink.api.deploy.Partition.TimeWindow;
import io.runink.api.deploy.PartitionSet;
import io.runink.api.deploy.Rules;
import io.runink.api.deploy.Trigger;
import io.runink.api.deploy.Triggers.TriggerInputs;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.Plan;
import io.runink.api.run.Priority;
import io.runink.api.run.QueuedRun;
import io.runink.api.scheme.Schemes;
import io.runink.support.partition.DeploymentDatasets;
import io.runink.support.partition.Window;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulates a partitioned deployment with dataset and file triggers. */
final class PartitionEventsTest implements TriggerInputs {

    private static final String RAW = "json:///lake/raw";
    private static final String RATES = "json:///lake/rates";
    private static final Trigger.Arrival INBOX = new Trigger.Arrival("csv:///in/*", Duration.ZERO);
    private static final PartitionKey FIRST = new PartitionKey("2026-12-01");

    private final List<QueuedRun> open = new ArrayList<>();
    private final List<String> started = new ArrayList<>();
    private final Set<String> lacking = new HashSet<>();
    private final Map<String, Long> files = new HashMap<>();
    private final Map<String, Instant> modified = new HashMap<>();
    private final Map<Map.Entry<String, Long>, Instant> seen = new HashMap<>();
    private final List<String> others = new ArrayList<>();
    private Instant now = Instant.parse("2027-01-05T12:00:00Z");
    private Deployed deployed = deployed("", Partition.DAY, Rules.Overlap.WAIT, RAW);
    private String source = "json:///lake/raw/{day}.json";

    @Test
    void everyChangedPartitionRunsAfterItsLastChangeAndNoOtherRuns() {
        for (int seed = 0; seed < 100; seed++) {
            Random random = new Random(seed);
            Rules.Overlap overlap =
                    List.of(Rules.Overlap.WAIT, Rules.Overlap.SKIP, Rules.Overlap.REPLACE)
                            .get(random.nextInt(3));
            deployed = deployed("", Partition.DAY, overlap, RAW);
            int offset = random.nextInt(3) - 1;
            source = String.format(Locale.ROOT, "json:///lake/raw/{day%+d}.json", offset);
            Set<String> owed = new HashSet<>();
            for (int step = 0; step < 140; step++) {
                int action = step < 100 ? random.nextInt(8) : 7;
                PartitionKey day = FIRST.plus(random.nextInt(10));
                String reader = day.plus(-offset).text();
                switch (action) {
                    case 0, 1 -> {
                        write(RAW, day.text(), true);
                        owed.add(reader);
                    }
                    case 2 -> deployed = deployed.paused(!deployed.paused(), now);
                    case 3 -> lacking.add(reader);
                    case 4 -> look(owed, seed);
                    default -> {
                        if (step >= 100) {
                            deployed = deployed.paused(false, now);
                            lacking.clear();
                        }
                        open.clear();
                        look(owed, seed);
                    }
                }
            }
            assertThat(owed).as("seed %d", seed).isEmpty();
            assertThat(deployed.moments().news().backlog()).as("seed %d", seed).isNull();
        }
    }

    /** Each new outcome must settle an event, and only the overlap rule may do so without a run. */
    private void look(Set<String> owed, int seed) {
        List<String> running = open.stream().map(it -> it.assignment().partition()).toList();
        look();
        for (Moments.Decided it : deployed.moments().latest()) {
            if (it.span().last().equals(now)) {
                assertThat(owed.remove(it.partition())).as("seed %d: %s", seed, it).isTrue();
                assertThat(deployed.paused()).isFalse();
                assertThat(
                                it.reason() == Moments.Reason.STARTED
                                        ? running.isEmpty() && !lacking.contains(it.partition())
                                        : deployed.deployment().rules().overlap()
                                                        == Rules.Overlap.SKIP
                                                && running.contains(it.partition()))
                        .as("seed %d: %s", seed, it)
                        .isTrue();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "DAY, {day}.json, 2026-12-05, 2026-12-05, 1",
        "DAY, {day-1}.json, 2026-12-05, 2026-12-06, 1",
        "DAY, {day}T*.json, 2026-12-05T07, 2026-12-05, 1",
        "HOUR, {day}.json, 2026-12-05, 2026-12-05T00, 24",
        "DAY, {month}.json, 2026-11, 2026-11-01, 30",
        "MONTH, {month}-*.json, 2026-12-05, 2026-12, 1"
    })
    void aWriteRunsThePartitionsThatReadIt(
            Partition unit, String name, String written, String first, int count) {
        deployed = deployed("", unit, Rules.Overlap.WAIT, RAW);
        source = RAW + "/" + name;
        write(RAW, written, true);
        assertThat(drain()).hasSize(count).startsWith(first).doesNotHaveDuplicates();
    }

    @Test
    void aPartitionWaitsUntilItHasBegun() {
        source = RAW + "/{day-1}.json";
        write(RAW, "2027-01-05", true);
        assertThat(look().next()).isEqualTo("2027-01-06T00:00:00Z");
        assertThat(started).isEmpty();
        now = Instant.parse("2027-01-06T00:00:00Z");
        assertThat(drain()).containsExactly("2027-01-06");
    }

    @Test
    void severalDatasetsMustEachBePublishedForAPartitionAndOneMustChange() {
        now = Instant.parse("2026-12-01T12:00:00Z");
        others.add(RATES + "/{day}.json");
        deployed =
                deployed("", Partition.DAY, Rules.Overlap.WAIT, RAW, RATES)
                        .with(PartitionSet.EMPTY.with(FIRST));
        write(RAW, "2026-12-01", false);
        write(RATES, "2026-12-01", false);
        write(RATES, "2026-12-02", true);
        assertThat(drain()).isEmpty();
        write(RAW, "2026-12-01", true);
        assertThat(drain()).isEmpty();
        write(RATES, "2026-12-01", false);
        assertThat(drain()).containsExactly("2026-12-01");
        write(RAW, "2026-12-01", true);
        assertThat(drain()).isEmpty();
        now = now.plus(Duration.ofDays(1));
        assertThat(drain()).as("an unfinished round of yesterday").isEmpty();
        assertThat(deployed.moments().news().knownBacklog().published()).containsOnlyKeys(RATES);
    }

    @Test
    void aBackfillOfOneDatasetRunsAPartitionThatHasBeenBuilt() {
        others.add(RATES + "/{day}.json");
        deployed = deployed("", Partition.DAY, Rules.Overlap.WAIT, RAW, RATES);
        built("2026-12-01");
        write(RAW, "2026-12-01", true);
        write(RAW, "2026-12-02", true);
        assertThat(drain()).containsExactly("2026-12-01");

        news(it -> it.without(new PartitionKey("2026-12-02")));
        write(RATES, "2026-12-02", true);
        assertThat(drain()).as("after a manual run").containsExactly("2026-12-02");
        assertThat(deployed.moments().news().backlog()).isNull();
    }

    @Test
    void wholeTablesThatAreWrittenOnDifferentDaysStillTrigger() {
        source = RAW + "/*.json";
        others.add(RATES + "/*.json");
        deployed = deployed("", Partition.DAY, Rules.Overlap.WAIT, RAW, RATES);
        for (int week = 0; week < 3; week++) {
            write(RAW, FIRST.plus(7L * week).text(), true);
            assertThat(drain()).isEmpty();
            String next = FIRST.plus(7L * week + 1).text();
            write(RATES, next, true);
            assertThat(drain()).containsExactly(next);
            assertThat(deployed.moments().news().backlog()).isNull();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void eachDayWaitsForItsDatasetWithoutPartitions(int lag) {
        deployed = deployed("", Partition.DAY, Rules.Overlap.WAIT, RAW, RATES);
        for (int day = 0; day < 4; day++) {
            now = FIRST.plus(day).start(ZoneOffset.UTC);
            String key = FIRST.plus(day - lag).text();
            write(RAW, key, true);
            assertThat(drain()).isEmpty();
            news(it ->
                    it.with(
                            new Backlog.Change(
                                    RATES, RATES + "/all.json", "r", null, null, true, List.of())));
            assertThat(drain()).containsExactly(key);
            built(key);
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "6, 0", "7, 1"})
    void aWindowOfSeveralDaysRunsOnceADayAfterItsLastInput(int from, int to) {
        source = RAW + "/{day-" + from + "}.json";
        others.add(RAW + "/{day-" + to + "}.json");
        List<String> all = new ArrayList<>();
        for (int day = 0; day < 10; day++) {
            now = FIRST.plus(day).start(ZoneOffset.UTC);
            assertThat(drain()).hasSize(day == 0 ? 0 : to);
            all.addAll(started);
            write(RAW, FIRST.plus(day).text(), true);
            all.addAll(drain());
        }
        assertThat(all).hasSize(10 - to).doesNotHaveDuplicates();
    }

    @Test
    void aMarkerDoesNotReleaseTheNextDayAtMidnight() {
        source = "csv:///in/{day}/*.csv";
        others.add("csv:///in/{day-1}/*.csv");
        files.put("/in/2027-01-05/_committed_ab2034-05cd", 1L);
        assertThat(drain()).containsExactly("2027-01-05");
        now = now.plus(Duration.ofDays(1));
        assertThat(drain()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"part-00000-01ab", "9999-12", "9999-12-31T23", "0000-01-01", "2999-12-31"})
    void digitsInAFileNameAreNoPartition(String name) {
        source = "csv:///in/day={day}/";
        files.put("/in/day=2026-12-05/" + name + ".csv", 1L);
        assertThat(drain()).containsExactly("2026-12-05");
    }

    @Test
    void aGrowingFileDoesNotRepeatTheDaysThatHaveBeenBuilt() {
        source = "csv:///in/{month}.csv";
        built("2027-01-01", "2027-01-02", "2027-01-03", "2027-01-04");
        for (long version = 1; version < 3; version++) {
            files.put("/in/2027-01.csv", version);
            assertThat(drain()).containsExactly("2027-01-05");
            built("2027-01-05");
        }
        now = now.plus(Duration.ofDays(1));
        assertThat(drain()).isEmpty();
    }

    @Test
    void anotherWindowDoesNotLoadOldFilesAgain() {
        source = "csv:///in/{day}.csv";
        files.putAll(Map.of("/in/2026-12-05.csv", 1L, "/in/2026-12-06.csv", 2L));
        assertThat(drain()).hasSize(2);
        others.add("csv:///in/{day-1}.csv");
        assertThat(drain()).isEmpty();
        files.put("/in/2026-12-10.csv", 3L);
        assertThat(drain()).containsExactly("2026-12-10", "2026-12-11");
        others.clear();
        files.put("/in/2026-12-20.csv", 4L);
        assertThat(drain()).as("together with an arrival").containsExactly("2026-12-20");
    }

    @Test
    void aRemovalBesideAnArrivalTriggersNothingButAReplacementDoes() {
        source = "csv:///in/{day}-*.csv";
        List.of("05-a", "05-b", "06-a", "06-b")
                .forEach(it -> files.put("/in/2026-12-" + it + ".csv", 1L));
        assertThat(drain()).hasSize(2);
        files.keySet().removeIf(it -> !it.contains("05-a"));
        files.putAll(Map.of("/in/2026-12-06-all.csv", 5L, "/in/2026-12-07-a.csv", 6L));
        assertThat(drain()).containsExactly("2026-12-06", "2026-12-07");
    }

    @Test
    void theFirstListingAfterAnUpgradeRunsOnlyWhatArrivedDuringTheStop() {
        source = "csv:///in/{day}.csv";
        Moments moments = deployed.moments().started(now, "run");
        deployed = deployed.with(moments.news(moments.news().read(INBOX.uri(), "of 1.1.0")));
        built("2027-01-04", "2027-01-05");
        for (String day : List.of("2026-12-01", "2027-01-04", "2027-01-06")) {
            files.put("/in/" + day + ".csv", 1L);
            modified.put("/in/" + day + ".csv", now.minusSeconds(1));
        }
        files.put("/in/2027-01-05.csv", 2L);
        now = now.plus(Duration.ofDays(1));
        assertThat(drain())
                .as("corrected, and moved in")
                .containsExactly("2027-01-05", "2027-01-06");
    }

    @Test
    void aDatasetWithoutPartitionsAlsoCountsForTheCurrentOne() {
        deployed = deployed("", Partition.DAY, Rules.Overlap.WAIT, RAW, RATES);
        news(it ->
                it.with(
                        new Backlog.Change(
                                RATES, RATES + "/all.json", "r", null, null, true, List.of())));
        write(RAW, "2026-12-01", true);
        assertThat(drain()).containsExactly("2026-12-01");
        write(RAW, "2027-01-05", true);
        assertThat(drain()).containsExactly("2027-01-05");
    }

    @Test
    void manyWritesWithoutAServerAreBoundedAndNotLost() {
        Stream.concat(
                        Stream.of("2020-01-01"),
                        IntStream.range(0, 400).mapToObj(it -> FIRST.plus(-it).text()))
                .forEach(it -> write(RAW, it, true));
        assertThat(deployed.moments().news().knownBacklog().changes()).hasSize(200);
        deployed = deployed.paused(true, now);
        look();
        assertThat(deployed.moments().news().knownBacklog().dueKeys()).hasSize(401);
    }

    @Test
    void aScheduledTimeNeitherCancelsNorYieldsToTheRunOfAnotherPartition() {
        for (Rules.Overlap overlap : List.of(Rules.Overlap.SKIP, Rules.Overlap.REPLACE)) {
            deployed = deployed("every day at 13:00", Partition.DAY, overlap, RAW);
            write(RAW, "2026-12-05", true);
            look();
            now = now.plus(Duration.ofDays(1));
            assertThat(look().replaced()).isEmpty();
            assertThat(drain()).hasSize(1);
        }
    }

    @Test
    void duePartitionsSurviveAChangeOfTheUnit() {
        deployed = deployed.paused(true, now);
        write(RAW, "2026-12-05", true);
        look();
        deployed =
                deployed.with(deployed("", Partition.HOUR, Rules.Overlap.WAIT, RAW).deployment())
                        .paused(false, now);
        assertThat(drain()).hasSize(24);
    }

    @Test
    void theOtherOutputsOfUnchangedWritesAreBounded() {
        List<String> outputs = IntStream.range(0, 100).mapToObj(it -> RATES + it).toList();
        for (int i = 0; i < 200; i++) {
            String uri = RAW + "/" + i;
            news(it -> it.with(new Backlog.Change(RAW, uri, "r", null, null, false, outputs)));
        }
        List<Backlog.Change> changes = deployed.moments().news().knownBacklog().changes();
        assertThat(changes)
                .hasSize(200)
                .allMatch(it -> it.changed() || it.others().equals(outputs));
        assertThat(changes).flatMap(Backlog.Change::others).hasSize(1_000);
    }

    @Test
    void aRunWithoutAPartitionWaitsForItsInput() {
        deployed = deployed("", Partition.NONE, Rules.Overlap.WAIT, RAW);
        lacking.add("");
        write(RAW, "2026-12-05", true);
        assertThat(drain()).isEmpty();
        Instant first = deployed.moments().waiting();
        write(RAW, "2026-12-06", true);
        assertThat(drain()).isEmpty();
        assertThat(deployed.moments().waiting()).as("its deadline stays").isEqualTo(first);
        assertThat(deployed.moments().news().knownBacklog().reasons()).containsOnlyKeys("");
        lacking.clear();
        assertThat(drain()).containsExactly("");
        assertThat(deployed.moments().news().backlog()).isNull();
    }

    @Test
    void anUnchangedDatasetTriggersAReaderOfAnotherThatItsRunChanged() {
        deployed = deployed("", Partition.NONE, Rules.Overlap.WAIT, RAW);
        source = RATES + "/all.json";
        for (String other : List.of("json:///lake/unread.json", source)) {
            news(it ->
                    it.with(new Backlog.Change(RAW, RAW, "r", null, null, false, List.of(other))));
            assertThat(drain()).hasSize(other.equals(source) ? 1 : 0);
        }
    }

    @Test
    void onlyNewAndChangedFilesRunTheirPartitions() {
        source = "csv:///in/{day}.csv";
        files.putAll(Map.of("/in/2026-12-05.csv", 1L, "/in/2026-12-06.csv", 2L));
        assertThat(drain()).containsExactly("2026-12-05", "2026-12-06");
        files.remove("/in/2026-12-05.csv");
        assertThat(drain()).isEmpty();
        files.put("/in/2026-12-06.csv", 3L);
        assertThat(drain()).containsExactly("2026-12-06");
        files.put("", 4L);
        assertThat(drain()).as("a file without a key").containsExactly("");
        source = "csv:///in/{day-1}.csv";
        files.clear();
        files.put("/in/2026-12-20.done", 5L);
        assertThat(drain()).as("a marker").containsExactly("2026-12-21");
    }

    @Test
    void theDigestsOfManyFilesAreBounded() {
        source = "csv:///in/{day}.csv";
        deployed = deployed.paused(true, now);
        IntStream.range(0, 1_200).forEach(it -> files.put("/in/" + FIRST.plus(-it) + ".csv", 1L));
        look();
        assertThat(deployed.moments().news().knownBacklog().files().get(INBOX.uri()))
                .containsKey(FIRST.plus(1 - ArrivedPartitions.DIGESTS_MIN).text())
                .hasSizeLessThan(ArrivedPartitions.DIGESTS_MIN + 50);
        news(it -> it.partitions(new TreeMap<>(), PartitionSet.EMPTY, new TreeMap<>()));
        deployed = deployed.paused(false, now);
        files.remove("/in/" + FIRST.plus(-1_199) + ".csv");
        files.put("/in/2026-12-02.csv", 1L);
        assertThat(drain()).containsExactly("2026-12-02");
        files.put("/in/2023-10-10.csv", 2L);
        assertThat(drain()).containsExactly("2023-10-10");
        files.put("/in/2023-10-10.csv", 3L);
        modified.put("/in/2023-10-10.csv", Instant.EPOCH);
        assertThat(drain()).contains("2023-10-10").allMatch(it -> it.startsWith("2023-10"));
    }

    private void built(String... keys) {
        for (String key : keys) {
            deployed = deployed.with(deployed.complete().with(new PartitionKey(key)));
        }
    }

    private void write(String dataset, String key, boolean changed) {
        TimeWindow hours = TimeWindow.of(new PartitionKey(key), ZoneOffset.UTC);
        news(it ->
                it.with(
                        new Backlog.Change(
                                dataset,
                                dataset + "/" + key + ".json",
                                "r",
                                hours,
                                hours,
                                changed,
                                List.of())));
    }

    private void news(UnaryOperator<Backlog> change) {
        News news = deployed.moments().news();
        deployed =
                deployed.with(
                        deployed.moments().news(news.backlog(change.apply(news.knownBacklog()))));
    }

    /** Ends runs until none starts, and returns the partitions that events determined. */
    private List<String> drain() {
        started.clear();
        do {
            open.clear();
        } while (look().start() != null);
        return started;
    }

    private Due look() {
        now = now.plusSeconds(1);
        Map<String, Instant> times = new HashMap<>();
        files.forEach((file, digest) ->
                times.put(file, seen.computeIfAbsent(Map.entry(file, digest), _ -> now)));
        times.putAll(modified);
        Listing listing =
                new Listing(
                        files.isEmpty() ? "" : "" + files.hashCode(),
                        List.of(),
                        Duration.ZERO,
                        files,
                        times);
        Due due = new TriggerRules().due(deployed, open, Map.of(INBOX.uri(), listing), this, now);
        Due.Start start = due.start();
        deployed =
                deployed.with(
                        start == null
                                ? due.moments()
                                : due.moments().decided(start, Moments.Reason.STARTED, "run"));
        if (start != null) {
            started.add(start.partition());
            Plan plan = new Plan("sha256:d", "farm", IsolationLevel.NONE, List.of(), List.of());
            open.add(
                    new QueuedRun(
                            new Assignment("run", "n1", plan, 0).partitioned(start.partition()),
                            start.priority(),
                            now,
                            null,
                            1,
                            "",
                            "mart",
                            start.key()));
        }
        return due;
    }

    private Deployed deployed(
            String schedule, Partition unit, Rules.Overlap overlap, String... datasets) {
        Trigger trigger =
                new Trigger(
                        schedule,
                        Trigger.UTC,
                        Duration.ZERO,
                        List.of(datasets),
                        List.of(INBOX),
                        "");
        Rules rules = new Rules(Rules.Late.LAST, overlap, null, Priority.LIVE, "", unit);
        return new Deployed(
                new Deployment(
                        "farm",
                        "mart",
                        "Mart",
                        "sha256:d",
                        trigger,
                        rules,
                        "n1",
                        "/",
                        new TreeMap<>(),
                        new TreeMap<>(),
                        null,
                        ""),
                false,
                now,
                Moments.after(now));
    }

    private DeploymentDatasets datasets() {
        return new DeploymentDatasets(
                deployed.deployment(),
                Stream.concat(Stream.of(source), others.stream())
                        .map(it ->
                                new DeploymentDatasets.Input(
                                        new Node.Source("in", it, "c", false, new TreeMap<>()),
                                        it,
                                        new Window(
                                                PartitionKey.placeholders(it), it.contains("{"))))
                        .toList(),
                List.of(),
                List.of(),
                Schemes.RELEASED);
    }

    @Override
    public Optional<List<PartitionKey>> partitions(Backlog.Change change, Instant at) {
        return datasets().partitions(change, at);
    }

    @Override
    public boolean selects(String awaited) {
        return datasets().inputsOf(awaited).stream().anyMatch(it -> it.window().selects());
    }

    @Override
    public String mapping() {
        return datasets().mapping();
    }

    @Override
    public List<PartitionKey> partitions(Trigger.Arrival arrival, String file) {
        return datasets().partitions(arrival, file);
    }

    @Override
    public Optional<String> missing(String partition) {
        return Optional.of("an input").filter(_ -> lacking.contains(partition));
    }

    @Override
    public boolean appends() {
        return false;
    }

    @Override
    public boolean running(PartitionKey partition) {
        return false;
    }

    @Override
    public boolean reads(String uri) {
        return datasets().reads(datasets().inputs().getFirst(), uri);
    }
}
