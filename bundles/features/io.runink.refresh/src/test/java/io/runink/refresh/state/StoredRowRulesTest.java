package io.runink.refresh.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.Masking;
import io.runink.api.barn.BarnImage;
import io.runink.api.dag.Node;
import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Partition.TimeWindow;
import io.runink.api.run.Bindings;
import io.runink.api.scheme.Schemes;
import io.runink.dataset.Content;
import io.runink.dataset.Dataset;
import io.runink.dataset.DatasetChange;
import io.runink.dataset.DatasetWrite;
import io.runink.dataset.Form;
import io.runink.dataset.Periods;
import io.runink.dataset.RecordEditor;
import io.runink.dataset.WriteEffect;
import io.runink.refresh.footprint.Footprint;
import io.runink.refresh.footprint.Route;
import io.runink.refresh.state.JobState.Cause;
import io.runink.service.history.EndedRun;
import io.runink.service.history.IrregularReads;
import io.runink.service.history.RunGroup;
import io.runink.service.history.Timeline;
import io.runink.service.run.RunDefinition;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Times are seconds. Each pipeline has the name of its table. */
final class StoredRowRulesTest {
    private static final String DATABASE = "postgres://localhost:5432/dw/";
    private static final String DAY = "2026-03-02";

    private final RecordEditor editor = new RecordEditor(recording());
    private final List<Job> jobs = new ArrayList<>();

    private static BarnImage recording() {
        BarnImage it = BarnImage.EMPTY;
        RecordEditor started = new RecordEditor(it);
        started.start(Instant.EPOCH);
        return new BarnImage(
                it.revision(),
                it.herds(),
                it.contracts(),
                it.dags(),
                it.runs(),
                it.assignments(),
                it.recorded(),
                it.governance().withDatasets(started.entries()),
                it.bookmarks(),
                it.progress(),
                it.automation(),
                it.nodes());
    }

    private static Instant at(int second) {
        return Instant.ofEpochSecond(second);
    }

    private static Dataset table(String name) {
        return Dataset.of("shop", DATABASE + name, Schemes.RELEASED).orElseThrow();
    }

    private static Footprint.Input input(String uri, boolean incremental) {
        Node.Source source =
                new Node.Source(
                        "in",
                        uri,
                        "Row",
                        true,
                        new TreeMap<>(incremental ? Map.of("since", List.of("id")) : Map.of()));
        return new Footprint.Input(
                source,
                uri,
                Schemes.RELEASED.of(uri),
                false,
                incremental,
                false,
                Footprint.Reference.NONE);
    }

    /** Adds a job whose only run began at a time. The kind "task" is not idempotent. */
    private Job job(String name, String day, Footprint.Input input, String kind, int run) {
        boolean task = kind.endsWith("task");
        Footprint.Output output =
                new Footprint.Output(
                        "out",
                        DATABASE + name,
                        !day.isEmpty() && !task,
                        task ? WriteEffect.UNKNOWN : WriteEffect.valueOf(kind),
                        List.of(),
                        kind.equals("emptying task") ? Route.EMPTIED : Route.UNKNOWN,
                        day.isEmpty()
                                ? null
                                : TimeWindow.of(new PartitionKey(day), ZoneOffset.UTC));
        Footprint footprint =
                new Footprint(
                        List.of(input),
                        List.of(output),
                        null,
                        kind.equals("task"),
                        false,
                        false,
                        "",
                        "",
                        task ? input.source() : null);
        Job job =
                new Job(
                        new RunDefinition("shop", name, "", name, "/", bindings(day, ""), false),
                        footprint,
                        null);
        run(job, run);
        jobs.add(job);
        return job;
    }

    private static Bindings bindings(String day, String region) {
        return new Bindings(
                day,
                new TreeMap<>(),
                new TreeMap<>(region.isEmpty() ? Map.of() : Map.of("region", region)),
                new TreeMap<>());
    }

    private static void run(Job job, int second) {
        EndedRun run =
                new EndedRun(
                        "r" + second,
                        at(second),
                        at(second).plusMillis(1),
                        "",
                        Map.of(),
                        Map.of(),
                        0);
        job.versions.addFirst(
                new Job.Version(
                        new RunGroup(
                                job.definition(),
                                run,
                                null,
                                Map.of(),
                                RunGroup.NEVER,
                                run.from(),
                                Timeline.EMPTY,
                                Timeline.EMPTY,
                                Timeline.EMPTY,
                                Timeline.EMPTY.with(new RunGroup.Period(run.from(), run.until())),
                                IrregularReads.NONE,
                                false),
                        job.footprint()));
    }

    private void change(
            String table, DatasetChange.Cause cause, Periods periods, int second, String owner) {
        editor.change(
                table(table),
                new DatasetChange(
                        cause,
                        periods,
                        at(second),
                        at(second),
                        cause == DatasetChange.Cause.ERASURE ? "e1" : "r" + second,
                        owner));
    }

    private void erase(String table, int second) {
        change(table, DatasetChange.Cause.ERASURE, Periods.ALL, second, "");
    }

    private void store(String table, String day, boolean masked, int second) {
        store(table, day, masked, second, DatasetWrite.Rewrite.NONE);
    }

    private void store(
            String table, String day, boolean masked, int second, DatasetWrite.Rewrite rewrite) {
        Form form =
                masked ? new Form(List.of(new Form.Mask(Masking.REDACT, "", "", ""))) : Form.CLEAR;
        Content.Column email =
                new Content.Column(
                        "email",
                        "string",
                        Content.Personal.YES,
                        false,
                        "",
                        List.of(form),
                        List.of());
        String content = editor.add(new Content(Content.Kind.LISTED, List.of(email), List.of()));
        editor.complete(
                new DatasetWrite(
                        table(table),
                        content,
                        Periods.of(day),
                        "",
                        table,
                        "out",
                        List.of(),
                        rewrite),
                at(second),
                at(second).plusMillis(1),
                Instant.MAX);
    }

    private JobState state(String table) {
        return Objects.requireNonNull(Evaluation.ofOutputs(jobs, editor.records()).get(table));
    }

    @ParameterizedTest
    @CsvSource({
        "ERASURE, REPLACE_PART, false, false, REPAIR",
        "ERASURE, REPLACE_PART, true,  false, UNCORRECTABLE",
        "ERASURE, REPLACE_PART, false, true,  UNCORRECTABLE",
        "ERASURE, task,         false, false, UNCORRECTABLE",
        "LIFT,    REPLACE_PART, false, false, REPAIR",
        "LIFT,    REPLACE_PART, false, true,  UNCORRECTABLE",
        "LIFT,    APPEND,       false, false, UNCORRECTABLE",
        "LIFT,    task,         false, false, UNCORRECTABLE"
    })
    void aPartitionThatCannotBeRepeatedCanBeAccepted(
            DatasetChange.Cause change,
            String kind,
            boolean incremental,
            boolean archived,
            Cause expected,
            @TempDir Path folder) {
        String source = archived ? "csv://" + folder.resolve("in.csv") : DATABASE + "source";
        Job job = job("export", DAY, input(source, incremental), kind, 1);
        job.past = true;
        job.shared = incremental ? BookmarkUse.of(List.of(job)) : null;
        editor.change(
                Dataset.of("shop", source, Schemes.RELEASED).orElseThrow(),
                new DatasetChange(change, Periods.ALL, at(2), at(2), "e1"));

        assertThat(state("export").cause()).isEqualTo(expected);
        job.accepted.add(at(3));
        assertThat(state("export").cause())
                .isEqualTo(expected == Cause.REPAIR ? expected : Cause.NONE);
    }

    @Test
    void anIncrementalExportThatTheErasureHasCleanedIsCurrent() {
        job("export", DAY, input(DATABASE + "source", true), "REPLACE_PART", 1).past = true;
        erase("source", 2);
        change("export", DatasetChange.Cause.ERASURE, Periods.NONE, 2, "");

        assertThat(state("export").cause()).isEqualTo(Cause.NONE);
    }

    @ParameterizedTest
    @CsvSource({"emptying task, NONE", "idempotent task, UNCORRECTABLE", "task, UNCORRECTABLE"})
    void onlyATaskThatEmptiesItsTableRemovesAnErasedPerson(String kind, Cause afterRun) {
        Job job = job("mart", "", input(DATABASE + "source", false), kind, 1);
        erase("source", 2);
        erase("mart", 2);
        assertThat(state("mart").cause()).isEqualTo(Cause.REPAIR);

        run(job, 3);
        assertThat(state("mart").cause()).isEqualTo(afterRun);
        job.accepted.add(at(4));
        assertThat(state("mart").cause()).isEqualTo(Cause.NONE);
    }

    @ParameterizedTest
    @CsvSource({
        "idempotent task, true, UNCORRECTABLE",
        "emptying task, true, NONE",
        "task, false, UNCORRECTABLE"
    })
    void aPartitionOfATaskRunsAgainIfThatIsSafeOrItIsTheLatest(
            String kind, boolean past, Cause afterRun) {
        Job job = job("mart", DAY, input(DATABASE + "source", false), kind, 1);
        job.past = past;
        erase("source", 2);
        assertThat(state("mart").cause()).isEqualTo(Cause.REPAIR);

        run(job, 3);
        assertThat(state("mart").cause()).isEqualTo(afterRun);
    }

    @Test
    void anAcceptanceKeepsALayerThatAnotherPartitionHasNotReadAgain() {
        String earlier = "2026-03-01";
        store("daily", earlier, false, 1);
        store("daily", DAY, false, 2);
        store("daily", DAY, true, 3, DatasetWrite.Rewrite.KEYS);
        job("daily", earlier, input(DATABASE + "source", false), "UPSERT", 1).past = true;
        Job latest = job("daily", DAY, input(DATABASE + "source", false), "UPSERT", 3);
        JobGraph graph = Evaluation.graph(jobs, editor.records());
        StateSnapshot snapshot =
                new StateSnapshot(
                        BarnImage.EMPTY,
                        graph,
                        Map.of(),
                        StateRules.of(graph, (_, _) -> false),
                        List.of());

        assertThat(Acceptances.datasets(List.of(latest), snapshot).get(table("daily")))
                .startsWith("kept");
    }

    @ParameterizedTest
    @CsvSource({"LIFT, source, REPAIR_BEHIND_BOOKMARK", "LOST_CHANGE, copy, LOST_CHANGE"})
    void leftoverRowsWithAWeakMaskDoNotPreventTheNextReread(
            DatasetChange.Cause change, String table, Cause expected) {
        store("copy", "", false, 1);
        store("copy", "", true, 3, DatasetWrite.Rewrite.KEYS);
        Job job = job("copy", "", input(DATABASE + "source", true), "UPSERT", 3);
        assertThat(state("copy").cause()).isEqualTo(Cause.UNMASKED);

        change(table, change, Periods.ALL, 4, "");
        assertThat(state("copy").cause()).isEqualTo(expected);
        run(job, 5);
        change(
                "copy",
                DatasetChange.Cause.REREAD,
                Periods.NONE,
                5,
                DatasetChange.owner("copy", bindings("", "")));
        assertThat(state("copy").cause()).isEqualTo(Cause.UNMASKED);
    }

    @Test
    void aRereadDoesNotHideTheErasedRowsOfAnEarlierPartition() {
        job("copy", "2026-03-01", input(DATABASE + "source", true), "UPSERT", 1).past = true;
        erase("source", 2);
        Job latest = job("copy", DAY, input(DATABASE + "source", true), "UPSERT", 3);
        BookmarkUse shared = BookmarkUse.of(jobs);
        for (Job job : jobs) {
            job.shared = shared;
            Footprint.Output table =
                    new Footprint.Output(
                            "out", DATABASE + "copy", false, WriteEffect.UPSERT, List.of());
            job.extend(job.footprint().with(job.footprint().inputs(), List.of(table)));
        }
        change("copy", DatasetChange.Cause.LOST_CHANGE, Periods.ALL, 4, "");
        assertThat(cause(latest)).isEqualTo(Cause.UNCORRECTABLE);

        jobs.forEach(it -> it.accepted.add(at(3)));
        assertThat(cause(latest)).isEqualTo(Cause.LOST_CHANGE);
    }

    private Cause cause(Job job) {
        JobGraph graph = Evaluation.graph(jobs, editor.records());
        return Objects.requireNonNull(
                        StateRules.of(graph, (_, _) -> false).get(job.branches.getFirst()))
                .cause();
    }

    @Test
    void anErasureOutlastsTheRunsBeforeIt() {
        store("log", "", false, 1);
        erase("source", 2);
        job("log", "", input(DATABASE + "source", true), "APPEND", 3);
        assertThat(state("log").cause()).isEqualTo(Cause.UNCORRECTABLE);

        change(
                "log",
                DatasetChange.Cause.REREAD,
                Periods.NONE,
                3,
                DatasetChange.owner("log", bindings("", "")));
        assertThat(state("log").cause()).isEqualTo(Cause.NONE);
    }

    @Test
    void aLostChangeConcernsItsOwnerUntilThatRereads() {
        String own = DatasetChange.owner("copy", bindings("", ""));
        String other = DatasetChange.owner("copy", bindings("", "west"));
        job("copy", "", input(DATABASE + "source", true), "UPSERT", 9);
        change("copy", DatasetChange.Cause.LOST_CHANGE, Periods.ALL, 1, other);
        assertThat(state("copy").cause()).isEqualTo(Cause.NONE);

        change("copy", DatasetChange.Cause.LOST_CHANGE, Periods.ALL, 2, own);
        change("copy", DatasetChange.Cause.REREAD, Periods.NONE, 3, other);
        assertThat(state("copy").cause()).isEqualTo(Cause.LOST_CHANGE);

        change("copy", DatasetChange.Cause.REREAD, Periods.NONE, 4, own);
        assertThat(state("copy").cause()).isEqualTo(Cause.NONE);
    }

    @Test
    void steadyLossesAreOneEventWithOneReason() {
        job("copy", "", input(DATABASE + "source", true), "UPSERT", 1);
        List<Instant> events = new ArrayList<>();
        for (int second = 10; second < 40; second++) {
            editor.change(
                    table("copy"),
                    new DatasetChange(
                            DatasetChange.Cause.LOST_CHANGE,
                            Periods.ALL,
                            at(second),
                            at(second),
                            "19700101-0000" + second + "-00000000"));
            events.add(MissedRows.event(state("copy").missed()).orElseThrow());
        }

        assertThat(events).containsOnly(at(10));
        assertThat(state("copy").reason()).containsOnlyOnce("it lacks").endsWith("earlier runs");
    }

    @Test
    void aBlockedMaskDoesNotStopTheRefreshOfLaterReaders() {
        store("a", "", false, 1);
        store("a", "", true, 2);
        job("a", "", input(DATABASE + "source", false), "APPEND", 2);
        job("b", "", input(DATABASE + "a", false), "REPLACE", 3);
        job("c", "", input(DATABASE + "b", false), "REPLACE", 4);

        assertThat(state("a").cause()).isEqualTo(Cause.UNMASKED);
        assertThat(List.of(state("b"), state("c")))
                .allMatch(it -> it.cause() == Cause.UPSTREAM_BLOCKED && !it.pending());
    }

    @ParameterizedTest
    @CsvSource({"false, UPSTREAM", "true, NONE"})
    void pastCopiesAwaitTheNewMaskOfTheirInput(boolean masked, Cause expected) {
        store("a", "", false, 1);
        store("copy", DAY, masked, 2);
        store("second", DAY, masked, 3);
        store("a", "", true, 5);
        job("a", "", input(DATABASE + "source", false), "REPLACE", 1);
        job("copy", DAY, input(DATABASE + "a", false), "REPLACE_PART", 2).past = true;
        job("second", DAY, input(DATABASE + "copy", false), "REPLACE_PART", 3).past = true;

        assertThat(state("a").due()).isTrue();
        assertThat(List.of(state("copy"), state("second")))
                .extracting(JobState::cause)
                .containsOnly(expected);
        // The shortcut doubts all partitions of these jobs.
        assertThat(new Gaps(Evaluation.graph(jobs, editor.records())).weakened)
                .hasSize(masked ? 1 : 3);
    }

    @Test
    void readersReceiveTheRemovalOfWeakRows() {
        job("a", "", input(DATABASE + "source", true), "UPSERT", 1);
        job("total", "", input(DATABASE + "a", false), "REPLACE", 2);
        editor.change(
                table("a"),
                new DatasetChange(
                        DatasetChange.Cause.ACCEPTANCE,
                        Periods.ALL,
                        at(3),
                        at(3),
                        "rebuilt 01234567"));

        assertThat(state("a").cause()).isEqualTo(Cause.NONE);
        assertThat(state("total").cause()).isEqualTo(Cause.REPAIR);
    }

    @Test
    void theLatestPartitionReportsWeakPartitionsWithoutAState() {
        store("daily", "2026-02-27", false, 1);
        store("daily", DAY, true, 2);
        job("daily", DAY, input(DATABASE + "source", false), "REPLACE_PART", 2);

        assertThat(state("daily").acceptable()).isTrue();
        assertThat(state("daily").cause()).isEqualTo(Cause.UNMASKED);
        assertThat(state("daily").reason()).contains("rebuild 2026-02-27 with");
    }
}
