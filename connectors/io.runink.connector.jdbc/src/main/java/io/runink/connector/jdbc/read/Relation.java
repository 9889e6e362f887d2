package io.runink.connector.jdbc.read;

import io.runink.api.parameter.BoundValue;
import io.runink.api.parameter.ParameterSyntax;
import io.runink.connector.jdbc.server.Arguments;
import io.runink.connector.jdbc.server.Columns;
import io.runink.connector.jdbc.server.DatasetUri;
import io.runink.relational.Column;
import io.runink.relational.Selected;
import io.runink.relational.SourceOptions;
import io.runink.relational.ValueKind;
import io.runink.spi.connector.ColumnNames;
import io.runink.spi.connector.SourceContext;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The table, view or user query to read.
 *
 * @param from the SQL that follows FROM
 * @param arguments the values of its parameter markers
 */
record Relation(DatasetUri address, String from, List<Object> arguments, List<Column> columns) {

    /** Matches a semicolon, and the literals and comments that may contain one. */
    private static final Pattern TOKEN =
            Pattern.compile(
                    "(?s)'(?:[^'\\\\]|\\\\.)*+'|\"[^\"]*+\"|`[^`]*+`|--[^\n]*+|/\\*.*?\\*/|;");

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
        String from =
                query.isPresent()
                        ? SourceOptions.subquery(statements(marked), address) + " q"
                        : address.sql();
        return new Relation(
                address,
                from,
                arguments,
                query.isPresent()
                        ? Columns.of(connection, address.dialect(), from, arguments)
                        : Columns.withInvisible(
                                connection, address, declaresGeneratedKey(context)));
    }

    List<Selected<ValueKind>> select(SourceContext context) {
        IntFunction<String> sql =
                it -> address.dialect().select(columns.get(it), reference(columns.get(it)));
        return Selected.of(context, columns, sql, Column::form);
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

    private static Stream<String> statements(String text) {
        List<String> all = new ArrayList<>();
        int start = 0;
        for (Matcher token = TOKEN.matcher(text); token.find(); ) {
            if (token.group().equals(";")) {
                all.add(text.substring(start, token.start()));
                start = token.end();
            }
        }
        return Stream.concat(all.stream(), Stream.of(text.substring(start)));
    }
}
