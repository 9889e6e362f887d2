package io.runink.discover;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.DataType;
import io.runink.api.contract.DataType.Kind;
import io.runink.api.discover.ColumnProfile;
import io.runink.api.discover.ColumnProfile.Frequent;
import io.runink.api.discover.DeclaredColumn;
import io.runink.api.discover.Discovery.Proposal;
import io.runink.api.discover.Discovery.Protection;
import io.runink.api.discover.Discovery.Schema;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SchemaProposalTest {

    private static final DataType TEXT = DataType.of(Kind.STRING);

    private static DeclaredColumn column(String name, DataType type) {
        return new DeclaredColumn(name, type, "", false, false, 0, false, 0, List.of(), "");
    }

    private static DeclaredColumn key(String name, int position) {
        DataType type = DataType.of(Kind.INT64);
        return new DeclaredColumn(name, type, "", false, true, position, false, 0, List.of(), "");
    }

    private static Proposal propose(DeclaredColumn... columns) {
        return new DiscoveryComponent()
                .propose(new Schema("public.order lines", Map.of(), List.of(columns)));
    }

    private static ColumnProfile sample(String name, String... values) {
        List<Frequent> frequent = Stream.of(values).map(it -> new Frequent(it, "text", 1)).toList();
        int rows = values.length;
        return new ColumnProfile(
                name, rows, rows, rows, "", "", 0, 0, 0, new TreeMap<>(), frequent, List.of());
    }

    @ParameterizedTest
    @CsvSource({
        "+41 44 668 18 00, true",
        "(171) 555-2222, true",
        "078-05-1120, true",
        "CH93 0076 2011 6238 5295 7, true",
        "CH94 0076 2011 6238 5295 7, false",
        "4111 1111 1111 1111, true",
        "2026-01-31, false",
        "+1234.5678, false",
        "4711000123, false",
        "1.2.3.4, false"
    })
    void personalColumnsAreRecognizedByTheirValues(String value, boolean personal) {
        Schema schema = new Schema("t", Map.of(), List.of(column("remark", TEXT)));
        Protection samples = new Protection("", List.of(sample("remark", value)));

        assertThat(new DiscoveryComponent().propose(schema, samples).personal())
                .hasSize(personal ? 1 : 0);
    }

    @Test
    void masksRetainKeysAndOmitTheRulesThatMaskedValuesViolate() {
        DataType number = DataType.of(Kind.INT64);
        List<DeclaredColumn> columns =
                List.of(
                        key("ssn", 1),
                        new DeclaredColumn(
                                "email", TEXT, "", false, false, 0, true, 20, List.of(), ""),
                        new DeclaredColumn(
                                "phone", number, "", false, true, 0, false, 0, List.of(), ""),
                        column("birth_date", DataType.of(Kind.DATE)));

        assertThat(
                        new DiscoveryComponent()
                                .propose(
                                        new Schema("t", Map.of(), columns),
                                        new Protection("k", List.of()))
                                .java())
                .contains(
                        "  @PrimaryKey @Pii Long ssn,",
                        "  @Unique @Pii @Mask(value = Masking.PSEUDONYM, key = \"k\") String email,",
                        "  @Pii @Mask(Masking.NULL) Long phone,",
                        "  @Pii @Mask(value = Masking.GENERALIZE, to = \"year\") LocalDate birthDate");
    }

    @Test
    void aLinkedColumnIsMaskedUnlessItsJoinForbidsThat() {
        List<DeclaredColumn> columns =
                List.of(
                        new DeclaredColumn(
                                "author", TEXT, "", false, false, 0, false, 20, List.of(), ""),
                        column("payer", DataType.of(Kind.INT64)));
        Protection linked =
                new Protection("k", List.of(), Set.of("author", "payer"), Set.of("payer"));

        Proposal proposal =
                new DiscoveryComponent().propose(new Schema("t", Map.of(), columns), linked);

        assertThat(proposal.java())
                .contains(
                        "  @Pii @Mask(value = Masking.PSEUDONYM, key = \"k\") String author,",
                        "  @Pii Long payer");
        assertThat(proposal.doubts())
                .singleElement()
                .asString()
                .startsWith("Column 'payer' is personal, but is not masked");
    }

    @Test
    void whatIsDeclaredBecomesRules() {
        Proposal proposal =
                propose(
                        key("order_id", 1),
                        new DeclaredColumn(
                                "state",
                                TEXT,
                                "order_state",
                                false,
                                true,
                                0,
                                false,
                                0,
                                List.of("new", "paid \"in full\""),
                                ""),
                        new DeclaredColumn(
                                "e_mail", TEXT, "text", false, false, 0, true, 80, List.of(), ""),
                        column("total", DataType.decimal(12, 2)),
                        column("pieces", DataType.of(Kind.INT32)),
                        column("scan", DataType.of(Kind.BYTES)));
        assertThat(proposal.record()).isEqualTo("PublicOrderLines");
        assertThat(proposal.java())
                .contains(
                        "record PublicOrderLines(\n        @PrimaryKey Long orderId,\n",
                        "@Required @OneOf({\"new\", \"paid \\\"in full\\\"\"}) String state,\n",
                        "@Unique @Pii @Length(max = 80) String eMail,\n",
                        "@Decimal(precision = 12, scale = 2) BigDecimal total,\n",
                        "        Integer pieces,\n        byte[] scan) {}\n")
                .doesNotContain("Declared as");
        assertThat(proposal.personal()).containsExactly("e_mail");
        assertThat(proposal.doubts()).isEmpty();
    }

    @Test
    void aKeyOfSeveralColumnsNamesThemAsTheContractDoes() {
        assertThat(propose(key("Line No", 2), key("a_1", 1), column("class", TEXT)).java())
                .contains(
                        "@PrimaryKey({\"a_1\", \"line_no\"})\nrecord ",
                        "        Long lineNo,\n",
                        "        @Name(\"a_1\") Long a1,\n",
                        "        @Name(\"class\") String classValue)");
    }

    private static DeclaredColumn notNull(String name, String nativeType, int position) {
        return new DeclaredColumn(
                name, TEXT, nativeType, false, true, position, false, 0, List.of(), "");
    }

    @Test
    void notNullAllowsBlankStrings() {
        assertThat(
                        propose(
                                        notNull("code", "text", 1),
                                        notNull("words", "tsvector", 0),
                                        notNull("ref", "uuid", 0))
                                .java())
                .contains(
                        "@Required(blank = true) @PrimaryKey String code",
                        "@Required(blank = true) String words",
                        "@Required String ref");
    }

    @Test
    void personalColumnsDependOnTheTable() {
        List<DeclaredColumn> columns =
                List.of(
                        column("name", TEXT),
                        column("address_id", DataType.of(Kind.INT32)),
                        column("address2", TEXT),
                        column("password", TEXT),
                        column("email_verified", DataType.of(Kind.BOOLEAN)));
        assertThat(
                        new DiscoveryComponent()
                                .propose(new Schema("shop staff", Map.of(), columns))
                                .personal())
                .containsExactly("name", "address2", "password");
        assertThat(
                        new DiscoveryComponent()
                                .propose(new Schema("shop store", Map.of(), columns))
                                .personal())
                .containsExactly("address2", "password");
    }

    @Test
    void aReplicaKeepsExactNames() {
        List<DeclaredColumn> columns = List.of(column("userId", TEXT), column("user_id", TEXT));
        assertThat(
                        new DiscoveryComponent()
                                .propose(new Schema("t", Map.of(), columns, true))
                                .java())
                .contains(
                        "@Label(name = \"schema-owner\", value = \"source\")",
                        "@Name(\"userId\") String userId2,\n        String userId)");
    }

    @Test
    void timesWithoutAZoneNeedOne() {
        DeclaredColumn time =
                new DeclaredColumn(
                        "at",
                        DataType.of(Kind.TIMESTAMP),
                        "timestamp",
                        true,
                        false,
                        0,
                        false,
                        0,
                        List.of(),
                        "");
        Proposal proposal = propose(time);
        assertThat(proposal.options()).containsEntry("zone", List.of("UTC"));
        assertThat(proposal.doubts()).singleElement().asString().contains("read as UTC");
        Schema said = new Schema("x", Map.of("zone", List.of("Europe/Zurich")), List.of(time));
        assertThat(new DiscoveryComponent().propose(said).doubts()).isEmpty();
    }

    @Test
    void numbersOfAnyLengthStayTextUntilSomebodyKnowsThem() {
        DeclaredColumn weight =
                new DeclaredColumn(
                        "weight", TEXT, "numeric", false, false, 0, false, 0, List.of(), "");
        Proposal proposal = propose(weight);
        assertThat(proposal.java()).contains("// Declared as numeric.\n        String weight");
        assertThat(proposal.doubts()).singleElement().asString().contains("'weight'", "@Decimal");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "numeric(50,10) | is numeric(50,10) and remains a string, because a decimal has at most 38",
                "DECIMAL(65,30) | at most 38 digits",
                "numeric(5,-2) | a scale from 0 to its precision",
                "numeric(2,5) | a scale from 0 to its precision",
                "numeric(38,2) | has values such as NaN",
                "NUMBER | without a precision",
                "time(3) without time zone | has the time 24:00",
                "date | a year outside 1 to 9999",
                "timestamp with time zone | a year outside 1 to 9999"
            })
    void theReasonWhyAColumnRemainsAStringIsStated(String declared, String reason) {
        assertThat(propose(new DeclaredColumn("a", TEXT, declared, false)).doubts())
                .singleElement()
                .asString()
                .contains(reason);
    }

    @Test
    void commentsStayComments() {
        String comment = "first line\nsecond() \\u000a third " + "word ".repeat(30);
        String java =
                propose(
                                new DeclaredColumn(
                                        "ref", TEXT, "uuid", false, false, 0, false, 0, List.of(),
                                        comment))
                        .java();
        assertThat(java)
                .contains(
                        "// first line second() \\\\u000a third word",
                        "word Declared as uuid.\n        String ref)");
        assertThat(java.lines()).allMatch(it -> it.length() <= 100);
    }
}
