package io.runink.slice.erasure;

import io.runink.api.error.Problem;
import io.runink.api.plan.ErasureWork;
import io.runink.api.plan.ErasureWork.Result;
import io.runink.json.Json;
import io.runink.slice.erasure.RowVersions.Selection;
import io.runink.slice.error.Failures;
import io.runink.spi.connector.Catalogue;
import io.runink.spi.connector.Connector;
import io.runink.spi.connector.SinkContext;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SourceReader;
import io.runink.spi.erasure.ErasingConnector;
import io.runink.spi.erasure.KeyValue;
import io.runink.spi.erasure.MatchingRows;
import io.runink.spi.erasure.ReadableRows;
import io.runink.spi.secret.Secrets;
import io.runink.spi.storage.CatalogueRows;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.arrow.memory.BufferAllocator;

/**
 * Counts or deletes a person's rows in tables, and presents the results as a catalog with one entry
 * for each table.
 *
 * @param run the ID of the run that does the work
 */
public record ErasureSource(Connector connector, String run, BufferAllocator allocator)
        implements Connector {

    private static final int BATCH_ROWS = 1024;

    private static final String NO_VERSIONS =
            "its connector cannot search the other versions of a row; update the plugin, or"
                    + " delete those versions yourself";

    private static final String NO_VALUES = "a connector that cannot read rows; update the plugin";

    @Override
    public String scheme() {
        return connector.scheme();
    }

    @Override
    public SourceReader catalogue(SourceContext context) {
        byte[] json = Base64.getDecoder().decode(context.option(ErasureWork.TABLES).orElseThrow());
        return new CatalogueRows(
                context,
                BATCH_ROWS,
                () ->
                        results(Json.read(json, ErasureWork.class), context).stream()
                                .map(it -> Map.of(Catalogue.COMMENT, Json.text(it)))
                                .toList());
    }

    /** Tries blocked tables again while others lose rows, which deletes children before parents. */
    List<Result> results(ErasureWork work, SourceContext context) {
        List<Result> results =
                new ArrayList<>(Collections.nCopies(work.tables().size(), Result.UNSUPPORTED));
        if (!(connector instanceof ErasingConnector erasing)) {
            return results;
        }
        String person = new String(context.secrets().open(work.secret()), StandardCharsets.UTF_8);
        List<Integer> open = IntStream.range(0, results.size()).boxed().toList();
        while (!open.isEmpty()) {
            open.forEach(
                    it -> results.set(it, erase(erasing, work.tables().get(it), person, context)));
            boolean progress =
                    open.stream()
                            .map(results::get)
                            .anyMatch(it -> it.deleted() > 0 && it.blocked().isEmpty());
            open =
                    open.stream()
                            .filter(it -> progress && !results.get(it).blocked().isEmpty())
                            .toList();
        }
        return results;
    }

    private Result erase(
            ErasingConnector erasing, ErasureWork.Table table, String key, SourceContext context) {
        List<KeyValue> values = new KeyValues(context.secrets(), allocator).of(key, table.keys());
        ErasureWork.Values wanted = table.values();
        if (values.isEmpty()) {
            return new Result(true, 0, 0, "", "", "", wanted == null ? null : Map.of());
        }
        SinkContext sink = sink(table, context);
        List<KeyValue> used = new ArrayList<>(values);
        RowVersions.Table opener =
                anyOf -> {
                    anyOf.forEach(used::addAll);
                    return erasing.selecting(sink, anyOf);
                };
        long deleted = 0;
        try {
            if (wanted != null) {
                return digests(opener, table, values, wanted);
            }
            Optional<Selection> selection = versions(opener, table, values);
            String blocked = selection.map(Selection::undecided).orElse("");
            try (MatchingRows rows =
                    selection.isPresent()
                            ? opener.open(selection.get().anyOf())
                            : erasing.matching(sink, values)) {
                if (table.delete() && blocked.isEmpty()) {
                    MatchingRows.Deletion deletion = rows.delete();
                    deleted = deletion.rows();
                    blocked = deletion.blocked();
                }
                MatchingRows.Count left = rows.count();
                boolean unsearched = table.versions() != null && selection.isEmpty();
                String retained =
                        unsearched && left.retained().isEmpty() ? NO_VERSIONS : left.retained();
                return new Result(true, deleted, left.rows(), blocked, retained, "");
            }
        } catch (UnsupportedOperationException e) {
            return wanted == null ? Result.UNSUPPORTED : Result.failed(0, NO_VALUES);
        } catch (IOException | RuntimeException e) {
            Problem problem = Failures.remoteInput(table.uri(), e).problems().getFirst();
            String text = problem.code() + " " + problem.message() + "; " + problem.remedy();
            // A plugin's message could quote a value, and the result becomes part of a certificate.
            boolean quotes = used.stream().anyMatch(it -> quotes(text, it.text()));
            return Result.failed(deleted, quotes ? problem.code() : text);
        }
    }

    /** Returns nothing if the table has no versions, or its connector cannot read them. */
    private static Optional<Selection> versions(
            RowVersions.Table opener, ErasureWork.Table table, List<KeyValue> values)
            throws IOException {
        ErasureWork.Versions columns = table.versions();
        try {
            return columns == null
                    ? Optional.empty()
                    : Optional.of(new RowVersions(opener, columns, values).select());
        } catch (UnsupportedOperationException _) {
            return Optional.empty();
        }
    }

    /** An undecided version supplies no values, but does not make one count as shared either. */
    private static Result digests(
            RowVersions.Table opener,
            ErasureWork.Table table,
            List<KeyValue> values,
            ErasureWork.Values wanted)
            throws IOException {
        Selection selection = versions(opener, table, values).orElse(Selection.of(values));
        try (ReadableRows rows =
                opener.open(wanted.among().isEmpty() ? selection.certain() : selection.anyOf())) {
            return new Result(true, 0, 0, "", "", "", ValueDigests.of(rows, wanted));
        }
    }

    private static boolean quotes(String text, String value) {
        return Pattern.compile("(?i)(?<![\\w-])" + Pattern.quote(value) + "(?![\\w-])")
                .matcher(text)
                .find();
    }

    private SinkContext sink(ErasureWork.Table table, SourceContext context) {
        return new SinkContext(
                run,
                "",
                table.uri(),
                OutputStream.nullOutputStream(),
                context.configuration(),
                new OwnSecrets(context.secrets(), table.secrets()),
                context.network(),
                table.options(),
                context.format(),
                context.needed());
    }

    /** Hides the secrets of the key and the masks from the connector, but not that of a role. */
    private record OwnSecrets(Secrets all, List<String> names) implements Secrets {

        @Override
        public byte[] open(String name) {
            return (names.contains(name) || !all.names().contains(name) ? all : NONE).open(name);
        }
    }
}
