package io.runink.provenance.row;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.servicekit.testing.Samples;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SearchColumnTest {

    @Test
    void withoutInputFilesNoColumnIsSuggested() {
        assertThatThrownBy(() -> SearchColumn.of(Samples.dag("shop"), List.of(), "id=1"))
                .hasMessageContainingAll("RNK-WHY-006", "has no input files", "query the source");
    }
}
