package io.runink.connector.postgres;

import static io.runink.connector.postgres.Datasets.CONNECTOR;
import static io.runink.connector.postgres.Datasets.SERVER;
import static io.runink.connector.postgres.Datasets.contract;
import static io.runink.connector.postgres.Datasets.sink;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.contract.Field;
import io.runink.spi.erasure.KeyValue;
import io.runink.spi.erasure.MatchingRows;
import io.runink.spi.erasure.MatchingRows.Deletion;
import io.runink.spi.erasure.ReadableRows;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An erasure deletes all rows of a person, and changes no other row. */
final class PostgresErasureIT {

    private static MatchingRows rows(String table, String column, String text, boolean anyCase) {
        return CONNECTOR.matching(
                sink(table, "erase"),
                List.of(new KeyValue(contract(column).fields().getFirst(), text, anyCase)));
    }

    private static long count(String table, String column, String text, boolean anyCase)
            throws IOException {
        try (MatchingRows rows = rows(table, column, text, anyCase)) {
            return rows.count().rows();
        }
    }

    private static Deletion delete(String table, String person) throws IOException {
        try (MatchingRows rows = rows(table, "person_id int32", person, false)) {
            return rows.delete();
        }
    }

    @Test
    void allVersionsInAllPartitionsAreDeletedOnce() throws Exception {
        SERVER.execute(
                "CREATE TABLE erase_history (\"personId\" int, year int) PARTITION BY LIST (year)",
                "CREATE TABLE erase_2025 PARTITION OF erase_history FOR VALUES IN (2025)",
                "CREATE TABLE erase_2026 PARTITION OF erase_history FOR VALUES IN (2026)",
                "INSERT INTO erase_history VALUES (7, 2025), (7, 2026), (70, 2026), (NULL, 2026)");
        assertThat(count("erase_history", "person_id int32", "7", false)).isEqualTo(2);
        assertThat(delete("erase_history", "7")).isEqualTo(new Deletion(2, ""));
        assertThat(delete("erase_history", "7")).isEqualTo(new Deletion(0, ""));
        assertThat(SERVER.query("SELECT * FROM erase_history ORDER BY 1"))
                .containsExactly("70|2026", "null|2026");
    }

    @Test
    void stringsMatchExactlyUnlessTheirCaseIsIgnored() throws Exception {
        String id = "a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11";
        SERVER.execute(
                "CREATE TABLE erase_text (name char(9), id uuid)",
                "INSERT INTO erase_text VALUES ('ada', '" + id + "'), (' ada', NULL)",
                "INSERT INTO erase_text VALUES ('Ada', NULL), ('adam', NULL), ('o''%?', NULL)");
        assertThat(count("erase_text", "name string", "ada", false)).isEqualTo(2);
        assertThat(count("erase_text", "name string", "ADA", true)).isEqualTo(3);
        assertThat(count("erase_text", "name string", "o'%?", false)).isEqualTo(1);
        assertThat(count("erase_text", "name string", "%", false)).isZero();
        assertThat(count("erase_text", "id string", id.replace('a', 'A'), false)).isEqualTo(1);
        assertThat(count("erase_text", "id string", "no uuid", false)).isZero();
    }

    @Test
    void aReferenceFromARemainingRowBlocksTheDeletionEvenIfItCascades() throws Exception {
        SERVER.execute(
                "CREATE TABLE erase_parent (id int PRIMARY KEY, person_id int,"
                        + " follows int REFERENCES erase_parent ON DELETE CASCADE)",
                "CREATE TABLE erase_child (parent int REFERENCES erase_parent ON DELETE CASCADE)",
                "INSERT INTO erase_parent VALUES (1, 7, NULL), (2, 7, 1), (3, NULL, 2), (4, 8, 4)",
                "INSERT INTO erase_child VALUES (1), (4)");
        assertThat(delete("erase_parent", "7").blocked()).startsWith("rows of 'erase_parent' ");
        SERVER.execute("UPDATE erase_parent SET follows = NULL WHERE id = 3");
        assertThat(delete("erase_parent", "7").blocked()).startsWith("rows of 'erase_child' ");
        SERVER.execute("DELETE FROM erase_child WHERE parent = 1");
        assertThat(delete("erase_parent", "7")).isEqualTo(new Deletion(2, ""));
        assertThat(SERVER.query("SELECT id FROM erase_parent ORDER BY 1"))
                .containsExactly("3", "4");
        assertThat(SERVER.query("SELECT * FROM erase_child")).containsExactly("4");
    }

    @Test
    void theTextOfARowSelectsItAgainAndAllValuesOfAListMustMatch() throws Exception {
        SERVER.execute(
                "CREATE TABLE erase_read (id int, at timestamptz, name text)",
                "INSERT INTO erase_read VALUES (1, now(), NULL), (1, '2020-01-01', 'b'), (2, now(), 'c')");
        List<Field> columns = contract("id int32", "at string", "name string").fields();
        KeyValue one = new KeyValue(columns.getFirst(), "1", false);
        List<List<String>> read = new ArrayList<>();
        try (ReadableRows rows =
                CONNECTOR.selecting(sink("erase_read", "erase"), List.of(List.of(one)))) {
            rows.read(columns, read::add);
            rows.readOthers(columns, read::add);
        }
        assertThat(read).extracting(List::getLast).containsExactly("", "b", "c");

        KeyValue at = new KeyValue(columns.get(1), read.getFirst().get(1), false);
        try (ReadableRows rows =
                CONNECTOR.selecting(sink("erase_read", "erase"), List.of(List.of(one, at)))) {
            assertThat(rows.delete().rows()).isOne();
        }
        assertThat(SERVER.query("SELECT name FROM erase_read ORDER BY 1"))
                .containsExactly("b", "c");
    }

    @Test
    void aViewIsOnlyCountedAndAMissingKeyColumnIsAnError() throws Exception {
        SERVER.execute("CREATE VIEW erase_view AS SELECT 7 AS person_id");
        assertThat(count("erase_view", "person_id int64", "7", false)).isEqualTo(1);
        assertThat(delete("erase_view", "7").blocked()).startsWith("it is a view");
        assertThat(count("erase_absent", "person_id int32", "7", false)).isZero();
        assertThat(delete("erase_absent", "7")).isEqualTo(new Deletion(0, ""));
        assertThatThrownBy(() -> count("erase_view", "other int32", "7", false))
                .hasMessageContaining("RNK-POSTGRES-010");
    }
}
