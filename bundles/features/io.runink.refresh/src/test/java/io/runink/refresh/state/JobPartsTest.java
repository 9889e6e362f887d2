package io.runink.refresh.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.barn.BarnImage;
import io.runink.api.dag.Node;
import io.runink.api.run.Bindings;
import io.runink.api.scheme.Schemes;
import io.runink.api.task.TaskPart;
import io.runink.dataset.Content;
import io.runink.dataset.Dataset;
import io.runink.dataset.DatasetChange;
import io.runink.dataset.DatasetWrite;
import io.runink.dataset.Periods;
import io.runink.dataset.RecordEditor;
import io.runink.dataset.WriteEffect;
import io.runink.refresh.footprint.Footprint;
import io.runink.refresh.state.JobState.Cause;
import io.runink.service.history.EndedRun;
import io.runink.service.history.IrregularReads;
import io.runink.service.history.RunGroup;
import io.runink.service.history.Timeline;
import io.runink.service.provenance.Erasure;
import io.runink.service.run.RunDefinition;
import io.runink.servicekit.history.PartDatasets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class JobPartsTest {
    private static final String DATABASE = "postgres://localhost:5432/dw/";
    private static final Node.Source NODE = new Node.Source("in", "dbt://dbt", "Row", true);
    private static final Footprint TASK =
            new Footprint(List.of(), List.of(), null, false, false, false, "", "", NODE);
    private static final Footprint LOAD = copy("source", "t0");
    private static final PartDatasets MODELS =
            new PartDatasets(tables(0), tables(1), tables(1), Map.of(), List.of(), "", false);

    private final List<RunGroup> runs = new ArrayList<>();
    private final Map<RunDefinition, Footprint> footprints = new HashMap<>();
    private final Map<String, PartDatasets> parts = new HashMap<>();
    private final RecordEditor editor = new RecordEditor(BarnImage.EMPTY);
    private final List<Erasure> erasures = new ArrayList<>();

    private static List<String> tables(int first) {
        return IntStream.range(first, first + 1000)
                .mapToObj(it -> DATABASE + "public.t" + it)
                .toList();
    }

    private static Footprint copy(String from, String to) {
        return new Footprint(
                List.of(
                        new Footprint.Input(
                                NODE,
                                DATABASE + from,
                                Schemes.RELEASED.of(DATABASE + from),
                                false,
                                false,
                                false,
                                Footprint.Reference.NONE)),
                List.of(
                        new Footprint.Output(
                                "out", DATABASE + to, false, WriteEffect.REPLACE, List.of())),
                null,
                false,
                false,
                false,
                "",
                "",
                null);
    }

    private String run(String scenario, Footprint footprint, String error) {
        String id = "r" + runs.size();
        Instant at = Instant.ofEpochSecond(runs.size() + 1L);
        EndedRun run = new EndedRun(id, at, at.plusMillis(1), error, Map.of(), Map.of(), 0);
        RunDefinition definition =
                new RunDefinition(
                        "shop",
                        scenario,
                        "",
                        id,
                        "/",
                        new Bindings("", new TreeMap<>(), new TreeMap<>(), new TreeMap<>()),
                        false);
        footprints.put(definition, footprint);
        runs.add(
                new RunGroup(
                        definition,
                        error.isEmpty() ? run : null,
                        error.isEmpty() ? null : run,
                        Map.of(),
                        error.isEmpty() ? RunGroup.NEVER : run.until(),
                        run.from(),
                        Timeline.EMPTY,
                        Timeline.EMPTY,
                        Timeline.EMPTY,
                        error.isEmpty()
                                ? Timeline.EMPTY.with(new RunGroup.Period(run.from(), run.until()))
                                : Timeline.EMPTY,
                        IrregularReads.NONE,
                        false));
        return id;
    }

    private Map<Job, JobState> states(Job... expected) {
        return Evaluation.ofJobs(jobs(expected));
    }

    private List<Job> jobs(Job... expected) {
        List<Job> jobs =
                new Jobs(
                                List.of(expected),
                                runs,
                                it -> Optional.ofNullable(footprints.get(it)),
                                Schemes.RELEASED)
                        .all();
        JobParts.addTo(
                jobs, Schemes.RELEASED, it -> Objects.requireNonNull(parts.get(it), "not a task"));
        JobParts.markErased(
                jobs,
                erasures,
                Instant.MAX,
                it -> runs.get(Integer.parseInt(it.substring(1))).first(),
                Schemes.RELEASED);
        return jobs;
    }

    @BeforeEach
    void build() {
        run("load", LOAD, "");
        parts.put(run("model", TASK, ""), MODELS);
        run("export", copy("t500", "export"), "");
    }

    @Test
    void aLoadOutdatesTheModelsAndTheseTheirReaders() {
        assertThat(states().values()).extracting(JobState::cause).containsOnly(Cause.NONE);
        run("load", LOAD, "");
        assertThat(states().values())
                .extracting(JobState::cause)
                .containsExactly(Cause.NONE, Cause.INPUT, Cause.UPSTREAM);
        parts.put(run("model", TASK, ""), MODELS);
        assertThat(states().values())
                .extracting(JobState::cause)
                .containsExactly(Cause.NONE, Cause.NONE, Cause.INPUT);
    }

    /** Creates the parts that 'a>b' describes as a model 'b' that reads 'a'. */
    private static PartDatasets models(String flow) {
        return PartDatasets.of(
                Stream.of(flow.split(" ", -1))
                        .map(it -> it.split(">", -1))
                        .map(it ->
                                new TaskPart(
                                        it[1],
                                        it[1],
                                        "model",
                                        false,
                                        TaskPart.Status.SUCCEEDED,
                                        0,
                                        null,
                                        Stream.of(it[0].split("\\+", -1))
                                                .map(name -> DATABASE + name)
                                                .toList(),
                                        it[1].isEmpty()
                                                ? null
                                                : new TaskPart.Output(
                                                        DATABASE + it[1], true, new TreeMap<>()),
                                        "",
                                        "r0"))
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({
        "t0>a other>b, a",
        "t0>a a>t500 other>b, a export t500",
        "t0>a other>b b>t500 a+b>c, a c",
        "t0>a other>b t0>, a b",
        "other>a a>b, ''"
    })
    void aLoadOutdatesOnlyTheModelsThatDeriveFromIt(String flow, String outdated) {
        runs.clear();
        parts.put(run("model", TASK, ""), models(flow));
        run("export", copy("t500", "export"), "");
        run("load", LOAD, "");

        Map<String, JobState> states = Evaluation.ofOutputs(jobs(), editor.records());
        states.values().removeIf(it -> it.cause() == Cause.NONE);
        assertThat(String.join(" ", states.keySet())).isEqualTo(outdated);
    }

    @Test
    void modelsWithTheSameInputsShareOneEvaluation() {
        parts.put("r1", models("t0>a a>b t0+b>c other>d"));
        List<Job> jobs = jobs();
        Evaluation.ofJobs(jobs);

        assertThat(
                        jobs.stream()
                                .filter(it -> !it.reported.isEmpty())
                                .flatMap(it -> it.branches.stream()))
                .extracting(it -> it.written().size())
                .containsExactly(3, 1);
    }

    private static Dataset dataset(String table) {
        return Dataset.of("shop", DATABASE + table, Schemes.RELEASED).orElseThrow();
    }

    /** Builds the models, of which those in a list add to their earlier rows. */
    private void buildModels(String flow, List<String> incremental) {
        PartDatasets models = models(flow);
        parts.put(run("model", TASK, ""), models);
        EndedRun run = Objects.requireNonNull(runs.getLast().completed());
        for (String uri : models.built()) {
            String table = uri.substring(DATABASE.length());
            DatasetWrite.Rewrite rewrite =
                    incremental.contains(table)
                            ? DatasetWrite.Rewrite.NONE
                            : DatasetWrite.Rewrite.ALL;
            editor.complete(
                    new DatasetWrite(
                            dataset(table),
                            editor.add(Content.UNKNOWN),
                            Periods.ALL,
                            "",
                            "model",
                            table,
                            List.of(),
                            rewrite),
                    run.from(),
                    run.until(),
                    run.from());
        }
    }

    private String problems() {
        return Evaluation.ofOutputs(jobs(), editor.records()).entrySet().stream()
                .filter(it -> it.getValue().cause() != Cause.NONE)
                .map(it -> it.getKey() + " " + it.getValue().state().text())
                .collect(Collectors.joining(", "));
    }

    @Test
    void anIncrementalModelAndItsDescendantsRetainErasedRowsUntilItIsReplaced() {
        String flow = "t0>a a>b t0>c other>d d+c>e";
        runs.clear();
        run("load", LOAD, "");
        buildModels(flow, List.of("a", "d"));
        Instant now = Instant.ofEpochSecond(runs.size()).plusMillis(500);
        for (Periods periods : List.of(Periods.ALL, Periods.NONE)) {
            editor.change(
                    dataset("t0"),
                    new DatasetChange(DatasetChange.Cause.ERASURE, periods, now, now, "e1"));
        }
        assertThat(problems()).isEqualTo("a outdated, b outdated, c outdated, e outdated");

        buildModels(flow, List.of("a", "d"));
        assertThat(problems()).isEqualTo("a incomplete, b incomplete");

        buildModels(flow, List.of("d"));
        assertThat(problems()).isEmpty();
    }

    @Test
    void aFailureWithoutPartsKeepsTheModels() {
        parts.put(run("model", TASK, "failed"), PartDatasets.NONE);
        assertThat(states().values())
                .extracting(JobState::cause)
                .containsExactly(Cause.NONE, Cause.FAILURE, Cause.INPUT);
    }

    @Test
    void aNewDagOutdatesTheModelsOfTheOldOneAndKeepsItsKey() {
        Job job =
                new Job(
                        new RunDefinition(
                                "shop",
                                "model",
                                "",
                                "new",
                                "/",
                                runs.getFirst().definition().bindings(),
                                false),
                        TASK,
                        null);
        List<String> key = job.key();
        assertThat(states(job).values())
                .extracting(JobState::cause)
                .containsExactly(Cause.NONE, Cause.DEFINITION, Cause.UPSTREAM);
        assertThat(job.footprint().inputs()).hasSize(1);
        assertThat(job.key()).isEqualTo(key);
    }

    @Test
    void aRenamedScenarioRetiresTheOldOne() {
        parts.put(run("renamed", TASK, ""), MODELS);
        assertThat(states().keySet())
                .extracting(it -> it.definition().scenario())
                .containsExactly("load", "renamed", "export");
    }

    @Test
    void aJobWithDamagedPartsIsNotCurrent(@TempDir Path lineage) throws IOException {
        Files.writeString(
                Files.createDirectories(lineage.resolve("parts")).resolve("r1.parts"), "{\n");
        parts.put("r1", new PartDatasets.Cache().in(lineage, "r1"));
        assertThat(states().values())
                .extracting(JobState::reason)
                .contains("the parts of run r1 cannot be read");
    }

    private void erase(String deleted, String left) {
        Instant now = Instant.ofEpochSecond(runs.size()).plusMillis(500);
        String database = "postgres://localhost:5432/dw.";
        erasures.add(
                new Erasure(
                        "e1",
                        "shop",
                        "",
                        "",
                        now,
                        List.of(),
                        "",
                        now,
                        List.of(),
                        List.of(),
                        List.of(new Erasure.Deleted("table", database + deleted, 1)),
                        List.of(Erasure.Left.unsearched(database + left, "")),
                        now,
                        List.of(),
                        null,
                        null,
                        "",
                        List.of()));
    }

    @ParameterizedTest
    @CsvSource({"other, public.t5, REPAIR", "t0, other, REPAIR", "other, other, NONE"})
    void anErasureOutdatesTheModelsThatItConcerns(String deleted, String left, Cause expected) {
        erase(deleted, left);
        assertThat(states().values()).extracting(JobState::cause).startsWith(Cause.NONE, expected);
        parts.put(run("model", TASK, ""), MODELS);
        assertThat(states().values())
                .extracting(JobState::cause)
                .startsWith(Cause.NONE, Cause.NONE);
    }

    @Test
    void aRetryThatReusesModelsDoesNotApplyAnErasure() {
        String failed = run("model", TASK, "failed");
        erase("other", "public.t5");
        String retry = run("model", TASK, "");
        parts.put(
                retry,
                new PartDatasets(
                        tables(0),
                        tables(1),
                        tables(1),
                        Map.of(),
                        List.of(retry, failed),
                        "",
                        false));
        assertThat(states().values())
                .extracting(JobState::reason)
                .anyMatch(it -> it.startsWith("it was built before erasure e1"));
    }
}
