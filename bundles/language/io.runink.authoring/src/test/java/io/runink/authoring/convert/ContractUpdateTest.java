package io.runink.authoring.convert;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.Contract;
import io.runink.authoring.InstalledPlugins;
import io.runink.authoring.contract.ContractFileReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each sample marks its changes as «old|new», and all other characters must remain. */
final class ContractUpdateTest {

    private static final String HEADER =
            "apiVersion: v3.1.0\nkind: DataContract\nid: shop\nstatus: active\n";

    @TempDir Path folder;

    private Contract read(String file, String text) throws Exception {
        Path api =
                Path.of(Contract.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        Files.writeString(folder.resolve(file), text);
        return new ContractFileReader(() -> List.of(api), new InstalledPlugins())
                .read(List.of(file), folder)
                .orThrow()
                .contracts()
                .getFirst();
    }

    private void assertEdits(String file, String sample, String java) throws Exception {
        String text = file.endsWith(".yaml") ? HEADER + sample : sample;
        String before = text.replaceAll("«([^|]*)\\|[^»]*»", "$1");
        String after = text.replaceAll("«[^|]*\\|([^»]*)»", "$1");
        Contract old = read(file, before);
        Contract proposed = read(file, after);
        ContractConversion conversion = new ContractConversion(List::of, new InstalledPlugins());
        for (String newline : List.of("\n", "\r\n", "\r")) {
            assertThat(conversion.update(file, before.replace("\n", newline), old, proposed, java))
                    .isEqualTo(after.replace("\n", newline));
        }
        assertThat(conversion.update(file, "\uFEFF" + before, old, proposed, java))
                .isEqualTo("\uFEFF" + after);
    }

    @Test
    void theFirstImportFollowsAByteOrderMark() throws Exception {
        assertEdits(
                "A.java",
                """
                «|import java.time.LocalDate;
                »@io.runink.api.Contract(id = "a", version = "1.«0|1».0")
                record A(String page«|, LocalDate day») {}
                """,
                "import java.time.LocalDate; record A(String page, LocalDate day) {}");
    }

    @Test
    void oneOfSeveralFlowStyleContractsGetsItsOwnVersion() throws Exception {
        assertEdits(
                "a.yaml",
                """
                version: 1.0.0 # 🛒
                schema:
                  - name: products
                    properties:
                      - { name: a, «required: true, |»logicalType: string }
                      - { name: b, logicalType: string«, required: true|» }
                      - name: email
                        logicalType: string
                        customProperties:
                          - { property: runink.mask, value: { masking: pseudonym, key: people } }
                      - { name: c, logicalType: number, physicalType: "numeric(«9|12»,2)" } # net«|
                      - { name: color, logicalType: string }
                    customProperties:
                      - property: runink.version
                        value: "2.0.0"»

                  # Unchanged.
                  - name: orders
                    properties: [{ name: id, logicalType: integer }]
                """,
                "");
    }

    @Test
    void blockStyleRetainsCommentsAndTheValuesOfAliases() throws Exception {
        assertEdits(
                "a.yaml",
                """
                version: «1.0.0|2.0.0»
                schema:
                - name: products
                  properties:
                  - name: a
                    «required: true |»# since May
                    logicalType: string«
                    unique: true|»
                    logicalTypeOptions: &short { maxLength: «5|9» }
                  - name: b
                    logicalType: string
                    logicalTypeOptions: «*short|{ maxLength: 5 }»
                    quality:
                    - metric: invalidValues
                      description: The sizes.
                      arguments: { validValues: [s, m«|, "no"»] }
                      mustBe: 0
                  - # a well-known column
                    name: c
                    logicalType: integer«
                    physicalType: int|»
                    description: >
                      Two
                      lines.«|
                    logicalTypeOptions:
                      format: i64
                  - name: phone
                    logicalType: string
                    classification: personal
                    customProperties:
                      - property: runink.mask
                        value: redact»
                """,
                "");
    }

    @Test
    void jsonRemainsJson() throws Exception {
        assertEdits(
                "a.odcs.json",
                """
                {"apiVersion": "v3.1.0", "kind": "DataContract", "id": "a", "status": "active",
                \t"version": "«1|2».0.0", "schema": [{"name": "products", "properties": [
                \t\t{"name": "a", "logicalType": "string"«, "required": true|»}«|,
                \t\t{ "name": "b", "logicalType": "date" }»
                ]}]}
                """,
                "");
    }

    @Test
    void aHandwrittenRecordRetainsItsLayoutAndGetsImports() throws Exception {
        assertEdits(
                "Shop.java",
                """
                import io.runink.api.*;«|
                import java.math.BigDecimal;
                import java.time.LocalDate;»

                class Shop {
                  @Contract(version="«1|2».0.0", id="item") // version = "0"
                  record Item(«int|long» a, «long|Long» b,
                    «int|@Decimal(precision = 12, scale = 2) @Required BigDecimal» c, Place place,
                    «@Required
                    |»@Mask( Masking.REDACT ) /* ) {} */ @Length(max = «5|9») String d«|,» // last«|
                    LocalDate e,
                    SizePart size»
                  ) {
                    static final int LIMIT = 1;
                    Item {}
                  }
                  record Place(«@Required |»String city) {}
                }
                «|
                record SizePart(Long width) {}
                »
                """
                        .stripTrailing(),
                """
                import java.math.BigDecimal;
                import java.time.Instant;
                import java.time.LocalDate;
                record PlacePart(String city) {}
                record SizePart(Long width) {}
                record Item(@Required Long a, Long b,
                    @Required @Decimal(precision = 12, scale = 2) BigDecimal c, PlacePart place,
                    @Length(max = 9) String d, LocalDate e, SizePart size) {}
                """);
    }
}
