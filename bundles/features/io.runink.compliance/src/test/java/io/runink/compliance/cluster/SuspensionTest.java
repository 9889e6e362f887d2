package io.runink.compliance.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.support.run.ContinuousRuns;
import java.time.Instant;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

final class SuspensionTest {
    private final InMemoryBarn barn = new InMemoryBarn();

    @Test
    void onlyTheHerdIsSuspendedAndOnlyUntilTheErasureEnds() {
        Supplier<String> erasure =
                () -> {
                    Instant now = Instant.now();
                    assertThat(ContinuousRuns.suspended("farm", barn.image(), now)).isTrue();
                    assertThat(ContinuousRuns.suspended("inn", barn.image(), now)).isFalse();
                    assertThat(ContinuousRuns.suspended("farm", barn.image(), now.plusSeconds(61)))
                            .isFalse();
                    throw new IllegalStateException("the erasure failed");
                };

        assertThatThrownBy(() -> Suspension.during(barn, Set.of("farm"), erasure))
                .hasMessage("the erasure failed");

        assertThat(barn.image().governance().facts()).isEmpty();
    }
}
