package io.runink.delivery.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.parameter.BoundValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class DeploymentChangesTest {

    @Test
    void aNumericParameterIsShownAsItsValue() {
        String bound = new BoundValue("least", "integer", "10").cel();
        Map<String, String> settings = new HashMap<>();

        DeploymentChanges.describe(null, Map.of("when", List.of("id > " + bound)), settings);

        assertThat(settings).containsEntry("when", "id > 10");
    }
}
