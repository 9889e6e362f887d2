package io.runink.api.table;

import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.dag.Reachability;
import io.runink.api.error.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The reasons to doubt that the sources of a run were read completely. Removing rows from a target
 * and reporting it as verified both require that there is no gap. Has no side effects.
 */
public final class ReadGaps {

    /** The source option by which a scenario declares that whatever is read is the dataset. */
    public static final String COMPLETE = "complete";

    /** The warnings about an empty file, and about a single page without a reference. */
    private static final Set<String> AMBIGUOUS = Set.of("RNK-SOURCE-008", "RNK-HTTP-015");

    /** The kinds of gaps. */
    public enum Kind {
        /** The user selected fewer or other rows, as with {@code take}. */
        REQUESTED,
        /** The source ends early, because it has no more rows or because of a mistake. */
        AMBIGUOUS,
        /** The source may withhold rows. */
        HIDDEN
    }

    /** A source that may have more rows. */
    public record Gap(String source, String cause, Kind kind) {

        /** Returns the description for a message. */
        public String text() {
            return prefix(source) + cause;
        }
    }

    private final Dag dag;
    private final List<Gap> gaps = new ArrayList<>();

    /**
     * Examines the sources of a run whose slices have finished.
     *
     * @param rows the number of rows that each source has read
     * @param warnings the warnings of the run, including those from {@link #mark}
     * @param replaced the URIs that the user specified for this run only, by source
     */
    public ReadGaps(
            Dag dag, Map<String, Long> rows, List<Problem> warnings, Map<String, String> replaced) {
        this.dag = dag;
        for (Node.Source source : dag.nodes(Node.Source.class).toList()) {
            if (!declaredComplete(source.options())) {
                addReported(source.name(), warnings);
                addLimit(source, rows.get(source.name()));
                if (replaced.containsKey(source.name())) {
                    gaps.add(
                            new Gap(source.name(), "--input replaces its dataset", Kind.REQUESTED));
                }
            }
        }
    }

    /** Returns whether the options of a source contain {@code complete=true}. */
    public static boolean declaredComplete(Map<String, List<String>> options) {
        return options.getOrDefault(COMPLETE, List.of()).contains("true");
    }

    /**
     * Marks a warning as a gap. The mark is part of the message, so that it passes through engines,
     * older nodes and stored reports without a new format.
     */
    public static Problem mark(String source, Problem cause) {
        return prefixed(prefix(source), cause);
    }

    /** Marks a warning about rows that a later run reads. Such rows are not a gap. */
    public static Problem markDeferred(String source, Problem cause) {
        return prefixed(deferral(source), cause);
    }

    /** Returns whether a warning from {@link #markDeferred} concerns a source. */
    public static boolean deferred(String source, List<Problem> warnings) {
        String prefix = deferral(source);
        return warnings.stream().anyMatch(it -> it.message().startsWith(prefix));
    }

    private static String deferral(String source) {
        return "source '" + source + "' leaves rows to a later run, because ";
    }

    private static Problem prefixed(String prefix, Problem cause) {
        return new Problem(
                cause.code(),
                cause.type(),
                cause.exit(),
                cause.place(),
                prefix + cause.message(),
                cause.remedy());
    }

    private static String prefix(String source) {
        return "source '" + source + "' may be incomplete, because ";
    }

    private void addReported(String source, List<Problem> warnings) {
        String prefix = prefix(source);
        for (Problem warning : warnings) {
            if (warning.message().startsWith(prefix)) {
                gaps.add(
                        new Gap(
                                source,
                                warning.message().substring(prefix.length()),
                                AMBIGUOUS.contains(warning.code()) ? Kind.AMBIGUOUS : Kind.HIDDEN));
            }
        }
    }

    private void addLimit(Node.Source source, @Nullable Long rows) {
        List<String> take = source.options().getOrDefault("take", List.of());
        if (rows == null) {
            gaps.add(new Gap(source.name(), "it reported no row count", Kind.HIDDEN));
        } else if (!take.isEmpty() && rows >= Long.parseLong(take.getFirst())) {
            gaps.add(
                    new Gap(
                            source.name(),
                            "it stopped at take=" + take.getFirst(),
                            Kind.REQUESTED));
        }
    }

    /** Returns the gaps of the sources whose rows can reach a node, including the node itself. */
    public List<Gap> before(String node) {
        Set<String> upstream = gaps.isEmpty() ? Set.of() : Reachability.upstream(dag, node);
        return gaps.stream().filter(it -> upstream.contains(it.source())).toList();
    }
}
