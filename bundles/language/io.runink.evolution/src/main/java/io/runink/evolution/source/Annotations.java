package io.runink.evolution.source;

import io.runink.api.Masking;
import io.runink.api.contract.Action;
import io.runink.api.contract.Budget;
import io.runink.api.contract.Field;
import io.runink.api.contract.Rule;
import io.runink.support.JavaText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Renders rules and column marks as Java annotations. */
final class Annotations {

    /** Rules whose annotation name is the rule name in PascalCase. */
    private static final Set<String> PLAIN =
            Set.of(
                    "required",
                    "greater-than",
                    "at-least",
                    "less-than",
                    "at-most",
                    "between",
                    "multiple-of",
                    "length",
                    "one-of",
                    "pattern",
                    "unique",
                    "fresh",
                    "row-count");

    private Annotations() {}

    static String list(List<String> texts) {
        return texts.size() == 1
                ? JavaText.literal(texts.getFirst())
                : texts.stream().map(JavaText::literal).collect(Collectors.joining(", ", "{", "}"));
    }

    /** Returns a column's annotations other than rules. */
    static List<String> marks(Field field) {
        List<String> marks = new ArrayList<>();
        if (field.pii()) {
            marks.add("@Pii");
        }
        Masking mask = field.masking();
        if (mask != null) {
            List<String> arguments = new ArrayList<>(List.of("value = Masking." + mask.name()));
            Optional.ofNullable(field.maskKey())
                    .ifPresent(it -> arguments.add("key = " + JavaText.literal(it)));
            Optional.ofNullable(field.maskTo())
                    .ifPresent(it -> arguments.add("to = " + JavaText.literal(it)));
            if (!field.reveal().isEmpty()) {
                arguments.add("reveal = " + list(field.reveal()));
            }
            marks.add("@Mask(" + String.join(", ", arguments) + ")");
        }
        if (!field.missing().isEmpty()) {
            marks.add("@Missing(" + list(field.missing()) + ")");
        }
        Optional.ofNullable(field.was())
                .ifPresent(it -> marks.add("@Was(" + JavaText.literal(it) + ")"));
        return marks;
    }

    /**
     * Returns the annotations for a rule and its violation handling, or empty if it requires a
     * third-party annotation or another contract.
     *
     * @param elements whether the rule applies to the elements of a list or map
     */
    static Optional<List<String>> rule(Rule rule, boolean elements) {
        Optional<String> own = own(rule, elements);
        if (own.isEmpty()) {
            return Optional.empty();
        }
        List<String> all = new ArrayList<>(own.stream().filter(it -> !it.isEmpty()).toList());
        boolean open = rule.parameters().getOrDefault("open", List.of()).contains("true");
        if (rule.action() != Action.standard(rule.category()) && !open) {
            all.add(
                    "@OnViolation(value = Action."
                            + rule.action().name()
                            + ", rule = "
                            + JavaText.literal(rule.name())
                            + ")");
        }
        Budget budget = rule.budget();
        if (budget != null) {
            List<String> bounds = new ArrayList<>();
            if (budget.maxRows() < Long.MAX_VALUE) {
                bounds.add("maxRows = " + budget.maxRows());
            }
            if (budget.maxPercent() < 100) {
                bounds.add("maxPercent = " + budget.maxPercent());
            }
            bounds.add("minSample = " + budget.minSample());
            bounds.add("rule = " + JavaText.literal(rule.name()));
            all.add("@Budget(" + String.join(", ", bounds) + ")");
        }
        return Optional.of(all);
    }

    private static Optional<String> own(Rule rule, boolean elements) {
        return switch (rule.kind()) {
            case "type" -> Optional.of("");
            case "cel" ->
                    Optional.of(
                            "@Check(id = "
                                    + JavaText.literal(rule.name())
                                    + ", value = "
                                    + JavaText.literal(rule.value("value"))
                                    + ")");
            case "sql" ->
                    Optional.of(
                            "@Sql(id = "
                                    + JavaText.literal(rule.name())
                                    + ", value = "
                                    + JavaText.literal(rule.value("value"))
                                    + ")");
            case "aggregate" -> Optional.of(aggregate(rule));
            case "format" -> Optional.of("@Format(Formats." + rule.value("value") + ")");
            default -> {
                if (rule.name().equals("primary-key")) {
                    yield Optional.of("@PrimaryKey" + columns(rule));
                }
                if (!PLAIN.contains(rule.name())) {
                    yield Optional.empty();
                }
                yield Optional.of(
                        "@"
                                + (rule.name().equals("required") && elements
                                        ? "RequiredElements"
                                        : type(rule.name()))
                                + (rule.kind().equals("unique") ? columns(rule) : arguments(rule)));
            }
        };
    }

    private static String aggregate(Rule rule) {
        StringBuilder text =
                new StringBuilder("@Aggregate(value = ")
                        .append(
                                JavaText.literal(
                                        rule.value("function")
                                                + "("
                                                + rule.columns().getFirst()
                                                + ")"));
        for (String bound : List.of("min", "max")) {
            rule.parameters().getOrDefault(bound, List.of()).stream()
                    .filter(it -> !it.isEmpty())
                    .forEach(it ->
                            text.append(", ")
                                    .append(bound)
                                    .append(" = ")
                                    .append(JavaText.literal(it)));
        }
        return text.append(')').toString();
    }

    /**
     * Returns the arguments of a key rule. A single-column rule is placed on its column and lists
     * none.
     */
    private static String columns(Rule rule) {
        List<String> arguments = new ArrayList<>();
        if (rule.columns().size() > 1) {
            arguments.add("value = " + list(rule.columns()));
        }
        if (rule.parameters().getOrDefault("ofAll", List.of()).contains("true")) {
            arguments.add("ofAll = true");
        }
        return arguments.isEmpty() ? "" : "(" + String.join(", ", arguments) + ")";
    }

    private static String arguments(Rule rule) {
        if (rule.parameters().isEmpty()) {
            return "";
        }
        boolean number = rule.kind().equals("length") || rule.kind().equals("row-count");
        List<String> arguments = new ArrayList<>();
        for (Map.Entry<String, List<String>> entry : rule.parameters().entrySet()) {
            List<String> values = entry.getValue();
            if (values.isEmpty() || values.equals(List.of(""))) {
                continue;
            }
            String first = values.getFirst();
            boolean plain = number || Set.of("open", "blank").contains(entry.getKey());
            String value =
                    plain ? first + (rule.kind().equals("row-count") ? "L" : "") : list(values);
            arguments.add(entry.getKey() + " = " + value);
        }
        if (arguments.size() == 1) {
            return "(" + arguments.getFirst().replaceFirst("^value = ", "") + ")";
        }
        return arguments.isEmpty() ? "" : "(" + String.join(", ", arguments) + ")";
    }

    /** Returns the annotation name for a rule, such as {@code AtLeast} for {@code at-least}. */
    private static String type(String name) {
        StringBuilder type = new StringBuilder();
        for (String word : name.split("-", -1)) {
            type.append(Character.toUpperCase(word.charAt(0))).append(word, 1, word.length());
        }
        return type.toString();
    }
}
