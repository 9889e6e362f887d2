package io.runink.step.gather.join;

import io.runink.spi.step.StepContext;
import io.runink.spi.step.StepOutput;
import io.runink.spill.RowCodec;
import io.runink.step.gather.rows.OutputBatches;
import java.io.IOException;

/** Assembles a join's output from encoded rows of one or both inputs. */
final class JoinOutput implements AutoCloseable {

    private final RowCodec firstCodec;
    private final RowCodec secondCodec;
    private final JoinColumns columns;
    private final OutputBatches yield;

    JoinOutput(StepContext context, JoinColumns columns) {
        this.columns = columns;
        firstCodec = new RowCodec(columns.first().schema().getFields(), columns.first().emitted());
        secondCodec =
                new RowCodec(columns.second().schema().getFields(), columns.second().emitted());
        yield = new OutputBatches(context);
    }

    RowCodec firstCodec() {
        return firstCodec;
    }

    RowCodec secondCodec() {
        return secondCodec;
    }

    /** Emits a matching pair. */
    void pair(
            byte[] first,
            int firstAt,
            int firstLength,
            byte[] second,
            int secondAt,
            int secondLength,
            StepOutput output)
            throws IOException {
        yield.set(firstCodec, first, firstAt, firstLength, columns.firstPlaces());
        yield.set(secondCodec, second, secondAt, secondLength, columns.secondPlaces());
        yield.end(output);
    }

    /** Emits an unmatched row of the first input. */
    void first(byte[] first, int firstAt, int firstLength, StepOutput output) throws IOException {
        yield.set(firstCodec, first, firstAt, firstLength, columns.firstPlaces());
        yield.end(output);
    }

    /** Emits an unmatched row of the second input. */
    void second(byte[] second, int secondAt, int secondLength, StepOutput output)
            throws IOException {
        yield.set(secondCodec, second, secondAt, secondLength, columns.secondPlaces());
        yield.set(secondCodec, second, secondAt, secondLength, columns.alonePlaces());
        yield.end(output);
    }

    void flush(StepOutput output) throws IOException {
        yield.flush(output);
    }

    @Override
    public void close() {
        yield.close();
    }
}
