package io.runink.slice.source;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.runink.api.discover.ColumnProfile;
import io.runink.api.discover.Findings;
import io.runink.json.Json;
import io.runink.slice.batch.TextRows;
import io.runink.slice.deadletter.MalformedRow;
import io.runink.slice.deadletter.Rejector;
import io.runink.spi.connector.Extent;
import io.runink.spi.connector.Malformation;
import io.runink.spi.contract.MaskedText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.jspecify.annotations.Nullable;

/**
 * Previews a source that has no contract. Emits either each row, as a JSON object of strings in a
 * single column, or a profile of each column. Catalog entries are emitted like rows.
 */
public final class PreviewRows implements SourceBatch {

    /** The option that selects the mode: {@link #ROWS}, {@link #PROFILE} or {@link #CATALOGUE}. */
    public static final String LOOK = "look";

    static final String ROWS = "rows";
    static final String PROFILE = "profile";
    static final String CATALOGUE = "catalogue";

    /** The option that limits the number of rows. */
    static final String TAKE = "take";

    /** The option that lists the fields to hide. Tabs separate the alternative names of a field. */
    static final String HIDE = "hide";

    /** The option that lists the fields of a contract, in the notation of {@link #HIDE}. */
    public static final String EXPECT = "expect";

    /** The option that makes formats detect their options, and adds a last row of findings. */
    static final String DETECT = "detect";

    /** The number of malformed rows that the warning describes. */
    private static final int MALFORMED_SHOWN = 5;

    private final JsonFactory json = new JsonFactory();
    private final ByteArrayOutputStream text = new ByteArrayOutputStream();
    private final AllColumns columns;
    private final TextRows rows;
    private final Rejector rejector;
    private final int source;
    private final boolean profile;
    private final long wanted;
    private final HiddenColumns hidden;
    private final List<@Nullable String> values = new ArrayList<>();

    /** The columns of the current row that the source stores as text, and as numbers. */
    private final BitSet texts = new BitSet();

    private final BitSet numbers = new BitSet();

    /** The columns that have had a value. */
    private final BitSet filled = new BitSet();

    private final ProfileBudget budget = new ProfileBudget();
    private final ValueFormDetector detector;
    private final boolean detect;
    private final List<String> malformedShown = new ArrayList<>();
    private long malformed;
    private boolean invalidUtf8;
    private boolean multibyte;
    private int file;

    private final List<ColumnProfiler> evidence = new ArrayList<>();
    private int batchRows;
    private int count;
    private long all;
    private long line;

    public PreviewRows(
            AllColumns columns,
            TextRows rows,
            Rejector rejector,
            int source,
            Map<String, List<String>> options) {
        this.columns = columns;
        this.rows = rows;
        this.rejector = rejector;
        this.source = source;
        this.profile = options.getOrDefault(LOOK, List.of(ROWS)).contains(PROFILE);
        this.wanted = wanted(options);
        this.detect = options.containsKey(DETECT);
        this.detector = new ValueFormDetector(options.getOrDefault("dates", List.of()));
        this.hidden = new HiddenColumns(columns, options);
    }

    /** Returns whether the catalog is requested instead of the dataset. */
    static boolean catalogue(Map<String, List<String>> options) {
        return options.getOrDefault(LOOK, List.of()).contains(CATALOGUE);
    }

    /** Returns the maximum number of rows to read from a source. */
    public static long wanted(Map<String, List<String>> options) {
        return options.containsKey(TAKE)
                ? Long.parseLong(options.get(TAKE).getFirst())
                : Long.MAX_VALUE;
    }

    @Override
    public void file(int index, int most) {
        file = index;
        batchRows = most;
    }

    @Override
    public boolean enough() {
        return all >= wanted;
    }

    @Override
    public boolean full() {
        return count >= batchRows || rows.full() || rejector.full() || enough();
    }

    @Override
    public void begin(long at) {
        line = at;
        values.clear();
        texts.clear();
        numbers.clear();
    }

    @Override
    public void set(int column, byte[] utf8, int offset, int length) {
        while (values.size() <= column) {
            values.add(null);
        }
        values.set(column, decoded(column, utf8, offset, length));
    }

    private String decoded(int column, byte[] utf8, int offset, int length) {
        String value = new String(utf8, offset, length, StandardCharsets.UTF_8);
        multibyte |= value.length() < length;
        filled.set(column);
        hidden.inspect(column, value);
        return value;
    }

    @Override
    public void setNumber(int column, byte[] utf8, int offset, int length) {
        set(column, utf8, offset, length);
        numbers.set(column);
    }

    @Override
    public void setText(int column, byte[] utf8, int offset, int length) {
        set(column, utf8, offset, length);
        if (profile) {
            texts.set(column);
        }
    }

    @Override
    public void setBase64(int column, byte[] ascii, int offset, int length) {
        if (profile) {
            evidence(column).addBytes(decoded(column, ascii, offset, length));
        } else {
            set(column, ascii, offset, length);
        }
    }

    @Override
    public void setNested(int column, byte[] json, int offset, int length) {
        if (profile) {
            evidence(column).addNested(decoded(column, json, offset, length));
        } else {
            set(column, json, offset, length);
        }
    }

    private ColumnProfiler evidence(int column) {
        while (evidence.size() <= column) {
            evidence.add(
                    new ColumnProfiler(columns.names().get(evidence.size()), budget, detector));
        }
        return evidence.get(column);
    }

    @Override
    public void end() {
        try {
            if (profile) {
                weigh();
            } else {
                write();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("writing to a byte array failed", e);
        }
        count++;
        all++;
    }

    private void weigh() {
        for (int i = 0; i < values.size(); i++) {
            String value = values.get(i);
            if (value == null) {
                continue;
            }
            if (texts.get(i)) {
                evidence(i).addText(value);
            } else if (numbers.get(i)) {
                evidence(i).addNumber(value);
            } else {
                evidence(i).add(value);
            }
        }
    }

    private void write() throws IOException {
        text.reset();
        try (JsonGenerator row = json.createGenerator(text)) {
            row.writeStartObject();
            for (int i = 0; i < columns.names().size(); i++) {
                String value = i < values.size() ? values.get(i) : null;
                String name = columns.names().get(i);
                if (value != null) {
                    row.writeStringField(name, hidden.contains(i) ? MaskedText.REDACTED : value);
                } else if (shown(i)) {
                    row.writeNullField(name);
                }
            }
            row.writeEndObject();
        }
        put(text.toByteArray());
    }

    /** Returns whether a column has a name or a value. Trailing separators make neither. */
    private boolean shown(int column) {
        return filled.get(column) || !columns.original(column).isBlank();
    }

    private void put(byte[] row) {
        rows.begin(line, source);
        rows.value(0).put(row, 0, row.length);
        rows.end();
    }

    @Override
    public void malformed(
            long at, Malformation malformation, String found, byte[] raw, int length) {
        reject(at, malformation, found, length);
    }

    @Override
    public void malformed(Extent extent, Malformation malformation, String found, byte[] raw) {
        reject(extent.line(), malformation, found, extent.to() - extent.from());
    }

    private void reject(long at, Malformation malformation, String found, long bytes) {
        invalidUtf8 |= malformation == Malformation.ENCODING;
        if (malformed++ < MALFORMED_SHOWN) {
            malformedShown.add(
                    "line "
                            + at
                            + (file > 0 ? " of file " + (file + 1) : "")
                            + " has "
                            + (malformation == Malformation.ENCODING ? "invalid UTF-8" : found));
        }
        try {
            rejector.rejectMalformed(
                    at, source, malformation, found, new MalformedRow(null, 0, -1, bytes));
        } catch (IOException e) {
            throw new UncheckedIOException("writing to a byte array failed", e);
        }
        count++;
        all++;
    }

    @Override
    public int takeCount() {
        int taken = count;
        count = 0;
        return taken;
    }

    @Override
    public VectorSchemaRoot take(BufferAllocator allocator) {
        return rows.take(allocator);
    }

    /** Emits one profile row per column, in column order, and then the findings. */
    @Override
    public void finish() {
        List<String> renamed = new ArrayList<>();
        List<String> redacted = new ArrayList<>();
        for (int i = 0; i < columns.names().size(); i++) {
            if (hidden.contains(i)) {
                redacted.add(columns.names().get(i));
            }
            if (!shown(i)) {
                continue;
            }
            if (!columns.original(i).equals(columns.names().get(i))) {
                renamed.add(columns.names().get(i));
            }
            if (profile) {
                ColumnProfile column = evidence(i).profile(all);
                put(Json.bytes(hidden.contains(i) ? column.withoutValues() : column));
                count++;
            }
        }
        warn(renamed);
        if (detect) {
            // Text that has valid multibyte characters is damaged UTF-8, not another encoding.
            boolean utf8 =
                    multibyte
                            || columns.names().stream()
                                    .anyMatch(name -> name.chars().anyMatch(it -> it > 0x7F));
            Findings found = columns.findings(file + 1, invalidUtf8 && !utf8);
            put(
                    Json.bytes(
                            new Findings(
                                    found.declared(), found.choices(), found.retry(), redacted)));
            count++;
        }
    }

    private void warn(List<String> renamed) {
        if (!renamed.isEmpty()) {
            columns.warnings()
                    .warn(
                            SourceError.UNNAMED,
                            "has columns with an empty or duplicate name, which are read as "
                                    + SourceWarnings.shown(renamed),
                            "use these names in a contract, or name the columns in the file");
        }
        if (malformed > 0) {
            columns.warnings()
                    .warn(
                            SourceError.MALFORMED,
                            (malformed == 1
                                            ? "has 1 malformed row, which is skipped: "
                                            : "has "
                                                    + malformed
                                                    + " malformed rows, which are skipped: ")
                                    + String.join(", ", malformedShown)
                                    + (malformed > MALFORMED_SHOWN ? ", and more" : ""),
                            "correct the rows or the source options; a run sends such rows to"
                                    + " the dead-letter queue");
        }
    }
}
