package io.runink.barn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.barn.BarnCluster.IssuedToken;
import io.runink.api.barn.BarnCluster.Member;
import io.runink.api.barn.BarnCluster.Part;
import io.runink.api.barn.BarnCluster.Token;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.Fact;
import io.runink.api.barn.Facts;
import io.runink.api.error.RuninkException;
import io.runink.api.node.NodeResponder;
import io.runink.api.scheme.Schemes;
import io.runink.barn.cluster.Address;
import io.runink.barn.cluster.Credentials;
import io.runink.barn.cluster.Enrollment;
import io.runink.barn.cluster.Invitation;
import io.runink.barn.cluster.JoinToken;
import io.runink.barn.cluster.LegacyInvitation;
import io.runink.barn.cluster.Membership;
import io.runink.barn.link.Responders;
import io.runink.barn.raft.OfflineBarn;
import io.runink.barn.replica.ReplicatedPaths;
import io.runink.barn.state.State;
import io.runink.barn.state.testing.Samples;
import io.runink.json.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.protocol.RaftPeer;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Nodes in one process join with tokens, are removed, and migrate from a shared authority. */
@Timeout(value = 2, unit = TimeUnit.MINUTES)
final class IdentityIT {

    private static final Part WORKER = new Part(false, new TreeMap<>());
    private static final Duration CHANGE = Duration.ofSeconds(30);

    @TempDir Path home;

    private final List<RaftBarn> opened = new ArrayList<>();

    private record Item(String client, long sequence, BarnCommand command) {}

    private static final class Echo implements NodeResponder {
        @Override
        public String topic() {
            return "who";
        }

        @Override
        public byte[] answer(byte[] question) throws IOException {
            throw new IOException("the sender is unknown");
        }

        @Override
        public byte[] answer(String sender, byte[] question) {
            return bytes(sender);
        }
    }

    @AfterEach
    void close() {
        opened.parallelStream().forEach(RaftBarn::close);
    }

    @Test
    void nodesJoinWithTokensAndARemovedWorkerIsRejectedByEveryMember() throws Exception {
        RaftBarn one = found();
        RaftBarn two = join(Files.readString(folder("n1").resolve(Invitation.FILE)), "n2", true);
        assertThat(Facts.under(ReplicatedPaths.IMPORTING, two.image())).containsOnlyKeys("n1");
        IssuedToken issued = token(two, false);
        assertRefused("080", () -> accept(issued.secret(), "v1", Part.KEEPER));
        assertRefused("030", () -> accept(issued.secret(), "n2", WORKER));
        assertThat(folder("v1")).isEmptyDirectory();
        RaftBarn worker = join(issued.secret(), "w1", false);
        assertRefused("080", () -> accept(issued.secret(), "w2", WORKER));
        assertThat(Credentials.read(folder("w1")).authorityKey()).isNull();
        assertThat(Credentials.read(folder("n2")).authorityKey()).isNotNull();
        assertThat(Json.text(one.image().governance().facts()))
                .doesNotContain(Json.text(parse(issued.secret()).secret()).replace("\"", ""));
        assertOnlyValidTokensWork(worker);
        assertWorkerIsLimited(worker, one);
        assertRestrictionHoldsAtEveryVoter(worker, one);

        List<RaftPeer> members = worker.members().others();
        for (RaftPeer member : members) {
            assertThat(who(worker, member)).isEqualTo("w1");
        }
        one.submit(new BarnCommand.JoinNode(Samples.offer("w1"), 1, Instant.now()));
        NodeRemoval.remove(two, "w1", CHANGE);
        assertThat(one.image().nodes()).doesNotContainKey("w1");
        for (RaftPeer member : members) {
            // The first request uses the open stream, and the second a new connection.
            assertThatThrownBy(() -> who(worker, member)).hasStackTraceContaining("was removed");
            await(() -> failure(() -> who(worker, member)).contains("was removed"));
        }
        await(() -> failure(worker::image).startsWith("RNK-BARN-032"));
        assertRefused("030", () -> NodeRemoval.remove(two, "w1", CHANGE));
    }

    /** A follower must not relay the command as its own. */
    private void assertRestrictionHoldsAtEveryVoter(RaftBarn worker, RaftBarn voter)
            throws Exception {
        voter.identity().restriction().set(true);
        assertRefused("084", () -> worker.submit(Samples.herd("denied")));
        byte[] batch =
                Json.bytes(
                        Map.of("v", 9, "items", List.of(new Item("d", 1, Samples.herd("denied")))));
        for (RaftPeer member : worker.members().others()) {
            worker.raft().link().ask(member, batch).get();
            await(() -> failure(() -> who(worker, member)).contains("is restricted"));
        }
        assertThat(voter.image().herds()).doesNotContainKey("denied");

        voter.identity().restriction().set(false);
        for (RaftPeer member : worker.members().others()) {
            await(() -> failure(() -> who(worker, member)).isEmpty());
        }
    }

    private void assertOnlyValidTokensWork(RaftBarn worker) throws IOException {
        IssuedToken revoked = token(worker, false);
        worker.identity().tokens().revoke(revoked.token().id());
        IssuedToken expired = worker.identity().tokens().issue(false, Instant.now());
        assertRefused("080", () -> accept(revoked.secret(), "w2", WORKER));
        assertRefused("080", () -> accept(expired.secret(), "w2", WORKER));
        assertRefused("083", () -> worker.identity().tokens().revoke("000000000000"));
        assertThat(worker.identity().tokens().list())
                .extracting(Token::state)
                .containsExactlyInAnyOrder("valid", "used", "revoked", "expired");

        JoinToken known = parse(expired.secret());
        Credentials keys = Credentials.read(folder("w1"));
        JoinToken unknown =
                JoinToken.create(known.cluster(), keys, known.voters(), true, Instant.now());
        Enrollment attempt = new Enrollment(folder("w2"), unknown, Duration.ZERO);
        assertRefused("081", () -> attempt.complete("w2", TestCluster.free(), WORKER));
        assertThat(Membership.exists(folder("w2"))).isFalse();

        // The key of the unanswered attempt remains, as it would if a response were lost.
        Path pending = folder("w2").resolve("joining.json");
        byte[] key = Files.readAllBytes(pending);
        JoinToken token = parse(token(worker, false).secret());
        Address address = TestCluster.free();
        token.accept(folder("w2"), "w2", address, WORKER);
        assertRefused("080", () -> token.accept(folder("w2"), "w2", address, WORKER));
        Files.write(pending, key);
        token.accept(folder("w2"), "w2", address, WORKER);
    }

    private void assertWorkerIsLimited(RaftBarn worker, RaftBarn voter) throws Exception {
        assertRefused("082", () -> token(worker, true));
        assertRefused("082", () -> NodeRemoval.remove(worker, "n2", CHANGE));
        // The other nodes do not rely on the worker's own checks.
        assertRefused("020", () -> worker.members().remove("n2", Duration.ofMillis(300)));
        Map.Entry<String, String> own =
                Facts.under("", voter.image()).entrySet().stream()
                        .filter(it -> it.getKey().endsWith("/node/w1"))
                        .findFirst()
                        .orElseThrow();
        String promoted = own.getValue().replace("\"votes\":false", "\"votes\":true");
        var command =
                new BarnCommand.PutFacts(List.of(new Fact(own.getKey(), own.getValue(), promoted)));
        Item item = new Item("c", 1, command);
        byte[] batch = Json.bytes(Map.of("v", 9, "items", List.of(item)));
        RaftPeer leader = Objects.requireNonNull(voter.members().leader());
        assertThatThrownBy(() -> worker.raft().link().forward(leader, batch).get())
                .hasStackTraceContaining("RNK-BARN-082");
        assertThat(voter.members().list()).hasSize(3);

        // This node has a certificate, but has never started.
        NodeRemoval.remove(voter, "w2", CHANGE);
        assertThat(voter.identity().isListed("w2")).isFalse();
        await(() -> failure(() -> who(worker, leader)).isEmpty());
    }

    @Test
    void anOlderClusterListsItsKeysAndThenRefusesItsOldInvitation() throws Exception {
        Path file = TestCluster.of(home, State.EMPTY, 1).folder(1).resolve(Invitation.FILE);
        String old = Files.readString(file);
        RaftBarn one = open("n1");
        RaftBarn worker = join(old, "w1", false);
        assertThat(Credentials.read(folder("w1")).authorityKey()).isNotNull();
        assertRefused("029", () -> token(one, false));

        Facts.update(one, Facts.ENABLED, _ -> "true");
        await(() -> Credentials.read(folder("w1")).authorityKey() == null);
        await(() -> Invitation.parse(Files.readAllBytes(file)) instanceof JoinToken);
        worker.submit(Samples.herd("farm"));

        var legacy = (LegacyInvitation) Invitation.parse(bytes(old));
        assertRefused("080", () -> legacy.requireAccepted("n2", TestCluster.free()));
        // The authority's key no longer creates an identity, not even under a member's name.
        legacy.accept(folder("other"), "w1", TestCluster.free(), Part.KEEPER);
        assertRefused("080", () -> open("other"));
        assertThat(one.members().list())
                .extracting(Member::role)
                .containsExactly("leader", "worker");
    }

    @Test
    void aWorkerReturnsWithAnExpiredCertificateAfterTheFirstNodeWasReplaced() throws Exception {
        RaftBarn one = found();
        RaftBarn two = join(token(one, true).secret(), "n2", true);
        stop(join(token(one, false).secret(), "w1", false));
        stop(join(token(one, false).secret(), "w2", false));
        Credentials keys = Credentials.read(folder("w1"));
        Address address = Membership.read(folder("w1")).orElseThrow().address();
        Instant past = Instant.now().minus(Duration.ofDays(9));
        keys.with(
                        Objects.requireNonNull(Credentials.read(folder("n1")).signer())
                                .issue(keys.certificate().getPublicKey(), "w1", address, past))
                .write(folder("w1"));

        RaftBarn three = join(token(two, true).secret(), "n3", true);
        String token = token(one, true).secret();
        NodeRemoval.remove(one, "n1", CHANGE);
        stop(one);
        RaftBarn four = join(token, "n4", true);
        NodeRemoval.remove(three, "w2", CHANGE);
        // After this restart, a node that the worker has never seen is likely to lead.
        stop(two);
        four.submit(Samples.herd("farm"));
        open("n2");

        assertThat(open("w1").image().herds()).containsKey("farm");
        Credentials.read(folder("w1")).certificate().checkValidity();
        assertRefused("032", () -> open("w2"));
        new OfflineBarn(folder("n1"), Clock.systemUTC()).rebuild();
        assertRefused("032", () -> open("n1"));

        stop(opened.stream().filter(it -> it.node().equals("w1")).findFirst().orElseThrow());
        stop(four);
        for (String node : List.of("w1", "n4")) {
            new OfflineBarn(folder(node), Clock.systemUTC()).rebuild();
            assertThat(open(node).image().herds()).containsKey("farm");
        }
    }

    @Test
    void theLeaderOfTwoVotersIsReplaced() throws Exception {
        RaftBarn one = found();
        RaftBarn two = join(token(one, true).secret(), "n2", true);
        boolean first = one.raft().leads();
        RaftBarn leader = first ? one : two;
        RaftBarn follower = first ? two : one;
        leader.submit(new BarnCommand.JoinNode(Samples.offer(leader.node()), 1, Instant.now()));

        NodeRemoval.remove(follower, leader.node(), CHANGE);
        assertThat(follower.image().nodes()).isEmpty();
        follower.submit(Samples.herd("farm"));
        assertThat(follower.members().list())
                .extracting(Member::name)
                .containsExactly(follower.node());
        await(() -> failure(leader::image).startsWith("RNK-BARN-032"));
    }

    private Path folder(String node) throws IOException {
        return Files.createDirectories(home.resolve(node));
    }

    private RaftBarn found() throws Exception {
        new OfflineBarn(folder("n1"), Clock.systemUTC())
                .found(State.EMPTY, "n1", TestCluster.free(), Part.KEEPER);
        return open("n1");
    }

    private void accept(String token, String node, Part part) throws IOException {
        Invitation.parse(bytes(token)).accept(folder(node), node, TestCluster.free(), part);
    }

    private RaftBarn join(String token, String node, boolean votes) throws Exception {
        accept(token, node, votes ? Part.KEEPER : WORKER);
        return open(node);
    }

    private RaftBarn open(String node) throws IOException, InterruptedException {
        Responders responders = new Responders();
        responders.add(new Echo());
        RaftBarn barn =
                RaftBarn.start(folder(node), Samples.POLICIES, responders, Schemes.RELEASED);
        opened.add(barn);
        try {
            barn.awaitLeader();
        } catch (RuninkException e) {
            stop(barn);
            throw e;
        }
        return barn;
    }

    private void stop(RaftBarn barn) {
        opened.remove(barn);
        barn.close();
    }

    private static IssuedToken token(RaftBarn barn, boolean votes) {
        return barn.identity().tokens().issue(votes, Instant.now().plus(Duration.ofHours(1)));
    }

    private static JoinToken parse(String token) {
        return (JoinToken) Invitation.parse(bytes(token));
    }

    private static String who(RaftBarn from, RaftPeer to) throws Exception {
        byte[] answer = from.raft().link().ask(to, Responders.question("who", new byte[0])).get();
        return new String(Responders.content(answer), StandardCharsets.UTF_8);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static void assertRefused(String number, ThrowingCallable call) {
        assertThatThrownBy(call).hasMessageStartingWith("RNK-BARN-" + number);
    }

    /** Returns why a call fails, or nothing. */
    private static String failure(Callable<?> call) {
        try {
            call.call();
            return "";
        } catch (Exception e) {
            return String.valueOf(e.getMessage());
        }
    }

    private static void await(Callable<Boolean> condition) throws Exception {
        for (int i = 0; !condition.call(); i++) {
            assertThat(i).as("attempts").isLessThan(600);
            Thread.sleep(50);
        }
    }
}
