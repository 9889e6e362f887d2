package io.runink.slice.source;

import io.runink.spi.connector.Connector;
import io.runink.spi.connector.ConnectorPlugin;
import io.runink.spi.connector.SourceColumns;
import io.runink.spi.connector.TextOptions;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Prepares a file's bytes for its format: text formats receive plain UTF-8. */
final class FormatInput {

    /** The platform option that every text format has. */
    private static final String ENCODING = name(TextOptions.ENCODING);

    private FormatInput() {}

    /**
     * Returns the stream that a file connector reads.
     *
     * @param options the source's options
     * @param columns the receiver of the warning about an empty file
     */
    static InputStream of(
            Connector format,
            String uri,
            InputStream input,
            Map<String, List<String>> options,
            SourceColumns columns) {
        ConnectorPlugin plugin = format.getClass().getAnnotation(ConnectorPlugin.class);
        boolean text =
                plugin != null
                        && Arrays.stream(plugin.sourceOptions())
                                .anyMatch(it -> name(it).equals(ENCODING));
        Optional<String> encoding = Optional.ofNullable(options.get(ENCODING)).map(List::getFirst);
        Runnable empty =
                () ->
                        columns.incomplete(
                                SourceError.EMPTY.problem(
                                        "'" + uri + "' is empty",
                                        "if it should have rows, check the program that wrote it"));
        return text ? new Text(new PlainText(uri, encoding), input, empty) : input;
    }

    private static String name(String option) {
        return option.substring(0, option.indexOf('='));
    }

    /** Defers format detection to the first read, so that the reader reports any failure. */
    private static final class Text extends InputStream {

        /** A file of only whitespace counts as empty if it is shorter than this. */
        private static final int BLANK_BYTES = 64;

        private final Runnable empty;
        private final PlainText text;
        private final InputStream input;
        private @Nullable InputStream plain;

        Text(PlainText text, InputStream input, Runnable empty) {
            this.empty = empty;
            this.text = text;
            this.input = input;
        }

        private InputStream plain() throws IOException {
            InputStream begun = plain;
            if (begun == null) {
                InputStream rest = text.of(input);
                byte[] first = rest.readNBytes(BLANK_BYTES);
                if (first.length < BLANK_BYTES
                        && new String(first, StandardCharsets.UTF_8).isBlank()) {
                    empty.run();
                }
                begun = new SequenceInputStream(new ByteArrayInputStream(first), rest);
                plain = begun;
            }
            return begun;
        }

        @Override
        public int read() throws IOException {
            return plain().read();
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            return plain().read(into, offset, length);
        }

        @Override
        public void close() throws IOException {
            input.close();
        }
    }
}
