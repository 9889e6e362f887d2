package io.runink.compile;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.dag.Node;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiles steps that combine protected columns before a sink with the role {@code ops}. */
final class InheritedProtectionTest {

    private static final String CONTRACTS =
            """
            import io.runink.api.*;
            @Contract(id = "person", version = "1.0.0")
            record Person(
                @Pii @Mask(value = Masking.REDACT, reveal = {"ops", "hr"}) String email,
                @Pii @Mask(value = Masking.REDACT, reveal = "ops") String phone,
                @Pii @Mask(value = Masking.REDACT, reveal = "hr") String salary,
                @Pii String name) {}
            @Contract(id = "contact", version = "1.0.0")
            record Contact(@Pii @Mask(value = Masking.REDACT, reveal = "ops") String email) {}
            @Contract(id = "hint", version = "1.0.0")
            record Hint(@Pii @Mask(Masking.PARTIAL) String email) {}
            """;

    @TempDir Path folder;

    private Workspace workspace(String steps) throws IOException {
        return new Workspace(folder)
                .with("P.java", CONTRACTS)
                .with(
                        "s.dsl",
                        """
                        Feature: F
                        Scenario: S
                          @source("json://in.json", contract="Person", name="people")
                          %s
                          @sink("json://out.json" with "role=ops")
                        """
                                .formatted(steps))
                .analyzing();
    }

    /** Returns the columns that are masked for the role. */
    private List<String> hidden(String steps) throws IOException {
        return workspace(steps)
                .compile("s.dsl", "P.java")
                .orThrow()
                .dag()
                .nodes(Node.Step.class)
                .flatMap(it ->
                        (it.work() instanceof Node.Work.Mask mask
                                        ? mask.columns()
                                        : List.<String>of())
                                .stream())
                .toList();
    }

    private static String sql(String email, String contract) {
        return "@step(\"sql\", \"SELECT %s AS email FROM input\", contract=\"%s\")"
                .formatted(email, contract);
    }

    private static String derive(String email, String contract) {
        return "@step(\"derive\", email=\"%s\") @step(\"select\", \"email\", contract=\"%s\")"
                .formatted(email, contract);
    }

    @Test
    void aRoleSeesAColumnOnlyIfItMaySeeAllOfItsOrigins() throws IOException {
        assertThat(
                        List.of(
                                sql("email || salary", "Contact"),
                                sql("salary", "Contact"),
                                sql("email || name", "Contact"),
                                sql("email || salary", "Contact") + " @step(\"sort\", \"email\")",
                                derive("email + salary", "Contact"),
                                "@step(\"derive\", email=\"email + salary\", contract=\"Person\")",
                                "@step(\"derive\", email=\"email + name\")",
                                "@step(\"sql\", \"SELECT email || salary AS email FROM input\")"))
                .allSatisfy(steps -> assertThat(hidden(steps)).as(steps).contains("email"));
    }

    @Test
    void aRoleKeepsWhatAllOriginsRevealToIt() throws IOException {
        assertThat(
                        List.of(
                                sql("email || phone", "Contact"),
                                sql("name", "Contact"),
                                derive("email + phone", "Contact"),
                                "@step(\"mask\", [\"salary\", \"name\"]) "
                                        + sql("email || salary || name", "Contact")))
                .allSatisfy(steps -> assertThat(hidden(steps)).as(steps).isEmpty());
    }

    @Test
    void aCombinedColumnCannotHaveAWeakerMaskThanAnOrigin() throws IOException {
        for (String steps :
                List.of(sql("email || salary", "Hint"), derive("email + salary", "Hint"))) {
            assertThat(workspace(steps).problems("s.dsl", "P.java"))
                    .singleElement()
                    .asString()
                    .startsWith("RNK-COMPILE-019 s.dsl:4")
                    .contains("requires the mask 'redact'", "weaker mask 'partial'");
        }
        assertThat(hidden(sql("lower(email)", "Hint"))).containsExactly("email");
    }
}
