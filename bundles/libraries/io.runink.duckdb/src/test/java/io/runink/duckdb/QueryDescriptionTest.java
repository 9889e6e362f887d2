package io.runink.duckdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.tck.StepSuite;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class QueryDescriptionTest {

    private static QueryDescription describe(String sql) {
        return QueryDescription.of(
                sql,
                QueryDescription.tables(
                        List.of("orders"),
                        List.of(StepSuite.contract("id int32", "amount decimal(9,2)").fields())));
    }

    @Test
    void aValidQueryHasColumnsAndASyntaxTree() {
        QueryDescription description =
                describe("SELECT sum(id) AS n, sum(amount) AS total, ['it''s'] AS l FROM orders");

        assertThat(description.error()).isNull();
        assertThat(description.columns().stream().map(it -> it.name() + " " + it.type()))
                .containsExactly("n int64", "total decimal(38,2)", "l null");
        assertThat(description.syntaxTree()).contains("\"table_name\":\"orders\"", "it's");
        assertThat(description.plan()).contains("LOGICAL_AGGREGATE");
    }

    @Test
    void anErrorHasItsLine() {
        QueryDescription.Failure unknown =
                Objects.requireNonNull(describe("\n-- a\nSELECT id,\n total\nFROM input").error());
        QueryDescription.Failure syntax =
                Objects.requireNonNull(describe("SELECT id\nFROM FROM input1").error());

        assertThat(unknown.line()).isEqualTo(4);
        assertThat(unknown.column()).isEqualTo(2);
        assertThat(unknown.message()).contains("\"total\" not found");
        assertThat(syntax.line()).isEqualTo(2);
    }
}
