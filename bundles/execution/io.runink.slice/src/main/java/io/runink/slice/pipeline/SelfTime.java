package io.runink.slice.pipeline;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.locks.Lock;

/**
 * Measures the self time of nodes, as a profiler does: a node's clock stops while a downstream node
 * runs, and while it waits for another node's lock.
 */
public final class SelfTime {

    private static final ThreadLocal<Clock> CLOCKS = ThreadLocal.withInitial(Clock::new);

    private static final class Clock {
        private final Deque<Counters> stack = new ArrayDeque<>();
        private long since;

        private void settle() {
            long now = System.nanoTime();
            Counters top = stack.peek();
            if (top != null) {
                top.spent(now - since);
            }
            since = now;
        }
    }

    /** Returns the name of the node that the current thread executes; empty if there is none. */
    public static String running() {
        Counters top = CLOCKS.get().stack.peek();
        return top == null ? "" : top.node();
    }

    void enter(Counters node) {
        Clock clock = CLOCKS.get();
        clock.settle();
        clock.stack.push(node);
    }

    void leave() {
        Clock clock = CLOCKS.get();
        clock.settle();
        clock.stack.pop();
    }

    /** Acquires a lock without attributing the wait to any node. */
    void await(Lock lock) {
        Clock clock = CLOCKS.get();
        clock.settle();
        lock.lock();
        clock.since = System.nanoTime();
    }
}
