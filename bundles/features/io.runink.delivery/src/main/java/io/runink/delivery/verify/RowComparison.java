package io.runink.delivery.verify;

import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.service.verify.VerifyService.DifferenceKind;
import io.runink.service.verify.VerifyService.RowDifference;
import io.runink.service.verify.VerifyService.TargetCounts;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;

/**
 * Compares the rows that a sink would write with those of its target. Rows are sorted by key and
 * then by their values, so that equal rows are adjacent and no key needs memory for its rows.
 */
final class RowComparison {

    private static final String HIDDEN = "(hidden)";
    private static final int VALUE_CHARS_MAX = 100;

    /** The separators of the parts of a sorted line and of its values. No cell contains them. */
    private static final char PART = '\0';

    private static final String VALUE = "\t";

    /** The kinds of sorted lines. */
    private static final char EXPECTED = 'E';

    private static final char ACTUAL = 'A';
    private static final char REJECTED = 'R';
    private static final char UNREADABLE = 'U';

    private final SinkTarget target;
    private final Set<String> hidden;
    private final int limit;
    private final boolean complete;
    private final SortedLines lines;
    private final Map<DifferenceKind, Long> counts = new EnumMap<>(DifferenceKind.class);
    private final Map<DifferenceKind, Integer> listed = new EnumMap<>(DifferenceKind.class);
    private final List<RowDifference> rows = new ArrayList<>();
    final SortedMap<String, Long> columns = new TreeMap<>();
    private long same;
    private long order = Long.MAX_VALUE;

    /** Rejected rows whose key is unknown. */
    long unmatched;

    /** Rows of the target whose source row is rejected now. */
    long retained;

    /** Source rows that a later one with the same key replaces. */
    long superseded;

    /** Source keys that equal an earlier one only after {@link Cells#stored}. */
    long respelled;

    /**
     * Creates an empty comparison.
     *
     * @param hidden the columns whose values must not be shown
     * @param complete whether the source has all rows of the target, rather than one partition
     */
    RowComparison(
            SinkTarget target, Set<String> hidden, int limit, boolean complete, SortedLines lines) {
        this.target = target;
        this.hidden = hidden;
        this.limit = limit;
        this.complete = complete;
        this.lines = lines;
    }

    /** Adds a row that the sink would receive. */
    void expected(Map<String, String> cells) throws IOException {
        if (!target.inPartition(cells)) {
            count(DifferenceKind.REJECTED, 1);
        } else {
            // A descending number of fixed width puts the last row of a key first.
            add(cells, replaces() ? "0" + spelling(cells) + order-- : "1", EXPECTED);
        }
    }

    /** Returns the exact strings of a key, which a text column distinguishes. */
    private String spelling(Map<String, String> cells) {
        StringJoiner text = new StringJoiner(VALUE, "", VALUE);
        target.key.stream()
                .filter(it -> it.type().kind() == DataType.Kind.STRING)
                .forEach(it -> text.add(cells.getOrDefault(it.name(), Cells.NULL)));
        return text.toString();
    }

    /** Adds a row of the target. */
    void actual(Map<String, String> cells) throws IOException {
        if (target.current(cells) && target.inPartition(cells)) {
            add(cells, "1", ACTUAL);
        }
    }

    private boolean replaces() {
        return target.keyed() && !target.key.isEmpty();
    }

    private void add(Map<String, String> cells, String position, char kind) throws IOException {
        StringJoiner values = new StringJoiner(VALUE);
        for (Field field : target.contract.fields()) {
            values.add(Cells.stored(cells.getOrDefault(field.name(), Cells.NULL)));
        }
        if (target.key.isEmpty()) {
            add(values.toString(), position, "", kind);
        } else {
            add(key(cells), position, values.toString(), kind);
        }
    }

    private void add(String key, String position, String values, char kind) throws IOException {
        lines.add(key + PART + position + PART + values + PART + kind);
    }

    private String key(Map<String, String> cells) {
        StringJoiner key = new StringJoiner(VALUE);
        target.key.forEach(it -> key.add(SinkTarget.canonical(it, cells)));
        return key.toString();
    }

    /** Adds a rejected source row, with those of its key columns that are known. */
    void rejected(Map<String, String> key, String rules) throws IOException {
        count(DifferenceKind.REJECTED, 1);
        if (hasKey(key)) {
            add(key(key), "2", rules, REJECTED);
        } else {
            unmatched++;
        }
    }

    /** Adds a row of the target that violates a type rule, with those columns that are known. */
    void unreadable(Map<String, String> cells, String rules) throws IOException {
        if (target.current(cells) && target.inPartition(cells)) {
            count(DifferenceKind.UNREADABLE, 1);
            if (hasKey(cells)) {
                add(key(cells), "2", rules, UNREADABLE);
            }
        }
    }

    private boolean hasKey(Map<String, String> cells) {
        return !target.key.isEmpty()
                && target.key.stream().allMatch(it -> cells.containsKey(it.name()));
    }

    /** Compares the rows that were added. */
    TargetCounts compare() throws IOException {
        KeyGroup[] group = {new KeyGroup("")};
        lines.drain(line -> {
            int key = line.indexOf(PART);
            if (key != group[0].key.length() || !line.startsWith(group[0].key)) {
                group[0].finish();
                group[0] = new KeyGroup(line.substring(0, key));
            }
            int end = line.length() - 1;
            int position = line.indexOf(PART, key + 1);
            group[0].add(
                    line.substring(key + 1, position),
                    line.substring(position + 1, end - 1),
                    line.charAt(end));
        });
        group[0].finish();
        return new TargetCounts(
                same,
                counts.getOrDefault(DifferenceKind.MISSING, 0L),
                counts.getOrDefault(DifferenceKind.EXTRA, 0L),
                counts.getOrDefault(DifferenceKind.CHANGED, 0L),
                counts.getOrDefault(DifferenceKind.UNREADABLE, 0L),
                counts.getOrDefault(DifferenceKind.REJECTED, 0L));
    }

    List<RowDifference> rows() {
        return rows.stream().sorted(Comparator.comparing(RowDifference::kind)).toList();
    }

    private void count(DifferenceKind kind, long more) {
        counts.merge(kind, more, Long::sum);
    }

    private String shown(Field column, String cell) {
        if (hidden.contains(column.name())) {
            return HIDDEN;
        }
        return cell.codePointCount(0, cell.length()) <= VALUE_CHARS_MAX
                ? cell
                : cell.substring(0, cell.offsetByCodePoints(0, VALUE_CHARS_MAX)) + "...";
    }

    /** The rows with one key. */
    private final class KeyGroup {

        private final String key;

        /** The last row of each spelling of the key, until the target's equal row is found. */
        private final List<String> last = new ArrayList<>();

        private String spelling = "";
        private boolean hasLast;
        private String values = "";
        private long expected;
        private long actual;
        private long missing;
        private long extra;
        private String missingValues = "";
        private String extraValues = "";
        private long rejected;
        private long unreadable;

        KeyGroup(String key) {
            this.key = key;
        }

        void add(String position, String next, char kind) {
            if (kind == REJECTED) {
                rejected++;
                list(DifferenceKind.REJECTED, List.of(next));
            } else if (kind == UNREADABLE) {
                unreadable++;
                list(DifferenceKind.UNREADABLE, List.of(next));
            } else if (kind == EXPECTED && replaces()) {
                String exact = position.substring(0, position.lastIndexOf(VALUE));
                if (exact.equals(spelling)) {
                    superseded++;
                } else {
                    respelled += hasLast ? 1 : 0;
                    spelling = exact;
                    last.add(next);
                }
                hasLast = true;
            } else {
                if (!next.equals(values)) {
                    pair();
                    values = next;
                }
                expected += kind == EXPECTED ? 1 : 0;
                actual += kind == ACTUAL ? 1 : 0;
            }
        }

        /** Pairs the rows that have the current values. */
        private void pair() {
            while (last.remove(values)) {
                expected++;
            }
            same += Math.min(expected, actual);
            if (expected > actual) {
                missing += expected - actual;
                missingValues = values;
            } else if (actual > expected) {
                extra += actual - expected;
                extraValues = values;
            }
            expected = 0;
            actual = 0;
        }

        void finish() {
            pair();
            if (!last.isEmpty()) {
                missing += last.size();
                missingValues = last.getFirst();
            }
            long changed = Math.min(missing, extra);
            // The target retains one old row for a key whose current row is rejected.
            long kept = hasLast || !target.retains() ? 0 : Math.min(extra - changed, rejected);
            retained += kept;
            if (changed > 0) {
                report(DifferenceKind.CHANGED, changed, changes(changed));
            }
            report(DifferenceKind.MISSING, missing - changed - unreadable, List.of());
            if (complete || hasLast) {
                report(DifferenceKind.EXTRA, extra - changed - kept, List.of());
            }
        }

        private List<String> changes(long changed) {
            String[] wanted = missingValues.split(VALUE, -1);
            String[] found = extraValues.split(VALUE, -1);
            List<String> details = new ArrayList<>();
            for (int i = 0; i < wanted.length; i++) {
                if (!wanted[i].equals(found[i])) {
                    Field column = target.contract.fields().get(i);
                    columns.merge(column.name(), changed, Long::sum);
                    details.add(
                            "%s: target is %s, expected %s"
                                    .formatted(
                                            column.name(),
                                            shown(column, found[i]),
                                            shown(column, wanted[i])));
                }
            }
            return details;
        }

        private void report(DifferenceKind kind, long number, List<String> details) {
            if (number > 0) {
                count(kind, number);
                list(kind, number > 1 && details.isEmpty() ? List.of(number + " rows") : details);
            }
        }

        private void list(DifferenceKind kind, List<String> details) {
            if (listed.getOrDefault(kind, 0) < limit) {
                listed.merge(kind, 1, Integer::sum);
                List<Field> fields = target.key.isEmpty() ? target.contract.fields() : target.key;
                String[] cells = key.split(VALUE, -1);
                StringJoiner text = new StringJoiner(", ");
                for (int i = 0; i < cells.length; i++) {
                    text.add(fields.get(i).name() + "=" + shown(fields.get(i), cells[i]));
                }
                rows.add(new RowDifference(kind, text.toString(), details));
            }
        }
    }
}
