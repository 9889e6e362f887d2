package io.runink.barn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.barn.Barn.Change;
import io.runink.api.barn.Barn.Watch;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.plan.Assignment;
import io.runink.api.run.RunStatus;
import io.runink.barn.raft.PeerSetup;
import io.runink.barn.state.testing.Samples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RaftBarnTest {

    @TempDir Path home;

    @Test
    void aReopenedBarnHoldsWhatItAcknowledged() {
        BarnImage before;
        try (RaftBarn barn = RaftBarn.open(home, Samples.POLICIES)) {
            barn.submit(Samples.herd("farm"));
            barn.submit(Samples.open("r1"));
            long token = barn.submit(Samples.assign("r1"));
            barn.submit(Samples.commit("r1", token));
            barn.submit(Samples.end("r1", RunStatus.COMPLETED));
            barn.submit(Samples.open("r2"));
            barn.submit(Samples.assign("r2"));
            before = barn.image();
        }
        // Reopen twice from the snapshot taken on close, each time on another port.
        for (int i = 0; i < 2; i++) {
            try (RaftBarn barn = RaftBarn.open(home, Samples.POLICIES)) {
                assertThat(barn.image()).isEqualTo(before);
            }
        }
    }

    @Test
    void theTokenOfAnAssignmentIsItsRevision() {
        try (RaftBarn barn = RaftBarn.open(home, Samples.POLICIES)) {
            barn.submit(Samples.herd("farm"));
            barn.submit(Samples.open("r1"));
            long revision = barn.submit(Samples.assign("r1"));

            assertThat(barn.image().assignments().values())
                    .extracting(Assignment::token)
                    .containsExactly(revision);
            assertThatThrownBy(() -> barn.submit(Samples.commit("r1", revision - 1)))
                    .hasMessageStartingWith("RNK-BARN-008");
            barn.submit(Samples.commit("r1", revision));
            assertThatThrownBy(() -> barn.submit(Samples.commit("r1", revision)))
                    .hasMessageStartingWith("RNK-BARN-007");
        }
    }

    @Test
    void aWatchFollowsAnImageWithoutAGap() throws InterruptedException {
        try (RaftBarn barn = RaftBarn.open(home, Samples.POLICIES)) {
            barn.submit(Samples.herd("farm"));
            long known = barn.image().revision();
            BlockingQueue<Change> seen = new LinkedBlockingQueue<>();
            barn.submit(Samples.open("r1"));
            try (Watch _ = barn.watch(known, seen::add)) {
                long token = barn.submit(Samples.assign("r1"));
                List<Change> taken = new ArrayList<>();
                for (int i = 0; i < 3; i++) {
                    Change change = seen.poll(10, TimeUnit.SECONDS);
                    assertThat(change).isNotNull();
                    taken.add(change);
                }
                assertThat(taken.get(0).record()).isInstanceOf(BarnRecord.DatasetsPut.class);
                assertThat(taken.get(1).record()).isInstanceOf(BarnRecord.RunOpened.class);
                assertThat(taken.get(2).record())
                        .isInstanceOfSatisfying(
                                BarnRecord.Assigned.class,
                                assigned ->
                                        assertThat(assigned.assignment().token()).isEqualTo(token));
            }
        }
    }

    @Test
    void aWatchBeginsAtAnyImageWhileOthersWrite() throws InterruptedException {
        try (RaftBarn barn = RaftBarn.open(home, Samples.POLICIES)) {
            barn.submit(Samples.herd("farm"));
            AtomicBoolean done = new AtomicBoolean();
            Thread writer =
                    Thread.ofVirtual()
                            .start(() -> {
                                for (int i = 0; !done.get(); i++) {
                                    barn.submit(new BarnCommand.PutDag("farm", "d", "s" + i));
                                }
                            });
            try {
                for (int i = 0; i < 20_000; i++) {
                    barn.watch(barn.state().image().revision(), _ -> {}).close();
                }
            } finally {
                done.set(true);
                writer.join();
            }
        }
    }

    @Test
    void aSnapshotThatCannotBeWrittenSaysWhy() throws IOException {
        try (RaftBarn barn = RaftBarn.open(home, Samples.POLICIES)) {
            barn.submit(Samples.herd("farm"));
            Path folder;
            try (Stream<Path> all = Files.walk(home)) {
                folder = all.filter(it -> it.endsWith("sm")).findFirst().orElseThrow();
            }
            Path away = Files.move(folder, home.resolve("away"));
            assertThatThrownBy(barn::snapshot).hasMessageStartingWith("RNK-BARN-035");
            Files.move(away, folder);
            assertThat(barn.snapshot()).isPositive();
        }
    }

    @Test
    void aLogWhoseSnapshotIsMissingIsRefused() throws IOException {
        // Short sessions write no final snapshot; the next snapshot covers them all.
        for (int length : List.of(100, 30, 30, 30)) {
            try (RaftBarn barn = RaftBarn.open(home, Samples.POLICIES)) {
                barn.submit(Samples.herd("farm"));
                for (int i = 0; i < length; i++) {
                    barn.submit(Samples.dag("sha256:" + i));
                }
            }
        }
        Files.delete(DamageIT.file(home.resolve(PeerSetup.STANDALONE_LOG), "snapshot."));

        assertThatThrownBy(() -> RaftBarn.open(home, Samples.POLICIES))
                .hasMessageStartingWith("RNK-BARN-022")
                .hasMessageContaining("a snapshot is missing")
                .hasMessageContaining("runi barn restore");
    }

    @Test
    void aFolderIsHeldByOneBarn() {
        try (RaftBarn _ = RaftBarn.open(home, Samples.POLICIES)) {
            assertThatThrownBy(() -> RaftBarn.open(home, Samples.POLICIES))
                    .hasMessageStartingWith("RNK-BARN-023")
                    .hasMessageContaining("another process");
        }
    }

    @Test
    void aFolderThatRatisWouldMisreadIsRefused() {
        assertThatThrownBy(() -> RaftBarn.open(home.resolve("a,b"), Samples.POLICIES))
                .hasMessageStartingWith("RNK-BARN-023");
    }

    @Test
    void aFolderThatIsAFileIsRefused() throws Exception {
        Path file = Files.writeString(home.resolve("barn"), "no folder");

        assertThatThrownBy(() -> RaftBarn.open(file, Samples.POLICIES))
                .hasMessageStartingWith("RNK-BARN-023");
    }

    @Test
    void aClosedBarnRefusesCommands() {
        RaftBarn barn = RaftBarn.open(home, Samples.POLICIES);
        barn.close();

        assertThatThrownBy(() -> barn.submit(Samples.herd("farm")))
                .hasMessageStartingWith("RNK-BARN-026");
    }
}
