package io.runink.slice;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.slice.RepairedColumn;
import io.runink.api.slice.Repairs;
import io.runink.api.slice.RowLookup;
import io.runink.api.slice.RowLookup.Group;
import io.runink.api.slice.RowLookup.Match;
import io.runink.api.slice.RowLookup.Row;
import io.runink.spi.connector.Connector;
import io.runink.spi.connector.RowBatch;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SourceReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The row {@code 7,2,-5} (ID, version, price) was rejected at position 2 of a table. */
final class ExternalReplayTest {

    private static final DataType NUMBER = DataType.of(DataType.Kind.INT64);
    private static final List<String> NAMES = List.of("id", "version", "price");
    private static final List<RepairedColumn> COLUMNS =
            NAMES.stream().map(it -> new RepairedColumn(it, "", NUMBER)).toList();
    private static final List<RepairedColumn> KEY = COLUMNS.subList(0, 1);
    private static final Match CURRENT = new Match(COLUMNS, KEY, null, true, false, true);
    private static final Match APPENDED =
            new Match(COLUMNS, KEY, COLUMNS.get(1), true, true, false);

    @TempDir Path folder;

    private record Table(List<String> rows) implements Connector {

        @Override
        public String scheme() {
            return "table";
        }

        @Override
        public SourceReader source(SourceContext context) {
            int[] columns = context.columns().header(NAMES);
            return new SourceReader() {
                private int next;

                @Override
                public int batchRows() {
                    return 1;
                }

                @Override
                public boolean read(RowBatch batch) {
                    String[] values = rows.get(next++).split(",", -1);
                    batch.begin(next);
                    for (int i = 0; i < values.length; i++) {
                        batch.set(columns[i], values[i].getBytes(UTF_8), 0, values[i].length());
                    }
                    batch.end();
                    return next < rows.size();
                }

                @Override
                public long bytesRead() {
                    return 0;
                }

                @Override
                public void close() {}
            };
        }
    }

    private static Repairs repairs(Match match, boolean all, boolean corrected) {
        Map<String, String> values = Map.of("id", "7", "version", "2", "price", "-5");
        Row row =
                new Row(
                        4,
                        2,
                        RowLookup.fingerprint(match.key(), it -> values.get(it.column())),
                        RowLookup.fingerprint(COLUMNS, it -> values.get(it.column())),
                        "2",
                        corrected);
        Repairs.Change change =
                new Repairs.Change(
                        List.of(), rows(""), new TreeMap<>(Map.of("price", "price * -1")));
        return new Repairs(
                List.of(),
                null,
                Repairs.Rows.NONE,
                corrected ? List.of(change) : List.of(),
                new RowLookup("r1", List.of(new Group(match, List.of(row))), all, true, List.of()));
    }

    private static Repairs.Rows rows(String name) {
        return new Repairs.Rows(new TreeMap<>(Map.of(name, new long[] {2})));
    }

    /** The sink {@code added} appends, so it is limited to the rejected row. */
    private TestPipeline pipeline(Repairs repairs, String... table) {
        List<Field> fields =
                NAMES.stream().map(it -> Fixture.field(it, "int64", false, null, null)).toList();
        Repairs missing = new Repairs(List.of(), rows("in"), Repairs.Rows.NONE, List.of());
        return new TestPipeline(folder)
                .contract(Fixture.contract("Item", fields, List.of()))
                .remote("in", TestTable.URI, "Item", Map.of())
                .sink("out", "Item")
                .sink("added", "Item")
                .edge("in", "out", "Item")
                .edge("in", "added", "Item")
                .with(agent ->
                        agent.withConnector(new Table(List.of(table)))
                                .withRepairs(Map.of("in", repairs, "added", missing)));
    }

    private static String item(int id, int version, int price) {
        return "{\"id\":%d,\"version\":%d,\"price\":%d}".formatted(id, version, price);
    }

    @Test
    void aRowIsFoundAndCorrectedAtAnotherPosition() throws Exception {
        TestPipeline run =
                pipeline(repairs(CURRENT, false, true), "1,1,1", "2,1,1", "7,2,-5").run();

        assertThat(run.lines("out")).containsExactly(item(7, 2, 5));
    }

    @Test
    void anUpdatedRowIsReplayedInItsCurrentVersion() throws Exception {
        TestPipeline run = pipeline(repairs(CURRENT, false, false), "7,3,9", "2,1,1").run();

        assertThat(run.lines("out")).containsExactly(item(7, 3, 9));
    }

    @Test
    void aCorrectionIsNotAppliedToAnotherVersion() throws Exception {
        assertThat(pipeline(repairs(CURRENT, false, true), "7,3,9").failure("in").text())
                .startsWith("RNK-REPAIR-005")
                .contains("have changed", "discard r1 --rows 4 ");
    }

    @Test
    void aDeletedRowIsNotReplayed() throws Exception {
        assertThat(pipeline(repairs(CURRENT, false, false), "1,1,1", "2,2,-5").failure("in").text())
                .startsWith("RNK-REPAIR-005")
                .contains("no longer");
    }

    @Test
    void aRowThatHasOnlyMovedIsNotReportedAsDeleted() throws Exception {
        Match placed = new Match(COLUMNS, COLUMNS, null, false, true, false);

        assertThat(pipeline(repairs(placed, false, false), "7,2,-5").failure("in").text())
                .contains("have changed or moved", "--unchanged");
    }

    @Test
    void rowsWithEqualUnmaskedValuesDoNotGetEachOthersCorrections() throws Exception {
        String id = RowLookup.fingerprint(KEY, _ -> "7");
        Group twins =
                new Group(
                        new Match(KEY, KEY, null, true, false, false),
                        List.of(
                                new Row(1, 1, id, id, null, true),
                                new Row(2, 2, id, id, null, true)));
        RowLookup lookup = new RowLookup("r1", List.of(twins), false, true, List.of());
        Repairs repairs = new Repairs(List.of(), null, Repairs.Rows.NONE, List.of(), lookup);

        assertThat(pipeline(repairs, "7,1,1", "7,2,2").failure("in").text())
                .startsWith("RNK-REPAIR-004");
    }

    @Test
    void aKeyWithSeveralVersionsIsAmbiguous() throws Exception {
        assertThat(pipeline(repairs(CURRENT, false, false), "7,2,-5", "7,3,9").failure("in").text())
                .startsWith("RNK-REPAIR-004");
    }

    @Test
    void aRowThatARegularRunReadsAgainIsNotAppended() throws Exception {
        TestPipeline run = pipeline(repairs(APPENDED, false, false), "1,1,1", "7,10,9").run();

        assertThat(run.lines("added")).isEmpty();
        assertThat(run.prepared("in").toString()).contains("RNK-REPAIR-006");
    }

    @Test
    void aRowThatMayHaveBeenUpdatedIsNotAppended() throws Exception {
        assertThat(pipeline(repairs(APPENDED, false, false), "7,2,-5").failure("in").text())
                .startsWith("RNK-REPAIR-005");
    }

    @Test
    void aRebuildAppendsOnlyTheRejectedRowAlthoughAnotherHasItsPosition() throws Exception {
        TestPipeline run = pipeline(repairs(CURRENT, true, true), "1,1,1", "2,1,1", "7,2,-5").run();

        assertThat(run.lines("out")).containsExactly(item(1, 1, 1), item(2, 1, 1), item(7, 2, 5));
        assertThat(run.lines("added")).containsExactly(item(7, 2, 5));
        assertThat(run.figures("added")).containsExactly(3L, 1L, 0L, 2L);
        assertThat(run.faults()).isEmpty();
    }
}
