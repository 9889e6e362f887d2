package io.runink.barn.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.Bookmark;
import io.runink.api.run.RunRecord.Publication;
import io.runink.api.run.RunStatus;
import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.barn.state.testing.Samples;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class BookmarksTest {

    private final InMemoryBarn barn = new InMemoryBarn();

    @BeforeEach
    void register() {
        barn.submit(Samples.herd("farm"));
    }

    @Test
    void theNextRunReadsOnWhereTheCommittedOneEnded() {
        assertThat(bookmark()).isEmpty();

        commit("r1", "", "a");
        assertThat(bookmark()).isEqualTo("a");
        barn.submit(Samples.end("r1", RunStatus.COMPLETED));
        commit("r2", "a", "b");

        assertThat(bookmark()).isEqualTo("b");
        assertThat(barn.image().bookmark("farm", "Readings", "other")).isEmpty();
        assertThat(barn.image().bookmark("farm", "Other", "in")).isEmpty();
    }

    @Test
    void aCommitWithoutAReportMovesBookmarksToo() {
        barn.submit(new BarnCommand.CommitRun("r1", run("r1"), List.of(), null, read("", "a")));

        assertThat(bookmark()).isEqualTo("a");
    }

    @Test
    void twoRunsNeverCommitTheSameRows() {
        long first = run("r1");
        long second = run("r2");
        barn.submit(committing("r1", first, "", "a"));

        assertThatThrownBy(() -> barn.submit(committing("r2", second, "", "b")))
                .hasMessageStartingWith("RNK-BARN-019")
                .hasMessageContaining("start the run again");
        assertThatThrownBy(() -> barn.submit(holding("r2", second, "", "b")))
                .hasMessageStartingWith("RNK-BARN-019");
        assertThat(bookmark()).isEqualTo("a");
        assertThat(status("r2")).isEqualTo(RunStatus.RUNNING);
    }

    @Test
    void theBookmarksOfAHeldRunWaitUntilItIsPublished() {
        barn.submit(holding("r1", run("r1"), "", "a"));
        assertThat(bookmark()).isEmpty();

        barn.submit(Samples.release("r1", true));

        assertThat(bookmark()).isEqualTo("a");
    }

    @Test
    void aDiscardedRunLeavesNoBookmark() {
        barn.submit(holding("r1", run("r1"), "", "a"));
        barn.submit(Samples.release("r1", false));
        barn.submit(Samples.end("r1", RunStatus.CANCELLED));

        assertThat(bookmark()).isEmpty();
        assertThat(barn.image().progress()).isEmpty();
    }

    @Test
    void aHeldRunThatWasOvertakenCanOnlyBeDiscarded() {
        barn.submit(holding("r1", run("r1"), "", "a"));
        commit("r2", "", "b");

        assertThatThrownBy(() -> barn.submit(Samples.release("r1", true)))
                .hasMessageStartingWith("RNK-BARN-019")
                .hasMessageContaining("runi runs discard r1");
        assertThat(status("r1")).isEqualTo(RunStatus.HELD);
        barn.submit(Samples.release("r1", false));
        assertThat(bookmark()).isEqualTo("b");
    }

    @Test
    void theRowsOfACommittedRunThatIsGivenUpAreReadAgain() {
        commit("r1", "", "a");
        barn.submit(Samples.end("r1", RunStatus.COMPLETED));
        commit("r2", "a", "b");

        barn.submit(Samples.release("r2", false));
        barn.submit(Samples.end("r2", RunStatus.FAILED));

        assertThat(bookmark()).isEqualTo("a");
    }

    @Test
    void aRunThatIsGivenUpDoesNotMoveTheBookmarkOfALaterOne() {
        commit("r1", "", "a");
        commit("r2", "a", "b");

        barn.submit(Samples.release("r1", false));

        assertThat(bookmark()).isEqualTo("b");
    }

    @Test
    void aResetScenarioReadsAll() {
        commit("r1", "", "a");
        barn.submit(new BarnCommand.ResetBookmarks("farm", "Read"));
        assertThat(bookmark()).isEqualTo("a");

        barn.submit(new BarnCommand.ResetBookmarks("farm", "Readings"));

        assertThat(bookmark()).isEmpty();
        barn.submit(new BarnCommand.ResetBookmarks("farm", "Readings"));
        assertThatThrownBy(() -> barn.submit(new BarnCommand.ResetBookmarks("sea", "Readings")))
                .hasMessageStartingWith("RNK-BARN-001");
    }

    @Test
    void aScenarioWhoseNameBeginsLikeAPathKeepsItsBookmarks() {
        barn.submit(
                new BarnCommand.OpenRun(
                        "r1", "farm", "Readings/North", "sha256:d", List.of(), Samples.START));
        long token = barn.submit(Samples.assign("r1"));
        barn.submit(committing("r1", token, "", "a"));

        barn.submit(new BarnCommand.ResetBookmarks("farm", "Readings"));

        assertThat(barn.image().bookmark("farm", "Readings/North", "in")).isEqualTo("a");
    }

    @Test
    void aBookmarkIsBoundedInBytes() {
        long token = run("r1");
        String longest = "ü".repeat(Bookmarks.BYTES_MAX / 2);

        assertThatThrownBy(() -> barn.submit(committing("r1", token, "", longest + "x")))
                .hasMessageStartingWith("RNK-BARN-011");
        barn.submit(committing("r1", token, "", longest));
        assertThat(bookmark()).isEqualTo(longest);
    }

    @Test
    void noRowIsBothReplayedAndDiscarded() {
        long first = run("r1");
        long second = run("r2");
        barn.submit(replaying("r1", first, "", "1 r1"));

        assertThatThrownBy(() -> barn.submit(replaying("r2", second, "", "1 r2")))
                .hasMessageStartingWith("RNK-BARN-047")
                .hasMessageContaining("start the run again");
        assertThatThrownBy(() -> barn.submit(discard("", "1 no")))
                .hasMessageStartingWith("RNK-BARN-047");
        barn.submit(discard("1 r1", "1 r1, 2 no"));
        barn.submit(discard("1 r1", "1 r1, 2 no"));

        assertThat(barn.image().settled("farm", "r0")).isEqualTo("1 r1, 2 no");
        assertThatThrownBy(() -> barn.submit(discard("1 r1, 2 no", "x".repeat(65 * 1024))))
                .hasMessageStartingWith("RNK-BARN-011");
    }

    @Test
    void theRowsOfAReplayThatIsGivenUpAreFree() {
        barn.submit(replaying("r1", run("r1"), "", "1 r1"));

        barn.submit(Samples.release("r1", false));

        assertThat(barn.image().settled("farm", "r0")).isEmpty();
    }

    @Test
    void aScenarioThatReadsAllAgainForgetsNoReplay() {
        barn.submit(replaying("r1", run("r1"), "", "1 r1"));

        barn.submit(new BarnCommand.ResetBookmarks("farm", "Readings"));
        barn.submit(new BarnCommand.ResetBookmarks("farm", ""));

        assertThat(barn.image().settled("farm", "r0")).isEqualTo("1 r1");
    }

    private static BarnCommand discard(String seen, String settled) {
        return new BarnCommand.DiscardRows("farm", "r0", seen, settled);
    }

    /** A run that replays rows of r0. */
    private static BarnCommand replaying(String run, long token, String from, String to) {
        return new BarnCommand.CommitRun(
                run,
                token,
                List.of(new Publication("/stage/a", "/out/a", "00ff")),
                Samples.report(run, RunStatus.COMPLETED),
                new TreeMap<>(Map.of("dlq:r0", new Bookmark(from, to))));
    }

    @Test
    void aBarnKeepsItsIdentityAndRevealsNoSalt() {
        String id = barn.id();
        commit("r1", "", "a");

        assertThat(barn.id()).isEqualTo(id).matches("[0-9a-f]{32}");
        assertThat(State.EMPTY.salted("b3RoZXI=").decisions().id()).isNotEqualTo(id);
    }

    private String bookmark() {
        return barn.image().bookmark("farm", "Readings", "in");
    }

    private RunStatus status(String run) {
        BarnImage image = barn.image();
        return java.util.Objects.requireNonNull(image.runs().get(run)).status();
    }

    /** Opens and places a run; returns its token. */
    private long run(String run) {
        barn.submit(Samples.open(run));
        return barn.submit(Samples.assign(run));
    }

    private void commit(String run, String from, String to) {
        barn.submit(committing(run, run(run), from, to));
    }

    private static BarnCommand committing(String run, long token, String from, String to) {
        return new BarnCommand.CommitRun(
                run,
                token,
                List.of(new Publication("/stage/a", "/out/a", "00ff")),
                Samples.report(run, RunStatus.COMPLETED),
                read(from, to));
    }

    private static BarnCommand holding(String run, long token, String from, String to) {
        return new BarnCommand.HoldRun(
                run, token, List.of(), Samples.report(run, RunStatus.HELD), read(from, to));
    }

    private static SortedMap<String, Bookmark> read(String from, String to) {
        return new TreeMap<>(Map.of("in", new Bookmark(from, to)));
    }
}
