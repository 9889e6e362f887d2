package io.runink.evolution.source;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.contract.FieldPath;
import io.runink.api.contract.Rule;
import io.runink.support.JavaText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Writes a contract as an equivalent Java record. Rules that require another contract or a plugin's
 * annotation are omitted and listed in a comment.
 */
public final class ContractSource {

    private final Contract contract;

    /** The source of each record by name, innermost first. */
    private final Map<String, String> records = new LinkedHashMap<>();

    private final Set<String> written = new LinkedHashSet<>();

    private ContractSource(Contract contract) {
        this.contract = contract;
    }

    /**
     * Returns the contract's source file.
     *
     * @param remark a sentence that describes the contract's origin
     */
    public static String of(Contract contract, String remark) {
        return new ContractSource(contract).write(remark);
    }

    private String write(String remark) {
        records.put(contract.name(), "");
        String components = components(contract.fields(), Optional.empty());
        records.remove(contract.name());
        List<String> marks = marks();
        List<String> left =
                contract.rules().stream()
                        .filter(it -> !it.kind().equals("type"))
                        .map(Rule::id)
                        .filter(it -> !written.contains(it))
                        .toList();
        StringBuilder java =
                new StringBuilder(
                                """
                                import io.runink.api.*;
                                import io.runink.api.contract.Action;
                                import java.math.BigDecimal;
                                import java.time.Instant;
                                import java.time.LocalDate;
                                import java.time.LocalTime;
                                import java.util.List;
                                import java.util.Map;

                                """)
                        .append("// ")
                        .append(remark.replaceAll("\\R", " "))
                        .append('\n');
        if (!left.isEmpty()) {
            java.append("// Restore manually: ").append(String.join(", ", left)).append('\n');
        }
        java.append('\n');
        records.values().forEach(it -> java.append(it).append('\n'));
        marks.forEach(it -> java.append(it).append('\n'));
        return java.append("record ")
                .append(contract.name())
                .append("(\n")
                .append(components)
                .append(") {}\n")
                .toString();
    }

    /** Returns the record's annotations: the contract, its steps and its multi-column rules. */
    private List<String> marks() {
        List<String> marks = new ArrayList<>();
        marks.add(
                "@Contract(id = "
                        + JavaText.literal(contract.id())
                        + ", version = "
                        + JavaText.literal(contract.version())
                        + (contract.owner().isEmpty()
                                ? ""
                                : ", owner = " + JavaText.literal(contract.owner()))
                        + ")");
        step("Decodes", contract.decodes(), marks);
        step("Validates", contract.validates(), marks);
        step("Masks", contract.masks(), marks);
        contract.labels()
                .forEach((name, value) ->
                        marks.add(
                                "@Label(name = "
                                        + JavaText.literal(name)
                                        + ", value = "
                                        + JavaText.literal(value)
                                        + ")"));
        for (Rule rule : contract.rules()) {
            if (!written.contains(rule.id()) && !rule.kind().equals("type")) {
                Annotations.rule(rule, false)
                        .ifPresent(it -> {
                            marks.addAll(it);
                            written.add(rule.id());
                        });
            }
        }
        return marks;
    }

    private static void step(String annotation, @Nullable String step, List<String> marks) {
        if (step != null) {
            marks.add("@" + annotation + "(" + JavaText.literal(step) + ")");
        }
    }

    private String components(List<Field> fields, Optional<FieldPath> inside) {
        List<String> lines = new ArrayList<>();
        for (Field field : fields) {
            FieldPath path =
                    inside.map(it -> it.member(field.name()))
                            .orElseGet(() -> FieldPath.of(field.name()));
            List<String> words = new ArrayList<>();
            String source = field.sourceName();
            if (source != null) {
                words.add("@Name(" + JavaText.literal(source) + ")");
            } else if (!JavaText.column(field.component()).equals(field.name())) {
                words.add("@Name(" + JavaText.literal(field.name()) + ")");
            }
            words.addAll(Annotations.marks(field));
            if (field.jsonOf() != null) {
                words.add("@JsonOf(" + field.jsonOf() + ".class)");
            }
            rules(path, field.type(), words);
            words.add(type(path, field.type()));
            words.add(field.component());
            lines.add("        " + String.join(" ", words));
        }
        return String.join(",\n", lines);
    }

    /** Adds the rules of a column and of its list or map elements. */
    private void rules(FieldPath path, DataType type, List<String> words) {
        boolean elements = path.repeated() && !endsInMember(path);
        for (Rule rule : contract.rules()) {
            boolean own = rule.columns().equals(List.of(path.toString()));
            boolean aggregate = rule.kind().equals("aggregate");
            // A single-column condition can also be on the record; its ID shows which.
            boolean here = !rule.kind().equals("cel") || rule.id().startsWith(path + ".");
            boolean implied =
                    rule.kind().equals("required")
                            && rule.parameters().isEmpty()
                            && contract.key().contains(path.toString());
            if (own && implied) {
                written.add(rule.id());
            } else if (own && here && !aggregate) {
                Annotations.rule(rule, elements)
                        .ifPresent(it -> {
                            words.addAll(it);
                            written.add(rule.id());
                        });
            }
        }
        if (type.kind() == DataType.Kind.DECIMAL) {
            words.add(
                    "@Decimal(precision = " + type.precision() + ", scale = " + type.scale() + ")");
        }
        DataType element = type.element();
        if (element != null) {
            rules(
                    type.kind() == DataType.Kind.LIST ? path.elements() : path.values(),
                    element,
                    words);
        }
    }

    private static boolean endsInMember(FieldPath path) {
        return path.nested() && path.steps().getLast().into() == FieldPath.Into.MEMBER;
    }

    private String type(FieldPath path, DataType type) {
        return switch (type.kind()) {
            case STRING -> "String";
            case BOOLEAN -> "Boolean";
            case INT8 -> "Byte";
            case INT16 -> "Short";
            case INT32 -> "Integer";
            case INT64 -> "Long";
            case FLOAT32 -> "Float";
            case FLOAT64 -> "Double";
            case DECIMAL -> "BigDecimal";
            case DATE -> "LocalDate";
            case TIME -> "LocalTime";
            case TIMESTAMP -> "Instant";
            case BYTES -> "byte[]";
            case STRUCT -> struct(path, type);
            case LIST -> "List<" + type(path.elements(), element(type)) + ">";
            case MAP -> "Map<String, " + type(path.values(), element(type)) + ">";
        };
    }

    private static DataType element(DataType type) {
        return Objects.requireNonNull(type.element(), "a list or map has no element type");
    }

    /** Declares a separate record for each path, because their rules can differ. */
    private String struct(FieldPath path, DataType type) {
        String last =
                path.steps().isEmpty() || !endsInMember(path)
                        ? path.column()
                        : path.steps().getLast().member();
        StringBuilder made = new StringBuilder();
        for (String word : last.split("_", -1)) {
            if (!word.isEmpty()) {
                made.append(Character.toUpperCase(word.charAt(0))).append(word.substring(1));
            }
        }
        String name = made + "Part";
        for (int number = 2; records.containsKey(name); number++) {
            name = made + "Part" + number;
        }
        records.put(name, "");
        String body = components(type.fields(), Optional.of(path));
        records.remove(name);
        records.put(name, "record " + name + "(\n" + body + ") {}\n");
        return name;
    }
}
