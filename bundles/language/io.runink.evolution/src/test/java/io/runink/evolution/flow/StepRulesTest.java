package io.runink.evolution.flow;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.contract.Rule;
import io.runink.api.contract.RuleClass;
import io.runink.api.dag.Node;
import io.runink.api.plugin.StepDescriptor;
import io.runink.api.plugin.StepTrait;
import io.runink.contract.type.RequiredChecks;
import io.runink.contract.value.EnumChecks;
import io.runink.contract.value.LengthChecks;
import io.runink.contract.value.MultipleChecks;
import io.runink.contract.value.PatternChecks;
import io.runink.contract.value.RangeChecks;
import io.runink.spi.contract.CheckFactory;
import io.runink.spi.step.StepFactory;
import io.runink.spi.step.StepPlugin;
import io.runink.step.gather.AggregateSteps;
import io.runink.step.gather.DeduplicateSteps;
import io.runink.step.gather.JoinSteps;
import io.runink.step.gather.ReferencesSteps;
import io.runink.step.gather.SortSteps;
import io.runink.step.rows.CastSteps;
import io.runink.step.rows.DefaultSteps;
import io.runink.step.rows.DeriveSteps;
import io.runink.step.rows.FilterSteps;
import io.runink.step.rows.FlattenSteps;
import io.runink.step.rows.MaskSteps;
import io.runink.step.rows.RenameSteps;
import io.runink.step.rows.SelectSteps;
import io.runink.step.rows.UnionSteps;
import io.runink.tck.CheckSuite;
import io.runink.tck.StepSuite;
import io.runink.tck.StepSuite.Feed;
import io.runink.tck.StepSuite.Outcome;
import io.runink.tck.StepSuite.Table;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that the output of a built-in step satisfies the rules inferred for it. Random rows that
 * satisfy random rules pass through the real steps, and the real checks validate the output.
 */
final class StepRulesTest {

    private static final int ROUNDS = 60;
    private static final int ROWS = 40;

    private static final Map<String, CheckFactory> CHECKS =
            Map.of(
                    "required", new RequiredChecks(),
                    "enum", new EnumChecks(),
                    "range", new RangeChecks(),
                    "multiple-of", new MultipleChecks(),
                    "length", new LengthChecks(),
                    "pattern", new PatternChecks());

    /** A step with its scenario arguments and its output columns. */
    record Use(
            StepFactory factory, String output, Map<String, List<String>> parameters, int inputs) {
        @Override
        public String toString() {
            return factory.name() + " " + parameters;
        }
    }

    private static final String SAME = "id int32, code string, count int32, price decimal(9,2)";

    static Stream<Use> uses() {
        return Stream.of(
                use(new SelectSteps(), "code string, count int32", 1, "columns=code,count"),
                use(new RenameSteps(), SAME.replace("code", "mark"), 1, "mark=code"),
                use(
                        new RenameSteps(),
                        "id int32, code string, price int32, count decimal(9,2)",
                        1,
                        "price=count",
                        "count=price"),
                use(
                        new CastSteps(),
                        "id int32, code string, count int8, price decimal(12,4)",
                        1,
                        "count=int8",
                        "price=decimal(12,4)"),
                use(
                        new CastSteps(),
                        "id int32, code string, count float32, price string",
                        1,
                        "count=float32",
                        "price=string"),
                use(new FilterSteps(), SAME, 1, "when=count > 3 && code == 'b'"),
                use(new FilterSteps(), SAME, 1, "when=count > 3 || price < 2.0"),
                use(new DeriveSteps(), SAME, 1, "count=id - 5"),
                use(new DefaultSteps(), SAME, 1, "count=7", "code=zz"),
                use(new DefaultSteps(), SAME, 1, "count== id"),
                use(new UnionSteps(), SAME, 2),
                use(new MaskSteps(), SAME, 1, "columns=code,count", "with=redact"),
                use(new SortSteps(), SAME, 1, "by=count"),
                use(new DeduplicateSteps(), SAME, 1, "by=code"),
                use(new ReferencesSteps(), SAME, 2, "columns=id", "keys=id"),
                use(joined("inner")),
                use(joined("left")),
                use(joined("full")),
                use(joined("anti")),
                use(
                        new AggregateSteps(),
                        "code string, least int32, last decimal(9,2), some int64, sums int64",
                        1,
                        "by=code",
                        "least=min(count)",
                        "last=last(price)",
                        "some=count()",
                        "sums=sum(count)"));
    }

    private static Use use(Use use) {
        return use;
    }

    private static Use joined(String kind) {
        String both = SAME + ", other_code string, other_count int32";
        return use(new JoinSteps(), kind.equals("anti") ? SAME : both, 2, "on=id", "kind=" + kind);
    }

    private static Use use(StepFactory factory, String output, int inputs, String... arguments) {
        Map<String, List<String>> parameters = new TreeMap<>();
        for (String argument : arguments) {
            int equals = argument.indexOf('=');
            String value = argument.substring(equals + 1);
            boolean list = Set.of("columns", "by").contains(argument.substring(0, equals));
            parameters.put(
                    argument.substring(0, equals),
                    list ? List.of(value.split(",", -1)) : List.of(value));
        }
        return new Use(factory, output, parameters, inputs);
    }

    @ParameterizedTest
    @MethodSource("uses")
    void whatIsProvenHoldsOfEveryRow(Use use) throws Exception {
        StepDescriptor step = descriptor(use.factory());
        Contract output = StepSuite.contract(use.output().split(", ", -1));
        int proven = 0;
        long rows = 0;
        for (int seed = 0; seed < ROUNDS; seed++) {
            Random random = new Random(seed);
            List<Table> inputs = new ArrayList<>();
            List<Rule> shared = rules(random);
            for (int i = 0; i < use.inputs(); i++) {
                boolean second = i > 0 && use.factory().name().equals("join");
                // Both inputs of a union have some rules in common.
                inputs.add(table(random, random.nextBoolean() ? shared : rules(random), second));
            }
            Outcome outcome =
                    new StepSuite(use.factory(), 1 << 20)
                            .run(use.parameters(), output, inputs, Feed.FIRST_INPUT_FIRST, 4096);
            List<Rule> behind =
                    StepRules.behind(
                            new Node.Work.Plug(
                                    use.factory().name(), new TreeMap<>(use.parameters())),
                            step,
                            inputs.stream().map(Table::contract).toList());
            for (Rule rule : behind) {
                if (rule.columns().stream().allMatch(it -> output.field(it).isPresent())) {
                    assertThat(broken(rule, output, outcome.rows()))
                            .as("seed %d, %s behind %s of %s", seed, rule, use, inputs)
                            .isEmpty();
                    proven++;
                }
            }
            rows += outcome.rows().size();
        }
        assertThat(rows).isPositive();
        assertThat(proven).as("rules that were proven").isPositive();
    }

    private static StepDescriptor descriptor(StepFactory factory) {
        StepPlugin said =
                Objects.requireNonNull(factory.getClass().getAnnotation(StepPlugin.class));
        return new StepDescriptor(
                said.name(),
                said.summary(),
                said.shape(),
                Set.copyOf(Arrays.asList(said.traits())),
                1,
                0,
                List.of(),
                "",
                List.of(),
                false,
                0,
                "test");
    }

    /** Some rules, each on one column. */
    private static List<Rule> rules(Random random) {
        List<Rule> all =
                new ArrayList<>(
                        List.of(
                                Rules.required("id"),
                                Rules.required("code"),
                                Rules.required("count"),
                                Rules.range("count", "greater-than", "2"),
                                Rules.range("count", "at-most", "9"),
                                Rules.range("price", "at-least", "0.5"),
                                Rules.of(
                                        "price",
                                        "multiple-of",
                                        "multiple-of",
                                        Map.of("value", List.of("0.25"))),
                                Rules.of(
                                        "code",
                                        "one-of",
                                        "enum",
                                        Map.of("value", List.of("a", "b", "cc"))),
                                Rules.of(
                                        "code",
                                        "pattern",
                                        "pattern",
                                        Map.of("value", List.of("[a-c]*"))),
                                Rules.of(
                                        "code",
                                        "length",
                                        "length",
                                        Map.of("min", List.of("1"), "max", List.of("1"))),
                                Rules.unique(List.of("id"))));
        all.removeIf(_ -> random.nextInt(3) == 0);
        return all;
    }

    /** Returns rows that satisfy the rules. */
    private static Table table(Random random, List<Rule> rules, boolean second) {
        String columns = second ? "id int32, other_code string, other_count int32" : SAME;
        Contract bare = StepSuite.contract(columns.split(", ", -1));
        List<Rule> own =
                second
                        ? rules.stream()
                                .filter(it -> !it.columns().contains("price"))
                                .map(it ->
                                        Rules.moved(
                                                it,
                                                name -> name.equals("id") ? name : "other_" + name))
                                .toList()
                        : rules;
        List<List<@Nullable String>> rows = new ArrayList<>();
        for (int i = 0; i < ROWS; i++) {
            List<@Nullable String> row = new ArrayList<>();
            for (Field field : bare.fields()) {
                row.add(value(random, field.type()));
            }
            rows.add(row);
        }
        Set<Integer> broken = new HashSet<>();
        own.stream()
                .filter(it -> it.category() == RuleClass.RECORD)
                .forEach(it -> broken.addAll(broken(it, bare, rows)));
        List<List<@Nullable String>> kept = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            if (!broken.contains(i)) {
                kept.add(rows.get(i));
            }
        }
        if (own.stream().anyMatch(it -> it.kind().equals("unique"))) {
            Set<String> seen = new HashSet<>();
            kept.removeIf(row -> row.getFirst() != null && !seen.add(row.getFirst()));
        }
        return new Table(bare.withRules(own), kept);
    }

    private static @Nullable String value(Random random, DataType type) {
        if (random.nextInt(6) == 0) {
            return null;
        }
        return switch (type.kind()) {
            case STRING -> List.of("a", "b", "cc", " ", "zz", "b").get(random.nextInt(6));
            case DECIMAL -> List.of("0.50", "0.75", "3.10", "-1.00", "7.25").get(random.nextInt(5));
            default -> Integer.toString(random.nextInt(14) - 2);
        };
    }

    /** Returns the rows that violate a rule according to the real checks. */
    private static List<Integer> broken(
            Rule rule, Contract contract, List<List<@Nullable String>> rows) {
        if (rule.kind().equals("unique")) {
            return repeated(rule, contract, rows);
        }
        if (rule.kind().equals("cel")) {
            return List.of();
        }
        Field field = contract.field(rule.columns().getFirst()).orElseThrow();
        int column = contract.fields().indexOf(field);
        CheckSuite suite =
                new CheckSuite(
                        Objects.requireNonNull(CHECKS.get(rule.kind()), rule.kind()),
                        RuleClass.RECORD);
        List<@Nullable String> values = new ArrayList<>();
        rows.forEach(it -> values.add(it.get(column)));
        return values.isEmpty()
                ? List.of()
                : suite.broken(suite.rule(rule.name(), rule.parameters()), field.type(), values);
    }

    private static List<Integer> repeated(
            Rule rule, Contract contract, List<List<@Nullable String>> rows) {
        Set<List<@Nullable String>> seen = new HashSet<>();
        List<Integer> repeated = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            List<@Nullable String> key = new ArrayList<>();
            for (String name : rule.columns()) {
                Field field = contract.field(name).orElseThrow();
                key.add(rows.get(i).get(contract.fields().indexOf(field)));
            }
            if (!key.contains(null) && !seen.add(key)) {
                repeated.add(i);
            }
        }
        return repeated;
    }

    @Test
    void whatIsProvenOfElementsHoldsOfTheirRows() throws Exception {
        DataType line =
                DataType.struct(
                        List.of(
                                field("sku", DataType.of(DataType.Kind.STRING)),
                                field("price", DataType.decimal(9, 2))));
        List<Field> fields =
                List.of(
                        field("id", DataType.of(DataType.Kind.INT32)),
                        field("lines", DataType.list(line)));
        Contract bare =
                new Contract("In", "in", "1.0.0", "", "", fields, List.of(), null, null, null);
        Contract output = StepSuite.contract("id int32", "sku string", "price decimal(9,2)");
        StepFactory flatten = new FlattenSteps();
        int proven = 0;
        for (int seed = 0; seed < ROUNDS; seed++) {
            Random random = new Random(seed);
            boolean elements = random.nextBoolean();
            boolean sku = random.nextBoolean();
            boolean gaps = random.nextBoolean();
            List<Rule> rules = new ArrayList<>(List.of(Rules.required("id")));
            rules.add(Rules.range("lines[].price", "at-least", "2"));
            if (elements) {
                rules.add(Rules.required("lines[]"));
            }
            if (sku) {
                rules.add(Rules.required("lines[].sku"));
            }
            Table table = new Table(bare.withRules(rules), lines(random, elements, sku));
            Map<String, List<String>> parameters =
                    Map.of("column", List.of("lines"), "keep-empty", List.of("" + gaps));
            Outcome outcome = new StepSuite(flatten, 1 << 20).run(parameters, output, table);
            for (Rule rule :
                    StepRules.behind(
                            new Node.Work.Plug("flatten", new TreeMap<>(parameters)),
                            descriptor(flatten),
                            List.of(table.contract()))) {
                // The list itself is gone.
                if (output.at(rule.columns().getFirst()).isPresent()) {
                    assertThat(broken(rule, output, outcome.rows()))
                            .as("seed %d, %s of %s", seed, rule, table)
                            .isEmpty();
                    proven++;
                }
            }
        }
        assertThat(proven).isGreaterThan(2 * ROUNDS);
    }

    private static Field field(String name, DataType type) {
        return new Field(name, name, type, false, null, null);
    }

    private static List<List<@Nullable String>> lines(
            Random random, boolean elements, boolean sku) {
        List<List<@Nullable String>> rows = new ArrayList<>();
        for (int i = 0; i < ROWS; i++) {
            List<String> all = new ArrayList<>();
            for (int line = random.nextInt(4); line > 0; line--) {
                String name = sku || random.nextBoolean() ? "\"sku\":\"a\"" : "\"sku\":null";
                String price = random.nextBoolean() ? ",\"price\":" + (2 + random.nextInt(5)) : "";
                all.add(!elements && random.nextInt(4) == 0 ? "null" : "{" + name + price + "}");
            }
            List<@Nullable String> row = new ArrayList<>();
            row.add(Integer.toString(i));
            row.add(random.nextInt(8) == 0 ? null : "[" + String.join(",", all) + "]");
            rows.add(row);
        }
        return rows;
    }

    /** The inference relies on the properties that built-in steps declare. */
    @ParameterizedTest
    @MethodSource("uses")
    void eachStepSaysWhatItDoes(Use use) {
        assertThat(descriptor(use.factory()).traits())
                .containsAnyOf(
                        StepTrait.PASSES_ROWS,
                        StepTrait.COLUMNS_BY_SHAPE,
                        StepTrait.FILLS_ABSENT,
                        StepTrait.MASKS);
    }
}
