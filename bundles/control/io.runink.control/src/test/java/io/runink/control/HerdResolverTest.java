package io.runink.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.barn.BarnImage;
import io.runink.api.herd.Herd;
import io.runink.api.herd.IsolationLevel;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class HerdResolverTest {

    private static final Herd STANDARD = Herd.named("default");
    private static final Herd BIRDS = Herd.named("birds").accepting(IsolationLevel.SANDBOX);
    private static final Herd CITIES = Herd.named("cities");

    private static BarnImage with(Herd... herds) {
        TreeMap<String, Herd> all = new TreeMap<>();
        for (Herd herd : herds) {
            all.put(herd.name(), herd);
        }
        return new BarnImage(
                1, all, new TreeMap<>(), new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
    }

    @Test
    void aScenarioThatNamesNoneIsForTheOnlyOne() {
        assertThat(HerdResolver.of(with(BIRDS), "")).isEqualTo(BIRDS);
        // A run that preceded the herd's definition has created the standard herd.
        assertThat(HerdResolver.of(with(BIRDS, STANDARD), "")).isEqualTo(BIRDS);
    }

    @Test
    void ofSeveralOneHasToBeNamed() {
        assertThatThrownBy(() -> HerdResolver.of(with(BIRDS, CITIES), ""))
                .hasMessage(
                        "RNK-CONTROL-011: the scenario does not specify a herd, "
                                + "expected one of birds,"
                                + " cities; add @herd(\"birds\") to the scenario, or "
                                + "specify another of these herds");
        assertThat(HerdResolver.of(with(BIRDS, CITIES), "cities")).isEqualTo(CITIES);
    }

    @Test
    void withoutAnyItIsForTheStandardOneAsBefore() {
        assertThat(HerdResolver.of(BarnImage.EMPTY, "")).isEqualTo(STANDARD);
        assertThat(HerdResolver.of(with(STANDARD), "")).isEqualTo(STANDARD);
        assertThat(HerdResolver.of(with(STANDARD, BIRDS, CITIES), "")).isEqualTo(STANDARD);
        Herd defined = STANDARD.accepting(IsolationLevel.PROCESS);
        assertThat(HerdResolver.of(with(defined, BIRDS), "")).isEqualTo(defined);
    }

    @Test
    void oneThatIsNamedHasToBeThere() {
        assertThatThrownBy(() -> HerdResolver.of(with(BIRDS), "fish"))
                .hasMessageStartingWith("RNK-CONTROL-001: herd 'fish' is not registered here")
                .hasMessageContaining("[birds]");
    }
}
