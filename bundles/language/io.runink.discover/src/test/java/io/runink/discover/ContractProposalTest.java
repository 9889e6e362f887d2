package io.runink.discover;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.DataType;
import io.runink.api.contract.DataType.Kind;
import io.runink.api.contract.Field;
import io.runink.api.discover.ColumnProfile;
import io.runink.api.discover.ColumnProfile.Form;
import io.runink.api.discover.ColumnProfile.Frequent;
import io.runink.api.discover.DeclaredColumn;
import io.runink.api.discover.Discovery.Dataset;
import io.runink.api.discover.Discovery.Proposal;
import io.runink.api.discover.Findings;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class ContractProposalTest {

    private static final long ROWS = 1000;

    private static ColumnProfile column(String name, Map<Form, Long> forms, Frequent... frequent) {
        TreeMap<String, Long> counts = new TreeMap<>();
        forms.forEach((form, count) -> counts.put(form.text(), count));
        long present = forms.values().stream().mapToLong(it -> it).sum();
        return new ColumnProfile(
                name,
                ROWS,
                present,
                present,
                "1",
                "9",
                5,
                4,
                2,
                counts,
                List.of(frequent),
                List.of());
    }

    private static Proposal propose(ColumnProfile... columns) {
        return new DiscoveryComponent()
                .propose(new Dataset("my-sales 2026", Map.of(), ROWS, true, List.of(columns)));
    }

    @Test
    void namesAndTypesFollowTheData() {
        Proposal proposal =
                propose(
                        column("Order ID", Map.of(Form.PADDED, ROWS)),
                        column("Amount (EUR)", Map.of(Form.DECIMAL, 900L, Form.WHOLE, 100L)),
                        column("class", Map.of(Form.TRUTH, 10L)),
                        column("2019 \"total\"", Map.of(Form.SCIENTIFIC, ROWS)),
                        column("e-mail", Map.of(Form.EMAIL, 990L, Form.TEXT, 10L)));
        assertThat(proposal.record()).isEqualTo("MySales2026");
        assertThat(proposal.java())
                .contains("@Contract(id = \"my-sales-2026\", version = \"1.0.0\")")
                .contains("@Required @Unique String orderId,")
                .contains(
                        "@Name(\"Amount (EUR)\") @Required @Decimal(precision = 18, scale = 2)"
                                + " BigDecimal amountEur,")
                .contains("@Name(\"class\") Boolean classValue,")
                .contains("@Name(\"2019 \\\"total\\\"\") @Required Double column2019Total,")
                .contains("@Required @Pii String eMail) {}");
        assertThat(proposal.personal()).containsExactly("e-mail");
        assertThat(proposal.options()).isEmpty();
    }

    @Test
    void whatStandsForNothingIsSaid() {
        Proposal proposal =
                propose(
                        column(
                                "n",
                                Map.of(Form.WHOLE, 990L, Form.TEXT, 10L),
                                new Frequent("N/A", "text", 10)));
        assertThat(proposal.java())
                .contains("@Missing({\"N/A\"}) @Decimal(")
                .doesNotContain("@Required");
        Proposal odd =
                propose(
                        column(
                                "n",
                                Map.of(Form.WHOLE, 990L, Form.TEXT, 10L),
                                new Frequent("many", "text", 10)));
        assertThat(odd.java()).contains("String n");
        assertThat(odd.doubts()).singleElement().asString().contains("10 of 1000", "'many'");
    }

    @Test
    void oneAnswerForAllColumnsOfASource() {
        Proposal european =
                propose(
                        column("a", Map.of(Form.DECIMAL_COMMA, ROWS)),
                        column("d", Map.of(Form.DAY_FIRST, 600L, Form.DAY_OR_MONTH, 400L)),
                        column("t", Map.of(Form.LOCAL_INSTANT, ROWS)));
        assertThat(european.options())
                .containsEntry("decimal", List.of(","))
                .containsEntry("dates", List.of("d/M/yyyy"))
                .containsEntry("zone", List.of("UTC"));
        assertThat(european.java()).contains("BigDecimal a,", "LocalDate d,", "Instant t)");
        Proposal either = propose(column("d", Map.of(Form.DAY_OR_MONTH, ROWS)));
        assertThat(either.java()).contains("String d");
        assertThat(either.doubts())
                .singleElement()
                .asString()
                .contains("day and month are ambiguous");
    }

    @Test
    void declaredTypesAreRetainedUnlessAValueWouldBeLost() {
        Field zip =
                new Field(
                        "zip",
                        "zip",
                        DataType.decimal(5, 0),
                        false,
                        null,
                        null,
                        List.of(),
                        List.of(),
                        null,
                        "ZIP/PLZ",
                        null);
        Map<String, DataType> types = new TreeMap<>();
        types.put("a", DataType.of(Kind.FLOAT64));
        types.put("b", DataType.map(DataType.list(DataType.decimal(12, 2))));
        types.put("c", DataType.list(DataType.struct(List.of(zip))));
        types.put("fine", DataType.of(Kind.TIMESTAMP));
        types.put("local", DataType.of(Kind.TIMESTAMP));
        List<DeclaredColumn> declared =
                types.entrySet().stream()
                        .map(it ->
                                new DeclaredColumn(
                                        it.getKey(), it.getValue(), it.getKey().equals("local")))
                        .toList();
        List<ColumnProfile> columns =
                types.keySet().stream()
                        .map(it ->
                                column(
                                        it,
                                        Map.of(
                                                it.equals("fine") ? Form.NANOSECONDS : Form.WHOLE,
                                                1L)))
                        .toList();

        Proposal proposal =
                new DiscoveryComponent()
                        .propose(
                                new Dataset(
                                        "d",
                                        Map.of(),
                                        ROWS,
                                        true,
                                        columns,
                                        new Findings(declared, List.of(), List.of()),
                                        List.of()));

        assertThat(proposal.java())
                .contains(
                        "Double a,",
                        "@Decimal(precision = 12, scale = 2)"
                                + " java.util.Map<String, List<BigDecimal>> b,",
                        "@Name(\"ZIP/PLZ\") @Decimal(precision = 5, scale = 0) BigDecimal zipPlz)",
                        "List<C> c,",
                        "String fine,",
                        "Instant local)");
        assertThat(proposal.options()).containsOnlyKeys("zone");
        assertThat(proposal.doubts())
                .hasSize(3)
                .anyMatch(it -> it.contains("'ZIP/PLZ' is written as 'zip_plz'"))
                .first()
                .asString()
                .contains("'fine'", "nanoseconds");
    }

    @Test
    void localTimestampsThatRemainStringsNeedNoZone() {
        DataType time = DataType.of(Kind.TIMESTAMP);
        ColumnProfile element = column(ColumnProfile.ELEMENT, Map.of(Form.NANOSECONDS, 1L));
        List<ColumnProfile> columns =
                List.of(
                        column("at", Map.of(Form.NANOSECONDS, 1L)),
                        new ColumnProfile(
                                "times",
                                ROWS,
                                1,
                                1,
                                "1",
                                "9",
                                5,
                                4,
                                2,
                                new TreeMap<>(),
                                List.of(),
                                List.of(element)));
        List<DeclaredColumn> declared =
                List.of(
                        new DeclaredColumn("at", time, true),
                        new DeclaredColumn("times", DataType.list(time), true));
        Findings findings = new Findings(declared, List.of(), List.of());

        Proposal proposal =
                new DiscoveryComponent()
                        .propose(
                                new Dataset(
                                        "d", Map.of(), ROWS, true, columns, findings, List.of()));

        assertThat(proposal.java()).contains("String at,", "List<String> times)");
        assertThat(proposal.options()).isEmpty();
        assertThat(proposal.doubts()).noneMatch(it -> it.contains("UTC"));
    }

    @Test
    void aSampleYieldsNeitherKeysNorDoubles() {
        List<ColumnProfile> columns =
                List.of(
                        column("id", Map.of(Form.WHOLE, ROWS)),
                        column("x", Map.of(Form.SCIENTIFIC, ROWS)));

        Proposal proposal =
                new DiscoveryComponent().propose(new Dataset("d", Map.of(), ROWS, false, columns));

        assertThat(proposal.java()).doesNotContain("@Unique", "@Required", "Double");
        assertThat(proposal.doubts()).singleElement().asString().contains("first 1,000 rows");
    }

    @Test
    void aNameThatComesTwiceIsLeftOutAndSaid() {
        Proposal proposal =
                propose(
                        column("a", Map.of(Form.WHOLE, ROWS)),
                        column("x", Map.of(Form.WHOLE, ROWS)),
                        column("x", Map.of(Form.WHOLE, ROWS)));
        assertThat(proposal.java()).doesNotContain(" x");
        assertThat(proposal.doubts()).singleElement().asString().contains("'x' appears 2 times");
    }

    @Test
    void textOfTheDataCannotBecomeCode() {
        Proposal proposal =
                propose(
                        column("a\n\"); evil(\"\\u0022", Map.of(Form.TEXT, 5L)),
                        column("b", Map.of(Form.TEXT, ROWS)));
        assertThat(proposal.java())
                .contains("@Name(\"a\\012\\\"); evil(\\\"\\\\u0022\")")
                .doesNotContain("\n\")");
    }

    private static ColumnProfile object(String name, long present, ColumnProfile... members) {
        TreeMap<String, Long> forms = new TreeMap<>(Map.of(Form.OBJECT.text(), present));
        return new ColumnProfile(
                name, ROWS, present, -1, "", "", 0, 0, 0, forms, List.of(), List.of(members));
    }

    @Test
    void objectsWithCodesOrVaryingKeysAreMaps() {
        Map<Form, Long> numbers = Map.of(Form.DECIMAL, ROWS);
        ColumnProfile symbol = column("symbol", Map.of(Form.TEXT, 9L));
        ColumnProfile[] rare =
                List.of("nld", "eng", "deu", "fra", "new").stream()
                        .map(it -> object(it, 9, symbol))
                        .toArray(ColumnProfile[]::new);
        Proposal proposal =
                propose(
                        object("rates", ROWS, column("EUR", numbers), column("TRY", numbers)),
                        object("names", ROWS, rare),
                        object("point", ROWS, column("x", numbers), column("y", numbers)));
        assertThat(proposal.java())
                .contains("scale = 2) java.util.Map<String, BigDecimal> rates,")
                .contains("java.util.Map<String, Names> names,", "String symbol)", "Point point)");
        assertThat(proposal.doubts()).isEmpty();
    }

    @Test
    void commentsQuoteNoValuesOfPersonalColumns() {
        Map<Form, Long> numbers = Map.of(Form.WHOLE, ROWS);
        assertThat(propose(column("amount", numbers)).java()).contains("// from");
        assertThat(
                        propose(
                                        column("phone", numbers),
                                        object("address", ROWS, column("floor", numbers)))
                                .java())
                .doesNotContain("// from");
    }

    @Test
    void aPersonalMemberMakesTheWholeColumnPersonal() {
        ColumnProfile sender = object("sender", ROWS, column("to", Map.of(Form.EMAIL, ROWS)));
        Proposal proposal =
                propose(
                        object("payload", ROWS, column("age", Map.of(Form.WHOLE, ROWS)), sender),
                        object("item", ROWS, column("color", Map.of(Form.TEXT, ROWS))));
        assertThat(proposal.personal()).containsExactly("payload");
        assertThat(proposal.java()).contains("@Pii Payload payload").doesNotContain("// from");
    }

    @Test
    void membersOfDifferentTypesAreRenamedWithoutAKeywordSuffix() {
        Proposal proposal =
                propose(
                        object(
                                "flags",
                                ROWS,
                                column("TRY", Map.of(Form.TRUTH, ROWS)),
                                column("NEW", Map.of(Form.TEXT, ROWS))));
        assertThat(proposal.java()).contains("@Name(\"try\") Boolean tryValue,", "Flags flags)");
        assertThat(proposal.doubts())
                .singleElement()
                .asString()
                .contains("'TRY' is written as 'try'");
    }
}
