package io.runink.connector.postgres;

import static io.runink.connector.postgres.Datasets.CONNECTOR;
import static io.runink.connector.postgres.Datasets.SERVER;
import static io.runink.connector.postgres.Datasets.contract;
import static io.runink.connector.postgres.Datasets.options;
import static io.runink.connector.postgres.Datasets.rows;
import static io.runink.connector.postgres.Datasets.sink;
import static io.runink.connector.postgres.Datasets.source;
import static io.runink.connector.postgres.Datasets.splits;
import static io.runink.connector.postgres.Datasets.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.contract.Contract;
import io.runink.api.run.RunReport.Changes;
import io.runink.connector.postgres.write.GroupCommit;
import io.runink.spi.connector.SinkContext;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SplitSource;
import io.runink.spi.connector.TwoPhaseWriter;
import io.runink.spi.connector.TwoPhaseWriter.Coverage;
import io.runink.spi.connector.TwoPhaseWriter.OtherSink;
import io.runink.spi.group.SinkGroup;
import io.runink.spi.group.SinkGroup.Member;
import io.runink.spi.group.SourceGroup;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.junit.jupiter.api.Test;

/** Several tables in one snapshot and one transaction. */
final class PostgresGroupIT {
    private static final Contract ROW = contract("id int64", "other int64");

    private int runs;

    private static SourceContext table(String name, String... options) {
        return source(SERVER.address(name), ROW, options(options), "");
    }

    private static List<String> read(SourceGroup group, SourceContext member) throws IOException {
        try (SplitSource source = group.open(member)) {
            return splits(source, ROW).all();
        }
    }

    @Test
    void membersOfAGroupSeeOneSnapshot() throws Exception {
        SERVER.execute(
                "CREATE TABLE group_a AS SELECT 1::bigint AS id, 2::bigint AS other",
                "CREATE TABLE group_b AS TABLE group_a");
        List<SourceContext> members =
                List.of(table("group_a"), table("group_b"), table("", "query=TABLE group_b"));

        try (SourceGroup group = CONNECTOR.group(members)) {
            assertThat(read(group, members.getFirst())).containsExactly("1|2");
            SERVER.execute("UPDATE group_b SET other = 3", "INSERT INTO group_b VALUES (4, 5)");

            assertThat(read(group, members.get(1))).containsExactly("1|2");
            assertThat(read(group, members.get(2))).containsExactly("1|2");
        }
    }

    @Test
    void tablesOfAGroupCannotBeTruncatedBeforeTheyAreRead() throws Exception {
        SERVER.execute("CREATE TABLE group_c (id bigint)", "CREATE TABLE group_d (id bigint)");

        try (var _ = CONNECTOR.group(List.of(table("group_c"), table("group_d")))) {
            assertThatThrownBy(() -> SERVER.execute("SET lock_timeout = 1", "TRUNCATE group_d"))
                    .hasMessageContaining("lock timeout");
        }
    }

    @Test
    void membersOfAGroupHaveOneUser() {
        assertThatThrownBy(() -> CONNECTOR.group(List.of(table("a"), table("b", "user=other"))))
                .hasMessageContaining("the rest of its group");
    }

    @Test
    void aMergeDeletesNothingThroughACascade() throws Exception {
        SERVER.execute(
                "CREATE TABLE cas_parent (id bigint PRIMARY KEY, other bigint)",
                "CREATE TABLE cas_child (id bigint PRIMARY KEY,"
                        + " other bigint REFERENCES cas_parent ON DELETE CASCADE)",
                "INSERT INTO cas_parent VALUES (1, 0), (2, 0), (3, 0)",
                "INSERT INTO cas_child VALUES (1, 1), (2, 2)");

        assertThatThrownBy(() -> stage("merge", "cas_parent:1|0"))
                .hasMessageContaining("would delete rows");
        assertThatThrownBy(() -> stage("merge", "cas_parent:1|0", "cas_child:1|1,2|2"))
                .hasMessageContaining("would delete rows");
        List<Member> held = stage("merge", "cas_parent:1|0,2|0");
        SERVER.execute("INSERT INTO cas_child VALUES (3, 3)");
        assertThatThrownBy(() -> commit(held)).hasMessageContaining("would delete rows");

        commit(stage("merge", "cas_parent:1|0", "cas_child:1|1,2|1"));

        assertThat(SERVER.query("SELECT id FROM cas_child")).containsExactlyInAnyOrder("1", "2");
        assertThat(SERVER.query("SELECT id FROM cas_parent")).containsExactly("1");
    }

    @Test
    void aDeletionThatWouldFailTheCommitFailsTheCheckOfASingleSink() throws Exception {
        SERVER.execute(
                "CREATE TABLE lone (id bigint PRIMARY KEY, other bigint,"
                        + " boss bigint REFERENCES lone)",
                "INSERT INTO lone VALUES (1, 0, NULL), (2, 0, 1)");

        assertThatThrownBy(() -> stage("merge", "lone:2|0")).hasMessageContaining("lone_boss_fkey");
    }

    @Test
    void twoNodesCommitOneAttemptOfAGroupOnce() throws Exception {
        SERVER.execute(
                "CREATE TABLE moved_a (id bigint, other bigint)",
                "CREATE TABLE moved_b (id bigint, other bigint)");
        List<Member> old = stage("append", "moved_a:1|0", "moved_b:1|0");
        List<Member> next = stage("append", "moved_a:2|0", "moved_b:2|0");
        for (Member it : old) {
            CONNECTOR.committer(it.context()).abort();
        }

        try (ExecutorService node = Executors.newSingleThreadExecutor()) {
            Future<Map<String, Changes>> first = node.submit(() -> commit(next));
            assertThat(commit(next)).isEqualTo(first.get());
        }

        assertThat(SERVER.query("SELECT id FROM moved_a UNION ALL SELECT id FROM moved_b"))
                .containsExactly("2", "2");
    }

    @Test
    void aHistoryInACycleIsRejected() throws Exception {
        for (String table : List.of("loop_a", "loop_b")) {
            SERVER.execute(
                    "CREATE TABLE "
                            + table
                            + " (id bigint, other bigint, n serial UNIQUE,"
                            + " valid_from timestamptz, valid_to timestamptz,"
                            + " PRIMARY KEY (id, valid_from))");
        }
        SERVER.execute(
                "ALTER TABLE loop_a ADD FOREIGN KEY (other) REFERENCES loop_b (n)",
                "ALTER TABLE loop_b ADD FOREIGN KEY (other) REFERENCES loop_a (n)");

        assertThatThrownBy(() -> stage("history", "loop_a:1|-", "loop_b:1|-"))
                .hasMessageContaining("is in a cycle");
    }

    private List<Member> stage(String mode, String... tables) throws IOException {
        return stage(ROW, mode, tables);
    }

    /** Prepares and checks tables in the given order, each given as {@code name:row,row}. */
    private List<Member> stage(Contract contract, String mode, String... tables)
            throws IOException {
        List<SinkContext> contexts = new ArrayList<>();
        runs++;
        for (String table : tables) {
            String name = table.split(":", 2)[0];
            contexts.add(
                    switch (mode) {
                        case "merge" ->
                                sink(name, name + "-" + runs, "mode=merge", "most-deleted=100");
                        case "evolve" ->
                                sink(name, name + "-" + runs, "mode=merge", "schema=evolve");
                        default -> sink(name, name + "-" + runs, "mode=" + mode);
                    });
        }
        List<Member> members = new ArrayList<>();
        try (SinkGroup group = new GroupCommit()) {
            List<TwoPhaseWriter> writers = contexts.stream().map(group::writer).toList();
            for (int i = 0; i < tables.length; i++) {
                try (TwoPhaseWriter writer = writers.get(i)) {
                    List<SinkContext> others = new ArrayList<>(contexts);
                    others.remove(i);
                    writer.describe(
                            contract, others.stream().map(it -> other(it, members)).toList());
                    write(writer, contract, rows(tables[i].split(":", 2)[1].split(",", -1)));
                    String prepared = writer.review(writer.prepare(), Coverage.COMPLETE).prepared();
                    members.add(new Member(contexts.get(i), prepared));
                }
            }
            group.check(members);
        }
        return members;
    }

    @Test
    void twoSpellingsOfOneTableAreRefusedBeforeTheFirstRow() throws IOException {
        SinkContext first = Datasets.sink("spelled", "run-spelled", "mode=merge");
        String uri = first.uri().replaceFirst("[^/]*$", "\"public\".\"spelled\"");
        SinkContext second = Datasets.sinkAt(uri, "run-spelled", "mode=merge", "user=clerk");

        try (TwoPhaseWriter writer = new PostgresConnector().writer(first)) {
            writer.describe(ROW, List.of(other(second, List.of())));
            assertThatThrownBy(() -> writer.write(VectorSchemaRoot.of()))
                    .hasMessageContainingAll("RNK-POSTGRES-001", "also writes", "spelled");
        }
    }

    private static OtherSink other(SinkContext context, List<Member> staged) {
        return new OtherSink() {
            @Override
            public String uri() {
                return context.uri();
            }

            @Override
            public Optional<String> prepared() {
                return staged.stream()
                        .filter(it -> it.context().equals(context))
                        .map(Member::prepared)
                        .findFirst();
            }
        };
    }

    private Map<String, Changes> commit(List<Member> members) throws IOException {
        try (SinkGroup group = new GroupCommit()) {
            return group.commitAll(members, runs);
        }
    }

    /** Creates a cycle like that of stores and their staff, and a child of it. */
    private static void cycle(String store, String staff, String child) throws SQLException {
        String table = "CREATE TABLE %s (id bigint PRIMARY KEY, other bigint NOT NULL)";
        String key = "ALTER TABLE %s ADD FOREIGN KEY (other) REFERENCES %s ON DELETE RESTRICT";
        SERVER.execute(
                table.formatted(store),
                table.formatted(staff),
                table.formatted(child),
                key.formatted(store, staff),
                key.formatted(staff, store),
                key.formatted(child, staff));
    }

    @Test
    void aCycleIsWrittenBeforeItsChildrenAndDeletedAfterThem() throws Exception {
        cycle("m_store", "m_staff", "m_a");
        commit(stage("merge", "m_store:1|10,2|20", "m_staff:10|1,20|2", "m_a:100|10,200|20"));

        List<Member> second =
                stage("merge", "m_store:1|30", "m_staff:10|1,30|1", "m_a:100|30,300|10");
        assertThat(SERVER.query("TABLE m_store")).hasSize(2);
        Map<String, Changes> changes = commit(second);

        assertThat(SERVER.query("TABLE m_store")).containsExactly("1|30");
        assertThat(SERVER.query("TABLE m_staff ORDER BY 1")).containsExactly("10|1", "30|1");
        assertThat(SERVER.query("TABLE m_a ORDER BY 1")).containsExactly("100|30", "300|10");
        assertThat(changes).containsEntry("m_staff-2", new Changes(1, 0, 1, 1)).hasSize(3);
        assertThat(commit(second)).isEqualTo(changes);
    }

    @Test
    void referencedTablesAreReplacedTogetherWithTheirChildren() throws Exception {
        cycle("r_store", "r_staff", "r_a");
        commit(stage("replace", "r_store:1|10", "r_staff:10|1", "r_a:100|10"));

        commit(stage("replace", "r_store:2|20", "r_staff:20|2", "r_a:200|20"));

        assertThat(SERVER.query("TABLE r_staff")).containsExactly("20|2");
        assertThatThrownBy(() -> stage("replace", "r_store:3|30", "r_staff:30|3"))
                .hasMessageContaining("r_a");
    }

    @Test
    void aViolatedCycleFailsBeforeTheCommit() throws Exception {
        cycle("v_store", "v_staff", "v_a");

        assertThatThrownBy(() -> stage("append", "v_store:1|99", "v_staff:10|1"))
                .hasMessageContaining("v_store_other_fkey")
                .hasMessageNotContaining("(99)");
        assertThat(SERVER.query("TABLE v_staff")).isEmpty();
    }

    @Test
    void appendsAndUpsertsToRelatedTablesEvaluateDefaultsOnce() throws Exception {
        cycle("o_store", "o_staff", "o_a");
        SERVER.execute(
                "ALTER TABLE o_store ADD n serial",
                "CREATE TABLE o_parts (id bigint PRIMARY KEY, other bigint, n serial)"
                        + " PARTITION BY RANGE (id)",
                "CREATE TABLE o_part PARTITION OF o_parts DEFAULT",
                "ALTER TABLE o_part ADD FOREIGN KEY (other) REFERENCES o_staff");

        commit(stage("append", "o_store:1|10", "o_staff:10|1", "o_parts:1|10"));
        commit(stage("upsert", "o_store:2|20", "o_staff:20|2", "o_parts:2|20"));

        assertThat(SERVER.query("SELECT n FROM o_store ORDER BY 1")).containsExactly("1", "2");
        assertThat(SERVER.query("SELECT n FROM o_parts ORDER BY 1")).containsExactly("1", "2");
        assertThatThrownBy(() -> stage("merge", "o_store:1|99,2|20", "o_staff:10|1,20|2"))
                .hasMessageContaining("o_store_other_fkey");
    }

    @Test
    void foreignKeysAreCheckedInRenamedColumns() throws Exception {
        SERVER.execute(
                "CREATE TABLE w_parent (old_id bigint PRIMARY KEY,"
                        + " old_other bigint REFERENCES w_parent)",
                "CREATE TABLE w_child (old_id bigint PRIMARY KEY,"
                        + " old_other bigint REFERENCES w_parent)");
        Contract renamed =
                new Contract(
                        "T",
                        "t",
                        "1.0.0",
                        "",
                        "",
                        ROW.fields().stream()
                                .map(it -> it.withNames(it.name(), "old_" + it.name()))
                                .toList(),
                        List.of(),
                        null,
                        null,
                        null,
                        List.of("id"),
                        new TreeMap<>());

        assertThatThrownBy(() -> stage(renamed, "evolve", "w_parent:1|9"))
                .hasMessageContaining("w_parent_old_other_fkey");
        assertThatThrownBy(() -> stage(renamed, "evolve", "w_parent:1|1", "w_child:1|9"))
                .hasMessageContaining("w_child_old_other_fkey");
        commit(stage(renamed, "evolve", "w_parent:1|2,2|2", "w_child:5|1"));

        assertThat(SERVER.query("SELECT id, other FROM w_child")).containsExactly("5|1");
    }

    @Test
    void aFailureInOneTableCommitsNone() throws Exception {
        SERVER.execute(
                "CREATE TABLE f_a (id bigint PRIMARY KEY, other bigint)",
                "CREATE TABLE f_b (LIKE f_a INCLUDING ALL)");
        List<Member> members = stage("append", "f_a:1|1", "f_b:1|1");
        SERVER.execute("INSERT INTO f_b VALUES (1, 2)");

        assertThatThrownBy(() -> commit(members)).hasMessageContaining("f_b");
        assertThat(SERVER.query("TABLE f_a")).isEmpty();

        SERVER.execute("DELETE FROM f_b");
        commit(members);
        assertThat(
                        SERVER.query(
                                "SELECT count(DISTINCT xmin::text) FROM (SELECT xmin FROM f_a"
                                        + " UNION ALL SELECT xmin FROM f_b) t"))
                .containsExactly("1");
    }
}
