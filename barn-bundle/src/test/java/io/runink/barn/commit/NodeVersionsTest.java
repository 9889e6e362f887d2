package io.runink.barn.commit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.barn.state.FormatVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.RaftPeer;
import org.junit.jupiter.api.Test;

final class NodeVersionsTest {

    /** The response of a first-release node to a message without commands. */
    private static final String FIRST_RELEASE = "{\"answers\":[]}";

    private static final String THIS = text(new ForwardedCommands.Answers(List.of()).bytes());

    private final Map<String, String> answers = new TreeMap<>(Map.of("n2", THIS, "n3", THIS));
    private final List<String> asked = new ArrayList<>();
    private final NodeVersions versions =
            new NodeVersions(
                    () ->
                            answers.keySet().stream()
                                    .map(it -> RaftPeer.newBuilder().setId(it).build())
                                    .toList(),
                    (node, question) -> answer(node.getId().toString(), question),
                    Duration.ofMillis(200));

    private CompletableFuture<byte[]> answer(String node, byte[] question) {
        assertThat(text(question)).isEqualTo("{\"items\":[],\"v\":1}");
        asked.add(node);
        String answer = answers.getOrDefault(node, "");
        return answer.isEmpty()
                ? CompletableFuture.failedFuture(new IOException("refused"))
                : CompletableFuture.completedFuture(answer.getBytes(StandardCharsets.UTF_8));
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    @Test
    void everyNodeIsAskedOnce() throws InterruptedException {
        versions.require(FormatVersion.NEWEST);
        versions.require(FormatVersion.NEWEST);
        assertThat(asked).containsExactly("n2", "n3");

        answers.put("n4", THIS);
        versions.require(FormatVersion.NEWEST);
        assertThat(asked).containsExactly("n2", "n3", "n4");
    }

    @Test
    void aNodeOfTheFirstReleaseIsNamedUntilItIsUpgraded() throws InterruptedException {
        answers.put("n3", FIRST_RELEASE);

        assertThatThrownBy(() -> versions.require(FormatVersion.NEWEST))
                .hasMessageStartingWith("RNK-BARN-029")
                .hasMessageContaining("node 'n3' runs an older version");

        answers.put("n3", THIS);
        versions.require(FormatVersion.NEWEST);
    }

    /** The build from before nodes accepted runs has a queue and can continue to use it. */
    @Test
    void aNodeNeedsToReadNoMoreThanACommandHas() throws InterruptedException {
        answers.put("n3", "{\"answers\":[],\"reads\":2}");

        versions.require(FormatVersion.SECOND);
        assertThatThrownBy(() -> versions.require(FormatVersion.THIRD))
                .hasMessageStartingWith("RNK-BARN-029");
    }

    @Test
    void anUnreachableFollowerDoesNotBlockDecisionsButAnUnreachableLeaderDoes()
            throws InterruptedException {
        answers.put("n2", "");

        versions.requireForDecision(RaftPeer.newBuilder().setId("n3").build());
        assertThatThrownBy(() ->
                        versions.requireForDecision(RaftPeer.newBuilder().setId("n2").build()))
                .hasMessageStartingWith("RNK-BARN-020");
        assertThat(asked).containsExactly("n2", "n3", "n2");
    }

    @Test
    void decisionsAreNotRecordedWhileANodeIsOlder() throws InterruptedException {
        answers.put("n3", "{\"answers\":[],\"reads\":5}");
        assertThatThrownBy(() -> versions.requireForDecision(null))
                .hasMessageStartingWith("RNK-BARN-029");

        answers.put("n3", THIS);
        versions.requireForDecision(null);
    }

    @Test
    void aNodeThatDoesNotAnswerMayBeOlder() {
        answers.put("n2", "");

        assertThatThrownBy(() -> versions.require(FormatVersion.NEWEST))
                .hasMessageStartingWith("RNK-BARN-029")
                .hasMessageContaining("runi barn remove n2");
    }
}
