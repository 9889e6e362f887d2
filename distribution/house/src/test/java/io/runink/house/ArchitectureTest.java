package io.runink.house;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the allowed dependencies. */
final class ArchitectureTest {

    /** Guards against rules that pass because they match no classes. */
    private static final int CLASSES_MIN = 250;

    private static final int BUNDLES_MIN = 25;

    private static final JavaClasses ALL = House.all();

    /** Compile-time and bundle annotations, which have no runtime behavior. */
    private static final String[] ANNOTATIONS = {
        "org.jspecify..", "org.osgi.annotation..", "aQute.bnd.annotation.."
    };

    /** The bundles that may depend on each library. */
    private static final Map<String, Set<String>> OWNERS =
            Map.ofEntries(
                    entry("org.apache.ratis", Set.of("io.runink.barn")),
                    entry("org.pcollections", Set.of("io.runink.barn")),
                    entry("io.micrometer", Set.of("io.runink.observe")),
                    entry("picocli", Set.of("io.runink.cli")),
                    entry("org.jline", Set.of("io.runink.kernel")),
                    entry(
                            "com.fasterxml.jackson.databind",
                            Set.of("io.runink.json", "io.runink.authoring")),
                    entry("com.sun.source", Set.of("io.runink.authoring")),
                    entry("org.apache.spark", Set.of("io.runink.engine.spark")),
                    entry("dev.cel", Set.of("io.runink.cel")),
                    // The signatures of the log service name a bundle and a reference.
                    entry("org.osgi.framework", Set.of("io.runink.kernel", "io.runink.observe")),
                    entry("org.osgi.util.tracker", Set.of("io.runink.kernel")),
                    entry("org.apache.felix", Set.of("io.runink.kernel", "io.runink.shell")));

    /** Code that must be deterministic. */
    private static final String[] PURE = {
        "io.runink.plan..",
        "io.runink.schedule..",
        "io.runink.trigger..",
        "io.runink.compile..",
        "io.runink.authoring.."
    };

    @Test
    void thereIsAHouseToJudge() {
        assertThat(House.jars()).hasSizeGreaterThanOrEqualTo(BUNDLES_MIN);
        assertThat(ALL.size()).isGreaterThanOrEqualTo(CLASSES_MIN);
        for (String bundle : House.jars().keySet()) {
            if (!bundle.equals("io.runink.arrow")) {
                assertThat(House.classes(bundle).size()).as(bundle).isPositive();
            }
        }
    }

    @Test
    void theNounsKnowTheJdkAlone() {
        classes()
                .that()
                .resideInAPackage("io.runink.api..")
                .should()
                .onlyDependOnClassesThat(
                        resideInAnyPackage("java..", "javax.net.ssl..", "io.runink.api..")
                                .or(resideInAnyPackage(ANNOTATIONS)))
                .check(ALL);
    }

    @Test
    void theSpiKnowsTheNounsAndArrowWhereBatchesPass() {
        classes()
                .that()
                .resideInAPackage("io.runink.spi..")
                .should()
                .onlyDependOnClassesThat(
                        resideInAnyPackage(
                                        "java..",
                                        "javax.crypto..",
                                        "io.runink.api..",
                                        "io.runink.spi..",
                                        "org.apache.arrow..")
                                .or(resideInAnyPackage(ANNOTATIONS)))
                .check(ALL);
        noClasses()
                .that()
                .resideInAPackage("io.runink.spi.isolation..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("org.apache.arrow..")
                .check(ALL);
    }

    @Test
    void roomsDoNotKnowEachOther() {
        List<String> found = new ArrayList<>();
        for (String bundle : House.jars().keySet()) {
            for (JavaClass one : House.classes(bundle)) {
                for (Dependency dependency : one.getDirectDependenciesFromSelf()) {
                    String target = dependency.getTargetClass().getBaseComponentType().getName();
                    String other = House.bundleOf(target);
                    if (!other.isEmpty()
                            && !other.equals(bundle)
                            && !House.SHARED.contains(other)) {
                        found.add(one.getName() + " knows " + target);
                    }
                }
            }
        }
        assertThat(found.stream().distinct().toList()).isEmpty();
    }

    @Test
    void librariesStayWithTheirOwners() {
        List<String> found = new ArrayList<>();
        for (String bundle : House.jars().keySet()) {
            for (JavaClass one : House.classes(bundle)) {
                for (Dependency dependency : one.getDirectDependenciesFromSelf()) {
                    String target = dependency.getTargetClass().getBaseComponentType().getName();
                    OWNERS.forEach((library, owners) -> {
                        if (target.startsWith(library + ".") && !owners.contains(bundle)) {
                            found.add(one.getName() + " knows " + target);
                        }
                    });
                }
            }
        }
        assertThat(found.stream().distinct().toList()).isEmpty();
    }

    @Test
    void everyPackageSaysThatNothingIsNullUnlessMarked() {
        Set<String> marked =
                ALL.stream()
                        .filter(it -> it.getSimpleName().equals("package-info"))
                        .filter(it -> it.isAnnotatedWith("org.jspecify.annotations.NullMarked"))
                        .map(JavaClass::getPackageName)
                        .collect(java.util.stream.Collectors.toSet());
        List<String> unmarked =
                ALL.stream()
                        .map(JavaClass::getPackageName)
                        .distinct()
                        .filter(it -> !marked.contains(it))
                        .toList();

        assertThat(unmarked).isEmpty();
    }

    /** 'Key manager' is Java's term for the source of a TLS certificate. */
    @Test
    void namesSayWhatAThingIs() {
        noClasses()
                .should()
                .haveNameMatching(".*(Util|Utils|Utilities|(?<!Key)Manager|Helper|Impl)(\\$.*)?")
                .orShould()
                .haveSimpleNameStartingWith("Abstract")
                .check(ALL);
    }

    @Test
    void pureRoomsAskNeitherClockNorDice() {
        noClasses()
                .that()
                .resideInAnyPackage(PURE)
                .should()
                .accessTargetWhere(
                        new DescribedPredicate<JavaAccess<?>>("the clock or randomness") {
                            @Override
                            public boolean test(JavaAccess<?> access) {
                                return unpredictable(
                                        access.getTargetOwner().getName(), access.getName());
                            }
                        })
                .check(ALL);
    }

    private static boolean unpredictable(String owner, String member) {
        boolean clock =
                owner.equals("java.lang.System")
                        && Set.of("currentTimeMillis", "nanoTime").contains(member);
        boolean now = owner.startsWith("java.time.") && member.equals("now");
        boolean system = owner.equals("java.time.Clock") && member.startsWith("system");
        boolean dice =
                Stream.of(
                                "java.util.Random",
                                "java.util.SplittableRandom",
                                "java.util.concurrent.ThreadLocalRandom",
                                "java.security.SecureRandom")
                        .anyMatch(owner::equals);
        boolean id = owner.equals("java.util.UUID") && member.equals("randomUUID");
        boolean maths = owner.equals("java.lang.Math") && member.equals("random");
        return clock || now || system || dice || id || maths;
    }

    @Test
    void nobodyPrintsStackTracesButTheCrashLog() {
        noClasses()
                .that()
                .doNotHaveFullyQualifiedName("io.runink.kernel.home.CrashLog")
                .should()
                .accessTargetWhere(
                        new DescribedPredicate<JavaAccess<?>>("a printed stack trace") {
                            @Override
                            public boolean test(JavaAccess<?> access) {
                                return access.getName().equals("printStackTrace");
                            }
                        })
                .check(ALL);
    }

    /** The released API has the stored form of some attributes, to which that class delegates. */
    @Test
    void onlyRunAttributesReadsOrWritesTheReservedEntriesOfARun() throws IOException {
        String map =
                "(RunOrigin|RunRequest|Assignment)\\.again|(RunCause|BookmarkMode|InternalPurpose)\\.(addedTo|removedFrom)|(BookmarkMode|InternalPurpose)\\.of|RunCause\\.triggered|RunOrigin\\.withAgain";
        assertThat(
                        ALL.stream()
                                .filter(it ->
                                        !it.getName()
                                                .matches(
                                                        "io\\.runink\\.(api\\..*|support\\.run\\.RunAttributes)"))
                                .flatMap(it -> it.getCodeUnitAccessesFromSelf().stream())
                                .filter(it ->
                                        (it.getTargetOwner().getSimpleName() + "." + it.getName())
                                                .matches(map))
                                .map(Object::toString))
                .isEmpty();
        assertThat(
                        House.sourcesWith(
                                "RunCause\\.(LINEAGE|REVISION)|RunOrigin\\.(EXCLUSIVE|OTHER_VALUES)|RunRequest\\.(NEW_SLICES|ONE_OFF)"))
                .containsExactlyInAnyOrder("RunAttributes", "RunRequest");
        assertThat(House.sourcesWith("\"/(RESTART|KEEP|trigger|user|purpose|settings/)\""))
                .containsExactlyInAnyOrder("RunAttributes", "RunCause", "InternalPurpose");
    }

    @Test
    void factsAreNotRecoveredFromTheWordsOfAProblem() throws IOException {
        String words = "\\.(message|remedy|reason|why)\\(\\)";
        String inspection =
                words
                        + "\\s*\\.(contains|startsWith|endsWith|matches|indexOf|split|substring)\\(|matcher\\(\\w+"
                        + words;

        assertThat(House.sourcesWith(inspection))
                .as("give the fact a field; StoredSentences has those that stored runs lack")
                .containsExactlyInAnyOrder(
                        // Like StoredSentences, these write the stored sentence that they read.
                        "ReadGaps",
                        "TextGaps",
                        "RowResolutions",
                        // These translate the messages of libraries.
                        "OdcsMessageTranslator",
                        "QueryChecker",
                        // This one removes a promise from the remedies of pinned plugins.
                        "RunTask",
                        // The errors of these have one code each, which is a released promise.
                        "Definitions",
                        "EnvironmentSelection");
    }
}
