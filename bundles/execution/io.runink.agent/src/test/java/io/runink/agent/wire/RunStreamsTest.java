package io.runink.agent.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.error.Problem;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.node.NodeLink;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.Plan;
import io.runink.json.Json;
import io.runink.posix.Posix;
import java.io.ByteArrayOutputStream;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Transfers bytes between sockets of two nodes over a link that loses requests and responses. */
@Timeout(60)
final class RunStreamsTest {

    private static final Assignment RUN =
            new Assignment(
                    "r1",
                    "n1",
                    new Plan("sha256:00", "h", IsolationLevel.FULL, List.of(), List.of()),
                    7);

    private final WireResponder responder = new WireResponder();
    private final AtomicInteger asked = new AtomicInteger();
    private final Semaphore changes = new Semaphore(0);
    private final RunStreams producer =
            new RunStreams(new StreamServices(responder, () -> null), RUN, "n1", () -> {});
    private RunStreams consumer = consumer(RUN, Duration.ofSeconds(30));

    /** Whether a request, or its response, is lost, by request number. */
    private volatile IntPredicate questionLost = _ -> false;

    private volatile IntPredicate answerLost = _ -> false;

    private RunStreams consumer(Assignment run, Duration patience) {
        return new RunStreams(
                new StreamServices(new WireResponder(), LossyLink::new, patience),
                run,
                "n2",
                changes::release);
    }

    @AfterEach
    void close() {
        producer.close();
        consumer.close();
    }

    private final class LossyLink implements NodeLink {

        @Override
        public CompletableFuture<byte[]> ask(String node, String topic, byte[] question) {
            int number = asked.incrementAndGet();
            try {
                if (!questionLost.test(number)) {
                    byte[] answer = responder.answer(RUN.agent(), question);
                    assertThat(answer.length).isLessThanOrEqualTo(BYTES_MAX);
                    if (!answerLost.test(number)) {
                        return CompletableFuture.completedFuture(answer);
                    }
                }
                throw new IOException("the connection broke");
            } catch (IOException e) {
                return CompletableFuture.failedFuture(e);
            }
        }

        @Override
        public boolean leads() {
            return false;
        }

        @Override
        public Optional<String> leader() {
            return Optional.empty();
        }

        @Override
        public List<String> others() {
            return List.of("n1");
        }
    }

    private static byte[] bytes(int count) {
        byte[] bytes = new byte[count];
        new SplittableRandom(1).nextBytes(bytes);
        return bytes;
    }

    /** Writes as a slice would, and returns a counter of its progress. */
    private AtomicLong write(byte[] bytes) {
        AtomicLong written = new AtomicLong();
        OutputStream out = new FileOutputStream(Posix.adopt(producer.to(0)));
        Thread.ofPlatform()
                .daemon()
                .start(() -> {
                    try (out) {
                        for (int at = 0; at < bytes.length; at += 50_000) {
                            int count = Math.min(50_000, bytes.length - at);
                            out.write(bytes, at, count);
                            written.addAndGet(count);
                        }
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                });
        return written;
    }

    private InputStream read() {
        return new FileInputStream(Posix.adopt(consumer.from("n1", 0)));
    }

    private static byte[] all(InputStream in) throws IOException {
        // Not readAllBytes: a file stream queries its position, and a socket has none.
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        byte[] buffer = new byte[70_000];
        for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
            all.write(buffer, 0, count);
        }
        return all.toByteArray();
    }

    @Test
    void eachByteArrivesOnceWhateverIsLost() throws IOException {
        questionLost = it -> it % 5 == 0;
        answerLost = it -> it % 3 == 0;
        byte[] bytes = bytes(8_000_003);
        write(bytes);

        try (InputStream in = read()) {
            assertThat(all(in)).isEqualTo(bytes);
        }
        assertThat(asked).as("questions, some of which were lost").hasValueGreaterThan(10);
        assertThat(consumer.problems()).isEmpty();
    }

    @Test
    void aProducerIsNeverMoreThanAFewMessagesAheadOfItsConsumer() throws IOException {
        byte[] bytes = bytes(40 << 20);
        AtomicLong written = write(bytes);

        long read = 0;
        try (InputStream in = read()) {
            byte[] little = new byte[1_000];
            for (int count = in.read(little); count >= 0; count = in.read(little)) {
                read += count;
                // Allows for two in the buffer, two socket buffers and one read by the agent.
                assertThat(written.get() - read).isLessThan(4 << 20);
            }
        }
        assertThat(read).isEqualTo(bytes.length);
    }

    @Test
    void aConsumerThatAsksBeforeTheProducerHasBegunWaits() throws IOException {
        try (InputStream in = read()) {
            while (asked.get() < 2) {
                Thread.onSpinWait();
            }
            write(bytes(10));
            assertThat(all(in)).isEqualTo(bytes(10));
        }
    }

    @Test
    void aNodeThatGivesNoAnswerIsNamedBeforeTheEdgeBreaks() throws IOException {
        consumer = consumer(RUN, Duration.ofMillis(300));
        questionLost = _ -> true;

        try (InputStream in = read()) {
            assertThat(in.read()).isEqualTo(-1);
        }
        assertThat(consumer.problems()).extracting(Problem::code).containsExactly("RNK-AGENT-034");
        assertThat(consumer.problems().getFirst().message())
                .contains("node 'n1'", "the connection broke");
    }

    @Test
    void anotherAttemptGetsNoBytesOfThisOne() throws IOException {
        consumer = consumer(RUN.committedAt(8), Duration.ofMillis(300));
        write(bytes(10));

        try (InputStream in = read()) {
            assertThat(all(in)).isEmpty();
        }
        assertThat(consumer.problems().getFirst().message())
                .contains("is not executing this attempt");
    }

    @Test
    void anOutcomeThatWasGivenUpHalfWayIsNone() throws Exception {
        consumer = consumer(RUN, Duration.ofSeconds(1));
        CompletableFuture<byte[]> outcome = new CompletableFuture<>();
        OutputStream told = producer.outcome();
        told.write("{".getBytes(StandardCharsets.UTF_8));
        consumer.awaitOutcome("n1", outcome::complete);

        producer.close();
        told.close();

        assertThat(changes.tryAcquire(30, TimeUnit.SECONDS)).isTrue();
        assertThat(outcome).isNotDone();
        assertThat(consumer.problems()).hasSize(1);
    }

    @Test
    void bytesThatWereAcknowledgedAreGone() throws IOException {
        SendBuffer buffer = new SendBuffer();
        buffer.write(bytes(3));
        assertThat(buffer.fetch(0, Duration.ZERO)).hasSize(4);
        assertThat(buffer.fetch(3, Duration.ZERO)).containsExactly(FetchRequest.BYTES);

        assertThatThrownBy(() -> buffer.fetch(0, Duration.ZERO)).hasMessageContaining("expected 3");
    }

    @Test
    void aNodeThatHasNoPartInTheRunCannotReadItsStreams() throws IOException {
        producer.outcome().close();
        byte[] request = Json.bytes(new FetchRequest("r1", 7, FetchRequest.OUTCOME, 0));

        assertThatThrownBy(() -> responder.answer("n3", request)).isInstanceOf(IOException.class);
        assertThat(responder.answer("n1", request)).containsExactly(FetchRequest.END);
    }
}
