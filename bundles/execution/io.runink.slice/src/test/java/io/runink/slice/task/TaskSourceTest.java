package io.runink.slice.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.dag.Node;
import io.runink.api.dag.TaskNode;
import io.runink.api.error.TaskError;
import io.runink.api.slice.SliceMessage;
import io.runink.api.slice.SliceMessage.TaskCall;
import io.runink.api.slice.SliceMessage.TaskStep;
import io.runink.api.task.TaskRows;
import io.runink.json.Json;
import io.runink.slice.host.ControlLink;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.task.Task;
import io.runink.spi.task.Task.Safety;
import io.runink.spi.task.TaskConnector;
import io.runink.spi.task.TaskContext;
import io.runink.spi.task.TaskResult;
import io.runink.spi.task.TaskResult.Done;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Checks the order of a task's calls and of the steps that its slice reports. */
final class TaskSourceTest implements ControlLink, TaskConnector {

    private static final Done DONE =
            new Done(List.of("ID", "email"), List.of(List.of("7", "a@example.org")));

    private final List<String> events = new ArrayList<>();
    private final TaskChannel channel = new TaskChannel(this);
    private Safety safety = Safety.ONCE;
    private TaskResult result = DONE;

    @Override
    public void send(byte[] message) {
        TaskStep step = (TaskStep) Json.read(message, SliceMessage.class);
        events.add(
                (step.phase() + " " + step.memo() + (step.rows() == null ? "" : step.rows().rows()))
                        .strip());
        channel.accept(new TaskCall("", "", null));
    }

    @Override
    public Optional<Mail> receive() {
        return Optional.empty();
    }

    @Override
    public String scheme() {
        return "jobs";
    }

    @Override
    public Task task(TaskContext context) {
        return new Task() {
            @Override
            public Safety safety() {
                return safety;
            }

            @Override
            public TaskResult run() {
                events.add("run " + context.key());
                return result;
            }
        };
    }

    private void call(TaskCall call, boolean idempotent) throws IOException {
        DataType text = DataType.of(DataType.Kind.STRING);
        List<Field> fields =
                List.of(
                        new Field("id", "id", text, false, null, null),
                        new Field("email", "email", text, true, null, null));
        Contract contract =
                new Contract("C", "c", "1.0.0", "", "", fields, List.of(), null, null, null);
        Node.Source node =
                new Node.Source(
                        "task",
                        "jobs://h:1/",
                        "C",
                        true,
                        new TreeMap<>(
                                Map.of(
                                        TaskNode.NAME,
                                        List.of("job"),
                                        TaskNode.IDEMPOTENT,
                                        List.of("" + idempotent))));
        SourceContext context =
                new SourceContext(node.uri(), InputStream.nullInputStream(), contract, Map.of());
        channel.accept(call);
        new TaskSource(new TaskNode(node), this, context, channel).source(context).close();
    }

    @Test
    void theBeginningIsRecordedBeforeTheEffectAndTheResultLosesItsPersonalColumns()
            throws IOException {
        call(new TaskCall("k", "", null), false);

        assertThat(events).containsExactly("BEGUN", "run k", "DONE [{id=7}]");
    }

    @Test
    void aStoredResultReplacesTheCall() throws IOException {
        call(
                new TaskCall(
                        "k", "", new TaskRows(List.of(new TreeMap<>(Map.of("id", "7"))), true)),
                false);

        assertThat(events).isEmpty();
    }

    @Test
    void aPollFinishesAnEarlierEffectButAQueryCanRunAgain() throws IOException {
        safety = Safety.NO_EFFECT;
        call(new TaskCall("k", "job-7", null), false);
        call(new TaskCall("k", "", null), false);

        assertThat(events).containsExactly("run k", "DONE [{id=7}]", "run k", "READY [{id=7}]");
    }

    @Test
    void onlyAnIdempotentTaskIsReadyAgainAfterAPartialEffect() {
        result = new TaskResult.Failed(TaskError.REJECTED.problem("it failed", "fix it"), true);

        for (boolean idempotent : List.of(false, true)) {
            assertThatThrownBy(() -> call(new TaskCall("k", "", null), idempotent))
                    .hasMessageContaining("it failed");
        }
        assertThat(events)
                .containsExactly("BEGUN", "run k", "FAILED", "BEGUN_REPEATABLE", "run k", "READY");
    }
}
