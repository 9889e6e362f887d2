package io.runink.agent.log;

import io.runink.api.error.PlainText;
import io.runink.api.log.RunOutputs.OutputLine;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.function.Function;

/** Reads the output that one node has stored. */
public final class StoredOutput {

    /** Limits a page. 100,000 lines take about 15 requests, well within the API's rate limit. */
    private static final int PAGE_CHARS = 1024 * 1024;

    /** Limits a page for another node. As JSON, with three bytes a character, it is one message. */
    static final int MESSAGE_CHARS = 256 * 1024;

    /** What a line adds to a page besides its text, mostly for property names. */
    private static final int LINE_CHARS = 64;

    /**
     * Selects lines; see {@link io.runink.api.log.RunOutputs#read}.
     *
     * @param after the number of lines to skip, by {@link Segment#key}
     */
    record Query(String run, String step, Map<String, Long> after, int tail) {}

    /** A line, with its key and the number of lines up to and including it. */
    record Numbered(String key, long number, OutputLine line) {}

    /**
     * The lines of a page.
     *
     * @param skipped the position of each step before the lines of a tail
     */
    record Part(List<Numbered> lines, Map<String, Long> skipped, boolean more) {}

    private StoredOutput() {}

    static Part read(Path home, Query query) throws IOException {
        return read(home, "", query);
    }

    /** Reads the files of one {@link Segment#node}. */
    static Part read(Path home, String node, Query query) throws IOException {
        return read(home, node, query, PAGE_CHARS);
    }

    static Part read(Path home, String node, Query query, int pageChars) throws IOException {
        Map<String, List<Segment>> steps = new TreeMap<>();
        for (Segment it : Segment.in(Segment.directory(home, query.run()))) {
            if (it.node().equals(node)
                    && (query.step().isEmpty() || it.key().equals(Segment.key(query.step())))) {
                steps.computeIfAbsent(it.key(), _ -> new ArrayList<>()).add(it);
            }
        }
        List<List<Numbered>> found = new ArrayList<>();
        for (Map.Entry<String, List<Segment>> it : steps.entrySet()) {
            long after = query.after().getOrDefault(it.getKey(), 0L);
            found.add(
                    query.tail() > 0
                            ? tail(it.getValue(), after, query.tail())
                            : lines(it.getValue(), after, pageChars));
        }
        List<Numbered> all = merge(found, Numbered::line);
        int from = query.tail() > 0 ? Math.max(0, all.size() - query.tail()) : 0;
        Map<String, Long> skipped = new TreeMap<>();
        all.subList(0, from).forEach(it -> skipped.put(it.key(), it.number()));
        // The first line of a tail follows lines that were not asked for.
        all.subList(from, all.size())
                .forEach(
                        it -> skipped.putIfAbsent(it.key(), it.number() - 1 - it.line().omitted()));
        int to = from;
        for (int chars = 0; to < all.size() && chars < pageChars; to++) {
            chars += size(all.get(to).line());
        }
        return new Part(all.subList(from, to), skipped, to < all.size());
    }

    private static int size(OutputLine line) {
        return line.text().length() + line.step().length() + LINE_CHARS;
    }

    /** Returns a step's last lines, without reading the segments before them. */
    private static List<Numbered> tail(List<Segment> segments, long after, int count)
            throws IOException {
        long start = 0;
        int missing = count;
        for (Segment segment : segments.reversed()) {
            int size = segment.lines().size();
            if (size > missing) {
                // One more line, so that a gap before the first line of the tail is counted.
                start = segment.first() + size - missing - 1;
                break;
            }
            missing -= size;
        }
        List<Numbered> lines = lines(segments, Math.max(after, start), Integer.MAX_VALUE);
        return lines.subList(Math.max(0, lines.size() - count), lines.size());
    }

    /** Returns a step's next lines: more than a page, if there are so many. */
    private static List<Numbered> lines(List<Segment> segments, long after, int pageChars)
            throws IOException {
        List<Numbered> lines = new ArrayList<>();
        // Lines that arrived together have the same time, and parsing it dominates the cost.
        Map<String, Instant> times = new HashMap<>();
        long position = after;
        int chars = 0;
        for (int i = 0; i < segments.size(); i++) {
            Segment segment = segments.get(i);
            if (i + 1 < segments.size() && segments.get(i + 1).first() <= position) {
                continue;
            }
            long number = segment.first();
            for (String stored : segment.lines()) {
                if (++number <= position) {
                    continue;
                }
                lines.add(
                        new Numbered(
                                segment.key(),
                                number,
                                parse(stored, number - position - 1, times)));
                position = number;
                if (chars >= pageChars) {
                    return lines;
                }
                chars += size(lines.getLast().line());
            }
        }
        return lines;
    }

    private static OutputLine parse(String stored, long omitted, Map<String, Instant> times) {
        String[] fields = stored.split("\t", 3);
        try {
            if (fields.length == 3) {
                Instant at = times.computeIfAbsent(fields[0], Instant::parse);
                return new OutputLine(at, fields[1], fields[2], omitted);
            }
        } catch (DateTimeParseException e) {
            // A power failure can damage a file; the remaining lines are still useful.
        }
        return new OutputLine(Instant.EPOCH, "", PlainText.line(stored), omitted);
    }

    /** Merges lists by time. Each list retains its order, even if a clock was set back. */
    static <T> List<T> merge(Collection<List<T>> lists, Function<T, OutputLine> line) {
        PriorityQueue<Deque<T>> queues =
                new PriorityQueue<>(Comparator.comparing(it -> line.apply(it.getFirst()).at()));
        lists.stream().filter(it -> !it.isEmpty()).forEach(it -> queues.add(new ArrayDeque<>(it)));
        List<T> merged = new ArrayList<>();
        while (!queues.isEmpty()) {
            Deque<T> first = queues.remove();
            merged.add(first.removeFirst());
            if (!first.isEmpty()) {
                queues.add(first);
            }
        }
        return merged;
    }
}
