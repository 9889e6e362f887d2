package io.runink.step.gather;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.spi.step.RowStep;
import io.runink.spi.step.StepContext;
import io.runink.spi.step.StepFactory;
import io.runink.spi.step.StepOutput;
import io.runink.tck.RandomRows;
import io.runink.tck.StepSuite;
import io.runink.tck.StepSuite.Feed;
import io.runink.tck.StepSuite.Outcome;
import io.runink.tck.StepSuite.Table;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares sorts, joins and aggregations with DuckDB, for random keys, skew, batch sizes and memory
 * limits. {@code -Doperators.seeds=500} searches further.
 */
final class GeneratedOperatorsTest {

    private static final Contract ALL = RandomRows.ALL_TYPES;
    private static final long AMPLE = 32 << 20;

    /** The row count of each batch that the last step emitted. */
    private final List<Integer> batches = new ArrayList<>();

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("operators.seeds", 8));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void resultsAndOriginsAreThoseOfADatabaseAtAnyMemoryLimit(int seed) throws Exception {
        SplittableRandom random = new SplittableRandom(seed);
        List<String> key =
                random.ints(0, ALL.fields().size())
                        .distinct()
                        .limit(1 + random.nextInt(3))
                        .mapToObj(it -> ALL.fields().get(it).name())
                        .toList();
        Table pool = new RandomRows(seed).table(ALL, 300, 2 + random.nextInt(60));
        Table first = skewed(pool, random.nextInt(30), random);
        Table second = skewed(pool, random.nextInt(1500), random);
        try (Oracle oracle = new Oracle().with("a", first).with("b", second)) {
            List<String> by =
                    key.stream().map(it -> it + (random.nextBoolean() ? " desc" : " asc")).toList();
            String nulls = random.nextBoolean() ? "first" : "last";
            Outcome sorted =
                    run(
                            new SortSteps(),
                            Map.of("by", by, "nulls", List.of(nulls)),
                            ALL,
                            random,
                            second);
            check(
                    oracle,
                    "FROM b ORDER BY " + each(by, "%s NULLS " + nulls, ", ") + ", n",
                    ALL,
                    sorted);

            Contract totals = StepSuite.contract("c int64", "d int64", "s int64", "m string");
            Map<String, List<String>> functions =
                    Map.of(
                            "by",
                            key,
                            "c",
                            List.of("count()"),
                            "d",
                            List.of("count_distinct(large)"),
                            "s",
                            List.of("sum(tiny)"),
                            "m",
                            List.of("max(text)"));
            check(
                    oracle,
                    """
                    SELECT min(n) n, count(*) c, count(DISTINCT large) d, sum(tiny) s, max(text) m
                    FROM b GROUP BY %1$s ORDER BY %1$s
                    """
                            .formatted(String.join(", ", key)),
                    totals,
                    run(new AggregateSteps(), functions, totals, random, second));

            String kind = List.of("inner", "left", "full", "anti").get(seed % 4);
            List<String> names = ALL.fields().stream().map(Field::name).toList();
            List<String> columns =
                    ALL.fields().stream().map(it -> it.name() + " " + it.type()).toList();
            Table renamed =
                    new Table(
                            StepSuite.contract(each(columns, "b_%s", ";").split(";", -1)),
                            second.rows());
            boolean anti = kind.equals("anti");
            Contract output =
                    anti
                            ? ALL
                            : StepSuite.contract(each(columns, "%1$s;b_%1$s", ";").split(";", -1));
            List<String> on = key.stream().map(it -> it + " = b_" + it).toList();
            String selected =
                    "a.* REPLACE (coalesce(a.n, b.n) AS n, %s), %s"
                            .formatted(
                                    each(key, "coalesce(a.%1$s, b.%1$s) AS %1$s", ", "),
                                    each(names, "b.%1$s AS b_%1$s", ", "));
            check(
                    oracle,
                    "SELECT %s FROM a %s JOIN b ON %s ORDER BY a.n%s"
                            .formatted(
                                    anti ? "*" : selected,
                                    kind,
                                    each(key, "a.%1$s = b.%1$s", " AND "),
                                    anti ? "" : ", b.n"),
                    output,
                    run(
                            new JoinSteps(),
                            Map.of("on", on, "kind", List.of(kind)),
                            output,
                            random,
                            first,
                            renamed));
        }
    }

    /** The digest of a Parquet file depends on these boundaries, so they must never change. */
    @Test
    void batchesEndAtTheSameRowsAsInEarlierReleases() throws IOException {
        Contract contract = StepSuite.contract("k int32", "s string");
        Table table =
                new Table(
                        contract,
                        IntStream.range(0, 5000)
                                .mapToObj(it ->
                                        Arrays.<@Nullable String>asList(
                                                "" + it, it < 4500 ? null : "x".repeat(4075)))
                                .toList());
        SplittableRandom random = new SplittableRandom(1);
        // A row has 17 bytes, or 4,096 with its string.
        run(new SortSteps(), Map.of("by", List.of("k")), contract, random, table);
        assertThat(batches).containsExactly(4096, 404 + 255, 245);

        run(new JoinSteps(), Map.of("on", List.of("k")), contract, random, table, table);
        assertThat(batches).containsExactly(4096, 404 + 255, 245);
    }

    private static String each(List<String> items, String format, String separator) {
        return items.stream()
                .map(it -> format.formatted(it))
                .collect(Collectors.joining(separator));
    }

    private static Table skewed(Table pool, int rows, SplittableRandom random) {
        int skew = 1 + random.nextInt(6);
        return new Table(
                ALL,
                random.doubles(rows)
                        .mapToObj(it ->
                                pool.rows().get((int) (Math.pow(it, skew) * pool.rows().size())))
                        .toList());
    }

    private static void check(Oracle oracle, String sql, Contract output, Outcome outcome)
            throws SQLException {
        oracle.answers(sql, output, outcome.rows());
        oracle.answers(
                sql,
                StepSuite.contract("n int64"),
                outcome.lines().stream()
                        .map(it -> List.<@Nullable String>of(it.toString()))
                        .toList());
    }

    /** Runs a step in memory and with very little memory, and requires the same batches of both. */
    private Outcome run(
            StepFactory factory,
            Map<String, List<String>> parameters,
            Contract output,
            SplittableRandom random,
            Table... inputs)
            throws IOException {
        List<Outcome> outcomes = new ArrayList<>();
        Set<List<Integer>> boundaries = new HashSet<>();
        for (long memory : List.of(AMPLE, 8192L << random.nextInt(4))) {
            batches.clear();
            Feed feed = List.of(Feed.values()).get(random.nextInt(Feed.values().length));
            Outcome it =
                    new StepSuite(new Recording(factory, batches), memory)
                            .run(
                                    parameters,
                                    output,
                                    List.of(inputs),
                                    feed,
                                    3 << random.nextInt(12));
            outcomes.add(
                    new Outcome(
                            it.rows(), it.lines(), it.sources(), it.filtered(), it.rejected(), 0));
            boundaries.add(List.copyOf(batches));
        }
        assertThat(outcomes.getLast()).isEqualTo(outcomes.getFirst());
        assertThat(boundaries).hasSize(1);
        return outcomes.getFirst();
    }

    private record Recording(StepFactory factory, List<Integer> batches) implements StepFactory {
        @Override
        public String name() {
            return factory.name();
        }

        @Override
        public RowStep create(StepContext context) {
            RowStep step = factory.create(context);
            return new RowStep() {
                @Override
                public void accept(int input, VectorSchemaRoot rows, StepOutput output)
                        throws IOException {
                    step.accept(input, rows, new Output(output, batches));
                }

                @Override
                public void end(int input, StepOutput output) throws IOException {
                    step.end(input, new Output(output, batches));
                }

                @Override
                public void close() {
                    step.close();
                }
            };
        }
    }

    private record Output(StepOutput target, List<Integer> batches) implements StepOutput {
        @Override
        public void emit(VectorSchemaRoot rows) throws IOException {
            batches.add(rows.getRowCount());
            target.emit(rows);
        }

        @Override
        public void filtered(long rows) {
            target.filtered(rows);
        }

        @Override
        public void reject(
                int input,
                VectorSchemaRoot batch,
                int row,
                String rule,
                String column,
                String expected) {
            throw new AssertionError(rule);
        }
    }
}
