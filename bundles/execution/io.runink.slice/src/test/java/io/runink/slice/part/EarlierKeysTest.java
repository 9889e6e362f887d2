package io.runink.slice.part;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.slice.KeyChunk;
import io.runink.slice.staging.DirectoryStaging;
import io.runink.spi.contract.CheckBatch;
import io.runink.spi.contract.KeyedCheck;
import io.runink.spi.contract.Violations;
import io.runink.spi.engine.RecordFile;
import io.runink.spi.engine.RoutedRecord;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keys move from parts to buckets and back, as they do on an engine. */
final class EarlierKeysTest {

    private static final int PARTS = 5;
    private static final int RULE = 3 << 16 | 1;

    @TempDir Path folder;

    /** Reports the configured keys and records the responses. */
    private static final class Told implements KeyedCheck {
        private final Set<String> answered = new HashSet<>();
        private Keys keys = (_, _, _) -> {};

        @Override
        public void gather(Keys into) {
            keys = into;
        }

        @Override
        public void answer(byte[] key) {
            answered.add(new String(key, StandardCharsets.UTF_8));
        }

        @Override
        public String expected() {
            return "nothing";
        }

        @Override
        public void evaluate(CheckBatch batch, Violations violations) {}
    }

    @Test
    void aPartIsToldOfExactlyThoseKeysThatARowOfAnEarlierOneHolds() throws IOException {
        SplittableRandom random = new SplittableRandom(5);
        Set<String> earlier = new HashSet<>();
        List<Set<String>> expected = new ArrayList<>();
        List<RoutedRecord> records = new ArrayList<>();
        for (int part = 0; part < PARTS; part++) {
            Set<String> known = new HashSet<>();
            Set<String> own = new HashSet<>();
            Path file = folder.resolve("keys-" + part);
            try (PartKeys keys = new PartKeys(part, PARTS, DirectoryStaging.SHARED, file, true)) {
                Told check = new Told();
                keys.bind(RULE, check);
                for (int row = 0; row < 30_000; row++) {
                    // One is longer than a block, and one is empty.
                    String key =
                            row < 2 ? "x".repeat(row * 40_000) : "key " + random.nextInt(60_000);
                    boolean holds = random.nextInt(4) > 0;
                    if (holds ? own.add(key) : !own.contains(key)) {
                        byte[] bytes = key.getBytes(StandardCharsets.UTF_8);
                        check.keys.add(bytes, bytes.length, holds);
                    }
                    known.add(key);
                }
            }
            RecordFile.read(file).forEachRemaining(records::add);
            known.retainAll(earlier);
            expected.add(known);
            earlier.addAll(own);
        }

        List<KeyChunk> chunks = routed(records);

        assertThat(records.size()).as("records for 150,000 keys").isLessThan(300);
        assertThat(expected.getLast()).hasSizeGreaterThan(10_000);
        for (int part = 0; part < PARTS; part++) {
            assertThat(answered(part, chunks).equals(expected.get(part)))
                    .as("part %d", part)
                    .isTrue();
        }
    }

    private List<KeyChunk> routed(List<RoutedRecord> records) throws IOException {
        List<KeyChunk> chunks = new ArrayList<>();
        for (int bucket = 0; bucket < PartKeys.buckets(PARTS); bucket++) {
            int wanted = bucket;
            List<byte[][]> sorted =
                    records.reversed().stream()
                            .filter(it -> it.part() == wanted)
                            .sorted(
                                    Comparator.comparing(
                                            RoutedRecord::key, Arrays::compareUnsigned))
                            .map(it -> new byte[][] {it.key(), it.value()})
                            .toList();
            chunks.addAll(
                    EarlierKeys.of(
                                    sorted.iterator(),
                                    DirectoryStaging.SHARED,
                                    folder.resolve("answers-" + bucket))
                            .chunks());
        }
        return chunks;
    }

    private Set<String> answered(int part, List<KeyChunk> chunks) throws IOException {
        Told check = new Told();
        try (PartKeys keys =
                new PartKeys(
                        part,
                        PARTS,
                        DirectoryStaging.SHARED,
                        folder.resolve("again-" + part),
                        false)) {
            keys.bind(RULE, check);
            keys.answer(chunks.stream().filter(it -> it.part() == part).toList());
        }
        return check.answered;
    }
}
