package io.runink.connector.http.task;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.filter.FilteringParserDelegate;
import com.fasterxml.jackson.core.filter.JsonPointerBasedFilter;
import com.fasterxml.jackson.core.filter.TokenFilter.Inclusion;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.cel.JsonExpression;
import io.runink.connector.http.client.HttpError;
import io.runink.connector.http.client.Links;
import io.runink.spi.connector.ColumnNames;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.task.TaskResult;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A response to a task's request.
 *
 * @param body the content, or null if it was cut off or is too large
 */
record Response(HttpResponse<?> head, byte @Nullable [] body) {

    private static final JsonFactory JSON = new JsonFactory();

    /** Enough for an error description. */
    private static final int EXCERPT_BYTES = 2048;

    int status() {
        return head.statusCode();
    }

    String location() {
        return head.headers().firstValue("Location").orElse("");
    }

    /** Returns the start of the body. It may contain personal data, so it is never in an error. */
    String excerpt(Template template) {
        String text = body == null ? "" : concealed(new String(body, UTF_8), template);
        return "status "
                + status()
                + " "
                + text.substring(0, Math.min(text.length(), EXCERPT_BYTES));
    }

    /** Also replaces what was derived from a secret: a Basic value or an OAuth token. */
    private String concealed(String text, Template template) {
        String sent = head.request().headers().firstValue("Authorization").orElse("");
        return template.concealed(
                Template.replace(text, sent.substring(sent.indexOf(' ') + 1), "{credential}"));
    }

    private byte[] content() {
        if (body == null) {
            throw unusable("is incomplete, or exceeds " + (TaskResult.BYTES_MAX >> 20) + " MiB");
        }
        return body;
    }

    /** Evaluates an expression over the members of the body, and over {@code http}. */
    @Nullable Object evaluate(String expression) throws IOException {
        ByteArrayOutputStream http = new ByteArrayOutputStream();
        try (JsonGenerator json = JSON.createGenerator(http)) {
            json.writeStartObject();
            json.writeObjectFieldStart("http");
            json.writeNumberField("status", status());
            json.writeStringField("body", new String(content(), UTF_8));
            json.writeObjectFieldStart("headers");
            for (Map.Entry<String, List<String>> it : head.headers().map().entrySet()) {
                json.writeStringField(
                        it.getKey().toLowerCase(Locale.ROOT).replace('-', '_'),
                        String.join(", ", it.getValue()));
            }
        }
        return JsonExpression.evaluate(expression, List.of(content(), http.toByteArray()));
    }

    /**
     * Returns the object, or the array of objects, at the option {@code rows} of each JSON value.
     */
    TaskResult rows(SourceContext source, Template template) throws IOException {
        String path = source.option("rows").orElse("");
        ColumnNames names = new ColumnNames(source.contract().fields());
        List<List<@Nullable String>> rows = new ArrayList<>();
        String pointer = "/" + path.replace("~", "~0").replace("/", "~1").replace('.', '/');
        try (JsonParser whole = JSON.createParser(content())) {
            JsonParser parser =
                    path.isEmpty()
                            ? whole
                            : new FilteringParserDelegate(
                                    whole,
                                    new JsonPointerBasedFilter(pointer),
                                    Inclusion.ONLY_INCLUDE_ALL,
                                    true);
            int matches = 0;
            parser.nextToken();
            do {
                matches++;
                if (parser.currentToken() != JsonToken.START_ARRAY) {
                    add(rows, row(parser, names, template));
                } else {
                    while (parser.nextToken() != JsonToken.END_ARRAY) {
                        add(rows, row(parser, names, template));
                    }
                }
            } while (parser.nextToken() != null);
            if (matches < whole.getParsingContext().getEntryCount()) {
                source.columns().warn(skipped(path));
            }
        } catch (JacksonException e) {
            throw unusable("is not valid JSON");
        }
        warnings(rows).forEach(source.columns()::warn);
        return new TaskResult.Done(names.all(), rows);
    }

    private static Problem skipped(String path) {
        return HttpError.RESPONSE.problem(
                "JSON values in the response that have no '" + path + "' were skipped",
                "check whether the service reported an error in them");
    }

    private static void add(List<List<@Nullable String>> rows, List<@Nullable String> row) {
        if (rows.size() == TaskResult.ROWS_MAX) {
            throw unusable("has more than " + TaskResult.ROWS_MAX + " rows");
        }
        rows.add(row);
    }

    /**
     * These are not failures, because a task may intend to read only the first page or a status.
     */
    private List<Problem> warnings(List<List<@Nullable String>> rows) {
        List<Problem> warnings = new ArrayList<>();
        if (mayHaveNextPage()) {
            warnings.add(
                    HttpError.SINGLE_PAGE.problem(
                            "a task reads only one page, but the response's Link header"
                                    + " may refer to another",
                            "request a larger page, or read all pages with a source"
                                    + " that has next=\"link\""));
        }
        if (!rows.isEmpty() && rows.stream().flatMap(List::stream).allMatch(Objects::isNull)) {
            warnings.add(
                    HttpError.RESPONSE.problem(
                            "the response has no value for any column of the contract",
                            "if its rows are nested, specify their path, as in rows=\"data\""));
        }
        return warnings;
    }

    private boolean mayHaveNextPage() {
        try {
            return Links.next(head.headers().allValues("Link")).isPresent();
        } catch (IllegalArgumentException malformed) {
            return true;
        }
    }

    private List<@Nullable String> row(JsonParser parser, ColumnNames names, Template template)
            throws IOException {
        if (parser.currentToken() != JsonToken.START_OBJECT) {
            throw unusable("has neither an object nor an array of objects as its rows");
        }
        List<@Nullable String> row = new ArrayList<>();
        names.all().forEach(_ -> row.add(null));
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            int column = names.find(parser.currentName());
            if (parser.nextToken() != JsonToken.VALUE_NULL && column >= 0) {
                String value = text(parser);
                // The match may be a coincidence, so replacing it could corrupt the row.
                if (!concealed(value, template).equals(value)) {
                    throw HttpError.RESPONSE.exception(
                            "the service accepted the request, but column '%s' contains a secret"
                                    .formatted(names.all().get(column)),
                            "remove the column from the contract, or use a longer secret");
                }
                row.set(column, value);
            } else {
                parser.skipChildren();
            }
        }
        return row;
    }

    private static String text(JsonParser parser) throws IOException {
        if (parser.currentToken().isScalarValue()) {
            return parser.getText();
        }
        StringWriter text = new StringWriter();
        try (JsonGenerator json = JSON.createGenerator(text)) {
            do {
                json.copyCurrentEventExact(parser);
            } while (!json.getOutputContext().inRoot() && parser.nextToken() != null);
        }
        return text.toString();
    }

    static RuninkException unusable(String problem) {
        return HttpError.RESPONSE.exception(
                "the service accepted the request, but its response " + problem,
                "compare the task's options with the response, which 'runi runs logs' shows");
    }
}
