package io.runink.authoring.herd;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import io.runink.api.error.Location;
import io.runink.api.error.Outcome;
import io.runink.api.herd.Connection;
import io.runink.api.herd.Environment;
import io.runink.api.herd.EnvironmentFile;
import io.runink.api.herd.Herd;
import io.runink.api.plugin.ConnectorDescriptor;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Parses an environment file. */
public final class EnvironmentParser {

    /** Maximum length in characters, which is enough for a thousand connections. */
    private static final int SIZE_MAX = 256 * 1024;

    private final HerdValues values;

    private EnvironmentParser(HerdValues values) {
        this.values = values;
    }

    /** See {@link io.runink.api.herd.EnvironmentReader#environment}. */
    public static Outcome<EnvironmentFile> parse(
            String name,
            String text,
            List<ConnectorDescriptor> connectors,
            UnaryOperator<String> files) {
        String file = EnvironmentFile.path(name);
        if (text.length() > SIZE_MAX) {
            return Outcome.refused(
                    HerdError.TOO_LARGE.at(
                            Location.of(file),
                            "the file has %d characters, but the limit is %d"
                                    .formatted(text.length(), SIZE_MAX),
                            "remove unused connections and parameters"));
        }
        String plain = text.startsWith("\uFEFF") ? text.substring(1) : text;
        JsonNode root;
        try {
            root = HerdParser.TOML.readTree(plain);
        } catch (JacksonException e) {
            return Outcome.refused(HerdParser.syntax(file, e, plain));
        }
        HerdValues values = new HerdValues(new TomlKeyLocations(file, plain));
        EnvironmentFile parsed =
                new EnvironmentParser(values)
                        .read(name, root, new ConnectionParser(values, connectors, files));
        return values.problems().isEmpty()
                ? Outcome.done(parsed)
                : Outcome.refused(values.problems());
    }

    private EnvironmentFile read(String name, JsonNode root, ConnectionParser parser) {
        values.refuseUnknownKeys(
                root, "", List.of("server", "herd", "project", "connections", "parameters"));
        String herd = name(root, "herd", name);
        String project = root.has("project") ? name(root, "project", herd) : herd;
        SortedMap<String, Connection> connections = new TreeMap<>();
        values.table(root, "connections")
                .properties()
                .forEach(it ->
                        parser.read(it.getKey(), it.getValue())
                                .ifPresent(connection -> connections.put(it.getKey(), connection)));
        return new EnvironmentFile(
                EnvironmentFile.path(name),
                server(root.path("server")),
                herd,
                project,
                new Environment(name, connections, parameters(values.table(root, "parameters"))));
    }

    private String server(JsonNode node) {
        if (!node.isMissingNode() && !(node.isTextual() && node.textValue().matches("[^\\s@]+"))) {
            values.error(
                    HerdError.VALUE,
                    "server",
                    "'server' is not a URL without credentials or the name of a context",
                    "write server = \"https://runink.example.org\"");
        }
        return node.asText();
    }

    private String name(JsonNode root, String key, String standard) {
        String name = root.has(key) ? root.path(key).asText() : standard;
        if (!Herd.validName(name)) {
            values.error(
                    HerdError.ID,
                    key,
                    "'" + name + "' is not a valid " + key + " name",
                    "write "
                            + key
                            + " = \"shop\", using 1 to 63 characters from a-z, 0-9 and "
                            + "-, starting with a letter and not ending with a hyphen");
        }
        return name;
    }

    private SortedMap<String, String> parameters(JsonNode table) {
        SortedMap<String, String> parameters = new TreeMap<>();
        for (var entry : table.properties()) {
            JsonNode value = entry.getValue();
            if (value.isContainerNode()) {
                values.invalid(
                        "parameters." + entry.getKey(),
                        value,
                        "a string, number, boolean or date",
                        "write country = \"DE\"");
            }
            parameters.put(entry.getKey(), text(value));
        }
        return parameters;
    }

    /** The parser reads {@code 100.0} as {@code 1E+2}. Huge exponents are not expanded. */
    private static String text(JsonNode value) {
        return value.isBigDecimal() && Math.abs(value.decimalValue().scale()) < 100
                ? value.decimalValue().toPlainString()
                : value.asText();
    }
}
