package io.runink.retention.catalog;

import io.runink.service.run.RunKind;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The index of the history files of one month. It is immutable.
 *
 * @param generation a random name. Two versions with the same generation differ only in the entries
 *     that were added at the end
 * @param saved the number of entries in the stored index. After a restart, the others may be
 *     indexed in another order or with other content, so a stored summary must not include them
 */
record Month(
        String name,
        String generation,
        int saved,
        Map<String, Source> files,
        List<RunKind> kinds,
        List<Block> blocks) {

    /**
     * The part of a file that has been indexed.
     *
     * @param checksum the CRC-32C of the first {@code bytes} bytes
     * @param damaged the hashes of the IDs in invalid lines
     */
    record Source(HistoryFiles.Stamp stamp, long bytes, long checksum, Set<Long> damaged) {}

    static Month empty(String name) {
        return new Month(name, UUID.randomUUID().toString(), 0, Map.of(), List.of(), List.of());
    }

    Month asSaved() {
        return new Month(name, generation, size(), files, kinds, blocks);
    }

    int size() {
        return blocks.stream().mapToInt(Block::size).sum();
    }

    boolean isCurrent(Map<String, HistoryFiles.Stamp> present) {
        return present.size() == files.size()
                && files.entrySet().stream()
                        .allMatch(it -> it.getValue().stamp().equals(present.get(it.getKey())));
    }

    /** Returns the entries that were added since the month had a size. */
    Stream<Block.Entry> after(int size) {
        int first = 0;
        int skipped = size;
        while (first < blocks.size() && blocks.get(first).size() <= skipped) {
            skipped -= blocks.get(first++).size();
        }
        return blocks.stream().skip(first).flatMap(Block::entries).skip(skipped);
    }

    Stream<Block> blocks(Predicate<String> days) {
        return blocks.stream().filter(it -> days.test(HistoryFiles.day(it.file())));
    }

    /** Returns the entries of some days whose IDs have the given hashes. */
    Stream<Block.Entry> find(Predicate<String> days, Set<Long> ids) {
        return blocks(days)
                .flatMap(it ->
                        IntStream.range(0, it.size())
                                .filter(i -> ids.contains(it.ids()[i]))
                                .mapToObj(it::entry));
    }

    /**
     * Returns a copy without what {@link #find} finds. It is for queries, and must not be stored.
     */
    Month without(Predicate<String> days, Set<Long> ids) {
        if (find(days, ids).findAny().isEmpty()) {
            return this;
        }
        return new Month(
                name,
                generation,
                saved,
                files,
                kinds,
                blocks.stream()
                        .map(block -> block.entries().filter(it -> !ids.contains(it.id())).toList())
                        .filter(it -> !it.isEmpty())
                        .map(Block::of)
                        .toList());
    }

    /** Returns the files that have an invalid line with a matching hash. */
    Stream<String> damaged(Predicate<Long> ids) {
        return files.entrySet().stream()
                .filter(it ->
                        !it.getValue().damaged().isEmpty()
                                && it.getValue().damaged().stream().anyMatch(ids))
                .map(Map.Entry::getKey)
                .sorted();
    }
}
