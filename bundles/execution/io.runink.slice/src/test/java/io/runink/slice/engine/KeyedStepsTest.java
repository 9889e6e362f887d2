package io.runink.slice.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.contract.Rule;
import io.runink.api.contract.RuleClass;
import io.runink.api.dag.Node;
import io.runink.api.slice.KeySample;
import io.runink.slice.Fixture;
import io.runink.slice.engine.KeyedPipeline.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A keyed step must produce the same rows, order, rejections and totals on an engine as on a node,
 * for any number of parts. Half of the rows share one key, some have no key, and numbers use
 * several notations.
 */
final class KeyedStepsTest {

    private static final int ROWS = 700;

    private static final List<Field> COLUMNS =
            List.of(
                    Fixture.field("id", "int64", false, null, null),
                    Fixture.field("team", "string", false, null, null),
                    Fixture.field("price", "decimal(12,2)", false, null, null),
                    Fixture.field("ratio", "float64", false, null, null),
                    Fixture.field("at", "timestamp", false, null, null));

    @TempDir Path folder;

    /**
     * A step.
     *
     * @param parameters the parameters, each as {@code name=value,value}
     * @param output the output columns; empty for those of the first input
     * @param unique the output column that must be unique
     */
    record Case(String step, List<String> parameters, List<Field> output, String unique) {

        @Override
        public String toString() {
            return step + " " + parameters;
        }

        private Node.Work work() {
            SortedMap<String, List<String>> given = new TreeMap<>();
            for (String parameter : parameters) {
                int equals = parameter.indexOf('=');
                given.put(
                        parameter.substring(0, equals),
                        List.of(parameter.substring(equals + 1).split(";", -1)));
            }
            return new Node.Work.Plug(step, given);
        }

        private boolean pairs() {
            return step.equals("join") || step.equals("references");
        }
    }

    private static Case same(String step, String... parameters) {
        return new Case(step, List.of(parameters), List.of(), "price");
    }

    private static Field column(String name, String type) {
        return Fixture.field(name, type, false, null, null);
    }

    static Stream<Case> cases() {
        return Stream.of(
                same("references", "columns=team"),
                same("references", "columns=price;ratio", "keys=cost;rate"),
                same("deduplicate"),
                same("deduplicate", "by=team"),
                same("deduplicate", "by=team;ratio", "keep=last"),
                same("deduplicate", "by=team", "keep=last", "order=at"),
                aggregate("by=team;price", "total=sum(price)", "kinds=count_distinct(ratio)"),
                aggregate("by=ratio", "total=max(price)", "kinds=count(team)"),
                windows("window.kind=tumbling", "window.size=86400000"),
                windows("window.kind=sliding", "window.size=86400000", "window.slide=43200000"),
                windows("window.kind=session", "window.gap=7200000"),
                windows("window.kind=tumbling", "window.size=86400000", "window.watermark=0"),
                windows(
                        "window.kind=sliding",
                        "window.size=86400000",
                        "window.slide=3600000",
                        "window.watermark=1036800000",
                        "window.late=filter"),
                join("inner", "price = cost"),
                join("left", "team"),
                join("full", "team;ratio = rate"),
                same("join", "kind=anti", "on=price = cost"),
                same("sort", "by=ratio;price desc"),
                same("sort", "by=team asc", "nulls=first"));
    }

    private static Case aggregate(String... parameters) {
        List<String> all = new ArrayList<>(List.of(parameters));
        all.addAll(List.of("first=first(id)", "last=last(id)", "mean=avg(price)"));
        return new Case(
                "aggregate",
                all,
                List.of(
                        column("first", "int64"),
                        column("last", "int64"),
                        column("mean", "float64"),
                        column("total", "decimal(12,2)"),
                        column("kinds", "int64")),
                "kinds");
    }

    private static Case windows(String... parameters) {
        List<String> all = new ArrayList<>(List.of(parameters));
        all.addAll(List.of("by=team", "window.time=at", "rows=count()", "last=last(id)"));
        return new Case(
                "aggregate",
                all,
                List.of(
                        column("team", "string"),
                        column("window_start", "timestamp"),
                        column("window_end", "timestamp"),
                        column("rows", "int64"),
                        column("last", "int64")),
                "window_end");
    }

    private static Case join(String kind, String on) {
        List<Field> columns = new ArrayList<>(COLUMNS);
        columns.addAll(List.of(column("number", "int64"), column("seen", "timestamp")));
        return new Case("join", List.of("kind=" + kind, "on=" + on), columns, "number");
    }

    private static String row(Random random, int number, List<String> names) {
        int price = random.nextInt(40);
        List<String> members = new ArrayList<>();
        members.add("\"" + names.get(0) + "\": " + number);
        if (random.nextInt(10) > 0) {
            String team = random.nextBoolean() ? "hot" : "t" + random.nextInt(60);
            members.add("\"" + names.get(1) + "\": \"" + team + "\"");
        }
        if (random.nextInt(10) > 0) {
            // One number in several forms.
            String text = random.nextBoolean() ? price + ".5" : price + ".50";
            members.add("\"" + names.get(2) + "\": " + text);
        }
        members.add(
                "\""
                        + names.get(3)
                        + "\": "
                        + List.of("0.0", "-0.0", "1.5", "15e-1").get(price % 4));
        if (random.nextInt(20) > 0) {
            String time = "2026-03-%02dT%02d:00:00Z".formatted(1 + price % 20, random.nextInt(24));
            members.add("\"" + names.get(4) + "\": \"" + time + "\"");
        }
        return "{" + String.join(", ", members) + "}";
    }

    private static List<String> rows(Random random, int count, List<String> names) {
        List<String> rows = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            // Some rows are duplicated.
            rows.add(i > 0 && random.nextInt(10) == 0 ? rows.getLast() : row(random, i, names));
        }
        return rows;
    }

    private static Contract contract(String name, List<Field> columns, Rule... rules) {
        return Fixture.contract(name, columns, List.of(rules));
    }

    private KeyedPipeline pipeline(Case of, int count) throws IOException {
        List<Contract> sources = new ArrayList<>(List.of(contract("Ones", COLUMNS)));
        List<String> names = List.of("number", "team", "cost", "rate", "seen");
        if (of.pairs()) {
            List<Field> others = new ArrayList<>();
            for (int i = 0; i < names.size(); i++) {
                others.add(column(names.get(i), COLUMNS.get(i).type().toString()));
            }
            sources.add(contract("Others", others));
        }
        KeyedPipeline pipeline =
                new KeyedPipeline(
                        Files.createTempDirectory(folder, "case"),
                        sources,
                        of.work(),
                        contract(
                                "Yield",
                                of.output().isEmpty() ? COLUMNS : of.output(),
                                Fixture.rule(
                                        of.unique(), "unique", "unique", RuleClass.KEYED_SET)));
        Random random = new Random(of.toString().hashCode() + count);
        pipeline.write("Ones", rows(random, count, COLUMNS.stream().map(Field::name).toList()));
        if (of.pairs()) {
            pipeline.write("Others", rows(random, Math.min(count, 50), names));
        }
        return pipeline;
    }

    @ParameterizedTest
    @MethodSource("cases")
    void givesTheSameInAnyNumberOfParts(Case of) throws IOException {
        KeyedPipeline pipeline = pipeline(of, ROWS);
        Outcome whole = pipeline.whole();
        assertThat(whole.rows()).isNotEmpty();
        if (of.output().isEmpty()) {
            assertThat(whole.rejected()).isNotEmpty();
        }

        for (int parts : List.of(1, 3, 16)) {
            assertThat(pipeline.inParts(parts)).as(parts + " parts").isEqualTo(whole);
        }
    }

    /** Most parts get no row. */
    @ParameterizedTest
    @MethodSource("cases")
    void givesTheSameOfAFewRows(Case of) throws IOException {
        KeyedPipeline pipeline = pipeline(of, 5);

        assertThat(pipeline.inParts(16)).isEqualTo(pipeline.whole());
    }

    @Test
    void rangesOfKeysHaveAboutAsManyRowsEach() {
        List<byte[]> few = new ArrayList<>();
        List<byte[]> many = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            few.add(new byte[] {(byte) i});
            many.add(new byte[] {(byte) (100 + i)});
        }
        List<KeySample> samples = List.of(new KeySample(many, 3, 0), new KeySample(few, 1, 0));

        assertThat(Shuffle.bounds(samples, 4))
                .containsExactly(
                        new byte[] {100}, new byte[] {(byte) 134}, new byte[] {(byte) 167});
        assertThat(Shuffle.bounds(List.of(new KeySample(List.of(), 1, 0)), 4)).isEmpty();
    }
}
