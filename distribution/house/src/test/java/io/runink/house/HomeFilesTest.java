package io.runink.house;

import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Only {@code FileKind} says where governance files are, and few classes know how they travel. */
final class HomeFilesTest {
    private static final Pattern DIRECTORY =
            Pattern.compile(
                    "home(\\(\\))?\\s*\\.resolve\\(\"(contracts|dags|erasures|history|lineage|logs"
                            + "|profiles|quarantine|rows|shared|staged|undo)[\"/]");

    @Test
    void noBundleBuildsThePathOfAGovernanceDirectory() throws IOException {
        List<String> found = new ArrayList<>();
        for (Path source : House.sources()) {
            if (DIRECTORY.matcher(Files.readString(source)).find()) {
                found.add(String.valueOf(source.getFileName()));
            }
        }

        // These belong to the released API, which cannot depend on a library.
        assertThat(found).containsExactlyInAnyOrder("ServerLog.java", "RowIndex.java");
    }

    /** The Barn's module provides the replica. */
    @Test
    void onlyHomeStoreAndItsImplementationsAskWhetherFilesAreReplicated() {
        noClasses()
                .that()
                .resideOutsideOfPackage("io.runink.barn..")
                .and()
                .areNotAssignableTo("io.runink.support.home.HomeStore")
                .should()
                .accessTargetWhere(
                        target(name("active"))
                                .and(target(owner(assignableTo("io.runink.api.node.HomeReplica")))))
                .check(House.all());
    }

    @Test
    void theStoresAndTheCallersThatKnowOfClusterFactsAreFew() throws IOException {
        assertThat(House.sourcesWith("implements HomeStore\\b"))
                .containsExactlyInAnyOrder("ErasureStore", "RunReplica", "ServiceStore");
        assertThat(House.sourcesWith("\\.usesFacts\\("))
                .containsExactlyInAnyOrder("ClusterRequestKeys", "ClusterSettings", "ErasureLock");
    }
}
