package io.runink.slice;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.dag.Node;
import java.io.DataOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what the slice guarantees whatever the process of a {@code python} step does. */
final class PythonStepTest {

    @TempDir Path folder;
    private final AtomicReference<String> received = new AtomicReference<>("");

    /** Returns a pipeline whose program reads everything, then writes letters and numbers. */
    private TestPipeline responding(Object... response) throws Exception {
        TestAgent.Program program =
                (in, out) -> {
                    received.set(new String(in.readAllBytes(), StandardCharsets.ISO_8859_1));
                    DataOutputStream frames = new DataOutputStream(out);
                    for (Object part : response) {
                        if (part instanceof Integer number) {
                            frames.writeInt(number);
                        } else {
                            frames.writeBytes(part.toString());
                        }
                    }
                };
        var parameters =
                new TreeMap<>(Map.of("function", List.of("a.py:f"), "columns", List.of("city")));
        var fields =
                List.of(
                        Fixture.field("email", "string", false, null, null),
                        Fixture.field("city", "string", false, null, null));
        return new TestPipeline(Files.createTempDirectory(folder, "w"))
                .contract(Fixture.contract("Person", fields, List.of()))
                .with(agent -> agent.withProgram("py", program))
                .source("in", "Person", true, "{\"email\":\"ann@example.org\",\"city\":\"Oslo\"}")
                .step("py", new Node.Work.Plug("python", parameters), "Person", "Person", true)
                .sink("out", "Person")
                .edge("in", "py", "Person")
                .edge("py", "out", "Person");
    }

    @Test
    void undeclaredColumnsAndOriginsDoNotReachTheProcess() throws Exception {
        TestPipeline run = responding("B", 1, 0, 5, "Error", "E").run();
        assertThat(received.get()).contains("Oslo").doesNotContain("ann@", "$line");
        assertThat(run.lines("dlq")).singleElement().asString().contains("ann@", "\"line\":1,");
        assertThat(run.faults()).isEmpty();
    }

    @Test
    void aProcessCannotLoseOrInventRows() throws Exception {
        assertThat(responding("E").failure("py").text()).contains("too few rows");
        assertThat(responding("B", 0, "E").failure("py").text()).contains("too few rows");
        assertThat(responding("B", 1, 1).failure("py").text()).contains("an unknown row");
        assertThat(responding("B", 2, 0, 0, 0).failure("py").text()).contains("an unknown row");
        assertThat(responding("B", 1, 0, 0, "B").failure("py").text())
                .contains("without a request");
    }

    @Test
    void aReportedProblemEndsTheRun() throws Exception {
        assertThat(responding("F", 3, "a\nb", 1, "c").failure("py").text())
                .startsWith("RNK-SLICE-041")
                .contains("function 'a.py:f' of step 'py' failed: a b; c");
    }
}
