package io.runink.quarantine;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.access.Action;
import io.runink.api.access.Authorizer;
import io.runink.api.access.Principal;
import io.runink.api.access.Verdict;
import io.runink.api.barn.BarnCommand;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Placement;
import io.runink.api.herd.Herd;
import io.runink.api.node.NodeOffer;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.json.Json;
import io.runink.service.Caller;
import io.runink.service.InputFile;
import io.runink.service.quarantine.QuarantineService;
import io.runink.service.quarantine.QuarantineService.DiscardRequest;
import io.runink.service.quarantine.QuarantineService.ErasedRows;
import io.runink.service.quarantine.QuarantineService.QuarantinePage;
import io.runink.service.quarantine.QuarantineService.RejectedRowsQuery;
import io.runink.service.quarantine.QuarantineService.RepairRequest;
import io.runink.service.quarantine.QuarantineService.ReplayRequest;
import io.runink.service.quarantine.QuarantineService.RowFilter;
import io.runink.service.quarantine.QuarantineService.SummaryQuery;
import io.runink.service.registry.PipelineSource;
import io.runink.servicekit.testing.FakeReplica;
import io.runink.servicekit.testing.FakeRuns;
import io.runink.servicekit.testing.Samples;
import io.runink.servicekit.testing.ServiceBench;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A run of the pipeline in {@link Samples} rejected three rows. */
final class QuarantineServiceTest {

    private static final String RUN = "20260103-c";
    private static final RowFilter ALL = new RowFilter("", "");

    @TempDir Path root;
    private ServiceBench bench;
    private QuarantineService quarantine;
    private Path queue;
    private RunRecord run;

    private static String line(int number) {
        return """
        {"run":"%s","source":"raw","line":%d,"step":"Check","record":{"id":null},"violations":[\
        {"rule":"id.required","field":"id","expected":"a value","actual":null}]}
        """
                .formatted(RUN, number);
    }

    @BeforeEach
    void recordRun() throws IOException {
        bench = new ServiceBench(root);
        quarantine = bench.services.need(QuarantineService.class);
        bench.barn.submit(new BarnCommand.PutHerd(Herd.named("demo")));
        Files.writeString(
                Files.createDirectories(bench.home.resolve("dags"))
                        .resolve("ab".repeat(32) + ".jar"),
                "a DAG");
        queue = Files.createDirectories(bench.home.resolve("quarantine")).resolve(RUN + ".jsonl");

        Files.writeString(
                queue,
                Stream.of(2, 5, 9).map(QuarantineServiceTest::line).collect(Collectors.joining()));
        run =
                FakeRuns.record(
                        RUN,
                        RunStatus.COMPLETED,
                        Samples.report("completed", bench.directory.toString(), List.of()));
        bench.runs.records.add(run);
    }

    /** Returns a user who may do nothing in {@code demo} except read runs. */
    private Caller reader() {
        Authorizer policies =
                (request, _) ->
                        new Verdict(
                                request.what() == Action.RUN_READ || request.herd().equals("other"),
                                "",
                                "a test");
        bench.services.add(Authorizer.class, policies, () -> policies);
        return bench.caller().as(Principal.user("eve"));
    }

    private static RepairRequest repair(
            String id, @Nullable InputFile file, List<String> corrections) {
        return new RepairRequest(
                id, file, ALL, List.of(), corrections, null, false, false, PipelineSource.of(""));
    }

    @Test
    void aQueueThatHasNotReachedThisNodeIsNotRepaired() {
        FakeReplica replica = new FakeReplica();
        replica.missing.add("quarantine/" + RUN + ".jsonl");
        bench.replica = replica;

        assertThatThrownBy(() -> quarantine.fix(bench.caller(), repair(RUN, null, List.of())))
                .hasMessageStartingWith("RNK-CLI-071");
    }

    private QuarantinePage page(@Nullable Integer limit) {
        return quarantine.rows(bench.caller(), new RejectedRowsQuery(RUN, ALL, false, limit, 0));
    }

    @Test
    void absentParametersHaveTheDefaultsOfTheCommands() {
        assertThat(page(null).rows()).hasSize(3);
        assertThat(page(2).next()).isEqualTo("2");
        assertThat(
                        quarantine
                                .summarize(
                                        bench.caller(),
                                        new SummaryQuery(null, "", "", "", "", false))
                                .groups())
                .extracting(it -> it.name())
                .containsExactly(RUN);
    }

    @Test
    void aQueueThatALaterRunHasEmptiedIsNotShownAsEmpty() throws IOException {
        Files.delete(queue);
        String uri = requireNonNull(requireNonNull(run.report()).dlq()).uri();
        Path written = Path.of(URI.create(uri));
        Files.createDirectories(written.resolveSibling(""));
        Files.writeString(written, "");

        assertThatThrownBy(() -> page(null)).hasMessageContaining("they are no longer in");
    }

    @Test
    void aMalformedDateIsAUsageError() {
        assertThatThrownBy(() ->
                        quarantine.summarize(
                                bench.caller(),
                                new SummaryQuery(null, "", "", "", "Monday", false)))
                .hasMessageStartingWith("RNK-CLI-002");
    }

    @Test
    void aRowHasTheKeysOfItsQueueAndItsState() {
        assertThat(Json.text(page(1).rows().getFirst()))
                .contains(
                        "\"record\":{\"id\":null}",
                        "\"actual\":null",
                        "\"state\":\"open\"",
                        "\"replayedBy\":null")
                .doesNotContain("\"file\"", "\"letter\"", "\"text\"");
    }

    @Test
    void readersMayNeitherRepairNorDiscardRows() {
        Caller eve = reader();
        RepairRequest repair = repair(RUN, null, List.of());
        ReplayRequest replay = new ReplayRequest(repair, null);

        assertThatThrownBy(() -> quarantine.fix(eve, repair)).hasMessageStartingWith("RNK-CLI-017");
        assertThatThrownBy(() -> quarantine.replay(eve, replay))
                .hasMessageStartingWith("RNK-CLI-017");
        assertThatThrownBy(() -> quarantine.submitReplay(eve, replay))
                .hasMessageStartingWith("RNK-CLI-017");
        assertThatThrownBy(() -> quarantine.discard(eve, new DiscardRequest(RUN, ALL, "tests")))
                .hasMessageStartingWith("RNK-CLI-017");
        assertThat(bench.barn.commands)
                .filteredOn(BarnCommand.RecordDecision.class::isInstance)
                .hasSize(4);
        assertThat(bench.runs.requests).isEmpty();
    }

    @Test
    void aDeadLetterFileIsNotStoredForAUserOfAnotherHerd() throws IOException {
        bench.barn.submit(new BarnCommand.PutHerd(Herd.named("other")));
        Path file = Files.move(queue, bench.directory.resolve("bad.json"));
        RepairRequest repair = repair("bad.json", new InputFile("bad.json", () -> file), List.of());

        assertThatThrownBy(() -> quarantine.fix(reader(), repair))
                .hasMessageStartingWith("RNK-CLI-017");
        assertThat(queue).doesNotExist();
    }

    @Test
    void emptyCorrectionsSelectNoRows() {
        assertThatThrownBy(() -> quarantine.fix(bench.caller(), repair(RUN, null, List.of(""))))
                .hasMessageStartingWith("RNK-QUARANTINE-001");
    }

    @Test
    void erasingRowsDoesNotChangeEarlierResolutions() {
        quarantine.discard(
                bench.caller(), new DiscardRequest(RUN, new RowFilter("", "1"), "tests"));
        ErasedRows erased = new ErasedRows(run, new TreeSet<>(List.of(1L, 2L)));

        assertThat(quarantine.discardErased(bench.caller(), erased).discarded()).isOne();
        assertThat(page(null).rows())
                .extracting(it -> it.reason())
                .containsExactly("tests", "erased", null);
    }

    @Test
    void aReplayDoesNotWaitOnANodeThatLacksARequiredLabel() {
        NodeOffer offer =
                new NodeOffer(
                        bench.barn.node(),
                        1L << 30,
                        1000,
                        new TreeMap<>(Map.of("zone", "us")),
                        new TreeSet<>(),
                        new TreeSet<>(),
                        new TreeSet<>());
        bench.barn.submit(new BarnCommand.JoinNode(offer, 1, Instant.EPOCH, null));
        bench.compiler.opened =
                dag ->
                        new Dag(
                                Dag.PLACED,
                                dag.scenario(),
                                dag.herd(),
                                dag.labels(),
                                dag.contracts(),
                                dag.nodes(),
                                dag.edges(),
                                dag.requirements(),
                                dag.sources(),
                                dag.policy(),
                                dag.authorities(),
                                null,
                                new Placement(new TreeMap<>(), List.of("zone=eu"), List.of()));

        assertThatThrownBy(() -> quarantine.fix(bench.caller(), repair(RUN, null, List.of())))
                .hasMessageStartingWith("RNK-QUARANTINE-014")
                .hasMessageContaining("zone=eu");
    }

    @Test
    void theRemedyForAnUnidentifiedExternalRowRepeatsTheDatasetsOfTheRun() throws IOException {
        bench.store();
        Files.writeString(queue, line(2).replace("null}", "\"a... (70000 bytes)\"}"));
        RunOrigin origin =
                new RunOrigin(
                        "",
                        "",
                        "",
                        bench.directory.toString(),
                        new TreeMap<>(Map.of("raw", "store://db/in")),
                        new TreeMap<>(Map.of("orders", "store://db/test")),
                        null,
                        new TreeMap<>(),
                        "");
        bench.runs.records.set(
                0,
                new RunRecord(
                        RUN,
                        run.herd(),
                        run.scenario(),
                        run.dagDigest(),
                        run.lock(),
                        run.started(),
                        run.status(),
                        List.of(),
                        run.report(),
                        origin));

        assertThatThrownBy(() -> quarantine.fix(bench.caller(), repair(RUN, null, List.of())))
                .hasMessageStartingWith("RNK-QUARANTINE-006")
                .hasMessageContaining(
                        "'runi run --input raw=store://db/in --output orders=store://db/test'");
    }
}
