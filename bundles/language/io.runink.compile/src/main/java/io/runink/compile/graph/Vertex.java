package io.runink.compile.graph;

import io.runink.api.scenario.Tag;
import java.util.List;

/**
 * A source, step or sink as declared in the scenario.
 *
 * @param kind the vertex type
 * @param name the name, unique within the scenario
 * @param tag the declaring tag
 * @param inflows the inputs in source order
 */
public record Vertex(Kind kind, String name, Tag tag, List<Inflow> inflows) {

    /** The tag key that specifies the vertices that supply the keys for foreign key checks. */
    public static final String KEY_SIDE = "references";

    public enum Kind {
        SOURCE,
        STEP,
        SINK
    }

    /**
     * An input of a vertex.
     *
     * @param from the upstream vertex
     * @param conditions the conditions that every row must satisfy
     */
    public record Inflow(String from, List<Condition> conditions) {
        public Inflow {
            conditions = List.copyOf(conditions);
        }
    }

    public Vertex {
        inflows = List.copyOf(inflows);
    }

    /** Returns the names of the upstream vertices. */
    public List<String> upstream() {
        return inflows.stream().map(Inflow::from).toList();
    }

    /** Returns the tag's URI or step name. */
    public String text() {
        return tag.text().orElse("");
    }
}
