package io.runink.authoring.odcs;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.ContractFile;
import io.runink.api.error.Outcome;
import io.runink.api.error.Problem;
import io.runink.authoring.InstalledPlugins;
import io.runink.authoring.contract.ContractFileReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests documents with one defect each. Only that defect must be reported, at its position. */
final class OdcsDefectsTest {

    private static final String RIGHT =
            """
            apiVersion: v3.1.0
            kind: DataContract
            id: shop
            version: 1.0.0
            status: active
            servers:
              - server: store
                type: s3
                location: s3://data/orders
            schema:
              - name: customers
                properties:
                  - name: id
                    logicalType: string
                    primaryKey: true
              - name: orders
                properties:
                  - name: number
                    logicalType: integer
                    required: true
                    logicalTypeOptions:
                      minimum: 1
                  - name: customer
                    logicalType: string
                    logicalTypeOptions:
                      maxLength: 12
                    relationships:
                      - to: customers.id
                    customProperties:
                      - property: runink.mask
                        value: redact
                quality:
                  - metric: rowCount
                    mustBeGreaterThan: 0
            """;

    @TempDir Path folder;

    /**
     * A defect.
     *
     * @param from the text in a valid document
     * @param to its replacement
     * @param said the start of the only problem, after the file name
     */
    record Defect(String from, String to, String code, String said) {
        @Override
        public String toString() {
            return to.strip().replace('\n', ' ');
        }
    }

    private static Defect defect(String from, String to, String code, String said) {
        return new Defect(from, to, "RNK-" + code, said);
    }

    static Stream<Defect> defects() {
        return Stream.of(shapes(), agreements(), meanings()).flatMap(it -> it);
    }

    private static Stream<Defect> shapes() {
        return Stream.of(
                defect("id: shop", "id: 'shop", "FORMAT-001", "the file is not valid YAML"),
                defect("id: shop", "\tid: shop", "FORMAT-001", "the file is not valid YAML"),
                defect("id: shop", "id: a\nid: b", "FORMAT-001", "duplicate key 'id'"),
                defect("v3.1.0", "v4.0.0", "FORMAT-002", "'apiVersion' is 'v4.0.0'"),
                defect("id: shop\n", "", "FORMAT-003", "the contract is missing 'id'"),
                defect("status: active\n", "", "FORMAT-003", "the contract is missing 'status'"),
                defect("name: customer\n", "id: x\n", "FORMAT-003", "a property is missing 'name'"),
                defect("    location: s3://data/orders\n", "", "FORMAT-003", "a server is missing"),
                defect("required: true", "requird: true", "FORMAT-004", "a property has no key"),
                defect("schema:", "shcema:", "FORMAT-004", "the contract has no key 'shcema'"),
                defect("minimum: 1", "minimun: 1", "FORMAT-004", "the options of type 'integer'"),
                defect("DataContract", "Contract", "FORMAT-005", "'kind' is 'Contract'"),
                defect("version: 1.0.0", "version: 1.0", "FORMAT-005", "'version' is '1.0'"),
                defect("required: true", "required: yes", "FORMAT-005", "'required' is 'yes'"),
                defect("type: s3", "type: ftp", "FORMAT-005", "'type' is 'ftp', expected one of"),
                defect("maxLength: 12", "maxLength: -1", "FORMAT-005", "'maxLength' is '-1'"),
                defect("maxLength: 12", "maxLength: 1.5", "FORMAT-005", "'maxLength' is '1.5'"),
                defect(": integer", ": int", "FORMAT-005", "'logicalType' is 'int'"),
                defect("metric: rowCount", "metric: rows", "FORMAT-005", "'metric' is 'rows'"),
                defect("to: customers.id", "to: customers", "FORMAT-005", "'to' is 'customers'"),
                defect(
                        "    relationships:",
                        "    tags: x\n        relationships:",
                        "FORMAT-005",
                        "'tags' is 'x', expected a list"));
    }

    private static Stream<Defect> agreements() {
        return Stream.of(
                defect("name: customers\n", "name: orders\n", "FORMAT-006", "two schema objects"),
                defect("name: number", "name: customer", "FORMAT-006", "two properties are named"),
                defect("    mustBeGreaterThan: 0\n", "", "FORMAT-006", "a quality rule has no op"),
                defect("Than: 0", "Than: 0\n        mustBe: 3", "FORMAT-006", "a quality rule has"),
                defect(
                        "mustBeGreaterThan: 0",
                        "mustBeBetween: [9, 1]",
                        "FORMAT-005",
                        "'mustBeBetween' is [9, 1]"),
                defect("metric: rowCount", "type: library", "FORMAT-003", "a library quality rule"),
                defect(
                        "metric: rowCount",
                        "type: sql",
                        "FORMAT-003",
                        "a quality rule is missing 'q"),
                defect(
                        "metric: rowCount",
                        "metric: invalidValues\n        pattern: x",
                        "FORMAT-004",
                        "'pattern' is at the same level as 'arguments'"),
                defect(
                        "    quality:",
                        "    relationships:\n      - from: [orders.customer]\n"
                                + "        to: [customers.id, customers.x]\n    quality:",
                        "FORMAT-006",
                        "a relationship has 1 'from' and 2 'to'"));
    }

    private static Stream<Defect> meanings() {
        return Stream.of(
                defect("runink.mask", "runink.msk", "FORMAT-007", "custom property"),
                defect("value: redact", "value: black", "FORMAT-007", "'runink.mask' is 'black'"),
                defect(
                        "runink.mask\n            value: redact",
                        "runink.onViolation\n            value: explode",
                        "FORMAT-007",
                        "'runink.onViolation' is 'explode', expected one of observe"),
                defect(
                        "metric: rowCount\n        mustBeGreaterThan: 0",
                        "type: custom\n        engine: runink\n"
                                + "        implementation: {rule: rowcnt}",
                        "FORMAT-007",
                        "no installed check provides rule 'rowcnt'"),
                defect(
                        "mustBeGreaterThan: 0",
                        "mustBeGreaterThan: 0\n        customProperties:\n"
                                + "          - {property: runink.onViolation, value: quarantine}",
                        "CONTRACT-028",
                        "rule 'row-count' of kind 'row-count' does not support the action"
                                + " quarantine"),
                defect("version: 1.0.0", "version: first", "CONTRACT-010", "version 'first'"),
                defect("minimum: 1", "minimum: 0.5", "CONTRACT-019", "'minimum' on 'number'"),
                defect(
                        "minimum: 1",
                        "minimum: 5\n          maximum: 3",
                        "CONTRACT-019",
                        "column 'number': no value lies between '5' and '3'"),
                defect("maxLength: 12", "pattern: '(?=x)'", "CONTRACT-019", "'pattern' on"),
                defect(
                        "maxLength: 12",
                        "maxLength: 12\n          minLength: 13",
                        "CONTRACT-019",
                        "'maxLength' on 'customer': the range from 13 to 12"),
                defect("value: redact", "value: pseudonym", "CONTRACT-020", "Masking.PSEUDONYM"),
                defect(
                        """
                            logicalType: string
                                logicalTypeOptions:
                                  maxLength: 12
                        """,
                        "    logicalType: integer\n",
                        "CONTRACT-032",
                        "the foreign key on"));
    }

    @ParameterizedTest
    @MethodSource("defects")
    void areRefusedAndNamed(Defect defect) throws IOException {
        assertThat(RIGHT).contains(defect.from());
        int at = RIGHT.indexOf(defect.from());
        List<Problem> problems =
                problems(
                        RIGHT.substring(0, at)
                                + defect.to()
                                + RIGHT.substring(at + defect.from().length()));
        assertThat(problems).extracting(Problem::text).hasSize(1);
        Problem problem = problems.getFirst();
        assertThat(problem.code()).as(problem.text()).isEqualTo(defect.code());
        assertThat(problem.message()).startsWith(defect.said());
        assertThat(problem.place()).isNotNull();
        assertThat(problem.text()).containsPattern("shop\\.odcs\\.yaml:\\d+:\\d+: ");
        assertThat(problem.remedy()).isNotBlank().doesNotContain("@");
    }

    private List<Problem> problems(String text) throws IOException {
        Files.writeString(folder.resolve("shop.odcs.yaml"), text);
        Outcome<ContractFile> read =
                new ContractFileReader(
                                () -> List.of(OdcsExamplesTest.api()), new InstalledPlugins())
                        .read(List.of("shop.odcs.yaml"), folder);
        return read instanceof Outcome.Refused<ContractFile> refused
                ? refused.problems()
                : List.of();
    }

    @Test
    void areFortyAtLeast() throws IOException {
        assertThat(defects().count()).isGreaterThanOrEqualTo(40);
        assertThat(problems(RIGHT)).isEmpty();
    }

    @Test
    void whatCouldMakeASmallTextLargeIsRefused() throws IOException {
        StringBuilder bomb = new StringBuilder("a0: &a0 [x, x, x, x, x, x, x, x, x, x]\n");
        for (int i = 1; i < 12; i++) {
            String inner = "*a" + (i - 1);
            bomb.append("a%d: &a%d [%s]\n".formatted(i, i, (inner + ", ").repeat(9) + inner));
        }
        assertThat(problems(bomb + RIGHT).toString()).contains("has more than 200000 values");
        assertThat(problems("x: " + "[".repeat(200_000)).toString())
                .contains("nested more than 50 levels");
        assertThat(problems("a: &a [*a]\n").toString())
                .contains("does not refer to a complete earlier value");
        assertThat(problems(RIGHT + "---\n" + RIGHT).toString()).contains("a second document");
        assertThat(problems("").toString()).contains("the file is empty");
        assertThat(problems("- a\n").toString()).contains("the document is not a mapping");
    }

    /** Valid content that has no effect is reported at its position. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "maxLength: 12|format: hostname|RNK-FORMAT-008 shop.odcs.yaml:26:19",
                "id: shop|id: shop~zebra: 1|RNK-FORMAT-009 shop.odcs.yaml:4:1",
                "schema:|schema:~  - name: empty|RNK-FORMAT-010 shop.odcs.yaml:11:5",
                "mustBeGreaterThan: 0|mustBeBetween: [1, 9]|RNK-FORMAT-014 shop.odcs.yaml:34:9",
            })
    void areNotWhatHasNoEffect(String from, String to, String said) throws IOException {
        String text = RIGHT.replace(from, to.replace('~', '\n'));
        assertThat(problems(text)).isEmpty();
        Outcome<ContractFile> read =
                new ContractFileReader(
                                () -> List.of(OdcsExamplesTest.api()), new InstalledPlugins())
                        .read(List.of("shop.odcs.yaml"), folder);
        assertThat(((Outcome.Done<ContractFile>) read).warnings())
                .singleElement()
                .extracting(Problem::text)
                .asString()
                .startsWith(said);
    }
}
