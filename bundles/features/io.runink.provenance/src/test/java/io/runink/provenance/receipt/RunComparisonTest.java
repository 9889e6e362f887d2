package io.runink.provenance.receipt;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunReport.Input;
import io.runink.api.run.RunReport.InputFile;
import io.runink.api.run.RunStatus;
import io.runink.service.provenance.ReceiptService.ComparedDataset;
import io.runink.service.provenance.ReceiptService.ComparisonResult;
import io.runink.servicekit.testing.Samples;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class RunComparisonTest {

    private static RunReport read(InputFile... files) {
        StringBuilder all = new StringBuilder();
        for (InputFile file : files) {
            all.append(file.sha256());
        }
        return Samples.report("completed", "/work", List.of())
                .proving(
                        List.of(new Input("raw", "file:///in", List.of(files), 0, all.toString())),
                        null);
    }

    private static InputFile file(String name, String sha256) {
        return new InputFile(name, 1, sha256);
    }

    @Test
    void listsTheInputFilesThatDiffer() {
        RunReport before = read(file("/a", "1"), file("/b", "2"), file("/c", "3"));
        assertThat(RunComparison.of(before, before))
                .noneMatch(it -> it.result() == ComparisonResult.DIFFERS);
        assertThat(
                        RunComparison.of(
                                before, read(file("/a", "1"), file("/b", "5"), file("/d", "4"))))
                .first()
                .isEqualTo(
                        new ComparedDataset(
                                "input",
                                "raw",
                                ComparisonResult.DIFFERS,
                                "/b changed, /c was not read, /d is new"));
    }

    @Test
    void inputsThatWereNotRecordedAreUnknown() {
        RunReport before = Samples.report("completed", "/work", List.of());
        assertThat(RunComparison.of(before, read(file("/a", "1"))))
                .first()
                .satisfies(it -> assertThat(it.result()).isEqualTo(ComparisonResult.UNKNOWN));
        RunRecord run =
                new RunRecord(
                        "01run",
                        "demo",
                        "orders",
                        before.dag(),
                        List.of(),
                        Instant.EPOCH,
                        RunStatus.COMPLETED,
                        List.of(),
                        before);
        assertThat(Statement.of(run, before, null).predicate().missing())
                .contains("contracts", "inputs", "balance", "parent");
    }

    @Test
    void anOutputOfAQueryWithThreadsDiffersWithTheReason() {
        List<ComparedDataset> compared =
                List.of(new ComparedDataset("output", "out", ComparisonResult.DIFFERS, ""));

        assertThat(RunComparison.explained(compared, Samples.dag("demo"))).isEqualTo(compared);
        assertThat(RunComparison.explained(compared, Samples.threadedQuery()))
                .containsExactly(
                        new ComparedDataset(
                                "output",
                                "out",
                                ComparisonResult.DIFFERS,
                                "not repeatable to the byte: SQL in 'query' may use several"
                                        + " threads"));
    }

    private static Dag query(String sql) {
        Dag dag = Samples.threadedQuery();
        Node.Work work = new Node.Work.Plug("sql", new TreeMap<>(Map.of("query", List.of(sql))));
        return new Dag(
                dag.format(),
                dag.scenario(),
                dag.herd(),
                dag.labels(),
                dag.contracts(),
                List.of(new Node.Step("query", work, "Order", "Order", true)),
                dag.edges(),
                dag.requirements(),
                dag.sources(),
                dag.policy(),
                dag.authorities(),
                null,
                null);
    }

    @Test
    void anOutputOfAQueryWithoutAnOrderDiffersWithTheReason() {
        ComparedDataset output = new ComparedDataset("output", "out", ComparisonResult.DIFFERS, "");
        ComparedDataset input = new ComparedDataset("input", "raw", ComparisonResult.DIFFERS, "");
        Dag unordered = query("SELECT DISTINCT id FROM input");

        assertThat(RunComparison.explained(List.of(output), unordered))
                .singleElement()
                .asString()
                .contains("SQL in 'query' has no ORDER BY");
        assertThat(RunComparison.explained(List.of(input, output), unordered))
                .containsExactly(input, output);
        assertThat(RunComparison.explained(List.of(output), query("FROM input order by id")))
                .containsExactly(output);
    }
}
