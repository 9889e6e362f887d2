package io.runink.slice.part;

import io.runink.api.contract.Rule;
import io.runink.api.slice.CheckState;
import io.runink.api.slice.PartAnswer;
import io.runink.api.slice.SourcePart;
import io.runink.slice.source.SourceNames;
import io.runink.spi.contract.Check;
import io.runink.spi.contract.KeyedCheck;
import io.runink.spi.contract.SummedCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/** A slice that has a part of one source: where its rows begin and end, and the keys they have. */
public final class SlicePart {

    /** No row came. */
    public static final long NONE = 0;

    private final SourcePart source;
    private final PartKeys keys;
    private final List<CheckState> states = new ArrayList<>();
    private final boolean behindUndeclared;
    private BooleanSupplier undeclared = () -> false;
    private boolean shown;
    private long first = NONE;
    private long next = NONE;

    /**
     * A part.
     *
     * @param behindUndeclared whether an earlier part of the source met an undeclared column
     */
    public SlicePart(SourcePart source, PartKeys keys, boolean behindUndeclared) {
        this.behindUndeclared = behindUndeclared;
        this.source = source;
        this.keys = keys;
    }

    public SourcePart source() {
        return source;
    }

    /** Tells the names of its source what earlier parts met, and learns what this one meets. */
    public void names(SourceNames names) {
        if (behindUndeclared) {
            names.undeclaredElsewhere();
        }
        undeclared = names::undeclared;
    }

    /** One of its rows is malformed. */
    void malformed() {
        shown |= !undeclared.getAsBoolean();
    }

    /** What became of the text of its malformed rows. */
    public PartAnswer.RawText raw() {
        return new PartAnswer.RawText(undeclared.getAsBoolean(), shown);
    }

    /** A row begins at a line of the file; returns whether it belongs to the next part. */
    boolean begins(long line) {
        first = first == NONE ? line : first;
        if (line < source.until()) {
            return false;
        }
        next = next == NONE ? line : next;
        return true;
    }

    /** Whether the next part's first row was seen. */
    boolean ended() {
        return next != NONE;
    }

    /** The line of the first row that was seen, whichever part's it is. */
    public long first() {
        return first;
    }

    /** The line of the first row behind the part; none at the end of the file. */
    public long next() {
        return next;
    }

    /**
     * The check of a rule, as it is for a part: it shares its keys, or says what it has seen.
     *
     * @param node that enforces the rule, with its place in the DAG
     * @param place of the rule in its contract
     */
    public Check bind(String node, int at, Rule rule, int place, Check check) {
        if (check instanceof KeyedCheck keyed) {
            keys.bind(at << 16 | place, keyed);
        }
        return check instanceof SummedCheck summed
                ? new PartCheck(summed, state -> states.add(new CheckState(node, rule.id(), state)))
                : check;
    }

    /** What rules over whole datasets have seen, once all rows came. */
    public List<CheckState> states() {
        return List.copyOf(states);
    }
}
