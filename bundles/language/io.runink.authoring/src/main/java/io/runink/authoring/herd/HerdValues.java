package io.runink.authoring.herd;

import com.fasterxml.jackson.databind.JsonNode;
import io.runink.api.error.EditDistance;
import io.runink.api.error.ErrorCode;
import io.runink.api.error.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Reads individual values of a herd definition. An invalid value is reported at its key and
 * replaced by its default, so that one pass finds every error in the file.
 */
final class HerdValues {

    private static final long MEBIBYTE = 1024 * 1024;
    private static final int CPU_MILLIS_MIN = 100;

    /** Maximum number of entries in a grant list, such as programs or hosts. */
    private static final int GRANTS_MAX = 64;

    private final TomlKeyLocations places;
    private final List<Problem> problems = new ArrayList<>();

    HerdValues(TomlKeyLocations places) {
        this.places = places;
    }

    /** Returns the errors found so far. */
    List<Problem> problems() {
        return List.copyOf(problems);
    }

    JsonNode table(JsonNode root, String name) {
        JsonNode node = root.path(name);
        if (!node.isMissingNode() && !node.isObject()) {
            invalid(name, node, "a table", "write [" + name + "] on a separate line");
        }
        return node;
    }

    void refuseUnknownKeys(JsonNode table, String prefix, List<String> names) {
        table.fieldNames()
                .forEachRemaining(name -> {
                    if (!names.contains(name)) {
                        error(
                                HerdError.UNKNOWN_KEY,
                                prefix + name,
                                "unknown key '" + prefix + name + "'",
                                EditDistance.nearest(name, names)
                                        .map(near -> "did you mean '" + near + "'?")
                                        .orElse("use " + String.join(", ", names)));
                    }
                });
    }

    int count(JsonNode table, String prefix, String name, int standard, int most) {
        JsonNode node = table.path(name);
        if (node.isInt() && node.intValue() >= 1 && node.intValue() <= most) {
            return node.intValue();
        }
        if (!node.isMissingNode()) {
            invalid(
                    prefix + name,
                    node,
                    "an integer from 1" + (most == Integer.MAX_VALUE ? "" : " to " + most),
                    "write " + name + " = 12");
        }
        return standard;
    }

    int cores(JsonNode table, String prefix, int standard) {
        JsonNode node = table.path("cpu");
        if (node.isMissingNode()) {
            return standard;
        }
        Optional<Integer> read = Quantity.thousandths(node);
        if (read.isEmpty() || read.get() < CPU_MILLIS_MIN) {
            invalid(prefix + "cpu", node, "at least 0.1 cores", "write cpu = 2.5");
            return standard;
        }
        return read.get();
    }

    long amount(JsonNode table, String prefix, String name, long least, long standard) {
        JsonNode node = table.path(name);
        if (node.isMissingNode()) {
            return standard;
        }
        Optional<Long> read = Quantity.bytes(node);
        if (read.isEmpty() || read.get() < least) {
            invalid(
                    prefix + name,
                    node,
                    "a size of at least " + least / MEBIBYTE + " MiB, with a unit",
                    "write " + name + " = \"4 GiB\"");
            return standard;
        }
        return read.get();
    }

    boolean flag(JsonNode table, String name) {
        JsonNode node = table.path(name);
        if (!node.isMissingNode() && !node.isBoolean()) {
            invalid("policy." + name, node, "true or false", "write " + name + " = true");
        }
        return node.booleanValue();
    }

    /** Reads a grant list and removes duplicates. */
    List<String> granted(
            JsonNode table, String key, Predicate<String> valid, String what, String example) {
        JsonNode node = table.path(key);
        List<String> granted = new ArrayList<>();
        node.forEach(it -> granted.add(it.isTextual() ? it.textValue() : ""));
        boolean sound =
                (node.isArray() || node.isMissingNode())
                        && granted.size() <= GRANTS_MAX
                        && granted.stream().allMatch(valid);
        if (!sound) {
            invalid(
                    "grants." + key,
                    node,
                    "a list of at most " + GRANTS_MAX + " " + what,
                    "write " + key + " = [\"" + example + "\"]");
            return List.of();
        }
        return granted.stream().distinct().toList();
    }

    void notSupported(String key) {
        error(
                HerdError.NOT_SUPPORTED_YET,
                key,
                "'" + key + "' is recognized, but this version does not enforce it",
                "remove it, so that users do not rely on it");
    }

    void invalid(String key, JsonNode found, String expected, String remedy) {
        String shown = found.toString().replace("\u00A0", "<U+00A0>");
        error(
                HerdError.VALUE,
                key,
                "'"
                        + key
                        + "' is "
                        + (shown.length() > 60 ? shown.substring(0, 60) + "…" : shown)
                        + ", expected "
                        + expected,
                remedy);
    }

    void error(ErrorCode code, String key, String message, String remedy) {
        problems.add(code.at(places.of(key), message, remedy));
    }
}
