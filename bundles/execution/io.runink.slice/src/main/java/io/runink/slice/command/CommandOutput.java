package io.runink.slice.command;

import io.runink.api.contract.Contract;
import io.runink.api.error.RuninkException;
import io.runink.slice.error.Failures;
import io.runink.slice.error.SliceError;
import io.runink.slice.pipeline.Inlet;
import io.runink.slice.routing.NodeOutput;
import java.io.EOFException;
import java.io.IOException;
import java.util.Set;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.jspecify.annotations.Nullable;

/**
 * Reads the rows that a step's external command writes, as text columns of the step's output
 * contract, and forwards them. Fails if the output ends before all input was written to the command
 * or, with Arrow, before the end-of-stream marker. JSON lines have no such marker, so truncation
 * shows only in the exit status, which the agent checks.
 */
public final class CommandOutput implements Inlet {

    private final String node;
    private final Rows rows;
    private final CommandInput input;
    private final NodeOutput output;

    /** Parses the output of a command, in one of its wire formats. */
    public interface Rows {

        /**
         * Returns the next batch, or null at the end.
         *
         * @throws IOException if the stream ends without its end-of-stream marker
         */
        @Nullable VectorSchemaRoot next() throws IOException;
    }

    public CommandOutput(String node, Rows rows, CommandInput input, NodeOutput output) {
        this.node = node;
        this.rows = rows;
        this.input = input;
        this.output = output;
    }

    /**
     * Returns an empty set, so that this inlet runs concurrently with those feeding the command.
     */
    @Override
    public Set<Integer> sources() {
        return Set.of();
    }

    @Override
    public void run() throws IOException {
        VectorSchemaRoot batch = next();
        while (batch != null) {
            output.counters().enter();
            try {
                output.emit(batch);
            } finally {
                output.counters().leave();
            }
            batch = next();
        }
        if (!input.fed()) {
            throw Failures.command(
                    node, "exited before it had read all of its input", new EOFException());
        }
        output.end();
    }

    private @Nullable VectorSchemaRoot next() {
        try {
            return rows.next();
        } catch (IOException e) {
            throw Failures.command(node, "exited before its output was complete", e);
        }
    }

    /** Creates the error for output that does not match the step's contract. */
    static RuninkException unfit(String node, String found, String expected) {
        return SliceError.COMMAND_UNFIT.exception(
                "the command of step '" + node + "' wrote " + found + ", expected " + expected,
                "correct the program, or the step's contract");
    }

    /** Describes the expected output, for error messages. */
    static String expected(Contract contract) {
        return "rows of contract '" + contract.name() + "'";
    }
}
