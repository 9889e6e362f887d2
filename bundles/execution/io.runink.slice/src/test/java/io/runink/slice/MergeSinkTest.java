package io.runink.slice;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Rule;
import io.runink.api.contract.RuleClass;
import io.runink.api.dag.Node;
import io.runink.api.error.Problem;
import io.runink.api.run.RunReport.Changes;
import io.runink.api.slice.SliceMessage;
import io.runink.spi.connector.Connector;
import io.runink.spi.connector.SinkCommitter;
import io.runink.spi.connector.SinkContext;
import io.runink.spi.connector.TwoPhaseWriter;
import io.runink.spi.connector.TwoPhaseWriter.Coverage;
import io.runink.spi.connector.TwoPhaseWriter.Review;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what a slice tells a sink that deletes missing keys, and when it holds the run. */
final class MergeSinkTest {

    private static final String VALID = "{\"id\":1,\"code\":\"a\",\"size\":1}";
    private static final String REJECTED = "{\"id\":2,\"code\":\"b\",\"size\":\"x\"}";
    private static final Changes CHANGES = new Changes(1, 0, 0, 3);

    @TempDir Path folder;

    private final Table table = new Table();
    private Set<String> complete = Set.of("table");
    private boolean personalKey;
    private List<Rule> rules = List.of();

    /** A table that cannot store a size of 99. */
    private static final class Table implements Connector, TwoPhaseWriter, SinkCommitter {

        final List<String> kept = new ArrayList<>();
        final List<String> committed = new ArrayList<>();
        Coverage coverage = Coverage.PARTIAL;
        Review review = new Review("reviewed", 2_000, 3, false, List.of());

        @Override
        public String scheme() {
            return "table";
        }

        @Override
        public TwoPhaseWriter writer(SinkContext context) {
            return this;
        }

        @Override
        public SinkCommitter committer(SinkContext context) {
            return this;
        }

        @Override
        public void write(VectorSchemaRoot rows) {}

        @Override
        public void writeFitting(VectorSchemaRoot rows, Refusals refused) {
            for (int row = 0; row < rows.getRowCount(); row++) {
                if (String.valueOf(rows.getVector("size").getObject(row)).equals("99")) {
                    refused.add(row, 2, "a smaller size");
                }
            }
        }

        @Override
        public String prepare() {
            return "prepared";
        }

        @Override
        public void keep(VectorSchemaRoot keys) {
            for (int row = 0; row < keys.getRowCount(); row++) {
                kept.add(
                        keys.getVector("code").getObject(row)
                                + "/"
                                + keys.getVector("id").getObject(row));
            }
        }

        @Override
        public Review review(String prepared, Coverage given) {
            coverage = given;
            return review;
        }

        @Override
        public void commit(String prepared, long token) {
            committed.add(prepared);
        }

        @Override
        public Optional<Changes> changes() {
            return Optional.of(CHANGES);
        }

        @Override
        public void abort() {}

        @Override
        public void close() {}
    }

    private TestPipeline pipeline(String... rows) throws IOException {
        Contract item =
                Fixture.contract(
                        "Item",
                        List.of(
                                Fixture.field("id", "int64", false, null, null),
                                Fixture.field("code", "string", personalKey, null, null),
                                Fixture.field("size", "int32", false, null, null)),
                        rules);
        Map<String, List<String>> options =
                Map.of("mode", List.of("merge"), "key", List.of("code", "id"));
        return new TestPipeline(folder)
                .contract(item)
                .with(it -> it.withConnector(table).withComplete(complete))
                .source("in", "Item", true, rows)
                .node(new Node.Sink("table", "table://db:5000/t", "Item", new TreeMap<>(options)))
                .edge("in", "table", "Item");
    }

    private List<String> holds(String... rows) throws Exception {
        return pipeline(rows).run().prepared("table").holds().stream().map(Problem::code).toList();
    }

    @Test
    void theKeysOfRejectedAndRefusedRowsAreKept() throws Exception {
        TestPipeline ran = pipeline(VALID, REJECTED, "{\"id\":3,\"code\":\"é\",\"size\":99}").run();

        assertThat(table.kept).containsExactlyInAnyOrder("b/2", "é/3");
        assertThat(table.coverage).isEqualTo(Coverage.COMPLETE);
        assertThat(table.committed).containsExactly("reviewed");
        assertThat(ran.prepared("table").holds()).isEmpty();
        assertThat(ran.faults()).isEmpty();
        assertThat(ran.lines("dlq")).hasSize(2);
    }

    @Test
    void keysAreKeptWithinOneSliceAndAcrossBatches() throws Exception {
        String code = "c".repeat(200);
        String[] rows =
                IntStream.range(0, 3_000)
                        .mapToObj(it ->
                                "{\"id\":%d,\"code\":\"%s\",\"size\":\"x\"}".formatted(it, code))
                        .toArray(String[]::new);

        pipeline(rows).together("all", "in", "table", "dlq").run();

        assertThat(table.kept)
                .isEqualTo(IntStream.range(0, 3_000).mapToObj(it -> code + "/" + it).toList());
    }

    @Test
    void anInvalidMissingOrUnparsableKeyHoldsDeletions() throws Exception {
        TestPipeline ran =
                pipeline(
                                VALID,
                                "{\"id\":\"x\",\"code\":\"b\"}",
                                "{\"id\":2,\"size\":\"x\"}",
                                "{\"id\":")
                        .run();

        assertThat(table.kept).isEmpty();
        assertThat(table.coverage).isEqualTo(Coverage.UNKNOWN_KEYS);
        assertThat(ran.prepared("table").holds())
                .singleElement()
                .satisfies(it ->
                        assertThat(it.text())
                                .contains("RNK-SLICE-051", "3 of the 2,000 rows", "keys of 3"));
    }

    @Test
    void aKeyThatViolatesARuleIsKeptAndHoldsDeletions() throws Exception {
        rules = List.of(Fixture.rule("code", "pattern", "pattern", RuleClass.RECORD, "[a-z]"));

        assertThat(holds(VALID, "{\"id\":2,\"code\":\"B \",\"size\":1}"))
                .containsExactly("RNK-SLICE-051");
        assertThat(table.kept).containsExactly("B /2");
    }

    @Test
    void aDuplicateKeyIsKnown() throws Exception {
        rules = List.of(Fixture.rule("id", "unique", "unique", RuleClass.KEYED_SET));

        assertThat(holds(VALID, VALID)).isEmpty();
        assertThat(table.kept).contains("a/1");
    }

    @Test
    void aRedactedKeyIsUnknown() throws Exception {
        personalKey = true;

        assertThat(holds(VALID, REJECTED)).containsExactly("RNK-SLICE-051");
        assertThat(table.kept).isEmpty();
    }

    @Test
    void unknownKeysDoNotHoldARunThatDeletesNothing() throws Exception {
        table.review = new Review("reviewed");

        assertThat(holds(VALID, "{\"id\":")).isEmpty();
    }

    @Test
    void tooManyDeletionsHoldTheRun() throws Exception {
        table.review = new Review("reviewed", 10, 9, true, List.of());

        assertThat(holds(VALID)).containsExactly("RNK-SLICE-050");
    }

    // airbytehq/airbyte#31420: a new column silently stays empty in old rows.
    @Test
    void aPartialRunKeepsNothingAndReportsNewColumns() throws Exception {
        complete = Set.of();
        table.review = new Review("reviewed", 0, 0, false, List.of("size"));

        TestPipeline ran = pipeline(VALID, REJECTED).run();

        assertThat(table.coverage).isEqualTo(Coverage.PARTIAL);
        assertThat(table.kept).isEmpty();
        assertThat(ran.prepared("table").warnings())
                .singleElement()
                .satisfies(
                        it -> assertThat(it.text()).contains("RNK-SLICE-052", "'size'", "--again"));
    }

    @Test
    void theSliceReportsTheChangesOfItsCommit() throws Exception {
        TestAgent agent = pipeline(VALID).together("all", "in", "table", "dlq").start();
        agent.await("all", SliceMessage.Prepared.class);

        agent.say("all", new SliceMessage.Commit(1));

        assertThat(agent.await("all", SliceMessage.Committed.class).changes())
                .isEqualTo(Map.of("table", CHANGES));
        assertThat(agent.exit("all")).isZero();
    }
}
