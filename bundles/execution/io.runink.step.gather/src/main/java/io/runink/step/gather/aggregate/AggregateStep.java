package io.runink.step.gather.aggregate;

import io.runink.api.contract.Contract;
import io.runink.spi.step.RowStep;
import io.runink.spi.step.StepArguments;
import io.runink.spi.step.StepContext;
import io.runink.spi.step.StepOutput;
import io.runink.spill.KeyEncoder;
import io.runink.spill.KeyPart;
import io.runink.spill.RowBytes;
import io.runink.step.gather.rows.Columns;
import io.runink.step.gather.rows.KeyBatch;
import io.runink.step.gather.window.SessionWindows;
import io.runink.step.gather.window.WindowAssigner;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import org.apache.arrow.vector.TimeStampMicroTZVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.jspecify.annotations.Nullable;

/** Groups rows by key and, if windows are configured, by each of their windows. */
public final class AggregateStep implements RowStep {

    private static final String BY = "by";

    private final String node;
    private final String timeColumn;
    private final boolean single;
    private final KeyEncoder encoder;
    private final @Nullable WindowAssigner windows;
    private final HashAggregation groups;
    private final @Nullable SessionWindows sessions;
    private final RowBytes key = new RowBytes();
    private final KeyBatch keys = new KeyBatch();
    private long arrived;

    public AggregateStep(StepContext context, StepArguments arguments) {
        Contract input = context.inputs().getFirst();
        node = context.node();
        List<Integer> by =
                arguments.texts(BY).stream().map(it -> Columns.place(input, it)).toList();
        encoder = new KeyEncoder(by.stream().map(it -> new KeyPart(it, false, false)).toList());
        boolean windowed = !arguments.texts("window.kind").isEmpty();
        WindowAssigner over = windowed ? new WindowAssigner(arguments, input) : null;
        windows = over;
        timeColumn = arguments.text("window.time", "");
        single = by.isEmpty() && !windowed;
        Set<String> declared = new HashSet<>(WindowAssigner.PARAMETERS);
        declared.add(BY);
        boolean sorted = over != null && over.sessions();
        long part = context.memoryBytes() / (sorted ? 4 : 3);
        AggregateFunctions aggregates =
                new AggregateFunctions(
                        input,
                        context.output(),
                        arguments.columns(declared),
                        windowed ? HashAggregation.WINDOW_BYTES : 0,
                        part,
                        context.spill());
        requireAll(context.output(), arguments, aggregates);
        int otherParts = (sorted ? 1 : 0) + (aggregates.countsDistinct() ? 1 : 0);
        groups =
                new HashAggregation(
                        context,
                        by,
                        windowed,
                        aggregates,
                        context.memoryBytes() - otherParts * part);
        IntPredicate read = column -> by.contains(column) || aggregates.reads(column);
        sessions =
                over != null && over.sessions()
                        ? new SessionWindows(context, encoder, over, groups, read, part)
                        : null;
    }

    private static void requireAll(
            Contract output, StepArguments arguments, AggregateFunctions aggregates) {
        Set<String> known = new HashSet<>(arguments.texts(BY));
        aggregates.columns().forEach(it -> known.add(output.fields().get(it.output()).name()));
        if (!arguments.texts("window.kind").isEmpty()) {
            known.add(WindowAssigner.START);
            known.add(WindowAssigner.END);
        }
        output.fields()
                .forEach(field -> {
                    if (!known.contains(field.name())) {
                        throw new IllegalArgumentException(
                                "column '"
                                        + field.name()
                                        + "' of the output is neither an aggregate nor a 'by'"
                                        + " column");
                    }
                });
    }

    @Override
    public void accept(int input, VectorSchemaRoot rows, StepOutput output) throws IOException {
        try (rows) {
            if (windows != null) {
                acceptWindowed(rows, windows, output);
                return;
            }
            encoder.bind(rows.getFieldVectors());
            groups.bind(rows);
            int from = 0;
            while (from < rows.getRowCount()) {
                int count = keys.read(encoder, from, rows.getRowCount());
                groups.add(keys, count, from, arrived);
                from += count;
                arrived += count;
            }
        }
    }

    private void acceptWindowed(VectorSchemaRoot rows, WindowAssigner over, StepOutput output)
            throws IOException {
        encoder.bind(rows.getFieldVectors());
        groups.bind(rows);
        if (sessions != null) {
            sessions.bind(rows);
        }
        TimeStampMicroTZVector times = (TimeStampMicroTZVector) rows.getVector(over.column());
        long filtered = 0;
        for (int row = 0; row < rows.getRowCount(); row++, arrived++) {
            if (times.isNull(row)) {
                output.reject(
                        0, rows, row, node + ".event-time", timeColumn, "the time of the event");
                continue;
            }
            long time = times.get(row);
            int open = over.assign(time);
            if (open == 0 && over.late() == WindowAssigner.Late.QUARANTINE) {
                output.reject(
                        0, rows, row, node + ".late", timeColumn, "a time whose window is open");
            } else if (open == 0) {
                filtered++;
            } else if (sessions != null) {
                sessions.add(row, time, arrived);
            } else {
                addToWindows(row, over, open);
            }
        }
        output.filtered(filtered);
    }

    private void addToWindows(int row, WindowAssigner over, int open) {
        key.clear();
        encoder.write(row, key);
        int length = key.length();
        for (int window = 0; window < open; window++) {
            key.truncate(length);
            long start = over.start(window);
            key.putBigEndian(start ^ Long.MIN_VALUE);
            groups.add(key, row, arrived, start, start + over.size());
        }
    }

    @Override
    public void end(int input, StepOutput output) throws IOException {
        if (sessions != null) {
            sessions.end();
        }
        long count = groups.end(output);
        if (count == 0 && single) {
            groups.yieldEmpty(output);
        }
    }

    @Override
    public void close() {
        groups.close();
        if (sessions != null) {
            sessions.close();
        }
    }
}
