package io.runink.cel;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** CEL macros (comprehensions), which iterate over list elements or map keys. */
final class Macros {

    /** Maximum loop nesting depth. */
    static final int NESTING_MAX = 3;

    static final Set<String> NAMES = Set.of("all", "exists", "exists_one", "filter", "map");

    private Macros() {}

    /** A loop's range and the frame slot of its variable. */
    record Loop(Node range, int slot) {}

    /** Binds the next element, which counts as one step. */
    private static void next(Frame frame, Loop loop, @Nullable Object element) {
        frame.charge(1);
        frame.bind(loop.slot(), element);
    }

    private static Iterable<?> elements(Object range) {
        return range instanceof Map<?, ?> map ? map.keySet() : (List<?>) range;
    }

    /**
     * Implements {@code exists} and {@code all}. A decisive element overrides unknown results and
     * errors from other elements.
     */
    static Node decide(Loop loop, Node predicate, boolean decides) {
        return frame -> {
            Object range = loop.range().at(frame);
            if (range == null) {
                return null;
            }
            boolean unknown = false;
            CelEvaluationException failure = null;
            for (Object element : elements(range)) {
                next(frame, loop, element);
                try {
                    Object holds = predicate.at(frame);
                    if (holds == null) {
                        unknown = true;
                    } else if ((boolean) holds == decides) {
                        return decides;
                    }
                } catch (CelEvaluationException e) {
                    failure = e;
                }
            }
            if (unknown) {
                return null;
            }
            if (failure != null) {
                throw failure;
            }
            return !decides;
        };
    }

    /** Implements {@code exists_one}, which tests whether exactly one element matches. */
    static Node one(Loop loop, Node predicate) {
        return frame -> {
            Object range = loop.range().at(frame);
            if (range == null) {
                return null;
            }
            int found = 0;
            boolean unknown = false;
            for (Object element : elements(range)) {
                next(frame, loop, element);
                Object holds = predicate.at(frame);
                if (holds == null) {
                    unknown = true;
                } else if ((boolean) holds) {
                    found++;
                }
            }
            return found > 1 ? (Boolean) false : unknown ? null : (Boolean) (found == 1);
        };
    }

    /**
     * Implements {@code filter} and {@code map} by mapping the elements that match an optional
     * predicate.
     */
    static Node collect(Loop loop, @Nullable Node predicate, Node mapped) {
        return frame -> {
            Object range = loop.range().at(frame);
            if (range == null) {
                return null;
            }
            List<@Nullable Object> result = new ArrayList<>();
            for (Object element : elements(range)) {
                next(frame, loop, element);
                if (predicate == null || Boolean.TRUE.equals(predicate.at(frame))) {
                    result.add(mapped.at(frame));
                }
            }
            return result;
        };
    }
}
