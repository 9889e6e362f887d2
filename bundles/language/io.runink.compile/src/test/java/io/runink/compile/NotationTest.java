package io.runink.compile;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NotationTest {

    private static final String CONTRACTS =
            """
            apiVersion: v3.1.0
            kind: DataContract
            id: shop
            version: 1.0.0
            status: active
            schema:
              - name: Person
                properties:
                  - { name: email, logicalType: string, classification: personal }
              - name: Copy
                properties:
                  - { name: email, logicalType: string }
            """;

    @TempDir Path folder;

    @Test
    void aRemedyForAnOdcsContractNamesNoAnnotation() throws IOException {
        Workspace workspace =
                new Workspace(folder)
                        .with("shop.odcs.yaml", CONTRACTS)
                        .with(
                                "s.dsl",
                                """
                                Scenario: S
                                  @source("csv://a.csv", contract="Person")
                                  @step("select", columns=["email"], contract="Copy")
                                  @sink("json://b.json")
                                """);

        assertThat(String.join("\n", workspace.problems("s.dsl", "shop.odcs.yaml")))
                .contains("'classification: personal'")
                .doesNotContainPattern("@[A-Z]");
    }
}
