package io.runink.relational;

import io.runink.support.Sha256;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Names of staging tables. They are a stored format: a later version commits or drops them. */
public final class StagingNames {

    /** The name prefix of each staging table, and of its indexes and constraints. */
    public static final String PREFIX = "runink_";

    /** The column that numbers rows, so that those of a batch can be found. */
    public static final String ROW = "runink_row";

    private StagingNames() {}

    /** Returns the name of a run's table, within the database's limit on names. */
    public static String table(String run, int lengthMax) {
        String name = PREFIX + run;
        return name.length() <= lengthMax ? name : PREFIX + digest(run);
    }

    /** Returns 48 hexadecimal digits that replace a string in a name. */
    public static String digest(String text) {
        return Sha256.hex(text).substring(0, 48);
    }

    /** Encodes names for the state of a prepared commit. */
    public static String encode(Stream<String> names) {
        return names.map(it -> URLEncoder.encode(it, StandardCharsets.UTF_8))
                .collect(Collectors.joining(","));
    }

    public static List<String> decode(String text) {
        return Stream.of(text.split(",", -1))
                .filter(it -> !it.isEmpty())
                .map(it -> URLDecoder.decode(it, StandardCharsets.UTF_8))
                .toList();
    }
}
