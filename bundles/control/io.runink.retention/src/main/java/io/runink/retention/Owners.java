package io.runink.retention;

import io.runink.api.lineage.DatasetName;
import io.runink.api.plan.RowReplay;
import io.runink.api.run.Bindings;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.json.Json;
import io.runink.retention.RetentionLimits.Stored;
import io.runink.retention.catalog.HistoryFiles;
import io.runink.retention.catalog.IndexedCatalog;
import io.runink.service.history.WrittenDatasets;
import io.runink.service.run.RunAggregate;
import io.runink.service.run.RunDefinition;
import io.runink.service.run.RunKind;
import io.runink.service.run.RunPurpose;
import io.runink.support.Sha256;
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

/** Attributes files to the pipelines whose runs wrote them, so that limits are shared fairly. */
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

    /** The digests of the work and the outputs that a run may share with those of other owners. */
    record Use(Owner owner, List<String> shared) {
        static Use of(RunRecord run) {
            // The report of a task lacks its outputs, which may be the same for all parameters.
            boolean task = Optional.ofNullable(run.origin()).map(RunOrigin::task).isPresent();
            Object work =
                    List.of(
                            run.herd(),
                            run.scenario(),
                            task ? Map.of() : Bindings.of(run).parameters());
            return new Use(
                    Owner.of(RunKind.of(run)),
                    Stream.concat(
                                    Stream.of(work),
                                    WrittenDatasets.of(run).stream().map(DatasetName::uri))
                            .map(it -> Sha256.hex(Json.bytes(it)))
                            .toList());
        }
    }

    private static final RunAggregate<Use, Boolean> USES =
            new RunAggregate<>(
                    "owners-1",
                    Use.class,
                    Boolean.class,
                    run -> RunDefinition.of(run).map(_ -> Map.entry(Use.of(run), true)),
                    Boolean::logicalOr);

    private static final Pattern AROUND_ID = Pattern.compile("^(runs|parts)/|[./].*");

    /** Divides the files of a directory by owner. */
    Collection<List<Stored>> of(RetainedDirectory kind, List<Stored> files) {
        if (kind == RetainedDirectory.DAGS) {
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
        Function<RunKind, Owner> owner = ofRuns();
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
                                kinds.apply(run.apply(file)).map(owner).orElse(Owner.NONE),
                                _ -> new ArrayList<>())
                        .add(file);
            }
        }
        return owned.values();
    }

    /** Returns the owners of runs. Runs that can overrule each other have the same one. */
    Function<RunKind, Owner> ofRuns() {
        Map<Owner, Owner> merged = merged();
        return run -> root(Owner.of(run), merged);
    }

    /**
     * Links the owners that write the same dataset, or run a scenario with the same parameters. The
     * lineage and the keys of a later run overrule those of an earlier one, so all such runs must
     * have one owner, and expire in their order.
     */
    private Map<Owner, Owner> merged() {
        Map<Owner, Owner> merged = new HashMap<>();
        Map<String, Owner> first = new HashMap<>();
        for (Use use : catalog.summarize(USES, List.of()).values().keySet()) {
            Owner owner = use.owner();
            for (String key : use.shared()) {
                Owner one = root(first.computeIfAbsent(key, _ -> owner), merged);
                Owner other = root(owner, merged);
                if (!one.equals(other)) {
                    merged.put(other, one);
                }
            }
        }
        return merged;
    }

    private static Owner root(Owner owner, Map<Owner, Owner> merged) {
        Owner root = owner;
        while (merged.containsKey(root)) {
            root = merged.get(root);
        }
        return root;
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
