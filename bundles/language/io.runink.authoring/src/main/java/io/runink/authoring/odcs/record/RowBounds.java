package io.runink.authoring.odcs.record;

import io.runink.authoring.odcs.ExtensionProperties;
import io.runink.authoring.odcs.OdcsConstraints;
import io.runink.authoring.yaml.YamlNode.Entry;
import io.runink.authoring.yaml.YamlNode.Mapping;
import io.runink.authoring.yaml.YamlNode.Sequence;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The allowed row count, derived from a metric's operator.
 *
 * @param least the minimum
 * @param most the maximum; negative if unlimited
 */
record RowBounds(long least, long most) {

    /** Reads the operator, or returns empty if it excludes a number or range. */
    static Optional<RowBounds> of(Mapping rule) {
        Entry operator = OdcsConstraints.operators(rule).getFirst();
        if (operator.value() instanceof Sequence range) {
            boolean inclusive = !ExtensionProperties.text(rule, "between").equals("exclusive");
            return operator.key().equals("mustBeBetween") && range.items().size() == 2
                    ? Optional.of(
                            new RowBounds(
                                    from(range.items().getFirst().text(), inclusive),
                                    to(range.items().getLast().text(), inclusive)))
                    : Optional.empty();
        }
        String text = operator.value().text();
        if (!text.matches("-?[0-9]{1,15}(\\.[0-9]{1,15})?")) {
            return Optional.empty();
        }
        return switch (operator.key()) {
            case "mustBe" -> Optional.of(new RowBounds(from(text, true), to(text, true)));
            case "mustBeGreaterThan" -> Optional.of(new RowBounds(from(text, false), -1));
            case "mustBeGreaterOrEqualTo" -> Optional.of(new RowBounds(from(text, true), -1));
            case "mustBeLessThan" -> Optional.of(new RowBounds(0, to(text, false)));
            case "mustBeLessOrEqualTo" -> Optional.of(new RowBounds(0, to(text, true)));
            default -> Optional.empty();
        };
    }

    private static long from(String bound, boolean inclusive) {
        BigDecimal number = new BigDecimal(bound);
        return Math.max(
                0,
                inclusive
                        ? number.setScale(0, RoundingMode.CEILING).longValue()
                        : number.setScale(0, RoundingMode.FLOOR).longValue() + 1);
    }

    private static long to(String bound, boolean inclusive) {
        BigDecimal number = new BigDecimal(bound);
        return Math.max(
                0,
                inclusive
                        ? number.setScale(0, RoundingMode.FLOOR).longValue()
                        : number.setScale(0, RoundingMode.CEILING).longValue() - 1);
    }

    List<JavaAnnotation.Element> elements() {
        List<JavaAnnotation.Element> elements = new ArrayList<>();
        if (least > 0) {
            elements.add(JavaAnnotation.value("min", least + "L"));
        }
        if (most >= 0) {
            elements.add(JavaAnnotation.value("max", most + "L"));
        }
        return elements;
    }
}
