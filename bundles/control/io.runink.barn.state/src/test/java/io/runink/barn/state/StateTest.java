package io.runink.barn.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.barn.BarnCommand;
import io.runink.barn.state.testing.Samples;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StateTest {

    @Test
    void aRepeatedCommandIsAnsweredAsTheFirst() {
        State state = after(State.EMPTY, 3, "c", 1, Samples.herd("farm"));
        state = after(state, 5, "c", 2, Samples.open("r1"));

        // If decided again, it would be rejected as a duplicate ID.
        LogEntry.Item again = state.decide(Samples.GATE, "c", 2, Samples.open("r1"));
        assertThat(again.revision()).isEqualTo(5);
        assertThat(again.records()).isEmpty();
        assertThat(again.refusal()).isNull();
        State repeated = after(state, 7, "c", 2, Samples.open("r1"));
        assertThat(repeated.image().runs()).isEqualTo(state.image().runs());
        assertThat(repeated.clients()).isEqualTo(state.clients());
        assertThat(state.decide(Samples.GATE, "other", 2, Samples.open("r1")).refusal())
                .isNotNull();
    }

    @Test
    void aRepeatedRefusalIsTheFirstRefusal() {
        State state = after(State.EMPTY, 3, "c", 1, Samples.open("r1"));
        state = after(state, 4, "c", 2, Samples.herd("farm"));

        assertThat(state.decide(Samples.GATE, "c", 1, Samples.open("r1")).refusal())
                .isNotNull()
                .isEqualTo(state.answer("c", 1).orElseThrow().refusal());
    }

    @Test
    void answersAreBounded() {
        State state = State.EMPTY;
        for (int i = 1; i <= State.ANSWERS + 10; i++) {
            state = after(state, i, "c", i, Samples.herd("farm"));
        }

        assertThat(state.clients())
                .hasEntrySatisfying(
                        "c", client -> assertThat(client.answers()).hasSize(State.ANSWERS));
        assertThat(state.answer("c", 10)).isEmpty();
        assertThat(state.answer("c", 11)).isPresent();
        assertThat(state.answer("c", State.ANSWERS + 10)).isPresent();
        // Its result was evicted; deciding it again could apply it twice.
        assertThat(state.decide(Samples.GATE, "c", 10, Samples.herd("new")).refusal())
                .isNotNull()
                .satisfies(refusal -> assertThat(refusal.code()).isEqualTo("RNK-BARN-020"));
    }

    @Test
    void clientsAreBounded() {
        State state = State.EMPTY;
        for (int i = 1; i <= State.CLIENTS + 1; i++) {
            state = after(state, i, "c" + i, 1, Samples.herd("farm"));
        }

        assertThat(state.clients()).hasSize(State.CLIENTS).doesNotContainKey("c1");
    }

    @Test
    void anEntryOfANewerVersionIsRefused() {
        String entry = "{\"v\":%d,\"base\":0,\"items\":[]}".formatted(FormatVersion.NEWEST + 1);
        byte[] newer = entry.getBytes(StandardCharsets.UTF_8);

        assertThatThrownBy(() -> LogEntry.parse(newer)).hasMessageStartingWith("RNK-BARN-027");
    }

    @Test
    void anEntryStartsWithItsVersionForEveryReader() {
        String text = new String(new LogEntry(7, List.of()).bytes(), StandardCharsets.UTF_8);

        assertThat(text)
                .isEqualTo("{\"base\":7,\"fingerprint\":null,\"items\":[],\"salt\":\"\",\"v\":1}");
    }

    @Test
    void aSnapshotWithAFlippedBitIsRefused(@TempDir Path folder) throws Exception {
        State state = after(State.EMPTY, 3, "c", 1, Samples.herd("farm"));
        Path file = folder.resolve("snapshot.1_3");
        Snapshot.of(1, 3, state).write(file);
        assertThat(Snapshot.read(file).state()).isEqualTo(state);
        byte[] bytes = Files.readAllBytes(file);

        for (int i = 0; i < bytes.length; i++) {
            byte[] flipped = bytes.clone();
            flipped[i] ^= 1;
            // Only the line feed is not covered by the signature.
            if (i != 64) {
                assertThatThrownBy(() -> Snapshot.parse(flipped, "s"))
                        .as("byte %s", i)
                        .hasMessageStartingWith("RNK-BARN-022");
            }
        }
    }

    @Test
    void aSnapshotOfANewerVersionIsRefused() {
        byte[] newer = new Snapshot(FormatVersion.NEWEST + 1, 1, 3, State.EMPTY).bytes();

        assertThatThrownBy(() -> Snapshot.parse(newer, "s")).hasMessageStartingWith("RNK-BARN-027");
    }

    private static State after(
            State state, long index, String client, long sequence, BarnCommand command) {
        LogEntry entry =
                new LogEntry(
                        state.image().revision(),
                        List.of(state.decide(Samples.GATE, client, sequence, command)));
        State.Step step = state.replay(index, LogEntry.parse(entry.bytes()));
        assertThat(step.applied()).isTrue();
        assertThat(new ArrayList<>(step.changes()))
                .allSatisfy(change -> assertThat(change.revision()).isEqualTo(index));
        return step.state();
    }
}
