package io.runink.house;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Only {@code io.runink.api.flow} decides which columns of a pipeline are protected. */
final class ColumnProtectionTest {

    private static final String FIELD = "io.runink.api.contract.Field.";

    /** These packages compute the labels, apply masks, or read, write and compare contracts. */
    private static final String OWNERS =
            "(api\\.(flow|contract|evolution)|spi|authoring|evolution|json|barn|contract|step"
                    + "|compile\\.contract)\\..*";

    /**
     * The compiler infers contracts and places masks before a DAG exists, and the result is part of
     * its digest. {@code LabelAgreementTest} compares its findings with the labels.
     */
    private static final String COMPILER =
            """
            api.dag.Dag
            compile.binding.StepResolver
            compile.lowering.DagBuilder
            compile.masking.InheritedProtection
            compile.masking.LabelFlow
            compile.masking.MaskedPaths
            compile.masking.MaskingCheck
            compile.masking.StepMasks
            compile.sentence.SentenceBinder
            compile.typing.ContractInference
            compile.typing.PluginStepChecker
            compile.typing.QueryColumns
            compile.typing.ShapeInference
            """;

    /** These show, copy or compare declarations. Remove names from the list; add none. */
    private static final String READERS =
            """
            audit.PrivacyCheck
            audit.golden.GoldenHeader
            cli.contract.ContractScreen
            cli.explain.ExplainScreen
            compliance.pipeline.PersonalColumn
            delivery.draft.DraftCompiler
            preview.ContractEnforcement
            preview.DefaultRowRemoval
            quarantine.replay.Assignments
            registry.contract.ColumnCopies
            registry.contract.Reading
            registry.contract.RecordedLabels
            registry.contract.SinkMasks
            scaffold.ReplicationTagOptions
            servicekit.dataset.ScenarioTags
            """;

    @Test
    void noFurtherClassReadsTheMarksOfAColumn() {
        SortedSet<String> found = callers(FIELD + "pii", FIELD + "masking", FIELD + "sensitive");
        found.removeIf(it -> it.matches(OWNERS));

        assertThat(found)
                .as("ask ColumnLabels, because a mark does not follow the values of a column")
                .containsExactlyInAnyOrderElementsOf((COMPILER + READERS).lines().toList());
    }

    @Test
    void onlyTheFlowAnalysisInterpretsTheColumnsOfAQuery() {
        assertThat(callers("io.runink.api.dag.QueryLink.of"))
                .as("ask ColumnFlow, which also traces the other steps")
                .containsExactly("api.dag.QueryLink", "api.flow.PluginLinks");
    }

    private static SortedSet<String> callers(String... methods) {
        Set<String> targets = Set.of(methods);
        SortedSet<String> found = new TreeSet<>();
        for (String bundle : House.jars().keySet()) {
            for (JavaClass type : House.classes(bundle)) {
                if (type.getAccessesFromSelf().stream()
                        .map(it -> it.getTargetOwner().getName() + "." + it.getName())
                        .anyMatch(targets::contains)) {
                    found.add(type.getName().replaceAll("^io\\.runink\\.|\\$.*", ""));
                }
            }
        }
        return found;
    }
}
