package io.runink.slice.erasure;

import io.runink.api.plan.ErasureWork.Values;
import io.runink.spi.erasure.ReadableRows;
import io.runink.support.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Digests the personal values of a table as a search of files does, so that none leaves a slice.
 */
final class ValueDigests {

    /** The members of JSON, an array or a composite value. Group 2 follows the name of a member. */
    private static final Pattern MEMBER =
            Pattern.compile("\"((?:[^\"\\\\]++|\\\\.)*+)\"(\\s*:)?|[^\\s\"{}\\[\\](),:]++");

    private static final int DIGEST_BYTES = 16;

    private final Values wanted;
    private final Set<String> among;
    private final MessageDigest sha256 = Sha256.create();
    private final Map<String, String> found = new HashMap<>();

    private ValueDigests(Values wanted) {
        this.wanted = wanted;
        this.among = Set.copyOf(wanted.among());
    }

    /** Returns the column of each requested digest that the table has. */
    static Map<String, String> of(ReadableRows person, Values wanted) throws IOException {
        ValueDigests digests = new ValueDigests(wanted);
        if (wanted.among().isEmpty()) {
            person.read(wanted.columns(), digests::addRow);
        } else {
            person.readOthers(wanted.columns(), digests::addRow);
        }
        return digests.found;
    }

    private void addRow(List<String> row) {
        for (int i = 0; i < row.size(); i++) {
            add(wanted.columns().get(i).name(), row.get(i).strip());
        }
    }

    private void add(String column, String value) {
        if (value.length() < wanted.lengthMin() || value.equals("false")) {
            return;
        }
        byte[] sum = sha256.digest((wanted.salt() + value).getBytes(StandardCharsets.UTF_8));
        String digest = HexFormat.of().formatHex(sum, 0, DIGEST_BYTES);
        if (among.isEmpty() || among.contains(digest)) {
            found.put(digest, column);
        }
        if ("{[(".indexOf(value.charAt(0)) >= 0) {
            for (Matcher member = MEMBER.matcher(value); member.find(); ) {
                String quoted = member.group(1);
                String text =
                        quoted == null ? member.group() : quoted.replace("\\\"", "\"").strip();
                // The keys of a map may be addresses.
                if (member.group(2) == null || text.contains("@")) {
                    add(column, text);
                }
            }
        }
    }
}
