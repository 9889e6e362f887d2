package io.runink.slice.sink;

import io.runink.spi.connector.SinkContext;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;

/** Serializes the prepared state of all files of a partitioned storage sink as one string. */
final class PreparedParts {

    private PreparedParts() {}

    /**
     * The prepared state of one file.
     *
     * @param number the file's number in its directory, starting at 1
     * @param prepared the state that its committer requires
     */
    record Part(String folder, int number, String prepared) {}

    static String text(List<Part> parts) {
        return parts.stream()
                .map(it ->
                        it.number()
                                + " "
                                + it.folder()
                                + " "
                                + URLEncoder.encode(it.prepared(), StandardCharsets.UTF_8))
                .collect(Collectors.joining("\n"));
    }

    static List<Part> parse(String text) {
        return text.lines()
                .map(it -> it.split(" ", 3))
                .map(it ->
                        new Part(
                                it[1],
                                Integer.parseInt(it[0]),
                                URLDecoder.decode(it[2], StandardCharsets.UTF_8)))
                .toList();
    }

    /** Returns the connector's context for one file, with its own directory and name. */
    static SinkContext context(SinkContext all, String folder, int number) {
        return new SinkContext(
                number == 1 ? all.run() : all.run() + "-" + number,
                all.issuer(),
                all.uri() + folder,
                all.output(),
                all.configuration(),
                all.secrets(),
                all.network(),
                all.options(),
                all.format(),
                all.needed(),
                all.staging());
    }
}
