package io.runink.barn.history;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The calls of clients on one register. The history is linearizable if every call could have taken
 * effect at one instant between its start and its end.
 */
public final class History {

    /**
     * The end time of a call with an unknown outcome: it may have taken effect, or may do so later.
     */
    public static final long NEVER = Long.MAX_VALUE;

    /**
     * A call.
     *
     * @param begin the time of the request
     * @param end the time of the response, or {@link #NEVER}
     * @param write whether the call is a write
     * @param value the value written or read; null for a register that was never written
     */
    public record Call(long begin, long end, boolean write, @Nullable String value) {}

    /** The calls that have taken effect, and the resulting value of the register. */
    private record Reached(BitSet done, @Nullable String value) {}

    private final List<Call> calls;

    public History(List<Call> calls) {
        Set<@Nullable String> read = new HashSet<>();
        calls.stream()
                .filter(call -> !call.write() && call.end() != NEVER)
                .forEach(call -> read.add(call.value()));
        // Without a response, a read is irrelevant, and a write matters only if it was read.
        this.calls =
                calls.stream()
                        .filter(call ->
                                call.end() != NEVER
                                        || (call.write() && read.contains(call.value())))
                        .sorted(Comparator.comparingLong(Call::begin))
                        .toList();
    }

    /**
     * Searches for an order that explains every response (Wing and Gong), and caches visited states
     * (Lowe).
     */
    public boolean linearizable() {
        BitSet answered = new BitSet();
        for (int i = 0; i < calls.size(); i++) {
            answered.set(i, calls.get(i).end() != NEVER);
        }
        Set<Reached> seen = new HashSet<>();
        List<Reached> open = new ArrayList<>();
        open.add(new Reached(new BitSet(), null));
        while (!open.isEmpty()) {
            Reached at = open.removeLast();
            BitSet left = (BitSet) answered.clone();
            left.andNot(at.done());
            if (left.isEmpty()) {
                return true;
            }
            for (Reached next : next(at)) {
                if (seen.add(next)) {
                    open.add(next);
                }
            }
        }
        return false;
    }

    private List<Reached> next(Reached at) {
        long firstEnd = NEVER;
        for (int i = at.done().nextClearBit(0);
                i < calls.size();
                i = at.done().nextClearBit(i + 1)) {
            firstEnd = Math.min(firstEnd, calls.get(i).end());
        }
        List<Reached> next = new ArrayList<>();
        for (int i = at.done().nextClearBit(0);
                i < calls.size();
                i = at.done().nextClearBit(i + 1)) {
            Call call = calls.get(i);
            // A call that started after another one ended cannot precede it.
            if (call.begin() > firstEnd) {
                break;
            }
            boolean explained = !call.write() && Objects.equals(call.value(), at.value());
            if (call.write() || explained) {
                BitSet done = (BitSet) at.done().clone();
                done.set(i);
                Reached reached = new Reached(done, call.write() ? call.value() : at.value());
                if (explained) {
                    // It changes nothing, so taking it first excludes no order.
                    return List.of(reached);
                }
                next.add(reached);
            }
        }
        return List.copyOf(next);
    }
}
