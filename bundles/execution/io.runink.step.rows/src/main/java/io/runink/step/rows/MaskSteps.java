package io.runink.step.rows;

import io.runink.api.Masking;
import io.runink.api.contract.Field;
import io.runink.api.plugin.StepShape;
import io.runink.api.plugin.StepTrait;
import io.runink.spi.contract.ColumnMask;
import io.runink.spi.contract.MaskedColumns;
import io.runink.spi.secret.Secrets;
import io.runink.spi.step.RowStep;
import io.runink.spi.step.StepArguments;
import io.runink.spi.step.StepContext;
import io.runink.spi.step.StepFactory;
import io.runink.spi.step.StepOutput;
import io.runink.spi.step.StepPlugin;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.jspecify.annotations.Nullable;

/** The factory of the {@code mask} step, which masks columns. */
@StepPlugin(
        name = "mask",
        summary =
                "Masks the listed columns, or by default those that the contract marks. Values"
                        + " other than strings become null unless they are generalized.",
        shape = StepShape.SAME,
        traits = {StepTrait.MASKS, StepTrait.KEEPS_ROWS},
        parameters = {
            "columns=columns:optional:the columns to mask; defaults to those that the contract"
                    + " marks",
            "with=text:optional:null, redact, partial, pseudonym, tokenize or generalize;"
                    + " defaults to the column's mask in the contract",
            "key=secret:optional:the secret for tokens or pseudonyms; without 'with', it selects"
                    + " pseudonyms",
            "to=text:optional:the precision of generalize: month or year, a numeric step, or a"
                    + " number of characters"
        },
        positional = "columns",
        sentences = {
            "{word} should be masked => columns=$1",
            "{word} should be redacted => columns=$1"
        })
public final class MaskSteps implements StepFactory {

    @Override
    public String name() {
        return "mask";
    }

    @Override
    public RowStep create(StepContext context) {
        StepArguments arguments = StepArguments.of(context);
        Optional<Stated> stated = Stated.by(arguments);
        List<Masked> masked = new ArrayList<>();
        for (Field field : columns(context, arguments)) {
            if (context.output().field(field.name()).isPresent()) {
                masked.add(
                        new Masked(
                                field.name(),
                                stated.map(it -> it.mask(field, context.secrets()))
                                        .orElseGet(() -> ColumnMask.of(field, context.secrets()))));
            }
        }
        return new Mask(
                masked,
                new MaskedColumns(context.allocator()),
                new OutputBatches(
                        context,
                        0,
                        Map.of(),
                        masked.stream().map(Masked::column).collect(Collectors.toSet())));
    }

    private static List<Field> columns(StepContext context, StepArguments arguments) {
        List<Field> fields = context.inputs().getFirst().fields();
        List<String> named = arguments.texts("columns");
        if (context.parameters().getOrDefault("columns", List.of("")).isEmpty()) {
            // The compiler passes an empty list if all columns are already masked.
            return List.of();
        }
        for (String name : named) {
            if (fields.stream().noneMatch(field -> field.name().equals(name))) {
                throw new IllegalArgumentException(
                        "parameter 'columns': the input has no column '" + name + "'");
            }
        }
        List<Field> masked =
                fields.stream()
                        .filter(it -> named.isEmpty() ? it.sensitive() : named.contains(it.name()))
                        .toList();
        if (masked.isEmpty()) {
            throw new IllegalArgumentException(
                    "contract '"
                            + context.inputs().getFirst().name()
                            + "' marks no column; list some in 'columns'");
        }
        return masked;
    }

    /**
     * A mask that the scenario specifies for all columns, overriding their contract.
     *
     * @param key the name of the secret, or empty
     * @param to the precision to retain, or null for the default
     */
    private record Stated(Masking masking, String key, @Nullable String to) {

        /** Returns the scenario's mask, or empty if the contract determines it. */
        static Optional<Stated> by(StepArguments arguments) {
            String key = arguments.text("key", "");
            String to = arguments.text("to", "");
            String implied = key.isEmpty() ? to.isEmpty() ? "" : "generalize" : "pseudonym";
            String with = arguments.text("with", implied);
            if (with.isEmpty()) {
                return Optional.empty();
            }
            Masking masking =
                    Masking.parse(with)
                            .orElseThrow(() ->
                                    new IllegalArgumentException(
                                            "parameter 'with' is '"
                                                    + with
                                                    + "', expected null, redact, partial,"
                                                    + " pseudonym, tokenize or generalize"));
            if (masking.keyed() == key.isEmpty()) {
                throw new IllegalArgumentException(
                        "parameter 'key' is required for pseudonyms and tokens, and is not"
                                + " allowed with other masks");
            }
            if (!to.isEmpty() && masking != Masking.GENERALIZE) {
                throw new IllegalArgumentException("parameter 'to' applies only to generalize");
            }
            return Optional.of(new Stated(masking, key, to.isEmpty() ? null : to));
        }

        ColumnMask mask(Field field, Secrets secrets) {
            return ColumnMask.of(field.type(), masking, key, to, secrets);
        }
    }

    private record Masked(String column, ColumnMask mask) {}

    private record Mask(List<Masked> columns, MaskedColumns masks, OutputBatches batches)
            implements StatelessStep {

        @Override
        public void accept(int input, VectorSchemaRoot rows, StepOutput output) throws IOException {
            Map<String, FieldVector> made = new HashMap<>();
            for (Masked column : columns) {
                String name = column.column();
                made.put(name, masks.mask(rows.getVector(name), column.mask(), rows.getRowCount()));
            }
            batches.emit(rows, made, null, output);
        }
    }
}
