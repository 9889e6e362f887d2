package io.runink.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.access.Authorizer;
import io.runink.api.access.Verdict;
import io.runink.api.barn.BarnCommand;
import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.herd.Environment;
import io.runink.api.herd.Herd;
import io.runink.api.plan.RowReplay;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.plugin.FormatOption;
import io.runink.api.plugin.Plugin;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.api.secret.Sealer;
import io.runink.cli.CliFixture.Result;
import io.runink.servicekit.testing.FakePlugins;
import io.runink.servicekit.testing.Samples;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A replay overwrites no newer row, and leaves the receipt of the original run valid. */
final class ReplaySafetyTest {

    private static final String TABLE = "store://db:5000/shop/public.stock";
    private static final String MONDAY = "20260105-a";
    private static final String OVERTAKEN = "RNK-QUARANTINE-011";

    @TempDir Path root;
    private CliFixture bench;

    @BeforeEach
    void bench() throws IOException {
        bench = new CliFixture(root);
        bench.barn.submit(new BarnCommand.PutHerd(Herd.named("demo")));
        bench.plugins.others.add(FakePlugins.STORE);
        bench.services.add(Sealer.class, this, Encoding::new);
        bench.compiler.opened =
                dag ->
                        with(
                                dag,
                                new Node.Sink(
                                        "orders",
                                        TABLE,
                                        "Order",
                                        new TreeMap<>(Map.of("mode", List.of("upsert")))));
        write(bench.home.resolve("dags/" + "ab".repeat(32) + ".jar"), "a DAG");
        Files.setLastModifiedTime(
                write(bench.directory.resolve("golden/orders.json"), "{}\n{}\n"),
                FileTime.fromMillis(0));
        reject(MONDAY);
        bench.runs.records.add(run(MONDAY, "demo", null, wrote(TABLE, 1)));
    }

    private static final class Encoding implements Sealer {
        @Override
        public String seal(String place, byte[] value) {
            return Base64.getEncoder().encodeToString(value);
        }

        @Override
        public byte[] unseal(String place, String sealed) {
            return Base64.getDecoder().decode(sealed);
        }
    }

    private static Dag with(Dag dag, Node node) {
        return new Dag(
                Dag.FORMAT,
                dag.scenario(),
                dag.herd(),
                new TreeMap<>(),
                dag.contracts(),
                dag.nodes().stream().map(it -> it.name().equals(node.name()) ? node : it).toList(),
                dag.edges(),
                List.of(),
                new TreeMap<>());
    }

    private static Path write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    private void reject(String run) throws IOException {
        write(
                bench.home.resolve("quarantine/" + run + ".jsonl"),
                ("{\"line\":2,\"record\":{\"id\":\"\"},\"run\":\"%s\",\"source\":\"raw\","
                                + "\"step\":\"Check\",\"violations\":[{\"actual\":null,"
                                + "\"expected\":\"a value\",\"field\":\"id\","
                                + "\"rule\":\"id.required\"}]}\n")
                        .formatted(run));
    }

    private static RunReport wrote(String uri, long rows) {
        return report(new RunReport.Output("orders", uri, rows, 0, ""), null);
    }

    private static RunReport report(RunReport.Output output, RunReport.@Nullable DlqFigures dlq) {
        return new RunReport(
                "",
                "demo",
                "completed",
                Samples.DIGEST,
                "none",
                RunReport.Rows.NONE,
                List.of(),
                List.of(output),
                dlq,
                0,
                List.of());
    }

    /** A run that started on the day in its ID. It is still running if it has no report. */
    private RunRecord run(
            String id, String herd, @Nullable String replayed, @Nullable RunReport report) {
        RunOrigin origin =
                new RunOrigin(
                        "",
                        "",
                        "",
                        bench.directory.toString(),
                        new TreeMap<>(),
                        new TreeMap<>(),
                        null,
                        new TreeMap<>(),
                        "",
                        replayed == null ? null : new RowReplay(herd, replayed, "", false, "", ""));
        return new RunRecord(
                id,
                herd,
                "orders",
                Samples.DIGEST,
                List.of(),
                Instant.parse("2026-01-" + id.substring(6, 8) + "T00:00:00Z"),
                report == null ? RunStatus.RUNNING : RunStatus.COMPLETED,
                List.of(),
                report,
                origin);
    }

    private Result replay(String run) {
        return bench.run("quarantine", "replay", run);
    }

    @Test
    void aLaterRunIntoTheTableBlocksAReplayUnlessItIsOverridden() {
        bench.runs.records.add(run("20260106-b", "demo", null, wrote(TABLE, 1)));

        assertThat(replay(MONDAY).err()).startsWith(OVERTAKEN).contains("20260106-b");
        assertThat(bench.runs.requests).isEmpty();
        assertThat(bench.run("quarantine", "replay", MONDAY, "--overwrite-newer").status())
                .isZero();
    }

    @Test
    void aLaterRunCountsInTheHistoryAndUnderAnotherUri() {
        bench.runs.past.add(
                run("20260106-b", "demo", null, wrote("other://alias:1/shop/STOCK", 1)));

        assertThat(replay(MONDAY).err()).startsWith(OVERTAKEN).contains("20260106-b");
    }

    @Test
    void aLaterRunCountsBeforeItHasEnded() {
        bench.runs.records.add(run("20260106-b", "demo", null, null));

        assertThat(replay(MONDAY).err()).startsWith(OVERTAKEN).contains("is about to write");
    }

    @Test
    void aLaterRunOfAHiddenHerdCountsAndIsNotNamed() {
        bench.services.add(
                Authorizer.class,
                this,
                () ->
                        (request, _) ->
                                new Verdict(request.herd().equals("demo"), "a rule", "a rule"));
        bench.runs.past.add(run("20260106-b", "hidden", null, wrote(TABLE, 1)));

        assertThat(bench.run("quarantine", "replay", MONDAY, "--as", "alice").err())
                .startsWith(OVERTAKEN)
                .doesNotContain("20260106-b", "hidden");
    }

    @Test
    void runsThatWroteNoNewerRowsToTheTableDoNotCount() {
        bench.runs.records.addAll(
                List.of(
                        run("20260104-z", "demo", null, wrote(TABLE, 1)),
                        run("20260106-b", "demo", null, wrote(TABLE, 0)),
                        run("20260106-c", "demo", null, wrote(TABLE.replace("public", "dev"), 1)),
                        run("20260106-d", "demo", MONDAY, wrote(TABLE, 1)),
                        run("20260106-e", "demo", "20260104-z", wrote(TABLE, 1))));

        assertThat(replay(MONDAY).status()).isZero();
    }

    @Test
    void rowsThatAReplayRejectedAgainAreAsOldAsTheirFirstRun() throws IOException {
        bench.runs.records.add(run("20260106-b", "demo", null, wrote(TABLE, 1)));
        bench.runs.records.add(run("20260107-c", "demo", MONDAY, wrote(TABLE, 0)));
        reject("20260107-c");
        byte[] repairs = "{\"bySource\":{}}".getBytes(StandardCharsets.UTF_8);
        write(bench.home.resolve("quarantine/.repairs"), new Encoding().seal("", repairs));

        assertThat(replay("20260107-c").err()).startsWith(OVERTAKEN).contains("20260106-b");
    }

    @Test
    void rowsOfARunThatIsNoLongerStoredAreNotUpserted() {
        bench.runs.records.clear();
        String queue = bench.home.resolve("quarantine/" + MONDAY + ".jsonl").toString();

        assertThat(bench.run("quarantine", "replay", queue, "--dag", Samples.DIGEST).err())
                .startsWith(OVERTAKEN)
                .contains("no longer stored");
    }

    @Test
    void rowsOfARunThatIsNoLongerStoredReplaceOnlyAFileThatIsNotNewer() throws IOException {
        bench.compiler.opened = dag -> dag;
        bench.runs.records.clear();
        Path queue = bench.home.resolve("quarantine/" + MONDAY + ".jsonl");
        Files.setLastModifiedTime(queue, FileTime.from(Instant.parse("2026-01-05T00:00:00Z")));
        Path output = write(bench.directory.resolve("out/orders.json"), "{}\n");
        String[] replay = {"quarantine", "replay", queue.toString(), "--dag", Samples.DIGEST};

        Files.setLastModifiedTime(output, FileTime.from(Instant.parse("2026-01-06T00:00:00Z")));
        assertThat(bench.run(replay).err()).startsWith(OVERTAKEN);
        Files.setLastModifiedTime(output, Files.getLastModifiedTime(queue));
        assertThat(bench.run(replay).status()).isZero();
    }

    @Test
    void aLaterRunOfTheSameTableDoesNotBlockAnUpsertOfCurrentRows() throws IOException {
        external("upsert", Map.of("since", List.of("at")));
        bench.runs.records.add(run("20260106-b", "demo", null, wrote(TABLE, 1)));

        assertThat(replay(MONDAY).status()).isZero();
        assertThat(bench.run("quarantine", "replay", MONDAY, "--set", "id = 'b'").err())
                .startsWith(OVERTAKEN);
        assertThat(bench.run("quarantine", "replay", MONDAY, "--unchanged").err())
                .startsWith(OVERTAKEN);

        bench.runs.records.add(run("20260107-c", "other", null, wrote(TABLE, 1)));
        assertThat(replay(MONDAY).err()).startsWith(OVERTAKEN).contains("20260107-c");
    }

    @Test
    void aLaterRunBlocksAnAppendOnlyIfItReadTheRowsAgain() throws IOException {
        bench.runs.records.add(run("20260106-b", "demo", null, wrote(TABLE, 1)));

        external("append", Map.of("since", List.of("at")));
        assertThat(replay(MONDAY).status()).isZero();

        external("append", Map.of());
        assertThat(replay(MONDAY).err()).startsWith(OVERTAKEN).contains("twice");
    }

    @Test
    void anEditedMaskIsNotTakenForAValue() throws IOException {
        source("json://golden/orders.json", Map.of(), "upsert", true);
        Path queue = bench.home.resolve("quarantine/" + MONDAY + ".jsonl");
        String row =
                Files.readString(
                        write(
                                queue,
                                Files.readString(queue).replace("\"id\":\"\"", "\"id\":\"***7\"")));
        write(bench.directory.resolve("fixed.jsonl"), row.replace("***7", "***8"));

        assertThat(bench.run("quarantine", "replay", MONDAY, "--file", "fixed.jsonl").err())
                .startsWith("RNK-QUARANTINE-004")
                .contains("mask of 'id'");
    }

    private void external(String mode, Map<String, List<String>> options) throws IOException {
        source("store://db/orders", options, mode, false);
        Path queue = bench.home.resolve("quarantine/" + MONDAY + ".jsonl");
        write(queue, Files.readString(queue).replace("\"id\":\"\"", "\"id\":\"a\""));
    }

    /** Sets the source, the mode of the sink, and whether the primary key is personal. */
    private void source(String uri, Map<String, List<String>> options, String mode, boolean pii) {
        Field id = new Field("id", "id", DataType.of(DataType.Kind.STRING), pii, null, null);
        Contract order =
                new Contract(
                        "Order",
                        "order",
                        "1.0.0",
                        "",
                        "",
                        List.of(id),
                        List.of(),
                        null,
                        null,
                        null,
                        List.of("id"),
                        new TreeMap<>());
        List<Node> nodes =
                List.of(
                        new Node.Source("raw", uri, "Order", false, new TreeMap<>(options)),
                        new Node.Step("Check", new Node.Work.Validate(), "Order", "Order", true),
                        new Node.Sink(
                                "orders",
                                TABLE,
                                "Order",
                                new TreeMap<>(Map.of("mode", List.of(mode)))),
                        new Node.Dlq("dlq", "json://out/bad.json"));
        bench.compiler.opened =
                dag ->
                        new Dag(
                                Dag.FORMAT,
                                dag.scenario(),
                                dag.herd(),
                                new TreeMap<>(),
                                List.of(order),
                                nodes,
                                dag.edges(),
                                List.of(),
                                new TreeMap<>());
    }

    @Test
    void theRemedyForRowsWithoutUnmaskedValuesReadsThemAgain() {
        ConnectorDescriptor feed =
                new ConnectorDescriptor(
                        "feed",
                        List.of("source"),
                        "feed",
                        List.of(),
                        List.of(FormatOption.parse("again-from=text::a value")),
                        List.of(),
                        ConnectorDescriptor.HOST,
                        1);
        bench.plugins.others.add(
                new Plugin("feed", "1", "00", Path.of("/feed.jar"), List.of(feed), List.of()));

        assertThat(remedy("feed", Map.of("since", List.of("at"))))
                .contains("'runi run --again-from raw=VALUE'");
        assertThat(remedy("store", Map.of("since", List.of("at")))).contains("'runi run --again'");
        assertThat(remedy("feed", Map.of())).contains("'runi run'", "quarantine discard " + MONDAY);
    }

    @Test
    void theRemedySelectsTheEnvironmentOfTheRun() {
        Environment prod = new Environment("prod", new TreeMap<>(), new TreeMap<>());
        bench.barn.submit(new BarnCommand.PutHerd(Herd.named("demo").in(prod)));

        assertThat(remedy("store", Map.of())).contains("'runi run --env prod'");
    }

    private String remedy(String scheme, Map<String, List<String>> options) {
        source(scheme + "://db/orders", options, "upsert", true);
        return replay(MONDAY).err();
    }

    /** Writes an output and a dead-letter file as a run does. */
    private RunReport files(String text) throws IOException, NoSuchAlgorithmException {
        String sha256 =
                HexFormat.of()
                        .formatHex(
                                MessageDigest.getInstance("SHA-256")
                                        .digest(text.getBytes(StandardCharsets.UTF_8)));
        String output = write(bench.directory.resolve("out/orders.json"), text).toUri().toString();
        String queue = write(bench.directory.resolve("out/bad.json"), text).toUri().toString();
        return report(
                new RunReport.Output("orders", output, 1, 1, sha256),
                new RunReport.DlqFigures(queue, 1, new TreeMap<>(), sha256));
    }

    private Result verify(String run) {
        return bench.run("runs", "receipt", run, "--unchanged");
    }

    @Test
    void aReceiptVerifiesAfterReplaysOfItsRunAndAfterNothingElse() throws Exception {
        bench.runs.records.set(0, run(MONDAY, "demo", null, files("first")));
        bench.runs.records.add(run("20260106-b", "demo", MONDAY, files("replay")));
        bench.runs.records.add(run("20260107-c", "demo", "20260106-b", files("its replay")));
        assertThat(verify(MONDAY).status()).isZero();
        assertThat(verify(MONDAY).out())
                .containsPattern("orders.json +replayed")
                .containsPattern("bad.json +replayed");

        files("edited");
        assertThat(verify(MONDAY).status()).isOne();
        bench.runs.records.add(run("20260108-d", "demo", null, files("later run")));
        assertThat(verify(MONDAY).status()).isOne();
        bench.runs.records.add(run("20260109-e", "demo", "20260108-d", files("other replay")));
        assertThat(verify(MONDAY).out()).containsPattern("orders.json +changed");
    }
}
