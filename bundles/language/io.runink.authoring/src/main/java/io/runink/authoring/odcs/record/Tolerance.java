package io.runink.authoring.odcs.record;

import io.runink.api.contract.Action;
import io.runink.api.error.Location;
import io.runink.authoring.odcs.OdcsConstraints;
import io.runink.authoring.yaml.YamlNode.Entry;
import io.runink.authoring.yaml.YamlNode.Mapping;
import io.runink.authoring.yaml.YamlNode.Sequence;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The number of rows that may violate a rule, derived from the metric's operator. Zero becomes a
 * row-level rule. A higher number becomes a budget: violating rows are retained, and the run fails
 * at the end if there were too many.
 *
 * @param rows the maximum count; null if unlimited
 * @param percent the maximum percentage; null if unlimited
 */
record Tolerance(@Nullable BigDecimal rows, @Nullable BigDecimal percent) {

    /** An epsilon smaller than the percentage that a single row represents. */
    private static final BigDecimal LEAST = new BigDecimal("0.000000001");

    static final Tolerance NONE = new Tolerance(null, null);

    /** Reads the operator, or returns empty if it requires violations instead of limiting them. */
    static Optional<Tolerance> of(Mapping rule) {
        Entry operator = OdcsConstraints.operators(rule).getFirst();
        boolean parts = rule.text("unit").equals("percent");
        BigDecimal most =
                switch (operator.key()) {
                    case "mustBe", "mustBeLessOrEqualTo" -> number(operator.value().text());
                    case "mustBeLessThan" -> below(number(operator.value().text()), parts);
                    case "mustBeBetween" -> upper(operator);
                    default -> null;
                };
        if (most == null
                || most.signum() < 0
                || (operator.key().equals("mustBe") && most.signum() > 0)) {
            return Optional.empty();
        }
        if (most.signum() == 0) {
            return Optional.of(NONE);
        }
        return Optional.of(parts ? new Tolerance(null, most) : new Tolerance(most, null));
    }

    private static @Nullable BigDecimal number(String text) {
        return text.matches("-?[0-9]{1,18}(\\.[0-9]{1,15})?") ? new BigDecimal(text) : null;
    }

    private static @Nullable BigDecimal below(@Nullable BigDecimal bound, boolean parts) {
        if (bound == null) {
            return null;
        }
        return parts
                ? bound.subtract(LEAST)
                : bound.setScale(0, RoundingMode.CEILING).subtract(BigDecimal.ONE);
    }

    private static @Nullable BigDecimal upper(Entry operator) {
        if (operator.value() instanceof Sequence range && range.items().size() == 2) {
            BigDecimal least = number(range.items().getFirst().text());
            return least != null && least.signum() <= 0
                    ? number(range.items().getLast().text())
                    : null;
        }
        return null;
    }

    boolean none() {
        return equals(NONE);
    }

    /** Returns the annotations that retain violating rows and limit their number. */
    List<JavaAnnotation> settings(String rule, Location place) {
        if (none()) {
            return List.of();
        }
        JavaAnnotation.Element bound =
                rows != null
                        ? JavaAnnotation.value(
                                "maxRows",
                                rows.setScale(0, RoundingMode.FLOOR).toPlainString() + "L")
                        : JavaAnnotation.value(
                                "maxPercent", percent == null ? "100" : percent.toPlainString());
        return List.of(
                ViolationSettings.action(Action.OBSERVE, rule, place),
                ViolationSettings.budget(
                        // ODCS measures the whole dataset, so do not fail early.
                        List.of(bound, JavaAnnotation.value("minSample", "Long.MAX_VALUE")),
                        rule,
                        place));
    }
}
