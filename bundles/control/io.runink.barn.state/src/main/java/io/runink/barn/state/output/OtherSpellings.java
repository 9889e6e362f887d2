package io.runink.barn.state.output;

import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.barn.BarnRecord.MomentsDecided;
import io.runink.api.barn.BarnRecord.RunEnded;
import io.runink.api.deploy.Deployed;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Moments;
import io.runink.api.error.Problem;
import io.runink.api.error.TaskError;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.run.RunStatus;
import io.runink.api.scheme.Schemes;
import io.runink.support.run.ContinuousRuns;
import io.runink.support.run.DatasetTriggers;
import io.runink.support.run.RunReports;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/**
 * Fires the dataset triggers that spell a run's output differently. The state machine compares only
 * text, because its result must not depend on a node's version or plugins. The leader therefore
 * decides, and adds records that every version replays in the same way.
 *
 * @param replay returns the image after a record
 */
public record OtherSpellings(Schemes schemes, BiFunction<BarnImage, BarnRecord, BarnImage> replay) {

    /** Returns the records of a decision, with the events of such triggers. */
    public List<BarnRecord> fired(List<BarnRecord> records, BarnImage image) {
        List<BarnRecord> all = new ArrayList<>();
        Map<RunEnded, Map<Deployment, List<String>>> events = new LinkedHashMap<>();
        for (BarnRecord record : records) {
            all.add(
                    record instanceof RunEnded ended && ended.status() == RunStatus.COMPLETED
                            ? examined(ended, image, events)
                            : record);
        }
        if (events.isEmpty()) {
            return all;
        }
        // A record replaces all events of a deployment, so it must include those before it.
        BarnImage after = image;
        for (BarnRecord record : all) {
            after = replay.apply(after, record);
        }
        for (var run : events.entrySet()) {
            for (var event : run.getValue().entrySet()) {
                Deployment it = event.getKey();
                Deployed now = after.automation().deployments().get(it.key());
                if (now != null) {
                    Moments before = now.moments();
                    Moments next =
                            before.news(
                                    before.news().published(event.getValue(), run.getKey().run()));
                    all.add(new MomentsDecided(it.herd(), it.name(), next));
                    after = replay.apply(after, all.getLast());
                }
            }
        }
        return all;
    }

    /** Collects the events of a run, and returns its end with a warning about each withheld one. */
    private RunEnded examined(
            RunEnded ended, BarnImage image, Map<RunEnded, Map<Deployment, List<String>>> events) {
        RunRecord run = image.runs().get(ended.run());
        RunReport report = ended.report();
        if (run == null || (ContinuousRuns.compact(run) && report.rows().read() == 0)) {
            return ended;
        }
        List<String> outputs = DatasetTriggers.outputs(image, run.run(), report).toList();
        List<Problem> warnings = new ArrayList<>(report.warnings());
        for (Deployed deployed : image.automation().deployments().values()) {
            Deployment other = deployed.deployment();
            List<String> datasets =
                    other.trigger().datasets().stream()
                            .filter(it -> onlyBySpelling(outputs, it))
                            .toList();
            if (datasets.isEmpty() || other.key().equals(DatasetTriggers.deployment(run))) {
                continue;
            }
            if (DatasetTriggers.outputs(image, other)
                    .anyMatch(it -> DatasetTriggers.closesCycle(image, run, it, schemes))) {
                warnings.add(
                        TaskError.NOT_TRIGGERED.problem(
                                "an output does not trigger a deployment that waits for it,"
                                        + " because that would start a cycle",
                                "run one deployment of the cycle on a schedule instead"));
            } else {
                events.computeIfAbsent(ended, _ -> new LinkedHashMap<>()).put(other, datasets);
            }
        }
        return warnings.size() == report.warnings().size()
                ? ended
                : new RunEnded(
                        ended.run(),
                        ended.status(),
                        RunReports.with(report, report.status(), report.outputs(), warnings),
                        ended.at());
    }

    private boolean onlyBySpelling(List<String> outputs, String awaited) {
        return !awaited.contains(":///")
                && outputs.stream().anyMatch(it -> DatasetTriggers.fires(it, awaited, schemes))
                && outputs.stream().noneMatch(it -> DatasetTriggers.firesLiterally(it, awaited));
    }
}
