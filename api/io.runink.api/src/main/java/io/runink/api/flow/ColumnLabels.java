package io.runink.api.flow;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.flow.ColumnLink.Kind;
import io.runink.api.flow.ColumnOrigin.Basis;
import io.runink.api.flow.ColumnOrigin.Change;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Labels every column of a pipeline with its origins and their protection. A label follows the
 * values, so renaming a column or declaring another contract does not remove it. Labels are
 * computed on demand. Not thread-safe.
 */
public final class ColumnLabels {

    private final ColumnFlow flow;
    private final Map<String, Map<String, List<ColumnOrigin>>> byNode = new HashMap<>();
    private final Map<String, Map<String, Field>> inherited;
    private final Map<String, List<Field>> reachable;
    private final Map<String, Set<String>> unconfirmed;
    private final Map<String, List<Field>> subjectKeys = new HashMap<>();
    private final Map<String, Map<String, AppliedMask.Stored>> claims = new HashMap<>();

    /** Equal origins are one object, so that a wide table's can be compared by identity. */
    private final Map<ColumnOrigin, ColumnOrigin> interned = new HashMap<>();

    /** Creates labels from the contracts of the pipeline alone. */
    public ColumnLabels(ColumnFlow flow) {
        this(flow, Map.of(), Map.of());
    }

    /**
     * Creates labels that include those of the datasets that the pipeline reads.
     *
     * @param inherited by source and column, the columns that a {@link DatasetLabel} protects more
     *     than their contract does, each with that protection
     * @param reachable by source, the protected columns that a query may have copied to any of its
     *     columns
     */
    public ColumnLabels(
            ColumnFlow flow,
            Map<String, Map<String, Field>> inherited,
            Map<String, List<Field>> reachable) {
        this(flow, inherited, reachable, Map.of());
    }

    private ColumnLabels(
            ColumnFlow flow,
            Map<String, Map<String, Field>> inherited,
            Map<String, List<Field>> reachable,
            Map<String, Set<String>> unconfirmed) {
        this.unconfirmed = Map.copyOf(unconfirmed);
        this.reachable = Map.copyOf(reachable);
        this.flow = flow;
        this.inherited = Map.copyOf(inherited);
    }

    /** Creates labels that treat third-party steps as unknown code. */
    public static ColumnLabels of(Dag dag) {
        return new ColumnLabels(ColumnFlow.of(dag));
    }

    /**
     * Returns the labels for the case that no record confirms some stored masks.
     *
     * @param columns the names of those columns, by source
     */
    public ColumnLabels doubting(Map<String, Set<String>> columns) {
        return new ColumnLabels(flow, inherited, reachable, columns);
    }

    public ColumnFlow flow() {
        return flow;
    }

    /**
     * Returns the origins of a column that a node emits or writes. To limit their number, unknown
     * code passes on a column without personal data only under its own name.
     */
    public List<ColumnOrigin> origins(Node node, String column) {
        return all(node, column).stream().filter(it -> !it.assumedKey()).toList();
    }

    /** Returns the unmasked subject keys that a column may have, even through unknown code. */
    public List<ColumnOrigin> keys(Node node, String column) {
        return all(node, column).stream().filter(it -> subjectKey(it) && unmaskedKey(it)).toList();
    }

    /** Like {@link #keys}, but for the {@link SubjectScope#UNDECLARED} keys. */
    public List<ColumnOrigin> undeclaredKeys(Node node, String column) {
        return all(node, column).stream()
                .filter(it -> undeclaredKey(it) && unmaskedKey(it))
                .toList();
    }

    private boolean undeclaredKey(ColumnOrigin origin) {
        return contract(origin)
                .labels()
                .containsKey(SubjectScope.UNDECLARED + origin.field().name());
    }

    private boolean unmaskedKey(ColumnOrigin origin) {
        return origin.masks().isEmpty()
                && (subjectKey(origin) || undeclaredKey(origin))
                && (origin.unmasked() || !origin.has(Change.EXEMPTED));
    }

    private List<ColumnOrigin> all(Node node, String column) {
        if (!byNode.containsKey(node.name())) {
            flow.upstream(node).forEach(this::label);
            label(node);
        }
        return byNode.getOrDefault(node.name(), Map.of()).getOrDefault(column, List.of());
    }

    /** Returns whether the labels of a dataset add to those of a source's contract. */
    public boolean inherits(String source) {
        return inherited.containsKey(source) || reachable.containsKey(source);
    }

    /** Returns the contract that declares an origin's column. */
    public Contract contract(ColumnOrigin origin) {
        return flow.output(flow.node(origin.node()).orElseThrow());
    }

    /** Returns whether a column that a node emits or writes has unmasked personal data. */
    public boolean exposed(Node node, String column) {
        return origins(node, column).stream().anyMatch(ColumnOrigin::exposed);
    }

    /**
     * Returns an input or output contract of a node, with a mark on every column that has unmasked
     * personal data there. Rejected rows and messages must hide these columns.
     */
    public Contract marked(String node, Contract contract) {
        List<Node> producers =
                flow.node(node).filter(it -> !(it instanceof Node.Dlq) && anyPersonal(it)).stream()
                        .flatMap(it -> Stream.concat(Stream.of(it), flow.inputs(it).stream()))
                        .filter(it -> flow.output(it).name().equals(contract.name()))
                        .toList();
        List<Field> fields = new ArrayList<>();
        for (Field it : contract.fields()) {
            boolean inherits =
                    !personal(it)
                            && producers.stream()
                                    .flatMap(from -> origins(from, it.name()).stream())
                                    .anyMatch(ColumnOrigin::concealed);
            fields.add(inherits ? ColumnMarks.asPersonal(it) : it);
        }
        return new Contract(
                contract.name(),
                contract.id(),
                contract.version(),
                contract.owner(),
                contract.javaClass(),
                fields,
                contract.rules(),
                contract.decodes(),
                contract.validates(),
                contract.masks(),
                contract.key(),
                contract.labels());
    }

    /**
     * Returns the contracts whose legal hold and retention period apply to the rows of a node, the
     * nearest first. An inferred contract has no labels, so those of all earlier contracts apply.
     */
    public List<Contract> governing(Node node) {
        Contract own = flow.output(node);
        Stream<Node> before =
                own.inferred() ? flow.upstream(node).reversed().stream() : Stream.empty();
        return Stream.concat(Stream.of(own), before.map(flow::output)).distinct().toList();
    }

    /** Returns whether an origin is a column that its contract lists in {@code subject-key}. */
    public boolean subjectKey(ColumnOrigin origin) {
        return declaredKeys(origin.node()).stream()
                .anyMatch(it -> it.name().equals(origin.field().name()));
    }

    private List<Field> declaredKeys(String node) {
        return subjectKeys.computeIfAbsent(
                node, _ -> SubjectScope.declared(flow.output(flow.node(node).orElseThrow())));
    }

    /** Returns the reason for the legal hold on a node's rows; empty if there is none. */
    public String held(Node node) {
        return governing(node).stream()
                .map(ColumnLabels::hold)
                .filter(it -> !it.isEmpty())
                .findFirst()
                .orElse("");
    }

    private static String hold(Contract contract) {
        Map<String, String> labels = contract.labels();
        return labels.getOrDefault("legalHold", labels.getOrDefault("legal-hold", ""));
    }

    /** Normalizes a name as sources do: without case, spaces, hyphens and underscores. */
    static String fold(String name) {
        StringBuilder folded = new StringBuilder(name.length());
        name.codePoints()
                .filter(it -> it != '_' && it != '-' && Character.getType(it) != Character.FORMAT)
                .filter(it -> !Character.isWhitespace(it) && !Character.isSpaceChar(it))
                .forEach(folded::appendCodePoint);
        return folded.toString().toLowerCase(Locale.ROOT);
    }

    /** Spares most pipelines the analysis. */
    private boolean anyPersonal(Node node) {
        return !inherited.isEmpty()
                || flow.upstream(node).stream()
                        .flatMap(it -> flow.output(it).fields().stream())
                        .anyMatch(this::personal);
    }

    private boolean personal(Field field) {
        return ColumnMarks.personal(field, flow.contracts());
    }

    private void label(Node node) {
        if (!byNode.containsKey(node.name())) {
            Map<String, List<ColumnOrigin>> columns = new HashMap<>();
            List<Node> inputs = flow.inputs(node);
            flow.output(node)
                    .fields()
                    .forEach(it -> columns.put(it.name(), label(node, inputs, it)));
            byNode.put(node.name(), columns);
        }
    }

    private List<ColumnOrigin> read(Node source, Field field) {
        String name = source.name();
        Field required = inherited.getOrDefault(name, Map.of()).get(field.name());
        List<ColumnOrigin> all = new ArrayList<>();
        ColumnOrigin own =
                required == null
                        ? new ColumnOrigin(
                                name, field, personal(field), Basis.TRACED, List.of(), Set.of())
                        : new ColumnOrigin(
                                name,
                                required,
                                true,
                                Basis.TRACED,
                                List.of(),
                                Set.of(Change.INHERITED));
        AppliedMask.Stored stored =
                claims.computeIfAbsent(name, _ -> AppliedMask.Stored.claimedBy(flow.output(source)))
                        .get(field.name());
        boolean doubted = unconfirmed.getOrDefault(name, Set.of()).contains(field.name());
        // A mere claim does not override what another contract requires of the dataset.
        if (stored != null && !(doubted && required != null)) {
            own = own.with(stored.mask()).with(Change.STORED);
            own = doubted ? own.with(Change.UNCONFIRMED) : own;
            own = stored.computed() ? own.with(Change.COMPUTED) : own;
        }
        all.add(own);
        Set<Change> unknown = Set.of(Change.COMPUTED, Change.UNANALYZED);
        for (Field it : reachable.getOrDefault(name, List.of())) {
            ColumnOrigin origin =
                    new ColumnOrigin(name, it, true, Basis.ASSUMED, List.of(), unknown);
            all.add(interned.computeIfAbsent(origin, Function.identity()));
        }
        return all;
    }

    private List<ColumnOrigin> label(Node node, List<Node> inputs, Field field) {
        if (inputs.isEmpty()) {
            return read(node, field);
        }
        Set<ColumnOrigin> all = new LinkedHashSet<>();
        Set<ColumnOrigin> followed = Collections.newSetFromMap(new IdentityHashMap<>());
        for (ColumnLink link : flow.links(node, field.name())) {
            if (link.kind() != Kind.INDIRECT && link.input() < inputs.size()) {
                List<ColumnOrigin> origins = all(inputs.get(link.input()), link.from());
                // After unknown code, every column has the same assumed origins.
                boolean other =
                        link.kind() == Kind.UNKNOWN
                                && link.input() == 0
                                && !link.from().equals(field.name());
                for (ColumnOrigin origin : origins) {
                    if (carries(link, origin, field) && (!other || followed.add(origin))) {
                        all.add(follow(node, link, origin, field));
                    }
                }
            }
        }
        // An assumed key says nothing about the masks of a column that a contract newly declares.
        List<ColumnOrigin> assumedKeys = all.stream().filter(ColumnOrigin::assumedKey).toList();
        assumedKeys.forEach(all::remove);
        if (personal(field) && all.stream().noneMatch(it -> explains(it, field))) {
            all.add(newlyMarked(node, field, all));
        }
        newKey(node, field, all).ifPresent(all::add);
        all.addAll(assumedKeys);
        Optional<AppliedMask> mask = flow.mask(node, field.name());
        Set<ColumnOrigin> distinct = Collections.newSetFromMap(new IdentityHashMap<>());
        return all.stream()
                .map(it -> mask.isPresent() ? it.with(mask.get()) : it)
                .map(it -> interned.computeIfAbsent(it, Function.identity()))
                .filter(distinct::add)
                .toList();
    }

    /** A contract can declare a key that no source has, as after code that renames it. */
    private Optional<ColumnOrigin> newKey(Node node, Field field, Set<ColumnOrigin> origins) {
        if (!declaredKeys(node.name()).contains(field)) {
            return Optional.empty();
        }
        List<ColumnOrigin> traced =
                origins.stream().filter(it -> it.basis() == Basis.TRACED).toList();
        if (traced.stream().anyMatch(it -> subjectKey(it) && !it.has(Change.COMPUTED))) {
            return Optional.empty();
        }
        // Unknown code that has received no unmasked key is assumed to preserve the masks.
        boolean assumed = traced.isEmpty() && !receivesKey(node);
        List<AppliedMask> masks =
                ColumnOrigin.weakestMask(assumed ? origins : traced).stream().toList();
        return Optional.of(
                new ColumnOrigin(node.name(), field, false, Basis.TRACED, masks, Set.of()));
    }

    private boolean receivesKey(Node node) {
        return flow.inputs(node).stream()
                .flatMap(input ->
                        flow.output(input).fields().stream()
                                .flatMap(it -> origins(input, it.name()).stream()))
                .anyMatch(it -> it.unmasked() && subjectKey(it));
    }

    private boolean carries(ColumnLink link, ColumnOrigin origin, Field to) {
        // The contract of decoded JSON marks its members itself.
        return link.kind() == Kind.DECODED
                ? origin.field().sensitive()
                : link.kind() != Kind.UNKNOWN
                        || origin.personal()
                        || link.from().equals(to.name())
                        || unmaskedKey(origin);
    }

    private ColumnOrigin follow(Node node, ColumnLink link, ColumnOrigin origin, Field to) {
        Basis own =
                link.kind() == Kind.EQUATED
                        ? Basis.EQUATED
                        : link.opaque() && !link.from().equals(to.name())
                                ? Basis.ASSUMED
                                : Basis.TRACED;
        Basis basis = Collections.max(List.of(own, origin.basis()));
        ColumnOrigin next =
                origin.with(
                        basis == Basis.ASSUMED && to.sensitive() && origin.personal()
                                ? Basis.MARKED
                                : basis);
        if (!link.copies() && link.kind() != Kind.EQUATED) {
            next = next.with(Change.COMPUTED);
        }
        if (link.kind() == Kind.UNKNOWN && own == Basis.ASSUMED) {
            next = next.with(Change.UNANALYZED);
            if ((origin.concealed() || (origin.likely() && unmaskedKey(origin)))
                    && flow.mayRenameUnmarked(node, link, to.name())) {
                next = next.with(Change.QUERIED);
            }
        }
        if (flow.changesRow(node, link)) {
            next = next.with(Change.MOVED);
        }
        return "none".equals(flow.output(node).labels().get("personal-data"))
                ? next.with(Change.EXEMPTED)
                : next;
    }

    /** Returns whether an origin accounts for a column's marks, so that they are not new. */
    private static boolean explains(ColumnOrigin origin, Field field) {
        return origin.basis() == Basis.TRACED
                && origin.personal()
                && (!field.sensitive() || origin.field().sensitive())
                && (field.masking() == null || origin.field().masking() != null);
    }

    /**
     * A newly marked column is as well masked as the least protected of its origins. After unknown
     * code that is an assumption, because the code may have used unmarked columns instead.
     */
    private static ColumnOrigin newlyMarked(Node node, Field field, Set<ColumnOrigin> origins) {
        List<ColumnOrigin> traced =
                origins.stream().filter(it -> it.basis() == Basis.TRACED).toList();
        List<AppliedMask> masks =
                ColumnOrigin.weakestMask(traced.isEmpty() ? origins : traced).stream().toList();
        boolean assumed =
                !masks.isEmpty()
                        && (traced.isEmpty()
                                ? origins.stream().anyMatch(it -> it.has(Change.UNANALYZED))
                                : traced.stream().anyMatch(it -> it.has(Change.MASK_ASSUMED)));
        Set<Change> changes = assumed ? Set.of(Change.MASK_ASSUMED) : Set.of();
        return new ColumnOrigin(node.name(), field, true, Basis.TRACED, masks, changes);
    }
}
