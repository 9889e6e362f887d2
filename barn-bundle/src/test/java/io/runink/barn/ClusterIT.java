package io.runink.barn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.barn.BarnCluster.Member;
import io.runink.api.barn.BarnCluster.Part;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.Bookmark;
import io.runink.api.notice.Delivery;
import io.runink.api.notice.Notice;
import io.runink.barn.link.Responders;
import io.runink.barn.raft.OfflineBarn;
import io.runink.barn.ratis.Settings;
import io.runink.barn.state.Fingerprint;
import io.runink.barn.state.LogEntry;
import io.runink.barn.state.State;
import io.runink.barn.state.testing.Samples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.retry.RetryPolicies;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes in one process, each with its own files, certificate and port. */
@Timeout(value = 3, unit = TimeUnit.MINUTES)
final class ClusterIT {

    /** A revision at which nodes hash their state. */
    private static final long HASHED = 4096;

    @TempDir Path home;

    @Test
    void everyNodeTakesCommandsAndHoldsTheSame() throws Exception {
        State before;
        try (RaftBarn alone = RaftBarn.open(home.resolve("alone"), Samples.POLICIES)) {
            alone.submit(Samples.herd("farm"));
            alone.submit(Samples.open("held"));
            alone.submit(Samples.hold("held", alone.submit(Samples.assign("held"))));
            before = alone.state();
        }
        TestCluster cluster = TestCluster.of(home, before, 3);
        try (RaftBarn one = RaftBarn.open(cluster.folder(1), Samples.POLICIES);
                RaftBarn two = RaftBarn.open(cluster.folder(2), Samples.POLICIES);
                RaftBarn three = RaftBarn.open(cluster.folder(3), Samples.POLICIES)) {
            for (RaftBarn barn : List.of(one, two, three)) {
                long revision = barn.submit(Samples.dag("sha256:" + barn.node()));
                assertThat(barn.state().image().revision()).isGreaterThanOrEqualTo(revision);
            }
            BarnImage image = one.image();
            assertThat(image.dags()).hasSize(3);
            assertThat(image.runs()).containsKey("held");
            // Runs that the standalone home placed on itself appear under its new name.
            assertThat(image.assignments())
                    .hasEntrySatisfying(
                            "held", placed -> assertThat(placed.agent()).isEqualTo("n1"));
            assertThat(two.image().dags()).isEqualTo(image.dags());
            assertThat(three.image().dags()).isEqualTo(image.dags());
            assertThatThrownBy(() -> two.submit(Samples.open("held")))
                    .hasMessageStartingWith("RNK-BARN-002");
            assertThat(two.members().list())
                    .extracting(Member::name)
                    .containsExactly("n1", "n2", "n3");
            assertThat(two.members().list())
                    .filteredOn(it -> it.role().equals("leader"))
                    .hasSize(1);
            assertDeliveriesAreRecorded(one, two);
            assertStrangersAreRefused(one);
        }
    }

    /** Checks that deliveries are recorded once the leader knows the versions of all nodes. */
    private static void assertDeliveriesAreRecorded(RaftBarn one, RaftBarn two) {
        one.submit(new BarnCommand.PutReceiver(Samples.receiver("ops")));
        one.submit(
                new BarnCommand.RaiseNotice(
                        new Notice(
                                "k",
                                Notice.Kind.FAILED,
                                "farm",
                                "a",
                                "",
                                "x",
                                Samples.START,
                                "n1")));
        Delivery retry =
                new Delivery(Delivery.State.RETRYING, Samples.START, "down", Samples.START);
        // The versions are queried in the background, so the first reports may lack details.
        while (two.image().automation().notices().values().stream()
                .allMatch(it -> it.deliveries().isEmpty())) {
            two.submit(new BarnCommand.ReportDelivery("k", "ops", "down", retry));
        }

        assertThat(one.image().automation().notices().values())
                .extracting(it -> it.deliveries().get("ops"))
                .containsExactly(retry);
    }

    /** The node sees all state and can be queried and removed, but is not part of the quorum. */
    @Test
    void aWorkerFollowsWithoutAVote() throws Exception {
        TestCluster cluster = TestCluster.of(home, State.EMPTY, 1);
        OfflineBarn worker = new OfflineBarn(home.resolve("w1"), Clock.systemUTC());
        Files.createDirectories(home.resolve("w1"));
        worker.join(
                State.EMPTY,
                cluster.folder(1).resolve("invitation.json"),
                "w1",
                TestCluster.free(),
                new Part(false, new TreeMap<>()));
        try (RaftBarn one = RaftBarn.open(cluster.folder(1), Samples.POLICIES)) {
            RaftBarn two = RaftBarn.open(home.resolve("w1"), Samples.POLICIES);
            two.submit(Samples.herd("farm"));
            assertThat(one.image().herds()).containsKey("farm");
            one.submit(Samples.dag("sha256:a"));
            assertThat(two.image().dags()).hasSize(1);
            assertThat(one.members().list())
                    .extracting(Member::role)
                    .containsExactly("leader", "worker");
            RaftPeer other = one.members().others().getFirst();
            byte[] answer =
                    one.raft().link().ask(other, Responders.question("hay", new byte[0])).get();
            assertThatThrownBy(() -> Responders.content(answer))
                    .hasMessage("that node has no handler for 'hay'");

            two.close();
            one.submit(Samples.dag("sha256:b"));
            RaftBarn again = RaftBarn.open(home.resolve("w1"), Samples.POLICIES);
            assertThat(again.image().dags()).hasSize(2);
            again.close();
            one.members().remove("w1", Duration.ofSeconds(30));
            assertThat(one.members().list()).hasSize(1);
        }
    }

    @Test
    void aBookmarkNeedsEveryNodeOnce() throws Exception {
        TestCluster cluster = TestCluster.of(home, State.EMPTY, 3);
        RaftBarn founder = RaftBarn.open(cluster.folder(1), Samples.POLICIES);
        RaftBarn one = RaftBarn.open(cluster.folder(2), Samples.POLICIES);
        RaftBarn two = RaftBarn.open(cluster.folder(3), Samples.POLICIES);
        try {
            one.submit(Samples.herd("farm"));
            founder.close();
            // A node learns the versions of the others while it runs, and forgets them on restart.
            // Either node may lead, and a leader that knows them opens runs in the newest format.
            two.close();
            two = RaftBarn.open(cluster.folder(3), Samples.POLICIES);
            one.close();
            one = RaftBarn.open(cluster.folder(2), Samples.POLICIES);

            RaftBarn restarted = one;
            BarnCommand commit = reading(one, "r1", "", "a");
            assertThatThrownBy(() -> restarted.submit(commit))
                    .hasMessageStartingWith("RNK-BARN-029");
            try (RaftBarn three = RaftBarn.open(cluster.folder(1), Samples.POLICIES)) {
                one.submit(commit);
                assertThat(List.of(two.id(), three.id())).containsOnly(one.id());
            }

            two.submit(reading(two, "r2", "a", "b"));
            assertThat(one.image().bookmark("farm", "Readings", "in")).isEqualTo("b");
        } finally {
            two.close();
            one.close();
            founder.close();
        }
    }

    /** Returns the commit of a new run that read a source from one bookmark to another. */
    private static BarnCommand reading(RaftBarn barn, String run, String from, String to) {
        barn.submit(Samples.open(run));
        long token = barn.submit(Samples.assign(run));
        return new BarnCommand.CommitRun(
                run, token, List.of(), null, new TreeMap<>(Map.of("in", new Bookmark(from, to))));
    }

    /** The hash of a large state is ready, and compared, after the last entry was applied. */
    @Test
    void aNodeThatDivergedClosesItsServer() throws Exception {
        TestCluster cluster = TestCluster.of(home, large(HASHED - 20), 1);
        try (RaftBarn barn = RaftBarn.open(cluster.folder(1), Samples.POLICIES)) {
            long revision = barn.state().image().revision();
            while (revision < HASHED) {
                revision = barn.submit(Samples.dag("sha256:" + revision));
            }
            Fingerprint other = new Fingerprint(revision, "other");
            CompletableFuture<?> _ =
                    barn.raft().propose(new LogEntry(revision, "", List.of(), other).bytes());

            for (int i = 0; i < 100 && barn.raft().division().getInfo().isAlive(); i++) {
                Thread.sleep(100);
            }
            assertThat(barn.raft().division().getInfo().isAlive()).isFalse();
            assertThatThrownBy(barn::state).hasMessageStartingWith("RNK-BARN-028");
        }
    }

    /** Returns a state that takes longer to hash than the next entry takes to apply. */
    private static State large(long revision) {
        SortedMap<String, String> dags = new TreeMap<>();
        for (int i = 0; i < 200_000; i++) {
            dags.put("farm/sha256:" + i, "Readings");
        }
        BarnImage farm = Samples.farm().image();
        BarnImage image =
                new BarnImage(
                        revision,
                        farm.herds(),
                        farm.contracts(),
                        dags,
                        farm.runs(),
                        farm.assignments());
        return new State(image, State.EMPTY.clients(), State.EMPTY.decisions());
    }

    private static void assertSilent(RaftBarn barn, String node) throws InterruptedException {
        List<Member> members = List.of();
        for (int i = 0; i < 200; i++) {
            members = barn.members().list();
            if (members.stream()
                    .anyMatch(it -> it.name().equals(node) && it.role().equals("silent"))) {
                return;
            }
            Thread.sleep(100);
        }
        throw new AssertionError("node '" + node + "' is not silent: " + members);
    }

    /**
     * Clients without a certificate of the cluster's authority are refused in the TLS handshake.
     */
    private static void assertStrangersAreRefused(RaftBarn barn) throws IOException {
        try (RaftClient stranger =
                RaftClient.newBuilder()
                        .setProperties(Settings.checked(barn.raft().setup().options()))
                        .setRaftGroup(
                                RaftGroup.valueOf(
                                        barn.raft().setup().group().getGroupId(),
                                        List.of(barn.raft().setup().self())))
                        .setRetryPolicy(RetryPolicies.noRetry())
                        .build()) {
            assertThatThrownBy(() -> stranger.io().send(Message.valueOf("forged")))
                    .isInstanceOf(IOException.class);
        }
    }

    @Test
    void nodesComeAndGoWhileTheOthersWork() throws Exception {
        TestCluster cluster = TestCluster.of(home, State.EMPTY, 3);
        RaftBarn one = RaftBarn.open(cluster.folder(1), Samples.POLICIES);
        try (RaftBarn two = RaftBarn.open(cluster.folder(2), Samples.POLICIES);
                RaftBarn three = RaftBarn.open(cluster.folder(3), Samples.POLICIES)) {
            one.submit(Samples.herd("farm"));
            one.close();

            // Two of three are a majority; they elect a leader if it was the first.
            two.submit(Samples.dag("sha256:without"));
            assertSilent(two, "n1");
            three.members().remove("n1", Duration.ofSeconds(30));

            assertThat(three.members().list()).extracting(Member::name).containsExactly("n2", "n3");
            assertThat(three.image().dags()).hasSize(1);
            assertThatThrownBy(() -> three.members().remove("n1", Duration.ofSeconds(1)))
                    .hasMessageStartingWith("RNK-BARN-030");

            // The node discards its files and rejoins as a new node.
            OfflineBarn foundation = new OfflineBarn(cluster.folder(1), Clock.systemUTC());
            foundation.rebuild();
            try (RaftBarn again = RaftBarn.open(cluster.folder(1), Samples.POLICIES)) {
                assertThat(again.image().dags()).hasSize(1);
                assertThat(again.members().list()).hasSize(3);
            }
        } finally {
            one.close();
        }
    }
}
