package io.runink.authoring.yaml;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLParser;
import io.runink.api.error.ErrorCode;
import io.runink.api.error.Location;
import io.runink.api.error.Outcome;
import io.runink.api.error.Problem;
import io.runink.authoring.text.Excerpt;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.error.MarkedYAMLException;

/**
 * Parses a single YAML or JSON document. Limits depth and alias expansion, so that a small input
 * cannot produce a huge tree. Rejects duplicate keys, because parsers disagree on which one wins.
 */
public final class YamlParser {

    /** Maximum nesting depth. */
    static final int DEPTH_MAX = 50;

    /** Maximum number of values after expanding aliases. */
    static final int NODES_MAX = 200_000;

    /** Maximum length of a number, and maximum magnitude of its exponent. */
    private static final int NUMBER_LENGTH_MAX = 100;

    /** Matches JSON numbers. YAML allows additional forms, such as {@code +5} and {@code .5}. */
    private static final Pattern JSON_NUMBER =
            Pattern.compile("-?(0|[1-9][0-9]*)(\\.[0-9]+)?([eE][+-]?[0-9]+)?");

    /** Parses {@code no} as a string, as in YAML 1.2, so that it can be a country code. */
    private static final YAMLFactory FACTORY =
            YAMLFactory.builder()
                    .enable(YAMLParser.Feature.PARSE_BOOLEAN_LIKE_WORDS_AS_STRINGS)
                    .build();

    private static final JsonFactory JSON = new JsonFactory();

    /** Matches the start of a JSON object, or of an array of objects. */
    private static final Pattern JSON_START = Pattern.compile("[\\s\\[]*+\\{\\s*+\"");

    /** An anchored value and its total number of nodes. */
    private record Anchored(YamlNode node, int nodes) {}

    /** A parse error at the current position. */
    private static final class Fault extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final transient Problem problem;

        Fault(Problem problem) {
            super(problem.message(), null, false, false);
            this.problem = problem;
        }
    }

    private final String file;
    private final ErrorCode code;
    private final JsonParser parser;
    private final Map<String, Anchored> anchors = new HashMap<>();
    private int nodes;

    private YamlParser(String file, JsonParser parser, ErrorCode code) {
        this.file = file;
        this.parser = parser;
        this.code = code;
    }

    /**
     * Parses a document.
     *
     * @param code the error code for an invalid document
     */
    public static Outcome<YamlNode> parse(String file, String text, ErrorCode code) {
        String plain = text.startsWith("\uFEFF") ? text.substring(1) : text;
        if (!JSON_START.matcher(plain).lookingAt()) {
            return parse(FACTORY, file, plain, code);
        }
        // The YAML parser rejects some valid JSON, such as tabs. YAML can also start like JSON.
        Outcome<YamlNode> json = parse(JSON, file, plain, code);
        return json instanceof Outcome.Refused<YamlNode>
                        && parse(FACTORY, file, plain, code) instanceof Outcome.Done<YamlNode> yaml
                ? yaml
                : json;
    }

    private static Outcome<YamlNode> parse(
            JsonFactory factory, String file, String text, ErrorCode code) {
        try (JsonParser parser = factory.createParser(text)) {
            return Outcome.done(new YamlParser(file, parser, code).document());
        } catch (Fault e) {
            return Outcome.refused(e.problem);
        } catch (JsonProcessingException e) {
            return Outcome.refused(syntax(file, factory.getFormatName(), e, code));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Problem syntax(
            String file, String format, JsonProcessingException e, ErrorCode code) {
        JsonLocation at = e.getLocation();
        Location place =
                at == null || at.getLineNr() < 1
                        ? Location.of(file)
                        : new Location(file, at.getLineNr(), Math.max(0, at.getColumnNr()));
        String said =
                e.getCause() instanceof MarkedYAMLException marked && marked.getProblem() != null
                        ? marked.getProblem()
                        : e.getOriginalMessage();
        return code.at(
                place,
                "the file is not valid "
                        + format
                        + ": "
                        + Excerpt.of(said.lines().findFirst().orElse("")),
                "check the quotes and indentation on this line and the previous one");
    }

    private YamlNode document() throws IOException {
        JsonToken first = parser.nextToken();
        if (first == null) {
            throw fault("the file is empty", "add a YAML document");
        }
        YamlNode node = node(first, 0);
        if (parser.nextToken() != null) {
            throw fault("the file contains a second document", "move it to a separate file");
        }
        return node;
    }

    private Fault fault(String message, String remedy) {
        return new Fault(code.at(place(), message, remedy));
    }

    private Location place() {
        JsonLocation at = parser.currentTokenLocation();
        return at == null || at.getLineNr() < 1
                ? Location.of(file)
                : new Location(file, at.getLineNr(), Math.max(0, at.getColumnNr()));
    }

    private YamlNode node(JsonToken token, int depth) throws IOException {
        if (depth > DEPTH_MAX) {
            throw fault(
                    "values are nested more than " + DEPTH_MAX + " levels deep",
                    "reduce the nesting");
        }
        count(1);
        if (parser instanceof YAMLParser yaml && yaml.isCurrentAlias()) {
            return repeated(parser.getText());
        }
        int before = nodes;
        String anchor = parser instanceof YAMLParser yaml ? yaml.getObjectId() : null;
        YamlNode node =
                switch (token) {
                    case START_OBJECT -> mapping(depth);
                    case START_ARRAY -> sequence(depth);
                    default -> scalar(token);
                };
        if (anchor != null) {
            anchors.put(anchor, new Anchored(node, nodes - before));
        }
        return node;
    }

    private void count(int more) {
        nodes += more;
        if (nodes > NODES_MAX) {
            throw fault(
                    "the document has more than " + NODES_MAX + " values after expanding aliases",
                    "split it, or use fewer aliases");
        }
    }

    private YamlNode repeated(String alias) {
        Anchored anchored = anchors.get(alias);
        if (anchored == null) {
            throw fault(
                    "alias '*" + Excerpt.of(alias) + "' does not refer to a complete earlier value",
                    "add the anchor '&" + Excerpt.of(alias) + "' to an earlier value");
        }
        count(anchored.nodes());
        return anchored.node();
    }

    private YamlNode mapping(int depth) throws IOException {
        Location place = place();
        List<YamlNode.Entry> entries = new ArrayList<>();
        Map<String, Location> seen = new HashMap<>();
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            Location at = place();
            String key = parser.currentName();
            Location first = seen.putIfAbsent(key, at);
            if (first != null) {
                throw fault(
                        "duplicate key '" + Excerpt.of(key) + "', first at " + first, "remove one");
            }
            entries.add(new YamlNode.Entry(at, key, node(parser.nextToken(), depth + 1)));
        }
        return new YamlNode.Mapping(place, entries);
    }

    private YamlNode sequence(int depth) throws IOException {
        Location place = place();
        List<YamlNode> items = new ArrayList<>();
        for (JsonToken it = parser.nextToken(); ended(it); it = parser.nextToken()) {
            items.add(node(it, depth + 1));
        }
        return new YamlNode.Sequence(place, items);
    }

    private static boolean ended(@Nullable JsonToken token) {
        return token != null && token != JsonToken.END_ARRAY;
    }

    private YamlNode scalar(JsonToken token) throws IOException {
        String text = parser.getText();
        YamlNode.Kind kind =
                switch (token) {
                    case VALUE_TRUE, VALUE_FALSE -> YamlNode.Kind.FLAG;
                    case VALUE_NULL -> YamlNode.Kind.NOTHING;
                    case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT ->
                            decimal(text) ? YamlNode.Kind.NUMBER : YamlNode.Kind.TEXT;
                    default -> YamlNode.Kind.TEXT;
                };
        String plain =
                switch (kind) {
                    case FLAG -> token == JsonToken.VALUE_TRUE ? "true" : "false";
                    case NOTHING -> "";
                    case NUMBER ->
                            JSON_NUMBER.matcher(text).matches()
                                    ? text
                                    : new BigDecimal(text).toPlainString();
                    case TEXT -> text;
                };
        return new YamlNode.Scalar(place(), kind, plain);
    }

    /**
     * Returns whether the text is a decimal number. YAML-only forms such as {@code .inf} and {@code
     * 0x1F} remain strings.
     */
    private static boolean decimal(String text) {
        if (text.length() > NUMBER_LENGTH_MAX) {
            return false;
        }
        try {
            return Math.abs((long) new BigDecimal(text).scale()) <= NUMBER_LENGTH_MAX;
        } catch (NumberFormatException e) {
            return false;
        }
    }
}
