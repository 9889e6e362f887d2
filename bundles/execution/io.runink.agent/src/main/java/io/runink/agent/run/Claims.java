package io.runink.agent.run;

import io.runink.agent.bookmark.AppendLayout;
import io.runink.agent.grant.Grants;
import io.runink.agent.slice.SliceRequest;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.DatasetFiles;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.error.Problem;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.SlicePlan;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.run.RunRecord;
import io.runink.api.slice.Claim;
import io.runink.api.slice.SinkTask;
import io.runink.api.table.Tables;
import io.runink.spi.change.ChangeConnector;
import io.runink.support.run.ContinuousRuns;
import io.runink.support.run.RunAttributes;
import io.runink.support.run.RunSettings;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Builds the messages that assign work to slices. */
final class Claims {

    /** An idle run must end, so that its source can discard the log of other tables. */
    private static final long WAIT_MILLIS_MAX = 60_000;

    private Claims() {}

    /** Selects the settings of a slice once, so that its reuse key and its claim agree. */
    static SliceRequest request(
            SlicePlan plan, Grants grants, RunServices services, @Nullable RunRecord run) {
        RunSettings locked =
                run == null ? RunSettings.NONE : RunAttributes.of(run.origin()).settings();
        Map<String, Map<String, String>> settings = new HashMap<>();
        for (String name : plan.plugins()) {
            Map<String, String> values = locked.on(services.barn().node(), name);
            // Earlier versions queued runs without their settings.
            settings.put(name, values.isEmpty() ? services.plugins().configuration(name) : values);
        }
        return new SliceRequest(plan, grants.secretDigest(plan), settings);
    }

    /**
     * The work that a claim assigns.
     *
     * @param bookmarks the bookmark of each source
     * @param tasks the sink tasks to execute instead of processing rows
     * @param complete the sinks that receive their complete dataset
     * @param reusable whether it waits for another claim afterward
     */
    record Work(
            Map<String, String> bookmarks,
            List<SinkTask> tasks,
            Set<String> complete,
            boolean reusable) {}

    /** Builds the claim of a slice. */
    static Claim of(
            Assignment assignment,
            DagArchive archive,
            SliceRequest request,
            Grants grants,
            RunServices services,
            Work work,
            Consumer<Problem> warnings) {
        SlicePlan plan = request.plan();
        return new Claim(
                assignment.run(),
                assignment.plan().herd(),
                assignment.stagingToken(),
                services.barn().id(),
                plan,
                Tables.withKeyEdges(
                        AppendLayout.apply(
                                        archive.dag(),
                                        assignment,
                                        plan.nodes(),
                                        services.barn().image(),
                                        warnings)
                                .with(
                                        ConnectorDescriptor.AGAIN,
                                        RunAttributes.of(assignment).rereads())
                                .with(DatasetFiles.COLUMNS_BELOW, bases(assignment, archive.dag()))
                                .with(DatasetFiles.COLUMNS_CHOSEN, chosen(archive.dag()))
                                .with(ChangeConnector.WAIT, waits(assignment, archive.dag())),
                        assignment.plan().crossings()),
                grants.of(plan).stream().map(Grants.Grant::endpoint).toList(),
                request.settings(),
                work.bookmarks(),
                work.tasks(),
                work.complete(),
                assignment.stagingName(),
                work.reusable());
    }

    /**
     * Returns the directory below which each local source takes columns from directory names. It is
     * the part of the workspace's path, or of the source's option, that the source's path shares.
     */
    static Map<String, String> bases(Assignment assignment, Dag dag) {
        Map<String, String> bases = new HashMap<>();
        for (Node.Source source : dag.nodes(Node.Source.class).toList()) {
            String given =
                    source.options().getOrDefault(DatasetFiles.COLUMNS_BELOW, List.of()).stream()
                            .findFirst()
                            .orElse("");
            Optional<DatasetUri> uri =
                    DatasetUri.file(assignment.uris().getOrDefault(source.name(), ""));
            if (uri.isPresent() && !given.equals(DatasetFiles.NO_COLUMNS)) {
                Path base = Path.of(assignment.workspace()).resolve(given).normalize();
                while (base != null && !uri.get().path().startsWith(base)) {
                    base = base.getParent();
                }
                bases.put(source.name(), base == null ? "/" : base.toString());
            }
        }
        return bases;
    }

    private static Map<String, String> chosen(Dag dag) {
        return dag.nodes(Node.Source.class)
                .filter(it -> it.options().containsKey(DatasetFiles.COLUMNS_BELOW))
                .filter(it -> !it.options().containsKey(DatasetFiles.COLUMNS_CHOSEN))
                .collect(Collectors.toMap(Node::name, _ -> "true"));
    }

    /** Returns how long each source of a continuous run may wait for its first row. */
    static Map<String, String> waits(Assignment assignment, Dag dag) {
        if (!ContinuousRuns.is(assignment)) {
            return Map.of();
        }
        List<Node.Source> sources = dag.nodes(Node.Source.class).toList();
        List<String> group = sources.getFirst().options().get(ConnectorDescriptor.GROUP);
        // An idle source would delay the rows of an independent one.
        boolean oneStream =
                sources.size() == 1
                        || (group != null
                                && sources.stream()
                                        .allMatch(it ->
                                                group.equals(
                                                        it.options()
                                                                .get(ConnectorDescriptor.GROUP))));
        long timeout = dag.policy().timeoutMillis();
        long millis = timeout == 0 ? WAIT_MILLIS_MAX : Math.min(WAIT_MILLIS_MAX, timeout / 2);
        String wait = Long.toString(oneStream ? millis : 0);
        return sources.stream().collect(Collectors.toMap(Node::name, _ -> wait));
    }
}
