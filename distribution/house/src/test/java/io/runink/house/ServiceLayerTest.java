package io.runink.house;

import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Adapters parse and render; services authorize and decide. */
final class ServiceLayerTest {

    private static final String[] ADAPTERS = {"io.runink.cli..", "io.runink.web.."};

    private static final String[] SERVICES =
            Stream.concat(
                            Stream.of("io.runink.service", "io.runink.lineage.query"),
                            Stream.concat(Role.SERVICES.modules(), Role.FEATURES.modules())
                                    .filter(it -> !it.equals("io.runink.lineage")))
                    .map(it -> it + "..")
                    .toArray(String[]::new);

    /**
     * Platform services that do not check the caller's rights themselves, or that decide on them.
     */
    private static final String PRIVILEGED =
            ".*\\.RunCatalog|io\\.runink\\.api\\.\\w+\\.(Barn|BarnCluster|BarnImage|Authorizer"
                    + "|DecisionLog|Runs|RunHistory|Deployments"
                    + "|SecretStore|Sealer|PluginAdmin|LineageIndex|NodeLink)";

    private static final Pattern UNTYPED_MAP =
            Pattern.compile("Map<[\\w.]+, (java\\.lang\\.Object|\\?)>");

    @Test
    void adaptersUseNeitherTheBarnNorTheAuthorizer() {
        noClasses()
                .that()
                .resideInAnyPackage(ADAPTERS)
                .should()
                .dependOnClassesThat()
                .haveNameMatching(PRIVILEGED)
                .orShould()
                .dependOnClassesThat()
                .resideInAPackage("io.runink.servicekit.context..")
                .check(House.all());
    }

    @Test
    void onlyAccessControlAndTheServicesThatExplainRightsEvaluatePolicies() {
        noClasses()
                .that()
                .resideInAnyPackage(SERVICES)
                .and()
                .haveNameNotMatching(
                        ".*\\.(AccessControl|DefaultIdentityService|[\\w$]*Policy[\\w$]*)")
                .should()
                .dependOnClassesThat()
                .haveSimpleName("Authorizer")
                .check(House.all());
    }

    @Test
    void servicesDoNotUseTheCommandLine() {
        noClasses()
                .that()
                .resideInAnyPackage(SERVICES)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("picocli..", "io.runink.cli..")
                .orShould()
                .dependOnClassesThat()
                .haveSimpleName("CommandLine")
                .check(House.all());
    }

    @Test
    void onlyTheCommandsRouteRunsCommands() {
        noClasses()
                .that()
                .resideInAPackage("io.runink.web..")
                .and()
                .haveSimpleNameNotContaining("Command")
                .should()
                .callMethodWhere(target(owner(simpleName("CommandLine"))))
                .check(House.all());
    }

    @Test
    void theDeclarationsOfServicesAccessNoFiles() {
        noClasses()
                .that()
                .resideInAPackage("io.runink.service..")
                .should()
                .dependOnClassesThat()
                .haveNameMatching("java\\.(io\\.File\\w*|nio\\.file\\.Files|nio\\.channels\\..*)")
                .check(House.all());
    }

    @Test
    void servicesReceiveTheirDependenciesInConstructors() {
        // These resolve the platform's services for one caller.
        String platform =
                "io\\.runink\\.servicekit\\..*\\b(Services|ServiceContext|ServiceStore|AccessControl)";

        assertThat(
                        House.all().stream()
                                .filter(
                                        resideInAnyPackage(SERVICES)
                                                .or(
                                                        resideInAnyPackage(
                                                                "io.runink.lineage..",
                                                                "io.runink.retention..")))
                                .filter(it -> !it.getName().matches(platform))
                                .flatMap(it -> it.getCodeUnitAccessesFromSelf().stream())
                                .filter(it ->
                                        it.getTargetOwner()
                                                .getName()
                                                .matches(
                                                        "io\\.runink\\.(servicekit\\..*|.*\\.ServiceLookup)"))
                                .filter(it ->
                                        it.getName().matches("need|await")
                                                || (it.getName().equals("lazy")
                                                        && !it.getOrigin().isConstructor()))
                                .map(Object::toString))
                .isEmpty();
    }

    @Test
    void servicesHaveNoUntypedMaps() {
        List<JavaClass> services =
                House.all().stream().filter(resideInAnyPackage(SERVICES)).toList();

        assertThat(services).hasSizeGreaterThan(300);
        assertThat(
                        services.stream()
                                .flatMap(ServiceLayerTest::signatures)
                                .filter(it -> UNTYPED_MAP.matcher(it).find()))
                .isEmpty();
    }

    private static Stream<String> signatures(JavaClass type) {
        Stream<String> fields =
                type.getFields().stream()
                        .map(it -> it.getFullName() + ": " + it.getType().getName());
        Stream<String> methods =
                type.getCodeUnits().stream()
                        .flatMap(unit ->
                                Stream.concat(
                                                unit.getParameterTypes().stream(),
                                                Stream.of(unit.getReturnType()))
                                        .map(it -> unit.getFullName() + ": " + it.getName()));
        return Stream.concat(fields, methods);
    }
}
