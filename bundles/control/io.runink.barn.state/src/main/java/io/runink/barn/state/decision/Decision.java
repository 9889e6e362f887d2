package io.runink.barn.state.decision;

import io.runink.api.barn.BarnRecord;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of a command.
 *
 * @param records the changes; empty if the command is rejected or changes nothing
 * @param refusal the reason for the rejection, or null
 */
public record Decision(List<BarnRecord> records, @Nullable Problem refusal) {

    public Decision {
        records = List.copyOf(records);
    }

    public static Decision change(BarnRecord... records) {
        return new Decision(List.of(records), null);
    }

    /** Returns a copy with other records prepended. */
    public Decision after(List<BarnRecord> first) {
        return new Decision(Stream.concat(first.stream(), records.stream()).toList(), refusal);
    }

    /** Returns the records, or throws the rejection. */
    public List<BarnRecord> orThrow() {
        if (refusal != null) {
            throw new RuninkException(refusal);
        }
        return records;
    }

    public static Decision nothing() {
        return new Decision(List.of(), null);
    }

    public static Decision refuse(Problem problem) {
        return new Decision(List.of(), problem);
    }
}
