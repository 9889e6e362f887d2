package io.runink.connector.file;

import io.runink.api.contract.Contract;
import io.runink.api.error.RuninkException;
import io.runink.spi.connector.SourceColumns;
import io.runink.spi.connector.SourceContext;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Detects the header and the separator of a CSV file. Unless the scenario specifies a separator, it
 * chooses the one that makes the most header fields match contract columns.
 */
final class CsvHeaderDetector {

    /** The number of lines searched for a misplaced header, for the error message. */
    private static final int LOOKED_AT = 20;

    private final String uri;
    private final Contract contract;
    private final SourceColumns wanted;
    private final CsvTokenizer fields;

    /** Whether the separator is specified or has been detected. */
    private boolean separated;

    private int headerLine;

    /** Whether the scenario sets {@code blanks}. If not, the platform warns about padding. */
    private final boolean blanksSaid;

    private CsvFormat format;

    private int[] columns = new int[0];
    private List<String> names = List.of();

    /** The raw bytes of the header, if the file has a header with several columns. */
    private byte[] written = new byte[0];

    private long lines;
    private CsvRecordKind waiting = CsvRecordKind.NOTHING;

    CsvHeaderDetector(SourceContext context, CsvTokenizer fields, CsvFormat format) {
        this.uri = context.uri();
        this.contract = context.contract();
        this.wanted = context.columns();
        this.fields = fields;
        this.format = format;
        this.separated = context.option(CsvFormat.SEPARATOR).isPresent();
        this.blanksSaid = context.option(CsvFormat.BLANKS).isPresent();
        this.headerLine = context.option(CsvFormat.HEADER_LINE).map(Integer::parseInt).orElse(-1);
    }

    /** Returns the contract column of each file column. */
    int[] columns() {
        return columns;
    }

    /** Returns the number of columns up to the last named one. Rows may omit later fields. */
    int named() {
        int named = names.size();
        while (named > 1 && names.get(named - 1).isBlank()) {
            named--;
        }
        return named;
    }

    /** Returns the number of lines before the first row. */
    long linesRead() {
        return lines;
    }

    /** Returns the kind of the record that was already read but is not a header. */
    CsvRecordKind waiting() {
        return waiting;
    }

    /** Returns whether a file column has no name. */
    boolean unnamed(int column) {
        return names.get(column).isBlank();
    }

    /** Detects the layout for a preview, which has no contract to match, and proposes it. */
    void detect(RecordBuffer buffer, int limit) throws IOException {
        if (headerLine >= 0) {
            return;
        }
        int[] separators = separated ? new int[] {format.separator()} : CsvFormat.separators();
        CsvLayout layout = CsvLayout.of(buffer, limit, format, separators);
        if (layout.ambiguous()) {
            throw FileError.HEADER_AMBIGUOUS.exception(
                    "line " + layout.line() + " of '" + uri + "' could be a header or a row",
                    "add --option header-line="
                            + layout.line()
                            + " if it is a header, or --option header-line=0 if it is a row");
        }
        if (layout.agreeing() > 0 && !separated) {
            separated = true;
            format = format.separatedBy(layout.separator());
            fields.format(format);
            // A run finds the separator in the header, so it needs the option only without one.
            boolean needed = !layout.headed() && layout.separator() != ',';
            wanted.propose(
                    CsvFormat.SEPARATOR,
                    layout.separator() == '\t' ? "tab" : Character.toString(layout.separator()),
                    needed ? "it gives the lines equal numbers of fields" : "");
        }
        if (!layout.headed()) {
            headerLine = 0;
            wanted.propose(CsvFormat.HEADER_LINE, "0", "the first line looks like data");
        } else if (layout.line() > layout.firstLine()) {
            headerLine = (int) layout.line();
            wanted.propose(
                    CsvFormat.HEADER_LINE,
                    Integer.toString(headerLine),
                    "the lines above it look like a title");
            wanted.unread(
                    SourceColumns.Part.ROWS,
                    List.of(headerLine == 2 ? "1" : "1-" + (headerLine - 1)),
                    "if the table starts earlier, specify its line, as in header-line=1");
        }
    }

    /** Reads the header. Returns false if the file has no candidate line. */
    boolean read(RecordBuffer buffer, int limit) throws IOException {
        while (lines < headerLine - 1) {
            if (fields.next() == CsvRecordKind.NOTHING) {
                return false;
            }
            lines += fields.lines();
        }
        if (!next()) {
            return false;
        }
        if (headerLine == 0) {
            separate();
            positions(buffer, limit);
            return true;
        }
        if (separatorLine() && !next()) {
            return false;
        }
        separate();
        lines += fields.lines();
        declare();
        if (!wanted.preview() && wanted.known(names) == 0 && later(buffer, limit)) {
            // The names of directories have supplied the only columns that were found.
            elsewhere();
        }
        return true;
    }

    /** Advances to the next line that is neither blank nor a comment. */
    private boolean next() throws IOException {
        while (true) {
            switch (fields.next()) {
                case NOTHING -> {
                    return false;
                }
                case ROW -> {
                    return true;
                }
                case BLANK, COMMENT -> lines += fields.lines();
                case BROKEN -> {
                    if (separated) {
                        throw unreadable();
                    }
                    // Quoted fields look broken until their separator is known.
                    return true;
                }
                case TOO_LONG -> throw unreadable();
            }
        }
    }

    private RuninkException unreadable() {
        return FileError.HEADER_UNREADABLE.exception(
                "line " + (lines + 1) + " of '" + uri + "' cannot be read as a CSV header",
                "add a UTF-8 header line to the file, or specify its format in the source:"
                        + " encoding=\"windows-1252\", quote=\"none\"");
    }

    /** Consumes a {@code sep=} line, which spreadsheets use to declare the separator. */
    private boolean separatorLine() {
        byte[] bytes = fields.bytes();
        int start = fields.rawStart();
        if (fields.rawEnd() - start != 5
                || !new String(bytes, start, 4, StandardCharsets.ISO_8859_1).equals("sep=")) {
            return false;
        }
        lines += fields.lines();
        if (!separated) {
            format = format.separatedBy(bytes[start + 4]);
            fields.format(format);
        }
        return true;
    }

    /** Selects the separator that yields the most columns on the current line. */
    private void separate() throws IOException {
        if (!Utf8.valid(fields.bytes(), fields.rawStart(), fields.rawEnd())) {
            throw unreadable();
        }
        if (separated) {
            return;
        }
        int best = format.separator();
        int most = rank(best);
        for (int other : CsvFormat.separators()) {
            int rank = other == best ? -1 : rank(other);
            if (rank > most) {
                most = rank;
                best = other;
            }
        }
        format = format.separatedBy(best);
        if (fields.again(format) != CsvRecordKind.ROW) {
            throw unreadable();
        }
    }

    private int rank(int other) throws IOException {
        if (fields.again(format.separatedBy(other)) != CsvRecordKind.ROW) {
            return -1;
        }
        if (headerLine != 0) {
            return wanted.known(texts(fields));
        }
        int count = fields.count();
        // Below a directory that supplies columns, two counts are valid, and the default one wins.
        if (count == wanted.positions(0).size()) {
            return Integer.MAX_VALUE;
        }
        return count == wanted.positions(count).size() ? count : 0;
    }

    /** Returns the fields of the current record. */
    static List<String> texts(CsvTokenizer fields) {
        List<String> texts = new ArrayList<>();
        for (int i = 0; i < fields.count(); i++) {
            texts.add(
                    new String(
                            fields.bytes(i),
                            fields.start(i),
                            fields.length(i),
                            StandardCharsets.UTF_8));
        }
        return texts;
    }

    /** Assigns the columns of a file without a header in contract order. */
    private void positions(RecordBuffer buffer, int limit) throws IOException {
        names = wanted.positions(fields.count(), () -> CsvLayout.records(buffer, limit, format));
        columns = wanted.header(names);
        waiting = CsvRecordKind.ROW;
    }

    private void declare() throws IOException {
        names = blanksSaid ? texts(fields).stream().map(String::strip).toList() : texts(fields);
        if (names.size() > 1) {
            written = Arrays.copyOfRange(fields.bytes(), fields.rawStart(), fields.rawEnd());
        }
        try {
            columns = wanted.header(names);
        } catch (RuninkException e) {
            if (wanted.known(names) == 0) {
                elsewhere();
            }
            throw e;
        }
    }

    /** Returns whether one of the next lines has a column's name, without consuming them. */
    private boolean later(RecordBuffer buffer, int limit) throws IOException {
        for (int other : CsvFormat.separators()) {
            if (CsvLayout.records(buffer, limit, format.separatedBy(other)).stream()
                    .limit(LOOKED_AT)
                    .anyMatch(it -> wanted.known(it) > 0)) {
                return true;
            }
        }
        return false;
    }

    /** Searches the following lines for the header, only to report its position in the error. */
    private void elsewhere() throws IOException {
        long line = lines + 1;
        for (int looked = 0; looked < LOOKED_AT; looked++) {
            CsvRecordKind found = fields.next();
            if (found == CsvRecordKind.NOTHING) {
                return;
            }
            if (found == CsvRecordKind.ROW || found == CsvRecordKind.BROKEN) {
                for (int other : CsvFormat.separators()) {
                    if (fields.again(format.separatedBy(other)) == CsvRecordKind.ROW
                            && wanted.known(texts(fields)) > 0) {
                        throw FileError.HEADER_ELSEWHERE.exception(
                                "the first line of '"
                                        + uri
                                        + "' contains no column of contract '"
                                        + contract.name()
                                        + "', but line "
                                        + line
                                        + " does",
                                "add header-line=" + line + " to the source");
                    }
                }
            }
            line += fields.lines();
        }
    }

    /**
     * Returns whether the current record repeats the header, as in concatenated files. It compares
     * raw bytes and ignores a byte order mark. The writer quotes rows that resemble the header.
     */
    boolean again() {
        int from = fields.rawStart();
        int to = fields.rawEnd();
        int more = to - from - written.length;
        return (more == 0 || more == Utf8.MARK_BYTES)
                && written.length > 0
                && Arrays.equals(
                        fields.bytes(), to - written.length, to, written, 0, written.length)
                && (more == 0 || Utf8.marked(fields.bytes(), from));
    }
}
