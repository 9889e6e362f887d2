package io.runink.step.gather;

import io.runink.api.contract.Contract;
import io.runink.api.plugin.StepShape;
import io.runink.api.plugin.StepTrait;
import io.runink.spi.step.RowStep;
import io.runink.spi.step.StepArguments;
import io.runink.spi.step.StepContext;
import io.runink.spi.step.StepFactory;
import io.runink.spi.step.StepPlugin;
import io.runink.step.gather.rows.JoinKeys;
import java.util.List;

/** The factory of the {@code references} step, which checks rows against another input's keys. */
@StepPlugin(
        name = "references",
        summary =
                "Rejects rows of the first input whose key does not occur in the second, and"
                        + " emits the others in input order. A key that contains null is not"
                        + " checked. The compiler adds this step for contracts that reference"
                        + " other contracts.",
        shape = StepShape.SAME,
        traits = {StepTrait.PASSES_ROWS, StepTrait.FIRST_INPUT, StepTrait.KEEPS_ROWS},
        inputsMin = 2,
        inputsMax = 2,
        parameters = {
            "columns=columns:required:the referencing columns of the first input",
            "keys=texts:optional:the referenced columns of the second input, in the same order;"
                    + " defaults to the same names",
            "rule=text:optional:the rule that a rejected row violates; defaults to NODE.references",
            "expected=text:optional:a short description of the expected value"
        },
        positional = "columns",
        spills = true)
public final class ReferencesSteps implements StepFactory {

    @Override
    public String name() {
        return "references";
    }

    @Override
    public RowStep create(StepContext context) {
        StepArguments arguments = StepArguments.of(context);
        List<String> columns = arguments.required("columns");
        List<String> keys = arguments.texts("keys").isEmpty() ? columns : arguments.texts("keys");
        Contract rows = context.inputs().get(0);
        Contract others = context.inputs().get(1);
        return new ReferencesStep(
                context,
                arguments.text("rule", context.node() + ".references"),
                arguments.text("expected", "a key of " + others.name()),
                columns,
                JoinKeys.of(rows, columns, others, keys));
    }
}
