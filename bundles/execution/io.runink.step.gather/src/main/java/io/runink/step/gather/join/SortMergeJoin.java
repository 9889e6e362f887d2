package io.runink.step.gather.join;

import io.runink.spi.step.StepContext;
import io.runink.spi.step.StepOutput;
import io.runink.spill.ExternalSort;
import io.runink.spill.RowBytes;
import io.runink.spill.RowCursor;
import io.runink.step.gather.block.BlockStore;
import java.io.IOException;
import java.util.Arrays;

/**
 * Sorts both inputs by key and merges them. Each row of the first input goes into a third sort,
 * together with its matches or their position on disk, to restore the first input's order.
 * Unmatched rows of the second input go into a fourth sort.
 */
final class SortMergeJoin implements JoinStrategy {

    /** The size of the row number that prefixes the rows of both inputs. */
    private static final int NUMBER = JoinStep.NUMBER_BYTES;

    private final JoinKind kind;
    private final JoinOutput joined;
    private final ExternalSort second;
    private final EncodedRows firstRows;
    private final EncodedRows secondRows;
    private final ExternalSort first;
    private final ExternalSort inOrder;
    private final ExternalSort unmatched;
    private final KeyGroup group;
    private final RowBytes found = new RowBytes();

    private long filtered;

    SortMergeJoin(StepContext context, JoinKind kind, JoinColumns columns) {
        this.kind = kind;
        this.joined = new JoinOutput(context, columns);
        this.firstRows =
                new EncodedRows(
                        context, columns.first(), columns.keys().first(), joined.firstCodec());
        this.secondRows =
                new EncodedRows(
                        context, columns.second(), columns.keys().second(), joined.secondCodec());
        long quarter = context.memoryBytes() / 4;
        this.second = new ExternalSort(secondBytes(context), context.spill());
        this.first = new ExternalSort(quarter, context.spill());
        this.inOrder = new ExternalSort(quarter, context.spill());
        this.unmatched = new ExternalSort(quarter, context.spill());
        this.group = new KeyGroup(context.memoryBytes(), context.spill());
    }

    /** Adds a block of the second input. */
    void second(byte[] block, int offset, int length) throws IOException {
        secondRows.convert(block, offset, length, this::addSecond);
    }

    /** Adds the blocks of the second input that were collected for a hash join. */
    void second(BlockStore store) throws IOException {
        for (int block = 1; block <= store.blocks(); block++) {
            secondRows.convert(store, block, store.rows(block), this::addSecond);
        }
    }

    /** Returns the memory that it uses before the second input has ended. */
    static long secondBytes(StepContext context) {
        return context.memoryBytes() / 8;
    }

    private void addSecond(RowBytes key, boolean hasNull, RowBytes row) {
        if (hasNull && kind != JoinKind.FULL) {
            filtered++;
        } else {
            second.add(key, row);
        }
    }

    @Override
    public void first(byte[] block, int offset, int length, StepOutput output) throws IOException {
        firstRows.convert(
                block,
                offset,
                length,
                (key, hasNull, row) -> {
                    if (hasNull) {
                        alone(row.array(), 0, row.array(), NUMBER, row.length() - NUMBER);
                    } else {
                        first.add(key, row);
                    }
                });
    }

    /** Handles an unmatched row of the first input. */
    private void alone(byte[] from, int numberAt, byte[] bytes, int at, int length) {
        if (kind == JoinKind.INNER) {
            filtered++;
            return;
        }
        found.clear();
        found.putInt(length);
        found.put(bytes, at, length);
        inOrder.add(from, numberAt, NUMBER, found.array(), 0, found.length());
    }

    @Override
    public void end(StepOutput output) throws IOException {
        merge();
        first.close();
        second.close();
        output.filtered(filtered);
        RowCursor ordered = inOrder.sorted();
        while (ordered.next()) {
            byte[] bytes = ordered.bytes();
            int length = RowBytes.getInt(bytes, ordered.row());
            int own = ordered.row() + 4;
            int matches = own + length;
            if (matches == ordered.row() + ordered.rowLength()) {
                joined.first(bytes, own, length, output);
            } else {
                group.read(
                        bytes,
                        matches,
                        (from, at, size) ->
                                joined.pair(bytes, own, length, from, at, size, output));
            }
        }
        RowCursor rest = unmatched.sorted();
        while (rest.next()) {
            joined.second(rest.bytes(), rest.row(), rest.rowLength(), output);
        }
        joined.flush(output);
    }

    private void merge() {
        RowCursor others = second.sorted();
        RowCursor ones = first.sorted();
        boolean one = ones.next();
        boolean other = others.next();
        while (one || other) {
            int compared = one && other ? compare(ones, others) : one ? -1 : 1;
            if (compared < 0) {
                alone(
                        ones.bytes(),
                        ones.row(),
                        ones.bytes(),
                        ones.row() + NUMBER,
                        ones.rowLength() - NUMBER);
                one = ones.next();
            } else if (compared > 0) {
                leave(others);
                other = others.next();
            } else {
                other = group.collect(others);
                one = pair(ones);
            }
        }
    }

    private static int compare(RowCursor one, RowCursor other) {
        return Arrays.compareUnsigned(
                one.bytes(),
                one.key(),
                one.key() + one.keyLength(),
                other.bytes(),
                other.key(),
                other.key() + other.keyLength());
    }

    /** Handles an unmatched row of the second input. */
    private void leave(RowCursor other) {
        if (kind != JoinKind.FULL) {
            filtered++;
            return;
        }
        unmatched.add(
                other.bytes(),
                other.row(),
                NUMBER,
                other.bytes(),
                other.row() + NUMBER,
                other.rowLength() - NUMBER);
    }

    /** Joins the group with the first input's rows of its key; returns whether more rows follow. */
    private boolean pair(RowCursor ones) {
        boolean anti = kind == JoinKind.ANTI;
        filtered += anti ? group.count() : 0;
        boolean more = true;
        while (more && group.keyed(ones)) {
            if (anti) {
                filtered++;
            } else {
                found.clear();
                found.putInt(ones.rowLength() - NUMBER);
                found.put(ones.bytes(), ones.row() + NUMBER, ones.rowLength() - NUMBER);
                group.write(found);
                inOrder.add(ones.bytes(), ones.row(), NUMBER, found.array(), 0, found.length());
            }
            more = ones.next();
        }
        return more;
    }

    @Override
    public void close() {
        first.close();
        inOrder.close();
        unmatched.close();
        group.close();
        second.close();
        firstRows.close();
        secondRows.close();
        joined.close();
    }
}
