package io.runink.step.sql;

import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.spi.step.StepContext;
import java.util.List;

/** Adds the step and its SQL file to DuckDB's errors, because a scenario can have many queries. */
final class QueryErrors {

    private QueryErrors() {}

    /** Returns the error with the step in its message; other errors are returned unchanged. */
    static RuninkException in(StepContext context, RuninkException error) {
        Problem problem = error.problems().getFirst();
        if (!problem.code().startsWith("RNK-DUCKDB-")) {
            return error;
        }
        List<String> file = context.parameters().getOrDefault("file", List.of());
        String step =
                "step '" + context.node() + (file.isEmpty() ? "'" : "' (" + file.getFirst() + ")");
        return new RuninkException(
                new Problem(
                        problem.code(),
                        problem.type(),
                        problem.exit(),
                        problem.place(),
                        step + ": " + problem.message(),
                        problem.remedy()),
                error);
    }
}
