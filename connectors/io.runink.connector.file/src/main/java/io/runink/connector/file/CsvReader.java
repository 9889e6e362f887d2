package io.runink.connector.file;

import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.spi.connector.Extent;
import io.runink.spi.connector.Malformation;
import io.runink.spi.connector.RowBatch;
import io.runink.spi.connector.SourceColumns;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SourceReader;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/**
 * Reads CSV as RFC 4180 has it, with a header that names the columns; lines may end in LF as well,
 * and the scenario may say otherwise. Empty fields are absent, quoted ones too unless the scenario
 * takes them for empty text; lines without a field that is none are skipped.
 *
 * <p>A row that cannot be read costs its own line: also a quote that nothing closes, though it
 * hides the line ends that follow.
 */
final class CsvReader implements SourceReader {

    private final RecordBuffer buffer;
    private final CsvTokenizer fields;
    private final CsvHeaderDetector header;
    private final int batchRows;
    private final int limit;

    /** Whether a field of two quotes is an empty text, not a missing one. */
    private final boolean kept;

    private final boolean trim;
    private final List<Field> contract;

    /** The contract's column for each of the file's. */
    private int[] columns = new int[0];

    private boolean started;
    private boolean ended;
    private long line = 1;

    /** Empty lines of a file with one column, each a row without a value if another row follows. */
    private long owed;

    private long owedLine;

    /** What was read already, behind the lines that are owed. */
    private CsvRecordKind waiting = CsvRecordKind.NOTHING;

    CsvReader(SourceContext context, FileConfiguration settings) {
        CsvFormat format = CsvFormat.of(context);
        this.buffer = new RecordBuffer(context.input(), settings.recordBytes());
        this.fields = new CsvTokenizer(buffer, settings.recordBytes(), format);
        this.header = new CsvHeaderDetector(context, fields, format);
        this.batchRows = settings.batchRows();
        this.limit = settings.recordBytes();
        this.kept = context.option("empty").filter("text"::equals).isPresent();
        this.trim = format.trim();
        this.contract = context.contract().fields();
    }

    @Override
    public int batchRows() {
        return batchRows;
    }

    @Override
    public long bytesRead() {
        return buffer.read();
    }

    @Override
    public boolean read(RowBatch batch) throws IOException {
        if (!started) {
            started = true;
            buffer.skipByteOrderMark();
            ended = !header.read();
            columns = header.columns();
            line = header.linesRead() + 1;
            waiting = header.waiting();
        }
        while (!ended && !batch.full()) {
            CsvRecordKind found = waiting == CsvRecordKind.NOTHING ? fields.next() : waiting;
            waiting = CsvRecordKind.NOTHING;
            if (found == CsvRecordKind.BLANK && columns.length == 1) {
                owedLine = owed == 0 ? line : owedLine;
                owed++;
            } else if (owed > 0 && found != CsvRecordKind.NOTHING) {
                batch.begin(owedLine++);
                batch.end();
                owed--;
                waiting = found;
                continue;
            }
            take(found, batch);
            line += fields.lines();
        }
        return !ended;
    }

    private void take(CsvRecordKind found, RowBatch batch) {
        switch (found) {
            case NOTHING -> ended = true;
            case BLANK, COMMENT -> {}
            case ROW -> row(batch);
            case BROKEN -> malformed(batch, Malformation.SYNTAX, "a quote out of place");
            case TOO_LONG -> malformed(batch, Malformation.LENGTH, "more than " + limit + " bytes");
        }
    }

    private void row(RowBatch batch) {
        int count = fields.count();
        while (count > columns.length && fields.length(count - 1) == 0) {
            // A separator at the end of each line makes no column.
            count--;
        }
        if (count != columns.length && !(count < columns.length && count >= header.named())) {
            if (count == 1 && blank()) {
                return;
            }
            String found = count + " fields where the header has " + header.named();
            if (fields.lines() > 1) {
                // What hides the line ends may be a quote too many.
                fields.firstLine();
            }
            malformed(batch, Malformation.SYNTAX, found);
            return;
        }
        if (!fields.ascii() && !Utf8.valid(fields.bytes(), fields.rawStart(), fields.rawEnd())) {
            malformed(batch, Malformation.ENCODING, "bytes that are not");
            return;
        }
        if (header.again()) {
            malformed(batch, Malformation.SYNTAX, "the header once more");
            return;
        }
        batch.begin(line);
        for (int i = 0; i < count; i++) {
            if (columns[i] != SourceColumns.NONE
                    && (fields.length(i) > 0 || (kept && fields.quoted(i) && text(columns[i])))) {
                batch.set(columns[i], fields.bytes(i), fields.start(i), length(i));
            }
        }
        batch.end();
    }

    /** A field's length without the padding behind it; the tokenizer has skipped that before it. */
    private int length(int field) {
        int length = fields.length(field);
        if (trim && !fields.quoted(field)) {
            while (fields.bytes(field)[fields.start(field) + length - 1] == ' ') {
                length--;
            }
        }
        return length;
    }

    /**
     * Whether a column has texts: programs that quote each field write missing numbers so, too.
     * Somebody who looks at a file sees columns that no contract has.
     */
    private boolean text(int column) {
        DataType.Kind kind =
                column < contract.size()
                        ? contract.get(column).type().kind()
                        : DataType.Kind.STRING;
        return kind == DataType.Kind.STRING || kind == DataType.Kind.BYTES;
    }

    /** Whether the record has blanks alone. */
    private boolean blank() {
        byte[] bytes = fields.bytes();
        for (int i = fields.rawStart(); i < fields.rawEnd(); i++) {
            if (bytes[i] != ' ' && bytes[i] != '\t') {
                return false;
            }
        }
        return true;
    }

    private void malformed(RowBatch batch, Malformation malformation, String found) {
        batch.malformed(
                new Extent(line, fields.from(), fields.to()),
                malformation,
                found,
                Arrays.copyOfRange(fields.bytes(), fields.rawStart(), fields.rawEnd()));
    }

    @Override
    public void close() {}
}
