package io.runink.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.access.Authorizer;
import io.runink.api.access.Verdict;
import io.runink.api.dag.Dag;
import io.runink.api.lineage.DataFlow;
import io.runink.api.lineage.DataFlow.Origin;
import io.runink.api.lineage.DatasetName;
import io.runink.api.lineage.LineageIndex;
import io.runink.service.lineage.TraceError;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sold goods are derived from customers and orders, and a report from sold goods. */
final class LineageCommandTest implements LineageIndex {

    private static final Instant MONDAY = Instant.parse("2026-12-21T06:00:00Z");

    @TempDir Path root;
    private CliFixture bench;
    private final List<DataFlow> flows = new ArrayList<>();
    private @Nullable Instant asked;

    @BeforeEach
    void start() throws IOException {
        bench = new CliFixture(root);
        bench.services.add(LineageIndex.class, this, () -> this);
        flow(
                "Sell",
                "r2",
                "out/sold.csv",
                List.of("data/*.csv", "customers.json"),
                Map.of(
                        "email", List.of(new Origin(1, "contact", true, "masked")),
                        "price", List.of(new Origin(0, "price", false, "passed on"))));
        flow(
                "Report",
                "r3",
                "out/report.csv",
                List.of("out/sold.csv"),
                Map.of("total", List.of(new Origin(0, "price", false, "by add: sum(price)"))));
        flow("Fetch", "r1", "data/eu.csv", List.of("raw/eu.json"), Map.of());
    }

    @Override
    public List<DataFlow> flows(Predicate<String> herds, @Nullable Instant at) {
        asked = at;
        return flows.stream().filter(it -> herds.test(it.herd())).toList();
    }

    @Override
    public List<DataFlow> planned(String herd, Dag dag, Map<String, String> uris) {
        return List.of();
    }

    private void flow(
            String pipeline,
            String run,
            String to,
            List<String> from,
            Map<String, List<Origin>> columns) {
        flows.add(
                new DataFlow(
                        "demo",
                        pipeline,
                        run,
                        MONDAY,
                        name(to),
                        from.stream().map(this::name).toList(),
                        new TreeMap<>(columns)));
    }

    private DatasetName name(String path) {
        return DatasetName.of(bench.directory.resolve(path));
    }

    private void refused(TraceError error, String dataset) {
        CliFixture.Result result = bench.run("lineage", dataset);
        assertThat(result.err()).contains(error.code());
        assertThat(result.status()).isEqualTo(error.exit().code());
    }

    @Test
    void aDatasetIsFollowedThroughAllPipelines() {
        String out = bench.run("lineage", "out/report.csv").out();

        assertThat(out.replaceAll(" +", " "))
                .isEqualTo(
                        """
                        out/report.csv is derived from
                         DATASET MASKED BY RUN
                         out/sold.csv - Report r3
                         data/*.csv - Sell r2
                         raw/eu.json - Fetch r1
                         customers.json email Sell r2
                        out/report.csv flows into no known dataset.
                        """);
        assertThat(bench.run("lineage", "raw/eu.json", "--down").out())
                .contains("data/eu.csv", "out/sold.csv", "out/report.csv")
                .doesNotContain("is derived from");
        assertThat(bench.run("lineage", "raw/eu.json", "--down", "--depth", "1").out())
                .contains("data/eu.csv")
                .doesNotContain("sold");
    }

    @Test
    void aColumnIsFollowedWithItsMasks() {
        Map<String, Object> email = bench.run("lineage", "out/sold.csv.email", "--json").json();
        assertThat(email).containsEntry("column", "email");
        assertThat(email.get("up"))
                .asString()
                .contains("column=contact", "masked=[email]", "how=masked")
                .doesNotContain("price");
        Map<String, Object> price =
                bench.run("lineage", "sold.csv.price", "--json", "--at", "2026-12-21").json();
        assertThat(price.get("down")).asString().contains("column=total", "sum(price)");
        assertThat(asked).isEqualTo("2026-12-21T23:59:59.999Z");
    }

    @Test
    void theProtectionByAnExpiredRunIsReportedAsUnknown() {
        assertThat(bench.run("lineage", "out/sold.csv.email").err())
                .contains(TraceError.PROTECTION_UNKNOWN.code(), "'Sell'");
    }

    @Test
    void groupsRunsOfDifferentPartitions() {
        for (int day = 1; day <= 3; day++) {
            flow("Daily", "d" + day, "lake/2026-12-0" + day + ".csv", List.of("all.csv"), Map.of());
        }
        flow("Sum", "s1", "sum.csv", List.of("lake/*.csv"), Map.of());

        assertThat(bench.run("lineage", "sum.csv", "--up").out())
                .contains("Daily, and 2 similar runs")
                .containsOnlyOnce("all.csv");
        assertThat(bench.run("lineage", "lake/2026-12-02.csv", "--up").out())
                .contains("d2")
                .doesNotContain("similar runs");
    }

    @Test
    void rejectsUnknownNames() {
        refused(TraceError.UNKNOWN, "out/other.csv");
        refused(TraceError.UNKNOWN, "x");
        refused(TraceError.NO_COLUMN, "out/sold.csv.mail");
        flow("Copy", "c1", "copy/sold.csv", List.of("out/sold.csv"), Map.of());
        refused(TraceError.SEVERAL, "sold.csv");
        assertThat(bench.run("lineage", "").status()).isEqualTo(2);
        assertThat(bench.run("lineage", "out/sold.csv", "--at", "monday").status()).isEqualTo(2);
    }

    @Test
    void hidesTheLineageOfOtherHerds() {
        bench.services.add(
                Authorizer.class, this, () -> (_, _) -> new Verdict(false, "", "a test"));
        CliFixture.Result result = bench.run("lineage", "out/sold.csv", "--as", "eve@example.com");
        assertThat(result.err()).contains(TraceError.UNKNOWN.code());
    }
}
