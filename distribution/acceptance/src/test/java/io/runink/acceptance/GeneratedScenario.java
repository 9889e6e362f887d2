package io.runink.acceptance;

import static java.util.Map.entry;

import io.runink.acceptance.ExternalSinks.Target;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A random scenario over the sources of a {@link PrivacyHistory}. Its author tracks what each
 * column contains, and usually masks it correctly, but sometimes makes a careless choice.
 */
final class GeneratedScenario {

    static final SortedMap<String, Consumer<GeneratedScenario>> STEPS =
            new TreeMap<>(
                    Map.<String, Consumer<GeneratedScenario>>ofEntries(
                            entry("aggregate", GeneratedScenario::aggregate),
                            entry("cast", it -> it.step("cast", it.any() + "=\"string\"")),
                            entry("command", GeneratedScenario::command),
                            entry(
                                    "deduplicate",
                                    it -> it.step("deduplicate", "by=" + quoted(it.all()))),
                            entry("default", GeneratedScenario::fill),
                            entry("derive", GeneratedScenario::derive),
                            entry("filter", it -> it.step("filter", "\"age != 24\"")),
                            entry("flatten", GeneratedScenario::flatten),
                            entry("function", GeneratedScenario::function),
                            entry("join", GeneratedScenario::join),
                            entry("mask", it -> it.step("mask", "\"note\"")),
                            entry("python", GeneratedScenario::python),
                            entry("references", GeneratedScenario::references),
                            entry("rename", GeneratedScenario::rename),
                            entry("select", GeneratedScenario::select),
                            entry("sort", it -> it.step("sort", "by=\"" + it.any() + " desc\"")),
                            entry("sql", GeneratedScenario::sql),
                            entry("union", GeneratedScenario::union)));

    static final List<String> FILES = List.of("csv", "json", "parquet");

    /** How the contracts of a scenario describe the source. */
    enum Reader {
        COMPLETE,
        HELD,
        WITHOUT_MARKS,
        WITHOUT_KEY,
        /** It has neither marks nor a key, and omits the personal columns. */
        ANONYMOUS
    }

    /** Steps that move values between columns or rows have more combinations to explore. */
    private static final List<String> FREQUENT =
            List.of("function", "join", "join", "select", "sql");

    private static final Pattern COMPUTING =
            Pattern.compile("@step\\(\"(cast|command|copy\\d+|default|derive|python|sql)\"");

    /** What a column contains, in ascending order of protection. */
    private enum Content {
        PLAIN,
        KEY,
        PHONE,
        EMAIL
    }

    final String name;

    /** The name of the source that reads the persons. */
    final String people;

    /** The outputs, as directories and tables, that may contain phone numbers. */
    final Set<String> revealing = new TreeSet<>();

    /** The external outputs, each with its system. */
    final Map<String, Target> external = new TreeMap<>();

    /** The workspace files that the scenario needs, by name. */
    final Map<String, String> files = new TreeMap<>();

    /** Whether Runink may refuse the scenario. */
    boolean careless;

    private final Random random;
    private final Reader reader;
    private final List<Target> targets;

    /** Whether the herd refuses possible exposures. Other herds only report them. */
    private final boolean strict;

    private final StringBuilder tags = new StringBuilder();
    private final StringBuilder java = new StringBuilder();

    /** The text columns. Every row also has the number {@code age}. */
    private final Map<String, Content> columns = new LinkedHashMap<>();

    private String last;
    private int names;

    GeneratedScenario(
            String name,
            Random random,
            Reader reader,
            boolean strict,
            SourceLayout layout,
            List<Target> targets)
            throws Exception {
        this.targets = targets;
        this.name = name;
        this.random = random;
        this.reader = reader;
        this.strict = strict;
        careless = reader == Reader.WITHOUT_MARKS;
        columns.put("cid", Content.KEY);
        if (reader != Reader.ANONYMOUS) {
            columns.put("email", careless ? Content.PLAIN : Content.EMAIL);
            columns.put("phone", careless ? Content.PLAIN : Content.PHONE);
        }
        columns.put("note", Content.PLAIN);
        columns.put("account", Content.PLAIN);
        people = source(layout.arguments("data/people"), contract(true, false));
        last = people;
        for (int i = random.nextInt(4); i >= 0; i--) {
            Objects.requireNonNull(STEPS.get(pick(oneIn(2) ? FREQUENT : STEPS.keySet())))
                    .accept(this);
        }
        String rows = last;
        Map<String, Content> before = new LinkedHashMap<>(columns);
        for (int i = 0; i < 2; i++) {
            last = rows;
            columns.putAll(before);
            publish();
        }
        files.put(name + ".java", "import io.runink.api.*;\ninterface Rows {\n" + java + "}\n");
        files.put(
                name + ".dsl",
                "@contract(\"%1$s.java\")\nScenario: %1$s\n%2$s@dlq(\"json://rejected/%1$s.json\")\n"
                        .formatted(name, tags));
    }

    private void publish() throws Exception {
        if (oneIn(3)) {
            select();
        }
        String output = fresh(name + "_");
        List<String> masked = new ArrayList<>(having(Content.EMAIL));
        String options = "";
        if (oneIn(2) || having(Content.PHONE).isEmpty()) {
            masked.addAll(having(Content.PHONE));
        } else {
            revealing.add(output);
            options = ", reveal=" + quoted(having(Content.PHONE));
        }
        if (!masked.isEmpty()) {
            boolean weak = oneIn(12) && masked.equals(having(Content.EMAIL));
            careless |= weak;
            step(
                    "mask",
                    quoted(masked)
                            + (weak
                                    ? ", with=\"generalize\", to=\"64\""
                                    : pick(List.of("", ", with=\"null\""))));
        }
        tags.append(
                "@sink(%s, name=\"%s\", from=\"%s\"%s)\n"
                        .formatted(destination(output), fresh("o"), last, options));
    }

    private String destination(String output) throws Exception {
        if (random.nextInt(5) < 2) {
            Target target = targets.get(random.nextInt(targets.size()));
            external.put(output, target);
            return target.sink().of(output);
        }
        String scheme = pick(FILES);
        String directory = "\"" + scheme + "://out/" + output + "/";
        if (oneIn(2)) {
            return directory + "rows." + scheme + "\"";
        }
        if (!scheme.equals("parquet")) {
            return directory + "\", mode=\"append\"";
        }
        String column = any();
        // Only a strict herd refuses names that may be computed from a key, such as hash buckets.
        if (!strict && content(column) == Content.KEY && COMPUTING.matcher(tags).find()) {
            column = "account";
        }
        careless |= columns.get(column) != Content.PLAIN;
        return directory + "\", mode=\"append\", partition=\"" + column + "\"";
    }

    private void select() {
        columns.keySet().removeIf(it -> !Set.of("note", "account").contains(it) && oneIn(3));
        step("select", quoted(all()));
    }

    private void rename() {
        String from = any();
        if (columns.get(from) != Content.PLAIN) {
            step("rename", copy(from) + "=\"" + from + "\"");
            columns.remove(from);
        }
    }

    private void derive() {
        String from = any();
        step("derive", copy(from) + "=\"" + from + pick(List.of("", " + ''")) + "\"");
    }

    private void flatten() {
        String from = any();
        String list = copy(from);
        step("derive", list + "=\"[" + from + "]\"");
        step("flatten", "\"" + list + "\", keep-empty=true");
    }

    private void fill() {
        String from = any();
        String to = copy("note");
        step("derive", to + "=\"note\"");
        step("default", to + "=\"= " + from + "\"");
        columns.put(to, content(from));
    }

    private void aggregate() {
        step("aggregate", "by=" + quoted(columns.keySet()) + ", age=\"max(age)\"");
    }

    private void union() {
        String rows = last;
        step("filter", "\"age > 22\"");
        step("union", List.of(rows, last), "");
    }

    private void references() {
        String key = fresh("c");
        step(
                "references",
                List.of(last, lookup("orders", key)),
                "\"account\", keys=\"" + key + "\"");
    }

    private void join() {
        boolean byEmail = columns.get("email") == Content.EMAIL && oneIn(3);
        String own = byEmail ? "email" : "account";
        String other = fresh("c");
        String rows = lookup(byEmail ? "tickets" : "orders", other);
        boolean first = oneIn(3);
        step(
                "join",
                first ? List.of(last, rows) : List.of(rows, last),
                "on=\"%s = %s\"".formatted(first ? own : other, first ? other : own));
        boolean overlooked = byEmail && oneIn(2);
        careless |= overlooked;
        columns.put(other, overlooked ? Content.PLAIN : content(own));
    }

    private void sql() {
        List<String> selected = new ArrayList<>();
        for (String column : List.copyOf(columns.keySet())) {
            if (content(column) != Content.PLAIN && oneIn(2)) {
                selected.add(column + pick(List.of("", " || ''")) + " AS " + copy(column));
                columns.remove(column);
            } else {
                selected.add(column);
            }
        }
        String contract = oneIn(3) ? "" : ", contract=\"" + contract(oneIn(3), true) + "\"";
        careless |= strict && !contract.isEmpty();
        step("sql", "\"SELECT " + String.join(", ", selected) + ", age FROM input\"" + contract);
    }

    private void command() {
        step(
                "command",
                "run=[\"cat\"], wire=\"jsonl\", contract=\"" + contract(true, oneIn(2)) + "\"");
        // If a program's contract marks nothing, the compiler takes every column as personal.
        careless |= strict || (having(Content.EMAIL).isEmpty() && having(Content.PHONE).isEmpty());
    }

    private void python() {
        String from = any();
        String to = copy(from);
        String file = fresh(name + "_") + ".py";
        files.put(file, "def copy(row: dict):\n    return {'%s': row['%s']}\n".formatted(to, from));
        step(
                "python",
                "\"%s:copy\", runtime=\"ml\", columns=[\"%s\"], contract=\"%s\""
                        .formatted(file, from, contract(oneIn(2), oneIn(2))));
    }

    private void function() {
        String type = contract(true, false);
        String note = strict ? any() : "note";
        careless |= strict;
        String values =
                all().stream()
                        .map(it -> "row." + (it.equals("note") ? note : it) + "()")
                        .collect(Collectors.joining(", "));
        String function = fresh("copy");
        java.append(
                "@Step(\"%1$s\") static %2$s %1$s(%2$s row) { return new %2$s(%3$s); }\n"
                        .formatted(function, type, values));
        step("select", quoted(all()) + ", contract=\"" + type + "\"");
        step(function, "");
    }

    /** Declares a contract for the present columns, and returns its name. */
    private String contract(boolean marksPhones, boolean rejects) {
        StringBuilder fields = new StringBuilder();
        columns.forEach((column, content) ->
                fields.append(
                                switch (content) {
                                    case EMAIL -> "@Pii @Mask(Masking.REDACT) ";
                                    case PHONE -> marksPhones ? "@Pii " : "";
                                    case KEY, PLAIN -> "";
                                })
                        .append("String " + column + ", "));
        boolean keyless = reader == Reader.WITHOUT_KEY || reader == Reader.ANONYMOUS;
        label("subject-key", keyless ? "" : String.join(", ", having(Content.KEY)));
        label("legal-hold", reader == Reader.HELD ? "audit" : "");
        return declare(fields + (rejects ? "@AtMost(\"60\") " : "") + "Long age");
    }

    private void label(String label, String value) {
        java.append(
                value.isEmpty()
                        ? ""
                        : "@Label(name = \"%s\", value = \"%s\")\n".formatted(label, value));
    }

    private String declare(String fields) {
        String type = fresh("R");
        java.append(
                "@Contract(id = \"%s-%d\", version = \"1.0.0\") record %s(%s) {}\n"
                        .formatted(name, names, type, fields));
        return type;
    }

    private String lookup(String file, String column) {
        return source(
                SourceLayout.CSV.arguments("data/" + file),
                declare("@Name(source = \"value\") String " + column));
    }

    private String source(String arguments, String contract) {
        String node = fresh("in");
        tags.append(
                "@source(%s, contract=\"%s\", name=\"%s\")\n".formatted(arguments, contract, node));
        return node;
    }

    private void step(String step, String arguments) {
        step(step, List.of(last), arguments);
    }

    private void step(String step, List<String> from, String arguments) {
        last = fresh("n");
        tags.append(
                "@step(\"%s\", %sname=\"%s\", from=%s)\n"
                        .formatted(
                                step,
                                arguments.isEmpty() ? "" : arguments + ", ",
                                last,
                                quoted(from)));
    }

    private String copy(String column) {
        String copy = fresh("c");
        columns.put(copy, content(column));
        return copy;
    }

    private Content content(String column) {
        return Objects.requireNonNull(columns.get(column));
    }

    private List<String> having(Content content) {
        return columns.keySet().stream().filter(it -> content(it) == content).toList();
    }

    private List<String> all() {
        return Stream.concat(columns.keySet().stream(), Stream.of("age")).toList();
    }

    private String any() {
        return pick(columns.keySet());
    }

    private String pick(Collection<String> choices) {
        return List.copyOf(choices).get(random.nextInt(choices.size()));
    }

    private boolean oneIn(int cases) {
        return random.nextInt(cases) == 0;
    }

    private String fresh(String prefix) {
        names++;
        return prefix + names;
    }

    private static String quoted(Collection<String> names) {
        return "[\"" + String.join("\", \"", names) + "\"]";
    }
}
