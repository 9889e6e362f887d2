package io.runink.authoring.odcs;

import io.runink.api.error.Location;
import io.runink.authoring.yaml.YamlNode;
import io.runink.authoring.yaml.YamlNode.Entry;
import io.runink.authoring.yaml.YamlNode.Kind;
import io.runink.authoring.yaml.YamlNode.Mapping;
import io.runink.authoring.yaml.YamlNode.Scalar;
import io.runink.authoring.yaml.YamlNode.Sequence;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Upgrades ODCS 2.2 contracts to version 3.1. A key without an equivalent becomes a custom property
 * of the same name, so nothing is lost.
 */
final class OdcsV2Upgrade {

    private static final Map<String, String> OF_CONTRACT =
            Map.of(
                    "uuid", "id",
                    "quantumName", "dataProduct",
                    "datasetDomain", "domain",
                    "slaDefaultColumn", "slaDefaultElement",
                    "stakeholders", "team",
                    "dataset", "schema");

    private static final Set<String> KEPT_IN_CONTRACT =
            Set.of(
                    "version",
                    "kind",
                    "apiVersion",
                    "id",
                    "name",
                    "tenant",
                    "tags",
                    "status",
                    "description",
                    "price",
                    "roles",
                    "slaProperties",
                    "customProperties",
                    "authoritativeDefinitions",
                    "contractCreatedTs",
                    "servers",
                    "support");

    private static final Map<String, String> OF_TABLE =
            Map.of(
                    "table", "name",
                    "columns", "properties",
                    "dataGranularity", "dataGranularityDescription");

    private static final Set<String> KEPT_IN_TABLE =
            Set.of(
                    "physicalName",
                    "description",
                    "authoritativeDefinitions",
                    "quality",
                    "tags",
                    "customProperties",
                    "businessName",
                    "physicalType");

    private static final Map<String, String> OF_COLUMN =
            Map.ofEntries(
                    Map.entry("column", "name"),
                    Map.entry("isPrimaryKey", "primaryKey"),
                    Map.entry("isUnique", "unique"),
                    Map.entry("isNullable", "required"),
                    Map.entry("partitionStatus", "partitioned"),
                    Map.entry("encryptedColumnName", "encryptedName"),
                    Map.entry("transformSourceTables", "transformSourceObjects"),
                    Map.entry("sampleValues", "examples"),
                    Map.entry("criticalDataElementStatus", "criticalDataElement"));

    private static final Set<String> KEPT_IN_COLUMN =
            Set.of(
                    "primaryKeyPosition",
                    "businessName",
                    "logicalType",
                    "physicalType",
                    "description",
                    "partitionKeyPosition",
                    "classification",
                    "authoritativeDefinitions",
                    "transformLogic",
                    "transformDescription",
                    "tags",
                    "quality",
                    "customProperties");

    private static final Set<String> KEPT_IN_QUALITY =
            Set.of("description", "severity", "businessImpact", "customProperties", "dimension");

    /** Maps common type names to logical types. Version 2.2 allowed any string. */
    private static final Map<String, String> TYPES =
            Map.ofEntries(
                    Map.entry("text", "string"),
                    Map.entry("varchar", "string"),
                    Map.entry("char", "string"),
                    Map.entry("int", "integer"),
                    Map.entry("long", "integer"),
                    Map.entry("bigint", "integer"),
                    Map.entry("smallint", "integer"),
                    Map.entry("decimal", "number"),
                    Map.entry("numeric", "number"),
                    Map.entry("double", "number"),
                    Map.entry("float", "number"),
                    Map.entry("bool", "boolean"),
                    Map.entry("datetime", "timestamp"),
                    Map.entry("list", "array"),
                    Map.entry("struct", "object"),
                    Map.entry("record", "object"));

    private OdcsV2Upgrade() {}

    /** Returns whether a document declares version 2.2, or declares no version and has 2.2 keys. */
    static boolean is(Mapping contract) {
        String version = contract.text("apiVersion");
        return version.isEmpty()
                ? contract.has("dataset") || contract.has("uuid")
                : version.matches("v?2\\..*");
    }

    /** Converts a contract to version 3.1. */
    static Mapping upgraded(Mapping contract) {
        List<Entry> entries = new ArrayList<>();
        if (!contract.has("apiVersion")) {
            entries.add(entry(contract.place(), "apiVersion", "v3.1.0"));
        }
        Mapping renamed = renamed(contract, OF_CONTRACT, KEPT_IN_CONTRACT);
        for (Entry entry : renamed.entries()) {
            entries.add(
                    switch (entry.key()) {
                        case "apiVersion" -> entry(entry.place(), "apiVersion", "v3.1.0");
                        case "schema" -> each(entry, OdcsV2Upgrade::table);
                        case "slaProperties" ->
                                each(entry, it -> renamed(it, Map.of("column", "element"), null));
                        case "team" ->
                                new Entry(
                                        entry.place(),
                                        "team",
                                        new Mapping(
                                                entry.value().place(),
                                                List.of(
                                                        new Entry(
                                                                entry.place(),
                                                                "members",
                                                                entry.value()))));
                        default -> entry;
                    });
        }
        return new Mapping(contract.place(), entries);
    }

    private static Entry entry(Location place, String key, String text) {
        return new Entry(place, key, new Scalar(place, Kind.TEXT, text));
    }

    private static Entry each(Entry entry, Function<Mapping, Mapping> change) {
        if (!(entry.value() instanceof Sequence list)) {
            return entry;
        }
        List<YamlNode> changed =
                list.items().stream()
                        .map(it -> it instanceof Mapping mapping ? change.apply(mapping) : it)
                        .toList();
        return new Entry(entry.place(), entry.key(), new Sequence(list.place(), changed));
    }

    private static Mapping table(Mapping table) {
        Mapping renamed = renamed(table, OF_TABLE, KEPT_IN_TABLE);
        return new Mapping(
                renamed.place(),
                renamed.entries().stream()
                        .map(it ->
                                switch (it.key()) {
                                    case "properties" -> each(it, OdcsV2Upgrade::column);
                                    case "quality" -> each(it, OdcsV2Upgrade::quality);
                                    default -> it;
                                })
                        .toList());
    }

    private static Mapping column(Mapping column) {
        Mapping renamed = renamed(column, OF_COLUMN, KEPT_IN_COLUMN);
        boolean nullable = column.has("isNullable");
        return new Mapping(
                renamed.place(),
                renamed.entries().stream()
                        .map(it ->
                                switch (it.key()) {
                                    case "required" -> nullable ? required(it) : it;
                                    case "logicalType" -> type(it);
                                    case "quality" -> each(it, OdcsV2Upgrade::quality);
                                    default -> it;
                                })
                        .toList());
    }

    private static Entry required(Entry nullable) {
        YamlNode value = nullable.value();
        return value instanceof Scalar scalar && scalar.kind() == Kind.FLAG
                ? new Entry(
                        nullable.place(),
                        "required",
                        new Scalar(
                                value.place(),
                                Kind.FLAG,
                                scalar.text().equals("true") ? "false" : "true"))
                : nullable;
    }

    private static Entry type(Entry type) {
        String text = type.value().text().toLowerCase(Locale.ROOT);
        String name = TYPES.getOrDefault(text, text);
        return LogicalTypes.NAMES.contains(name)
                ? new Entry(
                        type.place(),
                        "logicalType",
                        new Scalar(type.value().place(), Kind.TEXT, name))
                : type;
    }

    /** Converts a 2.2 quality rule, which named a tool and one of its templates. */
    private static Mapping quality(Mapping rule) {
        if (rule.has("metric") || !rule.has("toolName")) {
            return rule;
        }
        List<Entry> entries = new ArrayList<>();
        List<Entry> implementation = new ArrayList<>();
        entries.add(entry(rule.place(), "type", "custom"));
        for (Entry entry : rule.entries()) {
            String key = entry.key();
            String dimension = entry.value().text().toLowerCase(Locale.ROOT);
            if (key.equals("toolName")) {
                entries.add(new Entry(entry.place(), "engine", entry.value()));
            } else if (key.equals("scheduleCronExpression")) {
                entries.add(new Entry(entry.place(), "schedule", entry.value()));
                entries.add(entry(entry.place(), "scheduler", "cron"));
            } else if (key.equals("dimension") && OdcsShapes.DIMENSIONS.contains(dimension)) {
                entries.add(entry(entry.place(), key, dimension));
            } else if (KEPT_IN_QUALITY.contains(key) && !key.equals("dimension")) {
                entries.add(entry);
            } else {
                implementation.add(entry);
            }
        }
        entries.add(
                new Entry(
                        rule.place(), "implementation", new Mapping(rule.place(), implementation)));
        return new Mapping(rule.place(), entries);
    }

    /**
     * Returns a copy of the mapping with some keys renamed.
     *
     * @param kept the keys to retain, or null for all; other keys become custom properties
     */
    private static Mapping renamed(
            Mapping mapping, Map<String, String> names, @Nullable Set<String> kept) {
        List<Entry> entries = new ArrayList<>();
        List<YamlNode> custom = new ArrayList<>();
        Optional<Entry> own = mapping.entry("customProperties");
        own.ifPresent(it ->
                custom.addAll(it.value() instanceof Sequence list ? list.items() : List.of()));
        for (Entry entry : mapping.entries()) {
            String key = names.getOrDefault(entry.key(), entry.key());
            if (kept == null || kept.contains(key) || !key.equals(entry.key())) {
                if (!key.equals("customProperties")) {
                    entries.add(new Entry(entry.place(), key, entry.value()));
                }
            } else {
                custom.add(
                        new Mapping(
                                entry.place(),
                                List.of(
                                        entry(entry.place(), "property", entry.key()),
                                        new Entry(entry.place(), "value", entry.value()))));
            }
        }
        if (!custom.isEmpty()) {
            Location place = own.map(Entry::place).orElse(mapping.place());
            entries.add(new Entry(place, "customProperties", new Sequence(place, custom)));
        }
        return new Mapping(mapping.place(), entries);
    }
}
