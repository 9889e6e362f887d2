package io.runink.duckdb;

import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.error.RuninkException;
import io.runink.api.parameter.BoundValue;
import io.runink.api.parameter.ParameterSyntax;
import io.runink.spi.spill.Spill;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.FieldVector;
import org.jspecify.annotations.Nullable;

/** One SELECT with its own database, into which only the columns that it uses are loaded. */
public final class Query implements AutoCloseable {

    /** The column of {@link #selectNumbered}: the zero-based position of a row in its input. */
    public static final Field POSITION =
            new Field("$position", "position", DataType.of(DataType.Kind.INT64), false, null, null);

    /** The keyword that starts a query, after whitespace and comments that are not nested. */
    private static final Pattern SELECT =
            Pattern.compile(
                    "(?:\\s|--[^\\n\\r]*+|/\\*(?:[^*/]++|\\*(?!/)|/(?!\\*))*+\\*/)*+SELECT\\b",
                    Pattern.CASE_INSENSITIVE);

    private final DuckDatabase duck;
    private final String sql;

    /** Whether its plan shows all that it reads. */
    private final boolean analyzed;

    private final List<Table> tables = new ArrayList<>();
    private @Nullable String numbered;
    private @Nullable StreamedQuery streamed;

    /**
     * The table of an input.
     *
     * @param loaded the indexes of the columns that are stored
     */
    private record Table(String name, List<Field> columns, NavigableSet<Integer> loaded) {}

    private Query(DuckDatabase duck, String sql, boolean analyzed) {
        this.analyzed = analyzed;
        this.duck = duck;
        this.sql = sql;
    }

    /**
     * Validates a query and creates its empty tables.
     *
     * @param names the zero-based input of each table name
     * @param inputs the columns of each input
     * @param threads the most threads to use; fewer are used if memory is short
     */
    public static Query open(
            String sql,
            Map<String, Integer> names,
            List<List<Field>> inputs,
            long memoryBytes,
            int threads,
            Spill spill) {
        return open(sql, Map.of(), names, inputs, memoryBytes, threads, spill);
    }

    /** Opens a query that refers to parameters, which it receives as variables. */
    public static Query open(
            String written,
            Map<String, BoundValue> values,
            Map<String, Integer> names,
            List<List<Field>> inputs,
            long memoryBytes,
            int threads,
            Spill spill) {
        // The compiler analyzed the query without variables. If the query could name one, its plan
        // could use columns that the analysis did not find, and so bypass their masks.
        String prefix = values.isEmpty() ? "" : UUID.randomUUID() + ":";
        String sql =
                ParameterSyntax.SQL.replace(
                        written,
                        values,
                        it ->
                                "CAST(getvariable('%s') AS %s)"
                                        .formatted(prefix + it.name(), it.sqlType()));
        Consumer<DuckDatabase> variables =
                in -> values.values().forEach(it -> in.define(prefix + it.name(), it.text()));
        Map<String, List<Field>> declared = new TreeMap<>();
        names.forEach((name, input) -> declared.put(name, inputs.get(input)));
        Consumer<DuckDatabase> setup = variables.andThen(in -> declared.forEach(in::create));
        DuckDatabase duck =
                DuckDatabase.open(new Limits(memoryBytes, threads, spill.directory().orElse(null)));
        boolean done = false;
        try {
            setup.accept(duck);
            duck.select(sql).close();
            Optional<BoundPlan> plan =
                    BoundPlan.of(duck, sql).map(it -> it.pruned(sql, declared, memoryBytes, setup));
            if (plan.isPresent()) {
                names.keySet().forEach(duck::drop);
            } else {
                // DuckDB lets queries read its temporary directory. The spilled pages would give
                // this query columns that it does not name, and so bypass their masks.
                duck.close();
                duck = DuckDatabase.open(new Limits(memoryBytes, threads, null));
                variables.accept(duck);
            }
            Query query = new Query(duck, sql, plan.isPresent());
            for (int input = 0; input < inputs.size(); input++) {
                query.create(namesOf(input, names), inputs.get(input), plan.orElse(null));
            }
            if (inputs.size() == 1 && plan.filter(BoundPlan::rowWise).isPresent()) {
                query.number();
            }
            done = true;
            return query;
        } finally {
            if (!done) {
                duck.close();
            }
        }
    }

    private static List<String> namesOf(int input, Map<String, Integer> names) {
        return names.entrySet().stream()
                .filter(it -> it.getValue() == input)
                .map(Map.Entry::getKey)
                .toList();
    }

    private void create(List<String> names, List<Field> columns, @Nullable BoundPlan plan) {
        NavigableSet<Integer> loaded = new TreeSet<>();
        // Only a table has a rowid, so it gets a name that the query uses; the others are views.
        String numberedName = "input" + (tables.size() + 1);
        String table = names.contains(numberedName) ? numberedName : names.getFirst();
        if (plan == null) {
            IntStream.range(0, columns.size()).forEach(loaded::add);
        } else {
            names.forEach(it -> loaded.addAll(plan.columns().getOrDefault(it, Set.of())));
            if (!plan.columns().containsKey(table)) {
                table =
                        names.stream()
                                .filter(plan.columns()::containsKey)
                                .findFirst()
                                .orElse(table);
            }
        }
        if (loaded.isEmpty()) {
            // A table needs one stored column.
            loaded.add(0);
        }
        duck.create(table, columns, loaded::contains);
        for (String name : names) {
            if (!name.equals(table)) {
                duck.alias(name, table);
            }
        }
        tables.add(new Table(table, columns, loaded));
    }

    /** Adds the row's position to the select list, unless that could change the query's meaning. */
    private void number() {
        Matcher select = SELECT.matcher(sql);
        boolean shadowed =
                sql.toLowerCase(Locale.ROOT).contains("rowid")
                        || sql.contains(POSITION.name())
                        || tables.getFirst().columns().stream()
                                .map(Field::name)
                                .anyMatch(it ->
                                        it.equalsIgnoreCase("rowid")
                                                || it.equalsIgnoreCase(POSITION.name()));
        if (shadowed || !select.lookingAt()) {
            return;
        }
        String extended =
                select.group()
                        + " rowid AS "
                        + DuckDatabase.quoted(POSITION.name())
                        + ", "
                        + sql.substring(select.end());
        try {
            duck.select(extended).close();
            numbered = extended;
        } catch (RuninkException e) {
            // Forms such as SELECT ALL cannot be extended, and run once over all rows.
            numbered = null;
        }
    }

    /** Returns whether the query can run over parts of its input; see {@link #selectNumbered}. */
    public boolean rowWise() {
        return numbered != null;
    }

    /**
     * Appends rows to an input.
     *
     * @param columns all of the input's columns in order, which the caller still owns afterward
     * @return the size of the columns that were loaded
     */
    public long append(int input, List<FieldVector> columns, int rows) {
        Table table = tables.get(input);
        List<FieldVector> used = table.loaded().stream().map(columns::get).toList();
        if (streamed == null) {
            return duck.append(table.name(), used, rows);
        }
        streamed.append(used, rows);
        return 0;
    }

    /**
     * Starts the query if it allows that, so that it scans the further rows of an input instead of
     * loading them. That input must have rows, and all others must be complete.
     *
     * @return whether the query is running
     */
    public boolean stream(int input, List<Field> wanted) {
        Table table = tables.get(input);
        if (streamed == null && analyzed && StreamablePlan.allows(duck, sql, table.name())) {
            BatchHandoff batches = new BatchHandoff();
            StreamFunction function =
                    duck.extend(
                            table.name(), table.columns(), List.copyOf(table.loaded()), batches);
            streamed = new StreamedQuery(duck, batches, function, select(), wanted);
        }
        return streamed != null;
    }

    /** Ends the input, and passes the result on. */
    public void finish(List<Field> wanted, BufferAllocator allocator, PreparedQuery.Rows rows)
            throws IOException {
        if (streamed != null) {
            streamed.finish(allocator, rows);
            return;
        }
        // Prepare again: a plan made for empty tables is not valid for populated ones.
        try (PreparedQuery selection = select()) {
            selection.run(wanted, allocator, rows);
        }
    }

    /** Prepares the query over the rows appended so far. */
    public PreparedQuery select() {
        return duck.select(sql);
    }

    /** Like {@link #select} for a row-wise query, with the additional column {@link #POSITION}. */
    public PreparedQuery selectNumbered() {
        if (numbered == null) {
            throw new IllegalStateException("the query is not row-wise");
        }
        return duck.select(numbered);
    }

    /** Removes all rows. Positions start at zero again. */
    public void clear() {
        for (Table table : tables) {
            duck.drop(table.name());
            duck.create(table.name(), table.columns(), table.loaded()::contains);
        }
    }

    @Override
    public void close() {
        if (streamed != null) {
            streamed.close();
            streamed = null;
        }
        duck.close();
    }
}
