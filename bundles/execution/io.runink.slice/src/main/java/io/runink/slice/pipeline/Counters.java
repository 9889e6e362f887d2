package io.runink.slice.pipeline;

import io.runink.api.plugin.StepTrait;
import io.runink.api.run.RowBalance.NodeTotals;
import io.runink.api.run.RowBalance.Total;
import io.runink.api.slice.SliceMessage.Figures;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.jspecify.annotations.Nullable;

/** A node's counters, written by the working thread and read by the reporting thread. */
public final class Counters {

    private final String node;
    private final SelfTime time;
    private final AtomicLong rowsIn = new AtomicLong();
    private final RowTotal read = new RowTotal();
    private final RowTotal emitted = new RowTotal();
    private final RowTotal rejected = new RowTotal();
    private final RowTotal filtered = new RowTotal();
    private final AtomicLong batches = new AtomicLong();
    private final AtomicLong bytes = new AtomicLong();
    private final AtomicLong nanos = new AtomicLong();
    private Rows does = Rows.KEEPS;
    private @Nullable BiPredicate<VectorSchemaRoot, Integer> replaced;

    /** How a node's output rows relate to its input rows. */
    public enum Rows {
        /** Every input row is emitted, rejected or filtered. */
        KEEPS,
        /** Like {@code KEEPS} for the first input; the other inputs are only used for lookups. */
        KEEPS_FIRST,
        /** The node creates new rows. */
        MAKES;

        /** Derives the behavior from a plugin step's traits; the default is {@code MAKES}. */
        public static Rows of(Collection<StepTrait> traits) {
            if (!traits.contains(StepTrait.KEEPS_ROWS)) {
                return MAKES;
            }
            return traits.contains(StepTrait.FIRST_INPUT) ? KEEPS_FIRST : KEEPS;
        }
    }

    public Counters(String node, SelfTime time) {
        this.node = node;
        this.time = time;
    }

    public String node() {
        return node;
    }

    /** Sets the node's behavior. Call before the first row. */
    public void does(Rows what) {
        does = what;
    }

    /** Offers each filtered row to a function, which returns whether it emits a replacement. */
    public void replaceFiltered(BiPredicate<VectorSchemaRoot, Integer> function) {
        replaced = function;
    }

    public void received(long rows) {
        rowsIn.addAndGet(rows);
        batches.incrementAndGet();
    }

    /** Counts rows that a source read. */
    public void read(long rows, long identities) {
        read.add(rows, identities);
    }

    public void emitted(long rows, long identities) {
        emitted.add(rows, identities);
    }

    public void rejected(int source, long position) {
        rejected.add(1, RowIdentities.of(source, position));
    }

    public void filtered(long rows, long identities) {
        filtered.add(rows, identities);
    }

    public void filtered(VectorSchemaRoot batch, int row) {
        if (replaced == null || !replaced.test(batch, row)) {
            filtered.add(1, RowIdentities.of(batch, row));
        }
    }

    /** Counts the marked rows of a batch as filtered. */
    public void filtered(VectorSchemaRoot batch, boolean[] marked) {
        if (replaced != null) {
            IntStream.range(0, marked.length)
                    .filter(it -> marked[it])
                    .forEach(it -> filtered(batch, it));
            return;
        }
        int count = 0;
        for (boolean one : marked) {
            count += one ? 1 : 0;
        }
        filtered.add(count, RowIdentities.sum(batch) - RowIdentities.sum(batch, marked));
    }

    /** Counts filtered rows whose identities are unknown. */
    public void filtered(long rows) {
        if (replaced != null && rows > 0) {
            throw new IllegalStateException("filtered changes must be identified");
        }
        filtered.count(rows);
    }

    public void bytes(long total) {
        bytes.set(total);
    }

    public void spent(long more) {
        nanos.addAndGet(more);
    }

    /** Starts attributing the current thread's time to this node. */
    public void enter() {
        time.enter(this);
    }

    /** Attributes the current thread's time to the previous node again. */
    public void leave() {
        time.leave();
    }

    public long written() {
        return emitted.rows();
    }

    /**
     * Returns the node's control totals.
     *
     * @param arrived the totals of the incoming edges
     */
    NodeTotals totals(List<Total> arrived) {
        List<Total> kept =
                does == Rows.KEEPS_FIRST && !arrived.isEmpty() ? arrived.subList(0, 1) : arrived;
        return new NodeTotals(
                node,
                does != Rows.MAKES,
                kept.stream().reduce(read.total(), Total::plus),
                emitted.total(),
                rejected.total(),
                filtered.total());
    }

    public Figures figures() {
        return new Figures(
                node,
                rowsIn.get(),
                emitted.rows(),
                rejected.rows(),
                filtered.rows(),
                batches.get(),
                bytes.get(),
                nanos.get());
    }
}
