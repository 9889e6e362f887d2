package io.runink.servicekit.dataset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.contract.DataType;
import io.runink.api.discover.DeclaredColumn;
import io.runink.service.preview.DatasetPreview.ExternalDataset;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TableSelectionTest {

    private static final List<ExternalDataset> ALL =
            List.of(
                    dataset("public.orders", "table"),
                    dataset("public.open_orders", "view"),
                    dataset("public.tmp_orders", "table"),
                    dataset("public.{day}", "table"),
                    dataset("\"a.b\".items", "table"));

    private static ExternalDataset dataset(String name, String kind) {
        return new ExternalDataset(
                name, kind, -1, -1, List.of(), List.of("created_at", "last_update"), "");
    }

    private static DeclaredColumn column(
            String name, String type, boolean required, boolean unique) {
        return new DeclaredColumn(
                name, DataType.parse(type), "", false, required, 0, unique, 0, List.of(), "");
    }

    @Test
    void allTablesAreSelectedAndTheRestIsReported() {
        TableSelection selection = TableSelection.of(ALL, List.of(), List.of("tmp_*"));

        assertThat(selection.tables())
                .extracting(ExternalDataset::name)
                .containsExactly("public.orders", "\"a.b\".items");
        assertThat(selection.skipped())
                .containsExactly(
                        "public.open_orders (view)", "public.{day} (name not valid in a URI)");
    }

    @Test
    void aViewIsSelectedOnlyByItsName() {
        assertThat(TableSelection.of(ALL, List.of("*orders"), List.of()).tables()).hasSize(2);
        assertThat(TableSelection.of(ALL, List.of("open_orders", "items"), List.of()).tables())
                .extracting(ExternalDataset::name)
                .containsExactly("public.open_orders", "\"a.b\".items");
    }

    @Test
    void aPatternThatMatchesNothingIsAnError() {
        assertThatThrownBy(() -> TableSelection.of(ALL, List.of(), List.of("secrts")))
                .hasMessageContaining("'secrts' matches no table");
        assertThatThrownBy(() -> TableSelection.of(ALL, List.of(), List.of("*")))
                .hasMessageContaining("no table to replicate");
    }

    @Test
    void aUniqueColumnIsAKeyOnlyIfItIsRequired() {
        List<DeclaredColumn> columns =
                List.of(column("a", "int32", false, true), column("b", "int32", true, true));

        assertThat(TableSelection.keyed(ALL.getFirst(), columns))
                .extracting(DeclaredColumn::keyPosition)
                .containsExactly(0, 1);
    }

    @Test
    void aCursorIsARequiredChangeTime() {
        DeclaredColumn created = column("created_at", "timestamp", true, false);
        DeclaredColumn updated = column("last_update", "timestamp", true, false);

        assertThat(TableSelection.cursor(ALL.getFirst(), List.of(created))).isEmpty();
        DeclaredColumn nullable = column("last_update", "timestamp", false, false);
        assertThat(TableSelection.cursor(ALL.getFirst(), List.of(nullable))).isEmpty();
        assertThat(TableSelection.cursor(ALL.getFirst(), List.of(created, updated)))
                .isEqualTo("last_update");
    }
}
