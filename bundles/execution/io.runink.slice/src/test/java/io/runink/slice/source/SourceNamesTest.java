package io.runink.slice.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.contract.Rule;
import io.runink.api.contract.RuleClass;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.error.Problem;
import io.runink.spi.connector.SourceColumns;
import io.runink.spi.connector.SourceColumns.Part;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
    private static Contract order() {
        Rule required =
                new Rule(
                        "order_id.required",
                        "required",
                        "required",
                        RuleClass.RECORD,
                        List.of("order_id"),
                        new TreeMap<>());
        return new Contract(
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
    }

    private SourceNames names(boolean confidential) {
        return new SourceNames(
                "orders", order(), confidential, OverwrittenColumns.NONE, warnings::add);
    }

    @Test
    void confidentialSourcesOnlyCountUnreadSheetsAndMembers() {
        SourceColumns names = names(true).shared();
        names.unread(Part.SHEETS, List.of("Ada", "Bob"), "select one");
        names.unread(Part.MEMBERS, List.of("Ada"), "select one");
        names.unread(Part.MEMBERS, List.of(), "select one");
        names.unread(Part.ROWS, List.of("1-3"), "select one");
        names(false).unread(Part.SHEETS, List.of("Notes"), "select one");

        assertThat(warnings)
                .extracting(Problem::message)
                .containsExactly(
                        "source 'orders' has sheets that are not read (2)",
                        "source 'orders' has members that are not read (1)",
                        "source 'orders' has rows that are not read, numbered 1-3",
                        "source 'orders' has sheets that are not read: 'Notes'");
    }

    @Test
    void missingMembersAreReportedOncePerSource() {
        SourceColumns names = names(false).shared();
        names.missingMembers(List.of());
        names.missingMembers(List.of("address.zip"));
        names.missingMembers(List.of("address.zip"));

        assertThat(warnings)
                .extracting(Problem::message)
                .containsExactly("source 'orders' lacks 'address.zip', which will be null");
    }

    /** A source whose rows reach a sink with the given mode. Another source feeds an upsert. */
    private SourceNames feeding(String mode, String... optional) {
        Node.Source source =
                new Node.Source(
                        "orders",
                        "csv://o.csv",
                        "Order",
                        true,
                        new TreeMap<>(Map.of("optional-columns", List.of(optional))));
        Dag dag =
                new Dag(
                        Dag.FORMAT,
                        "s",
                        "h",
                        new TreeMap<>(),
                        List.of(),
                        List.of(
                                source,
                                new Node.Source("other", "csv://x.csv", "Order", true),
                                new Node.Step(
                                        "check", new Node.Work.Validate(), "Order", "Order", true),
                                sink("unrelated", "upsert"),
                                sink("table", mode)),
                        List.of(
                                new Edge("check", "table", Edge.Kind.ROWS, "Order"),
                                new Edge("orders", "check", Edge.Kind.ROWS, "Order"),
                                new Edge("other", "unrelated", Edge.Kind.ROWS, "Order")),
                        List.of(),
                        new TreeMap<>());
        return new SourceNames(
                "orders",
                order(),
                false,
                OverwrittenColumns.of(dag, source, order()),
                warnings::add);
    }

    private static Node.Sink sink(String name, String mode) {
        return new Node.Sink(
                name,
                "postgres://db/shop/" + name,
                "Order",
                new TreeMap<>(Map.of("mode", List.of(mode))));
    }

    @Test
    void aMissingColumnFailsTheRunIfItWouldOverwriteStoredValues() {
        for (String mode : List.of("upsert", "replace")) {
            assertThatThrownBy(() -> feeding(mode).header(List.of("order_id")))
                    .hasMessageContainingAll("RNK-SOURCE-006", "'Amount (EUR)'", "sink 'table'");
        }
    }

    @Test
    void aMissingColumnIsAWarningIfRowsAreAppendedOrItIsDeclaredOptional() {
        feeding("append").header(List.of("order_id"));
        feeding("upsert", "total").header(List.of("order_id"));
        feeding("upsert", "Amount (EUR)").header(List.of("order_id"));

        assertThat(warnings).hasSize(3).allMatch(it -> it.text().startsWith("RNK-SOURCE-003"));
    }

    @Test
    void anOmittedJsonMemberIsNullUnlessAnUnknownNameMayHaveReplacedIt() {
        SourceNames sparse = feeding("upsert");
        sparse.find("order_id");
        sparse.end();
        SourceNames renamed = feeding("upsert");
        renamed.find("order_id");
        renamed.find("sum");

        assertThat(warnings).singleElement().asString().contains("RNK-SOURCE-003");
        assertThatThrownBy(renamed::end).hasMessageContaining("RNK-SOURCE-006");
    }

    @Test
    void aColumnThatAnotherFileHasIsNotReportedAsAbsent() {
        List<String> few = List.of("order_id");
        List<String> all = List.of("order_id", "total");
        readFiles(List.of(), List.of(few, all, few));
        readFiles(List.of(), List.of(few, few));
        readFiles(List.of("total"), List.of(all, few));

        assertThat(warnings)
                .extracting(Problem::message)
                .containsExactly(
                        "source 'orders' has 'Amount (EUR)' only in some files; the rows of others"
                                + " have null",
                        "source 'orders' lacks 'Amount (EUR)', which will be null");
    }

    private void readFiles(List<String> optional, List<List<String>> headers) {
        SourceNames names = names(false);
        names.ofSeveralFiles(optional);
        headers.forEach(names::header);
        names.end();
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
        // Columns that are not requested are never matched.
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
        // The header line may actually be a data row.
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
        // An empty dataset has no column names, so none is reported as missing.
        names(false).end();
    }
}
