package io.runink.authoring.contract.rule;

import io.runink.api.AtLeast;
import io.runink.api.Between;
import io.runink.api.Length;
import io.runink.api.MultipleOf;
import io.runink.api.OneOf;
import io.runink.api.Pattern;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Rule;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Applies the compiler's parameter validation to rules that do not come from annotations. */
public final class RuleFaults {

    /** All single limits are validated alike. */
    private static final Map<String, Class<?>> ANNOTATIONS =
            Map.of(
                    "at-least", AtLeast.class,
                    "at-most", AtLeast.class,
                    "greater-than", AtLeast.class,
                    "less-than", AtLeast.class,
                    "between", Between.class,
                    "length", Length.class,
                    "multiple-of", MultipleOf.class,
                    "one-of", OneOf.class,
                    "pattern", Pattern.class);

    private RuleFaults() {}

    /** Returns why the compiler would reject a rule's parameters for values of a type. */
    public static Optional<String> of(Rule rule, DataType type) {
        return Optional.ofNullable(ANNOTATIONS.get(rule.name()))
                .flatMap(it ->
                        new ParameterValidator(type, List.of())
                                .fault(it.getName(), rule.parameters()))
                .map(ParameterValidator.Fault::message);
    }
}
