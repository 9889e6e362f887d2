package io.runink.retention;

import io.runink.api.error.RuninkException;
import io.runink.api.run.RunOrigin;
import io.runink.service.history.RunGroup;
import io.runink.service.run.RunAggregate;
import io.runink.service.run.RunDefinition;
import io.runink.support.home.PartFile;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Selects the files with the parts of the last completed and last failed run of each version and
 * partition of a pipeline. Without them, its datasets would be unknown, and their readers would
 * appear current. Not thread-safe.
 */
final class LatestParts {
    /** The groups of the runs of tasks, because no others have parts. */
    static final RunAggregate<RunDefinition, RunGroup> TASKS =
            new RunAggregate<>(
                    "task-groups-1",
                    RunDefinition.class,
                    RunGroup.class,
                    run ->
                            Optional.ofNullable(run.origin())
                                    .map(RunOrigin::task)
                                    .flatMap(_ -> RunGroup.ALL.entry().apply(run)),
                    RunGroup.ALL.merge(),
                    true);

    private final Supplier<Collection<RunGroup>> groups;
    private @Nullable Predicate<String> names;

    /** Reads the history only once it is asked about a file of parts. */
    LatestParts(Supplier<Collection<RunGroup>> groups) {
        this.groups = groups;
    }

    boolean contains(String name) {
        if (!name.endsWith(PartFile.ENDING)) {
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
        return groups.get().stream()
                .flatMap(RunGroup::runs)
                .map(it -> PartFile.DIRECTORY + it.run() + PartFile.ENDING)
                .collect(Collectors.toSet());
    }
}
