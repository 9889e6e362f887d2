package io.runink.agent.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.runink.api.log.RunOutputs.OutputLine;
import io.runink.api.log.RunOutputs.Page;
import io.runink.api.node.HomeReplica;
import io.runink.api.node.NodeLink;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ClusterOutputTest {

    @TempDir Path homes;

    private boolean down;
    private boolean replicated;
    private boolean finished;

    private final HomeReplica replica =
            new HomeReplica() {
                @Override
                public boolean active() {
                    return replicated;
                }
            };

    private final NodeLink link =
            new NodeLink() {
                @Override
                public boolean leads() {
                    return true;
                }

                @Override
                public Optional<String> leader() {
                    return Optional.of("n1");
                }

                @Override
                public List<String> others() {
                    return List.of("n2");
                }

                @Override
                public CompletableFuture<byte[]> ask(String node, String topic, byte[] question) {
                    try {
                        if (down) {
                            throw new IOException("down");
                        }
                        byte[] response =
                                new OutputResponder(homes.resolve(node), () -> writer(node))
                                        .answer(question);
                        assertThat(response).hasSizeLessThan(BYTES_MAX);
                        return CompletableFuture.completedFuture(response);
                    } catch (IOException e) {
                        return CompletableFuture.failedFuture(e);
                    }
                }
            };

    private String writer(String node) {
        return replicated ? node : "";
    }

    private void copyToFirstNode() throws IOException {
        Path directory = Files.createDirectories(Segment.directory(homes.resolve("n1"), "r"));
        for (Segment it : Segment.in(Segment.directory(homes.resolve("n2"), "r"))) {
            Files.copy(
                    it.file(),
                    directory.resolve(it.file().getFileName()),
                    StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private void print(String node, String step, String text) {
        try (RunOutput output = new RunOutput(homes.resolve(node), "r", writer(node))) {
            output.line(step, text);
        }
    }

    private Page read(String after, int tail) {
        return new ClusterOutput(
                        homes.resolve("n1"),
                        "n1",
                        link,
                        replica,
                        _ -> finished,
                        (_, nodes) -> nodes)
                .read("r", "", after, tail);
    }

    @Test
    void aFollowerGetsEachLineOnceEvenIfANodeWasDown() {
        print("n2", "load", "a");
        print("n1", "load", "b");
        Page first = read("", 0);
        print("n2", "load", "c");
        print("n1", "score", "d");
        down = true;
        Page second = read(first.next(), 0);
        down = false;
        Page third = read(second.next(), 0);

        assertThat(first.lines()).extracting(OutputLine::text).containsExactlyInAnyOrder("a", "b");
        assertThat(second.lines()).extracting(OutputLine::text).containsExactly("d");
        assertThat(second.unreachable()).containsExactly("n2");
        assertThat(third.lines()).extracting(OutputLine::text).containsExactly("c");
        assertThat(read(third.next(), 0).lines()).isEmpty();
    }

    @Test
    void aTailIsFollowedOnlyByNewLines() {
        print("n2", "load", "a\nb\nc");
        print("n1", "load", "d\ne");
        print("n1", "score", "f\ng\nh");
        Page tail = read("", 2);
        print("n2", "load", "new");

        assertThat(tail.lines()).hasSize(2);
        assertThat(read(tail.next(), 0).lines())
                .extracting(OutputLine::text)
                .containsExactly("new");
    }

    @Test
    void aPageFitsInAMessageBetweenNodes() {
        print("n2", "wide", ("語".repeat(5_000) + "\n").repeat(100));

        Page first = read("", 0);
        Page second = read(first.next(), 0);

        assertThat(first.more()).isTrue();
        assertThat(second.more()).isFalse();
        assertThat(first.lines().size() + second.lines().size()).isEqualTo(100);
        assertThatIllegalArgumentException().isThrownBy(() -> read("7", 0));
    }

    @Test
    void aFollowerGetsEachLineOnceWhileTheOutputIsReplicated() throws IOException {
        print("n2", "load", "before");
        replicated = true;
        print("n2", "load", "a");
        print("n1", "load", "b");
        copyToFirstNode();
        print("n2", "load", "live");
        Page first = read("", 0);
        print("n2", "load", "last");
        copyToFirstNode();
        down = true;
        Page whileDown = read(first.next(), 0);
        finished = true;
        Page whole = read("", 0);

        assertThat(first.lines())
                .extracting(OutputLine::text)
                .containsExactlyInAnyOrder("before", "a", "b", "live");
        assertThat(whileDown.lines()).extracting(OutputLine::text).containsExactly("last");
        assertThat(whileDown.unreachable()).containsExactly("n2");
        assertThat(read(whileDown.next(), 0).lines()).isEmpty();
        assertThat(whole.lines()).hasSize(5);
        assertThat(whole.unreachable()).isEmpty();
    }
}
