package io.runink.connector.http;

import io.runink.api.error.Problem;
import io.runink.spi.connector.SourceColumns;
import java.util.List;

/** Collects the warnings of a source or task. */
record WarningColumns(SourceColumns columns, List<Problem> warnings) implements SourceColumns {
    @Override
    public int[] header(List<String> names) {
        return columns.header(names);
    }

    @Override
    public int find(String name) {
        return columns.find(name);
    }

    @Override
    public int known(List<String> names) {
        return columns.known(names);
    }

    @Override
    public List<String> positions(int count) {
        return columns.positions(count);
    }

    @Override
    public void warn(Problem warning) {
        warnings.add(warning);
    }
}
