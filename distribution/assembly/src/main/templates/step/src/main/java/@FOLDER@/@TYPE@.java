package @PACKAGE@;

import io.runink.api.plugin.StepShape;
import io.runink.api.plugin.StepTrait;
import io.runink.spi.connector.Setting;
import io.runink.spi.connector.SettingsRecord;
import io.runink.spi.step.KeptRows;
import io.runink.spi.step.RowStep;
import io.runink.spi.step.StepArguments;
import io.runink.spi.step.StepContext;
import io.runink.spi.step.StepFactory;
import io.runink.spi.step.StepOutput;
import io.runink.spi.step.StepPlugin;
import java.io.IOException;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VectorSchemaRoot;

/** Rejects the rows in which a value is too long. */
@StepPlugin(
        name = "@NAME@",
        summary = "Rejects the rows in which a value is too long.",
        shape = StepShape.SAME,
        traits = {StepTrait.PASSES_ROWS, StepTrait.KEEPS_ROWS},
        parameters = "column=column:required:the column to measure",
        positional = "column",
        settings = @TYPE@.Settings.class)
public final class @TYPE@ implements StepFactory {

    /** Operators change these with {@code runi config set}. */
    public record Settings(
            @Setting(value = "maximum characters per value", standard = 20, min = 1, max = 10_000)
                    int characters) {}

    @Override
    public String name() {
        return "@NAME@";
    }

    @Override
    public RowStep create(StepContext context) {
        return new LengthLimit(
                context.node() + ".length",
                StepArguments.of(context).text("column"),
                SettingsRecord.of(Settings.class, context.configuration()).characters(),
                new KeptRows(context.allocator()));
    }

    private record LengthLimit(String rule, String column, int most, KeptRows kept)
            implements RowStep {

        /** The step owns the batch, and must emit, reject or filter each of its rows. */
        @Override
        public void accept(int input, VectorSchemaRoot rows, StepOutput output) throws IOException {
            try (rows) {
                FieldVector values = rows.getVector(column);
                boolean[] rejected = new boolean[rows.getRowCount()];
                for (int row = 0; row < rejected.length; row++) {
                    String text = values.isNull(row) ? "" : values.getObject(row).toString();
                    rejected[row] = text.codePointCount(0, text.length()) > most;
                    if (rejected[row]) {
                        String expected = "at most " + most + " characters";
                        output.reject(input, rows, row, rule, column, expected);
                    }
                }
                output.emit(kept.keep(rows.getSchema(), rows.getFieldVectors(), rejected));
            }
        }

        @Override
        public void end(int input, StepOutput output) {}

        @Override
        public void close() {}
    }
}
