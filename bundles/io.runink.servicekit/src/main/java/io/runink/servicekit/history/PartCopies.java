package io.runink.servicekit.history;

import io.runink.api.error.RuninkException;
import io.runink.api.flow.DatasetLabel.Copies;
import io.runink.api.run.RunRecord;
import io.runink.api.task.TaskPart;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.context.StoredRuns;
import io.runink.support.home.FileKind;
import io.runink.support.home.PartFile;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Passes what the parts of runs have written to the column-flow analysis. Not thread-safe. */
public final class PartCopies {

    /** An erasure overwrites a word with at least five asterisks. */
    private static final String ERASED = "*****";

    public static final Comparator<RunRecord> OLDEST_FIRST =
            Comparator.comparing(PartCopies::began).thenComparing(RunRecord::run);

    private final Copies copies = new Copies();

    /** When the runs that wrote each table ended. */
    private final Map<String, Instant> busy = new HashMap<>();

    private int runs;

    /** Returns the IDs of the runs, in all herds, whose parts this home has. */
    public static Set<String> stored(ServiceContext context) {
        return Stream.ofNullable(
                        FileKind.LINEAGE
                                .in(context.kernel().home())
                                .resolve(PartFile.DIRECTORY)
                                .toFile()
                                .list())
                .flatMap(Stream::of)
                .filter(it -> it.endsWith(PartFile.ENDING))
                .map(it -> it.substring(0, it.length() - PartFile.ENDING.length()))
                .collect(Collectors.toSet());
    }

    /**
     * Reads a herd's last run of each DAG and status, whatever the caller may see. Reading all runs
     * would delay every admission. Unreadable parts cause a warning.
     */
    public static Copies latest(ServiceContext context, String herd) {
        boolean _ = context.files().isCurrent(FileKind.LINEAGE);
        PartCopies all = new PartCopies();
        Set<String> ids = stored(context);
        Map<List<Object>, RunRecord> latest = new HashMap<>();
        if (!ids.isEmpty()) {
            new StoredRuns(context)
                    .find(ids)
                    .filter(it -> it.herd().equals(herd))
                    .forEach(it ->
                            latest.merge(
                                    List.of(it.dagDigest(), it.status()),
                                    it,
                                    BinaryOperator.maxBy(OLDEST_FIRST)));
        }
        for (RunRecord run : latest.values().stream().sorted(OLDEST_FIRST).toList()) {
            try {
                all.add(run, ReportedParts.of(context, run.run()));
            } catch (RuninkException e) {
                context.caller().listener().warn(e.problems());
            }
        }
        return all.copies;
    }

    public Copies copies() {
        return copies;
    }

    /** Adds the parts of a run. Call it in the order {@link #OLDEST_FIRST}. */
    public void add(RunRecord run, List<TaskPart> parts) {
        for (TaskPart part : parts) {
            part.written().ifPresent(it -> add(run, part, it));
        }
        runs++;
    }

    private void add(RunRecord run, TaskPart part, TaskPart.Output output) {
        String uri = output.uri();
        // Of two concurrent runs, either may have written last.
        boolean alone = !busy.getOrDefault(uri, Instant.MIN).isAfter(began(run));
        if (alone && output.replaced() && part.status().passed() && part.run().equals(run.run())) {
            copies.replace(uri, runs);
        }
        busy.merge(uri, ended(run), RunGroup::later);

        String all = output.columns().isEmpty() ? Copies.ANY : "";
        part.inputs().forEach(it -> copies.add(new Copies.Link(it, all, uri, all), runs));
        output.columns()
                .forEach((to, origins) -> {
                    for (TaskPart.Origin it : origins) {
                        String input = part.inputs().get(it.input());
                        copies.add(
                                new Copies.Link(input, column(it.column()), uri, column(to)), runs);
                    }
                });
    }

    private static String column(String name) {
        return name.equals(TaskPart.Origin.ANY) || name.contains(ERASED) ? Copies.ANY : name;
    }

    /** Returns whether an erasure has overwritten the name of a dataset of a part. */
    public static boolean erased(TaskPart part) {
        return Stream.concat(
                        part.inputs().stream(), part.written().map(TaskPart.Output::uri).stream())
                .anyMatch(it -> it.contains(ERASED));
    }

    private static Instant began(RunRecord run) {
        RunRecord.Span span = run.span();
        return span == null ? run.started() : span.from();
    }

    private static Instant ended(RunRecord run) {
        return Optional.ofNullable(run.span())
                .map(RunRecord.Span::until)
                .orElse(run.status().ended() ? began(run) : Instant.MAX);
    }
}
