package io.runink.compliance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.DagCompiler;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.error.Outcome;
import io.runink.api.flow.DatasetKey;
import io.runink.api.flow.DatasetLabel.Copies;
import io.runink.api.lineage.DataFlow;
import io.runink.api.lineage.DatasetName;
import io.runink.api.node.HomeReplica;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.api.task.TaskPart;
import io.runink.compliance.cluster.OutputErasure;
import io.runink.compliance.file.PersonalValues;
import io.runink.compliance.pipeline.CopiedKeys;
import io.runink.compliance.pipeline.SubjectKey;
import io.runink.compliance.pipeline.VisiblePipelines;
import io.runink.compliance.proof.Proof;
import io.runink.compliance.proof.Searches;
import io.runink.json.Json;
import io.runink.service.compliance.PersonalDataReport;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.history.PartCopies;
import io.runink.support.Sha256;
import io.runink.support.home.ArtifactFiles;
import io.runink.support.home.PartFile;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A pipeline loads guests into a table, from which the parts of a task build others. */
final class PartLabelsTest {
    private static final String DB = "store://db:5432/inn/";
    private static final String NAME = "store://db:5432/inn.";
    private static final DataType TEXT = DataType.of(DataType.Kind.STRING);

    @TempDir Path root;
    private ComplianceFixture bench;
    private String version = "";
    private final Map<Path, Dag> dags = new HashMap<>();

    @BeforeEach
    void load() throws IOException {
        bench = new ComplianceFixture(root);
        bench.store();
        InvocationHandler open =
                (_, _, given) ->
                        Outcome.done(
                                new DagArchive(
                                        Objects.requireNonNull(dags.get((Path) given[1])),
                                        "",
                                        root));
        DagCompiler compiler =
                (DagCompiler)
                        Proxy.newProxyInstance(
                                getClass().getClassLoader(),
                                new Class<?>[] {DagCompiler.class},
                                open);
        bench.services.add(DagCompiler.class, this, () -> compiler);
        bench.write("in.csv", "mail_address,phoneNumber\n");
        pipeline(
                "Load",
                "csv://" + bench.directory.resolve("in.csv"),
                DB + "guests",
                List.of("phoneNumber"),
                new Field("email", "email", TEXT, true, null, null).withNames("mail_address", null),
                new Field("phoneNumber", "phoneNumber", TEXT, true, null, null));
    }

    private void pipeline(String name, String from, String to, List<String> masked, Field... fields)
            throws IOException {
        RunReport report =
                new RunReport(
                        "",
                        "inn",
                        "completed",
                        "",
                        "none",
                        new RunReport.Rows(1, 1, 0, 0),
                        List.of(),
                        List.of(new RunReport.Output("out", to, 1, 1, "")),
                        null,
                        1,
                        List.of());
        RunRecord run = run(name, RunStatus.COMPLETED, report);
        dags.put(
                Files.writeString(new DagStore(bench.home).jar(run.dagDigest()), ""),
                new Dag(
                        Dag.FORMAT,
                        name,
                        "inn",
                        new TreeMap<>(),
                        List.of(
                                new Contract(
                                        name,
                                        name,
                                        "1.0.0",
                                        "",
                                        name,
                                        List.of(fields),
                                        List.of(),
                                        null,
                                        null,
                                        null)),
                        List.of(
                                new Node.Source("in", from, name, true),
                                new Node.Step(
                                        "mask", new Node.Work.Mask(masked), name, name, false),
                                new Node.Sink("out", to, name)),
                        List.of(
                                new Edge("in", "mask", Edge.Kind.ROWS, name),
                                new Edge("mask", "out", Edge.Kind.ROWS, name)),
                        List.of(),
                        new TreeMap<>()));
        bench.flows.add(
                new DataFlow(
                        "inn",
                        name,
                        run.run(),
                        run.started(),
                        DatasetName.of(to).orElseThrow(),
                        DatasetName.of(from).stream().toList(),
                        new TreeMap<>()));
    }

    /** By default, each run has its own version. */
    private RunRecord run(String name, RunStatus status) {
        return run(name, status, null);
    }

    private RunRecord run(String name, RunStatus status, @Nullable RunReport report) {
        int number = bench.runs.records.size();
        RunRecord run =
                new RunRecord(
                        "20260101-060000-" + number,
                        "inn",
                        name,
                        "sha256:" + Sha256.hex(version.isEmpty() ? "" + number : version),
                        List.of(),
                        ComplianceFixture.START.plusSeconds(number),
                        status,
                        List.of(),
                        report);
        bench.runs.records.add(run);
        return run;
    }

    /** Records parts of the form {@code OUTPUT INPUT TO=FROM...}, and returns their file. */
    private Path build(RunStatus status, String... parts) throws IOException {
        String run = run("Model", status).run();
        StringBuilder lines = new StringBuilder();
        for (String part : parts) {
            String[] words = part.split(" ", -1);
            TreeMap<String, List<TaskPart.Origin>> columns = new TreeMap<>();
            Stream.of(words)
                    .skip(2)
                    .map(it -> it.split("=", 2))
                    .forEach(
                            it -> columns.put(it[0], List.of(new TaskPart.Origin(0, it[1], true))));
            TaskPart.Output output =
                    new TaskPart.Output(DB + words[0], !words[0].equals("snapshot"), columns);
            TaskPart.Status reached =
                    status == RunStatus.COMPLETED
                            ? TaskPart.Status.SUCCEEDED
                            : TaskPart.Status.RUNNING;
            List<String> inputs = words.length > 1 ? List.of(DB + words[1]) : List.of();
            lines.append(
                            Json.text(
                                    new TaskPart(
                                            words[0], words[0], "model", false, reached, 0, null,
                                            inputs, output, "", run)))
                    .append('\n');
        }
        return Files.writeString(
                PartFile.of(Files.createDirectories(bench.home.resolve("lineage")), run).writable(),
                lines);
    }

    private PersonalDataReport report() {
        return bench.reports().personalData(bench.caller(), ComplianceFixture.ALL);
    }

    private Stream<String> columns() {
        return report().columns().stream()
                .filter(it -> it.pipeline().equals("Model"))
                .map(it ->
                        it.dataset().replace(NAME, "") + "." + it.column() + " " + it.describe());
    }

    private Stream<String> assumed(String pipeline) {
        return report().possible().stream()
                .filter(it -> it.pipeline().equals(pipeline))
                .flatMap(it ->
                        it.columns().stream()
                                .map(column -> it.dataset().replace(NAME, "") + "." + column));
    }

    private Map<String, String> unsearched() {
        VisiblePipelines all = VisiblePipelines.of(bench.context(), bench.lineage(), "");
        Searches none = new Searches(bench.context());
        Map<String, String> gaps =
                new Proof(
                                bench.context(),
                                all,
                                SubjectKey.of("ada", "", List.of()),
                                none,
                                "",
                                List.of())
                        .open()
                        .unsearched();
        // Only the tables after the load are of interest, and no search has covered anything.
        gaps.keySet()
                .removeIf(it ->
                        !(it.startsWith(NAME) || it.startsWith("the tables"))
                                || it.equals(NAME + "guests"));
        return gaps;
    }

    @Test
    void labelsAndMasksFollowColumnsAndUntracedOnesAreAssumed() throws IOException {
        build(
                RunStatus.COMPLETED,
                "b a reach=contact n=id",
                "a guests contact=MAIL_ADDRESS tel=phone_number id=id",
                "json a doc=*",
                "opaque a",
                "after opaque x=y",
                "rooms other x=email");

        assertThat(columns())
                .containsExactly(
                        "a.contact clear",
                        "a.tel masked",
                        "after.x clear, assumed",
                        "after.x masked, assumed",
                        "b.reach clear",
                        "json.doc clear, assumed",
                        "json.doc masked, assumed",
                        "opaque.* clear, assumed",
                        "opaque.* masked, assumed");
        assertThat(report().passed()).isTrue();
        assertThat(unsearched())
                .containsOnlyKeys(
                        NAME + "a", NAME + "b", NAME + "json", NAME + "opaque", NAME + "after");
    }

    @Test
    void onlyASuccessfulRebuildRemovesALabel() throws IOException {
        build(RunStatus.COMPLETED, "a guests x=email", "b a x=x", "snapshot a x=x", "old a x=x");
        build(RunStatus.COMPLETED, "a guests x=id", "b a x=x", "snapshot a x=x");
        build(RunStatus.FAILED, "old a x=x");

        assertThat(columns()).containsExactly("old.x clear", "snapshot.x clear");
    }

    @Test
    void aKilledRunAndAPartWithoutInputsAreGaps() throws IOException {
        build(RunStatus.FAILED, "a guests", "blind");

        assertThat(unsearched()).containsOnlyKeys(NAME + "a", NAME + "blind");
    }

    @Test
    void partsThatAreDamagedOrExpiredOrHaveNoRunAreGaps() throws IOException {
        Path file = build(RunStatus.COMPLETED, "a guests");
        build(RunStatus.COMPLETED, "rooms other");
        Files.copy(file, file.resolveSibling("20250101-060000-0.parts"));

        Files.writeString(file, "{\n");
        assertThat(unsearched().get("the tables of 'inn/Model'")).endsWith("cannot be read");
        Files.delete(file);
        assertThat(unsearched())
                .containsOnlyKeys(
                        "the tables of 'inn/Model'", "the tables of run 20250101-060000-0");
        assertThat(report().missing()).containsExactly("inn/Model");
    }

    @Test
    void aPipelineInheritsTheLabelsOfTheTableThatItReads() throws IOException {
        build(RunStatus.COMPLETED, "a guests x=email y=phone_number", "json guests x=*");
        Field x = new Field("x", "x", TEXT, false, null, null);
        pipeline(
                "Export",
                DB + "a",
                DB + "export",
                List.of(),
                x,
                new Field("y", "y", TEXT, false, null, null));
        pipeline("Dump", DB + "json", DB + "dump", List.of(), x);

        assertThat(report().unmarked()).containsExactly(NAME + "export x");
        assertThat(assumed("Dump")).containsExactly("dump.x");
        assertThat(unsearched()).containsKeys(NAME + "export", NAME + "dump");
    }

    @Test
    void anAdmissionSeesOnlyTheCopiesOfItsHerd() throws IOException {
        build(RunStatus.COMPLETED, "a guests x=email");

        assertThat(PartCopies.latest(bench.context(), "inn").of(DB + "guests", "email"))
                .containsExactly(new Copies.Copy(DB + "a", "x", false));
        assertThat(PartCopies.latest(bench.context(), "farm").of(DB + "guests", "email")).isEmpty();
    }

    @Test
    void anAdmissionFailsIfPartsAreDamaged() throws IOException {
        Files.writeString(build(RunStatus.COMPLETED, "a guests x=email"), "{\n");

        assertThatThrownBy(() -> PartCopies.latest(bench.context(), "inn"))
                .hasMessageContaining("cannot be read");
    }

    @Test
    void anAdmissionSeesTheTablesOfEachRunOfOneVersion() throws IOException {
        version = "same";
        build(RunStatus.COMPLETED, "a guests x=email");
        build(RunStatus.COMPLETED, "b guests x=email");

        assertThat(PartCopies.latest(bench.context(), "inn").readers(DB + "guests"))
                .containsOnly(DB + "a", DB + "b");
    }

    @Test
    void anAdmissionSeesTheTablesOfARunWhoseRecordHasExpired() throws IOException {
        build(RunStatus.COMPLETED, "a guests x=email");
        bench.runs.records.removeLast();

        assertThat(PartCopies.latest(bench.context(), "inn").readers(DB + "guests"))
                .containsOnly(DB + "a");
    }

    @Test
    void aKeyIsFollowedIntoTheTablesThatHavePersonalData() throws IOException {
        build(RunStatus.COMPLETED, "a guests guest=id", "b guests x=email", "c guests n=nights");
        VisiblePipelines all = VisiblePipelines.of(bench.context(), bench.lineage(), "");
        DatasetKey key = new DatasetKey(DB + "guests", "", "id", "", "Load@1.0.0", "");

        assertThat(new CopiedKeys(bench.context(), all).of(Set.of(key)))
                .extracting(it -> it.uri() + "." + it.column())
                .containsOnly(DB + "a.guest", DB + "b.*");
    }

    @Test
    void aTableMatchesWithoutItsDefaultSchemaOrItsAddress() {
        assertThat(Copies.mayBe("postgres://db:1/inn/public.a", "postgres://db:1/inn/a")).isTrue();
        assertThat(Copies.mayBe("dbt://other/INN.public.guests", DB + "guests")).isTrue();
        assertThat(Copies.mayBe("dbt://other/inn.mart.guests", DB + "guests")).isFalse();
    }

    @Test
    void aValueInALongLineOfAnArtifactIsFoundAndErased() throws IOException {
        ArtifactFiles files = new ArtifactFiles(bench.home, "run");
        Path file = files.file("results.json").orElseThrow();
        Files.createDirectories(file.resolveSibling(""));
        String line = "x ".repeat(600_000) + "\"ann@example.org\"";
        Files.writeString(file, "\t\tkept\n\t\t" + line + "\n");
        bench.scanner =
                scan ->
                        scan.arguments().stream()
                                .map(salt -> digest(salt) + " mail_address")
                                .toList();

        assertThat(bench.reports().leaks(bench.caller(), ComplianceFixture.ALL).leaks()).hasSize(1);
        PersonalValues values = new PersonalValues("", Map.of(digest(""), "email"));
        assertThat(
                        OutputErasure.erase(
                                bench.home,
                                HomeReplica.NONE,
                                new OutputErasure.Request(values, Set.of())))
                .isOne();
        assertThat(files.read("results.json"))
                .contains("kept\n" + "*".repeat(line.length()) + "\n");
    }

    private static String digest(String salt) {
        return Sha256.hex(salt + "ann@example.org").substring(0, 32);
    }
}
