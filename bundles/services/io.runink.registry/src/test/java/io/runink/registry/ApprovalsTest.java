package io.runink.registry;

import static io.runink.servicekit.testing.RegistryFixture.dag;
import static io.runink.servicekit.testing.RegistryFixture.person;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.dag.Dag;
import io.runink.servicekit.testing.RegistryFixture;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ApprovalsTest {

    @ParameterizedTest
    @ValueSource(strings = {"ann@example.com", "Ann@example.com"})
    void anAuthorCannotApproveUnderAnySpellingOfTheAddress(String author, @TempDir Path root)
            throws IOException {
        RegistryFixture bench = new RegistryFixture(root);
        bench.register(dag(person("1.0.0", "email", "phone"), false, "email", "phone"));
        Dag weaker = dag(person("2.0.0", "phone"), false, "phone");
        assertThatThrownBy(() -> bench.admit(author, weaker, Map.of()))
                .hasMessageContaining("RNK-CLI-037");

        for (String name : List.of("ann@example.com", "Ann@example.com", "ANN@Example.com")) {
            assertThatThrownBy(() -> bench.approve(name)).hasMessageContaining("RNK-CLI-038");
        }
        assertThat(bench.approve("bob@example.com").entry().version()).isEqualTo("2.0.0");
    }
}
