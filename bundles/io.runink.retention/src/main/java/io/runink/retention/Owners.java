package io.runink.retention;

import io.runink.api.plan.RowReplay;
import io.runink.retention.RetentionLimits.Stored;
import io.runink.retention.catalog.HistoryFiles;
import io.runink.retention.catalog.IndexedCatalog;
import io.runink.service.run.RunKind;
import io.runink.service.run.RunPurpose;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Attributes files to the deployments whose runs wrote them, so that limits are shared fairly. */
record Owners(IndexedCatalog catalog) {

    /** A scenario of a deployment, or the runs of a scenario outside any deployment. */
    record Owner(String herd, String deployment, String scenario) {
        /** The owner of internal runs, and of the files that belong to no recorded run. */
        static final Owner NONE = new Owner("", "", "");

        static Owner of(RunKind run) {
            return run.purpose() == RunPurpose.TRIAL
                    ? NONE
                    : new Owner(run.herd(), run.deployment(), run.scenario());
        }
    }

    private static final Pattern AROUND_ID = Pattern.compile("^runs/|[./].*");

    /** Divides the files of a directory by owner. */
    Collection<List<Stored>> of(RetainedDirectory kind, List<Stored> files) {
        if (kind == RetainedDirectory.HISTORY || kind == RetainedDirectory.DAGS) {
            return List.of(files);
        }
        SortedMap<String, IndexedCatalog.Day> days = catalog.days();
        Map<String, String> repaired =
                kind == RetainedDirectory.QUARANTINE ? repaired(days.values()) : Map.of();
        Function<Stored, String> run =
                file ->
                        AROUND_ID
                                .matcher(file.name())
                                .replaceAll("")
                                .transform(it -> repaired.getOrDefault(it, it));
        Map<Owner, List<Stored>> owned = new HashMap<>();
        for (var sameDay :
                files.stream()
                        .collect(Collectors.groupingBy(run.andThen(HistoryFiles::day)))
                        .entrySet()) {
            IndexedCatalog.Day day = days.get(sameDay.getKey());
            Function<String, Optional<RunKind>> kinds =
                    day == null ? _ -> Optional.empty() : day.kinds();
            for (Stored file : sameDay.getValue()) {
                owned.computeIfAbsent(
                                kinds.apply(run.apply(file)).map(Owner::of).orElse(Owner.NONE),
                                _ -> new ArrayList<>())
                        .add(file);
            }
        }
        return owned.values();
    }

    /** Corrections are named by digest, and must expire together with the rows that they repair. */
    private static Map<String, String> repaired(Collection<IndexedCatalog.Day> days) {
        return days.stream()
                .flatMap(IndexedCatalog.Day::lines)
                .filter(it -> it.kind().purpose() == RunPurpose.REPLAY)
                .flatMap(it -> it.run().get())
                .flatMap(it -> Stream.ofNullable(it.origin()))
                .flatMap(it -> Stream.ofNullable(it.replay()))
                .collect(Collectors.toMap(RowReplay::repairs, RowReplay::run, (one, _) -> one));
    }
}
