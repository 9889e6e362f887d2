package io.runink.tck.sharing;

import io.runink.spi.connector.Malformation;
import io.runink.spi.connector.RowBatch;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Records each value from a source and how it was set. */
public final class Rows implements RowBatch {

    private final int columns;
    private final int most;
    private final List<@Nullable String> row = new ArrayList<>();
    private final List<List<@Nullable String>> values = new ArrayList<>();
    private final List<Long> lines = new ArrayList<>();
    private final List<String> rows = new ArrayList<>();
    private final List<Integer> nested = new ArrayList<>();
    private int count;

    public Rows(int columns, int most) {
        this.columns = columns;
        this.most = most;
    }

    /** Returns rows as bar-separated values, with {@code -} for null. */
    public List<String> all() {
        return rows;
    }

    /** Returns rows as lists of values, with JSON unchanged. */
    public List<List<@Nullable String>> values() {
        return values;
    }

    public List<Long> lines() {
        return lines;
    }

    /** Prepares for the next batch. */
    public void take() {
        count = 0;
    }

    @Override
    public boolean full() {
        return count >= most;
    }

    @Override
    public void begin(long line) {
        lines.add(line);
        row.clear();
        row.addAll(Collections.nCopies(columns, null));
        nested.clear();
    }

    @Override
    public void set(int column, byte[] utf8, int offset, int length) {
        row.set(column, new String(utf8, offset, length, StandardCharsets.UTF_8));
    }

    @Override
    public void setNested(int column, byte[] json, int offset, int length) {
        set(column, json, offset, length);
        nested.add(column);
    }

    @Override
    public void end() {
        count++;
        values.add(new ArrayList<>(row));
        nested.forEach(it -> row.set(it, "json " + row.get(it)));
        rows.add(row.stream().map(it -> it == null ? "-" : it).collect(Collectors.joining("|")));
    }

    @Override
    public void malformed(long line, Malformation what, String found, byte[] raw, int length) {
        count++;
        lines.add(line);
        rows.add(what.rule());
    }
}
