package io.runink.refresh.state;

import io.runink.api.dag.TaskNode;
import io.runink.api.deploy.Partition.TimeWindow;
import io.runink.api.lineage.DatasetOverlap;
import io.runink.api.scheme.DatasetKind;
import io.runink.api.scheme.Schemes;
import io.runink.dataset.Periods;
import io.runink.dataset.WriteEffect;
import io.runink.refresh.footprint.Footprint;
import io.runink.service.history.EndedRun;
import io.runink.service.history.RunGroup;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Finds the jobs that write what an input reads. {@link DatasetOverlap} decides; this index only
 * avoids comparing each input with each output.
 */
final class Writes {
    /** A job's output, and when the job last changed it. */
    record Write(Job job, Footprint.Output output, Instant changed) {}

    private static final Pattern WILDCARD = Pattern.compile("[*?\\[{].*");
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}_$]+");

    private final Map<String, List<Write>> byUri = new HashMap<>();

    /** The URIs by their path up to the first wildcard. */
    private final NavigableMap<String, Set<String>> byPrefix = new TreeMap<>();

    /** The URIs in external systems by their last word, because a table has several spellings. */
    private final Map<String, Set<String>> byName = new HashMap<>();

    /** A pattern can match paths that begin with any part of a name. Few outputs are patterns. */
    private final Set<String> patterns = new HashSet<>();

    private final Map<String, Boolean> latest = new HashMap<>();
    private final Schemes schemes;

    Writes(List<Job> jobs, Schemes schemes) {
        this.schemes = schemes;
        for (Job job : jobs) {
            Map<String, Write> writes = new HashMap<>();
            job.footprint()
                    .outputs()
                    .forEach(
                            it -> writes.putIfAbsent(it.uri(), new Write(job, it, RunGroup.NEVER)));
            for (Job.Version version : job.versions) {
                for (Footprint.Output output : version.footprint().outputs()) {
                    if (!OutputHistory.untouched(job, version, output)) {
                        writes.merge(
                                output.uri(),
                                new Write(job, output, changed(version.runs(), output)),
                                (one, other) ->
                                        new Write(
                                                job,
                                                one.output(),
                                                RunGroup.later(one.changed(), other.changed())));
                    }
                }
            }
            writes.forEach((uri, it) -> byUri.computeIfAbsent(uri, _ -> new ArrayList<>()).add(it));
        }
        for (String uri : byUri.keySet()) {
            byPrefix.computeIfAbsent(prefix(uri), _ -> new HashSet<>()).add(uri);
            if (WILDCARD.matcher(uri).find()) {
                patterns.add(uri);
            }
            if (table(uri)) {
                byName.computeIfAbsent(words(uri).getLast(), _ -> new HashSet<>()).add(uri);
            }
        }
    }

    /** Writing no rows changes a dataset only if that replaces it. */
    static Instant changed(RunGroup runs, Footprint.Output output) {
        EndedRun completed = runs.completed();
        boolean adds =
                output.effect() == WriteEffect.UPSERT || output.effect() == WriteEffect.APPEND;
        return RunGroup.later(
                runs.partial(),
                adds || completed == null
                        ? runs.changed().getOrDefault(output.node(), RunGroup.NEVER)
                        : completed.until());
    }

    /** Returns the writes of exactly this URI. */
    List<Write> of(String uri) {
        return byUri.getOrDefault(uri, List.of());
    }

    /** Returns whether a job that is not a past partition writes exactly this URI. */
    boolean writtenByLatest(String uri) {
        return latest.computeIfAbsent(
                uri, _ -> of(uri).stream().anyMatch(it -> !it.job().past && !it.job().retired));
    }

    /** Returns the periods of an output in which the partitions of its pipeline have a state. */
    Periods periods(Job job, Footprint.Output output) {
        String herd = job.definition().herd();
        String scenario = job.definition().scenario();
        return byUri.values().stream()
                .flatMap(List::stream)
                .filter(it ->
                        !it.job().retired
                                && it.job().definition().herd().equals(herd)
                                && it.job().definition().scenario().equals(scenario)
                                && it.output().node().equals(output.node()))
                .map(it -> it.output().hours())
                .filter(Objects::nonNull)
                .sorted(Comparator.comparing(TimeWindow::first))
                .map(Periods::of)
                .reduce(Periods.NONE, Periods::plus);
    }

    /** Returns the writes that an input may read. */
    List<Write> feeding(Footprint.Input input) {
        String uri = input.uri();
        Set<String> candidates = new TreeSet<>(patterns);
        List<String> query = input.source().options().getOrDefault("query", List.of());
        if (!query.isEmpty() && TaskNode.of(input.source()).isEmpty() && table(uri)) {
            words(String.join(" ", query))
                    .forEach(it -> candidates.addAll(byName.getOrDefault(it, Set.of())));
            candidates.removeIf(
                    it -> !DatasetOverlap.queries(input.source(), uri, it, "", schemes));
        } else {
            String prefix = prefix(uri);
            String below = WILDCARD.matcher(uri).find() ? prefix : prefix + "/";
            byPrefix.subMap(below, below + Character.MAX_VALUE)
                    .values()
                    .forEach(candidates::addAll);
            for (int end = prefix.length(); end > 0; end = prefix.lastIndexOf('/', end - 1)) {
                candidates.addAll(byPrefix.getOrDefault(prefix.substring(0, end), Set.of()));
            }
            if (table(uri)) {
                candidates.addAll(byName.getOrDefault(words(uri).getLast(), Set.of()));
            }
            candidates.removeIf(it -> !it.equals(uri) && !DatasetOverlap.exists(uri, it, schemes));
        }
        return candidates.stream().flatMap(it -> of(it).stream()).toList();
    }

    private boolean table(String uri) {
        return !uri.contains(":///")
                && !schemes.of(uri).is(DatasetKind.FILES)
                && !words(uri).isEmpty();
    }

    private String prefix(String uri) {
        String identity = DatasetOverlap.identity(uri, schemes);
        String path =
                WILDCARD.matcher(identity.substring(Math.max(0, identity.indexOf("://"))))
                        .replaceFirst("")
                        .toLowerCase(Locale.ROOT);
        return path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
    }

    private static List<String> words(String text) {
        return WORD.matcher(text.toLowerCase(Locale.ROOT))
                .results()
                .map(MatchResult::group)
                .toList();
    }
}
