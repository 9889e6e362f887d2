package io.runink.authoring.odcs;

import static io.runink.authoring.odcs.Shape.Single.ANY;
import static io.runink.authoring.odcs.Shape.Single.BOUND;
import static io.runink.authoring.odcs.Shape.Single.COUNT;
import static io.runink.authoring.odcs.Shape.Single.DAY;
import static io.runink.authoring.odcs.Shape.Single.FLAG;
import static io.runink.authoring.odcs.Shape.Single.ID;
import static io.runink.authoring.odcs.Shape.Single.MOMENT;
import static io.runink.authoring.odcs.Shape.Single.NUMBER;
import static io.runink.authoring.odcs.Shape.Single.SCALAR;
import static io.runink.authoring.odcs.Shape.Single.TEXT;
import static io.runink.authoring.odcs.Shape.Single.WHOLE;
import static java.util.Map.entry;

import io.runink.authoring.odcs.Shape.Choice;
import io.runink.authoring.odcs.Shape.Either;
import io.runink.authoring.odcs.Shape.Keys;
import io.runink.authoring.odcs.Shape.ListOf;
import io.runink.authoring.yaml.YamlNode.Mapping;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The structure of Open Data Contract Standard 3.1. Version 3.0 differs in a few values. Where the
 * text of the standard and its JSON Schema disagree, the text takes precedence, as the standard
 * specifies.
 */
final class OdcsShapes {

    static final List<String> DIMENSIONS =
            List.of(
                    "accuracy",
                    "completeness",
                    "conformity",
                    "consistency",
                    "coverage",
                    "timeliness",
                    "uniqueness");

    private static final ListOf TEXTS = new ListOf(TEXT);

    private static final ListOf CUSTOM =
            new ListOf(
                    new Keys("a custom property")
                            .with(TEXT, "property!", "description")
                            .with(ANY, "value!")
                            .with(ID, "id"));

    private static final ListOf DEFINITIONS =
            new ListOf(
                    new Keys("an authoritative definition")
                            .with(TEXT, "url!", "type!", "description")
                            .with(ID, "id"));

    private static final Keys QUALITY =
            described(new Keys("a quality rule"))
                    .with(TEXT, "name", "businessImpact", "method", "schedule", "scheduler")
                    .with(TEXT, "severity", "unit")
                    .with(new Choice(DIMENSIONS), "dimension")
                    .with(Choice.of("text", "library", "sql", "custom"), "type")
                    .varying(OdcsShapes::quality)
                    .checked(OdcsConstraints::quality);

    private static final Shape REFERENCE = new Either(TEXTS, TEXT);

    private static final Keys TO_OTHERS =
            new Keys("a property's relationship")
                    .with(Choice.of("foreignKey"), "type")
                    .with(REFERENCE, "to!")
                    .with(CUSTOM, "customProperties")
                    .checked(OdcsConstraints::relationship);

    private static final Keys BETWEEN_OBJECTS =
            new Keys("a schema object's relationship")
                    .with(Choice.of("foreignKey"), "type")
                    .with(REFERENCE, "from!", "to!")
                    .with(CUSTOM, "customProperties")
                    .checked(OdcsConstraints::relationship);

    private static final Keys PROPERTY = property(new Keys("a property").with(TEXT, "name!"));

    private static final Keys ITEMS = property(new Keys("the items of an array"));

    private static final Keys OBJECT =
            described(new Keys("a schema object"))
                    .with(TEXT, "name!", "physicalName", "physicalType", "businessName")
                    .with(TEXT, "dataGranularityDescription")
                    .with(Choice.of("object"), "logicalType")
                    .with(new ListOf(PROPERTY), "properties")
                    .with(new ListOf(BETWEEN_OBJECTS), "relationships")
                    .with(new ListOf(QUALITY), "quality")
                    .checked(OdcsConstraints::properties);

    private static final Keys ROLE =
            new Keys("a role")
                    .with(TEXT, "role!", "description", "access")
                    .with(TEXT, "firstLevelApprovers", "secondLevelApprovers")
                    .with(CUSTOM, "customProperties")
                    .with(ID, "id");

    private static final ListOf MEMBERS =
            new ListOf(
                    described(new Keys("a team member"))
                            .with(TEXT, "username!", "name", "role", "replacedByUsername")
                            .with(DAY, "dateIn", "dateOut"));

    /** The additional keys of each server type. */
    private static final Map<String, String> SERVERS =
            Map.ofEntries(
                    entry("api", "location!"),
                    entry("athena", "stagingDir! schema! catalog regionName"),
                    entry("azure", "location! format! delimiter"),
                    entry("bigquery", "project! dataset!"),
                    entry("clickhouse", "host! port! database!"),
                    entry("cloudsql", "host! port! database! schema!"),
                    entry("databricks", "catalog! schema! host"),
                    entry("db2", "host! port! database! schema"),
                    entry("denodo", "host! port! database"),
                    entry("dremio", "host! port! schema"),
                    entry("duckdb", "database! schema"),
                    entry("glue", "account! database! location format"),
                    entry("hive", "host! database! port"),
                    entry("impala", "host! database! port"),
                    entry("informix", "host! database! port"),
                    entry("kafka", "host! format"),
                    entry("kinesis", "region format"),
                    entry("local", "path! format!"),
                    entry("mysql", "host! port! database!"),
                    entry("oracle", "host! port! serviceName!"),
                    entry("postgres", "host! port! database! schema!"),
                    entry("postgresql", "host! port! database! schema!"),
                    entry("presto", "host! catalog schema"),
                    entry("pubsub", "project!"),
                    entry("redshift", "database! schema! host region account"),
                    entry("s3", "location! endpointUrl format delimiter"),
                    entry("sftp", "location! format delimiter"),
                    entry("snowflake", "account! database! schema! host port warehouse"),
                    entry("sqlserver", "host! database! schema! port"),
                    entry("synapse", "host! port! database!"),
                    entry("trino", "host! port! catalog! schema!"),
                    entry("vertica", "host! port! database! schema!"),
                    entry("zen", "host! database! port"),
                    entry(
                            "custom",
                            "account catalog database dataset delimiter endpointUrl format host"
                                    + " location path port project region regionName schema"
                                    + " serviceName stagingDir stream warehouse"));

    private static final Keys SERVER =
            new Keys("a server")
                    .with(TEXT, "server!", "description", "environment")
                    .with(new Choice(SERVERS.keySet().stream().sorted().toList()), "type!")
                    .with(new ListOf(ROLE), "roles")
                    .with(CUSTOM, "customProperties")
                    .with(ID, "id")
                    .varying(OdcsShapes::server);

    static final Keys CONTRACT =
            new Keys("the contract")
                    .with(TEXT, "version!", "id!", "status!", "name", "tenant", "domain")
                    .with(TEXT, "dataProduct", "slaDefaultElement")
                    .with(Choice.of("DataContract"), "kind!")
                    .with(TEXT, "apiVersion!")
                    .with(TEXTS, "tags")
                    .with(new ListOf(SERVER), "servers")
                    .with(
                            new Keys("the description")
                                    .with(TEXT, "usage", "purpose", "limitations")
                                    .with(DEFINITIONS, "authoritativeDefinitions")
                                    .with(CUSTOM, "customProperties"),
                            "description")
                    .with(new ListOf(OBJECT), "schema")
                    .with(
                            new ListOf(
                                    new Keys("a support channel")
                                            .with(TEXT, "channel!", "url", "description", "tool")
                                            .with(TEXT, "scope", "invitationUrl")
                                            .with(CUSTOM, "customProperties")
                                            .with(ID, "id")),
                            "support")
                    .with(
                            new Keys("the price")
                                    .with(NUMBER, "priceAmount")
                                    .with(TEXT, "priceCurrency", "priceUnit")
                                    .with(ID, "id"),
                            "price")
                    .with(
                            new Either(
                                    MEMBERS,
                                    described(new Keys("the team"))
                                            .with(TEXT, "name")
                                            .with(MEMBERS, "members")),
                            "team")
                    .with(new ListOf(ROLE), "roles")
                    .with(
                            new ListOf(
                                    new Keys("a service-level property")
                                            .with(TEXT, "property!", "unit", "element", "driver")
                                            .with(TEXT, "description", "scheduler", "schedule")
                                            .with(SCALAR, "value!", "valueExt")
                                            .with(ID, "id")),
                            "slaProperties")
                    .with(DEFINITIONS, "authoritativeDefinitions")
                    .with(CUSTOM, "customProperties")
                    .with(MOMENT, "contractCreatedTs")
                    .checked(OdcsConstraints::contract);

    private OdcsShapes() {}

    /** Adds the descriptive keys that most elements share. */
    private static Keys described(Keys keys) {
        return keys.with(TEXT, "description")
                .with(TEXTS, "tags")
                .with(DEFINITIONS, "authoritativeDefinitions")
                .with(CUSTOM, "customProperties")
                .with(ID, "id");
    }

    private static Keys property(Keys keys) {
        return described(keys)
                .with(TEXT, "name", "physicalName", "physicalType", "businessName")
                .with(TEXT, "classification", "encryptedName")
                .with(TEXT, "transformLogic", "transformDescription")
                .with(TEXTS, "transformSourceObjects")
                .with(FLAG, "primaryKey", "required", "unique", "partitioned")
                .with(FLAG, "criticalDataElement")
                .with(WHOLE, "primaryKeyPosition", "partitionKeyPosition")
                .with(new Choice(List.copyOf(LogicalTypes.NAMES)), "logicalType")
                .with(new ListOf(ANY), "examples")
                .with(new ListOf(TO_OTHERS), "relationships")
                .with(new ListOf(QUALITY), "quality")
                .varying(OdcsShapes::nested)
                .checked(OdcsConstraints::properties);
    }

    /** Returns the keys that depend on a property's type. */
    private static Keys nested(Mapping property) {
        Keys keys = new Keys("a property");
        String type = property.text("logicalType");
        if (type.equals("array") || type.isEmpty()) {
            keys.with(ITEMS, "items");
        }
        if (type.equals("object") || type.isEmpty()) {
            keys.with(new ListOf(PROPERTY), "properties");
        }
        return keys.with(options(type), "logicalTypeOptions");
    }

    private static Shape options(String type) {
        Keys keys = new Keys("the options of type '" + type + "'");
        return switch (type) {
            case "string" ->
                    keys.with(COUNT, "minLength", "maxLength").with(TEXT, "pattern", "format");
            case "date" -> bounds(keys).with(TEXT, "format");
            case "timestamp", "time" ->
                    bounds(keys).with(TEXT, "format", "defaultTimezone").with(FLAG, "timezone");
            case "integer" ->
                    bounds(keys)
                            .with(NUMBER, "multipleOf")
                            .with(new Choice(LogicalTypes.INTEGERS), "format");
            case "number" ->
                    bounds(keys).with(NUMBER, "multipleOf").with(Choice.of("f32", "f64"), "format");
            case "object" ->
                    keys.with(COUNT, "minProperties", "maxProperties").with(TEXTS, "required");
            case "array" -> keys.with(COUNT, "minItems", "maxItems").with(FLAG, "uniqueItems");
            case "boolean" -> keys;
            default -> ANY;
        };
    }

    private static Keys bounds(Keys keys) {
        return keys.with(BOUND, "minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum");
    }

    private static Keys quality(Mapping rule) {
        Keys keys = new Keys("a quality rule");
        String type = OdcsConstraints.qualityType(rule);
        if (type.equals("library") || type.equals("sql")) {
            keys.with(SCALAR, "mustBe", "mustNotBe")
                    .with(NUMBER, "mustBeGreaterThan", "mustBeGreaterOrEqualTo")
                    .with(NUMBER, "mustBeLessThan", "mustBeLessOrEqualTo")
                    .with(new ListOf(NUMBER), "mustBeBetween", "mustNotBeBetween");
        }
        return switch (type) {
            case "library" ->
                    keys.with(new Choice(QualityMetric.NAMES), "metric")
                            .with(TEXT, "rule")
                            // OdcsConstraints reports these as misplaced.
                            .with(ANY, "validValues", "missingValues", "pattern", "properties")
                            .with(
                                    new Keys("the arguments")
                                            .with(new ListOf(SCALAR), "validValues")
                                            .with(new ListOf(SCALAR), "missingValues")
                                            .with(TEXT, "pattern")
                                            .with(TEXTS, "properties"),
                                    "arguments");
            case "sql" -> keys.with(TEXT, "query!");
            case "custom" -> keys.with(TEXT, "engine!").with(ANY, "implementation!");
            default -> keys;
        };
    }

    private static @Nullable Keys server(Mapping server) {
        String keys = SERVERS.get(server.text("type"));
        if (keys == null) {
            return null;
        }
        Keys own = new Keys("a server").with(TEXT, keys.split(" ", -1));
        if (keys.contains("port")) {
            own.with(SCALAR, keys.contains("port!") ? "port!" : "port");
        }
        return own;
    }
}
