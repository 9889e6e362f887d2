package io.runink.dataset;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * States that rows with one content may still exist in a dataset. Only a complete rewrite of those
 * rows removes it.
 *
 * @param content the {@link Content#digest}
 * @param scope the condition of a sink that replaces part of a table; otherwise empty
 * @param pipeline the scenario that wrote the rows
 * @param node its sink, dead-letter queue or task
 * @param inputs the datasets from which the rows derive
 * @param from the first of the rows was read after this time
 * @param until when rows were last written
 * @param residual whether their inputs have since been read again completely. The only rows that
 *     remain are then those of removed or rejected keys, earlier versions, and removed columns
 */
public record Layer(
        String content,
        Periods periods,
        String scope,
        String pipeline,
        String node,
        List<DatasetId> inputs,
        Instant from,
        Instant until,
        boolean residual) {

    /** Each run stores the whole record, and a parameter can select another input every time. */
    private static final int INPUTS_MAX = 200;

    /** The scope of merged layers, which equals the condition of no sink. */
    private static final String SEVERAL = "*";

    public Layer {
        inputs = inputs.stream().distinct().sorted().toList();
        if (inputs.size() > INPUTS_MAX
                || (inputs.size() > 1 && inputs.getFirst().name().isEmpty())) {
            inputs = List.of(DatasetId.any(inputs.getFirst().herd()));
        }
    }

    /** Returns whether the two differ only in their periods, inputs and times. */
    boolean continuedBy(Layer other) {
        return content.equals(other.content)
                && scope.equals(other.scope)
                && pipeline.equals(other.pipeline)
                && node.equals(other.node)
                && residual == other.residual;
    }

    /** Returns a layer with the rows of both, and the writer of the later one. */
    Layer plus(Layer later, String both) {
        return new Layer(
                both,
                periods.plus(later.periods),
                scope.equals(later.scope) ? scope : SEVERAL,
                later.pipeline,
                later.node,
                Stream.concat(inputs.stream(), later.inputs.stream()).toList(),
                Collections.min(List.of(from, later.from)),
                Collections.max(List.of(until, later.until)),
                residual && later.residual);
    }

    Layer in(Periods others) {
        return new Layer(content, others, scope, pipeline, node, inputs, from, until, residual);
    }

    /** Returns it as a residual layer. */
    Layer asResidual(String remaining) {
        return new Layer(remaining, periods, scope, pipeline, node, inputs, from, until, true);
    }
}
