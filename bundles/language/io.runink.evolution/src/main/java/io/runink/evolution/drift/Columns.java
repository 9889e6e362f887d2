package io.runink.evolution.drift;

import io.runink.api.contract.Field;
import io.runink.api.discover.ColumnProfile;
import io.runink.spi.connector.ColumnNames;
import io.runink.spi.connector.SourceColumns;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Matches data columns to contract columns. */
final class Columns {

    private Columns() {}

    /** Maps each contract column to its name in the data. */
    static Map<Field, String> byName(List<Field> fields, List<ColumnProfile> columns) {
        List<String> names = columns.stream().map(ColumnProfile::name).toList();
        int[] found = new ColumnNames(fields).match(names).columns();
        Map<Field, String> byName = new LinkedHashMap<>();
        for (int i = 0; i < found.length; i++) {
            if (found[i] != SourceColumns.NONE) {
                byName.put(fields.get(found[i]), names.get(i));
            }
        }
        return byName;
    }
}
