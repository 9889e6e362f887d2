package io.runink.slice.assembly;

import io.runink.api.dag.Node;
import io.runink.api.engine.Engine;
import io.runink.api.engine.StagingBucket;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.run.RunReport.Changes;
import io.runink.api.slice.SinkTask;
import io.runink.api.slice.SliceMessage.Committed;
import io.runink.slice.error.Failures;
import io.runink.slice.plugin.SlicePlugins.Provided;
import io.runink.slice.sink.GroupedSinks;
import io.runink.slice.sink.PreparedSink;
import io.runink.slice.staging.RunFiles;
import io.runink.spi.connector.Connector;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Commits or aborts what the sinks of an earlier slice prepared in external systems. */
public final class SinkTasks {

    private SinkTasks() {}

    /**
     * Runs all tasks of a claim and throws the problems of those that fail. One sink's commit may
     * depend on another's, so failed tasks are retried as long as others succeed.
     */
    public static Committed run(SliceContext context) {
        List<Problem> warnings = new ArrayList<>();
        Map<String, Changes> changes = new TreeMap<>();
        List<Runnable> tasks = new ArrayList<>();
        Engine engine = context.claim().slice().engine();
        if (engine != null
                && context.claim().tasks().stream().anyMatch(it -> it.prepared() == null)
                && StagingBucket.usedBy(engine)) {
            tasks.add(() -> clearBucket(context, engine));
        }
        context.claim().tasks().stream()
                // The agent cannot tell an engine's sources from its sinks.
                .filter(it ->
                        it.prepared() != null
                                || !(context.dag().node(it.node()) instanceof Node.Source))
                .collect(
                        Collectors.groupingBy(
                                it -> SliceContext.scheme(it.uri()),
                                LinkedHashMap::new,
                                Collectors.toList()))
                .forEach(
                        (scheme, its) -> tasks.addAll(of(context, scheme, its, changes, warnings)));
        while (!tasks.isEmpty()) {
            List<Runnable> failed = new ArrayList<>();
            List<Problem> problems = new ArrayList<>();
            for (Runnable task : tasks) {
                try {
                    task.run();
                } catch (RuninkException e) {
                    failed.add(task);
                    problems.addAll(e.problems());
                }
            }
            if (failed.size() == tasks.size()) {
                throw new RuninkException(problems);
            }
            tasks.retainAll(failed);
        }
        return new Committed(changes, warnings);
    }

    private static void clearBucket(SliceContext context, Engine engine) {
        try (RunFiles files =
                new RunFiles(engine, new byte[0], context.plugins(), context.secrets())) {
            files.staging().clear(RunFiles.directory(engine, context.claim()));
        } catch (IOException e) {
            throw Failures.remoteOutput(StagingBucket.location(engine), e);
        }
    }

    /** Returns the operations for the tasks of one connector. */
    private static List<Runnable> of(
            SliceContext context,
            String scheme,
            List<SinkTask> tasks,
            Map<String, Changes> changes,
            List<Problem> warnings) {
        Provided<Connector> connector = context.plugins().connector(scheme);
        long token = context.claim().token();
        int commits = (int) tasks.stream().filter(it -> it.prepared() != null).count();
        Optional<GroupedSinks> group = GroupedSinks.of(connector.service(), commits);
        List<Runnable> operations = new ArrayList<>();
        for (SinkTask task : tasks) {
            String node = task.node();
            PreparedSink sink =
                    new PreparedSink(
                            connector.service(),
                            context.sink(
                                    connector, node, task.uri(), context.grants().staging(node)));
            String prepared = task.prepared();
            if (prepared == null) {
                operations.add(() -> {
                    Optional.ofNullable(task.revoked()).ifPresent(sink::revoke);
                    sink.abort();
                });
            } else if (group.isPresent()) {
                group.get().add(node, sink.context(), prepared);
            } else {
                operations.add(() ->
                        sink.commit(prepared, token, warnings)
                                .ifPresent(it -> changes.put(node, it)));
            }
        }
        group.ifPresent(it -> operations.add(() -> changes.putAll(it.commit(token))));
        return operations;
    }
}
