package io.runink.acceptance;

import static io.runink.acceptance.OperatedHerd.items;

import com.fasterxml.jackson.databind.JsonNode;
import io.runink.acceptance.HistoryServer.Disruption;
import io.runink.acceptance.ModelDataset.Input;
import io.runink.acceptance.ModelDataset.Part;
import io.runink.acceptance.ModelDataset.Storage;
import io.runink.acceptance.ModelRows.Row;
import io.runink.acceptance.Violations.Kind;
import io.runink.connector.postgres.PostgresServer;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Deploys a {@link GeneratedProject}, applies random events, and then follows the remedies. */
final class DatasetHistory implements GeneratedHistory {

    private static final int EVENTS = 7;

    /** In CI, only the histories whose events include an erasure end with a certificate. */
    private static final boolean ALWAYS_ERASES =
            Sample.LONG || Integer.getInteger("datasets.histories") != null;

    /** A refresh may reject a row again, and each log of a chain takes two rounds. */
    private static final int REPAIRS_MAX = 8;

    private static final Pattern CONSENT = Pattern.compile("add (--repeat|--accept) '([^']+)'");

    private static final String SOURCE_CHANGED = "RNK-QUARANTINE-007";

    private final Random random;
    private final HistoryServer server;
    private final Disruption disruption;
    private final Runi runi;
    private final OperatedHerd herd;
    private final Violations violations;
    private final GeneratedProject project;
    private final ProjectFiles files;
    private final ModelRows model;
    private final ProjectStore store;
    private final DatasetOracle oracle;
    private final ProjectOperator operator;
    private final ProjectPrivacy privacy;
    private final List<String> log = new ArrayList<>();

    /**
     * The invalid rows that no output has ever had. A table keeps the earlier version of others.
     */
    private final Set<Long> neverStored = new HashSet<>();

    /** Supplies unique IDs and amounts. */
    private long counter;

    private String erasure = "";
    private boolean hasFailed;
    private boolean certified;

    DatasetHistory(
            int seed, HistoryServer server, Path folder, ExternalSinks sinks, Violations violations)
            throws IOException, SQLException {
        this.server = server;
        this.runi = server.at(folder);
        this.violations = violations;
        disruption = Disruption.of(seed);
        violations.ignored = disruption == Disruption.UPGRADE;
        // The first values of Random are similar for adjacent seeds.
        random = new Random(new SplittableRandom(seed).nextLong());
        project = new GeneratedProject(seed, random);
        herd = new OperatedHerd(runi, project.id);
        files = new ProjectFiles(project, runi.folder(), PostgresServer.shared(), sinks.logical());
        model = new ModelRows(project);
        store = new ProjectStore(files, model);
        oracle = new DatasetOracle(project, model, store, herd, violations);
        operator = new ProjectOperator(files, store, oracle, herd, violations);
        privacy = new ProjectPrivacy(project, model, oracle, herd, violations);
    }

    @Override
    public void play() throws Exception {
        fillSources();
        operator.create();
        List<ModelPipeline> roots = new ArrayList<>(pipelines(ModelPipeline::isRoot));
        Collections.shuffle(roots, random);
        if (roots.removeIf(it -> it.trigger != null)) {
            check("deploy");
        }
        for (ModelPipeline root : roots) {
            check(root.partitioning == null ? operator.run(root) : operator.backfill(root, 0, 1));
        }
        // A refresh knows the models of a project only after its first run.
        for (ModelPipeline dbt : pipelines(it -> it.kind == ModelPipeline.Kind.DBT)) {
            if (dbt.trigger == null) {
                check(operator.run(dbt));
            }
        }
        repair();
        List<Callable<String>> events =
                List.of(
                        () -> edit(1),
                        () -> edit(1),
                        () -> edit(-1),
                        () -> edit(-1),
                        this::delete,
                        this::resolve,
                        this::resolve,
                        this::runAny,
                        this::refresh,
                        this::changeCode,
                        this::addMask,
                        this::replaceSecret,
                        this::erase,
                        this::lift,
                        this::lift,
                        this::changeSchedule,
                        this::breakTable);
        for (int played = 0; played < EVENTS; ) {
            // An event that does not apply returns an empty text.
            String event = project.pick(events).call();
            if (!event.isEmpty()) {
                check(++played == EVENTS / 2 + 1 ? disrupt(event) : event);
            }
        }
        privacy.checkRecords();
        repair();
        privacy.checkRecords();
        checkReports();
        if (!model.suppressed && ALWAYS_ERASES) {
            check(erase());
            // A reader may run before its input has been rebuilt.
            check(runAny());
            privacy.erase("--certify");
            repair();
        }
        if (model.suppressed) {
            certify();
        }
        privacy.checkPlaces();
    }

    private String disrupt(String event) throws Exception {
        if (disruption == Disruption.NONE) {
            return event;
        }
        oracle.killed = disruption == Disruption.KILL;
        if (!oracle.killed) {
            check(event);
        }
        if (disruption == Disruption.UPGRADE) {
            // The earlier release has missed runs, and started others that have failed.
            oracle.doubt(project.outputs());
            oracle.excused.addAll(project.pipelines);
        }
        server.apply(disruption, runi);
        violations.ignored = false;
        return disruption + " after " + event;
    }

    private void fillSources() {
        for (ModelDataset source : project.sources()) {
            Input input = project.downstream(source).getFirst().inputs().getFirst();
            for (String period :
                    input.window() == null
                            ? List.of("2026-01-01", "2026-01-02")
                            : project.periodsWithRows(input)) {
                for (int person = 0; person < ModelRows.PERSONS; person++) {
                    String hour = period.contains("T") ? period : period + "T1" + person;
                    source.rows.add(new Row(++counter, person, counter, hour));
                    oracle.edited(part(source, source.rows.getLast()));
                }
            }
        }
    }

    private static Part part(ModelDataset source, Row row) {
        Partitioning calendar = source.partitioning;
        return new Part(source, calendar == null ? "" : calendar.enclosing(row.hour()));
    }

    private void check(String event) throws Exception {
        violations.event = log.size() + ": " + event;
        log.add(violations.event);
        log.set(log.size() - 1, violations.event + " -> " + oracle.check());
    }

    private List<ModelPipeline> pipelines(Predicate<ModelPipeline> condition) {
        return project.pipelines.stream().filter(condition).toList();
    }

    private String runAny() {
        ModelPipeline pipeline =
                project.pick(pipelines(it -> it.isRoot() || it.partitioning == null));
        if (pipeline.partitioning == null) {
            return pipeline.deployment().partitioning == null ? operator.run(pipeline) : "";
        }
        int first = random.nextInt(project.periods.size());
        return operator.backfill(pipeline, first, Math.min(first + 1, project.periods.size() - 1));
    }

    /** Past partitions keep the unpartitioned inputs of their time, so those never change here. */
    private boolean isEditable(ModelDataset source) {
        return source.partitioning != null || project.loader(source).partitioning == null;
    }

    /** Inserts or updates a row, which is invalid if the sign is negative. */
    private String edit(int sign) throws Exception {
        ModelDataset source = project.pick(project.sources());
        Row row = project.pick(source.rows);
        if (!isEditable(source) || (sign < 0 && row.person() == ModelRows.ERASED)) {
            return "";
        }
        boolean insert = project.oneIn(2) && row.person() != ModelRows.ERASED;
        Row next =
                new Row(insert ? ++counter : row.id(), row.person(), sign * ++counter, row.hour());
        if (insert) {
            source.rows.add(next);
        } else {
            source.rows.set(source.rows.indexOf(row), next);
        }
        if (insert && sign < 0) {
            neverStored.add(next.id());
        } else {
            neverStored.remove(next.id());
        }
        model.discarded.remove(next.id());
        return "%s %s in %s%s"
                .formatted(
                        (sign < 0 ? "invalid-" : "") + (insert ? "insert" : "update"),
                        next,
                        source,
                        publish(source, row));
    }

    private String delete() throws Exception {
        ModelDataset source = project.pick(project.sources());
        Row row = project.pick(source.rows);
        // An upsert removes no rows, and a merge is held if it removes most of them.
        if (!isEditable(source)
                || row.amount() < 0
                || row.person() != 1
                || project.downstream(source).stream()
                        .anyMatch(it -> it.storage == Storage.UPSERT)) {
            return "";
        }
        source.rows.remove(row);
        return "delete %s from %s%s".formatted(row, source, publish(source, row));
    }

    /** Runink sees the changes of a database only in a run, so a table is always loaded. */
    private String publish(ModelDataset source, Row row) throws Exception {
        store.writeSource(source);
        oracle.edited(part(source, row));
        ModelPipeline loader = project.loader(source);
        if (loader.watches(source) || (!source.isTable() && project.oneIn(3))) {
            return "";
        }
        Partitioning calendar = source.partitioning;
        if (calendar == null) {
            return ", and " + operator.run(loader);
        }
        Input input = loader.inputs().getFirst();
        int period = project.periodsWithRows(input).indexOf(calendar.enclosing(row.hour()));
        return period < project.periods.size()
                ? ", and " + operator.backfill(loader, period, period)
                : "";
    }

    private String resolve() {
        return resolve(project.oneIn(2), false);
    }

    /**
     * Replays or discards the open rejected rows of all runs.
     *
     * @param loaded whether every source has been loaded since it last changed
     */
    private String resolve(boolean discarding, boolean loaded) {
        List<String> done = new ArrayList<>();

        for (String run :
                oracle.hasRejected() && store.broken == null
                        ? herd.rejecting()
                        : List.<String>of()) {
            // One replay takes only the rows of one step.
            items(herd.json("quarantine", "show", run, "--open").path("rows"))
                    .collect(Collectors.groupingBy(it -> it.path("step").asText()))
                    .forEach((_, rows) -> done.add(resolve(run, rows, discarding, loaded)));
        }
        return String.join(", ", done);
    }

    private String resolve(String run, List<JsonNode> rows, boolean discarding, boolean loaded) {
        List<Long> ids = rows.stream().map(it -> it.at("/record/id").asLong()).toList();
        String selection =
                rows.stream()
                        .map(it -> it.path("row").asText())
                        .collect(Collectors.joining(",", "--rows=", ""));
        if (discarding && neverStored.containsAll(ids)) {
            herd.run("quarantine", "discard", run, selection, "--reason", "a test").exits(0);
            model.discarded.addAll(ids);
            return "discard " + ids;
        }
        Runi.Result replay =
                herd.run(
                        "quarantine",
                        "replay",
                        run,
                        selection,
                        "--set",
                        "amount = -amount",
                        "--overwrite-newer");
        if (replay.exit() == 0) {
            ids.forEach(neverStored::remove);
            ids.forEach(model.discarded::remove);
        } else if (loaded && replay.err().contains(SOURCE_CHANGED)) {
            // A later run has read these rows again, but a history does not supersede them.
            herd.run("quarantine", "discard", run, selection, "--reason", "read again").exits(0);
        }
        return "replay %s %s".formatted(ids, replay.exit() == 0 ? "" : replay.err().strip());
    }

    private String refresh() {

        ModelDataset dataset = project.pick(project.outputs());
        String uri =
                oracle.states().entrySet().stream()
                        .filter(it -> it.getKey().dataset().equals(dataset))
                        .map(it -> it.getValue().path("dataset").asText())
                        .max(String::compareTo)
                        .orElse(dataset.name);
        return "refresh %s: %d".formatted(dataset, herd.run("refresh", uri).exit());
    }

    private String changeCode() throws IOException {
        // Past partitions keep the code of their time.
        List<ModelPipeline> computing =
                pipelines(it ->
                        it.partitioning == null
                                && (it.isTask() || it.kind == ModelPipeline.Kind.QUERY));
        if (computing.isEmpty()) {
            return "";
        }
        ModelPipeline pipeline = project.pick(computing);
        pipeline.fee++;
        pipelines(it -> it.deployment().equals(pipeline.deployment()))
                .forEach(it -> oracle.doubt(it.outputs));
        operator.apply();
        return "change the code of " + pipeline;
    }

    private String addMask() throws IOException {
        ModelDataset source = project.pick(project.sources());
        if (!source.phoneMask.isEmpty()) {
            return "";
        }
        source.phoneMask = project.pick(List.of("REDACT", "PSEUDONYM"));
        // All contracts are in one file, so every DAG may change.
        oracle.doubt(project.outputs());
        // A reader that assumes the new mask is refused until its input has it.
        oracle.excused.addAll(pipelines(it -> !it.isRoot() && reads(it, source)));
        operator.apply();
        ModelPipeline loader = project.loader(source);
        boolean runs = loader.partitioning == null && project.oneIn(2);
        return "mask phone in " + source + (runs ? ", and " + operator.run(loader) : "");
    }

    private static boolean reads(ModelPipeline pipeline, ModelDataset dataset) {
        return pipeline.outputs.stream().flatMap(ModelDataset::upstream).anyMatch(dataset::equals);
    }

    private String replaceSecret() {
        model.secret++;
        operator.putSecret(model.secret);
        for (ModelDataset source : project.sources()) {
            if ((project.keyMask + source.emailMask + source.phoneMask).contains("PSEUDONYM")) {
                oracle.doubt(project.downstream(source));
            }
        }
        return "replace the secret";
    }

    private String lift() {
        if (!model.suppressed) {
            return "";
        }
        oracle.doubt(project.outputs());
        model.suppressed = false;
        herd.run("compliance", "lift", erasure).exits(0);
        herd.run("compliance", "lift", erasure, "--approve").exits(0);
        return "lift";
    }

    private String erase() throws Exception {
        if (store.broken != null || model.suppressed) {
            return "";
        }
        oracle.doubt(project.outputs());
        model.suppressed = true;
        erasure = privacy.erase("--request").path("request").asText();
        Runi.Result approval = herd.run("compliance", "approve", erasure);
        violations.require(approval.exit() <= 1, Kind.ERROR, approval.toString());
        return "erase";
    }

    /** Moves a daily schedule from this evening to this morning, which has passed. */
    private String changeSchedule() throws Exception {
        Instant morning = project.created.minus(Duration.ofHours(6));
        Partitioning days = new Partitioning(ChronoUnit.DAYS, project.noon);
        ModelPipeline pipeline = project.pipelines.getFirst();
        if (!days.equals(pipeline.partitioning) || morning.equals(pipeline.due)) {
            return "";
        }
        pipeline.due = morning;
        // The schedule is part of the DAG.
        oracle.doubt(pipeline.outputs);
        for (Map.Entry<String, String> file : files.all().entrySet()) {
            store.write(file.getKey(), file.getValue());
        }
        String printed = runi.run("plan").exits(0).toString() + operator.apply();
        check("change the schedule of " + pipeline);
        String today = days.key(project.created);
        Part skipped = new ModelPipeline.Job(pipeline, today).part(pipeline.outputs.getFirst());
        violations.require(
                // A date with a time is that of a run or of the apply.
                Pattern.compile(today + "(?![T ]\\d)").matcher(printed).find()
                        || oracle.states().containsKey(skipped),
                Kind.SKIPPED_PERIOD,
                "nothing says that %s will not run for %s".formatted(pipeline, today));
        return "";
    }

    private String breakTable() throws SQLException {
        ModelDataset table = project.pick(project.outputs());
        if (store.broken != null) {
            store.breakTable(null);
            return "repair the table";
        }
        ModelPipeline writer = table.writer();
        // dbt would replace the table.
        if (!table.isTable() || writer.kind == ModelPipeline.Kind.DBT || !wasWritten(table)) {
            return "";
        }
        store.breakTable(table);
        oracle.excused.addAll(pipelines(it -> reads(it, table)));
        return "break "
                + table
                + (writer.partitioning == null ? ", and " + operator.run(writer) : "");
    }

    private boolean wasWritten(ModelDataset dataset) {
        return model.produced.stream().anyMatch(it -> it.dataset().equals(dataset));
    }

    /** Does what Runink recommends, until every dataset is current. */
    private void repair() throws Exception {
        store.breakTable(null);
        correctLostRows();
        for (int round = 0; round < REPAIRS_MAX && !notCurrent().isEmpty(); round++) {
            Runi.Result refresh = herd.run("refresh");
            check("refresh: " + refresh.exit());
            consent(refresh.out() + refresh.err());
            String replayed = resolve(false, true);
            if (!replayed.isEmpty()) {
                check(replayed);
            }
        }
        violations.require(notCurrent().isEmpty(), Kind.NO_REMEDY, notCurrent().toString());
        hasFailed |= !oracle.excused.isEmpty();
        oracle.excused.clear();
    }

    /** Gives the consent that a refresh has asked for, after correcting the tables. */
    private void consent(String printed) throws Exception {
        // As the manual says, a pipeline that needs both is accepted only after it has run again.
        Map<String, String> options = new LinkedHashMap<>();
        CONSENT.matcher(printed)
                .results()
                .forEach(it -> options.putIfAbsent(it.group(2), it.group(1)));
        for (ModelDataset table : project.outputs()) {
            if (table.retainsRows() && "--accept".equals(options.get(table.writer().name))) {
                store.deleteObsoleteRows(table);
            } else if (printed.contains(table + "' again, unless you have emptied it")) {
                store.empty(table);
            }
        }
        List<String> command = new ArrayList<>(List.of("refresh"));
        options.forEach((pipeline, option) -> Collections.addAll(command, option, pipeline));
        if (!options.isEmpty()) {
            check(command + ": " + herd.run(command.toArray(String[]::new)).exit());
        }
    }

    /** Without a dead-letter queue, only a correction in the source delivers a row again. */
    private void correctLostRows() throws Exception {
        for (ModelDataset source : project.sources()) {
            ModelPipeline loader = project.loader(source);
            if (!loader.hasQueue && source.rows.stream().anyMatch(it -> it.amount() < 0)) {
                source.rows.replaceAll(
                        it -> new Row(it.id(), it.person(), Math.abs(it.amount()), it.hour()));
                check("correct " + source + publish(source, source.rows.getFirst()));
            }
        }
    }

    private List<String> notCurrent() {
        return oracle.states().entrySet().stream()
                .filter(it -> !oracle.isCurrent(it.getKey()))
                .map(it -> it.getKey() + ": " + it.getValue().path("reason"))
                .sorted()
                .toList();
    }

    private void certify() throws Exception {
        for (ModelDataset source : project.sources()) {
            List<Row> erased =
                    source.rows.stream().filter(it -> it.person() == ModelRows.ERASED).toList();
            for (Row row : erased) {
                source.rows.remove(row);
                // A server could see the changes of several files separately.
                if (project.loader(source).watches(source)) {
                    check("remove " + row + publish(source, row));
                }
            }
            store.writeSource(source);
        }
        violations.event = "certify";
        JsonNode plan = privacy.erase("--certify");
        for (int round = 0;
                round < REPAIRS_MAX && !plan.path("erased").asBoolean() && closeGaps(plan);
                round++) {
            plan = privacy.erase("--certify");
        }
        certified = plan.path("erased").asBoolean();
        violations.require(
                certified || GeneratedProject.RELEASED,
                Kind.NO_REMEDY,
                "no certificate: " + plan.path("unsearched") + plan.path("places"));
    }

    /** Follows the remedies of a certification, and returns whether there were any. */
    private boolean closeGaps(JsonNode plan) throws Exception {
        log.add("gaps: " + plan.path("unsearched") + plan.path("remedies"));
        if (!notCurrent().isEmpty() || plan.path("remedies").toString().contains("runi refresh")) {
            oracle.doubt(project.outputs());
            check("refresh: " + herd.run("refresh").exit());
            repair();
            return true;
        }
        List<String> places = new ArrayList<>();
        plan.path("remedies").fieldNames().forEachRemaining(places::add);
        for (String place : places) {
            if (privacy.lacksPerson(place)) {
                herd.run(
                                "compliance",
                                "attest",
                                place,
                                "--erasure",
                                erasure,
                                "--reason",
                                "compared")
                        .exits(0);
            }
        }
        return !places.isEmpty();
    }

    private void checkReports() {
        violations.event = "reports";
        JsonNode steps = herd.run("refresh", "--dry-run", "--json").json().path("steps");
        violations.require(steps.isEmpty(), Kind.NO_REMEDY, "a refresh would run " + steps);
        JsonNode retention =
                herd.run("compliance", "retention", "--herd", project.id, "--json").json();
        List<String> names = new ArrayList<>(retention.findValuesAsText("dataset"));
        retention.path("unlimited").forEach(it -> names.add(it.asText()));
        names.addAll(
                herd.run("compliance", "personal", "--herd", project.id, "--json")
                        .json()
                        .findValuesAsText("dataset"));
        names.addAll(herd.json("datasets", "list", "--herd", project.id).findValuesAsText("uri"));
        for (String name : names) {
            violations.require(
                    project.dataset(name).isPresent()
                            || name.matches(".*(rejected/" + project.id + "p.*|:\\d+/postgres/?)"),
                    Kind.UNREAL_DATASET,
                    name);
        }
        for (JsonNode alert : herd.json("notices", "list", "--all").path("notices")) {
            violations.require(
                    hasFailed || !alert.path("kind").asText().equals("failed"),
                    Kind.NEEDLESS_FAILURE,
                    alert.toString());
        }
    }

    @Override
    public boolean certified() {
        return certified;
    }

    @Override
    public String describe() {
        return files.all().entrySet().stream()
                        .filter(it -> !it.getKey().endsWith(".toml"))
                        .map(it -> "# " + it.getKey() + "\n" + it.getValue())
                        .collect(Collectors.joining("\n"))
                + "\n"
                + String.join("\n", log);
    }

    @Override
    public void close() throws SQLException {
        try (store) {
            pipelines(it -> it.required == null)
                    .forEach(it -> runi.run("deployments", "remove", it.name));
        }
    }
}
