package io.runink.compile.typing;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.dag.QueryAnalyzer.Analysis;
import io.runink.api.dag.QueryAnalyzer.Column;
import io.runink.api.dag.QueryLink;
import io.runink.compile.binding.StepArguments;
import io.runink.compile.contract.NestedMasks;
import io.runink.compile.diagnostic.CompileError;
import io.runink.compile.diagnostic.Problems;
import io.runink.compile.sql.ColumnFlow;
import io.runink.compile.sql.ColumnFlow.Use;
import io.runink.compile.sql.QueryPlan;
import io.runink.compile.sql.QueryText;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The result columns of a valid query, with their origins. */
final class QueryColumns {

    private static final Set<String> NESTED = Set.of("LIST", "ARRAY", "STRUCT", "MAP");

    private final QueryText query;
    private final List<Column> result;

    /** The columns of all inputs, in order. */
    private final List<OutputColumn.Origin> inputs = new ArrayList<>();

    /** The lineage of each result column; empty if the query is not understood. */
    private final List<ColumnFlow> flows;

    QueryColumns(StepCall call, QueryText query, Analysis analysis, QueryPlan plan) {
        this.query = query;
        this.result = analysis.columns();
        this.flows =
                query.variesByPartition()
                        ? List.of()
                        : plan.columns(query.partitioned()).orElse(List.of());
        for (int input = 0; input < call.inputs().size(); input++) {
            for (Field field : call.inputs().get(input).fields()) {
                inputs.add(new OutputColumn.Origin(input, field));
            }
        }
    }

    /** Reports the columns that a contract cannot have, and returns whether there are none. */
    boolean inferable(Problems problems) {
        int before = problems.errors().size();
        Set<String> seen = new HashSet<>();
        for (Column column : result) {
            String name = column.name();
            boolean passed = inputs.stream().anyMatch(it -> it.field().name().equals(name));
            if (!passed && !StepArguments.COLUMN.matcher(name).matches()) {
                report(
                        name,
                        "does not have a valid column name",
                        "name it with AS, using a-z, 0-9 and '_'",
                        problems);
            } else if (!seen.add(name)) {
                report(name, "occurs twice", "rename one with AS, or remove it", problems);
            } else if (column.type() == null) {
                report(
                        name,
                        "is " + column.sqlType() + ", which a query cannot return",
                        NESTED.contains(column.sqlType())
                                ? "convert it with to_json(…)"
                                : "cast it, for example to VARCHAR",
                        problems);
            }
        }
        return problems.errors().size() == before;
    }

    private void report(String column, String what, String remedy, Problems problems) {
        problems.add(
                CompileError.QUERY_RESULT,
                query.place(column),
                "result column '" + column + "' " + what,
                remedy);
    }

    /**
     * Returns the columns. If the query is not understood, each inferred column derives from every
     * input column, and a declared contract has no columns, like that of any opaque step.
     */
    List<OutputColumn> columns(@Nullable Contract declared) {
        if (flows.isEmpty() && declared != null) {
            return List.of();
        }
        List<OutputColumn> columns = new ArrayList<>();
        for (int i = 0; i < result.size(); i++) {
            String name = result.get(i).name();
            List<OutputColumn.Origin> origins = flows.isEmpty() ? inputs : origins(i);
            boolean same = !flows.isEmpty() && same(i);
            DataType type =
                    declared != null
                            ? declared.field(name).orElseThrow().type()
                            // DuckDB holds nested values as JSON strings.
                            : same && origins.getFirst().field().type().nested()
                                    ? origins.getFirst().field().type()
                                    : Objects.requireNonNull(result.get(i).type());
            columns.add(new OutputColumn(name, type, origins, same));
        }
        return List.copyOf(columns);
    }

    /** Returns whether a column has the unchanged values of input columns of one type. */
    private boolean same(int column) {
        return flows.get(column).same()
                && origins(column).stream().map(it -> it.field().type()).distinct().count() == 1
                && origins(column).stream().map(it -> it.field().jsonOf()).distinct().count() == 1;
    }

    /** Returns the columns that it is computed from, and the personal ones that it must equal. */
    private List<OutputColumn.Origin> origins(int column) {
        return inputs.stream()
                .filter(it ->
                        use(column, it) == Use.VALUE
                                || (use(column, it) == Use.MATCHED && personal(it.field())))
                .toList();
    }

    private @Nullable Use use(int column, OutputColumn.Origin origin) {
        return flows.get(column)
                .uses()
                .get(new ColumnFlow.InputColumn(origin.input(), origin.field().name()));
    }

    private static boolean personal(Field field) {
        return field.sensitive()
                || field.jsonOf() != null
                || NestedMasks.members(field.type()).anyMatch(Field::sensitive);
    }

    /** Returns whether personal data reaches a column of another name. */
    boolean movesPersonalData() {
        return IntStream.range(0, flows.size())
                .anyMatch(i ->
                        origins(i).stream()
                                .anyMatch(it ->
                                        personal(it.field())
                                                && !it.field()
                                                        .name()
                                                        .equals(result.get(i).name())));
    }

    /** Returns whether personal data reaches a column that a contract does not mark. */
    boolean unmarks(Contract declared) {
        return IntStream.range(0, flows.size())
                .filter(i ->
                        declared.field(result.get(i).name())
                                .filter(QueryColumns::personal)
                                .isEmpty())
                .anyMatch(i -> origins(i).stream().anyMatch(it -> personal(it.field())));
    }

    /** Returns the column lineage; empty if the query is not understood. */
    Optional<List<QueryLink>> links() {
        List<QueryLink> links = new ArrayList<>();
        for (int i = 0; i < flows.size(); i++) {
            String to = result.get(i).name();
            QueryLink.Kind kind = same(i) ? QueryLink.Kind.IDENTITY : QueryLink.Kind.COMPUTED;
            for (OutputColumn.Origin it : origins(i)) {
                links.add(new QueryLink(to, kind, it.input(), it.field().name()));
            }
            for (OutputColumn.Origin it : inputs) {
                if (use(i, it) == Use.INDIRECT) {
                    links.add(
                            new QueryLink(
                                    to, QueryLink.Kind.INDIRECT, it.input(), it.field().name()));
                }
            }
        }
        return flows.isEmpty() ? Optional.empty() : Optional.of(links);
    }
}
