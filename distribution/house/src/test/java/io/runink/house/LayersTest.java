package io.runink.house;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import io.runink.house.Uses.Kind;
import io.runink.house.Uses.Use;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A module uses only its own layer or a lower one, and calls upward only through a callback. */
final class LayersTest {

    @Test
    void noModuleUsesAHigherLayerExceptThroughACallback() {
        assertThat(upward(Uses.ALL))
                .as("move the code to a lower layer, or see 'Layers' in docs/architecture.md")
                .isEmpty();
    }

    /** Libraries also run in slices, where no callback is registered. */
    @Test
    void librariesUseNoCallback() {
        assertThat(Uses.ALL)
                .filteredOn(it -> Role.of(it.from()) == Role.LIBRARIES)
                .isNotEmpty()
                .allMatch(it -> layer(it.to()) <= layer(it.from()));
    }

    @Test
    void servicesAndFeaturesHaveNoCycles() {
        assertThat(cyclic(Uses.ALL)).isEmpty();
    }

    @Test
    void everyCallbackIsNeeded() {
        for (String callback : Uses.callbacks().map(JavaClass::getName).toList()) {
            List<Use> unmarked =
                    Uses.ALL.stream()
                            .map(it ->
                                    it.type().equals(callback)
                                            ? new Use(
                                                    it.from(), it.kind(), callback, it.to(), false)
                                            : it)
                            .toList();

            assertThat(upward(unmarked).size() + cyclic(unmarked).size())
                    .as("remove the mark from '%s'", callback)
                    .isPositive();
        }
    }

    /** The other tests would miss a service that is registered without a capability. */
    @Test
    void theProviderOfEveryServiceThatIsLookedUpIsKnown() {
        List<String> wanted =
                House.all().stream()
                        .flatMap(it -> it.getCodeUnits().stream())
                        .filter(LayersTest::looksUp)
                        .flatMap(it -> it.getReferencedClassObjects().stream())
                        .map(it -> it.getValue())
                        .filter(JavaClass::isInterface)
                        .map(JavaClass::getName)
                        .filter(it -> it.startsWith("io.runink."))
                        .distinct()
                        .toList();

        assertThat(wanted).hasSizeGreaterThan(50).isSubsetOf(Uses.PROVIDERS.keySet());
    }

    private static boolean looksUp(JavaCodeUnit code) {
        return code.getMethodCallsFromSelf().stream()
                .anyMatch(it ->
                        it.getName().matches("need|lazy|await")
                                && it.getTargetOwner().getName().startsWith("io.runink."));
    }

    @Test
    void allKindsOfUseAreFound() {
        assertThat(Uses.ALL.stream().map(it -> it.from() + " " + it.kind() + " " + it.name()))
                .contains(
                        "io.runink.delivery IMPORT Services",
                        "io.runink.control REFERENCE WorkflowAdmission",
                        "io.runink.delivery LOOKUP Admissions",
                        "io.runink.servicekit LOOKUP Barn",
                        "io.runink.compile LOOKUP TaskCompiler");
    }

    @ParameterizedTest
    @EnumSource
    void violationsOfEachKindAreReported(Kind kind) {
        Use up = new Use("io.runink.operations", kind, "X", "io.runink.delivery", false);
        Use back = new Use("io.runink.registry", kind, "X", "io.runink.operations", false);

        assertThat(upward(List.of(up, back))).containsExactly(up);
        assertThat(cyclic(Stream.concat(Uses.ALL.stream(), Stream.of(back)).toList()))
                .contains(back);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "PLUGINS")
    void theReadmeOfARoleLinksToItsModules(Role role) throws IOException {
        assertThat(Files.readString(role.directory().resolve("README.md")))
                .contains(role.modules().map(it -> "(" + it + "/README.md)").toList());
    }

    private static int layer(String module) {
        return Role.of(module).layer;
    }

    private static List<Use> upward(List<Use> uses) {
        return uses.stream()
                .filter(it -> !it.callback() && layer(it.from()) < layer(it.to()))
                .toList();
    }

    /** Returns the uses that are part of a cycle. */
    private static List<Use> cyclic(List<Use> all) {
        List<Use> uses =
                all.stream()
                        .filter(it ->
                                !it.callback()
                                        && Set.of(Role.SERVICES, Role.FEATURES)
                                                .contains(Role.of(it.to())))
                        .toList();
        return uses.stream().filter(it -> reachable(it.to(), uses).contains(it.from())).toList();
    }

    private static Set<String> reachable(String start, List<Use> uses) {
        Set<String> seen = new HashSet<>();
        List<String> open = new ArrayList<>(List.of(start));
        while (!open.isEmpty()) {
            String module = open.removeLast();
            if (seen.add(module)) {
                uses.stream()
                        .filter(it -> it.from().equals(module))
                        .forEach(it -> open.add(it.to()));
            }
        }
        return seen;
    }
}
