package io.runink.spill;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.spi.spill.Spill;
import io.runink.spi.spill.SpillFile;
import io.runink.tck.TemporarySpill;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class SpilledKeySetTest {

    private static final long MEMORY = 64 << 10;

    private static RowBytes key(long value) {
        RowBytes key = new RowBytes();
        key.putLong(value);
        return key;
    }

    /** Adds values and looks up others, comparing each result with a hash set. */
    private static TemporarySpill answersAsAHashSetDoes(
            long seed, int adds, long values, long memoryBytes) {
        Random random = new Random(seed);
        Set<Long> expected = new HashSet<>();
        TemporarySpill spill = new TemporarySpill();
        try (SpilledKeySet keys = new SpilledKeySet(memoryBytes, spill)) {
            for (int i = 0; i < adds; i++) {
                long value = random.nextLong(values);
                if (keys.add(key(value)) != expected.add(value)) {
                    throw new AssertionError("at " + i);
                }
                long asked = random.nextLong(2 * values);
                if (i % 4 == 0 && keys.contains(key(asked)) != expected.contains(asked)) {
                    throw new AssertionError("asked at " + i);
                }
            }
            assertThat(keys.size()).isEqualTo(expected.size());
            assertThat(keys.spilled()).isEqualTo(spill.written() > 0);
        }
        return spill;
    }

    @Test
    void staysInMemoryWhileItFits() {
        assertThat(answersAsAHashSetDoes(1, 5000, 2000, MEMORY).written()).isZero();
        assertThat(answersAsAHashSetDoes(2, 50_000, 40_000, 2 << 20).written()).isZero();
    }

    @Test
    void isExactAtTenTimesItsMemory() {
        // 16 bytes a key.
        int keys = (int) (10 * MEMORY / 16);
        assertThat(answersAsAHashSetDoes(3, 2 * keys, keys, MEMORY).written())
                .isGreaterThan(8 * MEMORY);
    }

    @Test
    void isExactWhereItsFiltersHaveFewBitsLeft() {
        answersAsAHashSetDoes(4, 400_000, 350_000, MEMORY);
    }

    @Test
    void fewNewKeysAreLookedForOnDisk() {
        // Four bytes per three keys, as for a gigabyte of rows in a typical slice.
        int count = 3 << 18;
        Reads reads = new Reads();
        try (SpilledKeySet keys = new SpilledKeySet(1 << 20, reads)) {
            for (long i = 0; i < count; i++) {
                keys.add(key(i));
            }
            assertThat(keys.size()).isEqualTo(count);
        }
        assertThat(reads.ofSearches).isPositive().isLessThan(count / 4);
    }

    /** Counts the reads of searches. */
    private static final class Reads implements Spill {

        private final Spill spill = new TemporarySpill();
        private int ofSearches;

        @Override
        public SpillFile create() {
            SpillFile file = spill.create();
            return new SpillFile() {
                @Override
                public void append(byte[] bytes, int offset, int length) {
                    file.append(bytes, offset, length);
                }

                @Override
                public void read(long position, byte[] into, int offset, int length) {
                    // Merges read larger blocks.
                    ofSearches += length <= FingerprintRun.BLOCK_BYTES ? 1 : 0;
                    file.read(position, into, offset, length);
                }

                @Override
                public long length() {
                    return file.length();
                }

                @Override
                public void close() {
                    file.close();
                }
            };
        }
    }

    @Test
    void notedKeysAreAnsweredAsSingleOnesAre() {
        Random random = new Random(5);
        Set<Long> expected = new HashSet<>();
        try (SpilledKeySet keys = new SpilledKeySet(MEMORY, new TemporarySpill())) {
            for (int round = 0; round < 400; round++) {
                List<Integer> there = new ArrayList<>();
                for (int i = 0; !keys.full(); i++) {
                    long value = random.nextLong(80_000);
                    boolean take = random.nextInt(3) > 0;
                    keys.note(key(value), take);
                    if (take ? !expected.add(value) : expected.contains(value)) {
                        there.add(i);
                    }
                }
                List<Integer> told = new ArrayList<>();
                keys.settle(told::add);
                assertThat(told).isEqualTo(there);
            }
            assertThat(keys.size()).isEqualTo(expected.size());
            assertThat(keys.spilled()).isTrue();
        }
    }

    @Test
    void keysOfAnyLengthAreDifferent() {
        try (SpilledKeySet keys = new SpilledKeySet(MEMORY, new TemporarySpill())) {
            byte[] zeros = new byte[70];
            for (int length = 0; length <= 70; length++) {
                assertThat(keys.add(zeros, 0, length)).isTrue();
            }
            assertThat(keys.add(zeros, 1, 69)).isFalse();
        }
    }

    @Test
    void aRunFindsItsKeysHoweverTheyLie() {
        // Even with skewed values, unlike real fingerprints, the search must end and find all.
        try (FingerprintTable keys = new FingerprintTable(1 << 20)) {
            for (long i = 0; i < 3000; i++) {
                keys.add(i < 2000 ? 5 : 5 + i, i + 1);
            }
            try (FingerprintRun run = FingerprintRunWriter.of(keys, new TemporarySpill(), 4096)) {
                byte[] block = new byte[FingerprintRun.BLOCK_BYTES];
                assertThat(run.count()).isEqualTo(keys.size());
                for (long i = 0; i < 3000; i++) {
                    assertThat(run.contains(i < 2000 ? 5 : 5 + i, i + 1, block)).isTrue();
                    assertThat(run.contains(i < 2000 ? 5 : 5 + i, -i - 1, block)).isFalse();
                }
                assertThat(run.contains(0, 0, block)).isFalse();
                assertThat(run.contains(-1, -1, block)).isFalse();
            }
        }
    }

    @Test
    void aTableThatKeysCrowdSaysThatItIsFull() {
        try (FingerprintTable keys = new FingerprintTable(4 << 10)) {
            FingerprintTable.Added added = FingerprintTable.Added.YES;
            int count = 0;
            while (added == FingerprintTable.Added.YES) {
                added = keys.add(-1, ++count);
            }
            assertThat(added).isEqualTo(FingerprintTable.Added.FULL);
            assertThat(keys.size()).isLessThan(20);
            assertThat(keys.contains(-1, 1)).isTrue();
            assertThat(keys.contains(-1, 1000)).isFalse();
        }
    }
}
