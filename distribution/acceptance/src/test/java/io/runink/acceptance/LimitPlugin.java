package io.runink.acceptance;

import java.io.IOException;
import java.nio.file.Path;

/** A step whose setting {@code rows} decides how many rows it passes. It rejects the others. */
final class LimitPlugin {

    private static final String MODULE =
            """
            module acme.limit {
                requires io.runink.spi;
                requires io.runink.arrow;
                provides io.runink.spi.step.StepFactory with acme.limit.Lines;
            }
            """;

    private static final String STEP =
            """
            package acme.limit;
            import io.runink.spi.step.*;
            import org.apache.arrow.vector.VectorSchemaRoot;
            public final class Lines implements StepFactory {
                public String name() { return "limit"; }
                public RowStep create(StepContext context) {
                    return new RowStep() {
                        int left = Integer.parseInt(context.configuration().get("rows"));
                        public void accept(int input, VectorSchemaRoot rows, StepOutput out)
                                throws java.io.IOException {
                            try (rows) {
                                boolean[] late = new boolean[rows.getRowCount()];
                                for (int i = 0; i < late.length; i++) {
                                    late[i] = left-- <= 0;
                                    if (late[i]) out.reject(input, rows, i, "limit.rows", "", "fewer rows");
                                }
                                out.emit(new KeptRows(context.allocator())
                                        .keep(rows.getSchema(), rows.getFieldVectors(), late));
                            }
                        }
                        public void end(int input, StepOutput out) {}
                        public void close() {}
                    };
                }
            }
            """;

    private LimitPlugin() {}

    /** Builds the plugin with a maximum for its setting, whose default is 1. */
    static String build(Path folder, int max) throws IOException {
        return TestPluginCompiler.plugin(
                        folder,
                        "limit",
                        max + ".0.0",
                        MODULE,
                        STEP,
                        "runink.step;name=limit;summary=Limits;shape=SAME;traits=PASSES_ROWS"
                                + ";configuration=\"rows=1:0:"
                                + max
                                + ":rows to pass\"")
                .toString();
    }

    /** Writes {@code limit.dsl}, which applies the step to four rows. */
    static void pipeline(Runi runi) throws IOException {
        runi.write("words.csv", "text\none\ntwo\nthree\nfour\n");
        runi.write(
                "Word.java",
                "@io.runink.api.Contract(id = \"word\", version = \"1.0.0\") record Word(String text) {}");
        runi.write(
                "limit.dsl",
                """
                @contract("Word.java")
                Scenario: Limit
                  @source("csv://words.csv", contract="Word")
                  @step("limit")
                  @sink("csv://out/words.csv")
                  @dlq("json://out/words-rejected.json")
                """);
    }
}
