package io.runink.slice.erasure;

import io.runink.api.error.Problem;
import io.runink.api.plan.ErasureWork;
import io.runink.api.plan.ErasureWork.Result;
import io.runink.json.Json;
import io.runink.slice.error.Failures;
import io.runink.spi.connector.Catalogue;
import io.runink.spi.connector.Connector;
import io.runink.spi.connector.SinkContext;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SourceReader;
import io.runink.spi.erasure.ErasingConnector;
import io.runink.spi.erasure.KeyValue;
import io.runink.spi.erasure.MatchingRows;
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
        if (values.isEmpty()) {
            return new Result(true, 0, 0, "", "", "");
        }
        MatchingRows.Deletion deletion = new MatchingRows.Deletion(0, "");
        try (MatchingRows rows = erasing.matching(sink(table, context), values)) {
            if (table.delete()) {
                deletion = rows.delete();
            }
            MatchingRows.Count left = rows.count();
            return new Result(
                    true, deletion.rows(), left.rows(), deletion.blocked(), left.retained(), "");
        } catch (UnsupportedOperationException e) {
            return Result.UNSUPPORTED;
        } catch (IOException | RuntimeException e) {
            Problem problem = Failures.remoteInput(table.uri(), e).problems().getFirst();
            String text = problem.code() + " " + problem.message() + "; " + problem.remedy();
            // A plugin's message could quote the key, and the result becomes part of a certificate.
            boolean quotes = values.stream().anyMatch(it -> quotes(text, it.text()));
            return Result.failed(deletion.rows(), quotes ? problem.code() : text);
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
