package io.runink.slice.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.DataType;
import io.runink.api.contract.DataType.Kind;
import io.runink.api.discover.ColumnProfile.Frequent;
import io.runink.api.discover.DeclaredColumn;
import io.runink.api.discover.Findings.Choice;
import io.runink.api.error.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class AllColumnsTest {

    private final List<Problem> warnings = new ArrayList<>();
    private final AllColumns columns = new AllColumns(warnings::add);

    @Test
    void generatedNamesAreDistinct() {
        assertThat(AllColumns.labels(List.of("a", "", "a", "column_2", "a", "a (2)")))
                .containsExactly("a", "column_2 (2)", "a (3)", "column_2", "a (4)", "a (2)");
    }

    @Test
    void filesWithDifferentLayoutsAreReported() {
        columns.propose("header-line", "3", "a title");

        assertThat(columns.findings(2, false).choices()).hasSize(1);
        assertThat(warnings).extracting(Problem::code).containsExactly("RNK-SOURCE-011");
    }

    @Test
    void severalJsonDocumentsAreReadWhole() {
        columns.propose("rows", "lines", "largest");

        assertThat(columns.findings(1, false).retry()).isEmpty();
        assertThat(columns.findings(2, false).retry())
                .extracting(Choice::value)
                .containsExactly(".");
    }

    @Test
    void aTypeThatDiffersBetweenFilesIsNotDeclared() {
        DeclaredColumn same = new DeclaredColumn("a", DataType.of(Kind.DATE), false);
        columns.declare(List.of(same, new DeclaredColumn("b", DataType.of(Kind.INT8), false)));
        columns.declare(List.of(same, new DeclaredColumn("b", DataType.of(Kind.INT64), false)));

        assertThat(columns.findings(2, false).declared()).containsExactly(same);
    }

    @Test
    void profilesStayCorrectWhenTheirMemoryIsExhausted() {
        ProfileBudget budget = new ProfileBudget();
        for (ProfileBudget.Pool pool : List.of(budget.values, budget.hashes, budget.samples)) {
            for (long amount = 1 << 30; amount > 0; amount /= 2) {
                pool.take(amount);
            }
        }
        ColumnProfiler profiler = new ColumnProfiler("n", budget, new ValueFormDetector(List.of()));
        for (int i = 0; i < 100; i++) {
            profiler.add(i % 10 == 9 ? "N/A" : Integer.toString(i));
        }

        assertThat(profiler.profile(100).distinct()).isEqualTo(-1);
        assertThat(profiler.profile(100).forms()).containsEntry("whole", 90L);
        assertThat(profiler.profile(100).frequent())
                .containsExactly(new Frequent("N/A", "text", 10));
    }

    @Test
    void theScalarsOfAJsonColumnAreProfiledAsValues() {
        ColumnProfiler profiler =
                new ColumnProfiler("doc", new ProfileBudget(), new ValueFormDetector(List.of()));
        List.of("\"a@example.org\"", "7", "{}").forEach(profiler::addNested);

        assertThat(profiler.profile(3).forms())
                .isEqualTo(Map.of("email", 1L, "whole", 1L, "object", 1L));
    }

    @Test
    void aMatchInOneFileDoesNotRevealAFileWithoutAHeader() {
        HiddenColumns hidden = new HiddenColumns(columns, Map.of("hide", List.of("email")));
        assertThat(hidden.contains(columns.header(List.of("id", "email"))[0])).isFalse();

        assertThat(hidden.contains(columns.header(columns.positions(2))[1])).isTrue();
    }
}
