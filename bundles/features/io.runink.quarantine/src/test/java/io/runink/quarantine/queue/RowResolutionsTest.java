package io.runink.quarantine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RowResolutionsTest {

    private static final RowResolutions NONE = new RowResolutions(List.of());

    @Test
    void consecutiveRowsAreStoredAsRanges() {
        RowSet rows = RowSet.of(new TreeSet<>(List.of(1L, 2L, 3L, 7L, 9L, 10L)));

        assertThat(rows.text()).isEqualTo("1-3,7,9-10");
        assertThat(RowSet.parse(rows.text())).isEqualTo(rows);
        for (long row = 0; row < 12; row++) {
            assertThat(rows.has(row, Set.of()))
                    .as("row %d", row)
                    .isEqualTo(List.of(1L, 2L, 3L, 7L, 9L, 10L).contains(row));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0", "3-1", "1,1", "1-5,3", "a", "1,", "1;2"})
    void malformedRowNumbersAreRejected(String text) {
        assertThatThrownBy(() -> RowSet.parse(text)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void theFirstResolutionOfARowApplies() {
        RowResolutions settled =
                NONE.discarded(new RowSet.OfRule("id.unique"), "known\ttwice\n")
                        .replayed(new RowSet.All());

        RowResolutions read = RowResolutions.parse(settled.text(), _ -> false);

        assertThat(read).isEqualTo(settled);
        assertThat(read.of(4, Set.of("id.unique")).orElseThrow().reason())
                .isEqualTo("known\\ttwice\\n");
        assertThat(read.of(4, Set.of("price.required")).orElseThrow().run()).isNotEmpty();
        assertThat(NONE.of(4, Set.of())).isEmpty();
    }

    @Test
    void theRowsOfAnAbandonedReplayAreOpenAgain() {
        String text = "1-2\trun-a\t\nall\trun-b\t";

        RowResolutions settled = RowResolutions.parse(text, "run-b"::equals);

        assertThat(settled.of(1, Set.of()).orElseThrow().run()).isEqualTo("run-a");
        assertThat(settled.of(3, Set.of())).isEmpty();
    }
}
