package io.runink.slice.shuffle;

import io.runink.api.contract.Contract;
import io.runink.api.contract.DataType;
import io.runink.api.contract.Field;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.dag.Node.Work.Plug;
import io.runink.api.slice.ShuffleWork;
import io.runink.slice.pipeline.EdgeIndex;
import io.runink.spi.step.StepArguments;
import io.runink.spill.KeyPart;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A step that combines rows by key, adapted for engine tasks. If the step preserves input order,
 * each row carries its position in an extra column, which is used to restore that order.
 *
 * @param step the step's name
 * @param parameters the step's parameters
 * @param inputs the input contracts
 * @param output the output contract
 * @param keys the key columns of each input
 * @param meeting the way in which rows are partitioned
 */
public record KeyedStep(
        String step,
        SortedMap<String, List<String>> parameters,
        List<Contract> inputs,
        Contract output,
        List<List<KeyPart>> keys,
        Meeting meeting) {

    /**
     * The names of the position columns, by input. No contract can have columns with these names.
     */
    static final List<String> PLACES = List.of("$place", "$other");

    /** The ways to partition rows by key. */
    enum Meeting {
        /** By equal keys, where nulls are equal to each other. */
        GROUPS,
        /** By equal keys, where a null matches nothing. */
        MATCHES,
        /** By key range; the step emits its rows in key order. */
        RANGES,
        /** By key range, where a boundary may fall between rows with equal keys. */
        ORDER
    }

    /** Creates the keyed step for a node. */
    public static KeyedStep of(Dag dag, String name) {
        Node.Step node = (Node.Step) dag.node(name);
        Plug plug = (Plug) node.work();
        Contract output = dag.contract(node.output());
        StepArguments arguments = new StepArguments(plug.parameters());
        List<Contract> inputs =
                EdgeIndex.of(dag).into(name).stream()
                        .map(it -> dag.contract(dag.edges().get(it).contract()))
                        .toList();
        return switch (plug.step()) {
            case "references" -> {
                List<String> columns = arguments.required("columns");
                List<String> keys = arguments.texts("keys");
                List<List<String>> both = List.of(columns, keys.isEmpty() ? columns : keys);
                yield placed(plug, inputs, output, 1, both, Meeting.MATCHES);
            }
            case "deduplicate" -> {
                Contract input = inputs.getFirst();
                List<String> by =
                        arguments.texts("by").isEmpty()
                                ? input.fields().stream().map(Field::name).toList()
                                : arguments.texts("by");
                SortedMap<String, List<String>> given = new TreeMap<>(plug.parameters());
                // Always explicit, so that the default does not include the position column.
                given.put("by", by);
                Plug said = new Plug(plug.step(), given);
                yield placed(said, inputs, output, 1, List.of(by), Meeting.GROUPS);
            }
            case "join" -> {
                List<List<String>> on = sides(arguments.required("on"));
                yield placed(plug, inputs, output, 2, on, Meeting.MATCHES);
            }
            case "aggregate" -> {
                List<KeyPart> by =
                        arguments.required("by").stream()
                                .map(it -> place(inputs.getFirst(), it))
                                .map(it -> new KeyPart(it, false, false))
                                .toList();
                boolean closes =
                        !arguments.texts("window.watermark").isEmpty()
                                && !arguments.text("window.late", "").equals("include");
                yield closes
                        ? marked(plug, inputs.getFirst(), output, by)
                        : ranged(plug, inputs, output, by, Meeting.RANGES);
            }
            case "sort" -> {
                boolean nullsFirst = arguments.text("nulls", "last").equals("first");
                List<KeyPart> by =
                        arguments.required("by").stream()
                                .map(it -> sorted(inputs.getFirst(), it.strip(), nullsFirst))
                                .toList();
                yield ranged(plug, inputs, output, by, Meeting.ORDER);
            }
            default -> throw new IllegalArgumentException(plug.step());
        };
    }

    /** Parses the join columns of both inputs: 'a', or 'a = b' if the second input calls it b. */
    private static List<List<String>> sides(List<String> on) {
        List<String> first = new ArrayList<>();
        List<String> second = new ArrayList<>();
        for (String entry : on) {
            String[] sides = entry.split("=", -1);
            first.add(sides[0].strip());
            second.add(sides[sides.length - 1].strip());
        }
        return List.of(first, second);
    }

    /** Parses a sort column: 'price', 'price asc' or 'price desc'. */
    private static KeyPart sorted(Contract input, String entry, boolean nullsFirst) {
        String[] words = entry.split("\\s+", -1);
        boolean descending = words.length > 1 && words[1].equals("desc");
        return new KeyPart(place(input, words[0]), descending, nullsFirst);
    }

    private static KeyedStep ranged(
            Plug plug, List<Contract> inputs, Contract output, List<KeyPart> key, Meeting meeting) {
        return new KeyedStep(plug.step(), plug.parameters(), inputs, output, List.of(key), meeting);
    }

    /**
     * Creates a step whose output is restored to input order.
     *
     * @param places the number of inputs whose positions an output row carries
     */
    private static KeyedStep placed(
            Plug plug,
            List<Contract> inputs,
            Contract output,
            int places,
            List<List<String>> columns,
            Meeting meeting) {
        List<Contract> placed = new ArrayList<>();
        List<List<KeyPart>> keys = new ArrayList<>();
        for (int i = 0; i < inputs.size(); i++) {
            Contract input = inputs.get(i);
            placed.add(with(input, PLACES.subList(i, i + 1)));
            keys.add(columns.get(i).stream().map(it -> new KeyPart(place(input, it))).toList());
        }
        return new KeyedStep(
                plug.step(),
                plug.parameters(),
                placed,
                with(output, PLACES.subList(0, places)),
                keys,
                meeting);
    }

    /**
     * Creates an aggregate with closing windows, which receives {@link Watermarks} among its rows.
     */
    private static KeyedStep marked(Plug plug, Contract input, Contract output, List<KeyPart> key) {
        List<String> mark = List.of(Watermarks.COLUMN);
        SortedMap<String, List<String>> parameters = new TreeMap<>(plug.parameters());
        parameters.merge(
                "by", mark, (by, more) -> Stream.concat(by.stream(), more.stream()).toList());
        return new KeyedStep(
                plug.step(),
                parameters,
                List.of(with(input, mark)),
                with(output, mark),
                List.of(key),
                Meeting.RANGES);
    }

    /** Returns a contract with additional columns appended. */
    private static Contract with(Contract contract, List<String> columns) {
        DataType whole = DataType.of(DataType.Kind.INT64);
        List<Field> fields = new ArrayList<>(contract.fields());
        columns.forEach(it -> fields.add(new Field(it, it, whole, false, null, null)));
        return new Contract(
                contract.name(),
                contract.id(),
                contract.version(),
                contract.owner(),
                contract.javaClass(),
                fields,
                List.of(),
                null,
                null,
                null);
    }

    private static int place(Contract contract, String column) {
        return IntStream.range(0, contract.fields().size())
                .filter(it -> contract.fields().get(it).name().equals(column))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no column '" + column + "'"));
    }

    /** Returns the partitioner for the rows of an input. */
    RowSplit split(int input, ShuffleWork work) {
        List<KeyPart> key = keys.get(input);
        return placed()
                ? RowSplit.byHash(key, meeting == Meeting.MATCHES, work.parts())
                : RowSplit.byRange(rangeKey(input), work.bounds());
    }

    /** Returns the key for range partitioning. */
    RangeKey rangeKey(int input) {
        return new RangeKey(keys.get(input), meeting == Meeting.ORDER);
    }

    /** Returns whether rows carry their positions so that their order can be restored. */
    public boolean placed() {
        return meeting == Meeting.GROUPS || meeting == Meeting.MATCHES;
    }

    /** Returns whether watermark rows are mixed into the input. */
    boolean marked() {
        return output.field(Watermarks.COLUMN).isPresent();
    }

    /** Returns the index of the input column that contains the event time for windows. */
    int timeColumn() {
        return place(inputs.getFirst(), new StepArguments(parameters).text("window.time"));
    }

    /** Returns the index of the output column that contains the position in the first input. */
    int placeColumn() {
        return place(output, PLACES.getFirst());
    }

    /**
     * Returns the step that restores this step's output order and drops the position columns.
     *
     * @param plain the node's output contract
     */
    KeyedStep inOrder(Contract plain) {
        SortedMap<String, List<String>> by = new TreeMap<>();
        by.put("by", PLACES.stream().filter(it -> output.field(it).isPresent()).toList());
        return new KeyedStep("sort", by, List.of(output), plain, List.of(List.of()), meeting);
    }
}
