package io.runink.api.flow;

import static io.runink.api.flow.ColumnLabels.fold;
import static java.util.stream.Collectors.groupingBy;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.dag.TaskNode;
import io.runink.api.evolution.Exposure;
import io.runink.api.lineage.DatasetName;
import io.runink.api.lineage.DatasetOverlap;
import io.runink.api.scheme.Schemes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The protection of a column of a dataset. It binds every reader, whichever contract it uses.
 *
 * @param uri the absolute URI of the dataset
 * @param part the sheet, table or other part of a file; empty if none is specified
 * @param column the column's name in the dataset, in lowercase and without separators
 * @param contract the ID of the contract that declares the protection
 * @param field the column of that contract
 */
public record DatasetLabel(
        String uri, String part, String column, String contract, Field field, ColumnLayout layout) {

    /** The options that select one of several datasets at the same URI. */
    private static final List<String> PARTS = List.of("sheet", "table", "rows", "stream");

    /**
     * Returns the labels of the columns that a pipeline reads as personal, or writes unmasked.
     *
     * @param uris the absolute URIs of the sources and sinks, by node
     */
    public static List<DatasetLabel> declaredBy(
            ColumnLabels labels, Map<String, String> uris, Schemes schemes) {
        List<DatasetLabel> all = new ArrayList<>();
        for (Node node : labels.flow().nodes()) {
            String uri = uris.get(node.name());
            if (uri == null || !identified(node, uri)) {
                continue;
            }
            for (Field column : labels.flow().output(node).fields()) {
                List<ColumnOrigin> exposed =
                        labels.origins(node, column.name()).stream()
                                .filter(it -> it.exposed() && it.field().sensitive())
                                .filter(it -> it.basis() != ColumnOrigin.Basis.MARKED)
                                .toList();
                // Finding the names searches the installed plugins.
                if (exposed.isEmpty()) {
                    continue;
                }
                for (String name : names(node, uri, column, schemes)) {
                    exposed.stream()
                            .map(it ->
                                    new DatasetLabel(
                                            DatasetOverlap.extent(node, uri, schemes),
                                            part(node),
                                            name,
                                            labels.contract(it).id(),
                                            it.field(),
                                            ColumnLayout.of(
                                                    node, labels.flow().output(node), column)))
                            .distinct()
                            .forEach(all::add);
                }
            }
        }
        return all;
    }

    /** Returns each {@link #column} that a column of a source or sink may be in its dataset. */
    public static List<String> names(Node node, String uri, Field column, Schemes schemes) {
        if (node instanceof Node.Source) {
            return List.of(column(column));
        }
        boolean table =
                DatasetName.of(uri).filter(it -> it.type(schemes).equals("TABLE")).isPresent();
        return Stream.of(column.name(), table ? sourceName(column) : column.name())
                .map(ColumnLabels::fold)
                .distinct()
                .toList();
    }

    /** Like the method with {@link Schemes}, for the released schemes. */
    public static List<DatasetLabel> declaredBy(ColumnLabels labels, Map<String, String> uris) {
        return declaredBy(labels, uris, Schemes.RELEASED);
    }

    /** Like the method with {@link Schemes}, for the released schemes. */
    public static List<String> names(Node node, String uri, Field column) {
        return names(node, uri, column, Schemes.RELEASED);
    }

    /** The URI of a query, task or program does not identify the data that it returns. */
    public static boolean identified(Node node, String uri) {
        boolean stored =
                DatasetUri.parse(uri).filter(it -> it.discards() || it.program()).isEmpty();
        return switch (node) {
            case Node.Source it ->
                    stored && !it.options().containsKey("query") && TaskNode.of(it).isEmpty();
            case Node.Sink _ -> stored;
            case Node.Step _, Node.Dlq _ -> false;
        };
    }

    /** Returns the columns of a source's contract, by the {@link #column} that each can read. */
    public static Map<String, List<Field>> readers(Contract contract) {
        Map<String, List<Field>> all = new HashMap<>();
        // A source falls back to a column's own name, unless another column reads that name.
        all.putAll(contract.fields().stream().collect(groupingBy(it -> fold(it.name()))));
        all.putAll(contract.fields().stream().collect(groupingBy(it -> fold(sourceName(it)))));
        return all;
    }

    /**
     * Returns whether it binds a source, if their URIs overlap. A contract is not bound by its own
     * labels, because its versions are compared.
     */
    public boolean binds(Node.Source source, Contract reader) {
        return !contract.equals(reader.id()) && readsPart(source, part);
    }

    /** Returns whether a source may read a {@link #part} of its file. */
    public static boolean readsPart(Node source, String part) {
        String one = part.toLowerCase(Locale.ROOT);
        String other = part(source).toLowerCase(Locale.ROOT);
        return mayInclude(one, other) || mayInclude(other, one);
    }

    /** A JSON path includes the paths below it. */
    private static boolean mayInclude(String whole, String part) {
        return whole.isEmpty() || whole.equals(".") || (part + ".").startsWith(whole + ".");
    }

    /** Returns the {@link #column} that a source reads into a column of its contract. */
    static String column(Field read) {
        return fold(sourceName(read));
    }

    /** Returns a column that has both its own protection and this one. */
    public Field applyTo(Field read) {
        Field required = protect(read, field);
        boolean weaker =
                !read.sensitive()
                        || (field.masking() != null
                                && !Exposure.of(required, protect(read, read)).isEmpty());
        return weaker ? required : read;
    }

    private static Field protect(Field column, Field like) {
        return new Field(
                column.name(),
                column.component(),
                column.type(),
                true,
                like.masking(),
                column.jsonOf(),
                like.reveal(),
                column.missing(),
                like.maskKey(),
                column.sourceName(),
                like.maskTo(),
                column.was());
    }

    private static String sourceName(Field field) {
        return Objects.requireNonNullElse(field.sourceName(), field.name());
    }

    /** Returns the {@link #part} of a file that a node specifies. */
    public static String part(Node node) {
        Map<String, List<String>> options =
                node instanceof Node.Source source ? source.options() : Map.of();
        Optional<String> first =
                PARTS.stream()
                        .flatMap(it -> options.getOrDefault(it, List.of()).stream())
                        .findFirst();
        return first.orElse("");
    }

    /** Returns this label for a column of a table to which a task has copied the values. */
    public DatasetLabel at(String table, String name) {
        // Comparing the versions of a contract does not protect values that are in another column.
        String owner = fold(name).equals(column) ? contract : contract + " " + column;
        return new DatasetLabel(table, "", fold(name), owner, field, ColumnLayout.DEFAULT);
    }

    /**
     * Follows columns through the tables that tasks have built outside any DAG. A table retains
     * what it has copied, even if its input is later rebuilt without it. Not thread-safe.
     */
    public static final class Copies {
        /** Stands for all columns of a table. */
        public static final String ANY = "*";

        /**
         * A column of an output that derives from one of an input. Either can be {@link #ANY}. Both
         * are empty for an input that may only select the rows.
         */
        public record Link(String input, String from, String output, String to) {}

        /**
         * A column that values have reached.
         *
         * @param assumed whether a link on the way was not traced
         */
        public record Copy(String uri, String column, boolean assumed) {}

        /** The runs that used each link, by its input. */
        private final Map<String, Map<Link, BitSet>> links = new HashMap<>();

        private final Map<String, BitSet> replacements = new HashMap<>();
        private final Map<String, Set<String>> inputsByTable = new HashMap<>();
        private final Map<String, List<String>> spellings = new HashMap<>();

        private final Schemes schemes;

        /** Creates an empty set of links that knows only the released schemes. */
        public Copies() {
            this(Schemes.RELEASED);
        }

        public Copies(Schemes schemes) {
            this.schemes = schemes;
        }

        /** Adds a link of a run. Runs are numbered from 0, the oldest first. */
        public void add(Link link, int run) {
            if (!links.containsKey(link.input())) {
                inputsByTable
                        .computeIfAbsent(table(link.input()), _ -> new HashSet<>())
                        .add(link.input());
                spellings.clear();
            }
            links.computeIfAbsent(link.input(), _ -> new HashMap<>())
                    .computeIfAbsent(link, _ -> new BitSet())
                    .set(run);
        }

        /** Records that a run has removed what earlier runs wrote to a table. */
        public void replace(String output, int run) {
            replacements.computeIfAbsent(output, _ -> new BitSet()).set(run);
        }

        /** Returns the columns that now have values of a column, directly or through others. */
        public List<Copy> of(String uri, String column) {
            // The run that removed each copy, or the maximum if it remains.
            Map<Copy, Integer> until = new HashMap<>();
            Copy start = new Copy(uri, column, false);
            until.put(start, Integer.MAX_VALUE);
            Deque<Copy> open = new ArrayDeque<>(List.of(start));
            while (!open.isEmpty()) {
                Copy from = open.pop();
                int removed = until.getOrDefault(from, 0);
                for (Map.Entry<Link, BitSet> it : reading(from.uri()).toList()) {
                    int run = it.getValue().previousSetBit(removed - 1);
                    Copy to = follow(from, it.getKey()).orElse(null);
                    if (to != null && run >= 0 && removal(to, run) > until.getOrDefault(to, 0)) {
                        until.put(to, removal(to, run));
                        open.add(to);
                    }
                }
            }
            until.remove(start);
            until.values().removeIf(it -> it < Integer.MAX_VALUE);
            return until.keySet().stream()
                    .filter(it ->
                            !it.assumed()
                                    || !until.containsKey(new Copy(it.uri(), it.column(), false)))
                    .sorted(Comparator.comparing(Copy::uri).thenComparing(Copy::column))
                    .toList();
        }

        private static Optional<Copy> follow(Copy from, Link link) {
            if (link.to().isEmpty()) {
                return Optional.empty();
            }
            boolean any = from.column().equals(ANY) || link.from().equals(ANY);
            return any || fold(from.column()).equals(fold(link.from()))
                    ? Optional.of(
                            new Copy(
                                    link.output(),
                                    link.to(),
                                    any || from.assumed() || link.to().equals(ANY)))
                    : Optional.empty();
        }

        private int removal(Copy copy, int run) {
            int next = replacements.getOrDefault(copy.uri(), new BitSet()).nextSetBit(run + 1);
            return next < 0 ? Integer.MAX_VALUE : next;
        }

        /** Returns the tables that any run has built directly from a dataset. */
        public Stream<String> readers(String uri) {
            return reading(uri).map(it -> it.getKey().output()).distinct();
        }

        private Stream<Map.Entry<Link, BitSet>> reading(String uri) {
            return spellings.computeIfAbsent(uri, this::inputs).stream()
                    .flatMap(it -> links.getOrDefault(it, Map.of()).entrySet().stream());
        }

        private List<String> inputs(String uri) {
            String table = table(uri);
            Set<String> candidates =
                    pattern(table) ? links.keySet() : inputsByTable.getOrDefault(table, Set.of());
            return candidates.stream().filter(it -> mayBe(it, uri, schemes)).toList();
        }

        /**
         * Returns whether a table that a task has reported may be a dataset. If the task does not
         * know the server, only the names are compared.
         */
        public static boolean mayBe(String reported, String uri, Schemes schemes) {
            if (!pattern(table(uri)) && !table(reported).equals(table(uri))) {
                return false;
            }
            if (DatasetUri.program(reported) || DatasetUri.program(uri)) {
                return qualified(reported).endsWith(qualified(uri))
                        || qualified(uri).endsWith(qualified(reported));
            }
            return DatasetOverlap.exists(reported, uri, schemes);
        }

        /** Like the method with {@link Schemes}, for the released schemes. */
        public static boolean mayBe(String reported, String uri) {
            return mayBe(reported, uri, Schemes.RELEASED);
        }

        private static boolean pattern(String table) {
            return table.isEmpty() || table.contains("*") || table.contains("?");
        }

        private static String table(String uri) {
            return plain(uri.substring(Math.max(uri.lastIndexOf('/'), uri.lastIndexOf('.')) + 1));
        }

        private static String qualified(String uri) {
            String name = plain(uri.replaceFirst("^[^/]*//[^/]*", "")).replace('/', '.');
            return DatasetName.withoutDefaultSchema(name, '.');
        }

        private static String plain(String name) {
            return name.replace("\"", "").toLowerCase(Locale.ROOT);
        }
    }
}
