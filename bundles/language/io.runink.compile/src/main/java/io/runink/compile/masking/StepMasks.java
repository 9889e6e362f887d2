package io.runink.compile.masking;

import io.runink.api.Masking;
import io.runink.api.contract.Field;
import io.runink.compile.typing.PluginStepChecker;
import io.runink.compile.typing.StepCall;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The effect of a masking step on each column. An already masked column is unchanged unless a
 * stronger mask is requested, because a pseudonym of a pseudonym could not be joined.
 *
 * @param how the masked output columns and their methods
 * @param left the columns that the step still has to mask
 */
record StepMasks(Map<String, Masking> how, List<String> left) {

    /** Returns the masks of a plugin step, which are empty unless it is a masking step. */
    static StepMasks of(StepCall call, Map<String, Masking> before) {
        Set<String> names = PluginStepChecker.masked(call);
        Masking stated = stated(call).orElse(null);
        return of(
                call.input().fields().stream().filter(it -> names.contains(it.name())).toList(),
                stated,
                before);
    }

    /**
     * Returns the masks for a contract's columns.
     *
     * @param stated the method that the scenario specifies for all columns; null to use the
     *     contract's
     * @param before the columns that are already masked
     */
    static StepMasks of(List<Field> fields, @Nullable Masking stated, Map<String, Masking> before) {
        Map<String, Masking> how = new LinkedHashMap<>();
        List<String> left = new ArrayList<>();
        for (Field field : fields) {
            Masking asked = stated == null ? field.masking() : stated;
            Masking old = before.get(field.name());
            if (old != null && (asked == null || (asked.keyed() && asked.compareTo(old) >= 0))) {
                how.put(field.name(), old);
            } else {
                how.put(field.name(), asked == null ? Masking.REDACT : asked);
                left.add(field.name());
            }
        }
        return new StepMasks(how, List.copyOf(left));
    }

    private static Optional<Masking> stated(StepCall call) {
        Optional<Masking> with = Masking.parse(call.arguments().text("with", ""));
        return with.isPresent() || call.arguments().values("key").isEmpty()
                ? with.or(() ->
                        call.arguments().values("to").isEmpty()
                                ? Optional.empty()
                                : Optional.of(Masking.GENERALIZE))
                : Optional.of(Masking.PSEUDONYM);
    }
}
