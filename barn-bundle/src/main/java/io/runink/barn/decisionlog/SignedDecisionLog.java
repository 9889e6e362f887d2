package io.runink.barn.decisionlog;

import io.runink.api.error.RuninkException;
import io.runink.api.log.DecisionLog;
import io.runink.barn.state.DecisionLogEntry;
import io.runink.barn.state.State;
import io.runink.barn.state.decision.BarnError;
import io.runink.ledger.Checkpoint;
import io.runink.ledger.Dsse;
import io.runink.ledger.Frontier;
import io.runink.ledger.SigningKey;
import io.runink.support.AtomicFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/** This node's decision log, with checkpoints signed by this node's key. */
public final class SignedDecisionLog implements DecisionLog {

    private final Supplier<State> state;
    private final DecisionLogFiles files;
    private final Path keyFile;

    /**
     * Creates the log.
     *
     * @param keyFile the signing key's file, which is created when the first checkpoint is signed
     */
    public SignedDecisionLog(Supplier<State> state, DecisionLogFiles files, Path keyFile) {
        this.state = state;
        this.files = files;
        this.keyFile = keyFile;
    }

    @Override
    public Head head() {
        return head(key());
    }

    /** Returns the current head, signed with a key. */
    Head head(SigningKey key) {
        State.Decisions now = state.get().decisions();
        Frontier tree = now.tree();
        Checkpoint checkpoint = new Checkpoint(origin(now), tree.size(), tree.root());
        return new Head(tree.size(), checkpoint.signed(key), key.verifier().toString());
    }

    Frontier tree() {
        return state.get().decisions().tree();
    }

    DecisionLogFiles files() {
        return files;
    }

    /** Derives the origin from the salt, so it is equal on all nodes and unique to each Barn. */
    private static String origin(State.Decisions decisions) {
        return "runink/"
                + DecisionLogEntry.digest("origin", decisions.salt()).substring("user:".length());
    }

    @Override
    public byte[] sign(String type, byte[] message) {
        return Dsse.sign(key(), type, message);
    }

    /** Returns this node's own key, and creates it if necessary. */
    synchronized SigningKey key() {
        if (!Files.exists(keyFile)) {
            store(keyFile, newKey());
        }
        return stored(keyFile).orElseThrow(() -> unreadable(keyFile));
    }

    SigningKey newKey() {
        return SigningKey.create(origin(state.get().decisions()));
    }

    /** Reads a key file; returns empty if it does not exist. */
    static Optional<SigningKey> stored(Path file) {
        try {
            return Optional.of(SigningKey.parse(Files.readString(file)));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException | IllegalArgumentException e) {
            throw unreadable(file);
        }
    }

    static void store(Path file, SigningKey key) {
        try {
            AtomicFiles.writePrivate(file, key.text().getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw unreadable(file);
        }
    }

    static RuninkException unreadable(Path file) {
        return BarnError.LOG_KEY.exception(
                "the signing key of the decision log cannot be read from '" + file + "'",
                "restore the file; if that is not possible, remove it and give auditors the"
                        + " new key");
    }

    @Override
    public void read(long size, Reader reader) throws IOException {
        files.read(size, reader);
    }

    @Override
    public String digest(String user) {
        return DecisionLogEntry.digest(user, state.get().decisions().salt());
    }
}
