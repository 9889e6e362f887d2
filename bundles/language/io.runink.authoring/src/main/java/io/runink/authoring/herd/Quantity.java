package io.runink.authoring.herd;

import com.fasterxml.jackson.databind.JsonNode;
import io.runink.api.plan.Resources;
import java.util.Optional;

/** Parses human-readable quantities such as {@code "3 GiB"} and {@code 2.5}. */
final class Quantity {

    private static final double NUMBER_MAX = 1_000_000;

    private Quantity() {}

    /**
     * Returns the size in bytes, rounded down, or empty if the value is invalid or overflows a
     * long.
     */
    static Optional<Long> bytes(JsonNode node) {
        if (node.isIntegralNumber() && node.canConvertToLong() && node.longValue() >= 0) {
            return Optional.of(node.longValue());
        }
        return node.isTextual() ? Resources.bytes(node.textValue()) : Optional.empty();
    }

    /**
     * Returns the value in thousandths, rounded down, or empty if it is not a number or exceeds one
     * million.
     */
    static Optional<Integer> thousandths(JsonNode node) {
        // The comparison is also false for NaN.
        return node.isNumber() && Math.abs(node.doubleValue()) <= NUMBER_MAX
                ? Optional.of(node.decimalValue().movePointRight(3).intValue())
                : Optional.empty();
    }
}
