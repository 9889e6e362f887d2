package io.runink.barn.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.barn.cluster.Address;
import io.runink.barn.cluster.Roster;
import java.util.List;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.SetConfigurationRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

final class PeerGateTest {
    private static final Roster.Node VOTER = node("n1", 7001, true);
    private static final Roster.Node WORKER = node("w1", 7002, false);

    private static Roster.Node node(String name, int port, boolean votes) {
        return new Roster.Node(name, name, new Address("127.0.0.1", port), votes, false, "");
    }

    private static RaftPeerProto.Builder member(Roster.Node node) {
        return RaftPeerProto.newBuilder()
                .setId(ByteString.copyFromUtf8(node.name()))
                .setAddress(node.address().text())
                .setStartupRole(node.votes() ? RaftPeerRole.FOLLOWER : RaftPeerRole.LISTENER);
    }

    private static boolean mayJoin(RaftPeerProto.Builder voter, RaftPeerProto.Builder worker) {
        return PeerGate.changesOnly(
                WORKER,
                SetConfigurationRequestProto.newBuilder()
                        .setMode(SetConfigurationRequestProto.Mode.COMPARE_AND_SET)
                        .addCurrentPeers(member(VOTER))
                        .addPeers(voter)
                        .addListeners(worker)
                        .build(),
                new Roster(new UUID(0, 0), 1, true, List.of(VOTER, WORKER)));
    }

    @Test
    void aWorkerJoinsOnlyWithItsListedAddressAndRole() {
        assertThat(mayJoin(member(VOTER), member(WORKER))).isTrue();
        assertThat(mayJoin(member(VOTER), member(WORKER).setAddress("127.0.0.1:7003"))).isFalse();
        assertThat(mayJoin(member(VOTER), member(WORKER).setStartupRole(RaftPeerRole.FOLLOWER)))
                .isFalse();
    }

    @Test
    void aWorkerChangesNothingAboutAVoter() {
        String own = WORKER.address().text();
        assertThat(
                        List.of(
                                member(VOTER).setAddress(own),
                                member(VOTER).setClientAddress(own),
                                member(VOTER).setAdminAddress(own),
                                member(VOTER).setDataStreamAddress(own),
                                member(VOTER).setPriority(1),
                                member(VOTER).setStartupRole(RaftPeerRole.LISTENER)))
                .noneMatch(it -> mayJoin(it, member(WORKER)));
    }
}
