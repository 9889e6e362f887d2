package io.runink.notify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.Fact;
import io.runink.api.barn.Facts;
import io.runink.api.notice.ChannelDescriptor;
import io.runink.api.notice.Delivery;
import io.runink.api.notice.Notice;
import io.runink.api.notice.Receiver;
import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.barn.state.testing.Samples;
import io.runink.spi.notice.ChannelSettings;
import io.runink.spi.notice.DeliveryException;
import io.runink.spi.notice.Message;
import io.runink.spi.notice.NoticeChannel;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class AlertDispatcherTest {

    private final InMemoryBarn barn = new InMemoryBarn();
    private final List<String> sent = new ArrayList<>();
    private final Set<String> refused = new HashSet<>();
    private final List<Message> messages = new ArrayList<>();
    private IOException failure = new IOException("refused");
    private Instant now = Samples.START;
    private List<String> voters = List.of();
    private final AlertDispatcher postman =
            new AlertDispatcher(
                    barn,
                    new Channels(() -> List.of(new Recorder()), (herd, name) -> Optional.empty()),
                    Runnable::run,
                    () -> {},
                    () -> URI.create("https://runink.example.com/x/"),
                    () -> now,
                    () -> voters);

    /** Records every attempt, and rejects those that the test specifies. */
    private final class Recorder implements NoticeChannel {
        @Override
        public ChannelDescriptor descriptor() {
            return new ChannelDescriptor("command", "", List.of());
        }

        @Override
        public void send(Message message, ChannelSettings settings) throws IOException {
            messages.add(message);
            sent.add(message.notice().key());
            if (refused.contains(message.notice().key())) {
                throw failure;
            }
        }
    }

    @BeforeEach
    void receiver() {
        barn.submit(Samples.herd("farm"));
        barn.submit(new BarnCommand.PutReceiver(Samples.receiver("ops")));
    }

    @Test
    void aReceiverThatIsDownGetsItLaterWithTheSameKey() {
        refused.add("late/a");
        raise("late/a");

        assertThat(postman.look()).isEqualTo(now.plusSeconds(10));
        assertThat(postman.look()).isEqualTo(now.plusSeconds(10));
        assertThat(pending("late/a")).startsWith("RNK-NOTIFY-006");
        now = now.plusSeconds(10);
        assertThat(postman.look()).isEqualTo(now.plusSeconds(20));
        refused.clear();
        now = now.plusSeconds(20);
        assertThat(postman.look()).isNull();

        assertThat(sent).containsExactly("late/a", "late/a", "late/a");
        assertThat(notice("late/a").pending()).isEmpty();
        assertThat(postman.look()).isNull();
        assertThat(sent).hasSize(3);
    }

    @Test
    void aWorkerLeavesItsAlertsToAVotingNode() {
        barn.submit(new BarnCommand.PutFacts(List.of(new Fact(Facts.ENABLED, null, "yes"))));
        barn.submit(new BarnCommand.JoinNode(Samples.offer(barn.node()), 1, now));
        barn.submit(new BarnCommand.JoinNode(Samples.offer("n1"), 1, now));
        raise("late/a");

        voters = List.of("n1");
        postman.look();
        assertThat(sent).isEmpty();

        voters = List.of(barn.node(), "n1");
        postman.look();
        assertThat(sent).containsExactly("late/a");
    }

    @Test
    void whatIsRefusedForEverDoesNotKeepTheOthers() {
        refused.add("late/a");
        raise("late/a");
        postman.look();
        raise("late/b");
        postman.look();

        assertThat(sent).containsExactly("late/a", "late/b");
        for (int i = 0; i < 20; i++) {
            Instant next = Objects.requireNonNull(postman.look());
            assertThat(Duration.between(now, next))
                    .isBetween(Duration.ZERO, Duration.ofMinutes(15));
            now = next;
        }
        assertThat(notice("late/a").deliveries().values())
                .extracting(Delivery::state, Delivery::next)
                .containsExactly(tuple(Delivery.State.RETRYING, now));
    }

    @Test
    void aPermanentRejectionIsRecordedAndBlocksNoOtherAlert() {
        failure = DeliveryException.permanent("status 400");
        refused.add("late/a");
        raise("late/a");
        raise("late/b");

        assertThat(postman.look()).isNull();
        now = now.plus(Duration.ofDays(1));
        postman.look();

        assertThat(sent).containsExactly("late/a", "late/b");
        assertThat(notice("late/a").pending()).isEmpty();
        assertThat(notice("late/a").deliveries().values())
                .extracting(Delivery::state)
                .containsExactly(Delivery.State.REJECTED);
        assertThat(notice("late/b").deliveries().values())
                .extracting(Delivery::state)
                .containsExactly(Delivery.State.DELIVERED);
    }

    @Test
    void retryAfterAlsoDelaysNewAlerts() {
        failure = DeliveryException.throttled("status 429", Duration.ofSeconds(90));
        refused.add("late/a");
        raise("late/a");
        postman.look();
        refused.clear();
        raise("late/b");

        assertThat(postman.look()).isEqualTo(now.plusSeconds(90));
        assertThat(sent).containsExactly("late/a");
        now = now.plusSeconds(90);
        assertThat(postman.look()).isNull();
        assertThat(sent).containsExactly("late/a", "late/b", "late/a");
    }

    @Test
    void aMessageLinksToItsRunOrElseToItsDeployment() {
        barn.submit(
                new BarnCommand.RaiseNotice(
                        new Notice(
                                "failed/r1",
                                Notice.Kind.FAILED,
                                "farm",
                                "sow",
                                "r1",
                                "x",
                                now,
                                barn.node())));
        raise("reap");
        postman.look();

        assertThat(messages)
                .allSatisfy(it -> assertThat(it.text()).contains(it.link()))
                .extracting(Message::link)
                .containsExactly(
                        "https://runink.example.com/x/#/runs/r1",
                        "https://runink.example.com/x/#/schedule/farm/reap");
    }

    @Test
    void aReceiverThatWasCorrectedIsTriedAtOnce() {
        refused.add("late/a");
        raise("late/a");
        postman.look();
        refused.clear();
        Receiver other = new Receiver("ops", "command", new TreeMap<>(), List.of(), List.of());
        barn.submit(new BarnCommand.PutReceiver(other));
        postman.look();

        assertThat(notice("late/a").pending()).isEmpty();
    }

    @Test
    void anotherNodeDeliversItsOwn() {
        barn.submit(new BarnCommand.RaiseNotice(notice("late/a", "n2")));

        assertThat(postman.look()).isNull();
        assertThat(sent).isEmpty();
    }

    @Test
    void whatALostNodeWouldSayIsSaidByAnother() {
        barn.submit(new BarnCommand.JoinNode(Samples.offer(barn.node()), 1, Samples.START));
        barn.submit(new BarnCommand.JoinNode(Samples.offer("n2"), 1, Samples.START));
        barn.submit(new BarnCommand.RaiseNotice(notice("late/a", "n2")));
        postman.look();
        assertThat(sent).as("it works").isEmpty();

        barn.submit(new BarnCommand.LoseNode("n2", 1, Samples.START));
        postman.look();

        assertThat(sent).containsExactly("late/a");
    }

    private void raise(String key) {
        barn.submit(new BarnCommand.RaiseNotice(notice(key, barn.node())));
    }

    private Notice notice(String key, String node) {
        return new Notice(key, Notice.Kind.LATE, "farm", key, "", "late", now, node);
    }

    private Notice notice(String key) {
        return Objects.requireNonNull(barn.image().automation().notices().get(key));
    }

    private String pending(String key) {
        return Objects.requireNonNull(notice(key).pending().get("ops"));
    }
}
