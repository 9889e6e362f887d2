package io.runink.agent.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.dag.RunPolicy;
import io.runink.api.plan.Resources;
import io.runink.api.plan.SlicePlan;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class StartScheduleTest {

    private static final List<SlicePlan> PLANS =
            Stream.of("a", "b", "c", "d", "sink").map(StartScheduleTest::plan).toList();

    private static SlicePlan plan(String node) {
        return new SlicePlan(node, List.of(node), Resources.STANDARD, List.of(), "test", null);
    }

    private static Dag dag() {
        return new Dag(
                Dag.FORMAT,
                "s",
                "h",
                new TreeMap<>(),
                List.of(),
                List.of(
                        new Node.Source("a", "csv://a.csv", "C", true),
                        new Node.Source("b", "csv://b.csv", "C", true),
                        new Node.Source("c", "csv://c.csv", "C", true),
                        new Node.Source("d", "csv://d.csv", "C", true),
                        new Node.Sink("sink", "csv://out.csv", "C")),
                List.of(),
                List.of(),
                new TreeMap<>(),
                RunPolicy.NONE);
    }

    @Test
    void sourcesBeyondThoseReadTogetherWaitForOneBeforeThem() {
        StartSchedule turns = new StartSchedule(dag(), PLANS, 2);

        assertThat(turns.first()).extracting(SlicePlan::name).containsExactly("a", "b", "sink");
        assertThat(turns.next(Set.of())).isEmpty();
        assertThat(turns.next(Set.of("b"))).map(SlicePlan::name).contains("c");
        assertThat(turns.next(Set.of("b"))).isEmpty();
        assertThat(turns.waiting()).extracting(SlicePlan::name).containsExactly("d");
        assertThat(turns.next(Set.of("a", "b", "c"))).map(SlicePlan::name).contains("d");
        assertThat(turns.next(Set.of("a", "b", "c", "d"))).isEmpty();
    }

    @Test
    void groupLeavesItsTurnToTheSourcesBetweenItsMembers() {
        SlicePlan group =
                new SlicePlan("ad", List.of("a", "d"), Resources.STANDARD, List.of(), "test", null);

        StartSchedule turns = new StartSchedule(dag(), List.of(group, plan("b"), plan("c")), 1);

        assertThat(turns.first()).extracting(SlicePlan::name).containsExactly("ad", "b");
        assertThat(turns.next(Set.of("b"))).map(SlicePlan::name).contains("c");
    }

    @Test
    void whatCanBeReadTogetherStartsAtOnce() {
        assertThat(new StartSchedule(dag(), PLANS, 4).waiting()).isEmpty();
    }
}
