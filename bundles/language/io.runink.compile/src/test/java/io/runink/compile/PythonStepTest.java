package io.runink.compile;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.dag.QueryLink;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PythonStepTest {

    private static final String CONTRACTS =
            """
            import io.runink.api.*;

            @Contract(id = "contact", version = "1.0.0")
            record Contact(@Pii @Mask(Masking.REDACT) String email, long visits) {}

            @Contract(id = "scored", version = "1.0.0")
            record Scored(@Pii @Mask(Masking.REDACT) String email, long score) {}

            @Contract(id = "phone", version = "1.0.0")
            record Phone(@Pii @Mask(Masking.REDACT) String phone) {}

            @Contract(id = "other", version = "1.0.0")
            record Other(String visits) {}
            """;

    private static final String MASK = "@step(\"mask\")\n";

    @TempDir Path folder;

    private static String python(String arguments) {
        return "@step(\"python\", \"steps/score.py:score\", " + arguments + ")\n";
    }

    private Workspace workspace(String steps) throws IOException {
        return new Workspace(folder)
                .cachingContracts()
                .with("C.java", CONTRACTS)
                .with("steps/score.py", "def score(row: dict): ...")
                .with(
                        "s.dsl",
                        "@contract(\"C.java\")\nScenario: S\n@source(\"csv://a.csv\", contract=\"Contact\")\n"
                                + steps
                                + "@sink(\"json://b.json\")\n");
    }

    private List<String> problems(String steps) throws IOException {
        return workspace(steps).problems("s.dsl");
    }

    private static Dag dag(Workspace workspace) {
        return workspace.compile("s.dsl").orThrow().dag();
    }

    @Test
    void aColumnDependsOnTheDeclaredColumnsUnlessItBypassesTheFunction() throws IOException {
        String steps = python("columns=[\"visits\"], contract=\"Scored\"") + MASK;
        assertThat(problems(steps)).isEmpty();
        Node.Step step = (Node.Step) dag(workspace(steps)).node("python");
        assertThat(QueryLink.of((Node.Work.Plug) step.work()).orElseThrow())
                .map(QueryLink::text)
                .containsExactly("email = 1.email", "score < 1.visits");
    }

    @Test
    void aPersonalColumnThatTheFunctionReceivesTaintsAllItsResults() throws IOException {
        assertThat(problems(python("contract=\"Scored\"") + MASK))
                .singleElement()
                .asString()
                .contains("column 'score' of 'python' is derived from data that must be masked");
    }

    @Test
    void aBypassingColumnStillRequiresItsMaskOnce() throws IOException {
        String step = python("columns=[\"visits\"], contract=\"Scored\"");
        assertThat(problems(step))
                .singleElement()
                .asString()
                .contains("column 'email'", "unmasked");
        assertThat(problems("@step(\"mask\", contract=\"Contact\")\n" + step)).isEmpty();
    }

    @Test
    void personalDataThatTheFunctionCreatesOrFetchesIsNotAssumedToBeMasked() throws IOException {
        assertThat(problems(MASK + python("columns=[\"visits\"], contract=\"Phone\"")))
                .singleElement()
                .asString()
                .contains("column 'phone'", "unmasked");
        Workspace workspace =
                workspace(
                        "@step(\"mask\", name=\"first\", contract=\"Contact\")\n"
                                + python(
                                        "columns=[\"email\"], hosts=[\"a.example.org:443\"], contract=\"Phone\""));
        assertThat(workspace.problems("s.dsl"))
                .singleElement()
                .asString()
                .contains("column 'phone'", "unmasked");
    }

    @Test
    void importedWorkspaceModulesAreCapturedTransitively() throws IOException {
        Workspace workspace =
                workspace(python("columns=[\"visits\"], contract=\"Scored\"") + MASK)
                        .with(
                                "steps/score.py",
                                """
                                import os, rates as r  # import unused
                                from lib.text import (
                                    clean,  # a module (of a package)
                                    other)
                                def score(row: dict):
                                    if row: import late
                                """)
                        .with("steps/rates.py", "import score")
                        .with("steps/late.py", "")
                        .with("steps/unused.py", "")
                        .with("lib/text/__init__.py", "")
                        .with("lib/text/clean.py", "from ..base import x")
                        .with("lib/text/other.py", "from . import last")
                        .with("lib/text/last.py", "")
                        .with("lib/base.py", "");
        assertThat(dag(workspace).sources().keySet())
                .filteredOn(it -> it.endsWith(".py"))
                .containsExactlyInAnyOrder(
                        "steps/score.py",
                        "steps/rates.py",
                        "steps/late.py",
                        "lib/base.py",
                        "lib/text/__init__.py",
                        "lib/text/clean.py",
                        "lib/text/other.py",
                        "lib/text/last.py");
    }

    @Test
    void mistakesAreReportedWithTheirPositions() throws IOException {
        String rest = ", columns=[\"visits\"], contract=\"Scored\")\n" + MASK;
        assertThat(problems("@step(\"python\", \"steps/score.py\"" + rest).getFirst())
                .startsWith("RNK-COMPILE-081 s.dsl:4:18")
                .contains("is not a file and a function");
        assertThat(problems("@step(\"python\", \"steps/none.py:f\"" + rest).getFirst())
                .contains("'steps/none.py' does not exist");
        assertThat(problems("@step(\"python\", \"steps/score.py:scor\"" + rest).getFirst())
                .contains("s.dsl:4:33", "'scor' is not defined");
        assertThat(problems(python("columns=[\"visit\"], contract=\"Scored\"")).getFirst())
                .contains("did you mean 'visits'?");
        assertThat(problems(python("whole=true, errors=1, contract=\"Scored\"")).getFirst())
                .contains("'errors' has no effect");
        assertThat(problems(python("columns=[\"email\"], contract=\"Other\"")).getFirst())
                .contains("column 'visits' bypasses the function with type 'int64'");
    }
}
