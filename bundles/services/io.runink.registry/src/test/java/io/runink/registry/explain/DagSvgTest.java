package io.runink.registry.explain;

import static io.runink.servicekit.testing.SampleGraphs.WINDOW;
import static io.runink.servicekit.testing.SampleGraphs.dag;
import static io.runink.servicekit.testing.SampleGraphs.plan;
import static io.runink.servicekit.testing.SampleGraphs.small;
import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.dag.Edge;
import io.runink.api.dag.Node;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.xml.sax.InputSource;

final class DagSvgTest {

    private static Document parsed(String svg) throws Exception {
        DocumentBuilderFactory factory = DocumentBuilderFactory.newInstance();
        factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
        return factory.newDocumentBuilder().parse(new InputSource(new StringReader(svg)));
    }

    @Test
    void aPictureIsSelfContainedAndShowsEveryNode() throws Exception {
        String svg = DagSvg.draw(small(), plan(small()));
        String text = parsed(svg).getDocumentElement().getTextContent();
        assertThat(text)
                .contains(
                        "Heat <&> \\u0007 cold",
                        "in",
                        "means",
                        "hot",
                        "all",
                        "dlq",
                        "if mean > 30 && x")
                .contains("aggregate by=station mean=avg(heat) (sliding window, size 5 min,")
                .contains("all.json; emits Reading");
        assertThat(svg).doesNotContain("href", "<script", "@import", "url(http");
        assertThat(svg).contains("prefers-color-scheme:dark");
        assertThat(DagSvg.draw(small(), plan(small()))).isEqualTo(svg);
    }

    @Test
    void everyEdgeLeadsToTheRightAndNoNodeHidesAnother() {
        SplittableRandom random = new SplittableRandom(7);
        for (int round = 0; round < 50; round++) {
            int count = 2 + random.nextInt(30);
            List<Node> nodes = new ArrayList<>();
            List<Edge> edges = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                nodes.add(
                        i == 0
                                ? new Node.Source("n0", "csv://x", "Reading", true)
                                : new Node.Step("n" + i, WINDOW, "Reading", "Reading", false));
                for (int k = random.nextInt(3); i > 0 && k >= 0; k--) {
                    String from = "n" + random.nextInt(i);
                    edges.add(new Edge(from, "n" + i, Edge.Kind.ROWS, "Reading", "k == " + k));
                }
            }
            nodes.add(new Node.Dlq("dlq", null));
            DagLayout layout = new DagLayout(dag(nodes, edges));
            Set<DagLayout.Position> taken = new HashSet<>();
            for (int i = 0; i < count; i++) {
                assertThat(taken.add(layout.position("n" + i))).isTrue();
            }
            assertThat(layout.routes()).hasSameSizeAs(edges);
            for (DagLayout.Route route : layout.routes()) {
                int layer = layout.position(route.edge().from()).layer();
                for (DagLayout.Position position : route.waypoints()) {
                    assertThat(position.layer()).isEqualTo(++layer);
                    assertThat(taken.add(position)).as("a route through a node").isTrue();
                }
                assertThat(layout.position(route.edge().to()).layer()).isEqualTo(layer + 1);
            }
        }
    }
}
