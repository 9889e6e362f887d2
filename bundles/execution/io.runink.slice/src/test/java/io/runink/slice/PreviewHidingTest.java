package io.runink.slice;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.discover.Findings;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A preview hides every column that may contain a sensitive field. */
final class PreviewHidingTest {

    @TempDir Path folder;

    /** Returns the columns reported as hidden, and checks that no output has the value SECRET. */
    private List<String> hidden(
            String format, String text, Map<String, String> given, String... hide)
            throws Exception {
        Map<String, List<String>> options = new HashMap<>(Map.of("hide", List.of(hide)));
        given.forEach((option, value) -> options.put(option, List.of(value)));
        byte[] content = text.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        GeneratedPipeline file = new GeneratedPipeline(folder, format, content);
        List<String> profile = file.preview("profile", options).rows();
        assertThat(profile + " " + file.preview("rows", options).rows()).doesNotContain("SECRET");
        return GeneratedPipeline.read(profile.getLast(), Findings.class).hidden();
    }

    @Test
    void hiddenColumnsAreReportedByTheirLabels() throws Exception {
        assertThat(hidden("csv", "id,email,email\n1,SECRET,SECRET\n", Map.of(), "email"))
                .containsExactly("email", "email (2)");
        assertThat(hidden("csv", "1,SECRET\n2,SECRET\n", Map.of(), "email"))
                .containsExactly("column_1", "column_2");
    }

    @Test
    void aSpecifiedLayoutIsNotTrusted() throws Exception {
        assertThat(hidden("json", "{'users':[{'email':'SECRET'}]}", Map.of("rows", "."), "email"))
                .containsExactly("users");
        assertThat(hidden("json", "{'a':[['SECRET']]}", Map.of("rows", "."), "email"))
                .containsExactly("a");
        assertThat(hidden("csv", "id,email\n1,SECRET\n", Map.of("separator", ";"), "email"))
                .containsExactly("id,email");
    }

    @Test
    void aGuessedLayoutMustHaveEverySensitiveField() throws Exception {
        String text =
                "{'customers':[{'name':'a','email':'SECRET'}],"
                        + "'orders':[{'name':'a','buyer':'SECRET'},{'name':'b'}]}";

        assertThat(hidden("json", text, Map.of(), "name", "email"))
                .containsExactly("name", "buyer");
    }

    @Test
    void oneNameOfAFieldIsSufficient() throws Exception {
        assertThat(hidden("json", "{'users':[{'id':1,'mail':'SECRET'}]}", Map.of(), "email\tmail"))
                .containsExactly("mail");
    }

    @Test
    void theDefaultLayoutMayLackSensitiveFields() throws Exception {
        assertThat(
                        hidden(
                                "json",
                                "{'id':1,'name':'SECRET'}\n{'id':2}\n",
                                Map.of(),
                                "name",
                                "email"))
                .containsExactly("name");
    }

    @Test
    void aValueWithASensitiveMemberIsHidden() throws Exception {
        String line = "{'tags':{'a':'email'},'note':'[x','buyer':{'to':[{'E-Mail':'SECRET'}]}}\n";

        assertThat(hidden("json", line + line, Map.of(), "email")).containsExactly("buyer");
        assertThat(hidden("csv", "id,buyer\n1,'{''email'':''SECRET''}'\n", Map.of(), "email"))
                .containsExactly("buyer");
    }
}
