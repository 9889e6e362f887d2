package io.runink.acceptance;

import static io.runink.acceptance.OperatedHerd.items;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.runink.acceptance.ModelDataset.Input;
import io.runink.acceptance.ModelDataset.Part;
import io.runink.acceptance.ModelPipeline.Job;
import io.runink.acceptance.Violations.Kind;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Compares the runs, states and stored rows of a {@link DatasetHistory} with its model. */
final class DatasetOracle {

    /** How long an idle herd may lack a triggered run. Only a faulty product waits this long. */
    private static final Duration PATIENCE =
            Duration.ofSeconds(Integer.getInteger("datasets.patience", 30));

    private static final Duration SHORT_PATIENCE = Duration.ofSeconds(1);

    private static final String AGENT_STOPPED = "RNK-AGENT-006";

    private static final Duration POLL = Duration.ofMillis(30);

    private record Run(String id, Job job, String trigger, boolean completed) {}

    /** The herd while nothing runs. It has only the runs since the previous check. */
    private record Snapshot(
            List<Run> runs, Map<Part, JsonNode> states, Map<Part, List<String>> rows) {}

    /** The pipelines that may fail or be refused until the next repair. */
    final Set<ModelPipeline> excused = new HashSet<>();

    /** Whether the server was killed since the previous check, which fails its running runs. */
    boolean killed;

    private final GeneratedProject project;
    private final ModelRows model;
    private final ProjectStore store;
    private final OperatedHerd herd;
    private final Violations violations;
    private final Set<String> checkedRuns = new HashSet<>();

    /** The jobs that a trigger may start, and those among them that must run. */
    private final Set<Job> permitted = new HashSet<>();

    private final Set<Job> owed = new HashSet<>();

    /** When a partition last changed, and when it was last built or seen to be current. */
    private final Map<Part, Integer> changed = new HashMap<>();

    private final Map<Part, Integer> fresh = new HashMap<>();

    /** The datasets that an ordinary run need not make current. */
    private final Set<ModelDataset> doubtful = new HashSet<>();

    /** The sources that have ever had an invalid row. */
    private final Set<ModelDataset> rejecting = new HashSet<>();

    private Snapshot last = new Snapshot(List.of(), Map.of(), Map.of());

    /** It advances for an event, for the runs that follow it, and for the check. */
    private int clock;

    DatasetOracle(
            GeneratedProject project,
            ModelRows model,
            ProjectStore store,
            OperatedHerd herd,
            Violations violations) {
        this.project = project;
        this.model = model;
        this.store = store;
        this.herd = herd;
        this.violations = violations;
    }

    Map<Part, List<String>> rows() {
        return last.rows();
    }

    Map<Part, JsonNode> states() {
        return last.states();
    }

    boolean isCurrent(Part part) {
        JsonNode state = last.states().get(part);
        return state != null && state.path("state").asText().equals("current");
    }

    boolean hasRejected() {
        return !rejecting.isEmpty();
    }

    /** Notes that an event has edited a source. */
    void edited(Part source) {
        changed.put(source, clock);
        triggered(source).forEach(owed::add);
        triggered(source).forEach(permitted::add);
        if (source.dataset().rows.stream().anyMatch(it -> it.amount() < 0)) {
            rejecting.add(source.dataset());
        }
    }

    /** Notes that an event may have changed what these datasets should contain. */
    void doubt(Collection<ModelDataset> datasets) {
        doubtful.addAll(datasets);
    }

    /** Waits until the herd is idle, checks it, and returns the runs since the previous check. */
    String check() throws Exception {
        Snapshot next = settle();
        clock++;
        if (killed) {
            next.runs().stream().filter(it -> !it.completed()).forEach(this::excuseInterrupted);
            killed = false;
        }
        checkTriggers(next);
        next.runs().forEach(it -> checkRun(it, next));
        clock++;
        last = next;
        model.produced.forEach(this::checkState);
        next.states()
                .forEach((part, state) ->
                        violations.require(
                                !state.path("state").asText().equals("failed")
                                        || excused.contains(part.dataset().writer()),
                                Kind.NEEDLESS_FAILURE,
                                part + ": " + state.path("reason")));
        for (Part part : next.rows().keySet()) {
            violations.require(
                    model.produced.contains(part), Kind.SKIPPED_PERIOD, "no run was for " + part);
        }
        List<Part> current = model.produced.stream().filter(this::isCurrent).toList();
        current.forEach(it -> fresh.put(it, clock));
        doubtful.removeIf(dataset ->
                model.produced.stream()
                        .filter(it -> it.dataset().equals(dataset))
                        .allMatch(current::contains));
        clock++;
        return next.runs().stream()
                .map(it -> it.job() + " (" + it.trigger() + (it.completed() ? ")" : ", failed)"))
                .toList()
                .toString();
    }

    private void excuseInterrupted(Run run) {
        if (herd.run("runs", "show", run.id(), "--json").out().contains(AGENT_STOPPED)) {
            ModelPipeline deployment = run.job().pipeline().deployment();
            project.pipelines.stream()
                    .filter(it -> it.deployment().equals(deployment))
                    .forEach(excused::add);
        }
    }

    private Snapshot settle() {
        Instant[] idle = {Instant.MAX};
        Duration patience = violations.ignored ? SHORT_PATIENCE : PATIENCE;
        return Waits.await()
                .pollInterval(POLL)
                .until(
                        this::snapshot,
                        it -> {
                            if (it.isEmpty() || idle[0].equals(Instant.MAX)) {
                                idle[0] = it.isEmpty() ? Instant.MAX : Instant.now();
                            }
                            return it.isPresent()
                                    && (missing(it.get()).isEmpty()
                                            || idle[0].plus(patience).isBefore(Instant.now()));
                        })
                .orElseThrow();
    }

    private Optional<Snapshot> snapshot() throws SQLException, IOException {
        JsonNode runs = runs();
        Optional<JsonNode> open = items(runs).filter(it -> !hasEnded(it)).findFirst();
        if (open.isPresent()) {
            String id = open.get().path("run").asText();
            JsonNode run = herd.run("runs", "show", id, "--wait", "90s", "--json").json();
            // Events have removed, rejected or suppressed all rows of a partition.
            if (run.path("status").asText().equals("held")
                    && run.at("/report/rows/written").asLong(-1) == 0) {
                publish(run(run));
                return snapshot();
            }
            assertThat(hasEnded(run))
                    .as("the end of %s: %s", run, hasEnded(run) ? "" : herd.run("why", id))
                    .isTrue();
            return snapshot();
        }
        JsonNode states = herd.json("datasets", "status", "--all").path("datasets");
        if (states.findValuesAsText("running").contains("true")) {
            return Optional.empty();
        }
        Map<Part, List<String>> rows = store.read();
        if (!runs.equals(runs())) {
            return Optional.empty();
        }
        List<Run> added =
                items(runs)
                        .filter(it -> !checkedRuns.contains(it.path("run").asText()))
                        // The others are the searches and deletions of erasures.
                        .filter(it -> project.pipeline(it.path("scenario").asText()).isPresent())
                        .map(this::run)
                        .toList();
        return Optional.of(new Snapshot(added.reversed(), byPart(states), rows));
    }

    /** A run cannot be published after a later partition has written its table. */
    private void publish(Run held) {
        Runi.Result result = herd.run("runs", "publish", held.id());
        if (result.err().contains("runi runs discard " + held.id())) {
            excused.add(held.job().pipeline());
            result = herd.run("runs", "discard", held.id());
        }
        result.exits(0);
    }

    private static boolean hasEnded(JsonNode run) {
        return Set.of("completed", "failed", "cancelled").contains(run.path("status").asText());
    }

    private JsonNode runs() {
        return herd.json("runs", "list", "--herd", herd.name(), "--limit", "1000").path("runs");
    }

    private Run run(JsonNode run) {
        return new Run(
                run.path("run").asText(),
                new Job(
                        project.pipeline(run.path("scenario").asText()).orElseThrow(),
                        run.path("partition").asText("")),
                run.path("trigger").asText(),
                run.path("status").asText().equals("completed"));
    }

    private Map<Part, JsonNode> byPart(JsonNode states) {
        Map<Part, JsonNode> parts = new HashMap<>();
        for (JsonNode state : states) {
            Optional<ModelDataset> dataset = project.dataset(state.path("dataset").asText());
            violations.require(dataset.isPresent(), Kind.UNREAL_DATASET, state.toString());
            String partition = state.path("partition").asText("");
            dataset.ifPresent(it -> parts.put(new Job(it.writer(), partition).part(it), state));
        }
        return parts;
    }

    /** Returns the partitions that completed runs wrote, or those among them that differ now. */
    private Stream<Part> written(Snapshot next, boolean certainly) {
        return next.runs().stream()
                .filter(Run::completed)
                .flatMap(it -> it.job().pipeline().outputs.stream().map(it.job()::part))
                .filter(it ->
                        !Objects.equals(last.rows().get(it), next.rows().get(it))
                                || !(certainly || it.dataset().comparesRows()));
    }

    private Stream<Job> triggered(Part part) {
        return project.pipelines.stream()
                .flatMap(it ->
                        it.trigger == null
                                ? Stream.empty()
                                : it.readers(it.trigger, part).stream());
    }

    /** Returns the jobs that have not run, although an input has changed and all inputs exist. */
    private List<Job> missing(Snapshot next) {
        return Stream.concat(owed.stream(), written(next, true).flatMap(this::triggered))
                .filter(job -> next.runs().stream().noneMatch(it -> it.job().equals(job)))
                .filter(job -> !excused.contains(job.pipeline()) && canRun(job, next))
                .toList();
    }

    private boolean canRun(Job job, Snapshot next) {
        Partitioning calendar = job.pipeline().partitioning;
        return (calendar == null || calendar.start(job.partition()).isBefore(project.created))
                && job.pipeline().inputs().stream()
                        .filter(input -> input.dataset().branch != null)
                        .allMatch(input ->
                                next.rows().keySet().stream()
                                        .anyMatch(it -> it.dataset().equals(input.dataset())));
    }

    private void checkTriggers(Snapshot next) {
        List<Job> missing = missing(next);
        violations.require(missing.isEmpty(), Kind.MISSING_TRIGGER, missing + " did not run");
        written(next, true).flatMap(this::triggered).forEach(owed::add);
        written(next, false).flatMap(this::triggered).forEach(permitted::add);
        for (Run run : next.runs()) {
            violations.require(
                    !Set.of("dataset", "file").contains(run.trigger())
                            || run.job().pipeline().required != null
                            || permitted.contains(run.job()),
                    Kind.NEEDLESS_TRIGGER,
                    run.job() + " ran, although its input had not changed");
        }
        for (Run run : next.runs()) {
            owed.remove(run.job());
            permitted.remove(run.job());
        }
        owed.removeIf(it -> missing.contains(it) || excused.contains(it.pipeline()));
        written(next, false).forEach(it -> changed.put(it, clock));
    }

    private void checkRun(Run run, Snapshot next) {
        checkedRuns.add(run.id());
        ModelPipeline pipeline = run.job().pipeline();
        if (!run.completed() && !excused.contains(pipeline)) {
            violations.require(
                    false,
                    Kind.NEEDLESS_FAILURE,
                    run.job()
                            + ": "
                            + herd.run("runs", "show", run.id(), "--json")
                                    .json()
                                    .findValuesAsText("message"));
        }
        for (ModelDataset output : pipeline.outputs) {
            Part part = run.job().part(output);
            if (run.completed()) {
                violations.require(
                        output.isTable() || next.rows().containsKey(part),
                        Kind.SKIPPED_PERIOD,
                        run.job() + " did not write " + part);
                model.produced.add(part);
            }
            // An incremental source may defer rows, and a replay does not read all inputs.
            if (!run.completed()
                    || run.trigger().equals("replay")
                    || pipeline.kind == ModelPipeline.Kind.INCREMENTAL) {
                fresh.remove(part);
            } else if (pipeline.isRoot() && rejecting.contains(output.origin())) {
                fresh.remove(part);
            } else {
                fresh.put(part, clock);
            }
        }
    }

    private void checkState(Part part) {
        JsonNode state = last.states().get(part);
        if (state == null) {
            violations.require(false, Kind.NO_STATE, part.toString());
        } else if (isCurrent(part)) {
            List<String> stored = new ArrayList<>(last.rows().getOrDefault(part, List.of()));
            List<String> rebuilt = model.rebuild(part);
            if (part.dataset().storage == ModelDataset.Storage.APPEND) {
                // A log has every version that it has received, and may have one repeatedly.
                stored = new ArrayList<>(new TreeSet<>(stored));
                stored.removeIf(it -> !rebuilt.contains(it) && model.mayRetain(part.dataset(), it));
            }
            stored.removeIf(it ->
                    it.startsWith(ProjectStore.CLOSED) && model.mayRetain(part.dataset(), it));
            violations.require(
                    stored.equals(rebuilt),
                    Kind.FALSELY_CURRENT,
                    "%s has %s, but a rebuild has %s"
                            .formatted(part, without(stored, rebuilt), without(rebuilt, stored)));
        } else {
            violations.require(
                    !isUnaffected(part),
                    Kind.FALSELY_AFFECTED,
                    "%s is %s: %s".formatted(part, state.path("state"), state.path("reason")));
        }
    }

    private static List<String> without(List<String> rows, List<String> others) {
        return rows.stream()
                .filter(it -> !others.contains(it))
                .limit(2)
                .map(it -> it.replaceAll("(\\p{XDigit}{6})\\p{XDigit}{58}", "$1"))
                .toList();
    }

    private boolean isUnaffected(Part part) {
        Integer since = fresh.get(part);
        if (since == null || doubtful.contains(part.dataset())) {
            return false;
        }
        for (Input input : part.dataset().inputs()) {
            boolean source = input.dataset().branch == null;
            List<Part> read = model.parts(input, part.key());
            // A partition that has failed or is missing also affects its readers.
            boolean lacking =
                    last.states().keySet().stream()
                            .filter(it -> it.dataset().equals(input.dataset()))
                            .anyMatch(it ->
                                    it.key().startsWith(input.prefix(part.key()))
                                            && !isCurrent(it));
            if ((!source && lacking)
                    || read.stream().anyMatch(it -> changed.getOrDefault(it, -1) >= since)) {
                return false;
            }
        }
        // A scenario of a workflow also depends on all outputs of the one that it requires.
        return part.dataset().writer().required == null;
    }
}
