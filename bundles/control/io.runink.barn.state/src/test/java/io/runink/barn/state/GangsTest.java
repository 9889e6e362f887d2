package io.runink.barn.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnCommand.EnqueueRun;
import io.runink.api.barn.BarnCommand.JoinNode;
import io.runink.api.barn.BarnCommand.LoseNode;
import io.runink.api.barn.BarnCommand.PlaceRun;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.Plan;
import io.runink.api.plan.Resources;
import io.runink.api.plan.SlicePlan;
import io.runink.api.run.NodeFit;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.Reach;
import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.barn.state.testing.Samples;
import io.runink.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Uses a run of three slices on nodes with capacity for two; only the first node has its files. */
final class GangsTest {

    private static final String FILES = "4f6a /files";

    private final InMemoryBarn barn = new InMemoryBarn();

    @BeforeEach
    void join() {
        barn.submit(Samples.herd("farm"));
        barn.submit(new JoinNode(Samples.offer("n1", FILES), 1, Samples.START));
        barn.submit(new JoinNode(Samples.offer("n2"), 1, Samples.START));
        barn.submit(new JoinNode(Samples.offer("n3"), 1, Samples.START));
    }

    private static EnqueueRun gang(String run, boolean outside) {
        Plan one = Samples.assignment(run).plan();
        List<SlicePlan> slices =
                Stream.of("source", "steps", "sink")
                        .map(it ->
                                new SlicePlan(it, List.of(it), Resources.STANDARD, List.of(), ""))
                        .toList();
        Plan plan = new Plan(one.dagDigest(), one.herd(), one.isolation(), slices, List.of());
        return new EnqueueRun(
                Samples.enqueue(run).opened(),
                new QueuedRun(new Assignment(run, "n1", plan, 0), Samples.START, null)
                        .reaching(
                                new Reach(
                                        new TreeSet<>(Set.of(FILES)),
                                        outside,
                                        0,
                                        new TreeSet<>(Set.of("steps")))));
    }

    private static PlaceRun placed(String run, String slice, String node) {
        return new PlaceRun(
                run,
                NodeFit.capacity(Samples.offer("n1")),
                Samples.START,
                new TreeMap<>(Map.of(slice, node)));
    }

    private void fill(String run, String node) {
        barn.submit(Samples.enqueue(run, false));
        barn.submit(new PlaceRun(run, NodeFit.capacity(Samples.offer(node))));
    }

    @Test
    void itsGuestsTakeRoomOnTheirNode() {
        barn.submit(gang("g", false));
        barn.submit(placed("g", "steps", "n2"));
        fill("r1", "n2");

        assertThatThrownBy(() -> fill("r2", "n2")).hasMessageContaining("needs capacity");
    }

    @Test
    void itIsPlacedWholeOrNotAtAll() {
        fill("r1", "n2");
        fill("r2", "n2");
        barn.submit(gang("g", false));

        assertThatThrownBy(() -> barn.submit(placed("g", "steps", "n2")))
                .hasMessageStartingWith("RNK-BARN-051")
                .hasMessageContaining("has insufficient free capacity");
        assertThatThrownBy(() -> barn.submit(placed("g", "sink", "n3")))
                .hasMessageContaining("cannot host slice 'sink'");
        assertThatThrownBy(() -> barn.submit(placed("g", "steps", "n9")))
                .hasMessageContaining("node 'n9' is not registered");
        assertThatThrownBy(
                        () -> barn.submit(new PlaceRun("g", NodeFit.capacity(Samples.offer("n1")))))
                .hasMessageContaining("needs capacity");
        assertThat(barn.image().assignments()).doesNotContainKey("g");
    }

    @Test
    void itBeginsAnewWhenANodeWithGuestsIsLostAndItsFormerAttemptIsFenced() {
        barn.submit(gang("g", false));
        long token = barn.submit(placed("g", "steps", "n2"));

        barn.submit(new LoseNode("n2", 1, Samples.START));

        assertThat(barn.image().waiting())
                .singleElement()
                .satisfies(it -> {
                    assertThat(it.portable()).containsExactly("steps");
                    assertThat(it.assignment().guests()).isEmpty();
                });
        assertThatThrownBy(() -> barn.submit(placed("g", "steps", "n2")))
                .hasMessageContaining("is lost");
        barn.submit(placed("g", "steps", "n3"));
        assertThatThrownBy(() -> barn.submit(new BarnCommand.CommitRun("g", token, List.of())))
                .hasMessageContaining("token");
    }

    @Test
    void oneThatCommitsOrWritesToOtherSystemsStaysWithItsCoordinator() {
        barn.submit(gang("g1", false));
        barn.submit(
                new BarnCommand.CommitRun(
                        "g1", barn.submit(placed("g1", "steps", "n2")), List.of()));
        barn.submit(gang("g2", true));
        barn.submit(placed("g2", "steps", "n2"));
        barn.submit(new JoinNode(Samples.offer("n3", FILES), 1, Samples.START));

        barn.submit(new LoseNode("n2", 1, Samples.START));

        assertThat(barn.image().assignments().values())
                .extracting(Assignment::agent)
                .containsExactly("n1", "n1");
    }

    @Test
    void onlyGangsNeedTheFourthFormat() {
        EnqueueRun together = Samples.enqueue("r", false, FILES);
        PlaceRun whole = new PlaceRun("r", NodeFit.capacity(Samples.offer("n1")));

        assertThat(FormatVersion.of(gang("g", false))).isEqualTo(FormatVersion.FOURTH);
        assertThat(FormatVersion.of(placed("g", "steps", "n2"))).isEqualTo(FormatVersion.FOURTH);
        assertThat(FormatVersion.of(together)).isEqualTo(FormatVersion.THIRD);
        assertThat(Json.text(together) + Json.text(whole)).doesNotContain("portable", "guests");
    }
}
