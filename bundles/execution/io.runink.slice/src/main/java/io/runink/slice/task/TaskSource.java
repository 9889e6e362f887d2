package io.runink.slice.task;

import io.runink.api.contract.Contract;
import io.runink.api.dag.TaskNode;
import io.runink.api.error.RuninkException;
import io.runink.api.slice.SliceMessage.TaskCall;
import io.runink.api.slice.SliceMessage.TaskStep;
import io.runink.api.task.TaskRows;
import io.runink.api.task.TaskState.Phase;
import io.runink.slice.error.Failures;
import io.runink.slice.plugin.SlicePlugins.Provided;
import io.runink.slice.source.SourceOpener;
import io.runink.spi.connector.Connector;
import io.runink.spi.connector.RowBatch;
import io.runink.spi.connector.SourceColumns;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SourceReader;
import io.runink.spi.task.Task;
import io.runink.spi.task.Task.Safety;
import io.runink.spi.task.TaskConnector;
import io.runink.spi.task.TaskContext;
import io.runink.spi.task.TaskResult;
import io.runink.spi.task.TaskResult.Done;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/** Presents a task as a source, whose rows are the result of this or an earlier attempt. */
public record TaskSource(
        TaskNode node, Connector connector, SourceContext context, TaskChannel channel)
        implements Connector {

    private static final int BATCH_ROWS = 1024;

    @Override
    public String scheme() {
        return connector.scheme();
    }

    /** Returns an opener that reads this source instead of its connector's dataset. */
    public SourceOpener replacing(SourceOpener it) {
        return new SourceOpener(
                it.node(),
                it.contract(),
                new Provided<>(this, it.connector().plugin()),
                it.settings(),
                it.secrets(),
                it.network(),
                it.columns(),
                "",
                it.format(),
                it.needed());
    }

    @Override
    public SourceReader source(SourceContext withoutInput) {
        try {
            TaskCall call = channel.await();
            TaskRows stored = call.stored();
            if (stored != null && context.input() instanceof SourceContext.Shell shell) {
                // The shell exits at the end of its input, without starting the program.
                shell.commands().close();
            }
            Done done = stored == null ? execute(call) : restored(stored, context.contract());
            return reader(
                    done,
                    done.rows().isEmpty() ? new int[0] : context.columns().header(done.columns()));
        } catch (IOException e) {
            throw Failures.remoteInput(context.uri(), e);
        }
    }

    private Done execute(TaskCall call) throws IOException {
        if (!(connector instanceof TaskConnector provider)) {
            throw Failures.connector(context.uri(), "has no tasks", "task '" + node.name() + "'");
        }
        TaskResult result;
        try (Task task =
                provider.task(
                        new TaskContext(
                                node.name(),
                                node.option(TaskNode.TARGET).orElse(""),
                                call.key(),
                                call.memo(),
                                context,
                                line -> channel.print(node.node(), line),
                                channel.reporter(call)))) {
            Safety safety = task.safety();
            boolean repeatable = safety == Safety.REPEATABLE || node.idempotent();
            if (safety != Safety.NO_EFFECT) {
                channel.send(
                        new TaskStep(
                                repeatable ? Phase.BEGUN_REPEATABLE : Phase.BEGUN,
                                call.memo(),
                                null,
                                null));
                TaskCall _ = channel.await();
            }
            // A poll continues the effect that an earlier call began.
            boolean effect = safety != Safety.NO_EFFECT || !call.memo().isEmpty();
            result =
                    channel.run(
                            task,
                            it ->
                                    switch (it) {
                                        case Done done ->
                                                new TaskStep(
                                                        effect ? Phase.DONE : Phase.READY,
                                                        "",
                                                        null,
                                                        retained(done, context.contract()));
                                        case TaskResult.Wait wait -> waiting(wait);
                                        case TaskResult.Failed failed when failed.changed() ->
                                                new TaskStep(
                                                        repeatable ? Phase.READY : Phase.FAILED,
                                                        "",
                                                        null,
                                                        null);
                                        case TaskResult.Failed _ ->
                                                new TaskStep(Phase.READY, call.memo(), null, null);
                                    });
        }
        // After a Wait, the agent aborts the slice instead of responding.
        TaskCall _ = channel.await();
        return switch (result) {
            case Done done -> done;
            case TaskResult.Failed failed -> throw new RuninkException(failed.problem());
            case TaskResult.Wait _ -> throw new CancellationException();
        };
    }

    private static TaskStep waiting(TaskResult.Wait wait) {
        return new TaskStep(Phase.READY, wait.state(), wait.until(), null, wait.found());
    }

    /** Returns the rows that the Barn may store; null if they are too large. */
    private static @Nullable TaskRows retained(Done done, Contract contract) {
        int[] columns = SourceColumns.of(contract).header(done.columns());
        List<SortedMap<String, String>> rows = new ArrayList<>();
        for (List<@Nullable String> values : done.rows()) {
            if (rows.size() == TaskRows.BYTES_MAX) {
                return null;
            }
            rows.add(new TreeMap<>());
            for (int i = 0; i < Math.min(columns.length, values.size()); i++) {
                String value = values.get(i);
                if (columns[i] != SourceColumns.NONE && value != null) {
                    rows.getLast().put(contract.fields().get(columns[i]).name(), value);
                }
            }
        }
        TaskRows allowed = new TaskRows(rows, true).withoutPersonal(contract);
        return allowed.fits() ? allowed : null;
    }

    private static Done restored(TaskRows stored, Contract contract) {
        List<List<@Nullable String>> rows = new ArrayList<>();
        for (SortedMap<String, String> row : stored.rows()) {
            List<@Nullable String> values = new ArrayList<>();
            contract.fields().forEach(it -> values.add(row.get(it.name())));
            rows.add(values);
        }
        return new Done(
                contract.fields().stream()
                        .map(it -> Objects.requireNonNullElse(it.sourceName(), it.name()))
                        .toList(),
                rows);
    }

    private static SourceReader reader(Done done, int[] columns) {
        return new SourceReader() {
            private int next;

            @Override
            public int batchRows() {
                return BATCH_ROWS;
            }

            @Override
            public boolean read(RowBatch batch) {
                while (next < done.rows().size() && !batch.full()) {
                    List<@Nullable String> values = done.rows().get(next++);
                    batch.begin(next);
                    for (int i = 0; i < columns.length; i++) {
                        String value = values.get(i);
                        if (columns[i] != SourceColumns.NONE && value != null) {
                            byte[] utf8 = value.getBytes(StandardCharsets.UTF_8);
                            batch.set(columns[i], utf8, 0, utf8.length);
                        }
                    }
                    batch.end();
                }
                return next < done.rows().size();
            }

            @Override
            public long bytesRead() {
                return 0;
            }

            @Override
            public void close() {}
        };
    }
}
