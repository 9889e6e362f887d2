package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the limits on a slice's output and on its number of chained steps. */
final class SliceBoundsIT {

    private static final String CONTRACT =
            """
            import io.runink.api.*;

            class Items {
                @Contract(id = "item", version = "1.0.0", owner = "sales")
                record Item(@Required String id, long n) {}

                @Step("Talk")
                static Item talk(Item item) {
                    System.out.println("x".repeat(2000) + " of " + item.id());
                    return item;
                }
            }
            """;

    @TempDir Path temporary;

    private Runi runi;

    @BeforeEach
    void prepare() throws IOException {
        runi = SharedServer.in(Files.createDirectory(temporary.resolve("workspace")));
        Files.writeString(runi.folder().resolve("Items.java"), CONTRACT);
    }

    private Runi.Result run(int rows, String steps) throws IOException {
        StringBuilder items = new StringBuilder("id,n\n");
        for (int i = 0; i < rows; i++) {
            items.append(i).append(",0\n");
        }
        Files.writeString(runi.folder().resolve("items.csv"), items);
        Files.writeString(
                runi.folder().resolve("items.dsl"),
                "@contract(\"Items.java\")\nScenario: Items\n"
                        + "  @source(\"csv://items.csv\", contract=\"Item\")\n"
                        + steps
                        + "  @sink(\"csv://out.csv\")\n");
        return runi.run(
                "run",
                "--scenario",
                "items.dsl",
                "--isolation",
                FiveCommandsTest.level(),
                "--json");
    }

    @Test
    void aFunctionThatPrintsDoesNotFillTheDisk() throws IOException {
        String run =
                run(10_000, "  @step(\"Talk\", name=\"talk\")\n")
                        .exits(0)
                        .json()
                        .required("run")
                        .asText();
        String printed = runi.run("runs", "logs", run).exits(0).out();
        // Each later erasure and search for leaks on the shared server would read these 17 MB.
        for (Path file :
                LiveDirectory.entries(runi.home().resolve("logs/runs/" + run)).reversed()) {
            Files.delete(file);
        }

        assertThat(printed)
                .hasSizeLessThan(18_000_000)
                .contains("x of 0\n", " talk | ... ", " lines omitted ...", "x of 9999\n");
        assertThat(runi.home().resolve("logs/slices.log")).content().doesNotContain("xxxxxxxx");
    }

    @Test
    void aChainAsLongAsItMayBeHasStackEnough() throws IOException {
        StringBuilder steps = new StringBuilder();
        for (int i = 0; i < 400; i++) {
            steps.append("  @step(\"derive\", n=\"n + 1\", name=\"s" + i + "\")\n");
        }

        run(1, steps.toString()).exits(0);

        assertThat(runi.folder().resolve("out.csv")).hasContent("id,n\n0,400");
    }
}
