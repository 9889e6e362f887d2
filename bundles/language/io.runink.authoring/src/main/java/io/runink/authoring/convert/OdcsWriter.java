package io.runink.authoring.convert;

import io.runink.api.Masking;
import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.DataType.Kind;
import io.runink.api.contract.Field;
import io.runink.api.contract.FieldPath;
import io.runink.api.contract.Rule;
import io.runink.api.contract.RuleClass;
import io.runink.authoring.odcs.record.JavaNames;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Writes contracts as an equivalent ODCS document that yields the same contract hashes. */
final class OdcsWriter {

    private final Contract contract;
    private final UnaryOperator<String> descriptions;

    /** The elements that rules can apply to, by path. */
    private final Map<String, OdcsElement> elements = new LinkedHashMap<>();

    private final Map<String, DataType> types = new LinkedHashMap<>();

    private OdcsWriter(Contract contract, UnaryOperator<String> descriptions) {
        this.contract = contract;
        this.descriptions = descriptions;
    }

    /** Returns a single document that contains all the contracts. */
    static Map<String, Object> document(List<Contract> contracts) {
        return document(contracts, _ -> "");
    }

    /**
     * Returns a single document whose columns have descriptions.
     *
     * @param descriptions the text for {@code Contract.column}; empty for none
     */
    static Map<String, Object> document(
            List<Contract> contracts, UnaryOperator<String> descriptions) {
        Contract first = contracts.getFirst();
        Map<String, Object> document = new LinkedHashMap<>();
        document.put("apiVersion", "v3.1.0");
        document.put("kind", "DataContract");
        document.put("id", first.id());
        document.put("version", first.version());
        document.put("status", "active");
        if (!first.owner().isEmpty()) {
            document.put("team", Map.of("name", first.owner()));
        }
        document.put(
                "schema",
                contracts.stream()
                        .map(it -> new OdcsWriter(it, descriptions).object(first))
                        .toList());
        return document;
    }

    private Map<String, Object> object(Contract first) {
        OdcsElement object = new OdcsElement();
        object.key("name", contract.name());
        if (!JavaNames.id(JavaNames.type(contract.name())).equals(contract.id())) {
            object.own("id", contract.id());
        }
        if (!contract.version().equals(first.version())) {
            object.own("version", contract.version());
        }
        if (!contract.owner().equals(first.owner())) {
            object.own("owner", contract.owner());
        }
        step(object, "decodes", contract.decodes());
        step(object, "validates", contract.validates());
        step(object, "masks", contract.masks());
        contract.labels().forEach(object::custom);
        List<OdcsElement> properties = new ArrayList<>();
        for (Field field : contract.fields()) {
            properties.add(property(FieldPath.of(field.name()), field));
        }
        contract.rules().forEach(rule -> rule(rule, object));
        for (int i = 0; contract.key().size() > 1 && i < contract.key().size(); i++) {
            OdcsElement part = Objects.requireNonNull(elements.get(contract.key().get(i)));
            part.key("primaryKey", true);
            part.key("primaryKeyPosition", i + 1);
        }
        object.key("properties", properties);
        return object.map();
    }

    private static void step(OdcsElement object, String key, @Nullable String name) {
        if (name != null) {
            object.own(key, name);
        }
    }

    private void rule(Rule rule, OdcsElement object) {
        String end = "." + rule.name();
        String path =
                rule.id().endsWith(end)
                        ? rule.id().substring(0, rule.id().length() - end.length())
                        : "";
        OdcsElement element = elements.get(path);
        // An aggregate is written on the dataset, whereas freshness is written on the column.
        boolean dataset = rule.category() == RuleClass.DATASET && rule.kind().equals("aggregate");
        if (element != null && !dataset) {
            OdcsRules.write(rule, element, Objects.requireNonNull(types.get(path)));
        } else if (!rule.name().equals("primary-key")) {
            OdcsRules.write(rule, object, contract.name());
        } else {
            object.violations(rule, rule.id());
        }
    }

    private OdcsElement property(FieldPath path, Field field) {
        OdcsElement property = new OdcsElement();
        property.key("name", field.name());
        if (field.sourceName() != null) {
            property.key("physicalName", field.sourceName());
        }
        String description = descriptions.apply(contract.name() + "." + path);
        if (!description.isEmpty()) {
            property.key("description", description);
        }
        typed(property, path, field.type());
        if (field.pii()) {
            property.key("classification", "personal");
        }
        if (!field.missing().isEmpty()) {
            property.own("missing", field.missing());
        }
        if (field.was() != null) {
            property.own("was", field.was());
        }
        if (field.jsonOf() != null) {
            property.own("jsonOf", field.jsonOf());
        }
        Masking masking = field.masking();
        if (masking != null) {
            property.own("mask", mask(masking, field));
        }
        return property;
    }

    private static Object mask(Masking masking, Field field) {
        Map<String, Object> mask = new LinkedHashMap<>();
        mask.put("masking", masking.text());
        if (field.maskKey() != null) {
            mask.put("key", field.maskKey());
        }
        if (field.maskTo() != null) {
            mask.put("to", field.maskTo());
        }
        if (!field.reveal().isEmpty()) {
            mask.put("reveal", field.reveal());
        }
        return mask.size() == 1 ? masking.text() : mask;
    }

    /** Writes an element's type, including nested types. */
    private void typed(OdcsElement element, FieldPath path, DataType type) {
        elements.put(path.toString(), element);
        types.put(path.toString(), type);
        element.key("logicalType", logical(type.kind()));
        DataType inner = type.element();
        switch (type.kind()) {
            case INT8, INT16, INT32, INT64 ->
                    element.option("format", "i" + type.kind().name().substring("INT".length()));
            case FLOAT32, FLOAT64 ->
                    element.option("format", "f" + type.kind().name().substring("FLOAT".length()));
            case DECIMAL -> element.key("physicalType", type.toString());
            case BYTES -> element.own("type", "bytes");
            case STRUCT ->
                    element.key(
                            "properties",
                            type.fields().stream()
                                    .map(it -> property(path.member(it.name()), it))
                                    .toList());
            case LIST -> {
                OdcsElement items = new OdcsElement();
                typed(items, path.elements(), Objects.requireNonNull(inner));
                element.key("items", items);
            }
            case MAP -> {
                OdcsElement value = new OdcsElement();
                value.key("name", "value");
                typed(value, path.values(), Objects.requireNonNull(inner));
                element.own("type", "map");
                element.key("properties", List.of(value));
            }
            default -> {
                // The logical type is sufficient.
            }
        }
    }

    private static String logical(Kind kind) {
        return switch (kind) {
            case STRING, BYTES -> "string";
            case BOOLEAN -> "boolean";
            case INT8, INT16, INT32, INT64 -> "integer";
            case FLOAT32, FLOAT64, DECIMAL -> "number";
            case DATE -> "date";
            case TIME -> "time";
            case TIMESTAMP -> "timestamp";
            case STRUCT, MAP -> "object";
            case LIST -> "array";
        };
    }
}
