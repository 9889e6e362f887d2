package io.runink.compliance.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.slice.RepairedSources;
import io.runink.api.slice.Repairs;
import io.runink.api.slice.RowLookup;
import io.runink.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** An erasure removes the corrections of the person's rows, and no others. */
final class ErasedCorrectionsTest {

    private static final ErasedCorrections LINE_2 =
            new ErasedCorrections(
                    Set.of(new ErasedCorrections.Position("in", "", 2)),
                    (_, value) -> "ada".equals(value.text()),
                    (column, _) -> column.equals("name"));

    private static Repairs.Change edit(long line, String text) {
        return new Repairs.Change(
                List.of(new Repairs.Correction("", line, List.of(new Repairs.Value("id", text)))),
                Repairs.Rows.NONE,
                new TreeMap<>());
    }

    private static Repairs.Change set(String column, String expression, long... lines) {
        return new Repairs.Change(
                List.of(),
                new Repairs.Rows(new TreeMap<>(Map.of("", lines))),
                new TreeMap<>(Map.of(column, expression)));
    }

    private static RepairedSources of(String source, Repairs.Change... changes) {
        RowLookup.Match match = new RowLookup.Match(List.of(), List.of(), null, true, false, false);
        List<RowLookup.Row> rows =
                List.of(
                        new RowLookup.Row(1, 2, "her key", "", null, true),
                        new RowLookup.Row(2, 3, "his key", "", null, true));
        RowLookup lookup =
                new RowLookup(
                        "r", List.of(new RowLookup.Group(match, rows)), true, true, List.of());
        return new RepairedSources(
                new TreeMap<>(
                        Map.of(
                                source,
                                new Repairs(
                                        List.of(),
                                        null,
                                        Repairs.Rows.NONE,
                                        List.of(changes),
                                        lookup))));
    }

    @Test
    void editsAssignmentsAndLookupsOfOtherRowsRemainAtTheirIndex() {
        RepairedSources rest =
                LINE_2.from(
                                of(
                                        "in",
                                        edit(2, "hers"),
                                        edit(3, "his"),
                                        edit(4, "ada"),
                                        set("name", "'Lovelace'", 2),
                                        set("amount", "-amount", 2, 3)))
                        .orElseThrow();

        assertThat(Json.text(rest))
                .contains("\"his\"", "his key", "-amount")
                .doesNotContain("hers", "her key", "ada", "Lovelace");
        List<Repairs.Change> changes = rest.bySource().firstEntry().getValue().changes();
        assertThat(changes).hasSize(5);
        assertThat(changes.getLast().rows().of("")).containsExactly(3);
        assertThat(LINE_2.from(rest).map(Json::text)).contains(Json.text(rest));
    }

    @Test
    void theSameLineOfAnotherSourceIsUnchanged() {
        RepairedSources all = of("other", edit(2, "his"), set("name", "'Babbage'", 2, 3));
        assertThat(LINE_2.from(all).map(Json::text)).contains(Json.text(all));
    }

    @Test
    void aSharedAssignmentThatMayHaveAValueOfThePersonCannotBeRetained() {
        assertThat(LINE_2.from(of("in", set("name", "'Lovelace'", 2, 3)))).isEmpty();
    }
}
