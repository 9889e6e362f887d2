package io.runink.authoring.odcs;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.ContractFormats.Word;
import java.util.List;
import org.junit.jupiter.api.Test;

/** {@code ^} marks the cursor position. */
final class OdcsCompletionTest {

    private static final String DOCUMENT =
            """
            apiVersion: v3.1.0
            kind: DataContract
            id: tools
            schema:
              - name: tool
                properties:
                - name: id
                  logicalType: string
                  %s
                - name: price
                  logicalType: number
            """;

    private static OdcsCompletion at(String text) {
        String before = text.substring(0, text.indexOf('^'));
        int line = (int) before.lines().count() - (before.endsWith("\n") ? 0 : 1);
        return new OdcsCompletion(
                text.replace("^", ""), line, before.length() - before.lastIndexOf('\n') - 1);
    }

    private static List<String> names(String text) {
        return at(text).possible().stream().map(Word::name).toList();
    }

    @Test
    void keysAreThoseOfWhatTheyStandIn() {
        assertThat(names(DOCUMENT.formatted("^")))
                .contains("required", "logicalTypeOptions", "quality")
                .doesNotContain("name", "logicalType", "servers", "mustBe");
        assertThat(names(DOCUMENT.formatted("req^")))
                .contains("required")
                .doesNotContain("servers");
        assertThat(names("id: tools\n^\n")).contains("schema", "servers").doesNotContain("id");
        assertThat(names("schema:\n  - ^\n")).contains("properties").doesNotContain("servers");
        assertThat(names("servers:\n  - type: kafka\n    ^\n")).contains("host", "format");
    }

    @Test
    void whatAKeyAllowsDependsOnItsNeighbours() {
        assertThat(names(DOCUMENT.formatted("logicalTypeOptions:\n        ^")))
                .containsExactlyInAnyOrder("minLength", "maxLength", "pattern", "format");
        assertThat(names(DOCUMENT.formatted("quality:\n      - type: sql\n        ^")))
                .contains("query", "mustBe")
                .doesNotContain("metric");
    }

    @Test
    void valuesAreOfferedWhereTheStandardNamesThem() {
        assertThat(names(DOCUMENT.formatted("required: ^"))).containsExactly("true", "false");
        assertThat(names("schema:\n  - properties:\n      - logicalType: ^\n"))
                .contains("timestamp", "integer");
        assertThat(names(DOCUMENT.formatted("customProperties:\n      - property: run^")))
                .contains("runink.mask")
                .doesNotContain("runink.owner");
        assertThat(names(DOCUMENT.formatted("description: ^"))).isEmpty();
    }

    @Test
    void aKeySaysWhatItIs() {
        assertThat(at(DOCUMENT.formatted("uni^que: true")).here())
                .extracting(Word::meaning)
                .containsExactly("`unique` of a property: true or false.");
        assertThat(at("ki^nd: DataContract\n").here().getFirst().meaning())
                .endsWith("one of DataContract. Required.");
        assertThat(at("nothing^: 1\n").here()).isEmpty();
    }
}
