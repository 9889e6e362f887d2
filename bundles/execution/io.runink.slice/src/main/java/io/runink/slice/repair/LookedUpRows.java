package io.runink.slice.repair;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.dag.Node;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.slice.RepairedColumn;
import io.runink.api.slice.RowLookup;
import io.runink.slice.source.SourceBatch;
import io.runink.slice.source.ValueNormalizer;
import io.runink.spi.connector.Malformation;
import io.runink.spi.connector.RowBatch;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.jspecify.annotations.Nullable;

/**
 * Finds rejected rows among the current rows of an external system, and passes them on at their
 * original positions. It must see all rows of the source.
 */
public final class LookedUpRows implements SourceBatch {

    /** Moves a row off a rejected row's position. Sums stay exact as JavaScript numbers. */
    private static final long DISPLACEMENT = 1L << 52;

    /** Limits the length of a message, which is stored in the run's record. */
    private static final int LISTED_CHARS_MAX = 1000;

    /** A method of {@link RowBatch} that sets a value. */
    private interface Setter {
        void set(RowBatch batch, int column, byte[] utf8, int offset, int length);
    }

    /** A buffered value of the current row. */
    private record Value(byte @Nullable [] utf8, boolean number, Consumer<RowBatch> add) {}

    /** The rows of a group by their keys. */
    private record Index(RowLookup.Match match, Map<String, List<RowLookup.Row>> rows) {}

    private enum Finding {
        FOUND,
        /** A regular run reads a newer version. */
        SUPERSEDED,
        CHANGED
    }

    private final String source;
    private final Contract contract;
    private final List<String> names;
    private final ValueNormalizer normalizer;
    private final RowLookup lookup;
    private final SourceBatch rows;
    private final Consumer<Problem> warnings;
    private final List<Index> indexes = new ArrayList<>();
    private final Set<Long> reserved = new HashSet<>();

    /** By original position. */
    private final Map<Long, Finding> findings = new HashMap<>();

    /** The rows whose values occurred at another position, by the position of the first. */
    private final Map<Long, List<RowLookup.Row>> moved = new HashMap<>();

    private final SortedSet<Long> ambiguous = new TreeSet<>();
    private final @Nullable Value[] values;
    private long position;

    /**
     * Creates the batch.
     *
     * @param rows the batch that receives the rows
     */
    public LookedUpRows(
            Node.Source source,
            Contract contract,
            RowLookup lookup,
            SourceBatch rows,
            Consumer<Problem> warnings) {
        this.source = source.name();
        this.contract = contract;
        this.names = contract.fields().stream().map(Field::name).toList();
        this.normalizer = new ValueNormalizer(contract.fields(), source.options());
        this.lookup = lookup;
        this.rows = rows;
        this.warnings = warnings;
        this.values = new Value[names.size()];
        for (RowLookup.Group group : lookup.groups()) {
            indexes.add(
                    new Index(
                            group.match(),
                            group.rows().stream()
                                    .collect(Collectors.groupingBy(RowLookup.Row::key))));
            group.rows().forEach(it -> reserved.add(it.line()));
        }
    }

    @Override
    public void begin(long line) {
        position = line;
        Arrays.fill(values, null);
    }

    private void buffer(
            Setter setter, boolean number, int column, byte[] utf8, int offset, int length) {
        byte[] copy = Arrays.copyOfRange(utf8, offset, offset + length);
        values[column] = new Value(copy, number, it -> setter.set(it, column, copy, 0, length));
    }

    @Override
    public void set(int column, byte[] utf8, int offset, int length) {
        buffer(RowBatch::set, false, column, utf8, offset, length);
    }

    @Override
    public void setText(int column, byte[] utf8, int offset, int length) {
        buffer(RowBatch::setText, false, column, utf8, offset, length);
    }

    @Override
    public void setBase64(int column, byte[] ascii, int offset, int length) {
        buffer(RowBatch::setBase64, false, column, ascii, offset, length);
    }

    @Override
    public void setNumber(int column, byte[] utf8, int offset, int length) {
        buffer(RowBatch::setNumber, true, column, utf8, offset, length);
    }

    @Override
    public void setNested(int column, byte[] json, int offset, int length) {
        buffer(RowBatch::setNested, false, column, json, offset, length);
    }

    @Override
    public boolean acceptsInvalid() {
        return rows.acceptsInvalid();
    }

    @Override
    public void setInvalid(int column, @Nullable String text, String found) {
        byte[] utf8 = text == null ? null : text.getBytes(StandardCharsets.UTF_8);
        values[column] = new Value(utf8, false, it -> it.setInvalid(column, text, found));
    }

    @Override
    public void end() {
        line(true)
                .ifPresent(line -> {
                    rows.begin(line);
                    for (Value value : values) {
                        if (value != null) {
                            value.add().accept(rows);
                        }
                    }
                    rows.end();
                });
    }

    @Override
    public void malformed(
            long line, Malformation malformation, String found, byte[] raw, int length) {
        position = line;
        line(false).ifPresent(it -> rows.malformed(it, malformation, found, raw, length));
    }

    /** Returns the position at which the current row is passed on; empty to skip it. */
    private OptionalLong line(boolean parsed) {
        for (Index index : indexes) {
            if (parsed != index.match().columns().isEmpty()) {
                Optional<RowLookup.Row> row = find(index);
                if (row.isPresent()) {
                    return OptionalLong.of(row.get().line());
                }
            }
        }
        long line = position;
        while (reserved.contains(line)) {
            line += DISPLACEMENT;
        }
        return lookup.all() ? OptionalLong.of(line) : OptionalLong.empty();
    }

    /** Returns the rejected row that the current row replays. */
    private Optional<RowLookup.Row> find(Index index) {
        RowLookup.Match match = index.match();
        List<RowLookup.Row> candidates =
                index.rows().get(RowLookup.fingerprint(match.key(), this::text));
        if (candidates == null) {
            return Optional.empty();
        }
        String now = RowLookup.fingerprint(match.columns(), this::text);
        // Rows that differ only in masked values could get each other's corrections.
        if (match.unique()
                && candidates.size() > 1
                && candidates.stream().anyMatch(RowLookup.Row::exact)) {
            candidates.forEach(it -> ambiguous.add(it.number()));
            return Optional.empty();
        }
        for (RowLookup.Row row : candidates) {
            if (row.values().equals(now)
                    && (!match.positional() || row.line() == position)
                    && findings.putIfAbsent(row.line(), Finding.FOUND) == null) {
                return Optional.of(row);
            }
        }
        RowLookup.Row row = candidates.getFirst();
        if (!match.unique()) {
            if (match.positional()) {
                moved.put(row.line(), candidates);
            }
            return Optional.empty();
        }
        if (candidates.size() > 1 || findings.containsKey(row.line())) {
            candidates.forEach(it -> ambiguous.add(it.number()));
            return Optional.empty();
        }
        Finding finding = changed(match, row);
        findings.put(row.line(), finding);
        return finding == Finding.FOUND ? Optional.of(row) : Optional.empty();
    }

    private Finding changed(RowLookup.Match match, RowLookup.Row row) {
        RepairedColumn since = match.since();
        int order =
                since == null
                        ? 0
                        : RowLookup.compare(since.type(), text(since), row.since()).orElse(-1);
        if (order > 0) {
            return Finding.SUPERSEDED;
        }
        return order == 0 && match.current() && !row.exact() ? Finding.FOUND : Finding.CHANGED;
    }

    /** Returns a value of the current row as a dead-letter queue would have it. */
    private @Nullable String text(RepairedColumn column) {
        int index = names.indexOf(column.column());
        Value value = index < 0 ? null : values[index];
        byte[] utf8 = value == null ? null : value.utf8();
        if (value == null || utf8 == null) {
            return null;
        }
        String text = new String(utf8, StandardCharsets.UTF_8);
        if (!column.member().isEmpty()) {
            return JsonMembers.get(text, column.member());
        }
        return switch (normalizer.read(index, text, value.number())) {
            case ValueNormalizer.Read.Absent _ -> null;
            case ValueNormalizer.Read.Text it -> it.text();
            default -> contract.fields().get(index).missing().contains(text) ? null : text;
        };
    }

    @Override
    public void finish() {
        rows.finish();
        if (!ambiguous.isEmpty()) {
            throw RepairError.AMBIGUOUS.exception(
                    "several rows of source '" + source + "' match one rejected row",
                    "load the rows with a regular run, and discard the rejected ones; if they are"
                            + " unchanged and their unmasked values are unique, --unchanged also"
                            + " finds them");
        }
        moved.values().stream()
                .flatMap(List::stream)
                .forEach(it -> findings.putIfAbsent(it.line(), Finding.CHANGED));
        List<Problem> problems = new ArrayList<>();
        missing(null, "are no longer in source '%s', or can no longer be identified there", "")
                .ifPresent(problems::add);
        missing(
                        Finding.CHANGED,
                        "have changed or moved in source '%s' since they were rejected",
                        "; if no regular run reads them, replay them without corrections, or"
                                + " with --unchanged if they have only moved")
                .ifPresent(problems::add);
        if (lookup.required() && !problems.isEmpty()) {
            throw new RuninkException(problems);
        }
        SortedSet<Long> skipped = numbers(Finding.SUPERSEDED);
        if (!lookup.required()) {
            skipped.addAll(numbers(null));
            skipped.addAll(numbers(Finding.CHANGED));
        }
        if (!skipped.isEmpty()) {
            warnings.accept(
                    RepairError.SUPERSEDED.problem(
                            ("rejected rows %s have since been updated or deleted in source '%s',"
                                            + " so the replay resolves them without loading the"
                                            + " rejected versions")
                                    .formatted(ranges(skipped), source),
                            "no action is required; regular runs read the current versions"));
        }
    }

    private Optional<Problem> missing(@Nullable Finding finding, String what, String otherwise) {
        return Optional.of(ranges(numbers(finding)))
                .filter(it -> !it.isEmpty())
                .map(it ->
                        RepairError.NOT_FOUND.problem(
                                "rejected rows " + it + " " + what.formatted(source),
                                ("resolve them with 'runi quarantine discard %s --rows %s --reason"
                                                + " TEXT', then replay the others%s")
                                        .formatted(lookup.run(), it, otherwise)));
    }

    /** Returns the open rows with a finding, or with none. */
    private SortedSet<Long> numbers(@Nullable Finding finding) {
        return lookup.groups().stream()
                .flatMap(it -> it.rows().stream())
                .filter(it -> it.number() > 0 && findings.get(it.line()) == finding)
                .map(RowLookup.Row::number)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Formats the first numbers as {@code --rows} accepts them. */
    private static String ranges(SortedSet<Long> numbers) {
        StringBuilder text = new StringBuilder();
        for (long number : numbers) {
            if (!numbers.contains(number - 1)) {
                if (text.length() > LISTED_CHARS_MAX) {
                    break;
                }
                text.append(text.isEmpty() ? "" : ",").append(number);
            } else if (!numbers.contains(number + 1)) {
                text.append('-').append(number);
            }
        }
        return text.toString();
    }

    @Override
    public boolean full() {
        return rows.full();
    }

    @Override
    public void file(int index, int most) {
        rows.file(index, most);
    }

    @Override
    public int takeCount() {
        return rows.takeCount();
    }

    @Override
    public VectorSchemaRoot take(BufferAllocator allocator) throws IOException {
        return rows.take(allocator);
    }
}
