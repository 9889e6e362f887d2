package io.runink.slice.erasure;

import io.runink.api.dag.Node;
import io.runink.api.plan.ErasureWork;
import io.runink.api.slice.Repairs;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Skips the rows that an erasure omits from the copy of a file, as a replay skips rows. */
public final class OmittedLines {

    private OmittedLines() {}

    /** Returns the rows to skip; empty unless the source belongs to an erasure. */
    public static Optional<Repairs> of(Node.Source source) {
        return Optional.ofNullable(source.options().get(ErasureWork.LINES))
                .map(it -> it.stream().mapToLong(Long::parseLong).sorted().toArray())
                .map(it -> new Repairs.Rows(new TreeMap<>(Map.of("", it))))
                .map(it -> new Repairs(List.of(), null, it, List.of()));
    }
}
