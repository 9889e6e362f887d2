package io.runink.duckdb;

import io.runink.api.dag.QueryAnalyzer.Analysis;
import io.runink.api.dag.QueryAnalyzer.Column;
import io.runink.api.dag.QueryAnalyzer.Failure;
import io.runink.api.dag.QueryAnalyzer.Query;
import io.runink.json.Json;
import io.runink.posix.TextChannel;
import io.runink.spi.isolation.ControlChannel;
import java.util.List;
import java.util.Map;

/** The entry point of the isolated process that analyzes one query for the compiler. */
public final class AnalyzerMain {

    /** The control channel's descriptor, as in a slice. */
    private static final int CONTROL = 3;

    private static final int QUERY_BYTES_MAX = 32 << 20;
    private static final int SEND_MILLIS_MAX = 10_000;

    private AnalyzerMain() {}

    /** Receives a query and sends its analysis. */
    public static void main(String[] arguments) {
        try (TextChannel channel = new TextChannel(CONTROL, SEND_MILLIS_MAX)) {
            channel.receive(QUERY_BYTES_MAX)
                    .map(it -> analyze(Json.read(it.message(), Query.class)))
                    .ifPresent(it -> channel.send(message(it), List.of()));
        }
    }

    /** Omits the trees if they do not fit into a message. The columns are still useful. */
    private static byte[] message(Analysis it) {
        byte[] whole = Json.bytes(it);
        return whole.length <= ControlChannel.MESSAGE_BYTES_MAX
                ? whole
                : Json.bytes(
                        new Analysis(it.columns(), it.misfits(), it.tables(), "", "", it.error()));
    }

    /** Analyzes a query in this process. */
    public static Analysis analyze(Query query) {
        Map<String, Integer> tables;
        try {
            tables = TableNames.of(query.tables(), query.inputs().size());
        } catch (IllegalArgumentException e) {
            return Analysis.invalid(new Failure(String.valueOf(e.getMessage()), 0, 0));
        }
        QueryDescription described =
                QueryDescription.of(
                        query.sql(), QueryDescription.tables(query.tables(), query.inputs()));
        QueryDescription.Failure error = described.error();
        if (error != null) {
            return Analysis.invalid(new Failure(error.message(), error.line(), error.column()));
        }
        return new Analysis(
                described.columns().stream()
                        .map(it -> new Column(it.name(), it.sqlType(), it.type()))
                        .toList(),
                query.wanted().isEmpty() ? List.of() : described.misfits(query.wanted()),
                tables,
                described.syntaxTree(),
                described.plan(),
                null);
    }
}
