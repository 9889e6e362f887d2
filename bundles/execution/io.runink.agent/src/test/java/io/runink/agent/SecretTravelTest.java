package io.runink.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.agent.depot.SecretFetcher;
import io.runink.agent.error.AgentError;
import io.runink.api.command.KernelInfo;
import io.runink.api.node.NodeLink;
import io.runink.api.node.NodeSecret;
import io.runink.api.secret.Sealer;
import io.runink.barn.state.testing.InMemoryBarn;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a secret in a file on one node, for a run that another node executes. */
final class SecretTravelTest {

    private static final byte[] VALUE = "hush".getBytes(StandardCharsets.UTF_8);

    /** Simulates the sealer of nodes that share a master key. */
    private static final class SameKey implements Sealer {
        @Override
        public String seal(String place, byte[] value) {
            return Base64.getEncoder().encodeToString(value) + " " + place;
        }

        @Override
        public byte[] unseal(String place, String sealed) {
            int end = sealed.indexOf(' ');
            assertThat(sealed.substring(end + 1)).isEqualTo(place);
            return Base64.getDecoder().decode(sealed.substring(0, end));
        }
    }

    /** Simulates the sealer of a node with another master key. */
    private static final class OtherKey implements Sealer {
        @Override
        public String seal(String place, byte[] value) {
            throw new UnsupportedOperationException();
        }

        @Override
        public byte[] unseal(String place, String sealed) {
            throw AgentError.DEFECT.exception("it does not open", "give all nodes the same key");
        }
    }

    @TempDir Path folder;

    private final List<String> sent = new ArrayList<>();
    private Path file;
    private SecretFiles files;
    private boolean answers = true;
    private SecretResponder responder;
    private SecretFetcher copies;

    @BeforeEach
    void start() throws IOException {
        file = folder.resolve("secrets/h/key");
        Files.createDirectories(file.getParent());
        Files.write(file, VALUE);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        files =
                new SecretFiles(
                        new KernelInfo(
                                folder.resolve("home"), folder, true, Instant.EPOCH, "test"));
        responder = new SecretResponder(new InMemoryBarn(), files, new SameKey());
        copies = new SecretFetcher("n2", () -> new Link(responder), SameKey::new);
    }

    /** A link to the node that has the file. */
    private final class Link implements NodeLink {
        private final SecretResponder responder;

        Link(SecretResponder responder) {
            this.responder = responder;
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
            return List.of("local");
        }

        @Override
        public CompletableFuture<byte[]> ask(String node, String topic, byte[] question) {
            try {
                if (!answers) {
                    throw new IOException("cut off");
                }
                byte[] answer = responder.answer(question);
                sent.add(new String(answer, StandardCharsets.UTF_8));
                return CompletableFuture.completedFuture(answer);
            } catch (IOException e) {
                return CompletableFuture.failedFuture(e);
            }
        }
    }

    private NodeSecret secret() {
        return new NodeSecret("local", "h", "key", files.version("h", "key"));
    }

    private Optional<byte[]> open(NodeSecret secret, String name) {
        return copies.open(List.of("4f6a /shared", secret.storage()), "h", name);
    }

    @Test
    void itsNodeSealsItForTheOneThatTakesTheRun() throws Exception {
        for (int i = 0; i < 1_000 && !copies.has(secret()); i++) {
            Thread.sleep(10);
        }
        assertThat(copies.has(secret())).isTrue();
        answers = false;

        assertThat(open(secret(), "key")).as("its node may be lost by now").hasValue(VALUE);
        assertThat(open(secret(), "other")).as("that is in the vault").isEmpty();
        assertThat(sent)
                .singleElement()
                .satisfies(it ->
                        assertThat(it)
                                .doesNotContain("hush")
                                .endsWith("h/key " + secret().version() + " for n2"));
    }

    @Test
    void oneThatWasChangedSinceIsGone() throws IOException {
        NodeSecret before = secret();
        assertThat(open(before, "key")).hasValue(VALUE);
        Files.setLastModifiedTime(file, FileTime.fromMillis(1_000));

        assertThat(open(secret(), "key")).hasValue(VALUE);

        assertThat(copies.has(before)).isFalse();
        assertThat(copies.has(secret())).isTrue();
    }

    /** Otherwise the node would accept runs that fail on it. */
    @Test
    void aNodeWithAnotherMasterKeyDoesNotHaveIt() {
        SecretFetcher other = new SecretFetcher("n2", () -> new Link(responder), OtherKey::new);

        assertThatThrownBy(() -> other.open(List.of(secret().storage()), "h", "key"))
                .hasMessageStartingWith("RNK-AGENT-033");
        assertThat(sent).hasSize(1);
        answers = false;
        assertThat(other.has(secret())).isFalse();
    }

    /** A secret stored there later could not be decrypted on any other node. */
    @Test
    void aNodeWithoutAMasterKeyMakesNone() {
        Sealer none =
                new Sealer() {
                    @Override
                    public boolean ready() {
                        return false;
                    }

                    @Override
                    public String seal(String place, byte[] value) {
                        throw new AssertionError("made a key");
                    }

                    @Override
                    public byte[] unseal(String place, String sealed) {
                        return new byte[0];
                    }
                };
        SecretResponder asked = new SecretResponder(new InMemoryBarn(), files, none);
        byte[] question = ("n2 " + secret().storage()).getBytes(StandardCharsets.UTF_8);

        assertThatThrownBy(() -> asked.answer(question))
                .hasMessage("this node cannot seal a secret");
    }

    @Test
    void noOtherFileIsGiven() throws IOException {
        Files.move(file, folder.resolve("id"));
        for (NodeSecret asked :
                List.of(
                        new NodeSecret("local", "..", "id", files.version("..", "id")),
                        new NodeSecret("local", "h", "../../id", files.version("..", "id")))) {
            byte[] question = ("n2 " + asked.storage()).getBytes(StandardCharsets.UTF_8);
            assertThatThrownBy(() -> responder.answer(question))
                    .hasMessage("this node has no such secret");
        }
    }

    @Test
    void aSecretThatItsNodeDoesNotGiveFailsTheRunForNow() throws IOException {
        NodeSecret before = secret();
        Files.setLastModifiedTime(file, FileTime.fromMillis(1_000));

        assertThatThrownBy(() -> open(before, "key"))
                .hasMessageStartingWith("RNK-AGENT-033")
                .hasMessageNotContaining("hush");
        assertThat(sent).isEmpty();
    }
}
