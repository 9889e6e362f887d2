package io.runink.cli.lineage;

import io.runink.api.error.PlainText;
import io.runink.api.lineage.DatasetName;
import io.runink.cli.command.Session;
import io.runink.cli.console.Console;
import io.runink.cli.console.Table;
import io.runink.service.lineage.LineageQueries;
import io.runink.service.lineage.Trace.Found;
import io.runink.service.lineage.Trace.Link;
import io.runink.service.lineage.Trace.Place;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Prints the lineage of a dataset or column as trees. */
record TraceScreen(Session session, LineageQueries.LineageGraph graph) {

    void print() {
        if (graph.upstream() != null) {
            print(graph.upstream(), "is derived from");
        }
        if (graph.downstream() != null) {
            print(graph.downstream(), "flows into");
        }
        if (!graph.protection().isEmpty()) {
            session.console().line(shown(graph.start()) + " has this protection");
            Table table = new Table("BY", "STATE", "PROTECTION");
            graph.protection()
                    .forEach(it -> table.row(it.pipeline(), it.state().text(), it.text()));
            table.print(session.console().out(), "  ");
        }
    }

    private void print(Found found, String verb) {
        Place start = graph.start();
        Console console = session.console();
        if (found.links().isEmpty()) {
            console.line(shown(start) + " " + verb + " no known dataset.");
            return;
        }
        console.line(shown(start) + " " + verb);
        boolean columns = start.column() != null;
        Table table =
                columns
                        ? new Table("COLUMN", "HOW", "MASKED", "BY", "RUN")
                        : new Table("DATASET", "MASKED", "BY", "RUN");
        Map<Place, List<Link>> outgoing = new LinkedHashMap<>();
        found.links()
                .forEach(it ->
                        outgoing.computeIfAbsent(it.near(), same -> new ArrayList<>()).add(it));
        rows(start, "", outgoing, new HashSet<>(), table, columns);
        table.print(console.out(), "  ");
        if (found.more()) {
            console.line("  and more; use '--depth N' to limit the depth");
        }
    }

    /** Expands a node only at its first occurrence, since several links may lead to it. */
    private void rows(
            Place near,
            String indent,
            Map<Place, List<Link>> outgoing,
            Set<Place> visited,
            Table table,
            boolean columns) {
        if (!visited.add(near)) {
            return;
        }
        for (Link link : outgoing.getOrDefault(near, List.of())) {
            String place = indent + shown(link.far());
            String masked = link.masked().isEmpty() ? "-" : String.join(", ", link.masked());
            String run = link.by().run().isEmpty() ? "not run yet" : link.by().run();
            String by =
                    link.by().pipeline()
                            + (link.alike() == 0 ? "" : ", and " + link.alike() + " similar runs");
            if (columns) {
                table.row(place, link.how(), link.masked().isEmpty() ? "-" : "yes", by, run);
            } else {
                table.row(place, masked, by, run);
            }
            rows(link.far(), indent + "  ", outgoing, visited, table, columns);
        }
    }

    private String shown(Place place) {
        DatasetName dataset = place.dataset();
        String name =
                PlainText.withAsterisks(
                        dataset.local()
                                ? session.folders().shown(Path.of(dataset.name()))
                                : dataset.uri());
        return place.column() == null ? name : name + " " + place.column();
    }
}
