package io.runink.provenance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.access.Authorizer;
import io.runink.api.access.Principal;
import io.runink.api.access.Verdict;
import io.runink.api.dag.Authority;
import io.runink.api.dag.Node;
import io.runink.api.dag.Program;
import io.runink.api.origin.OriginChunks;
import io.runink.api.origin.OriginEncoder;
import io.runink.api.origin.RowIndex;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.json.Json;
import io.runink.service.Caller;
import io.runink.service.InputFile;
import io.runink.service.preview.RowSearch;
import io.runink.service.provenance.RowProvenance;
import io.runink.service.provenance.RowProvenance.FileLine;
import io.runink.service.provenance.RowProvenance.MissingRowQuery;
import io.runink.service.provenance.RowProvenance.MissingRows;
import io.runink.service.provenance.RowProvenance.OutputLocation;
import io.runink.service.provenance.RowProvenance.OutputRowQuery;
import io.runink.service.provenance.RowProvenance.RowExplanation;
import io.runink.service.provenance.RowProvenance.SourceRow;
import io.runink.service.provenance.RowProvenance.ViolatedRule;
import io.runink.service.provenance.RowVerdict;
import io.runink.servicekit.testing.Samples;
import io.runink.servicekit.testing.ServiceBench;
import io.runink.support.Sha256;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A run of the pipeline in {@link Samples} wrote lines 1 and 3 of its source and rejected line 2.
 */
final class RowProvenanceTest {

    private static final String RUN = "20260103-a";

    @TempDir Path root;
    private ServiceBench bench;
    private RowProvenance provenance;
    private Path source;
    private Path output;
    private final List<RowSearch.Search> searches = new ArrayList<>();

    /** Treats the value as a list of the lines that contain it. */
    private final class LineSearch implements RowSearch {
        @Override
        public Matches find(Caller caller, Search search) {
            searches.add(search);
            return new Matches(
                    Stream.of(search.value().split(","))
                            .filter(it -> !it.equals("none"))
                            .map(it -> new Found(read(), Long.parseLong(it)))
                            .toList(),
                    List.of(),
                    0);
        }

        @Override
        public SourceState state(Caller caller, Source dataset) {
            return new SourceState(true, true);
        }
    }

    private io.runink.api.origin.InputFile read() {
        return new io.runink.api.origin.InputFile(
                "raw",
                source.toString(),
                source.toFile().length(),
                Instant.ofEpochMilli(source.toFile().lastModified()));
    }

    private Path write(String name, String text) throws IOException {
        Path file = bench.directory.resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        return Files.writeString(file, text);
    }

    @BeforeEach
    void recordRun() throws IOException {
        bench = new ServiceBench(root);
        bench.services.add(RowSearch.class, this, LineSearch::new);
        provenance = bench.services.need(RowProvenance.class);
        write(".runink/dags/" + "ab".repeat(32) + ".jar", "a DAG");
        source = write("golden/orders.json", "{}\n".repeat(3));
        output = write("out/orders.json", "{\"id\":\"a\"}\n{\"id\":\"c\"}\n");
        Path queue =
                write(
                        "out/bad.json",
                        """
                        {"run":"%s","source":"raw","line":2,"step":"Check","record":{},\
                        "violations":[\
                        {"rule":"id.required","field":"id","expected":"a value","actual":null}]}
                        """
                                .formatted(RUN));
        Path chunks = root.resolve("chunks");
        try (OutputStream stream = Files.newOutputStream(chunks)) {
            OriginEncoder encoder = new OriginChunks(stream).encoder(2);
            encoder.add(0, 1);
            encoder.add(0, 3);
            encoder.finish();
        }
        try (FileChannel slice = FileChannel.open(chunks)) {
            RowIndex.write(bench.home, RUN, List.of(read()), List.of(slice));
        }
        RunReport report =
                new RunReport(
                        RUN,
                        "demo",
                        "completed",
                        Samples.DIGEST,
                        "none",
                        new RunReport.Rows(3, 2, 1, 0),
                        List.of(),
                        List.of(
                                new RunReport.Output(
                                        "orders",
                                        output.toUri().toString(),
                                        2,
                                        1,
                                        Sha256.hex(output))),
                        new RunReport.DlqFigures(queue.toUri().toString(), 1, new TreeMap<>()),
                        1,
                        List.of());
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
                        "");
        bench.runs.records.add(
                new RunRecord(
                        RUN,
                        "demo",
                        "orders",
                        Samples.DIGEST,
                        List.of(),
                        Instant.EPOCH,
                        RunStatus.COMPLETED,
                        List.of(),
                        report,
                        origin));
    }

    private RowExplanation explain(String file, long line) {
        return provenance.explainLine(
                bench.caller(),
                new FileLine(new InputFile(file, () -> bench.directory.resolve(file)), line));
    }

    private MissingRows missing(@Nullable String scenario, String sink, String key) {
        return provenance.findMissing(
                bench.caller(), new MissingRowQuery(null, scenario, sink, key));
    }

    @Test
    void aWrittenRowHasTheSameOriginByLineAndByNumber() {
        RowExplanation row = explain("out/orders.json", 2);

        assertThat(row.from())
                .isEqualTo(
                        new SourceRow(
                                "raw",
                                "json://golden/orders.json",
                                "golden/orders.json",
                                3L,
                                false));
        assertThat(row.route().steps())
                .extracting(it -> it.step())
                .containsExactly("raw", "Check", "orders");
        assertThat(provenance.explainRow(bench.caller(), new OutputRowQuery(RUN, "", 2)))
                .isEqualTo(row);
        assertThat(Json.members(Json.text(row)))
                .containsOnlyKeys(
                        "file",
                        "line",
                        "verdict",
                        "run",
                        "scenario",
                        "from",
                        "fromTable",
                        "steps",
                        "combinedBy",
                        "otherSources",
                        "output",
                        "row");
    }

    @Test
    void aRejectedRowListsWhatWouldHaveLetItPass() {
        RowExplanation row =
                provenance.explainRow(bench.caller(), new OutputRowQuery(RUN, "dlq", 1));

        assertThat(row.from().line()).isEqualTo(2);
        assertThat(row.rejectedBy()).isEqualTo("Check");
        assertThat(row.rules())
                .containsExactly(
                        new ViolatedRule("id.required", "id", null, "a value", "id: a value"));
    }

    @Test
    void linesThatAreNotRowsOfARunAreRejected() {
        assertThatThrownBy(() -> explain("golden/orders.json", 1))
                .hasMessageStartingWith("RNK-WHY-001");
        assertThatThrownBy(() -> explain("out/orders.json", 9999))
                .hasMessageStartingWith("RNK-WHY-003");
        assertThatThrownBy(() -> explain("out/bad.json", 9999))
                .hasMessageStartingWith("RNK-WHY-005");
    }

    @Test
    void aRowHasNoOriginWithoutTheRowIndex() throws IOException {
        Files.delete(RowIndex.read(bench.home, RUN).orElseThrow().file());

        assertThatThrownBy(() -> explain("out/orders.json", 1))
                .hasMessageStartingWith("RNK-WHY-004");
    }

    @Test
    void aChangedOutputIsNotExplained() throws IOException {
        Files.writeString(output, "{}\n");

        assertThatThrownBy(() -> explain("out/orders.json", 1))
                .hasMessageStartingWith("RNK-WHY-002");
    }

    @Test
    void writtenAndRejectedRowsAreFoundWithoutATrace() {
        MissingRows found = missing("orders", "", "id=2,3");

        assertThat(found.verdict()).isEqualTo(RowVerdict.WRITTEN);
        assertThat(found.rows())
                .extracting(it -> it.verdict())
                .containsExactly(RowVerdict.REJECTED, RowVerdict.WRITTEN);
        assertThat(found.rows().getLast().written())
                .containsExactly(new OutputLocation("orders", "out/orders.json", 2L, 2));
        assertThat(bench.runs.requests).isEmpty();
    }

    @Test
    void aValueThatNoSourceContainsIsAbsent() {
        assertThat(missing(null, "", "id=none"))
                .isEqualTo(
                        new MissingRows(
                                RUN, "orders", List.of("raw"), RowVerdict.ABSENT, List.of()));
    }

    @Test
    void invalidQueriesAreRejectedBeforeTheSearch() {
        assertThatThrownBy(() -> missing(null, "", "colour=red"))
                .hasMessageStartingWith("RNK-WHY-006");
        assertThatThrownBy(() -> missing("Buy", "", "id=1")).hasMessageStartingWith("RNK-WHY-007");
        assertThatThrownBy(() -> missing(null, "sails", "id=1"))
                .hasMessageStartingWith("RNK-WHY-008");
        assertThatThrownBy(() -> missing(null, "", "")).hasMessageStartingWith("RNK-CLI-002");
        assertThat(searches).isEmpty();
    }

    @Test
    void aRunInTheHistoryIsUnknownToUsersWhoMayNotReadIt() {
        bench.runs.past.add(bench.runs.records.removeLast());
        bench.services.add(Authorizer.class, this, () -> (_, _) -> new Verdict(false, "", "test"));
        Caller eve = bench.caller().as(Principal.user("eve"));

        assertThatThrownBy(() -> provenance.explainRow(eve, new OutputRowQuery(RUN, "", 1)))
                .hasMessageStartingWith("RNK-CLI-008");
        assertThatThrownBy(() ->
                        provenance.findMissing(eve, new MissingRowQuery(RUN, null, "", "id=1")))
                .hasMessageStartingWith("RNK-CLI-008");
    }

    @Test
    void aRunWhoseProgramConnectsToAHostIsNotTraced() {
        Node.Work work = new Node.Work.Plug("command", new TreeMap<>());
        Node step =
                new Program(List.of("post"), List.of())
                        .describe(new Node.Step("Check", work, "Order", "Order", false));
        Authority host = new Authority(List.of(), List.of("crm.example:443"));
        bench.compiler.opened =
                dag ->
                        dag.with(
                                dag.labels(),
                                dag.nodes().stream()
                                        .map(it -> it.name().equals("Check") ? step : it)
                                        .toList(),
                                new TreeMap<>(Map.of("Check", host)));

        assertThat(Json.text(missing(null, "", "id=4")))
                .contains("whose step 'Check' connects to a host cannot be repeated");
        assertThat(bench.runs.requests).isEmpty();
    }
}
