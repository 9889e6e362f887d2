package io.runink.delivery.verify;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.dag.Node;
import io.runink.service.verify.VerifyService.TargetCounts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RowComparisonTest {

    @TempDir Path directory;

    /** Small enough that a few thousand rows need several merge passes. */
    private static final int BUFFER_CHARS = 2_000;

    private RowComparison comparison(List<String> key, String... options) {
        List<Field> fields =
                List.of(
                        field("id", "int64"),
                        field("a", "string"),
                        field("b", "string"),
                        field("email", "string"),
                        field("at", "timestamp"));
        Contract contract =
                new Contract(
                        "R",
                        "r",
                        "1.0.0",
                        "",
                        "",
                        fields,
                        List.of(),
                        null,
                        null,
                        null,
                        key,
                        new TreeMap<>());
        SortedMap<String, List<String>> given = new TreeMap<>();
        for (int i = 0; i < options.length; i += 2) {
            given.put(options[i], List.of(options[i + 1]));
        }
        var target = new SinkTarget(new Node.Sink("out", "store://h/t", "R", given), contract);
        return new RowComparison(
                target, Set.of("email"), 2, true, new SortedLines(directory, BUFFER_CHARS));
    }

    private static Field field(String name, String type) {
        return new Field(name, name, DataType.parse(type), false, null, null);
    }

    private static Map<String, String> row(String members) {
        return Cells.of("{" + members.replace('\'', '"') + "}");
    }

    private static List<String> listed(RowComparison rows) {
        return rows.rows().stream()
                .map(it -> it.kind().text() + " " + it.key() + " " + it.details())
                .toList();
    }

    @Test
    void listsEachKindOfDifferenceWithoutPersonalValues() throws IOException {
        RowComparison rows = comparison(List.of("id"), "mode", "merge");
        rows.expected(row("'id':1,'a':'x'"));
        rows.actual(row("'id':1,'a':'x','b':null"));
        rows.expected(row("'id':2"));
        rows.actual(row("'id':3"));
        rows.expected(row("'id':4,'a':'','email':'new@example.org'"));
        rows.actual(row("'id':4,'email':'old@example.org'"));

        assertThat(rows.compare()).isEqualTo(new TargetCounts(1, 1, 1, 1, 0, 0));
        assertThat(listed(rows))
                .containsExactly(
                        "missing id=2 []",
                        "extra id=3 []",
                        "changed id=4 [a: target is null, expected \"\","
                                + " email: target is (hidden), expected (hidden)]");
        assertThat(rows.columns).isEqualTo(Map.of("a", 1L, "email", 1L));
    }

    @Test
    void hidesAPersonalKey() throws IOException {
        RowComparison rows = comparison(List.of("email"));
        rows.expected(row("'email':'new@example.org'"));
        rows.compare();

        assertThat(listed(rows)).containsExactly("missing email=(hidden) []");
    }

    // dlt-hub/dlt#4244 and dbt-labs/dbt-core#11950
    @Test
    void compoundKeysNeitherCollideNorFailToMatchWithNulls() throws IOException {
        RowComparison rows = comparison(List.of("a", "b"), "mode", "merge");
        rows.expected(row("'a':'a','b':'bc'"));
        rows.actual(row("'a':'ab','b':'c'"));
        rows.expected(row("'a':'null'"));
        rows.actual(row("'a':'null'"));
        rows.actual(row("'a':'null','b':'null'"));

        assertThat(rows.compare()).isEqualTo(new TargetCounts(1, 1, 2, 0, 0, 0));
    }

    @Test
    void ignoresClosedVersionsAndFindsASecondCurrentOne() throws IOException {
        RowComparison rows = comparison(List.of("id"), "mode", "history");
        rows.expected(row("'id':1,'a':'new'"));
        rows.actual(row("'id':1,'a':'old','valid_to':'2026-01-01T00:00:00Z'"));
        rows.actual(row("'id':1,'a':'new'"));
        rows.actual(row("'id':1,'a':'open'"));

        assertThat(rows.compare()).isEqualTo(new TargetCounts(1, 0, 1, 0, 0, 0));
    }

    @Test
    void aFlaggedRowIsNotInTheTarget() throws IOException {
        RowComparison rows = comparison(List.of("id"), "mode", "merge", "deleted", "gone");
        for (String flag : List.of("null", "'false'", "'f'", "'0'", "'true'", "'1'")) {
            String id = "'id':" + flag.hashCode();
            rows.expected(row(id));
            rows.actual(row(id + ",'gone':" + flag));
        }

        assertThat(rows.compare()).isEqualTo(new TargetCounts(4, 2, 0, 0, 0, 0));
    }

    @Test
    void theEarlierVersionOfARejectedRowIsNotExtra() throws IOException {
        RowComparison rows = comparison(List.of("id", "at"), "mode", "merge");
        rows.actual(row("'id':70,'at':'2026-01-01T00:00:00.000000Z'"));
        rows.rejected(row("'id':'70.0','at':'2026-01-01 01:00:00+01'"), "violates a.required");
        rows.rejected(Map.of(), "violates row.columns");

        assertThat(rows.compare()).isEqualTo(new TargetCounts(0, 0, 0, 0, 0, 2));
        assertThat(List.of(rows.retained, rows.unmatched)).containsExactly(1L, 1L);
    }

    @Test
    void aReplacedTargetRetainsNoRejectedRow() throws IOException {
        RowComparison rows = comparison(List.of("id"), "mode", "replace");
        rows.actual(row("'id':1"));
        rows.rejected(row("'id':'1'"), "violates a.required");

        assertThat(rows.compare()).isEqualTo(new TargetCounts(0, 0, 1, 0, 0, 1));
    }

    @Test
    void keysThatDifferOnlyInCaseOrLayoutAreSeparateRows() throws IOException {
        RowComparison rows = comparison(List.of("a"), "mode", "merge");
        String upper = "'a':'A0EEBC99-9C0B-4EF8-BB6D-6BB9BD380A11'";
        String lower = "'a':'a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11'";
        for (String it : List.of(upper + ",'id':1", lower, upper, "'a':'[1]'", "'a':'[ 1]'")) {
            rows.expected(row(it));
        }
        for (String it : List.of(upper, lower, "'a':'[ 1]'")) {
            rows.actual(row(it));
        }

        assertThat(rows.compare()).isEqualTo(new TargetCounts(3, 1, 0, 0, 0, 0));
        assertThat(List.of(rows.superseded, rows.respelled)).containsExactly(1L, 2L);
    }

    @Test
    void anUnreadableRowIsNotAlsoMissing() throws IOException {
        RowComparison rows = comparison(List.of("id"));
        rows.expected(row("'id':1"));
        rows.unreadable(row("'id':'1','at':'infinity'"), "violates at.type");

        assertThat(rows.compare()).isEqualTo(new TargetCounts(0, 0, 0, 0, 1, 0));
    }

    @Test
    void comparesOnlyThePartitionOfAReplace() throws IOException {
        RowComparison rows =
                comparison(List.of(), "mode", "replace", "where", "\"A\" = 'it''s = 1' AND id = 2");
        Map<String, String> inside = Map.of("id", "2", "a", "\"it's = 1\"");
        rows.expected(inside);
        rows.actual(inside);
        rows.actual(Map.of("id", "3", "a", "\"it's = 1\""));
        rows.expected(row("'id':2,'a':'other'"));

        assertThat(rows.compare()).isEqualTo(new TargetCounts(1, 0, 0, 0, 0, 1));
    }

    @Test
    void countsDuplicatesOfRowsWithoutAKey() throws IOException {
        RowComparison rows = comparison(List.of());
        for (int i = 0; i < 3; i++) {
            rows.actual(row("'id':1"));
        }
        rows.expected(row("'id':1"));

        assertThat(rows.compare()).isEqualTo(new TargetCounts(1, 0, 2, 0, 0, 0));
    }

    @Test
    void ignoresHowADatabaseFormatsJsonAndUuids() {
        assertThat(Cells.stored("\"{\\\"b\\\": 1, \\\"a\\\": [2]}\""))
                .isEqualTo(Cells.stored("\"{\\\"a\\\":[2],\\\"b\\\":1}\""))
                .isNotEqualTo(Cells.stored("\"{\\\"a\\\":[2],\\\"b\\\":2}\""));
        assertThat(Cells.stored("\"A0EEBC99-9C0B-4EF8-BB6D-6BB9BD380A11\""))
                .isEqualTo("\"a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11\"");
        assertThat(Cells.stored("\"[a]\"")).isEqualTo("\"[a]\"");
    }

    @Test
    void splitsMembersAtTheTopLevelOnly() {
        assertThat(row("'a':'x\\',}:','b':{'c':[1,{}],'d':2},'e':[]"))
                .isEqualTo(Map.of("a", "\"x\\\",}:\"", "b", "{\"c\":[1,{}],\"d\":2}", "e", "[]"));
        assertThat(row("")).isEmpty();
    }

    @Test
    void agreesWithAModelWhenRowsSpill() throws IOException {
        Random random = new Random(1);
        RowComparison rows = comparison(List.of("id"), "mode", "upsert");
        Map<Integer, Integer> source = new HashMap<>();
        Map<Integer, Integer> target = new HashMap<>();
        for (int i = 0; i < 3_000; i++) {
            int id = random.nextInt(2_000);
            int value = random.nextInt(3);
            source.put(id, value);
            rows.expected(row("'id':" + id + ",'a':'" + value + "'"));
            target.put(random.nextInt(2_000), random.nextInt(3));
        }
        for (Map.Entry<Integer, Integer> it : target.entrySet()) {
            rows.actual(row("'id':" + it.getKey() + ",'a':'" + it.getValue() + "'"));
        }
        long same = source.entrySet().stream().filter(target.entrySet()::contains).count();
        long both = source.keySet().stream().filter(target::containsKey).count();

        assertThat(rows.compare())
                .isEqualTo(
                        new TargetCounts(
                                same,
                                source.size() - both,
                                target.size() - both,
                                both - same,
                                0,
                                0));
        assertThat(rows.rows()).hasSize(6);
        assertThat(directory).isEmptyDirectory();
    }
}
