package io.runink.step.sql;

import io.runink.api.contract.Contract;
import io.runink.api.error.RuninkException;
import io.runink.api.parameter.BoundValue;
import io.runink.api.plugin.StepShape;
import io.runink.duckdb.PreparedQuery;
import io.runink.duckdb.Query;
import io.runink.duckdb.TableNames;
import io.runink.spi.step.RowStep;
import io.runink.spi.step.StepArguments;
import io.runink.spi.step.StepContext;
import io.runink.spi.step.StepFactory;
import io.runink.spi.step.StepPlugin;
import java.util.List;

/** The factory of the {@code sql} step, which emits the result of a SELECT over its inputs. */
@StepPlugin(
        name = "sql",
        summary =
                "Runs one DuckDB SELECT over all input rows and emits the result. It spills"
                        + " to disk, and cannot access files or the network.",
        shape = StepShape.DECLARED,
        inputsMin = 1,
        inputsMax = 0,
        parameters = {
            "query=text:optional:one SELECT; required unless file is given",
            "file=text:optional:a workspace file that contains the SELECT",
            "tables=texts:optional:table names for the inputs, in addition to input1, input2"
        },
        positional = "query",
        spills = true,
        memoryMib = SqlSteps.SLICE_MIB)
public final class SqlSteps implements StepFactory {

    /** The default memory of the slice, of which the query gets about 300 MiB. */
    static final int SLICE_MIB = 768;

    @Override
    public String name() {
        return "sql";
    }

    @Override
    public RowStep create(StepContext context) {
        try {
            return open(context);
        } catch (RuninkException e) {
            throw QueryErrors.in(context, e);
        }
    }

    private static RowStep open(StepContext context) {
        StepArguments arguments = StepArguments.of(context);
        Query query =
                Query.open(
                        arguments.text("query"),
                        BoundValue.in(context.parameters()),
                        TableNames.of(arguments.texts("tables"), context.inputs().size()),
                        context.inputs().stream().map(Contract::fields).toList(),
                        context.memoryBytes(),
                        context.threads(),
                        context.spill());
        boolean done = false;
        try {
            check(query, context.output());
            done = true;
            return query.rowWise() ? new RowWiseStep(query, context) : new SqlStep(query, context);
        } finally {
            if (!done) {
                query.close();
            }
        }
    }

    /** Validates the query before any rows arrive. */
    private static void check(Query query, Contract output) {
        try (PreparedQuery selection = query.select()) {
            List<String> misfits = selection.misfits(output.fields());
            if (!misfits.isEmpty()) {
                throw new IllegalArgumentException(
                        "parameter 'query': " + String.join("; ", misfits));
            }
        }
    }
}
