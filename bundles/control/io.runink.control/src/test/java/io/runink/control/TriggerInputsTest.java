package io.runink.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.barn.BarnCommand;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Deployments;
import io.runink.api.deploy.Due;
import io.runink.api.deploy.Moments;
import io.runink.api.deploy.News.Backlog;
import io.runink.api.deploy.Partition;
import io.runink.api.deploy.Partition.TimeWindow;
import io.runink.api.deploy.Rules;
import io.runink.api.deploy.Settings;
import io.runink.api.deploy.Trigger;
import io.runink.api.deploy.Triggers;
import io.runink.api.error.Problem;
import io.runink.api.herd.Herd;
import io.runink.api.plan.ClusterImage.AgentCapacity;
import io.runink.api.run.Priority;
import io.runink.api.run.RunStatus;
import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.barn.state.testing.Samples;
import io.runink.control.partition.DeploymentInputs;
import io.runink.control.partition.TriggerReview;
import io.runink.support.partition.AvailablePartitions;
import io.runink.support.partition.DeploymentDatasets;
import io.runink.support.partition.Producers;
import io.runink.trigger.TriggersComponent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what triggered runs wait for, and the warnings about triggers and changed schedules. */
final class TriggerInputsTest {

    private static final Instant NOON = Instant.parse("2026-12-05T12:00:00Z");
    private static final String TABLE = "store://db:5000/hits";
    private static final String IN = "csv://in.csv";
    private static final String OUT = "csv://out/{day}.csv";
    private static final PartitionKey TODAY = new PartitionKey("2026-12-05");

    private final InMemoryBarn barn = new InMemoryBarn();
    private final Triggers triggers = new TriggersComponent();
    private final Map<String, Dag> dags = new HashMap<>();
    private final DeploymentInputs inputs =
            new DeploymentInputs(
                    it -> Objects.requireNonNull(dags.get(it)),
                    new StorePlugins(),
                    triggers.partitions());

    @BeforeEach
    void createHerd() {
        barn.submit(Samples.herd("farm"));
    }

    @Test
    void aDayWaitsForOneHourOrWithCompleteForAllThatTheProducerHas() {
        deploy(
                deployment(
                        "load",
                        schedule("0 1-3 * * *", "Europe/Berlin"),
                        Partition.HOUR,
                        IN,
                        "",
                        TABLE,
                        false));
        Deployment any =
                deployment(
                        "any",
                        on(TABLE, "Europe/Berlin"),
                        Partition.DAY,
                        TABLE,
                        "d = '{day}'",
                        "csv://a/{day}.csv",
                        false);
        Deployment all =
                deployment(
                        "all",
                        on(TABLE, "Europe/Berlin"),
                        Partition.DAY,
                        TABLE,
                        "d >= '{day}' and d < '{day+1}'",
                        "csv://b/{day}.csv",
                        true);
        assertThat(missing(any, "2027-03-28"))
                .contains("partition 2027-03-28T01 of deployment 'load'");

        complete("load", "2027-03-28T01");
        assertThat(missing(any, "2027-03-28")).isEmpty();
        assertThat(missing(all, "2027-03-28"))
                .as("the clocks skip 02:00")
                .contains("2027-03-28T03");

        complete("load", "2027-03-28T03");
        assertThat(missing(all, "2027-03-28")).isEmpty();
    }

    @Test
    void onlyAnInputThatSomethingProducesIsAwaited() {
        Deployment mart =
                deployment(
                        "mart",
                        on("store://db:5000/orders", "UTC"),
                        Partition.NONE,
                        TABLE,
                        "",
                        "csv://out.csv",
                        false);
        assertThat(missing(mart, "")).isEmpty();

        deploy(
                deployment(
                        "load",
                        schedule("every day at 06:00", "UTC"),
                        Partition.NONE,
                        IN,
                        "",
                        TABLE,
                        false));
        assertThat(missing(mart, "")).contains("deployment 'load'");
        assertThat(review(mart).warnings()).isEmpty();
        assertThat(review(mart).waits()).singleElement().asString().contains("2026-12-06T06:00Z");

        barn.submit(new BarnCommand.PauseDeployment("farm", "load", true, NOON));
        assertThat(review(mart).warnings()).map(Problem::code).containsExactly("RNK-CONTROL-048");
    }

    @ParameterizedTest
    @CsvSource({
        "DAY, UTC, json:///w/raw/{day}.json, json://raw/{day}.json, ''",
        "DAY, Europe/Berlin, json:///w/raw/{day}.json, json://raw/{day}.json, RNK-CONTROL-047",
        "DAY, Europe/Berlin, store://db:5000/hits, store://db:5000/hits, ''",
        "NONE, UTC, store://db:5000/hits, store://db:5000/hits, RNK-CONTROL-046"
    })
    void aDatasetTriggerWarnsOnlyIfItsPartitionIsInDoubt(
            Partition unit, String zone, String awaited, String dataset, String code) {
        deploy(deployment("load", schedule("every day", zone), unit, IN, "", dataset, false));
        Deployment mart =
                deployment("mart", on(awaited, "UTC"), Partition.DAY, dataset, "", OUT, false);
        assertThat(codes(mart)).isEqualTo(code);
    }

    @ParameterizedTest
    @CsvSource({
        "csv:///w/in/*.csv, csv://in/{day}.csv, ''",
        "csv:///w/in/*/_SUCCESS, csv://in/{day}/*.csv, ''",
        "csv:///w/in/*.csv, csv://in/*.csv, RNK-CONTROL-046",
        "csv:///w/in/rates.csv, csv://in/{day}.csv, RNK-CONTROL-046"
    })
    void aFileTriggerWarnsUnlessTheNamesHaveKeys(String awaited, String source, String code) {
        Trigger trigger =
                new Trigger(
                        "",
                        "UTC",
                        Duration.ZERO,
                        List.of(),
                        List.of(new Trigger.Arrival(awaited, Duration.ZERO)),
                        "");
        assertThat(codes(deployment("load", trigger, Partition.DAY, source, "", OUT, false)))
                .isEqualTo(code);
    }

    @ParameterizedTest
    @CsvSource({
        "every day at 23:59, UTC, DAY, every day at 00:00, UTC, DAY, partition 2026-12-05;",
        "every day at 23:59, UTC, DAY, every day at 18:00, UTC, DAY, ''",
        "every day at 06:00, UTC, DAY, every day at 05:00, UTC, DAY, ''",
        "every day at 00:30, UTC, DAY, every day at 00:30, Pacific/Auckland, DAY, partition 2026-12-06;",
        "every day at 23:59, UTC, DAY, every hour, UTC, HOUR, 2026-12-05T00 to 2026-12-05T12;",
        "every hour, UTC, HOUR, every day at 06:00, UTC, DAY, partition 2026-12-05;",
        "0 0 28 * *, UTC, MONTH, 0 0 1 * *, UTC, MONTH, partition 2026-12;"
    })
    void aNewScheduleReportsWhatItSkips(
            String old,
            String oldZone,
            Partition oldUnit,
            String next,
            String zone,
            Partition unit,
            String skipped) {
        deploy(deployment("load", schedule(old, oldZone), oldUnit, IN, "", TABLE, false));
        Deployment changed = deployment("load", schedule(next, zone), unit, IN, "", TABLE, false);
        List<String> warnings = review(changed).warnings().stream().map(Problem::text).toList();
        assertThat(warnings)
                .hasSize(skipped.isEmpty() ? 0 : 1)
                .allMatch(it -> it.startsWith("RNK-CONTROL-049") && it.contains(skipped));

        deploy(changed);
        assertThat(barn.image().automation().deployments().values())
                .allMatch(it -> it.moments().news().knownBacklog().schedules().size() == 1);
    }

    @Test
    void aDeploymentThatReturnsReportsThePartitionsSinceItsLastRun() {
        Deployment load =
                deployment(
                        "load", schedule("every day", "UTC"), Partition.DAY, IN, "", TABLE, false);
        deploy(load);
        complete("load", "2026-12-02");
        barn.submit(new BarnCommand.RemoveDeployment("farm", "load"));
        assertThat(review(load).warnings())
                .singleElement()
                .extracting(Problem::message)
                .asString()
                .contains("2026-12-03 to 2026-12-05");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    d >= '{day-7}' | UTC | UTC | 05
                    d > DATE '{day-1}' | UTC | UTC | 05
                    d >= '{month}-01' | UTC | UTC | 05
                    d between '{month}-01' and '{day}' | UTC | UTC | 05
                    d between '{day-6}' and '{day}' | UTC | UTC | 05
                    d between '{day-7}' and '{day-1}' | UTC | UTC | 06
                    d = '{day}' | UTC | Europe/Berlin | 05
                    d = '{day}' | UTC | America/New_York | 05
                    d is not null | UTC | Europe/Berlin | 05
                    d is not null | Asia/Tokyo | Europe/Berlin | 05
                    d = '{day}' | Europe/London | Europe/Berlin | 04 05
                    """)
    void theLoadOfADayRunsItsReaderOnce(String where, String zone, String writer, String days) {
        Deployment mart =
                deployment("mart", on(TABLE, zone), Partition.DAY, TABLE, where, OUT, false);
        deploy(
                deployment(
                        "load",
                        schedule("every day", writer),
                        Partition.DAY,
                        IN,
                        "",
                        TABLE,
                        false));
        assertThat(partitions(mart, TABLE, TimeWindow.of(TODAY, ZoneId.of(writer))))
                .isEqualTo(days);
        assertThat(codes(mart)).isEqualTo(days.contains(" ") ? "RNK-CONTROL-047" : "");
    }

    @Test
    void aBackfillRunsTheLaterDaysThatReadIt() {
        Deployment mart =
                deployment(
                        "mart",
                        on(TABLE, "UTC"),
                        Partition.DAY,
                        TABLE,
                        "d >= '{day-2}'",
                        OUT,
                        false);
        assertThat(partitions(mart, TABLE, TimeWindow.of(TODAY.plus(-4), ZoneOffset.UTC)))
                .isEqualTo("01 02 03");
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '"',
            value = {"d = '{day}', 05", "select '{day}' as label, 01 02 03 04 05"})
    void aComparisonNarrowsTheDirectoryOfAMonth(String where, String days) {
        Deployment mart =
                deployment(
                        "mart",
                        on("csv:///w/raw", "UTC"),
                        Partition.DAY,
                        "csv://raw/{month}/",
                        where,
                        OUT,
                        false);
        assertThat(
                        partitions(
                                mart,
                                "csv:///w/raw/2026-12/r.csv",
                                TimeWindow.of(TODAY, ZoneOffset.UTC)))
                .startsWith(days)
                .hasSize(days.length() == 2 ? 2 : 31 * 3 - 1);
    }

    @Test
    void theFilesOfARunShowWhichDaysItAppendedTo(@TempDir Path raw) throws IOException {
        for (String file : List.of("day=2026-12-01/old.csv", "day=2026-12-02/r.csv")) {
            Files.createDirectories(raw.resolve(file).getParent());
            Files.writeString(raw.resolve(file), "");
        }
        String uri = "csv://" + raw;
        Deployment mart =
                deployment(
                        "mart", on(uri, "UTC"), Partition.DAY, uri + "/day={day}/", "", OUT, false);
        assertThat(partitions(mart, uri + "/**/r*.csv", null)).isEqualTo("02");

        deploy(
                deployment(
                        "load",
                        schedule("every day", "UTC"),
                        Partition.NONE,
                        IN,
                        "",
                        uri + "/a.csv",
                        false));
        assertThat(codes(mart)).as("a writer without keys").isEqualTo("RNK-CONTROL-046");
    }

    @Test
    void theEventsOfADeploymentThatCannotBeOpenedStillLeadToRuns() {
        Deployment mart =
                deployment("mart", on(TABLE, "UTC"), Partition.DAY, TABLE, "", OUT, false);
        dags.clear();
        assertThat(partitions(mart, TABLE, TimeWindow.of(TODAY, ZoneOffset.UTC))).isEqualTo("05");
        assertThat(missing(mart, TODAY.text())).isEmpty();
        assertThat(inputs.of(mart, barn.image()).mapping()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '"',
            value = {"NONE, d is not null", "DAY, d = '{day}'"})
    void aReaderThatHasRunDoesNotWaitForAnOccasionalWriter(Partition unit, String where) {
        Trigger hook = new Trigger("", "UTC", Duration.ZERO, List.of(), List.of(), "fix");
        deploy(deployment("corrections", hook, unit, IN, "", TABLE, false));
        Deployment mart =
                deployment("mart", on(TABLE + "2", "UTC"), Partition.DAY, TABLE, where, OUT, false);
        deploy(mart);
        assertThat(missing(mart, "2026-12-06")).contains("'corrections'");
        complete("mart", "2026-12-05");
        assertThat(missing(mart, "2026-12-06")).isEmpty();
    }

    @Test
    void aDeploymentDoesNotWaitForOneThatItTriggersIndirectly() {
        Deployment first =
                deployment(
                        "a", on(TABLE, "UTC"), Partition.NONE, TABLE + "c", "", TABLE + "a", false);
        deploy(deployment("c", on(TABLE + "b", "UTC"), Partition.NONE, IN, "", TABLE + "c", false));
        assertThat(missing(first, "")).contains("'c'");
        deploy(deployment("b", on(TABLE + "a", "UTC"), Partition.NONE, IN, "", TABLE + "b", false));
        assertThat(missing(first, "")).isEmpty();
    }

    @Test
    void aRunWaitsForTheFilesThatAMarkerAnnounces() {
        Trigger.Arrival marker = new Trigger.Arrival("csv:///w/in/*/_SUCCESS", Duration.ZERO);
        Trigger trigger = new Trigger("", "UTC", Duration.ZERO, List.of(), List.of(marker), "");
        for (String folder : List.of("in", "other")) {
            String source = "csv://" + folder + "/{day}/*.csv";
            Deployment load = deployment("load", trigger, Partition.DAY, source, "", OUT, false);
            assertThat(missing(load, TODAY.text()).isEmpty()).isEqualTo(folder.equals("other"));
        }
    }

    @Test
    void theRemedyForAnotherZoneKeepsATriggerOfTheScenario() {
        String raw = "json://raw/{day}.json";
        deploy(
                deployment(
                        "load",
                        schedule("every day", "Asia/Tokyo"),
                        Partition.DAY,
                        IN,
                        "",
                        raw,
                        false));
        Deployment mart =
                deployment("mart", on("json:///w/raw", "UTC"), Partition.DAY, raw, "", OUT, false);
        assertThat(review(mart).warnings())
                .map(Problem::text)
                .singleElement()
                .asString()
                .endsWith("write in=\"Asia/Tokyo\" in its trigger's tag");
    }

    @Test
    void aDayIsExpectedOnlyOnceItsOwnRowsCanExist(@TempDir Path raw) throws IOException {
        deploy(
                deployment(
                        "load", schedule("every day", "UTC"), Partition.DAY, IN, "", TABLE, false));
        complete("load", "2026-12-04");
        String week = "d between '{day-6}' and '{day}'";
        assertThat(
                        available(
                                deployment(
                                        "week",
                                        on(TABLE, "UTC"),
                                        Partition.DAY,
                                        TABLE,
                                        week,
                                        OUT,
                                        false)))
                .containsExactly(TODAY.plus(-1));

        Files.writeString(raw.resolve("2026-12.csv"), "");
        String month = "csv://" + raw + "/{month}.csv";
        Trigger files = on("csv://" + raw, "UTC");
        assertThat(
                        available(
                                deployment(
                                        "day",
                                        files,
                                        Partition.DAY,
                                        month,
                                        "d = '{day}'",
                                        OUT,
                                        false)))
                .hasSize(4)
                .doesNotContain(TODAY);
    }

    @ParameterizedTest
    @CsvSource({
        "store://db:5000/mart, 2026-12-04, true, false",
        "store://db:5000/mart, 2026-12-04, false, true",
        "store://db:5000/mart, 2026-12-05, true, true",
        "csv://out/{day}.csv, 2026-12-04, true, true"
    })
    void noEventAppendsAPastPartitionAgain(String sink, String day, boolean built, boolean runs) {
        Deployment mart =
                deployment("mart", on(TABLE, "UTC"), Partition.DAY, TABLE, "", sink, false);
        deploy(mart);
        complete("mart", built ? day : "2026-12-01");
        Deployed it =
                Objects.requireNonNull(barn.image().automation().deployments().get(mart.key()));
        TimeWindow hours = TimeWindow.of(new PartitionKey(day), ZoneOffset.UTC);
        Backlog backlog =
                Backlog.EMPTY.with(
                        new Backlog.Change(TABLE, TABLE, "r", hours, hours, true, List.of()));
        it = it.with(it.moments().news(it.moments().news().backlog(backlog)));
        Due due = triggers.due(it, List.of(), Map.of(), inputs.of(mart, barn.image()), NOON);
        assertThat(due.start() != null).isEqualTo(runs);
        assertThat(due.moments().news().backlog()).isNull();
    }

    @ParameterizedTest
    @CsvSource({
        "csv://in/{day}/, modified, false",
        "csv://in/, modified, true",
        "csv://in/{day}/, '', true"
    })
    void aBookmarkOfItsOwnFilesMakesAPartitionSafeToRepeat(
            String source, String since, boolean duplicates) {
        Deployment mart =
                deployment(
                        "mart",
                        on(TABLE, "UTC"),
                        Partition.DAY,
                        source,
                        since,
                        "store://db:5000/mart",
                        false);
        deploy(mart);

        assertThat(inputs.of(mart, barn.image()).appends()).isEqualTo(duplicates);
    }

    private Set<PartitionKey> available(Deployment reader) {
        Herd herd = Objects.requireNonNull(barn.image().herds().get("farm"));
        Function<Deployment, DeploymentDatasets> datasets =
                it ->
                        DeploymentDatasets.of(
                                it,
                                digest -> Objects.requireNonNull(dags.get(digest)),
                                herd,
                                new StorePlugins());
        Producers producers =
                new Producers(
                        datasets.apply(reader),
                        barn.image().automation().deployments().values(),
                        datasets.andThen(Optional::of),
                        barn.image(),
                        triggers.partitions());
        Deployed deployed = new Deployed(reader, false, NOON, Moments.after(NOON));
        return new AvailablePartitions(deployed, datasets.apply(reader), producers, true, 100)
                .until(NOON);
    }

    /** Returns the days of the month that a write makes due at noon. */
    private String partitions(Deployment reader, String uri, @Nullable TimeWindow hours) {
        String awaited = reader.trigger().datasets().getFirst();
        return inputs
                .of(reader, barn.image())
                .partitions(
                        new Backlog.Change(awaited, uri, "r", hours, hours, true, List.of()), NOON)
                .orElseThrow()
                .stream()
                .map(it -> it.text().substring("2026-12-".length()))
                .collect(Collectors.joining(" "));
    }

    private String missing(Deployment reader, String partition) {
        return inputs.of(reader, barn.image()).missing(partition).orElse("");
    }

    private String codes(Deployment deployment) {
        return review(deployment).warnings().stream()
                .map(Problem::code)
                .collect(Collectors.joining(" "));
    }

    private Deployments.Review review(Deployment deployment) {
        Herd herd = Objects.requireNonNull(barn.image().herds().get("farm"));
        return new TriggerReview(
                        barn.image(),
                        barn.image().automation().deployments(),
                        herd,
                        inputs,
                        triggers,
                        NOON)
                .of(List.of(deployment), Set.of())
                .values()
                .iterator()
                .next();
    }

    private void deploy(Deployment deployment) {
        barn.submit(new BarnCommand.PutDeployment(deployment, NOON));
    }

    private void complete(String deployment, String partition) {
        barn.submit(Samples.enqueue(partition, deployment, new PartitionKey(partition), ""));
        barn.submit(
                Samples.commit(
                        partition,
                        barn.submit(
                                new BarnCommand.PlaceRun(
                                        partition,
                                        new AgentCapacity(
                                                "n1", Long.MAX_VALUE, Integer.MAX_VALUE)))));
        barn.submit(Samples.end(partition, RunStatus.COMPLETED));
    }

    private static Trigger schedule(String text, String zone) {
        return new Trigger(text, zone, Duration.ZERO);
    }

    private static Trigger on(String dataset, String zone) {
        return new Trigger("", zone, Duration.ZERO, List.of(dataset), List.of(), "");
    }

    private Deployment deployment(
            String name,
            Trigger trigger,
            Partition unit,
            String source,
            String where,
            String sink,
            boolean complete) {
        String digest = "sha256:" + dags.size();
        dags.put(
                digest,
                new Dag(
                        Dag.FORMAT,
                        name,
                        "",
                        new TreeMap<>(Map.of(DeploymentDatasets.COMPLETE, complete ? "0" : "")),
                        List.of(),
                        List.of(
                                new Node.Source(
                                        "source",
                                        source,
                                        "C",
                                        true,
                                        new TreeMap<>(
                                                Map.of(
                                                        where.equals("modified")
                                                                ? "since"
                                                                : "where",
                                                        List.of(where)))),
                                new Node.Sink("sink", sink, "C")),
                        List.of(),
                        List.of(),
                        new TreeMap<>()));
        Rules rules = new Rules(Rules.Late.ALL, Rules.Overlap.WAIT, null, Priority.LIVE, "", unit);
        return new Deployment(
                "farm",
                name,
                name,
                digest,
                trigger,
                rules,
                "n1",
                "/w",
                new TreeMap<>(),
                new TreeMap<>(),
                null,
                "",
                Settings.NONE);
    }
}
