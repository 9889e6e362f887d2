package io.runink.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.dag.Authority;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.error.Outcome;
import io.runink.api.herd.Herd;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.plan.Plan;
import io.runink.api.plan.SlicePlan;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.plugin.FormatOption;
import io.runink.api.plugin.Plugin;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class SourceGroupsTest {

    private static final String SNAPSHOT = "group=text:snapshot:one snapshot";

    /** Plans one source for each group name; an empty name means no group. */
    private static Outcome<Plan> plan(
            String option, Map<String, Authority> authorities, List<String> groups) {
        Dag chain = Pipelines.chain(groups.size());
        List<Node> nodes = new ArrayList<>(chain.nodes());
        for (int i = 0; i < groups.size(); i++) {
            SortedMap<String, List<String>> options = new TreeMap<>();
            if (!groups.get(i).isEmpty()) {
                options.put("group", List.of(groups.get(i)));
            }
            String name = nodes.get(i).name();
            nodes.set(i, new Node.Source(name, "db://host/" + name, "Reading", true, options));
        }
        ConnectorDescriptor connector =
                new ConnectorDescriptor(
                        "db",
                        List.of("source"),
                        "db",
                        List.of(),
                        List.of(FormatOption.parse(option)),
                        List.of());
        Plugin database =
                new Plugin("db", "1.0.0", "00", Path.of("db.jar"), List.of(connector), List.of());
        return new AuthorityPlanner()
                .plan(
                        chain.with(chain.labels(), nodes, new TreeMap<>(authorities)),
                        Pipelines.DIGEST,
                        Herd.named("meteo"),
                        IsolationLevel.FULL,
                        List.of(database, Pipelines.FILES, Pipelines.TYPES, Pipelines.VALUES));
    }

    @Test
    void sourcesOfAGroupShareOneSliceInTheirOrder() {
        Plan plan = plan(SNAPSHOT, Map.of(), List.of("shop", "", "shop", "crm")).orThrow();

        assertThat(plan.slices())
                .extracting(SlicePlan::nodes)
                .containsExactly(
                        List.of("source-1", "source-3"),
                        List.of("source-2"),
                        List.of("source-4"),
                        List.of("sink", "dlq"));
        assertThat(plan.sliceOf("source-3").reason()).contains("2 sources of group 'shop'");
    }

    @Test
    void twoHundredTablesNeedTwoSlices() {
        assertThat(plan(SNAPSHOT, Map.of(), Collections.nCopies(200, "shop")).orThrow().slices())
                .hasSize(2);
    }

    @Test
    void anUnrelatedOptionWithTheSameNameGroupsNothing() {
        Plan plan = plan("group=text::consumer group", Map.of(), List.of("a", "a")).orThrow();

        assertThat(plan.slices()).hasSize(3);
    }

    @Test
    void sourcesWithDifferentSecretsCannotShareASlice() {
        Map<String, Authority> secrets =
                Map.of("source-2", new Authority(List.of("admin"), List.of()));

        assertThatThrownBy(() -> plan(SNAPSHOT, secrets, List.of("shop", "shop")).orThrow())
                .hasMessageContaining("RNK-PLAN-022")
                .hasMessageContaining("'source-1' and 'source-2' of group 'shop'");
    }
}
