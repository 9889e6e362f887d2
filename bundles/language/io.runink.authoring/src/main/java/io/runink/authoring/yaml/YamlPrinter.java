package io.runink.authoring.yaml;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.util.StringQuotingChecker;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Writes trees as YAML or JSON, preserving key order. */
public final class YamlPrinter {

    /** Matches strings that no YAML version interprets as syntax or as another type. */
    private static final Pattern PLAIN =
            Pattern.compile("[A-Za-z_](?:[A-Za-z0-9_ ,./()+*%-]*[A-Za-z0-9_./()%])?");

    private static final Set<String> RESERVED =
            Set.of("true", "false", "yes", "no", "on", "off", "y", "n", "null", "nan", "inf");

    private static final YAMLFactory YAML =
            YAMLFactory.builder()
                    .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
                    .disable(YAMLGenerator.Feature.SPLIT_LINES)
                    .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES)
                    .enable(YAMLGenerator.Feature.INDENT_ARRAYS_WITH_INDICATOR)
                    .stringQuotingChecker(new Quoting())
                    .build();

    private static final class Quoting extends StringQuotingChecker {
        private static final long serialVersionUID = 1;

        @Override
        public boolean needToQuoteName(String name) {
            return needToQuoteValue(name);
        }

        @Override
        public boolean needToQuoteValue(String value) {
            return !PLAIN.matcher(value).matches()
                    || RESERVED.contains(value.toLowerCase(Locale.ROOT));
        }
    }

    private YamlPrinter() {}

    /** Returns the tree as a YAML document. */
    public static String yaml(YamlNode node) {
        StringWriter text = new StringWriter();
        try (JsonGenerator out = YAML.createGenerator(text)) {
            write(node, out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    /** Returns the tree as a JSON document. */
    public static String json(YamlNode node) {
        StringWriter text = new StringWriter();
        try (JsonGenerator out = new JsonFactory().createGenerator(text)) {
            DefaultIndenter indenter = new DefaultIndenter("  ", "\n");
            DefaultPrettyPrinter printer = new DefaultPrettyPrinter();
            printer.indentArraysWith(indenter);
            printer.indentObjectsWith(indenter);
            out.setPrettyPrinter(printer);
            write(node, out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.append('\n').toString();
    }

    private static void write(YamlNode node, JsonGenerator out) throws IOException {
        switch (node) {
            case YamlNode.Scalar scalar -> {
                switch (scalar.kind()) {
                    case TEXT -> out.writeString(scalar.text());
                    case NUMBER -> out.writeNumber(scalar.text());
                    case FLAG -> out.writeBoolean(scalar.text().equals("true"));
                    case NOTHING -> out.writeNull();
                }
            }
            case YamlNode.Sequence list -> {
                out.writeStartArray();
                for (YamlNode item : list.items()) {
                    write(item, out);
                }
                out.writeEndArray();
            }
            case YamlNode.Mapping mapping -> {
                out.writeStartObject();
                for (YamlNode.Entry entry : mapping.entries()) {
                    out.writeFieldName(entry.key());
                    write(entry.value(), out);
                }
                out.writeEndObject();
            }
        }
    }
}
