package io.runink.agent.bookmark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.barn.Bookmark;
import io.runink.api.plan.RowReplay;
import io.runink.api.run.BookmarkMode;
import io.runink.spi.change.LogBookmark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SourceBookmarksTest {

    private static final String PROD = "store://db:5000/prod";
    private static final String DEV = "store://db:5000/dev";
    private static final String OTHER = "store://db:5000/other";
    private static final BookmarkMode KEEP = new BookmarkMode(BookmarkMode.Kind.KEEP, "");

    private final ScenarioRuns runs = new ScenarioRuns();

    private static void rejected(ScenarioRuns.Run run, String code) {
        assertThatThrownBy(() -> run.to("9")).hasMessageStartingWith(code);
    }

    @Test
    void aCopyWithAnotherSinkTakesNoRowsFromTheOriginal() {
        assertThat(runs.into(PROD).to("1")).isEmpty();
        assertThat(runs.into(DEV).to("2")).isEmpty();
        assertThat(runs.warnings).containsExactly("RNK-AGENT-082");
        assertThat(runs.into(PROD).to("3")).isEqualTo("1");
        assertThat(runs.into(DEV).to("3")).isEqualTo("2");
        assertThat(runs.warnings).isEmpty();
    }

    @Test
    void aCopyWithAnotherSinkCannotUseTheConsumerOfTheOriginal() {
        String consumer =
                runs.into(PROD).capturing().start().logs().values().iterator().next().consumer();
        String position = new LogBookmark(consumer, Instant.EPOCH, false, 0, "1").text();
        runs.into(PROD).capturing().to(position);

        rejected(runs.into(DEV).capturing(), "RNK-AGENT-120");
        assertThat(runs.into(PROD).capturing().to(position)).isEqualTo(position);

        runs.into(DEV)
                .capturing()
                .mode(new BookmarkMode(BookmarkMode.Kind.RESTART, ""))
                .to(position);
        assertThat(runs.into(DEV).capturing().to(position)).isEqualTo(position);
    }

    @Test
    void anInternalRunReadsNoChangeLog() {
        assertThat(runs.into(PROD).capturing().start().logs()).isNotEmpty();
        assertThat(runs.into(PROD).capturing().internal().start().logs()).isEmpty();
    }

    @Test
    void aBookmarkFollowsTheAddressOfAConnection() {
        runs.into(PROD, "csv://out/").to("1");

        assertThat(connected("store://db:5000").to("2")).isEqualTo("1");
        assertThat(runs.warnings).isEmpty();
        rejected(connected("store://other:5000"), "RNK-AGENT-080");
        assertThat(runs.into(PROD, "csv://out/").to("3")).isEqualTo("2");
    }

    private ScenarioRuns.Run connected(String source) {
        return runs.into("store://{dwh}", "csv://{files}/")
                .from("store://{shop}/orders")
                .connection("shop", source)
                .connection("dwh", PROD)
                .connection("files", "out");
    }

    @Test
    void anotherValueOfAParameterReadsAllRowsWithAWarning() {
        runs.into(PROD).option("query", "{least}").parameter("least", "1").to("1");

        assertThat(runs.into(PROD).option("query", "{least}").parameter("least", "2").to("2"))
                .isEmpty();
        assertThat(runs.warnings).containsExactly("RNK-AGENT-082");
    }

    @Test
    void againAffectsOnlyItsOwnSinks() {
        runs.into(PROD).to("1");
        runs.into(DEV).to("1");
        assertThat(runs.into(DEV).mode(BookmarkMode.RESTART).to("2")).isEmpty();
        assertThat(runs.into(PROD).output(OTHER).mode(BookmarkMode.RESTART).to("2")).isEmpty();
        assertThat(runs.into(PROD).to("3")).isEqualTo("1");
        assertThat(runs.into(DEV).to("3")).isEqualTo("2");
    }

    @Test
    void deploymentsWithDifferentOutputsEachReadAllRows() {
        for (String name : new String[] {"a", "b"}) {
            assertThat(
                            runs.into("csv://out/")
                                    .deployment(name)
                                    .output("csv://" + name + "/")
                                    .to(name))
                    .isEmpty();
        }
        assertThat(runs.into("csv://out/").deployment("a").output("csv://a/").to("2"))
                .isEqualTo("a");
    }

    @Test
    void deploymentsWithDifferentInputsEachContinueIntoOneSink() {
        assertThat(runs.into(PROD).deployment("a").input(DEV).to("1")).isEmpty();
        assertThat(runs.into(PROD).deployment("b").input(OTHER).to("2")).isEmpty();
        assertThat(runs.into(PROD).deployment("a").input(DEV).to("3")).isEqualTo("1");
        rejected(runs.into(PROD).deployment("a").input(DEV + "2"), "RNK-AGENT-080");
    }

    @Test
    void aDeploymentThatReplacesItsOutputReadsAllOfItsInput() {
        runs.into("csv://out/").deployment("a").input(DEV).output("csv://all.csv").to("1");
        assertThat(runs.bookmarks).isEmpty();
    }

    @Test
    void aDryRunReadsAllOfTheInputOfADeployment() {
        runs.into(PROD).deployment("a").input(DEV).to("1");
        assertThat(runs.into(PROD).deployment("a").input(DEV).output("csv:///dev/null").to("2"))
                .isEmpty();
        assertThat(runs.warnings).isEmpty();
    }

    @Test
    void aSingleRunWithAnotherInputOrOutputMovesNoBookmark() {
        runs.into(PROD).to("1");
        assertThat(runs.into(PROD).output("csv://try.csv").to("2")).isEqualTo("1");
        assertThat(runs.into(PROD).input(OTHER).to("3")).isEmpty();
        assertThat(runs.into(PROD).to("4")).isEqualTo("1");
        rejected(runs.into(PROD, DEV).output("csv://try.csv"), "RNK-AGENT-081");
    }

    @Test
    void anotherUriQueryOrCursorIsRejectedUntilTheUserDecides() {
        runs.into(PROD).to("1");
        rejected(runs.into(PROD).from(OTHER), "RNK-AGENT-080");
        rejected(runs.into(PROD).option("query", "SELECT 1"), "RNK-AGENT-080");
        rejected(runs.into(PROD).option("since", "id"), "RNK-AGENT-080");
        assertThat(runs.into(PROD).option("lag", "5m").to("2")).isEqualTo("1");
        assertThat(runs.into(PROD).from(OTHER).mode(KEEP).to("3")).isEqualTo("2");
        assertThat(runs.into(PROD).from(OTHER).to("4")).isEqualTo("3");
        assertThat(runs.into(PROD).mode(BookmarkMode.RESTART).to("5")).isEmpty();
        assertThat(runs.into(PROD).to("6")).isEqualTo("5");
    }

    @Test
    void anAddedSinkIsRejectedAndARemovedOneIsNot() {
        runs.into(PROD).to("1");
        rejected(runs.into(PROD, DEV), "RNK-AGENT-081");
        assertThat(runs.into(PROD, DEV).mode(KEEP).to("2")).isEqualTo("1");
        assertThat(runs.into(DEV).to("3")).isEqualTo("2");
    }

    @Test
    void aRunWithSomeOfTheSinksLeavesTheOthersAtTheirPosition() {
        runs.into(PROD, DEV).to("1");
        assertThat(runs.into(DEV).to("2")).isEqualTo("1");
        assertThat(runs.warnings).containsExactly("RNK-AGENT-082");
        rejected(runs.into(PROD, DEV), "RNK-AGENT-081");
        rejected(runs.into(PROD, DEV).mode(KEEP), "RNK-AGENT-081");
        assertThat(runs.into(PROD).to("2")).isEqualTo("1");
        assertThat(runs.into(PROD, DEV).to("3")).isEqualTo("2");
        assertThat(runs.warnings).isEmpty();

        runs.into(DEV).mode(BookmarkMode.RESTART).to("4");
        BookmarkMode behind = new BookmarkMode(BookmarkMode.Kind.KEEP, PROD);
        assertThat(runs.into(PROD, DEV).mode(behind).to("5")).isEqualTo("3");
        assertThat(runs.bookmarks).hasSize(2);
    }

    @Test
    void aMovedFolderIsNotFilledAgain(@TempDir Path moved) throws IOException {
        runs.into(PROD).to("1");
        runs.into("csv://out/").to("2");
        Files.writeString(moved.resolve("r1.csv"), "id\n1\n");
        String uri = "csv://" + moved + "/";
        rejected(runs.into(uri), "RNK-AGENT-081");
        assertThatThrownBy(() -> runs.into(uri).mode(KEEP).to("3"))
                .hasMessageContaining("'csv:///w/out/', '" + PROD + "'");
        BookmarkMode former = new BookmarkMode(BookmarkMode.Kind.KEEP, "csv:///w/out/");
        assertThat(runs.into(uri).mode(former).to("3")).isEqualTo("2");
        assertThat(runs.into(uri).to("4")).isEqualTo("3");
    }

    @Test
    void aRenamedSourceContinues() {
        runs.into(PROD).to("1");
        assertThat(runs.into(PROD).named("renamed").to("2")).isEqualTo("1");
    }

    @Test
    void eachPartitionOfASourceIsADatasetButASinkIsOneForAllPartitions() {
        String daily = OTHER + "/{day}";
        assertThat(runs.into(PROD).from(daily).partition("2026-01-01").to("1")).isEmpty();
        assertThat(runs.into(PROD).from(daily).partition("2026-01-02").to("2")).isEmpty();
        assertThat(runs.into(PROD).from(daily).partition("2026-01-01").to("3")).isEqualTo("1");
        runs.into("csv://out/{day}/").partition("2026-01-01").to("4");
        assertThat(runs.into("csv://out/{day}/").partition("2026-01-02").to("5")).isEqualTo("4");
    }

    @Test
    void aStoredBookmarkContinuesUnderTheKeyThatEarlierVersionsRead() {
        runs.bookmarks.put("h/s/in", "1");
        assertThat(runs.into(PROD).to("2")).isEqualTo("1");
        assertThat(runs.warnings).isEmpty();
        assertThat(runs.bookmarks).containsEntry("h/s/in", "2");
        assertThat(runs.into(DEV).to("3")).isEmpty();
    }

    @Test
    void aStoredBookmarkStaysWithTheSinksThatEarlierRunsWrote() {
        runs.into("csv://out/").inEarlierVersion("1");
        assertThat(runs.into(DEV).to("2")).isEmpty();
        assertThat(runs.into("csv://out/").to("3")).isEqualTo("1");
    }

    @Test
    void allConsumersThatSharedAStoredBookmarkContinueFromItWithAWarning() {
        runs.into(PROD).inEarlierVersion("1");
        runs.into(DEV).inEarlierVersion("2");
        assertThat(runs.into(DEV).to("3")).isEqualTo("2");
        assertThat(runs.warnings).containsExactly("RNK-AGENT-082");
        assertThat(runs.into(PROD).to("4")).isEqualTo("2");
        assertThat(runs.warnings).containsExactly("RNK-AGENT-082");
        assertThat(runs.into(OTHER).to("5")).isEmpty();
        assertThat(runs.into(PROD).to("6")).isEqualTo("4");
    }

    @Test
    void aRunThatReadsNothingNewChangesNoEntry() {
        runs.into(PROD).to("1");
        assertThat(runs.into(PROD).start().moved(Map.of("in", "1"))).isEmpty();
    }

    @Test
    void aReplayCommitsOnlyIfTheBookmarksOfItsUpsertSinksAreUnchanged() {
        String table = "store://db:5000/copy";
        RowReplay replay = new RowReplay("h", "r1", "00", false, "", "1 " + RowReplay.ITSELF);
        runs.into(table).upserting().to("5");

        assertThat(runs.into(table).upserting().replaying(replay).start().moved(Map.of("in", "9")))
                .containsOnlyKeys("dlq:r1", "in")
                .containsEntry("in", new Bookmark("5", "5"));
        assertThat(runs.into(table).replaying(replay).start().moved(Map.of("in", "9")))
                .containsOnlyKeys("dlq:r1");
    }

    @Test
    void aReplaySettlesRowsOfItsQueueAndMovesNoSource() {
        RowReplay replay =
                new RowReplay("h", "r1", "00", false, "1 r0", "1 r0, 2 " + RowReplay.ITSELF);
        SourceBookmarks bookmarks = runs.into(PROD).replaying(replay).start();
        assertThat(bookmarks.from()).isEmpty();
        assertThat(bookmarks.moved(Map.of("in", "1")))
                .containsExactly(Map.entry("dlq:r1", new Bookmark("1 r0", "1 r0, 2 run1")));
    }
}
