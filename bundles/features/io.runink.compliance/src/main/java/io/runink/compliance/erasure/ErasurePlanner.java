package io.runink.compliance.erasure;

import io.runink.api.dag.DatasetUri;
import io.runink.api.dag.Node;
import io.runink.api.herd.Environment;
import io.runink.api.herd.Herd;
import io.runink.api.lineage.DatasetName;
import io.runink.api.parameter.Parameters;
import io.runink.api.run.Bindings;
import io.runink.api.run.RunOrigin;
import io.runink.compliance.cluster.Suspension;
import io.runink.compliance.dependency.DatasetServices;
import io.runink.compliance.dependency.LineageServices;
import io.runink.compliance.dependency.QueueServices;
import io.runink.compliance.erasure.SubjectLocations.Location;
import io.runink.compliance.pipeline.PipelineRun;
import io.runink.compliance.pipeline.SubjectKey;
import io.runink.compliance.pipeline.UnreadChanges;
import io.runink.compliance.pipeline.VisiblePipelines;
import io.runink.compliance.proof.Coverage;
import io.runink.compliance.proof.KeyInNames;
import io.runink.compliance.proof.Proof;
import io.runink.compliance.proof.Searches;
import io.runink.compliance.report.Decisions;
import io.runink.compliance.report.EvidenceSigner;
import io.runink.service.ServiceError;
import io.runink.service.compliance.ErasureList.SuppressionState;
import io.runink.service.compliance.ErasurePlan;
import io.runink.service.compliance.ErasurePlan.ErasureTarget;
import io.runink.service.compliance.ErasurePlan.TargetState;
import io.runink.service.compliance.ErasureService.ErasureQuery;
import io.runink.service.compliance.ErasureService.PersonQuery;
import io.runink.service.compliance.PersonReport;
import io.runink.service.compliance.PersonReport.PersonLocation;
import io.runink.service.preview.RowSearch;
import io.runink.service.provenance.Erasure;
import io.runink.servicekit.context.ServiceContext;
import io.runink.spi.connector.ColumnNames;
import io.runink.support.home.FileKind;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reports where a person's data is, and how to erase it. */
public record ErasurePlanner(
        ServiceContext context,
        LineageServices lineage,
        DatasetServices datasets,
        QueueServices queues,
        Decisions decisions) {

    static SubjectKey key(String value, String column, VisiblePipelines all) {
        return SubjectKey.of(
                value,
                column,
                all.versions().stream().flatMap(it -> it.dag().contracts().stream()).toList());
    }

    /** An empty key would match the rejected rows of everyone whose key is missing. */
    static String requireKey(String key) {
        if (key.isBlank()) {
            throw ServiceError.WRONG_USAGE.exception(
                    "the person's key is empty",
                    "specify the value that identifies the person in the data");
        }
        return key.strip();
    }

    private SubjectRows rows(SubjectKey key, String herd, VisiblePipelines all) {
        SubjectRows rows =
                new SubjectRows(
                                context,
                                datasets,
                                queues,
                                new KeySearch(context, datasets.search(), key),
                                herd,
                                all,
                                earlier(erasures(key)))
                        .find();
        return rows.searchTables(false).into(rows);
    }

    /** Equal values identify different persons if their columns or kinds of subject differ. */
    private String digest(SubjectKey key) {
        String column = key.column().isEmpty() ? "" : ColumnNames.fold(key.column()) + "=";
        String subjects = key.subjects().isEmpty() ? "" : new TreeSet<>(key.subjects()) + ":";
        return decisions.log().digest(subjects + column + key.value());
    }

    /** Returns the positions that the person's rows had when the erasures were requested. */
    static List<RowSearch.Found> earlier(List<Erasure> erasures) {
        return erasures.stream()
                .flatMap(it -> it.rows().stream())
                .map(it -> new RowSearch.Found(it.file(), it.line()))
                .distinct()
                .toList();
    }

    /** Returns the person's finished erasures whose suppression is active, oldest first. */
    private List<Erasure> finished(SubjectKey key) {
        return Suppressions.inForce(context, decisions, erasures(key));
    }

    private boolean suppresses(ErasureRequests requests, String herd, SubjectKey key) {
        return erasures(key).stream()
                .filter(it -> it.herd().equals(herd))
                .map(new Suppressions(requests)::state)
                .anyMatch(it -> it == SuppressionState.ACTIVE || it == SuppressionState.LIFTING);
    }

    /** Returns the stored erasure requests for the person. */
    private List<Erasure> erasures(SubjectKey key) {
        context.files().require(FileKind.ERASURES);
        List<Erasure> all = datasets.erasures().get().all();
        String subject = all.isEmpty() ? "" : digest(key);
        return all.stream().filter(it -> it.subject().equals(subject)).toList();
    }

    /** Reports which datasets contain rows of the person. */
    public PersonReport find(PersonQuery query) {
        String value = requireKey(query.key());
        VisiblePipelines all = VisiblePipelines.of(context, lineage, query.herd());
        SubjectKey key =
                SubjectKinds.select(key(value, query.column(), all), query.subjects(), all);
        SubjectRows rows = rows(key, query.herd(), all);
        SearchOutcome outcome = rows.outcome(finished(key));
        // They have no rows, so only an erasure searches them.
        outcome.unsearched().remove(Searches.RUN_RECORDS);
        String subject = digest(key);
        List<PersonLocation> locations = rows.datasets().stream().map(Location::location).toList();
        return new EvidenceSigner(decisions)
                .sign(
                        "find",
                        evidence ->
                                new PersonReport(
                                        subject,
                                        locations,
                                        key.describe(rows.compared()),
                                        rows.searched(),
                                        outcome.unsearched(),
                                        outcome.proof().open().missing(),
                                        evidence));
    }

    private TargetState state(Location location) {
        return location.state(context);
    }

    private Map<String, String> assumed(List<Location> locations, VisiblePipelines all) {
        Map<String, String> assumed = new TreeMap<>(new PrintedOutput(context, all).assumption());
        assumed.putAll(PrintedOutput.TEXT);
        for (Location location : locations) {
            PipelineRun by = location.by();
            if (by != null
                    && location.node() instanceof Node.Sink sink
                    && state(location) == TargetState.PSEUDONYMISED) {
                OutputColumns.of(context.plugins(), context.platformBarn(), by, sink)
                        .assumption()
                        .ifPresent(it -> assumed.putIfAbsent(location.dataset().uri(), "it " + it));
            }
        }
        return assumed;
    }

    /** Plans the erasure, and stores a request for it if the query says so. */
    public ErasurePlan plan(ErasureQuery query, ErasureRequests requests) {
        PersonQuery person = query.subject();
        String value = requireKey(person.key());
        Supplier<ErasurePlan> search = () -> plan(value, query, requests);
        return query.certify()
                ? Suspension.certifying(context, requests.approval().link(), person.herd(), search)
                : search.get();
    }

    private ErasurePlan plan(String value, ErasureQuery query, ErasureRequests requests) {
        PersonQuery person = query.subject();
        VisiblePipelines all = VisiblePipelines.of(context, lineage, person.herd());
        SubjectKey key =
                SubjectKinds.select(key(value, person.column(), all), person.subjects(), all);
        SubjectRows rows = rows(key, person.herd(), all);
        Set<String> kinds =
                query.request()
                        ? SubjectKinds.requireOne(key, all, it -> rows(it, person.herd(), all))
                        : Set.of();
        String subject = digest(key);
        String id =
                query.request()
                        ? requests.request(all, person.herd(), key, kinds, subject, rows)
                        : null;
        TextGaps text = new TextGaps(context, datasets, all, key);
        UnreadChanges changes =
                UnreadChanges.of(context, all, key, it -> suppresses(requests, it, key));
        (query.certify() ? text.unresolved(erasures(key)) : text.current())
                .forEach(rows.searches()::failedElsewhere);
        changes.gaps().forEach(rows.searches()::blocked);
        new KeyInNames(context, key, rows.searches()).inRunRecords(person.herd());
        SearchOutcome outcome = rows.outcome(finished(key));
        Map<String, String> assumed = assumed(rows.datasets(), all);
        assumed.putAll(changes.assumed());
        if (query.certify()) {
            assumed.putAll(text.assumed(erasures(key), outcome.unsearched().keySet()));
        } else {
            // The approval that a plan leads to resolves these.
            outcome.unsearched().keySet().removeAll(changes.gaps().keySet());
        }
        return signed(key, rows, outcome, assumed, id, query.certify());
    }

    private ErasurePlan signed(
            SubjectKey key,
            SubjectRows rows,
            SearchOutcome outcome,
            Map<String, String> assumed,
            @Nullable String request,
            boolean certify) {
        List<ErasureTarget> targets = rows.datasets().stream().map(it -> target(it, key)).toList();
        Map<String, Long> counts = new TreeMap<>();
        Stream.of(TargetState.values()).forEach(it -> counts.put(it.text(), 0L));
        targets.forEach(it -> counts.merge(it.state().text(), (long) it.rows(), Long::sum));
        Proof proof = outcome.proof();
        ErasurePlan plan =
                new ErasurePlan(
                        digest(key),
                        counts,
                        targets,
                        steps(key, rows.datasets(), outcome.conditions(), rows.found()::reloadedBy),
                        key.describe(rows.compared()),
                        rows.searched(),
                        outcome.unsearched(),
                        proof.open().missing(),
                        assumed,
                        proof.datasets(),
                        proof.open().remedies(),
                        Instant.now(),
                        proof.recordsSince().orElse(null),
                        proof.verdict() instanceof Coverage.Complete,
                        request,
                        certify,
                        EvidenceSigner.UNSIGNED);
        EvidenceSigner signer = new EvidenceSigner(decisions);
        String question = certify ? "erased" : "erase";
        return switch (proof.verdict()) {
            case Coverage.Complete complete -> signer.certify(complete, question, plan::with);
            case Coverage.Gaps _ -> signer.sign(question, plan::with);
        };
    }

    private ErasureTarget target(Location location, SubjectKey key) {
        PersonLocation it = location.location();
        return new ErasureTarget(
                it.dataset(),
                it.key(),
                it.kind(),
                it.rows(),
                it.lines(),
                it.pipeline(),
                it.run(),
                it.held(),
                it.clear(),
                state(location),
                deletedBy(location),
                new RemainingRows(key, location).condition(),
                it.name());
    }

    private String shown(DatasetName dataset) {
        return dataset.local() ? context.workspace().shown(Path.of(dataset.name())) : dataset.uri();
    }

    /** Describes who or what deletes the rows. */
    private String deletedBy(Location location) {
        if (state(location) == TargetState.HELD) {
            return "nothing, because of a legal hold: " + location.held();
        }
        PipelineRun by = location.by();
        if (by == null) {
            return RemainingRows.owner(location);
        }
        if (location.rejected() || location.searchedTable()) {
            return "an approved erasure";
        }
        if (!location.dataset().local()) {
            return "the external system's owner";
        }
        return location.renewed()
                ? RemainingRows.next(by)
                : "an approved erasure if it can edit the file, or its owner";
    }

    /**
     * Returns the manual steps, in order.
     *
     * @param unsearched the conditions for external datasets that may contain rows of the person
     */
    List<String> steps(
            SubjectKey key,
            List<Location> locations,
            Map<String, String> unsearched,
            Function<Location, Set<String>> reloadedBy) {
        List<String> steps = new ArrayList<>();
        for (Location it : locations) {
            if (state(it) != TargetState.HELD && !reloadedBy.apply(it).isEmpty()) {
                steps.add(moveFirst(it, String.join("', '", reloadedBy.apply(it))));
            }
            RemainingRows.preserve(it)
                    .ifPresent(step ->
                            steps.add(shown(it.dataset()) + " is under legal hold: " + step));
        }
        Map<String, String> external = new TreeMap<>(unsearched);
        for (Location it : locations) {
            if (state(it) == TargetState.HELD
                    || it.renewed()
                    || it.rejected()
                    || it.searchedTable()) {
                continue;
            }
            if (it.dataset().local()) {
                steps.add(deleteLines(it));
            } else {
                external.putIfAbsent(it.dataset().uri(), new RemainingRows(key, it).condition());
            }
        }
        // No count is given: runs record what they wrote, not what the dataset contains.
        external.forEach((dataset, condition) ->
                steps.add(
                        "delete all rows of this person from "
                                + dataset
                                + (condition.isEmpty() ? "" : " where " + condition)));
        locations.stream()
                .filter(it -> state(it) != TargetState.HELD && it.renewed())
                .flatMap(it -> Stream.ofNullable(it.by()))
                .filter(by -> by.dag().nodes(Node.Sink.class).anyMatch(it -> rebuilds(by, it)))
                .map(this::runCommand)
                .distinct()
                .forEach(steps::add);
        return steps;
    }

    private String deleteLines(Location location) {
        String rows =
                location.lines().isEmpty()
                        ? location.rows() + " rows"
                        : location.lines().stream()
                                .map(String::valueOf)
                                .collect(Collectors.joining(", ", "lines ", ""));
        // The approval deletes these rows from most outputs, and other rows then have their lines.
        return "delete "
                + rows
                + " of "
                + shown(location.dataset())
                + (location.by() == null
                        ? ""
                        : ", but not after an approval, which changes the file");
    }

    /** A source with {@code since} treats an edited file as a new one. */
    private String moveFirst(Location location, String pipelines) {
        String file = shown(location.dataset());
        String step =
                location.by() == null
                        ? "move %2$s out of the source of '%1$s' before you edit it"
                        : "pause '%1$s' before the approval, then move %2$s out of its source";
        return step.formatted(pipelines, file)
                + ", and do not move it back: a run would reload the edited file and duplicate"
                + " its other rows";
    }

    /**
     * Returns whether a run may be repeated for a sink. Otherwise, it would append the rows of
     * other persons again, or overwrite what a later run has written.
     */
    private boolean rebuilds(PipelineRun by, Node.Sink sink) {
        DatasetName dataset = by.dataset(context, sink);
        boolean superseded =
                !by.remains(context, sink)
                        && by.flows().stream().anyMatch(it -> it.to().equals(dataset));
        return by.replaces(context, sink) && !superseded;
    }

    /** Returns the command that repeats a run, only for the outputs that it rebuilds. */
    private String runCommand(PipelineRun by) {
        // The DAG has no herd, so without --env it would run in the default environment.
        Herd herd = context.platformBarn().image().herds().get(by.run().herd());
        Environment environment = herd == null ? null : herd.environment();
        String partition = by.run().partition();
        RunOrigin origin = by.run().origin();
        Map<String, String> outputs = new TreeMap<>(origin == null ? Map.of() : origin.outputs());
        by.dag()
                .nodes(Node.Sink.class)
                .filter(it -> !rebuilds(by, it))
                .forEach(it -> outputs.put(it.name(), by.scheme(it) + "://" + DatasetUri.DISCARD));
        return "runi run --dag "
                + by.run().dagDigest()
                + (environment == null ? "" : " --env " + environment.name())
                + (partition.isEmpty() ? "" : " --partition " + partition)
                + Parameters.options(Bindings.of(by.run()).parameters())
                + Parameters.options("--input", origin == null ? Map.of() : origin.inputs())
                + Parameters.options("--output", outputs);
    }
}
