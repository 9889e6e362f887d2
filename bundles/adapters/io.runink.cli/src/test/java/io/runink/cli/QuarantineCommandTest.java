package io.runink.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.access.Authorizer;
import io.runink.api.access.Verdict;
import io.runink.api.barn.BarnCommand;
import io.runink.api.herd.Herd;
import io.runink.api.plan.RowReplay;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunRequest;
import io.runink.api.run.RunStatus;
import io.runink.api.secret.Sealer;
import io.runink.api.slice.RepairedSources;
import io.runink.api.slice.Repairs;
import io.runink.cli.CliFixture.Result;
import io.runink.json.Json;
import io.runink.servicekit.testing.FakeRuns;
import io.runink.servicekit.testing.Samples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the commands on rejected rows of the pipeline in {@link Samples}. */
final class QuarantineCommandTest {

    private static final String RUN = "20260103-c";

    @TempDir Path root;
    private CliFixture bench;
    private Path queue;

    private static String row(int line, String rule, String id) {
        return ("{\"line\":%d,\"record\":{\"id\":\"%s\"},\"run\":\"%s\",\"source\":\"raw\","
                        + "\"step\":\"Check\",\"violations\":[{\"actual\":null,\"expected\":\"a"
                        + " value\",\"field\":\"id\",\"rule\":\"%s\"}]}\n")
                .formatted(line, id, RUN, rule);
    }

    @BeforeEach
    void bench() throws IOException {
        bench = new CliFixture(root);
        bench.barn.submit(new BarnCommand.PutHerd(Herd.named("demo")));
        bench.services.add(Sealer.class, this, Plain::new);
        Path dags = Files.createDirectories(bench.home.resolve("dags"));
        Files.writeString(dags.resolve("ab".repeat(32) + ".jar"), "a DAG");
        Path kept = Files.createDirectories(bench.home.resolve("quarantine"));
        queue = kept.resolve(RUN + ".jsonl");
        Files.writeString(
                queue,
                row(2, "id.required", "") + row(5, "id.unique", "7") + row(9, "id.required", ""));
        Path source = bench.directory.resolve("golden/orders.json");
        Files.createDirectories(source.getParent());
        Files.writeString(source, "{}\n".repeat(9));
        Files.setLastModifiedTime(source, FileTime.from(Instant.parse("2026-01-01T00:00:00Z")));
        RunReport report =
                Samples.report(
                        "completed",
                        bench.directory.toString(),
                        List.of(),
                        Map.of("id.required", 2L, "id.unique", 1L));
        bench.runs.records.add(FakeRuns.record(RUN, RunStatus.COMPLETED, report));
    }

    /** Encodes without encrypting. */
    private static final class Plain implements Sealer {
        @Override
        public String seal(String place, byte[] value) {
            return Base64.getEncoder().encodeToString(value);
        }

        @Override
        public byte[] unseal(String place, String sealed) {
            return Base64.getDecoder().decode(sealed);
        }
    }

    private Repairs repairs(RunRequest request) throws IOException {
        RowReplay replay = Objects.requireNonNull(request.replay());
        Path file = queue.resolveSibling(replay.repairs() + ".repairs");
        byte[] json = Base64.getDecoder().decode(Files.readString(file));
        return Objects.requireNonNull(Json.read(json, RepairedSources.class).bySource().get("raw"));
    }

    @Test
    void rowsAreCountedByGroup() {
        assertThat(bench.run("quarantine", "list", "--by", "rule", "--json").out())
                .contains("\"name\" : \"id.required\"", "\"open\" : 2")
                .contains("\"name\" : \"id.unique\"", "\"gone\" : [ ]");
        assertThat(bench.run("quarantine", "list", "--by", "pipeline").out())
                .startsWith("PIPELINE")
                .contains("orders");
        assertThat(bench.run("quarantine", "list", "--herd", "other").out())
                .startsWith("No rejected rows");
    }

    @Test
    void discardedRowsKeepTheirReasonAndAreNotOpen() {
        Result discarded =
                bench.run("quarantine", "discard", RUN, "--rule", "id.unique", "--reason", "tests");

        assertThat(discarded.out()).contains("Discarded 1 row");
        assertThat(bench.run("quarantine", "show", RUN).out())
                .contains("row 2  raw:5  discarded: tests", "row 1  raw:2  open")
                .contains("id.required: expected a value, found nothing");
        assertThat(bench.run("quarantine", RUN, "--open", "--json").out())
                .contains("\"state\" : \"open\"", "\"contractVersion\" : \"1.0.0\"")
                .doesNotContain("discarded");
        assertThat(bench.run("quarantine", "list", "--json").out())
                .contains("\"discarded\" : 1", "\"open\" : 2");
        assertThat(bench.run("quarantine", "list", "--by", "rule", "--open", "--json").out())
                .doesNotContain("id.unique");
    }

    @Test
    void onlyOpenRowsCanBeResolved() {
        String[] discard = {"quarantine", "discard", RUN, "--rows", "2", "--reason", "tests"};
        bench.run(discard);

        assertThat(bench.run(discard).err()).startsWith("RNK-QUARANTINE-001");
        assertThat(bench.run("quarantine", "discard", RUN, "--rows", "4", "--reason", "x").err())
                .startsWith("RNK-QUARANTINE-002");
        assertThat(bench.run("quarantine", "discard", RUN, "--reason", " ").err())
                .startsWith("RNK-QUARANTINE-003");
        assertThat(bench.run("quarantine", "fix", RUN, "--rows", "2").err())
                .startsWith("RNK-QUARANTINE-001");
        assertThat(bench.run("quarantine").err()).startsWith("RNK-CLI-002");
    }

    @Test
    void aReplacedDatasetIsRebuiltWithTheCorrections() throws IOException {
        Path corrected = bench.directory.resolve("corrected.jsonl");
        Files.writeString(corrected, row(2, "id.required", "12") + row(5, "id.unique", "7"));

        Result replayed =
                bench.run("quarantine", "replay", RUN, "--file", "corrected.jsonl", "--json");

        assertThat(replayed.status()).isZero();
        assertThat(replayed.json())
                .containsEntry("parent", RUN)
                .containsEntry("replayed", 2)
                .containsEntry("anew", true);
        RunRequest request = bench.runs.requests.getLast();
        assertThat(Objects.requireNonNull(request.replay()).settledBy("r9")).isEqualTo("all\tr9\t");
        Repairs repairs = repairs(request);
        assertThat(repairs.only()).isNull();
        assertThat(repairs.changes()).hasSize(1);
        assertThat(repairs.changes().getFirst().corrections())
                .containsExactly(
                        new Repairs.Correction("", 2, List.of(new Repairs.Value("id", "12"))));
    }

    @Test
    void aDeadLetterFileOfAnEarlierVersionIsStoredBeforeItIsReplaced() throws IOException {
        Path file = bench.directory.resolve("out/bad.json");
        Files.createDirectories(file.getParent());
        Files.move(queue, file);

        Result tried =
                bench.run("quarantine", "fix", "out/bad.json", "--set", "id = '1'", "--json");

        assertThat(tried.json()).containsEntry("run", RUN).containsEntry("rows", 3);
        assertThat(queue).exists();
        RunRequest request = bench.runs.requests.getLast();
        assertThat(request.dryRun()).isTrue();
        assertThat(repairs(request).changes().getFirst().set()).containsEntry("id", "'1'");
        Files.writeString(file, row(2, "id.required", "edited"));
        assertThat(bench.run("quarantine", "fix", "out/bad.json").err())
                .startsWith("RNK-QUARANTINE-004")
                .contains("--file");
    }

    @Test
    void correctionsOfOtherRowsAndColumnsAreRejected() throws IOException {
        Path corrected = bench.directory.resolve("corrected.jsonl");
        String[] fix = {"quarantine", "fix", RUN, "--file", "corrected.jsonl"};
        Files.writeString(corrected, row(3, "id.required", "12"));
        assertThat(bench.run(fix).err()).startsWith("RNK-QUARANTINE-002").contains("raw:3");
        Files.writeString(corrected, "no,json\n");
        assertThat(bench.run(fix).err()).startsWith("RNK-QUARANTINE-004");
        assertThat(bench.run("quarantine", "fix", RUN, "--set", "price = 1").err())
                .startsWith("RNK-QUARANTINE-005")
                .contains("expected one of id");
        assertThat(bench.run("quarantine", "fix", RUN, "--set", "id").err())
                .startsWith("RNK-CLI-002");
    }

    @Test
    void aChangedSourceIsRejected() throws IOException {
        Path source = bench.directory.resolve("golden/orders.json");
        Files.setLastModifiedTime(source, FileTime.from(Instant.now()));
        assertThat(bench.run("quarantine", "fix", RUN).err())
                .startsWith("RNK-QUARANTINE-007")
                .contains("--unchanged");
        assertThat(bench.run("quarantine", "fix", RUN, "--unchanged", "--json").json())
                .containsEntry("rows", 3);
        Files.delete(source);
        assertThat(bench.run("quarantine", "fix", RUN, "--unchanged").err())
                .startsWith("RNK-QUARANTINE-007");
    }

    @Test
    void aPipelineWithoutTheSourceOfTheRowsIsRejected() throws IOException {
        Files.writeString(queue, row(2, "id.required", "").replace("\"raw\"", "\"gone\""));
        assertThat(bench.run("quarantine", "fix", RUN).err())
                .startsWith("RNK-QUARANTINE-012")
                .contains("--dag");
    }

    @Test
    void aUserCannotReplayThroughThePipelineOfAnotherHerd() {
        Verdict permitted = new Verdict(true, "farm@1 permit 1", "farm@1 permit 1: 'engineer'");
        bench.services.add(Authorizer.class, this, () -> (_, _) -> permitted);
        String[] fix = {"quarantine", "fix", RUN, "--dag", Samples.DIGEST, "--as", "alice"};
        bench.barn.submit(new BarnCommand.PutHerd(Herd.named("dairy")));
        bench.barn.submit(new BarnCommand.PutDag("dairy", "orders", Samples.DIGEST));
        assertThat(bench.run(fix).err())
                .startsWith("RNK-QUARANTINE-012")
                .contains("does not belong to herd 'demo'");

        bench.barn.submit(new BarnCommand.PutDag("demo", "orders", Samples.DIGEST));
        assertThat(bench.run(fix).err()).doesNotContain("RNK-QUARANTINE-012");
    }

    @Test
    void aReplayDoesNotOverwriteNewerData() {
        RunRecord first = bench.runs.records.getFirst();
        bench.runs.records.add(
                new RunRecord(
                        "20260104-d",
                        first.herd(),
                        first.scenario(),
                        first.dagDigest(),
                        first.lock(),
                        first.started().plusSeconds(60),
                        RunStatus.COMPLETED,
                        List.of(),
                        first.report()));
        assertThat(bench.run("quarantine", "replay", RUN).err())
                .startsWith("RNK-QUARANTINE-011")
                .contains("20260104-d");
    }
}
