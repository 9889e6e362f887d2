package io.runink.slice.part;

import io.runink.api.contract.Rule;
import io.runink.api.dag.Node;
import io.runink.api.engine.TaskAccess;
import io.runink.api.slice.CheckState;
import io.runink.api.slice.PartAnswer;
import io.runink.api.slice.SourcePart;
import io.runink.slice.sink.ParallelSink;
import io.runink.slice.source.SourceNames;
import io.runink.spi.connector.SplitSource;
import io.runink.spi.contract.Check;
import io.runink.spi.contract.KeyedCheck;
import io.runink.spi.contract.SummedCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** The state of a slice that reads one part of a source: its row boundaries and its keys. */
public final class SlicePart {

    /** The line number that means no row was seen. */
    public static final long NONE = 0;

    private final SourcePart source;
    private final PartKeys keys;
    private final Map<String, TaskAccess.SharedSink> sinks;
    private final String attempt;
    private final List<CheckState> states = new ArrayList<>();
    private final boolean behindUndeclared;
    private BooleanSupplier undeclared = () -> false;
    private boolean shown;
    private long first = NONE;
    private long next = NONE;

    /**
     * Creates the state of a part.
     *
     * @param behindUndeclared whether an earlier part of the source had an undeclared column
     * @param attempt the name of this attempt in the loads of the sinks
     */
    public SlicePart(
            SourcePart source,
            PartKeys keys,
            boolean behindUndeclared,
            Map<String, TaskAccess.SharedSink> sinks,
            String attempt) {
        this.sinks = sinks;
        this.attempt = attempt;
        this.behindUndeclared = behindUndeclared;
        this.source = source;
        this.keys = keys;
    }

    public SourcePart source() {
        return source;
    }

    /** Limits a source to this part's share, if it has one. */
    public Node.Source limit(Node.Source node) {
        if (source.share().isEmpty()) {
            return node;
        }
        SortedMap<String, List<String>> options = new TreeMap<>(node.options());
        options.put(SplitSource.SHARE, source.share());
        return new Node.Source(node.name(), node.uri(), node.contract(), node.enforced(), options);
    }

    /** Makes a sink write this part of the load that the node has started. */
    public void join(String node, ParallelSink sink) {
        sink.join(Objects.requireNonNull(sinks.get(node)).load(), attempt);
    }

    /** Returns the names of the input files, for a dead-letter queue. */
    public Map<String, List<String>> files(String queue) {
        return Objects.requireNonNull(sinks.get(queue)).files();
    }

    /** Shares with the name matcher whether this or an earlier part has undeclared columns. */
    public void names(SourceNames names) {
        if (behindUndeclared) {
            names.undeclaredElsewhere();
        }
        undeclared = names::undeclared;
    }

    /** Records a malformed row. */
    void malformed() {
        shown |= !undeclared.getAsBoolean();
    }

    /** Returns whether the raw text of malformed rows was masked or shown. */
    public PartAnswer.RawText raw() {
        return new PartAnswer.RawText(undeclared.getAsBoolean(), shown);
    }

    /** Records a row's starting line and returns whether the row belongs to the next part. */
    boolean begins(long line) {
        first = first == NONE ? line : first;
        if (line < source.until()) {
            return false;
        }
        next = next == NONE ? line : next;
        return true;
    }

    /** Returns whether the next part's first row was seen. */
    boolean ended() {
        return next != NONE;
    }

    /** Returns the line of the first row seen, even if it belongs to the next part. */
    public long first() {
        return first;
    }

    /** Returns the line of the first row after the part, or {@code NONE} at the end of the file. */
    public long next() {
        return next;
    }

    /**
     * Adapts a check to a part: keyed checks share their keys, dataset checks report their state.
     *
     * @param node the node that enforces the rule
     * @param at the node's index in the DAG
     * @param place the rule's index in its contract
     */
    public Check bind(String node, int at, Rule rule, int place, Check check) {
        if (check instanceof KeyedCheck keyed) {
            keys.bind(at << 16 | place, keyed);
        }
        return check instanceof SummedCheck summed
                ? new PartCheck(summed, state -> states.add(new CheckState(node, rule.id(), state)))
                : check;
    }

    /** Returns the states of the dataset checks, after all rows are processed. */
    public List<CheckState> states() {
        return List.copyOf(states);
    }
}
