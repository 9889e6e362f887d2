package io.runink.barn;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.node.NodeResponder;
import io.runink.api.scheme.Schemes;
import io.runink.barn.link.Responders;
import io.runink.barn.state.State;
import io.runink.barn.state.testing.Samples;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.protocol.RaftPeer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A request to another node fails if, and only if, that node is unreachable. */
@Timeout(value = 2, unit = TimeUnit.MINUTES)
final class NodeRequestsIT {

    private TestCluster cluster;
    private RaftBarn one;
    private RaftBarn two;

    /** Works for as many seconds as the request says, and returns the request. */
    private static final class Slow implements NodeResponder {
        @Override
        public String topic() {
            return "slow";
        }

        @Override
        public byte[] answer(byte[] question) throws IOException {
            try {
                Thread.sleep(Duration.ofSeconds(question[0]));
                return question;
            } catch (InterruptedException e) {
                throw new InterruptedIOException();
            }
        }
    }

    @BeforeEach
    void start(@TempDir Path home) throws Exception {
        cluster = TestCluster.of(home, State.EMPTY, 2);
        one = RaftBarn.open(cluster.folder(1), Samples.POLICIES);
        startSecond();
    }

    private void startSecond() throws InterruptedException {
        Responders responders = new Responders();
        responders.add(new Slow());
        two = RaftBarn.start(cluster.folder(2), Samples.POLICIES, responders, Schemes.RELEASED);
        two.awaitLeader();
    }

    @AfterEach
    void stop() {
        two.close();
        one.close();
    }

    private CompletableFuture<byte[]> ask(RaftPeer node, int seconds) {
        return one.raft()
                .link()
                .ask(node, Responders.question("slow", new byte[] {(byte) seconds}));
    }

    private RaftPeer second() {
        return one.members().others().getFirst();
    }

    @Test
    void aHandlerMayWorkLongerThanRatisAllowsACommand() throws Exception {
        CompletableFuture<byte[]> slow = ask(second(), 5);

        assertThat(Responders.content(ask(second(), 0).get())).containsExactly(0);
        assertThat(Responders.content(slow.get())).containsExactly(5);
    }

    @Test
    void theFirstRequestReachesANodeThatHasRestarted() throws Exception {
        assertThat(Responders.content(ask(second(), 0).get())).containsExactly(0);
        two.close();
        startSecond();

        assertThat(Responders.content(ask(second(), 0).get())).containsExactly(0);
    }

    @Test
    void aSilentNodeFailsARequestLongBeforeItsTimeLimit() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            RaftPeer node =
                    RaftPeer.newBuilder()
                            .setId("n3")
                            .setAddress("127.0.0.1:" + silent.getLocalPort())
                            .build();

            assertThat(ask(node, 0))
                    .failsWithin(Duration.ofMinutes(1))
                    .withThrowableOfType(ExecutionException.class)
                    .withMessageContaining("node 'n3' is not responding");
        }
    }
}
