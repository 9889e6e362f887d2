package io.runink.barn.state.format;

import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.barn.WorkflowChange;
import io.runink.api.deploy.Moments;
import io.runink.api.deploy.Project;

/**
 * Recognizes dataset records, and the partitions of trigger events. An older leader ignores the
 * datasets in a commit, and a newer one does so too while the cluster has older nodes.
 */
public final class ThirteenthFormat {

    private ThirteenthFormat() {}

    public static boolean usedBy(BarnCommand command) {
        return switch (command) {
            case BarnCommand.RecordDatasets _ -> true;
            case BarnCommand.Fire it -> usedBy(it.seen()) || usedBy(it.decided());
            case BarnCommand.ChangeWorkflow(WorkflowChange.Open it) ->
                    it.fire() != null && usedBy(it.fire());
            default -> false;
        };
    }

    public static boolean usedBy(BarnRecord record) {
        return switch (record) {
            case BarnRecord.DatasetsPut _ -> true;
            case BarnRecord.MomentsDecided it -> usedBy(it.moments());
            case BarnRecord.DeploymentPut it -> usedBy(it.deployed().moments());
            case BarnRecord.ProjectPut it -> usedBy(it.project());
            default -> false;
        };
    }

    public static boolean usedBy(BarnImage image) {
        return !image.governance().datasets().isEmpty()
                || image.automation().deployments().values().stream()
                        .anyMatch(it -> usedBy(it.moments()))
                || image.automation().projects().values().stream()
                        .anyMatch(ThirteenthFormat::usedBy);
    }

    private static boolean usedBy(Project project) {
        return project.previous().removed().stream().anyMatch(it -> usedBy(it.moments()));
    }

    private static boolean usedBy(Moments moments) {
        return moments.news().backlog() != null
                || moments.latest().stream().anyMatch(it -> !it.partition().isEmpty());
    }
}
