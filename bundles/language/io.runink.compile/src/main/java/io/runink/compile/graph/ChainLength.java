package io.runink.compile.graph;

import io.runink.compile.diagnostic.CompileError;
import io.runink.compile.diagnostic.Problems;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Limits the length of a chain of steps. Within a slice, each step calls the next, so a longer
 * chain would overflow the stack.
 */
final class ChainLength {

    /**
     * A slice's 1 MiB stack fits 500 steps but not 600, and step functions also need stack space.
     */
    static final int STEPS_MAX = 400;

    private ChainLength() {}

    /**
     * Reports the first step that exceeds the limit.
     *
     * @param vertices the vertices in topological order
     * @return whether all chains are within the limit
     */
    static boolean check(List<Vertex> vertices, Problems problems) {
        Map<String, Integer> lengths = new HashMap<>();
        for (Vertex vertex : vertices) {
            int before =
                    vertex.upstream().stream()
                            .mapToInt(it -> lengths.getOrDefault(it, 0))
                            .max()
                            .orElse(0);
            int length = vertex.kind() == Vertex.Kind.STEP ? before + 1 : before;
            if (length > STEPS_MAX) {
                problems.add(
                        CompileError.CHAIN,
                        vertex.tag().place(),
                        "'"
                                + vertex.name()
                                + "' is step "
                                + length
                                + " of a chain, but the limit is "
                                + STEPS_MAX,
                        "combine steps, or write an intermediate dataset and continue in another"
                                + " scenario");
                return false;
            }
            lengths.put(vertex.name(), length);
        }
        return true;
    }
}
