package io.runink.connector.excel;

import io.runink.api.contract.DataType;
import io.runink.connector.excel.CellText.Form;
import io.runink.connector.excel.CellText.Value;
import io.runink.connector.excel.SheetRows.Row;
import io.runink.spi.connector.ColumnNames;
import io.runink.spi.connector.Malformation;
import io.runink.spi.connector.RowBatch;
import io.runink.spi.connector.SourceColumns;
import io.runink.spi.connector.SourceContext;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the header in the first rows of a range, and maps the rows below it to columns. */
final class Table {

    /** The number of skipped rows that are reported by number. */
    private static final int LISTED_ROWS_MAX = 10;

    private static final byte[] NOTHING = {};

    private final SourceContext context;
    private final SourceColumns names;
    private final CellRange range;
    private final CellText text;
    private final boolean uncalculated;
    private final int headerRow;

    /** The contract column and type of each column of the range. */
    private final int[] columns;

    private final @Nullable DataType[] types;

    /** The columns that have a name, or that have been reported as having none. */
    private final BitSet declared = new BitSet();

    private final Set<ExcelError> warned = EnumSet.noneOf(ExcelError.class);
    private final List<String> skipped = new ArrayList<>();
    private long skippedRows;

    /**
     * Declares the header.
     *
     * @param first the first rows of the range that have cells; those up to the header are removed
     */
    Table(SourceContext context, Book book, CellRange range, List<Row> first) {
        this.context = context;
        this.names = context.columns();
        this.range = range;
        this.text = new CellText(book.date1904());
        this.uncalculated = book.uncalculated();
        this.columns = new int[range.lastColumn() - range.firstColumn() + 1];
        this.types = new DataType[columns.length];
        Row header = header(first);
        this.headerRow = header.number();
        first.subList(0, first.indexOf(header) + 1).clear();
        List<String> labels = new ArrayList<>(labels(header));
        int width = first.stream().mapToInt(this::width).max().orElse(0);
        labels.addAll(Collections.nCopies(Math.max(0, width - labels.size()), ""));
        Arrays.fill(columns, SourceColumns.NONE);
        int[] found = names.header(labels);
        for (int i = 0; i < found.length; i++) {
            map(i, found[i]);
            declared.set(i, found[i] != SourceColumns.NONE || !labels.get(i).isEmpty());
        }
        if (names.preview()) {
            first.forEach(this::findTimestamps);
        }
    }

    private void map(int index, int column) {
        columns[index] = column;
        if (column != SourceColumns.NONE && !names.preview()) {
            types[index] = context.contract().fields().get(column).type();
        }
    }

    /** Makes a previewed column of dates uniform if some of them have a time. */
    private void findTimestamps(Row row) {
        for (Cell cell : row.cells()) {
            if (text.of(cell, null).form() == Form.TIMESTAMP) {
                types[index(cell)] = DataType.of(DataType.Kind.TIMESTAMP);
            }
        }
    }

    private int index(Cell cell) {
        return cell.column() - range.firstColumn();
    }

    private int width(Row row) {
        return index(row.cells().getLast()) + 1;
    }

    private List<String> labels(Row row) {
        String[] labels = new String[width(row)];
        Arrays.fill(labels, "");
        row.cells().forEach(it -> labels[index(it)] = text.label(it));
        return Arrays.asList(labels);
    }

    private Row header(List<Row> first) {
        List<Row> rows =
                first.stream()
                        .filter(it -> it.cells().stream().anyMatch(c -> !text.label(c).isEmpty()))
                        .toList();
        if (rows.isEmpty()) {
            throw ExcelError.RANGE.exception(
                    "the sheet has no cells"
                            + context.option("range").map(it -> " in '" + it + "'").orElse("")
                            + ", expected a header and rows",
                    "specify another 'sheet' or 'range'");
        }
        Row header = rows.getFirst();
        if (context.option("range").isEmpty()) {
            header = names.preview() && names.expected() == 0 ? detected(rows) : matching(rows);
        }
        List<Row> above =
                first.subList(0, first.indexOf(header)).stream()
                        .filter(it -> !it.cells().stream().allMatch(Cell::blank))
                        .toList();
        if (!above.isEmpty()) {
            String start = CellRange.reference(range.firstColumn(), header.number());
            int top = above.getFirst().number();
            boolean proposed = names.preview() && context.option("range").isEmpty();
            names.unread(
                    SourceColumns.Part.ROWS,
                    List.of(top + (above.size() == 1 ? "" : "-" + above.getLast().number())),
                    proposed
                            ? "if the table starts earlier, specify its first cell, as in range=\""
                                    + CellRange.reference(range.firstColumn(), top)
                                    + "\""
                            : "specify the first cell of the header, such as range=\""
                                    + start
                                    + "\"");
            if (proposed) {
                names.propose("range", start, "the rows above it are narrower than the table");
            }
        }
        return header;
    }

    private Row detected(List<Row> rows) {
        List<List<String>> cells = new ArrayList<>();
        List<Row> origins = new ArrayList<>();
        for (Row row : rows) {
            if (!origins.isEmpty() && row.number() > origins.getLast().number() + 1) {
                cells.add(List.of());
                origins.add(row);
            }
            cells.add(labels(row));
            origins.add(row);
        }
        return origins.get(ColumnNames.headerRow(cells));
    }

    /** Returns the first row, unless it names no column of the contract and another names most. */
    private Row matching(List<Row> rows) {
        if (known(rows.getFirst()) > 0) {
            return rows.getFirst();
        }
        int expected = names.preview() ? names.expected() : context.contract().fields().size();
        return rows.stream()
                .filter(it -> known(it) * 2 > expected)
                .findFirst()
                .orElse(rows.getFirst());
    }

    private int known(Row row) {
        return names.known(labels(row));
    }

    /** Adds a row, unless it has no value in a column that is read. */
    void add(Row row, RowBatch batch) {
        List<Cell> cells = row.cells();
        @Nullable Value[] values = new Value[cells.size()];
        boolean any = false;
        for (int i = 0; i < values.length; i++) {
            Cell cell = cells.get(i);
            if (column(cell) == SourceColumns.NONE) {
                continue;
            }
            Value value = text.of(cell, types[index(cell)]);
            if (value.form() == Form.BROKEN && !batch.acceptsInvalid()) {
                String place = CellRange.reference(cell.column(), row.number());
                batch.malformed(
                        row.number(),
                        Malformation.SYNTAX,
                        value.text() + " in " + place,
                        NOTHING,
                        0);
                return;
            }
            check(cell, value, row.number());
            values[i] = value;
            any = true;
        }
        if (!any) {
            if (!cells.stream().allMatch(Cell::blank) && ++skippedRows <= LISTED_ROWS_MAX) {
                skipped.add(Integer.toString(row.number()));
            }
            return;
        }
        batch.begin(row.number());
        for (int i = 0; i < values.length; i++) {
            Value value = values[i];
            Cell cell = cells.get(i);
            if (value != null && value.form() == Form.BROKEN) {
                String stored = cell.text().isEmpty() ? null : cell.text();
                batch.setInvalid(column(cell), stored, value.text());
            } else if (value != null) {
                set(batch, column(cell), value);
            }
        }
        batch.end();
    }

    private int column(Cell cell) {
        int index = index(cell);
        if (!declared.get(index) && !cell.blank()) {
            declared.set(index);
            map(index, names.unnamed(index));
        }
        return columns[index];
    }

    private void set(RowBatch batch, int column, Value value) {
        byte[] utf8 = value.text().getBytes(StandardCharsets.UTF_8);
        if (value.form() == Form.NUMBER) {
            batch.setNumber(column, utf8, 0, utf8.length);
        } else if (value.form() == Form.STRING && names.preview()) {
            batch.setText(column, utf8, 0, utf8.length);
        } else {
            batch.set(column, utf8, 0, utf8.length);
        }
    }

    private void check(Cell cell, Value value, int row) {
        if (value.form() == Form.PARTIAL && warned.add(ExcelError.PART_OMITTED)) {
            names.warn(
                    ExcelError.PART_OMITTED.problem(
                            "cell "
                                    + CellRange.reference(cell.column(), row)
                                    + " has both a date and a time, but its column reads only the"
                                    + " part that is displayed",
                            "declare the column as Instant, and add 'zone' to the source"));
        }
        // Programs that do not calculate formulas, such as XlsxWriter, save 0 as each result.
        if (uncalculated
                && cell.formula()
                && cell.text().equals("0")
                && warned.add(ExcelError.UNCALCULATED)) {
            names.warn(
                    ExcelError.UNCALCULATED.problem(
                            "the saved result of the formula in "
                                    + CellRange.reference(cell.column(), row)
                                    + " may be a placeholder, because the workbook is marked for"
                                    + " recalculation",
                            "open it in Excel and save it again"));
        }
    }

    /** Warns if a merged cell leaves data rows without a value in a column that is read. */
    void checkMerged(CellRange merged) {
        if (context.option("merged").isEmpty()
                && merged.lastRow() > Math.max(merged.firstRow(), headerRow)
                && !range.endsBefore(merged.firstRow() + 1)
                && range.hasColumn(merged.firstColumn())
                && columns[merged.firstColumn() - range.firstColumn()] != SourceColumns.NONE
                && warned.add(ExcelError.MERGED)) {
            names.warn(
                    ExcelError.MERGED.problem(
                            "merged cell "
                                    + CellRange.reference(merged.firstColumn(), merged.firstRow())
                                    + " spans several rows, of which only the first has its value",
                            "add merged=\"fill\" to repeat the value, or merged=\"first\""));
        }
    }

    /** Reports the rows that were skipped although they have values. */
    void finish() {
        if (skippedRows > LISTED_ROWS_MAX) {
            skipped.add((skippedRows - LISTED_ROWS_MAX) + " more");
        }
        names.unread(
                SourceColumns.Part.ROWS,
                skipped,
                "declare the columns in which they have values, or exclude them with 'range'");
    }
}
