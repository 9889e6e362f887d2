package io.runink.tck;

import static io.runink.tck.Faulty.broken;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.dag.RemoteUri;
import io.runink.spi.connector.SinkCommitter;
import io.runink.spi.connector.SinkContext;
import io.runink.spi.connector.TwoPhaseWriter;
import io.runink.tck.Faulty.Committer;
import io.runink.tck.Faulty.Writer;
import io.runink.tck.shelf.DoublingConnector;
import io.runink.tck.shelf.ShelfServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.junit.jupiter.api.Test;

/** Tests sinks that each break one promise, and the messages that their authors see. */
final class RemoteSinkTrialsTest {

    private static String list(SinkContext context) {
        return RemoteUri.parse(context.uri()).orElseThrow().name();
    }

    @Test
    void rowsThatAreSeenBeforeTheCommit() {
        assertThat(
                        broken(
                                Promise.HELD,
                                server -> {
                                    Faulty faulty = new Faulty();
                                    return faulty.writer(context ->
                                            new Writer(faulty.right().writer(context)) {
                                                @Override
                                                public String prepare() throws IOException {
                                                    server.execute(
                                                            "add", list(context), "=1&=early");
                                                    return super.prepare();
                                                }
                                            });
                                }))
                .isEqualTo(
                        "HELD: before the commit, readers see 1 row"
                                + " instead of 0, unexpected [[1, early]]; prepare() must stage"
                                + " rows where readers cannot see them");
    }

    @Test
    void aCommitterThatNeedsTheWritersMemory() {
        assertThat(
                        broken(
                                Promise.HELD,
                                server -> {
                                    Faulty faulty = new Faulty();
                                    Map<String, String> memory = new HashMap<>();
                                    return faulty.writer(context ->
                                                    new Writer(faulty.right().writer(context)) {
                                                        @Override
                                                        public String prepare() throws IOException {
                                                            memory.put("staged", super.prepare());
                                                            return "";
                                                        }
                                                    })
                                            .committer(context ->
                                                    new Committer(
                                                            faulty.right().committer(context)) {
                                                        @Override
                                                        public void commit(
                                                                String prepared, long token)
                                                                throws IOException {
                                                            super.commit(
                                                                    memory.getOrDefault(
                                                                            "staged", "none"),
                                                                    token);
                                                        }
                                                    });
                                }))
                .contains(
                        "after a commit by a new connector, readers see 0 rows instead of 12",
                        "it must need only its context and the string that prepare() returned");
    }

    /** Creates the faulty committer of an otherwise correct sink. */
    private interface Commits {
        Committer with(SinkCommitter right, SinkContext context, ShelfServer server);
    }

    private static String brokenCommitter(Promise promise, Commits commits) {
        return broken(
                promise,
                server -> {
                    Faulty faulty = new Faulty();
                    return faulty.committer(context ->
                            commits.with(faulty.right().committer(context), context, server));
                });
    }

    private static Committer abortsNothing(SinkCommitter right) {
        return new Committer(right) {
            @Override
            public void abort() {
                // This is the deliberate fault.
            }
        };
    }

    @Test
    void anAbortThatLeavesWhatWasStaged() {
        assertThat(brokenCommitter(Promise.DISCARDED, (right, _, _) -> abortsNothing(right)))
                .contains(
                        "after an abort, [staged-",
                        "remains; a commit or an abort must remove the data that its run staged");
        assertThat(brokenCommitter(Promise.KILLED, (right, _, _) -> abortsNothing(right)))
                .contains("after the abort of a killed writer, [staged-");
    }

    @Test
    void anAbortThatFailsWhereNothingIsLeft() {
        Commits strict =
                (right, context, server) ->
                        new Committer(right) {
                            @Override
                            public void abort() throws IOException {
                                if (server.execute("lists", "staged-" + context.run()).isEmpty()) {
                                    throw new IOException("no such list");
                                }
                                super.abort();
                            }
                        };
        assertThat(brokenCommitter(Promise.KILLED, strict))
                .contains(
                        "a second abort fails with 'java.io.IOException: no such"
                                + " list'; abort() must be idempotent");
    }

    /** Returns a committer that adds the staged rows regardless of the token. */
    private static Committer adds(SinkCommitter right, SinkContext context, ShelfServer server) {
        return new Committer(right) {
            @Override
            public void commit(String prepared, long token) {
                List<String> request = new ArrayList<>(List.of("add", list(context)));
                request.addAll(server.execute("read", prepared, "0", "1000000"));
                server.execute(request.toArray(String[]::new));
            }
        };
    }

    @Test
    void aCommitThatDoublesRows() {
        assertThat(brokenCommitter(Promise.COMMIT_TWICE, RemoteSinkTrialsTest::adds))
                .contains(
                        "after a second commit, readers see 24 rows instead of 12, unexpected",
                        "; commit() must store its token with the rows, and do"
                                + " nothing if the token is already stored");
    }

    @Test
    void aCommitThatIgnoresItsToken() {
        AtomicLong own = new AtomicLong();
        Commits ignores =
                (right, _, _) ->
                        new Committer(right) {
                            @Override
                            public void commit(String prepared, long token) throws IOException {
                                super.commit(prepared, own.incrementAndGet());
                            }
                        };
        // As docs/develop/testing-plugins.md shows it.
        assertThat(brokenCommitter(Promise.FENCED, ignores))
                .isEqualTo(
                        "FENCED: after commits under token 7 and then 5, readers see 24 rows"
                                + " instead of 12, unexpected [[1, ], [11, ]] and 10 more;"
                                + " commit() must reject a token that is older than"
                                + " the dataset's latest token");
    }

    @Test
    void aRefusalThatLooksLikeSuccess() {
        Commits silent =
                (right, _, _) ->
                        new Committer(right) {
                            @Override
                            public void commit(String prepared, long token) {
                                try {
                                    super.commit(prepared, token);
                                } catch (IOException e) {
                                    // This is the deliberate fault.
                                }
                            }
                        };
        assertThat(brokenCommitter(Promise.FENCED, silent))
                .contains("a commit under token 5 after one under 7 reports success");
    }

    @Test
    void tokensOfDifferentIssuersThatAreCompared() {
        assertThat(
                        broken(
                                Promise.ISSUERS,
                                server -> {
                                    Faulty faulty = new Faulty();
                                    return faulty.committer(it ->
                                            faulty.right()
                                                    .committer(
                                                            new SinkContext(
                                                                    it.run(),
                                                                    "any",
                                                                    it.uri(),
                                                                    it.output(),
                                                                    it.configuration(),
                                                                    it.secrets(),
                                                                    it.network(),
                                                                    it.options())));
                                }))
                .contains(
                        "a commit under token 3 of one issuer after 1000 of another fails with",
                        "; tokens of different issuers are not comparable: store"
                                + " the latest token of each issuer");
    }

    @Test
    void anAbortThatRemovesWhatWasCommitted() {
        assertThat(
                        brokenCommitter(
                                Promise.ABORT_LATE,
                                (right, context, server) ->
                                        new Committer(right) {
                                            @Override
                                            public void abort() {
                                                server.execute("remove", list(context));
                                            }
                                        }))
                .contains(
                        "after an abort that followed the commit, readers see 0 rows instead of"
                                + " 12, missing ",
                        "abort() must remove staged data, and never committed data");
    }

    private static String brokenWriter(Promise promise, Function<TwoPhaseWriter, Writer> part) {
        return broken(
                promise,
                server -> {
                    Faulty faulty = new Faulty();
                    return faulty.writer(context -> part.apply(faulty.right().writer(context)));
                });
    }

    @Test
    void batchesThatAreRefusedOrLost() {
        assertThat(
                        brokenWriter(
                                Promise.SINK_EMPTY,
                                right ->
                                        new Writer(right) {
                                            @Override
                                            public void write(VectorSchemaRoot rows)
                                                    throws IOException {
                                                if (rows.getRowCount() == 0) {
                                                    throw new IOException("nothing to write");
                                                }
                                                super.write(rows);
                                            }
                                        }))
                .contains("a run without rows fails with 'java.io.IOException: nothing to write'");
        assertThat(
                        brokenWriter(
                                Promise.SINK_BATCHES,
                                right ->
                                        new Writer(right) {
                                            private int batches;

                                            @Override
                                            public void write(VectorSchemaRoot rows)
                                                    throws IOException {
                                                if (++batches <= 50) {
                                                    super.write(rows);
                                                }
                                            }
                                        }))
                .contains("after a hundred batches, readers see 5000 rows instead of 10000");
    }

    @Test
    void preparedTextsThatAreLongOrHoldASecret() {
        assertThat(
                        brokenWriter(
                                Promise.PREPARED,
                                right ->
                                        new Writer(right) {
                                            @Override
                                            public String prepare() {
                                                return "é".repeat(40_000);
                                            }
                                        }))
                .contains("prepare() returns 80000 bytes; every Barn node stores them");
        assertThat(
                        broken(
                                Promise.SECRETS,
                                server -> {
                                    Faulty faulty = new Faulty();
                                    return faulty.writer(context ->
                                            new Writer(faulty.right().writer(context)) {
                                                @Override
                                                public String prepare() {
                                                    byte[] password =
                                                            context.secrets()
                                                                    .open("shelf-password");
                                                    return new String(
                                                            password, StandardCharsets.UTF_8);
                                                }
                                            });
                                }))
                .contains("prepare() returns a string that contains a secret");
    }

    @Test
    void aSecretThatIsNotWiped() {
        assertThat(
                        broken(
                                Promise.SECRETS,
                                server -> {
                                    Faulty faulty = new Faulty();
                                    return faulty.writer(context -> {
                                        context.secrets().open("shelf-password");
                                        return faulty.right().writer(context);
                                    });
                                }))
                .contains("2 copies of secrets were not wiped");
    }

    @Test
    void aCommitThatIsTriedOnce() {
        Set<String> tried = new HashSet<>();
        Commits once =
                (right, _, _) ->
                        new Committer(right) {
                            @Override
                            public void commit(String prepared, long token) throws IOException {
                                if (tried.add(prepared)) {
                                    super.commit(prepared, token);
                                }
                            }
                        };
        assertThat(brokenCommitter(Promise.BROKEN_CONNECTION, once))
                .contains(
                        "and a repeated commit, readers see 0 rows instead of 12",
                        "; a commit is retried until it succeeds, and must"
                                + " publish its rows exactly once");
    }

    @Test
    void aConnectionThatIsNotClosed() {
        assertThat(
                        brokenCommitter(
                                Promise.NO_LEAK,
                                (right, _, _) ->
                                        new Committer(right) {
                                            @Override
                                            public void close() {
                                                // This is the deliberate fault.
                                            }
                                        }))
                .contains("1 connections remain open");
    }

    @Test
    void anAbortThatWaitsForever() throws IOException {
        try (ShelfServer server = new ShelfServer("swordfish")) {
            Faulty faulty = new Faulty();
            faulty.committer(context ->
                    new Committer(faulty.right().committer(context)) {
                        @Override
                        public void abort() throws IOException {
                            try {
                                new CountDownLatch(1).await();
                            } catch (InterruptedException e) {
                                throw new IOException(e);
                            }
                        }
                    });
            RemotePromises promises =
                    Faulty.only(Promise.KILLED, () -> faulty, server)
                            .within(Duration.ofMillis(500));
            assertThatThrownBy(promises::verify)
                    .hasMessageContaining("KILLED: the test did not finish within 500 ms");
        }
    }

    /** Only killing the process reveals the fault: each commit is correct, even if repeated. */
    @Test
    void aCommitOfTwoStepsThatAKilledProcessLeavesHalfDone() throws IOException {
        try (ShelfServer server = new ShelfServer("swordfish")) {
            assertThatThrownBy(() ->
                            Faulty.only(Promise.CRASH, DoublingConnector::new, server)
                                    .crashes(15)
                                    .verify())
                    .hasMessageContaining("CRASH: after its process was killed at part")
                    .hasMessageContaining("readers see 80 rows instead of 40");
        }
    }
}
