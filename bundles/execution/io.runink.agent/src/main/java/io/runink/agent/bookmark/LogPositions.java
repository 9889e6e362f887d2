package io.runink.agent.bookmark;

import io.runink.agent.error.AgentError;
import io.runink.agent.report.SinkCoverage;
import io.runink.api.barn.BarnImage;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.error.Problem;
import io.runink.api.plan.Assignment;
import io.runink.api.run.RunRecord;
import io.runink.api.table.SinkColumns;
import io.runink.spi.change.LogBookmark;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Decides which sources of a run read a change log, as which consumer and from where (ADR 63). */
final class LogPositions {

    private final Map<String, LogBookmark> bySource = new TreeMap<>();
    private final List<Problem> problems = new ArrayList<>();

    /** Returns the positions of the sources that read a log. */
    Map<String, LogBookmark> bySource() {
        return bySource;
    }

    List<Problem> problems() {
        return problems;
    }

    /**
     * Adds the sources of one group.
     *
     * @param fresh the name of a new consumer for it
     * @param reserved those names for all groups of the run
     */
    void add(Map<String, ResumePoint> group, String fresh, Collection<String> reserved) {
        // The stored name outlasts a renamed scenario or group. Two groups never share a name.
        String consumer =
                group.values().stream()
                        .flatMap(it -> LogBookmark.parse(it.previous()).stream())
                        .map(LogBookmark::consumer)
                        .filter(it -> it.equals(fresh) || !reserved.contains(it))
                        .filter(it ->
                                bySource.values().stream()
                                        .noneMatch(other -> other.consumer().equals(it)))
                        .findFirst()
                        .orElse(fresh);
        group.forEach((source, point) -> {
            LogBookmark from =
                    LogBookmark.parse(point.from()).orElse(LogBookmark.initial(consumer));
            if (!from.consumer().equals(consumer)) {
                refuse(
                        "source '" + source + "' has the bookmark of another group or deployment",
                        "restore its group, or copy all rows with 'runi run --again'");
            }
            requireUnshared(source, point, consumer);
            bySource.put(source, from);
        });
    }

    /** A consumer has one position, so a second reader would discard the log of the first. */
    private void requireUnshared(String source, ResumePoint point, String consumer) {
        point.bypassed().stream()
                .filter(it ->
                        LogBookmark.parse(it.position())
                                .filter(other -> other.consumer().equals(consumer))
                                .isPresent())
                .findFirst()
                .ifPresent(it ->
                        refuse(
                                "source '%s' has so far read its log for another sink, '%s'"
                                        .formatted(source, String.join("', '", it.owner().sinks())),
                                "rename the scenario to keep both copies; if that one is no longer"
                                        + " needed, use 'runi run --again'"));
    }

    /**
     * Reading from a bookmark lets the database discard the log before it. A committing run has
     * already moved the bookmark, but may yet be discarded.
     */
    void requireSettled(BarnImage image, RunRecord run, Collection<ResumePoint> group) {
        image.progress()
                .forEach((id, entries) -> {
                    RunRecord other = image.runs().get(id);
                    if (other != null
                            && !id.equals(run.run())
                            && other.herd().equals(run.herd())
                            && other.scenario().equals(run.scenario())
                            && group.stream().anyMatch(it -> entries.containsKey(it.name()))) {
                        refuse(
                                "run '" + id + "' has read earlier changes, and has not completed",
                                "wait for that run, or publish or discard it if it is held");
                    }
                });
    }

    /** A filtered change deletes its key, which would remove the rows of other runs. */
    void requireOwnTables(Assignment run, Dag compiled) {
        if (!run.partition().isEmpty()) {
            refuse(
                    "a change log cannot be read by partition",
                    "run the scenario without a partition");
            return;
        }
        SinkColumns columns = new SinkColumns(compiled);
        for (Node.Sink sink : compiled.nodes(Node.Sink.class).toList()) {
            columns.changeSource(sink.name())
                    .flatMap(_ -> SinkCoverage.shared(run, compiled, sink))
                    .ifPresent(it ->
                            refuse(
                                    "sink '"
                                            + sink.name()
                                            + "' cannot apply deletions, because "
                                            + it,
                                    "give each value its own table, or remove the parameter"));
        }
    }

    private void refuse(String problem, String remedy) {
        problems.add(AgentError.CHANGE_LOG.problem(problem, remedy));
    }
}
