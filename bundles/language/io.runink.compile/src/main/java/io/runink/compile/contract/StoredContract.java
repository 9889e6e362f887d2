package io.runink.compile.contract;

import io.runink.api.Masking;
import io.runink.api.contract.Action;
import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.contract.FieldPath;
import io.runink.api.contract.Rule;
import io.runink.api.contract.RuleClass;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.flow.AppliedMask;
import io.runink.api.flow.ColumnFlow;
import io.runink.api.flow.ColumnLabels;
import io.runink.api.flow.ColumnMarks;
import io.runink.api.flow.ColumnOrigin;
import io.runink.api.flow.ColumnOrigin.Basis;
import io.runink.api.flow.ColumnOrigin.Change;
import io.runink.api.flow.SubjectScope;
import io.runink.api.table.SinkColumns;
import io.runink.api.table.Tables;
import io.runink.spi.change.ChangeConnector;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Infers the contract of the rows that a sink has stored. It contains nothing else of the writer,
 * such as names or versions of contracts, because it is part of a reader's digest.
 */
public final class StoredContract {

    private static final String VALID_FROM = "valid_from";
    private static final String VALID_TO = "valid_to";
    private static final String CHANGE_KIND = "change_kind";

    /** The labels that apply to rows wherever they are read, in the spellings of all formats. */
    private static final List<String> GOVERNING =
            List.of(
                    "legal-hold",
                    "legalHold",
                    "retention",
                    "purpose",
                    "lawful-basis",
                    "lawfulBasis",
                    "transfers");

    /** How the rows that a reader receives relate to those of one run of the writer. */
    public enum Extent {
        /** They are the rows of one run. */
        ONE_RUN,
        /** They may come from several runs, which replace each other's rows by key. */
        BY_KEY,
        /** They may come from several runs, and repeat any value. */
        REPEATED,
        /** They are the table's changes, each with its kind. A deletion may have only the key. */
        CHANGES
    }

    private final Dag dag;
    private final Node.Sink sink;
    private final ColumnLabels labels;
    private final SinkColumns columns;
    private final Contract written;
    private final Map<String, AppliedMask.Stored> masks = new TreeMap<>();

    public StoredContract(Dag dag, ColumnFlow flow, Node.Sink sink) {
        this.dag = dag;
        this.sink = sink;
        this.labels = new ColumnLabels(flow);
        this.columns = new SinkColumns(dag);
        this.written = columns.contract(sink);
        for (Field field : written.fields()) {
            AppliedMask.Stored.at(labels, sink, field.name())
                    .ifPresent(it -> masks.put(field.name(), it));
        }
    }

    /**
     * Returns the contract.
     *
     * @param table whether the sink writes the external names of columns, which files do not
     */
    public Contract named(String name, boolean table, Extent extent) {
        List<Field> fields = new ArrayList<>();
        written.fields().forEach(it -> fields.add(stored(it, table)));
        added().filter(it -> written.field(it.name()).isEmpty()).forEach(fields::add);
        if (extent == Extent.CHANGES) {
            DataType text = DataType.of(DataType.Kind.STRING);
            fields.add(
                    new Field(CHANGE_KIND, CHANGE_KIND, text, false, null, null)
                            .withNames(ChangeConnector.KIND, null));
        }
        List<String> key = key(extent);
        Map<String, Rule> rules = new LinkedHashMap<>();
        fields.forEach(it -> types(FieldPath.of(it.name()), it.type(), rules));
        Map<String, String> names = new HashMap<>();
        written.fields().forEach(it -> names.put(it.name(), it.name()));
        trace(sink, names, Map.of()).stream()
                .filter(_ -> extent != Extent.CHANGES)
                .filter(it -> it.category() == RuleClass.RECORD || distinct(it, key, extent))
                .map(it -> extent == Extent.ONE_RUN || identifies(it, key) ? it : warning(it))
                .forEach(it -> rules.putIfAbsent(it.id(), it));
        return new Contract(
                name,
                name,
                "1.0.0",
                "",
                "",
                fields,
                List.copyOf(rules.values()),
                null,
                null,
                null,
                key,
                storedLabels());
    }

    private String option(String name) {
        return String.join(",", sink.options().getOrDefault(name, List.of()));
    }

    private boolean history() {
        return option("mode").equals("history");
    }

    /** Returns the columns that the sink's mode adds to its table. */
    private Stream<Field> added() {
        Stream<String> names =
                history()
                        ? Stream.of(VALID_FROM, VALID_TO)
                        : Stream.of(option("deleted")).filter(it -> !it.isEmpty());
        DataType type = DataType.of(history() ? DataType.Kind.TIMESTAMP : DataType.Kind.BOOLEAN);
        return names.filter(_ -> Tables.followsDeletes(sink))
                .map(it -> new Field(it, it, type, false, null, null));
    }

    private Field stored(Field field, boolean table) {
        String name = field.name();
        boolean personal =
                ColumnMarks.personal(field, dag.contracts())
                        || labels.origins(sink, name).stream()
                                .anyMatch(it ->
                                        it.personal() && it.likely() && !it.has(Change.EXEMPTED));
        String external = table ? field.sourceName() : null;
        // A column that the sink's role reveals still requires its mask.
        boolean masked = masks.containsKey(name);
        Masking required = masked ? null : field.masking();
        return new Field(
                name,
                name,
                masked ? ColumnMarks.withoutMasks(field.type()) : field.type(),
                personal,
                required,
                null,
                required == null ? List.of() : field.reveal(),
                List.of(),
                required == null ? null : field.maskKey(),
                external,
                required == null ? null : field.maskTo());
    }

    private List<String> key(Extent extent) {
        List<String> key = Tables.keyed(sink) ? columns.key(sink) : written.key();
        // A table can generate its key, which is then not among the columns.
        if (extent.compareTo(Extent.REPEATED) >= 0
                || key.isEmpty()
                || key.stream().anyMatch(it -> written.field(it).isEmpty())) {
            return List.of();
        }
        return history() ? Stream.concat(key.stream(), Stream.of(VALID_FROM)).toList() : key;
    }

    /** A run checks uniqueness only among its own rows. */
    private static boolean distinct(Rule rule, List<String> key, Extent extent) {
        return rule.kind().equals("unique")
                && (rule.columns().equals(key)
                        || (extent == Extent.ONE_RUN && rule.name().equals("unique")));
    }

    private static boolean identifies(Rule rule, List<String> key) {
        return List.of("required", "unique").contains(rule.kind())
                && key.containsAll(rule.columns());
    }

    /** Earlier versions of the writer may have stored rows that violate its present rules. */
    private static Rule warning(Rule it) {
        return new Rule(
                it.id(),
                it.name(),
                it.kind(),
                it.category(),
                it.columns(),
                it.parameters(),
                Action.WARN,
                null);
    }

    private static void types(FieldPath path, DataType type, Map<String, Rule> rules) {
        var parameters = new TreeMap<>(Map.of("type", List.of(type.toString())));
        Rule rule = Rule.on(path.toString(), "type", "type", parameters);
        rules.put(rule.id(), rule);
        type.fields().forEach(it -> types(path.member(it.name()), it.type(), rules));
        DataType element = type.element();
        if (element != null) {
            boolean map = type.kind() == DataType.Kind.MAP;
            types(map ? path.values() : path.elements(), element, rules);
        }
    }

    /**
     * Returns the rules that a node and those before it enforce, as far as they hold in the sink.
     *
     * @param names the names in the sink of the node's columns that are copied there
     * @param later the masks that are applied after the node, by the name in the sink
     */
    private List<Rule> trace(
            Node node, Map<String, String> names, Map<String, List<AppliedMask>> later) {
        ColumnFlow flow = labels.flow();
        Contract own = flow.output(node);
        List<Rule> rules = new ArrayList<>();
        if (node instanceof Node.Source source
                ? source.enforced()
                : node instanceof Node.Step step && step.enforced()) {
            own.rules().forEach(it -> surviving(it, names, later).ifPresent(rules::add));
        }
        List<Node> inputs = flow.inputs(node);
        // Other steps with several inputs, and flattening, can repeat rows or add nulls.
        if (is(node, "flatten") || (inputs.size() != 1 && !is(node, "references"))) {
            return rules;
        }
        Contract input = flow.output(inputs.getFirst());
        Map<String, String> before = new HashMap<>();
        Map<String, List<AppliedMask>> applied = new HashMap<>();
        for (Field field : own.fields()) {
            String stored = names.get(field.name());
            Optional<Field> from = flow.copied(node, field.name()).flatMap(input::field);
            if (stored != null && from.filter(it -> it.type().equals(field.type())).isPresent()) {
                before.putIfAbsent(from.get().name(), stored);
                List<AppliedMask> all = new ArrayList<>(later.getOrDefault(stored, List.of()));
                flow.mask(node, field.name()).ifPresent(all::add);
                applied.put(stored, all);
            }
        }
        rules.addAll(trace(inputs.getFirst(), before, applied));
        return rules;
    }

    private static boolean is(Node node, String name) {
        return node instanceof Node.Step step
                && step.work() instanceof Node.Work.Plug plug
                && plug.step().equals(name);
    }

    /** Returns a rule for the sink's names, with the default action, if its rows satisfy it. */
    private static Optional<Rule> surviving(
            Rule rule, Map<String, String> names, Map<String, List<AppliedMask>> later) {
        if (!rule.action().rejects() || rule.columns().isEmpty() || rule.kind().equals("type")) {
            return Optional.empty();
        }
        List<String> paths = new ArrayList<>();
        for (String path : rule.columns()) {
            String column = path.split("[.\\[{]", 2)[0];
            String stored = names.get(column);
            if (stored == null
                    || !later.getOrDefault(stored, List.of()).stream()
                            .allMatch(it -> it.preserves(rule))) {
                return Optional.empty();
            }
            paths.add(stored + path.substring(column.length()));
        }
        boolean renamed = !paths.equals(rule.columns());
        // An expression contains the names of its columns.
        if (renamed && rule.kind().equals("cel")) {
            return Optional.empty();
        }
        String id = renamed ? String.join("+", paths) + "." + rule.name() : rule.id();
        return Optional.of(
                new Rule(id, rule.name(), rule.kind(), rule.category(), paths, rule.parameters()));
    }

    private SortedMap<String, String> storedLabels() {
        SortedMap<String, String> all = new TreeMap<>();
        for (Contract contract : labels.governing(sink)) {
            for (String name : GOVERNING) {
                Optional.ofNullable(contract.labels().get(name))
                        .ifPresent(it -> all.putIfAbsent(name, it));
            }
        }
        List<String> keys = new ArrayList<>();
        List<Contract> personal = new ArrayList<>();
        for (Field field : written.fields()) {
            List<ColumnOrigin> origins = labels.origins(sink, field.name());
            if (isKey(field, origins)) {
                keys.add(field.name());
            }
            origins.stream()
                    .filter(it -> it.personal() || labels.subjectKey(it))
                    .forEach(it -> personal.add(labels.contract(it)));
        }
        SortedSet<String> subjects = new TreeSet<>();
        // A contract that names no kind of subject may describe any.
        if (personal.stream().noneMatch(it -> SubjectScope.subjects(it).isEmpty())) {
            personal.forEach(it -> subjects.addAll(SubjectScope.subjects(it)));
        }
        all.put("subject-key", String.join(", ", keys));
        all.put("subjects", String.join(", ", subjects));
        all.put(AppliedMask.Stored.LABEL, AppliedMask.Stored.label(masks));
        all.values().removeIf(String::isEmpty);
        return all;
    }

    /** Returns whether every value of a column is a subject key, in a form that can be found. */
    private boolean isKey(Field field, List<ColumnOrigin> origins) {
        AppliedMask.Stored mask = masks.get(field.name());
        List<ColumnOrigin> traced =
                origins.stream().filter(it -> it.basis() == Basis.TRACED).toList();
        boolean declared = SubjectScope.declared(written).contains(field);
        boolean copied =
                !traced.isEmpty()
                        && traced.stream()
                                .allMatch(it -> labels.subjectKey(it) && !it.has(Change.COMPUTED));
        return (declared || copied)
                && (mask == null
                        ? traced.stream().allMatch(ColumnOrigin::unmasked)
                        : mask.searchable());
    }
}
