package io.runink.slice.trial;

import io.runink.json.Json;
import io.runink.slice.error.Failures;
import io.runink.spi.change.ChangeConnector;
import io.runink.spi.connector.Catalogue;
import io.runink.spi.connector.Connector;
import io.runink.spi.connector.SourceColumns;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SourceReader;
import io.runink.spi.storage.CatalogueRows;
import io.runink.support.run.LogWork;
import java.io.IOException;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Inspects or releases a change log, and presents its state as a catalog with one entry. */
public record LogWorkSource(Connector connector) implements Connector {

    private static final int BATCH_ROWS = 1024;

    @Override
    public String scheme() {
        return connector.scheme();
    }

    @Override
    public SourceReader catalogue(SourceContext context) {
        if (!(connector instanceof ChangeConnector changes)) {
            throw Failures.connector(context.uri(), "cannot read a change log", "a build that can");
        }
        return new CatalogueRows(
                context,
                BATCH_ROWS,
                () -> List.of(Map.of(Catalogue.COMMENT, Json.text(execute(changes, context)))));
    }

    private static ChangeConnector.Status execute(ChangeConnector changes, SourceContext context)
            throws IOException {
        byte[] json = Base64.getDecoder().decode(context.option(LogWork.OPTION).orElseThrow());
        LogWork work = Json.read(json, LogWork.class);
        List<SourceContext> members =
                work.tables().stream().map(it -> member(it, context)).toList();
        if (!work.release()) {
            return changes.inspect(work.consumer(), members);
        }
        changes.release(work.consumer(), members.getFirst());
        return new ChangeConnector.Status(List.of(), List.of(), -1);
    }

    private static SourceContext member(LogWork.Table table, SourceContext context) {
        Map<String, List<String>> options = new HashMap<>(context.options());
        options.keySet().removeAll(List.of("look", LogWork.OPTION));
        options.putAll(table.options());
        return new SourceContext(
                table.uri(),
                context.input(),
                table.contract(),
                context.configuration(),
                context.secrets(),
                context.network(),
                options,
                SourceColumns.of(table.contract()),
                table.position(),
                context.format(),
                context.needed());
    }
}
