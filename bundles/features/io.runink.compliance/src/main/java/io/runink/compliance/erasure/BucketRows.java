package io.runink.compliance.erasure;

import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.dag.RemoteUri;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.lineage.DatasetName;
import io.runink.api.run.Bindings;
import io.runink.api.run.RunRecord;
import io.runink.compliance.file.RowRedactor;
import io.runink.compliance.pipeline.EarlierRuns;
import io.runink.compliance.pipeline.PipelineRun;
import io.runink.compliance.proof.Searches;
import io.runink.service.ServiceError;
import io.runink.service.preview.BucketQueues;
import io.runink.service.provenance.Erasure;
import io.runink.service.quarantine.QuarantineService;
import io.runink.servicekit.context.InternalRuns;
import io.runink.servicekit.context.PastRuns;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.file.TemporaryFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Searches and erases the dead-letter queues in buckets. It reads whole directories, because their
 * files can outlast both the home's copies and the records of their runs.
 *
 * @param herd empty for all that the caller may read
 */
record BucketRows(RejectedRows rows, String herd) {

    private static final String VERSIONS =
            "the bucket retains earlier versions of its files, or they cannot be listed;"
                    + " delete them, or allow s3:ListBucketVersions";

    /** Processes the downloaded rows of a run, and returns why that is incomplete, if it is. */
    private interface Visitor {
        Optional<String> visit(RunRecord run, Path copy) throws IOException;
    }

    private record Directories(String herd, String pattern) {}

    void find(SubjectLocations locations, Searches searches) throws IOException {
        visit((run, copy) -> rows.find(run, copy, locations)).forEach(searches::doubted);
    }

    /** Blanks the rows in the buckets. Call before the home's copies are erased. */
    List<Erasure.Deleted> erase(List<Erasure.Left> failed) throws IOException {
        List<Erasure.Deleted> deleted = new ArrayList<>();
        // The search that ends the erasure reports the directories that cannot be read.
        var _ =
                visit((run, copy) -> {
                    String files =
                            shown(BucketQueues.directory(run).orElseThrow() + run.run() + "-*");
                    try {
                        deleted.add(new Erasure.Deleted("rejected", files, erase(run, copy)));
                    } catch (RuninkException e) {
                        failed.add(
                                Erasure.Left.unsearched(
                                        files, "the erasure failed with " + text(e)));
                    }
                    return Optional.empty();
                });
        return deleted;
    }

    private int erase(RunRecord run, Path copy) throws IOException {
        ServiceContext context = rows.context();
        Map<String, String> edits = RowRedactor.edits(copy, rows.wanted(run));
        if (edits.isEmpty()) {
            return 0;
        }
        BucketQueues queues = rows.queues().buckets().get();
        try {
            // Erasing the home's copy resolves the rows.
            Path _ = queues.retain(context.caller(), run);
        } catch (RuninkException e) {
            if (!e.problems().getFirst().code().equals(ServiceError.NO_REJECTED_ROWS.code())) {
                throw e;
            }
            // The rows' numbers are unknown, and restoring the missing files would allow a replay.
            var all = new QuarantineService.RowFilter("", "");
            rows.queues()
                    .quarantine()
                    .get()
                    .discard(
                            context.caller(),
                            new QuarantineService.DiscardRequest(
                                    run.run(), all, "the queue was incomplete during an erasure"));
        }
        queues.edit(context.caller(), new BucketQueues.Edit(run, edits));
        return edits.size();
    }

    /** Returns the reasons why some files were not covered, by their URI. */
    private Map<String, String> visit(Visitor visitor) throws IOException {
        ServiceContext context = rows.context();
        RejectedRows.HerdRuns runs = rows.runs(herd);
        Map<String, String> gaps = new TreeMap<>();
        for (Map.Entry<Directories, RunRecord> queue : directories().entrySet()) {
            String pattern = queue.getKey().pattern();
            try (TemporaryFolder scratch = InternalRuns.scratch(context.kernel())) {
                var download = new BucketQueues.Download(queue.getValue(), pattern, scratch.path());
                var copies = rows.queues().buckets().get().download(context.caller(), download);
                if (copies.versions()) {
                    gaps.put(shown(pattern), VERSIONS);
                }
                for (Map.Entry<String, Path> copy : copies.byRun().entrySet()) {
                    String files = shown(pattern + copy.getKey() + "-*");
                    RunRecord run = runs.find(copy.getKey());
                    if (run == null || BucketQueues.directory(run).isEmpty()) {
                        gaps.put(files, "no recorded run has published these files; delete them");
                    } else if (runs.included(run.run())) {
                        visitor.visit(run, copy.getValue()).ifPresent(it -> gaps.put(files, it));
                    }
                }
            } catch (RuninkException e) {
                gaps.put(shown(pattern), "the search failed with " + text(e));
            }
        }
        return gaps;
    }

    /** Returns the directories of all partitions and parameter values, each with its latest run. */
    private Map<Directories, RunRecord> directories() {
        ServiceContext context = rows.context();
        Map<List<Object>, Optional<Dag>> versions = new HashMap<>();
        Map<Directories, RunRecord> found = new LinkedHashMap<>();
        for (RunRecord run : new PastRuns(context).latestOfEach()) {
            // A run that failed during its commit may have files, although its report has no queue.
            if (Bindings.of(run).connections().isEmpty()
                    || !(herd.isEmpty() || run.herd().equals(herd))) {
                continue;
            }
            Optional<Dag> dag =
                    versions.computeIfAbsent(
                            List.of(run.dagDigest(), Bindings.of(run).partitioned("")),
                            _ ->
                                    Optional.ofNullable(
                                            PipelineRun.storedDag(
                                                    context.kernel(), context.compiler(), run)));
            if (dag.map(EarlierRuns::personal).orElse(true)) {
                dag.map(it -> pattern(new PipelineRun(run, it, List.of())))
                        .or(() -> BucketQueues.directory(run))
                        .filter(it -> RemoteUri.parse(it).isPresent())
                        .ifPresent(it -> found.putIfAbsent(new Directories(run.herd(), it), run));
            }
        }
        return found;
    }

    private String pattern(PipelineRun by) {
        return by.everyUri(
                rows.context(), by.dag().nodes(Node.Dlq.class).findFirst().orElseThrow());
    }

    private static String shown(String uri) {
        return DatasetName.of(uri).map(DatasetName::uri).orElse(uri);
    }

    private static String text(RuninkException failure) {
        Problem problem = failure.problems().getFirst();
        return problem.code() + " " + problem.message() + "; " + problem.remedy();
    }
}
