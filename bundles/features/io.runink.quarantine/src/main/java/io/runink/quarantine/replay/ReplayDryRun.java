package io.runink.quarantine.replay;

import io.runink.api.plan.InternalPurpose;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.service.ProblemDetail;
import io.runink.service.quarantine.DeadLetter;
import io.runink.service.quarantine.QuarantineService.FixResult;
import io.runink.service.quarantine.QuarantineService.ReplayScope;
import io.runink.servicekit.context.InternalRuns;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.file.AtomicFile;
import io.runink.servicekit.file.TemporaryFolder;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Tests a replay without writing to any output. */
public final class ReplayDryRun {

    /** The number of rejected rows to include in the result. */
    private static final int SHOWN_MAX = 10;

    private final ServiceContext context;
    private final ReplayPlan plan;
    private final SortedMap<String, Long> byRule = new TreeMap<>();
    private final Set<String> rejected = new HashSet<>();
    private final List<DeadLetter> first = new ArrayList<>();

    public ReplayDryRun(ServiceContext context, ReplayPlan plan) {
        this.context = context;
        this.plan = plan;
    }

    public FixResult run() {
        RunReport report;
        try (TemporaryFolder folder = InternalRuns.scratch(context.kernel())) {
            Path rejections = folder.path().resolve("rejected.jsonl");
            report =
                    new InternalRuns(context, InternalPurpose.COMPARISON)
                            .run(plan.request(rejections));
            read(rejections);
        }
        boolean done = report.status().equals(RunStatus.COMPLETED.text());
        ReplayScope scope = plan.scope();
        return new FixResult(
                scope.parent(),
                scope.replayed(),
                done ? plan.found(report) - rejected.size() : 0,
                rejected.size(),
                byRule,
                first,
                scope.anew(),
                List.copyOf(plan.sinks()),
                report.status(),
                ProblemDetail.of(report.problems()),
                report.warnings());
    }

    /** Counts only the selected rows; rebuilding a dataset also rejects others again. */
    private void read(Path rejections) {
        if (Files.notExists(rejections)) {
            return;
        }
        try (BufferedReader lines = Files.newBufferedReader(rejections)) {

            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                DeadLetter row = DeadLetter.parse(line);
                if (plan.has(row)) {
                    rejected.add(row.location());
                    row.rules().forEach(it -> byRule.merge(it, 1L, Long::sum));
                    if (first.size() < SHOWN_MAX) {
                        first.add(row);
                    }
                }
            }
        } catch (IOException e) {
            throw AtomicFile.unreadable(rejections.toString(), e);
        }
    }
}
