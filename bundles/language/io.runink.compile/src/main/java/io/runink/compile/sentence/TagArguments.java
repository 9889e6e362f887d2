package io.runink.compile.sentence;

import io.runink.api.scenario.Tag;
import io.runink.compile.binding.StepArguments;
import io.runink.compile.diagnostic.SourcePositions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A step tag's arguments as strings, for comparing tags. Assigning a column with {@code set} is
 * equivalent to using its name as the key.
 *
 * @param values the values by key
 */
record TagArguments(Map<String, List<String>> values) {

    static TagArguments of(Tag tag) {
        Map<String, List<String>> values = new TreeMap<>();
        for (Tag.Argument argument : tag.arguments()) {
            if (argument.key().equals(StepArguments.SET)) {
                for (String entry : SourcePositions.texts(argument.value())) {
                    int equals = entry.indexOf('=');
                    if (equals > 0) {
                        values.put(
                                entry.substring(0, equals).strip(),
                                List.of(entry.substring(equals + 1).strip()));
                    }
                }
            } else if (!argument.key().isEmpty()
                    && !StepArguments.RESERVED.contains(argument.key())) {
                values.put(
                        argument.key(),
                        argument.value() instanceof Tag.Value.Numeral number
                                ? List.of(number.digits())
                                : SourcePositions.texts(argument.value()));
            }
        }
        return new TagArguments(values);
    }

    /** Returns whether these arguments include all of the other's. */
    boolean holds(TagArguments other) {
        return other.values().entrySet().stream()
                .allMatch(it -> it.getValue().equals(values.get(it.getKey())));
    }
}
