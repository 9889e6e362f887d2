package io.runink.relational.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.contract.DataType;
import io.runink.api.contract.DataType.Kind;
import io.runink.relational.SinkOptions.Mode;
import io.runink.relational.table.SchemaPlan.Existing;
import io.runink.relational.table.SchemaPlan.Fit;
import io.runink.relational.table.TableOptions.SchemaPolicy;
import io.runink.relational.task.ScriptError;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class TableRulesTest {

    private static List<Equality> where(String text) {
        return Equality.parse(text, ScriptError.INVALID);
    }

    @Test
    void whereIsParsedIntoColumnsAndValues() {
        assertThat(where("a='x'' AND b = ''y' and \"c d\" = -1.5 AND e = true "))
                .containsExactly(
                        new Equality("a", "x' AND b = 'y"),
                        new Equality("c d", "-1.5"),
                        new Equality("e", "true"));
    }

    @Test
    void whereAcceptsNothingButEqualities() {
        for (String text :
                List.of(
                        "",
                        "a = b",
                        "a > 1",
                        "a = 1 OR b = 2",
                        "a = 1 AND",
                        "a = 'x",
                        "a = 1; SELECT 1",
                        "a = 2026-01-31",
                        "a = null")) {
            assertThatThrownBy(() -> where(text)).as(text).hasMessageContaining("is invalid");
        }
    }

    @Test
    void theDefaultLimitAllowsAFewDeletionsButNeverEmptiesATable() {
        assertThat(DeletionLimit.DEFAULT.exceeded(100, 1000)).isFalse();
        assertThat(DeletionLimit.DEFAULT.exceeded(101, 1000)).isTrue();
        assertThat(DeletionLimit.DEFAULT.exceeded(10, 20)).isFalse();
        assertThat(DeletionLimit.DEFAULT.exceeded(1, 1)).isTrue();
        assertThat(new DeletionLimit(0, 0).exceeded(1, 1000)).isTrue();
        assertThat(new DeletionLimit(100, 0).exceeded(5, 5)).isFalse();
    }

    @Test
    void aTypeIsWiderOnlyIfItLosesNoDigits() {
        Map<String, Boolean> cases =
                Map.of(
                        "int32 int64", true,
                        "int64 int32", false,
                        "int32 decimal(12,2)", true,
                        "int32 decimal(11,2)", false,
                        "decimal(9,2) decimal(10,3)", true,
                        "decimal(9,2) decimal(9,3)", false,
                        "decimal(9,3) decimal(12,2)", false,
                        "int64 float64", false);
        cases.forEach((pair, wider) -> {
            String[] types = pair.split(" ", -1);
            assertThat(SchemaPlan.widens(DataType.parse(types[0]), DataType.parse(types[1])))
                    .as(pair)
                    .isEqualTo(wider);
        });
    }

    private static SchemaPlan plan(SchemaPolicy policy, String... existing) {
        TableOptions options =
                new TableOptions(
                        Mode.MERGE,
                        policy,
                        List.of(),
                        Optional.empty(),
                        List.of(),
                        Optional.empty(),
                        DeletionLimit.DEFAULT,
                        List.of());
        TableColumn id = new TableColumn("id", DataType.of(Kind.INT64), true, List.of("old_id"));
        return SchemaPlan.of(
                new TableShape(List.of(id), List.of("id"), options),
                Stream.of(existing).map(it -> new Existing(it, true, false)).toList(),
                List.of(List.of(existing[0])),
                (_, _) -> Fit.FITS);
    }

    @Test
    void aRenamedKeyIsTheSameKey() {
        SchemaPlan plan = plan(SchemaPolicy.EVOLVE, "oldId");

        assertThat(plan.changes()).containsExactly(new SchemaPlan.Rename("oldId", "id"));
        assertThat(plan.conflicts()).isEmpty();
        assertThat(plan(SchemaPolicy.CREATE, "oldId").changes()).isEmpty();
        assertThat(plan(SchemaPolicy.CREATE, "oldId").problem()).isEqualTo("'oldId' is now 'id'");
    }

    @Test
    void aColumnIsNotRenamedOverAnother() {
        assertThat(plan(SchemaPolicy.EVOLVE, "id", "old_id").changes())
                .containsExactly(new SchemaPlan.Relax("old_id"));
    }
}
