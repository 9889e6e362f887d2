package io.runink.connector.jdbc.read;

import io.runink.api.parameter.BoundValue;
import io.runink.api.parameter.ParameterSyntax;
import io.runink.connector.jdbc.server.Arguments;
import io.runink.connector.jdbc.server.Columns;
import io.runink.connector.jdbc.server.DatasetUri;
import io.runink.relational.Column;
import io.runink.relational.SourceOptions;
import io.runink.spi.connector.ColumnNames;
import io.runink.spi.connector.SourceContext;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The table, view or user query to read.
 *
 * @param from the SQL that follows FROM
 * @param arguments the values of its parameter markers
 */
record Relation(DatasetUri address, String from, List<Object> arguments, List<Column> columns) {

    static Relation find(Connection connection, DatasetUri address, SourceContext context)
            throws SQLException {
        Optional<String> query = SourceOptions.query(context, address);
        List<Object> arguments = new ArrayList<>();
        String marked =
                ParameterSyntax.SQL.replace(
                        query.orElse(""),
                        BoundValue.in(context.options()),
                        it -> {
                            arguments.add(Arguments.of(it));
                            return "?";
                        });
        String from = query.isPresent() ? NestedQuery.of(marked, address) : address.sql();
        return new Relation(
                address,
                from,
                arguments,
                query.isPresent()
                        ? Columns.of(connection, address.dialect(), from, arguments)
                        : Columns.withInvisible(
                                connection, address, declaresGeneratedKey(context)));
    }

    Optional<Column> column(String name) {
        return Column.named(name, columns);
    }

    String reference(Column column) {
        return address.dialect().name(column.name());
    }

    private static boolean declaresGeneratedKey(SourceContext context) {
        return new ColumnNames(context.contract().fields()).find(Columns.GENERATED_KEY) >= 0;
    }
}
