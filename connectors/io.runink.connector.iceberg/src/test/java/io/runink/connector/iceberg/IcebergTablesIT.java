package io.runink.connector.iceberg;

import static io.runink.connector.iceberg.Lake.SERVER;
import static io.runink.connector.iceberg.Lake.rows;
import static io.runink.tck.StepSuite.contract;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.run.RunReport.Changes;
import io.runink.connector.iceberg.table.IcebergError;
import io.runink.connector.s3.ObjectStore;
import io.runink.spi.connector.SinkCommitter;
import io.runink.spi.connector.SinkContext;
import io.runink.spi.connector.TwoPhaseWriter;
import io.runink.spi.connector.TwoPhaseWriter.Coverage;
import io.runink.spi.connector.TwoPhaseWriter.Review;
import io.runink.spi.erasure.KeyValue;
import io.runink.spi.erasure.MatchingRows;
import io.runink.spi.erasure.ReadableRows;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.iceberg.ManifestFile;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.types.Types;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests schema changes, merges, histories and erasure, and reads the results with DuckDB. */
final class IcebergTablesIT {

    private static final Contract PEOPLE = contract("id int32", "name string");
    private static final List<String> MERGE = List.of("mode=merge", "key=id", "schema=evolve");
    private static final List<String> HISTORY = List.of("mode=history", "key=id", "schema=evolve");

    private final IcebergConnector connector = new IcebergConnector();
    private final String table = "t" + UUID.randomUUID().toString().replace("-", "");
    private final List<String> options = new ArrayList<>(MERGE);
    private final List<Integer> refused = new ArrayList<>();
    private Contract contract = PEOPLE;
    private Coverage coverage = Coverage.COMPLETE;
    private List<String> kept = List.of();
    private int runs;

    private record Run(SinkContext context, Review review) {}

    /** The memory holds about a thousand keys, so larger runs take several passes. */
    private SinkContext context() {
        return Lake.sink(
                table, "r" + ++runs, Map.of("open-bytes", "65536"), options.toArray(String[]::new));
    }

    private Run prepare(String... rows) throws IOException {
        SinkContext context = context();
        try (TwoPhaseWriter writer = connector.writer(context)) {
            writer.describe(contract, List.of());
            Lake.batches(
                    contract,
                    rows(rows),
                    it -> writer.writeFitting(it, (row, _, _) -> refused.add(row)));
            String prepared = writer.prepare();
            if (!kept.isEmpty()) {
                Lake.batches(contract("id int32"), rows(kept.toArray(String[]::new)), writer::keep);
            }
            return new Run(context, writer.review(prepared, coverage));
        }
    }

    private Changes commit(Run run) throws IOException {
        try (SinkCommitter committer = connector.committer(run.context())) {
            committer.commit(run.review().prepared(), ++runs);
            return committer.changes().orElseThrow();
        }
    }

    private Changes load(String... rows) throws IOException {
        return commit(prepare(rows));
    }

    private void abort(Run run) throws IOException {
        try (SinkCommitter committer = connector.committer(run.context())) {
            committer.abort();
        }
    }

    private List<String> select(String columns) {
        return SERVER.query(table, "SELECT " + columns + " FROM FILES").stream()
                .map(Lake::text)
                .toList();
    }

    private List<String> objects() {
        return ObjectStore.shared().keys("warehouse/sales/" + table + "/");
    }

    @Test
    void aTableIsCreatedByTheCommitAndNotByADiscardedRun() throws IOException {
        kept = List.of("7");
        abort(prepare("1|a"));
        assertThat(objects()).isEmpty();

        Run run = prepare("1|a", "-|b");
        assertThat(SERVER.exists(table)).isFalse();

        assertThat(commit(run)).isEqualTo(new Changes(1, 0, 0, 0));
        assertThat(refused).containsExactly(1);
        assertThat(SERVER.table(table).schema().identifierFieldNames()).containsExactly("id");
        assertThat(select("id, name")).containsExactly("1|a");
    }

    @Test
    void aMissingNamespaceIsCreated() throws IOException {
        SinkContext other = context();
        SinkContext context =
                new SinkContext(
                        "nested",
                        other.issuer(),
                        SERVER.address(table + ".inner.people"),
                        other.output(),
                        other.configuration(),
                        other.secrets(),
                        other.network(),
                        other.options(),
                        other.format(),
                        other.needed());
        abort(new Run(context, new Review("")));

        Review review = new Review(Lake.prepare(context, PEOPLE, rows("1|a")));

        assertThat(commit(new Run(context, review))).isEqualTo(new Changes(1, 0, 0, 0));
    }

    @Test
    void aMergeInSeveralPassesWritesOnlyTheChangesAndSparesRejectedRows() throws IOException {
        load(IntStream.range(0, 3_000).mapToObj(it -> it + "|a").toArray(String[]::new));
        kept = List.of("0", "0", "50");

        Run run =
                prepare(
                        IntStream.range(10, 3_005)
                                .mapToObj(it -> it + (it % 1_000 == 11 ? "|-" : "|a"))
                                .toArray(String[]::new));

        assertThat(run.review().missing()).isEqualTo(9);
        assertThat(run.review().excessive()).isFalse();
        assertThat(commit(run)).isEqualTo(new Changes(5, 3, 2_987, 9)).isEqualTo(commit(run));
        assertThat(select("count(*), count(name), min(id)")).containsExactly("2996|2993|0");
        assertThat(SERVER.table(table).currentSnapshot().summary())
                .containsEntry("added-records", "8")
                .containsEntry("added-position-deletes", "12");
        assertThat(new LakeSystem(SERVER).leftovers("sales." + table)).isEmpty();
    }

    @Test
    void updatedRowsRetainMoreOmittedValuesThanFitInMemory() throws IOException {
        contract = contract("id int32", "name string", "old int32");
        load(IntStream.range(0, 200).mapToObj(it -> it + "|a|" + it).toArray(String[]::new));
        contract = PEOPLE;

        assertThat(load(IntStream.range(0, 201).mapToObj(it -> it + "|b").toArray(String[]::new)))
                .isEqualTo(new Changes(1, 200, 0, 0));

        assertThat(select("count(*), count(*) FILTER (old = id), min(name)"))
                .containsExactly("201|200|b");
    }

    @Test
    void theCommitDeletesNoMoreThanWasApproved() throws IOException {
        load("1|a", "2|b");
        Run held = prepare();
        assertThat(held.review().excessive()).isTrue();
        coverage = Coverage.PARTIAL;
        assertThat(load("3|c")).isEqualTo(new Changes(1, 0, 0, 0));

        assertThatThrownBy(() -> commit(held)).hasMessageContaining("would delete 3 of 3 rows");
        assertThat(select("id")).hasSize(3);
    }

    @Test
    void schemaChangesArriveWithTheRows() throws IOException {
        contract = contract("id int32", "name string", "price decimal(4,2)", "old string");
        load("1|a|1.50|x", "2|b|-|y");
        Schema before = SERVER.table(table).schema();
        Contract next = contract("id int64", "label string", "price decimal(9,2)", "day date");
        List<Field> fields = new ArrayList<>(next.fields());
        fields.set(1, fields.get(1).withNames(null, "name"));
        contract = new Contract("P", "p", "2.0.0", "", "", fields, List.of(), null, null, null);

        Run run = prepare("1|a|1.50|-", "2|b|-|2026-01-31", "5000000000|c|1234567.00|-");

        assertThat(run.review().addedColumns()).containsExactly("day");
        assertThat(SERVER.table(table).schema().sameSchema(before)).isTrue();
        assertThat(commit(run)).isEqualTo(new Changes(1, 1, 1, 0));
        assertThat(SERVER.table(table).schema().columns())
                .extracting(it -> it.fieldId() + " " + it.name() + " " + it.type())
                .containsExactly(
                        "1 id long",
                        "2 label string",
                        "3 price decimal(9, 2)",
                        "4 old string",
                        "5 day date");
        assertThat(Lake.read(table, next, "").rows())
                .containsExactlyInAnyOrder(
                        "1|a|1.50|-", "2|b|-|2026-01-31", "5000000000|c|1234567.00|-");
    }

    @Test
    void nestedColumnsAreCreatedEvolvedAndCopied() throws IOException {
        options.addAll(HISTORY);
        contract = lines("n int32");
        load("1|[{\"n\":1},null]");
        contract = lines("n int64", "note string");

        assertThat(load("1|[{\"n\":2,\"note\":\"x\"}]")).isEqualTo(new Changes(0, 1, 0, 0));
        assertThat(load("1|[{\"n\":2,\"note\":\"x\"}]")).isEqualTo(new Changes(0, 0, 1, 0));
        assertThat(select("lines[1].n, len(lines), valid_to IS NULL"))
                .containsExactlyInAnyOrder("1|2|false", "2|1|true");
    }

    private static Contract lines(String... members) {
        DataType type = DataType.list(DataType.struct(contract(members).fields()));
        List<Field> fields =
                List.of(
                        PEOPLE.fields().getFirst(),
                        new Field("lines", "lines", type, false, null, null));
        return new Contract("L", "l", "1.0.0", "", "", fields, List.of(), null, null, null);
    }

    @Test
    void anIncompatibleChangeIsRefusedWithItsStatements() throws IOException {
        load("1|a");
        List<String> before = objects();
        contract = contract("id int32", "name date");

        assertThatThrownBy(() -> prepare("1|-"))
                .hasMessageContaining(IcebergError.SCHEMA.code())
                .hasMessageContaining("RENAME COLUMN `name` TO `name_old`; ALTER TABLE `sales`.`t")
                .hasMessageContaining("ADD COLUMN `name` date");
        assertThat(objects()).isEqualTo(before);
    }

    @Test
    void aRunIsNotCommittedIfAnotherColumnHasTakenItsFieldId() throws IOException {
        load("1|a");
        contract = contract("id int32", "name string", "email string");
        Run held = prepare("1|a|a@example.org");
        SERVER.table(table).updateSchema().addColumn("city", Types.StringType.get()).commit();

        assertThatThrownBy(() -> commit(held)).hasMessageContaining("the schema of");
    }

    @Test
    void flaggedRowsRemainAndCanReturn() throws IOException {
        options.add("deleted=gone");
        load("1|a", "2|b");

        assertThat(load("1|a")).isEqualTo(new Changes(0, 0, 1, 1));
        assertThat(load("1|a")).isEqualTo(new Changes(0, 0, 1, 0));
        assertThat(select("id, name, gone")).containsExactlyInAnyOrder("1|a|false", "2|b|true");
        assertThat(load("1|a", "2|b")).isEqualTo(new Changes(1, 0, 1, 0));
        assertThat(select("id, gone")).containsExactlyInAnyOrder("1|false", "2|false");
    }

    @Test
    void aHistoryTakesItsTimesFromAColumnAndRejectsOlderRows() throws IOException {
        options.addAll(HISTORY);
        options.add("at=day");
        contract = contract("id int32", "name string", "day date");
        coverage = Coverage.PARTIAL;
        load("1|a|2026-01-01", "2|b|2026-01-05", "3|c|2026-01-01");

        assertThat(load("1|A|2026-02-01", "2|B|2026-01-04", "3|c|2026-03-01"))
                .isEqualTo(new Changes(0, 2, 0, 0));

        assertThat(refused).containsExactly(1);
        String days = "epoch(valid_from)::INT // 86400, epoch(valid_to)::INT // 86400";
        assertThat(select("id, name, " + days))
                .containsExactlyInAnyOrder(
                        "1|a|20454|20485", "1|A|20485|-", "2|b|20458|-", "3|c|20454|-");
    }

    @Test
    void aPartitionIsReplacedAndOtherRowsAreRejected() throws IOException {
        options.clear();
        options.addAll(List.of("mode=replace", "schema=create"));
        contract = contract("day date", "price decimal(4,2)");
        load("2026-01-01|1.50", "2026-01-02|1.50", "2026-01-02|2.00");
        options.add("where=day = '2026-01-02' AND price = 1.5");

        assertThat(load("2026-01-02|1.5", "2026-01-03|1.5", "-|1.5", "2026-01-02|1.50"))
                .isEqualTo(new Changes(2, 0, 0, 1));

        assertThat(refused).containsExactly(1, 2);
        assertThat(select("count(*), sum(price)")).containsExactly("4|6.50");
        options.add("where=day = 'today'");
        assertThatThrownBy(this::prepare).hasMessageContaining(IcebergError.OPTION.code());
        options.removeIf(it -> it.startsWith("where"));
        assertThat(load()).isEqualTo(new Changes(0, 0, 0, 4));
    }

    private MatchingRows anna() {
        return connector.matching(
                context(), List.of(new KeyValue(PEOPLE.fields().getLast(), "anna", true)));
    }

    /** Returns the names in all Parquet files, whether or not a snapshot refers to them. */
    private List<String> stored(Path directory) throws IOException {
        Path copies = Files.createTempDirectory(directory, "files");
        for (String key : objects()) {
            Files.write(copies.resolve(key.replace('/', '-')), ObjectStore.shared().get(key));
        }
        return DuckEngine.query(
                        "SELECT DISTINCT name FROM read_parquet('%s/*.parquet', union_by_name = 1)"
                                .formatted(copies))
                .stream()
                .map(Lake::text)
                .toList();
    }

    @Test
    void erasureRemovesAllVersionsFromAllFiles(@TempDir Path directory) throws IOException {
        try (MatchingRows none = anna()) {
            assertThat(none.count()).isEqualTo(new MatchingRows.Count(0, ""));
        }
        options.addAll(HISTORY);
        load("1|Anna", "2|Ben", "3|Cleo");
        load("1| ANNA", "2|Ben", "3|Cleo");
        Run last = prepare("2|Benno", "3|Cleo");
        Changes changes = commit(last);

        try (MatchingRows anna = anna()) {
            assertThat(anna.count().rows()).isEqualTo(2);
            assertThat(anna.delete().rows()).isEqualTo(2);
            assertThat(anna.delete().rows()).isZero();
            assertThat(anna.count()).isEqualTo(new MatchingRows.Count(0, ""));
        }

        assertThat(select("name")).containsExactlyInAnyOrder("Ben", "Benno", "Cleo");
        assertThat(stored(directory)).contains("Ben").doesNotContain("Anna", " ANNA");
        assertThat(commit(last)).isEqualTo(changes);
    }

    @Test
    void erasureSelectsAVersionAgainByItsText(@TempDir Path directory) throws IOException {
        options.addAll(HISTORY);
        load("1|Ann", "2|Ben");
        load("1|Anna", "2|Ben");
        var columns =
                contract("id string", "valid_from string", "valid_to string", "name string")
                        .fields();
        KeyValue one = new KeyValue(columns.getFirst(), "1", false);
        Map<String, List<String>> read = new HashMap<>();
        try (ReadableRows rows = connector.selecting(context(), List.of(List.of(one)))) {
            rows.read(columns, it -> read.put(it.getLast(), it));
            assertThat(read).containsOnlyKeys("Ann", "Anna");
            rows.readOthers(columns, it -> read.put(it.getLast(), it));
        }
        assertThat(read).containsOnlyKeys("Ann", "Anna", "Ben");
        List<String> former = Objects.requireNonNull(read.get("Ann"));
        assertThat(read.get("Anna")).containsExactly("1", former.get(2), "", "Anna");

        KeyValue from = new KeyValue(columns.get(1), former.get(1), false);
        try (ReadableRows rows = connector.selecting(context(), List.of(List.of(one, from)))) {
            assertThat(rows.delete().rows()).isOne();
            assertThat(rows.count()).isEqualTo(new MatchingRows.Count(0, ""));
        }
        assertThat(stored(directory)).contains("Anna", "Ben").doesNotContain("Ann");
    }

    @Test
    void erasureReportsTagsAndHeldRuns(@TempDir Path directory) throws IOException {
        load("1|Anna", "2|Ben");
        long snapshot = SERVER.table(table).currentSnapshot().snapshotId();
        SERVER.table(table).manageSnapshots().createTag("audit", snapshot).commit();
        Run held = prepare("1|Anna");

        try (MatchingRows anna = anna()) {
            assertThat(anna.delete().rows()).isEqualTo(1);
            assertThat(anna.count().retained()).contains("tags");
            SERVER.table(table).manageSnapshots().removeTag("audit").commit();
            assertThat(anna.delete().rows()).isZero();
            assertThat(anna.count().retained()).contains("held runs");
            abort(held);
            assertThat(anna.count().retained()).isEmpty();
        }

        assertThat(stored(directory)).containsExactly("Ben");
    }

    @Test
    void erasureLeavesNoManifestWithTheBoundsOfARemovedFile() throws IOException {
        load("1|Anna", "2|Ben");
        load("2|Benno");
        long snapshot = SERVER.table(table).currentSnapshot().snapshotId();
        load("2|Benno", "3|Anna", "4|Cleo");
        SERVER.table(table).manageSnapshots().createTag("audit", snapshot).commit();

        try (MatchingRows anna = anna()) {
            assertThat(anna.delete().rows()).isEqualTo(1);
            assertThat(anna.count().retained()).contains("tags");
            SERVER.table(table).manageSnapshots().removeTag("audit").commit();
            assertThat(anna.delete().rows()).isZero();
            assertThat(anna.count()).isEqualTo(new MatchingRows.Count(0, ""));
        }

        List<String> used = new ArrayList<>();
        for (Snapshot each : SERVER.table(table).snapshots()) {
            used.add(StoreFiles.key(each.manifestListLocation()));
            for (ManifestFile manifest : each.allManifests(new StoreFiles())) {
                assertThat(manifest.deletedFilesCount()).isZero();
                used.add(StoreFiles.key(manifest.path()));
            }
        }
        assertThat(objects()).filteredOn(it -> it.endsWith(".avro")).isSubsetOf(used);
        assertThat(select("id, name")).containsExactlyInAnyOrder("2|Benno", "4|Cleo");
    }

    @Test
    void erasureReportsRowsUnderAnEarlierColumnOfTheSameName() throws IOException {
        load("1|Anna", "2|Ben");
        SERVER.table(table).updateSchema().renameColumn("name", "name_old").commit();
        SERVER.table(table).updateSchema().addColumn("name", Types.StringType.get()).commit();
        try (MatchingRows anna = anna()) {
            assertThat(anna.delete().rows()).isZero();
            assertThat(anna.count().retained()).contains("renamed or dropped column");
        }

        SERVER.table(table).updateSchema().deleteColumn("name_old").commit();
        try (MatchingRows anna = anna()) {
            assertThat(anna.delete().rows()).isZero();
            assertThat(anna.count().retained()).contains("renamed or dropped column");
            load("1|Anna", "2|Ben");
            assertThat(anna.delete().rows()).isEqualTo(1);
            assertThat(anna.count()).isEqualTo(new MatchingRows.Count(0, ""));
        }
        assertThat(objects()).filteredOn(it -> it.endsWith(".parquet")).hasSize(1);
    }

    @Test
    void erasureIgnoresTheInterruptedPurgeOfAnotherTableInTheSameLocation() throws IOException {
        load("1|Anna", "2|Ben");
        String data = SERVER.table(table).location() + "/data/";
        ObjectStore store = ObjectStore.shared();
        store.put(StoreFiles.key(data + "other.avro"), "live");
        for (String directory : List.of("runink-expired", "runink-expired-" + UUID.randomUUID())) {
            store.put(StoreFiles.key(data + directory + "/list.txt"), data + "other.avro");
        }

        try (MatchingRows anna = anna()) {
            assertThat(anna.delete().rows()).isEqualTo(1);
            assertThat(anna.count()).isEqualTo(new MatchingRows.Count(0, ""));
        }

        assertThat(store.get(StoreFiles.key(data + "other.avro")))
                .asString(StandardCharsets.UTF_8)
                .isEqualTo("live");
    }

    @Test
    void erasedRowsAreCountedEvenIfThePurgeFails() throws IOException {
        load("1|Anna", "2|Ben");
        String lists = "/data/runink-expired-" + SERVER.table(table).uuid();
        String list = StoreFiles.key(SERVER.table(table).location() + lists + "/list.txt");
        ObjectStore.shared().put(list, "not a location");

        try (MatchingRows anna = anna()) {
            assertThat(anna.delete().rows()).isEqualTo(1);
            assertThatThrownBy(anna::count).hasMessageContaining("RNK-");
        }
        try (MatchingRows anna = anna()) {
            assertThat(anna.count().retained()).isNotEmpty();
            ObjectStore.shared().delete(list);
            assertThat(anna.delete().rows()).isZero();
            assertThat(anna.count()).isEqualTo(new MatchingRows.Count(0, ""));
        }
    }
}
