package io.runink.slice;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.Contract;
import io.runink.api.contract.RuleClass;
import io.runink.api.slice.SliceMessage.Abort;
import io.runink.api.slice.SliceMessage.Working;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests parallel reads of the splits of a source in an external system. */
final class SplitSourceTest {

    private static final int ROWS = 5000;
    private static final TestTable.Event NOTHING = (split, opened, row) -> {};

    @TempDir Path folder;

    private static Contract item() {
        return Fixture.contract(
                "Item",
                List.of(
                        Fixture.field("id", "int64", false, null, null),
                        Fixture.field("a", "string", false, null, null)),
                List.of(
                        Fixture.required("a"),
                        Fixture.rule("id", "unique", "unique", RuleClass.KEYED_SET)));
    }

    private TestPipeline pipeline(String run, TestTable table, Map<String, String> options)
            throws IOException {
        return new TestPipeline(Files.createDirectories(folder.resolve(run)))
                .contract(item())
                .remote("items", TestTable.URI, "Item", options)
                .sink("out", "Item")
                .edge("items", "out", "Item")
                .with(agent -> agent.withConnector(table));
    }

    private TestPipeline read(String run, TestTable table) throws Exception {
        TestPipeline read = pipeline(run, table, Map.of()).run();
        assertThat(table.open).as("readers that were not closed").hasValue(0);
        return read;
    }

    @Test
    void aRetriedSplitOfVectorsNeitherLosesNorRepeatsRows() throws Exception {
        TestTable.Event breaksOnce =
                (split, opened, row) -> {
                    if (opened == 1 && row == 900) {
                        throw new IOException("connection reset");
                    }
                };
        TestPipeline text = read("text", new TestTable(1000, 2, NOTHING));
        TestPipeline typed = read("typed", new TestTable(1000, 2, breaksOnce).typed());
        assertThat(typed.lines("out")).isEqualTo(text.lines("out"));
        assertThat(typed.lines("dlq")).containsExactlyInAnyOrderElementsOf(text.lines("dlq"));
        assertThat(typed.faults()).isEmpty();
    }

    @Test
    void theirRowsAreThoseOfTheWholeInItsOrder() throws Exception {
        TestPipeline whole = read("whole", new TestTable(ROWS, 0, NOTHING));
        List<String> rejected = null;
        for (int seed = 0; seed < 4; seed++) {
            Random random = new Random(seed);
            TestTable.Event delays =
                    (split, opened, row) -> {
                        int chance;
                        synchronized (random) {
                            chance = random.nextInt(200);
                        }
                        if (chance == 0) {
                            LockSupport.parkNanos(TimeUnit.MICROSECONDS.toNanos(50L * split));
                        }
                    };
            TestPipeline parts = read("parts-" + seed, new TestTable(ROWS, 23, delays));
            assertThat(parts.lines("out")).isEqualTo(whole.lines("out"));
            assertThat(parts.lines("dlq")).containsExactlyInAnyOrderElementsOf(whole.lines("dlq"));
            assertThat(parts.figures("items")).isEqualTo(whole.figures("items"));
            assertThat(parts.prepared("items").byRule())
                    .isEqualTo(whole.prepared("items").byRule())
                    .containsOnlyKeys("row.syntax", "a.required", "id.unique");
            if (rejected != null) {
                assertThat(parts.lines("dlq")).as("the same every time").isEqualTo(rejected);
            }
            rejected = parts.lines("dlq");
        }
    }

    @Test
    void aSplitThatBreaksOffGoesOnBehindItsLastRow() throws Exception {
        TestPipeline whole = read("whole", new TestTable(ROWS, 0, NOTHING));
        AtomicInteger cuts = new AtomicInteger();
        TestTable.Event cut =
                (split, opened, row) -> {
                    // Once in the middle of a batch, and once among rows that were already read.
                    if (split == 2 && row == (opened == 1 ? 2850 : 2810) && opened < 3) {
                        cuts.incrementAndGet();
                        throw new IOException("Connection reset");
                    }
                };
        TestPipeline broken = read("broken", new TestTable(ROWS, 4, cut));
        assertThat(cuts).hasValue(2);
        assertThat(broken.figures("items")).isEqualTo(whole.figures("items"));
        assertThat(broken.lines("out")).isEqualTo(whole.lines("out"));
        assertThat(broken.lines("dlq")).containsExactlyInAnyOrderElementsOf(whole.lines("dlq"));
    }

    @Test
    void aRejectedRowIsFoundByItsWholePosition() throws Exception {
        String position = "\"line\":" + (TestTable.FIRST_POSITION + 13) + ",";
        TestTable table = new TestTable(14, 1, NOTHING);
        assertThat(read("alone", table).lines("dlq"))
                .anySatisfy(it -> assertThat(it).contains(position));

        TestPipeline beside =
                pipeline("beside", table, Map.of())
                        .with(agent ->
                                agent.withConnector(table)
                                        .withFileNames(Map.of("other", List.of("a", "b"))));
        assertThat(beside.run().lines("dlq"))
                .as("beside a source of several files")
                .anySatisfy(it -> assertThat(it).contains(position));
    }

    @Test
    void noMoreIsReadThanIsWanted() throws Exception {
        TestPipeline some =
                pipeline("some", new TestTable(ROWS, 10, NOTHING), Map.of("take", "700")).run();
        assertThat(some.figures("items").getFirst()).isEqualTo(700);
        assertThat(some.prepared("items").bookmarks()).isEmpty();
        assertThat(some.lines("out")).last().asString().startsWith("{\"id\":699,");
    }

    @Test
    void aBookmarkIsAskedForOnceAllSplitsWereRead() throws Exception {
        TestTable table = new TestTable(ROWS, 10, NOTHING).bookmark("row 5000");
        assertThat(read("all", table).prepared("items").bookmarks())
                .containsExactly(Map.entry("items", "row 5000"));
    }

    @Test
    void readersStopWhenTheRunIsCancelled() throws Exception {
        CountDownLatch reading = new CountDownLatch(1);
        CountDownLatch stopped = new CountDownLatch(1);
        TestTable.Event hangs =
                (split, opened, row) -> {
                    if (row == 2000) {
                        reading.countDown();
                        try {
                            new CountDownLatch(1).await();
                        } catch (InterruptedException e) {
                            stopped.countDown();
                            throw new IOException(e);
                        }
                    }
                };
        TestTable table = new TestTable(ROWS, 5, hangs);
        TestAgent agent = pipeline("cancelled", table, Map.of()).start();
        agent.await("items", Working.class);
        reading.await();
        agent.say("items", new Abort());
        assertThat(agent.exit("items")).isEqualTo(1);
        assertThat(stopped.await(1, TimeUnit.MINUTES)).isTrue();
        long until = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        while (table.open.get() > 0 && System.nanoTime() < until) {
            Thread.onSpinWait();
        }
        assertThat(table.open).as("readers that were not closed").hasValue(0);
    }
}
