package io.runink.compile;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.command.ServiceLookup;
import io.runink.api.dag.DagCompiler;
import io.runink.api.error.Outcome;
import io.runink.authoring.HerdReaderComponent;
import io.runink.authoring.Readers;
import io.runink.trigger.TriggersComponent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CompilationCacheTest {

    private static final String SCENARIO =
            """
            @contract("Row.java")
            Scenario: Copy
              @source("csv://in.csv", contract="Row")
              @step("command", run=["sh", "scripts/copy.sh"], wire="jsonl", contract="Row")
              @sink("csv://out.csv")
            """;
    private static final String CONTRACT =
            """
            @io.runink.api.Contract(id = "row", version = "1.0.0")
            record Row(String id) {}
            """;

    @TempDir Path folder;

    @Test
    void aResultIsReusedUntilAFileThatItWasCompiledFromChanges() throws IOException {
        Workspace workspace =
                new Workspace(folder)
                        .with("a.dsl", SCENARIO)
                        .with("Row.java", CONTRACT)
                        .with("scripts/copy.sh", "cat");
        InstalledPlugins plugins = new InstalledPlugins();
        DagCompiler compiler =
                new DagCompilerComponent(
                        Readers.scenarios(),
                        Readers.contracts(List.of(Workspace.api()), plugins),
                        plugins,
                        new TriggersComponent(),
                        new HerdReaderComponent(),
                        new ServiceLookup() {
                            @Override
                            public <T> Optional<T> await(Class<T> type, Duration timeout) {
                                return Optional.empty();
                            }
                        });
        DagCompiler.Request request = new DagCompiler.Request("a.dsl", "", List.of(), "", folder);
        for (Map.Entry<String, String> edit :
                List.of(
                        Map.entry("scripts/copy.sh", "tac"),
                        Map.entry("Row.java", CONTRACT.replace("1.0.0", "1.0.1")),
                        Map.entry("a.dsl", SCENARIO.replace("out", "new")),
                        Map.entry("herd/one.herd", "id = \"one\"\n"))) {
            DagCompiler.Compiled before = compiler.compile(request).orThrow();
            assertThat(compiler.compile(request).orThrow()).isSameAs(before);

            workspace.with(edit.getKey(), edit.getValue());

            assertThat(compiler.compile(request).orThrow()).as(edit.getKey()).isNotSameAs(before);
        }
        Files.delete(folder.resolve("scripts/copy.sh"));
        assertThat(compiler.compile(request)).isInstanceOf(Outcome.Refused.class);
    }
}
