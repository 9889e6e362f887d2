package io.runink.connector.file;

import io.runink.spi.connector.Connector;
import io.runink.spi.connector.ConnectorPlugin;
import io.runink.spi.connector.SinkContext;
import io.runink.spi.connector.SinkWriter;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SourceReader;
import io.runink.spi.connector.TextOptions;

/** CSV files as RFC 4180 has them, and as people and programs write them. */
@ConnectorPlugin(
        scheme = CsvConnector.SCHEME,
        directions = {"source", "sink"},
        summary = "CSV files, as RFC 4180 has them and as people and programs write them.",
        form = "PATH",
        delivery = ConnectorPlugin.FILE_DELIVERY,
        configuration = {FileConfiguration.BATCH_ROWS, FileConfiguration.RECORD_BYTES},
        sourceOptions = {
            CsvConnector.SEPARATOR,
            "quote=character::what surrounds a field that holds separators or line ends",
            "header-line=number:0..1000000:the line that names the columns; 0 if none does, and"
                    + " they come in the contract's order",
            "comment=character::what begins a line that is none of the data",
            "empty=choice:missing|text:what two quotes with nothing between them are: a missing"
                    + " value, unless said, or empty text",
            "blanks=choice:keep|trim:what blanks around a field are: part of it, unless said, or"
                    + " padding that trim drops",
            TextOptions.ENCODING,
            TextOptions.DECIMAL,
            TextOptions.DATES,
            TextOptions.ZONE,
            TextOptions.MISSING
        },
        sinkOptions = {
            CsvConnector.SEPARATOR,
            "formulas=choice:keep|escape:what becomes of a text that a spreadsheet would take for a"
                    + " formula: escape puts an apostrophe before it"
        })
public final class CsvConnector implements Connector {

    static final String SCHEME = "csv";

    static final String SEPARATOR =
            "separator=character::what parts the fields; of a source it is found unless given";

    @Override
    public String scheme() {
        return SCHEME;
    }

    @Override
    public SourceReader source(SourceContext context) {
        return new CsvReader(context, FileConfiguration.of(context.configuration()));
    }

    @Override
    public boolean readsLines(byte[] beginning) {
        return true;
    }

    @Override
    public SinkWriter sink(SinkContext context) {
        return new CsvWriter(context);
    }
}
