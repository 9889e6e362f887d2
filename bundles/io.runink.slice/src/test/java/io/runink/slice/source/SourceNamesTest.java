package io.runink.slice.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.contract.Rule;
import io.runink.api.contract.RuleClass;
import io.runink.api.error.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class SourceNamesTest {

    private final List<Problem> warnings = new ArrayList<>();

    private static Field field(String name, @Nullable String sourceName) {
        DataType text = DataType.parse("string");
        return new Field(
                name, name, text, false, null, null, List.of(), List.of(), null, sourceName);
    }

    /** Order requires its id. */
    private SourceNames names(boolean confidential) {
        Rule required =
                new Rule(
                        "order_id.required",
                        "required",
                        "required",
                        RuleClass.RECORD,
                        List.of("order_id"),
                        new TreeMap<>());
        Contract contract =
                new Contract(
                        "Order",
                        "order",
                        "1.0.0",
                        "",
                        "Order",
                        List.of(field("order_id", null), field("total", "Amount (EUR)")),
                        List.of(required),
                        null,
                        null,
                        null);
        return new SourceNames("orders", contract, confidential, warnings::add);
    }

    @Test
    void aNameIsFoundWhereOnlyOneFits() {
        assertThat(names(false).header(List.of("amount (eur)", "x", "Order ID")))
                .containsExactly(1, -1, 0);
        assertThat(warnings).singleElement().asString().contains("RNK-SOURCE-003", "'x'");
        assertThat(names(false).header(List.of("order_id", "Order-ID", "total")))
                .containsExactly(0, -1, 1);
    }

    @Test
    void aBlankBehindEachSeparatorIsWarnedOfOnce() {
        SourceNames names = names(false);
        names.header(List.of(" order_id", "total"));
        assertThat(warnings).isEmpty();

        names.header(List.of("order_id", " total"));
        names.header(List.of("order_id", " total"));

        assertThat(warnings).singleElement().asString().contains("RNK-SOURCE-005", "blanks=");
    }

    @Test
    void aNameThatCouldBeTwoColumnsEndsTheRun() {
        assertThatThrownBy(() -> names(false).header(List.of("OrderID", "ORDER ID")))
                .hasMessageStartingWith("RNK-SOURCE-002");
        // Of columns that nobody wants, none is meant.
        assertThat(names(false).header(List.of("order_id", "note", "note", "total")))
                .containsExactly(0, -1, -1, 1);
    }

    @Test
    void aHeaderThatCannotBeTheContractsEndsTheRun() {
        assertThatThrownBy(() -> names(false).header(List.of("total")))
                .hasMessageStartingWith("RNK-SOURCE-001")
                .hasMessageContaining("no column 'order_id', which contract 'Order' requires");
        assertThatThrownBy(() -> names(false).header(List.of("a", "b")))
                .hasMessageContaining("it has 'a', 'b', expected 'order_id', 'Amount (EUR)'");
        // What stands there may be a row.
        assertThatThrownBy(() -> names(true).header(List.of("ann@example.com", "b")))
                .hasMessageContaining("it has 2 others")
                .hasMessageNotContaining("ann@example.com");
    }

    @Test
    void namesOfRowsAreJudgedAtTheEnd() {
        SourceNames names = names(false);
        assertThat(names.find("orderId")).isZero();
        assertThat(names.find("colour")).isEqualTo(-1);
        assertThat(names.undeclared()).isTrue();
        names.end();
        assertThat(warnings)
                .singleElement()
                .asString()
                .contains("lacks 'Amount (EUR)'", "has 'colour'");

        SourceNames without = names(false);
        without.find("Amount (EUR)");
        assertThatThrownBy(without::end).hasMessageStartingWith("RNK-SOURCE-001");
        // A dataset without rows has no names, and none is missing.
        names(false).end();
    }
}
