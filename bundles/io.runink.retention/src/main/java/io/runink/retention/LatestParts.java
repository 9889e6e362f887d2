package io.runink.retention;

import io.runink.api.error.RuninkException;
import io.runink.service.run.RunDefinition;
import io.runink.servicekit.history.EndedRun;
import io.runink.servicekit.history.RunGroup;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Selects the files with the parts of each pipeline's last completed and last failed run. Without
 * them, its datasets would be unknown, and their readers would appear current. Not thread-safe.
 */
final class LatestParts {
    private static final String ENDING = ".parts";

    private final Supplier<Collection<RunGroup>> groups;
    private @Nullable Predicate<String> names;

    /** Reads the history only once it is asked about a file of parts. */
    LatestParts(Supplier<Collection<RunGroup>> groups) {
        this.groups = groups;
    }

    boolean contains(String name) {
        if (!name.endsWith(ENDING)) {
            return false;
        }
        if (names == null) {
            try {
                names = latest()::contains;
            } catch (RuninkException | UncheckedIOException e) {
                // The other files must expire even if the history cannot be read.
                names = _ -> true;
            }
        }
        return names.test(name);
    }

    private Set<String> latest() {
        record Run(String partition, EndedRun ended) {}
        BinaryOperator<Run> later =
                BinaryOperator.maxBy(
                        Comparator.comparing(Run::partition)
                                .thenComparing(Run::ended, EndedRun.BY_END));
        Map<List<Object>, Run> latest = new HashMap<>();
        for (RunGroup group : groups.get()) {
            RunDefinition it = group.definition();
            for (EndedRun run : group.runs().toList()) {
                List<Object> key =
                        List.of(
                                it.herd(),
                                it.deployment(),
                                it.scenario(),
                                it.workspace(),
                                it.bindings().parameters(),
                                it.partition().isEmpty(),
                                run.error().isEmpty());
                latest.merge(key, new Run(it.partition(), run), later);
            }
        }
        return latest.values().stream()
                .map(it -> it.ended().run() + ENDING)
                .collect(Collectors.toSet());
    }
}
