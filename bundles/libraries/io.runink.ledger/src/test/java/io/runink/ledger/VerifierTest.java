package io.runink.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class VerifierTest {

    private static final SigningKey KEY = SigningKey.create("farm.example");

    @TempDir Path folder;

    private final List<String> log =
            new ArrayList<>(IntStream.range(0, 13).mapToObj(it -> "{\"n\":" + it + "}").toList());

    private void read(long size, Export.Reader reader) throws IOException {
        for (int i = 0; i < size; i++) {
            reader.take(i, log.get(i).getBytes(StandardCharsets.UTF_8));
        }
    }

    private Checkpoint checkpoint(int size) {
        Frontier tree = Frontier.EMPTY;
        for (String entry : log.subList(0, size)) {
            tree = tree.append(entry.getBytes(StandardCharsets.UTF_8));
        }
        return new Checkpoint("farm.example/log", size, tree.root());
    }

    private Export export(int size) throws IOException {
        Export export = new Export(folder, this::read);
        export.all(checkpoint(size).signed(KEY), size);
        return export;
    }

    private Verifier.Report verify(Optional<String> earlier) throws IOException {
        return Verifier.verify(folder, VerifyingKey.parse(KEY.verifier().toString()), earlier);
    }

    @Test
    void aWholeLogIsProven() throws IOException {
        export(13);

        assertThat(verify(Optional.empty()))
                .isEqualTo(new Verifier.Report(13, 13, true, List.of()));
    }

    @Test
    void whateverIsDoneToAnEntryIsCaught() throws IOException {
        export(13);
        Path entries = folder.resolve(Export.ENTRIES);
        byte[] sound = Files.readAllBytes(entries);
        // The final line terminator is not part of an entry.
        for (int i = 0; i < sound.length - 1; i++) {
            byte[] changed = sound.clone();
            changed[i] ^= 1;
            Files.write(entries, changed);
            assertThat(verify(Optional.empty()).faults()).as("byte %d", i).isNotEmpty();
        }
        for (int i = 0; i < log.size(); i++) {
            List<String> removed = new ArrayList<>(log);
            removed.remove(i);
            Files.write(entries, removed);
            assertThat(verify(Optional.empty()).faults()).as("without %d", i).isNotEmpty();
            Files.write(entries, log.subList(0, i));
            assertThat(verify(Optional.empty()).faults()).as("the first %d", i).isNotEmpty();
            List<String> moved = new ArrayList<>(log);
            Collections.swap(moved, i, (i + 1) % log.size());
            Files.write(entries, moved);
            assertThat(verify(Optional.empty()).faults()).as("%d moved", i).isNotEmpty();
            List<String> doubled = new ArrayList<>(log);
            doubled.add(i, log.get(i));
            Files.write(entries, doubled);
            assertThat(verify(Optional.empty()).faults()).as("%d twice", i).isNotEmpty();
        }
        Files.write(entries, sound);
        assertThat(verify(Optional.empty()).faults()).isEmpty();
    }

    @Test
    void aCheckpointOfAnotherKeyOrWithAnotherWordIsNone() throws IOException {
        export(13);
        Path file = folder.resolve(Export.CHECKPOINT);
        String sound = Files.readString(file);
        assertThat(sound).startsWith("farm.example/log\n13\n").contains("\n\n\u2014 farm.example ");

        Files.writeString(file, checkpoint(13).signed(SigningKey.create("farm.example")));
        assertThat(verify(Optional.empty()).faults()).hasSize(1);
        Files.writeString(file, sound.replace("\n13\n", "\n12\n"));
        assertThat(verify(Optional.empty()).faults()).hasSize(1);
    }

    @Test
    void everyEarlierCheckpointIsProvenToBeTheBeginning() throws IOException {
        for (int earlier = 0; earlier <= 13; earlier++) {
            Checkpoint kept = checkpoint(earlier);
            export(13).since(kept, 13);
            assertThat(verify(Optional.of(kept.signed(KEY))).faults()).as("%d", earlier).isEmpty();
        }
    }

    @Test
    void aLogThatWasWrittenAnewIsCaughtByACheckpointThatSomebodyKept() throws IOException {
        String kept = checkpoint(9).signed(KEY);
        Checkpoint before = checkpoint(9);
        log.set(4, "{\"n\":\"another\"}");
        export(13).since(before, 13);

        assertThat(verify(Optional.empty()).faults()).isEmpty();
        assertThat(verify(Optional.of(kept)).faults()).hasSize(1);
        export(8).since(before, 8);
        assertThat(verify(Optional.of(kept)).faults()).as("a shorter log").hasSize(1);
    }

    @Test
    void someEntriesAreProvenWithoutTheOthers() throws IOException {
        Export export = new Export(folder, this::read);
        String note = checkpoint(13).signed(KEY);
        assertThat(export.some(note, 13, it -> it.length == "{\"n\":1}".length())).isEqualTo(10);
        assertThat(verify(Optional.empty()))
                .isEqualTo(new Verifier.Report(13, 10, false, List.of()));

        Path entries = folder.resolve(Export.ENTRIES);
        List<String> lines = Files.readAllLines(entries);
        Files.write(entries, lines.subList(0, 9));
        assertThat(verify(Optional.empty()).faults()).isNotEmpty();
        Collections.swap(lines, 2, 3);
        Files.write(entries, lines);
        assertThat(verify(Optional.empty()).faults()).hasSize(2);
    }

    @Test
    void aSigningKeyIsReadAsItWasWritten() {
        SigningKey again = SigningKey.parse(KEY.text());

        assertThat(again.verifier().toString()).isEqualTo(KEY.verifier().toString());
        assertThat(Checkpoint.verified(checkpoint(3).signed(again), KEY.verifier())).isPresent();
    }
}
