package io.runink.web.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
import io.runink.api.dag.Dag;
import io.runink.service.DataValue;
import io.runink.service.run.RunResult;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class SchemasTest {

    record Part(Instant at) {}

    record Whole(
            @JsonUnwrapped Part part,
            @JsonIgnore String hidden,
            @JsonProperty("default") @Nullable String fallback,
            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Integer count,
            List<DataValue> values) {}

    private static JsonNode generate(Class<?> type) {
        Schemas schemas = new Schemas();
        var _ = schemas.of(type);
        return Schemas.MAPPER.valueToTree(schemas.named());
    }

    @Test
    void followsJacksonAndNullnessAnnotations() {
        JsonNode whole = generate(Whole.class).path("SchemasTestWhole");

        assertThat(whole.path("required").valueStream().map(JsonNode::asText))
                .containsExactlyInAnyOrder("at", "default", "values");
        assertThat(whole.path("properties").has("hidden")).isFalse();
        assertThat(whole.at("/properties/at/format").asText()).isEqualTo("date-time");
        assertThat(whole.at("/properties/default/type").toString())
                .isEqualTo("[\"string\",\"null\"]");
        assertThat(whole.at("/properties/count/type").asText()).isEqualTo("integer");
    }

    @Test
    void listsTheTextsOfAnEnum() {
        JsonNode all = generate(RunResult.class);
        String name = all.at("/RunResult/properties/status/$ref").asText().replaceAll(".*/", "");

        assertThat(all.path(name).path("enum").toString()).contains("\"completed\"");
    }

    @Test
    void describesASealedInterfaceByItsVariants() {
        JsonNode all = generate(Dag.class);

        assertThat(all.at("/Node/oneOf").toString()).contains("NodeSource", "NodeSink");
        assertThat(all.at("/NodeSource/properties/type/enum/0").asText()).isEqualTo("source");
        assertThat(all.at("/Dag/required").toString()).doesNotContain("placement");
    }
}
