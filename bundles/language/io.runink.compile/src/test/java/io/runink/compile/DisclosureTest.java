package io.runink.compile;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.dag.Dag;
import io.runink.api.flow.ColumnLabels;
import io.runink.api.flow.Disclosure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Decides what compiled pipelines with functions disclose. {@code PersonalDataIT} follows a
 * disclosure to its approval and to the reports.
 */
final class DisclosureTest {

    private static final String CONTRACTS =
            """
            import io.runink.api.*;
            interface Rows {
                @Contract(id = "person", version = "1.0.0")
                @Label(name = "subject-key", value = "id")
                record Person(String id, @Pii @Mask(Masking.REDACT) String email, String note) {}

                @Contract(id = "letter", version = "1.0.0")
                record Letter(@Pii String address) {}

                @Contract(id = "checked", version = "1.0.0")
                record Checked(@Required String text) {}

                @Step("Address")
                static Letter address(Person it) { return new Letter(it.note()); }
                @Step("Check")
                static Checked check(Person it) { return new Checked(it.email()); }
                @Step("Fill")
                static Person fill(Person it) { return new Person(it.id(), it.email(), it.email()); }
            }
            """;

    private static final String MASK = "@step(\"mask\")\n";
    private static final String AGAIN = "@step(\"mask\", name=\"again\")\n";

    @TempDir Path folder;

    private Workspace workspace(String tags) throws IOException {
        return new Workspace(folder)
                .cachingContracts()
                .with("Rows.java", CONTRACTS)
                .with(
                        "s.dsl",
                        """
                        @contract("Rows.java")
                        Scenario: S
                        @source("csv://people.csv", contract="Person")
                        """
                                + tags);
    }

    private List<String> disclosures(String steps) throws IOException {
        Dag dag = workspace(steps + "@sink(\"csv://out.csv\")\n").compile("s.dsl").orThrow().dag();
        return Disclosure.of(ColumnLabels.of(dag)).stream()
                .map(it -> it.kind() + ": " + it.column().name() + " " + it.problem())
                .toList();
    }

    @Test
    void aPersonalColumnThatAFunctionComputesIsOnlyAssumedToBeMasked() throws IOException {
        String steps = MASK + "@step(\"Address\")\n";

        assertThat(disclosures(steps))
                .singleElement()
                .asString()
                .startsWith("UNKNOWN_CODE: address may be unmasked");
        assertThat(disclosures(steps + AGAIN)).isEmpty();
    }

    @Test
    void theRejectedRowsOfAFunctionAreDisclosedAlthoughItsOutputIsMasked() throws IOException {
        String steps = "@step(\"Check\")\n@step(\"mask\", \"text\")\n@dlq(\"json://dlq.json\")\n";

        assertThat(disclosures(steps))
                .singleElement()
                .asString()
                .startsWith("UNKNOWN_CODE: text may contain 'source.email' in rejected rows");
    }

    @Test
    void aSubjectKeyThatAFunctionReturnsCannotNameDirectories() throws IOException {
        String steps = "@step(\"Fill\")\n" + MASK;
        String sink = "@sink(\"csv://parts/\", mode=\"append\", partition=\"id\")\n";

        assertThat(workspace(steps + sink).problems("s.dsl"))
                .singleElement()
                .asString()
                .startsWith("RNK-COMPILE-091");
    }
}
