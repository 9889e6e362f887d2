package io.runink.registry.explain;

import io.runink.api.dag.Dag;
import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import io.runink.api.error.PlainText;
import io.runink.api.plan.Plan;
import io.runink.api.plan.SlicePlan;
import io.runink.service.registry.NodeDescriptions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Draws a DAG as a self-contained, deterministic SVG document for light and dark pages. Edges to
 * the dead-letter queue would hide the others, so each is shown as a mark on its node.
 */
final class DagSvg {

    private static final int BOX_WIDTH = 212;
    private static final int BOX_HEIGHT = 62;
    private static final int COLUMN_WIDTH = 346;
    private static final int HALF_ROW = 46;
    private static final int MARGIN = 24;

    /** The distance between two edges that connect the same nodes. */
    private static final int TWIN = 12;

    private static final int HEAD = 58;
    private static final int FOOT = 92;

    /** The number of characters that fit into a box or onto an edge. */
    private static final int NAME_MAX = 24;

    private static final int TEXT_MAX = 29;
    private static final int WHEN_MAX = 19;

    /** Uses plain classes, because viewers other than browsers do not support CSS variables. */
    private static final String STYLE =
            """
            <style>
            text{font-family:system-ui,-apple-system,"Segoe UI",Roboto,"DejaVu Sans",sans-serif;\
            fill:#1c2330}
            .t{font-size:17px;font-weight:600}.n{font-size:13px;font-weight:600}
            .d{font-size:11px;fill:#5b6676}.w{font-size:11px;text-anchor:middle}
            .h{font-size:11px;text-anchor:middle;fill:#fff;stroke:#fff;stroke-width:4px}
            .e{fill:none;stroke:#8a95a5;stroke-width:1.6}.x{stroke-dasharray:2 3}.a{fill:#8a95a5}
            .p{fill:#fff}.b{fill:#f4f6f9;stroke-width:1.4}
            .b.source{stroke:#2f6fde}.f.source{fill:#2f6fde}.b.step{stroke:#7a8699}
            .f.step{fill:#7a8699}.b.plug{stroke:#7c4dcb}.f.plug{fill:#7c4dcb}.b.mask{stroke:#b06a00}
            .f.mask{fill:#b06a00}.b.sink{stroke:#1d8a4e}.f.sink{fill:#1d8a4e}.b.dlq{stroke:#c63b3b}
            .f.dlq{fill:#c63b3b}
            @media (prefers-color-scheme:dark){text{fill:#e6eaf0}.d{fill:#a3adba}
            .h{fill:#151a21;stroke:#151a21}.e{stroke:#6b7686}.a{fill:#6b7686}.p{fill:#151a21}
            .b{fill:#1f2630}.b.source{stroke:#6ea3ff}.f.source{fill:#6ea3ff}.b.step{stroke:#98a4b5}
            .f.step{fill:#98a4b5}.b.plug{stroke:#b08cff}.f.plug{fill:#b08cff}.b.mask{stroke:#e0a040}
            .f.mask{fill:#e0a040}.b.sink{stroke:#4fc284}.f.sink{fill:#4fc284}.b.dlq{stroke:#f07a7a}
            .f.dlq{fill:#f07a7a}}
            </style>
            """;

    private final Dag dag;
    private final DagLayout layout;
    private final Map<String, String> slices = new HashMap<>();
    private final StringBuilder svg = new StringBuilder();

    private DagSvg(Dag dag, Plan plan) {
        this.dag = dag;
        this.layout = new DagLayout(dag);
        for (SlicePlan slice : plan.slices()) {
            slice.nodes().forEach(node -> slices.put(node, slice.name()));
        }
    }

    static String draw(Dag dag, Plan plan) {
        return new DagSvg(dag, plan).draw();
    }

    private String draw() {
        int width = Math.max(640, 2 * MARGIN + (layout.layers() - 1) * COLUMN_WIDTH + BOX_WIDTH);
        int bottom = HEAD + layout.rows() * HALF_ROW;
        int height = bottom + FOOT + MARGIN;
        line(
                "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{}\" height=\"{}\" viewBox=\"0 0"
                        + " {} {}\" role=\"img\">",
                width,
                height,
                width,
                height);
        line("<title>{}</title>", escaped("Graph of the steps of '" + dag.scenario() + "'"));
        svg.append(STYLE);
        line(
                "<defs><marker id=\"a\" viewBox=\"0 0 8 8\" refX=\"7\" refY=\"4\" markerWidth=\"7\""
                        + " markerHeight=\"7\" orient=\"auto\"><path d=\"M0 0L8 4L0 8z\""
                        + " class=\"a\"/></marker></defs>");
        line("<rect width=\"{}\" height=\"{}\" rx=\"8\" class=\"p\"/>", width, height);
        String herd = dag.herd().isEmpty() ? "" : "  ·  herd " + dag.herd();
        line(
                "<text class=\"t\" x=\"{}\" y=\"34\">{}</text>",
                MARGIN,
                escaped(clip(dag.scenario() + herd, width / 10)));
        Map<String, Integer> twins = new HashMap<>();
        for (DagLayout.Route route : layout.routes()) {
            String ends = route.edge().from() + " " + route.edge().to();
            edge(route, twins.merge(ends, 1, Integer::sum) - 1);
        }
        dag.nodes().stream().filter(it -> !(it instanceof Node.Dlq)).forEach(this::node);
        dag.nodes(Node.Dlq.class).forEach(it -> box(it, MARGIN, bottom + 18));
        line(
                "<circle cx=\"{}\" cy=\"{}\" r=\"4\" class=\"f dlq\"/><text class=\"d\" x=\"{}\""
                        + " y=\"{}\">sends rejected rows to the queue</text>",
                MARGIN + BOX_WIDTH + 22,
                bottom + 49,
                MARGIN + BOX_WIDTH + 33,
                bottom + 53);
        line("</svg>");
        return svg.toString();
    }

    private static int x(DagLayout.Position position) {
        return MARGIN + position.layer() * COLUMN_WIDTH;
    }

    private static int y(DagLayout.Position position) {
        return HEAD + position.row() * HALF_ROW + HALF_ROW;
    }

    /**
     * Draws an edge.
     *
     * @param twin the number of edges between the same nodes that are already drawn
     */
    private void edge(DagLayout.Route route, int twin) {
        DagLayout.Position from = layout.position(route.edge().from());
        DagLayout.Position to = layout.position(route.edge().to());
        int end = y(to) + twin * TWIN;
        StringBuilder path = new StringBuilder();
        int atX = x(from) + BOX_WIDTH;
        int atY = y(from) + twin * TWIN;
        path.append("M").append(atX).append(' ').append(atY);
        for (DagLayout.Position position : route.waypoints()) {
            curve(path, atX, atY, x(position), y(position));
            atX = x(position) + BOX_WIDTH;
            atY = y(position);
            path.append("L").append(atX).append(' ').append(atY);
        }
        curve(path, atX, atY, x(to) - 2, end);
        String title = route.edge().from() + " to " + route.edge().to() + ": ";
        line(
                "<path class=\"e{}\" marker-end=\"url(#a)\" d=\"{}\"><title>{}</title></path>",
                route.edge().kind() == Edge.Kind.LEXICAL ? " x" : "",
                path,
                escaped(title + NodeDescriptions.carries(route.edge()) + when(route.edge())));
        if (!route.edge().when().isEmpty()) {
            String label =
                    escaped(clip("if " + NodeDescriptions.oneLine(route.edge().when()), WHEN_MAX));
            // Drawn twice: the first has a wide stroke in the background color, which hides the
            // edge.
            for (String style : List.of("h", "w")) {
                line(
                        "<text class=\"{}\" x=\"{}\" y=\"{}\">{}</text>",
                        style,
                        (atX + x(to)) / 2,
                        end + (twin == 0 ? -8 : 16),
                        label);
            }
        }
    }

    private static String when(Edge edge) {
        return edge.when().isEmpty() ? "" : ", if " + NodeDescriptions.oneLine(edge.when());
    }

    private static void curve(StringBuilder path, int fromX, int fromY, int toX, int toY) {
        int middle = (fromX + toX) / 2;
        path.append("C").append(middle).append(' ').append(fromY).append(' ');
        path.append(middle).append(' ').append(toY).append(' ');
        path.append(toX).append(' ').append(toY);
    }

    private void node(Node node) {
        DagLayout.Position position = layout.position(node.name());
        box(node, x(position), y(position) - BOX_HEIGHT / 2);
    }

    private void box(Node node, int x, int y) {
        String kind = kind(node);
        line("<g transform=\"translate({} {})\">", x, y);
        line(
                "<title>{}</title>",
                escaped(
                        node.name()
                                + ": "
                                + NodeDescriptions.does(node)
                                + "; emits "
                                + NodeDescriptions.yields(node)));
        line(
                "<rect class=\"b {}\" width=\"{}\" height=\"{}\" rx=\"7\"/><rect class=\"f {}\""
                        + " width=\"5\" height=\"{}\" rx=\"2.5\"/>",
                kind,
                BOX_WIDTH,
                BOX_HEIGHT,
                kind,
                BOX_HEIGHT);
        text("n", 20, clip(node.name(), NAME_MAX));
        text("d", 37, clip(NodeDescriptions.does(node), TEXT_MAX));
        String held = NodeDescriptions.enforced(dag, node).equals("here") ? " ✓ rules" : "";
        String slice = slices.getOrDefault(node.name(), "");
        text("d", 53, clip(NodeDescriptions.yields(node) + held + "  ·  " + slice, TEXT_MAX));
        boolean rejects =
                dag.edges().stream()
                        .anyMatch(it ->
                                it.from().equals(node.name()) && it.kind() == Edge.Kind.REJECTIONS);
        if (rejects) {
            line(
                    "<circle cx=\"{}\" cy=\"{}\" r=\"4\" class=\"f dlq\"/>",
                    BOX_WIDTH - 10,
                    BOX_HEIGHT - 10);
        }
        line("</g>");
    }

    private void text(String style, int y, String text) {
        line("<text class=\"{}\" x=\"14\" y=\"{}\">{}</text>", style, y, escaped(text));
    }

    private static String kind(Node node) {
        return switch (node) {
            case Node.Source ignored -> "source";
            case Node.Sink ignored -> "sink";
            case Node.Dlq ignored -> "dlq";
            case Node.Step step ->
                    switch (step.work()) {
                        case Node.Work.Mask ignored -> "mask";
                        case Node.Work.Plug plug -> plug.step().equals("mask") ? "mask" : "plug";
                        default -> "step";
                    };
        };
    }

    private static String clip(String text, int length) {
        int points = text.codePointCount(0, text.length());
        return points <= length
                ? text
                : text.substring(0, text.offsetByCodePoints(0, length - 1)) + "…";
    }

    /** Escapes text for XML. Characters that XML cannot represent become question marks. */
    private static String escaped(String text) {
        StringBuilder escaped = new StringBuilder();
        PlainText.line(text)
                .codePoints()
                .forEach(point -> {
                    switch (point) {
                        case '&' -> escaped.append("&amp;");
                        case '<' -> escaped.append("&lt;");
                        case '>' -> escaped.append("&gt;");
                        default -> {
                            boolean valid =
                                    Character.getType(point) != Character.SURROGATE
                                            && (point & 0xFFFE) != 0xFFFE;
                            escaped.appendCodePoint(valid ? point : '?');
                        }
                    }
                });
        return escaped.toString();
    }

    /** Appends a line, replacing each {@code {}} with the next value. */
    private void line(String template, Object... values) {
        int at = 0;
        for (Object value : values) {
            int place = template.indexOf("{}", at);
            svg.append(template, at, place).append(value);
            at = place + 2;
        }
        svg.append(template, at, template.length()).append('\n');
    }
}
