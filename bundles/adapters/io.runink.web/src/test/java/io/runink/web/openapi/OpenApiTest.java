package io.runink.web.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.runink.json.Json;
import io.runink.service.Revised;
import io.runink.web.api.AllowedCommand;
import io.runink.web.operation.Operation;
import io.runink.web.routes.Operations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.SortedSet;
import org.junit.jupiter.api.Test;

final class OpenApiTest {

    private static final Path FILE = Path.of("src/main/resources/io/runink/web/api/openapi.json");

    /** Generating it also checks that no two types have the same schema name. */
    private final JsonNode document = OpenApiGenerator.document(Operations.ALL);

    @Test
    void theServedDocumentIsUpToDate() throws IOException {
        String text = Json.pretty(document) + "\n";
        if (Boolean.getBoolean("openapi.update")) {
            Files.writeString(FILE, text);
        }

        assertThat(Files.readString(FILE).equals(text))
                .as("%s is current; update it with -Dopenapi.update=true", FILE)
                .isTrue();
    }

    @Test
    void everyAllowedCommandBelongsToAnOperation() {
        assertThat(AllowedCommand.ALL.stream().map(it -> it.method() + " " + it.path()))
                .isSubsetOf(
                        Operations.ALL.stream().map(it -> it.method() + " " + it.path()).toList());
    }

    @Test
    void everyResourceWithARevisionOrVersionSupportsIfMatch() {
        Map<String, SortedSet<String>> facts = new ApiFacts(document).byOperation();

        assertThat(
                        Operations.ALL.stream()
                                .filter(it -> it.method().equals("GET") && it.path().contains("{"))
                                .filter(it ->
                                        facts.get("GET " + it.path()).stream()
                                                .anyMatch(fact ->
                                                        fact.matches("200\\.(revision|version)")))
                                .filter(it ->
                                        !Revised.class.isAssignableFrom(it.endpoint().response()))
                                .map(Operation::id))
                .isEmpty();
    }
}
