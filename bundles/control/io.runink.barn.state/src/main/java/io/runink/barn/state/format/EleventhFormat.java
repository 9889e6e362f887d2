package io.runink.barn.state.format;

import io.runink.api.barn.Automation;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.barn.Facts;
import io.runink.api.barn.WorkflowChange;
import io.runink.api.deploy.Deployment;
import io.runink.api.notice.Notice;
import io.runink.api.notice.Receiver;
import io.runink.support.run.RunAttributes;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Recognizes the spans of runs, the causes of alerts, reruns and backfills of workflows, exclusive
 * runs, restricted workers, continuous deployments, and those with an expected revision.
 */
public final class EleventhFormat {
    private static final Set<Notice.Kind> KINDS =
            Set.of(
                    Notice.Kind.DRIFT,
                    Notice.Kind.APPROVAL,
                    Notice.Kind.OUTDATED,
                    Notice.Kind.INCOMPLETE);

    private EleventhFormat() {}

    public static boolean usedBy(BarnCommand command) {
        return switch (command) {
            case BarnCommand.ChangeWorkflow(WorkflowChange.Open it) ->
                    it.fill() != null
                            || RunAttributes.of(it.workflow().launch().origin()).exclusive();
            case BarnCommand.OpenRun it -> RunAttributes.of(it.origin()).exclusive();
            case BarnCommand.EnqueueRun it -> usedBy(it.opened());
            case BarnCommand.PutDeployment it -> it.revision() != null || usedBy(it.deployment());
            case BarnCommand.ApplyProject it ->
                    it.update().deployments().stream().anyMatch(EleventhFormat::usedBy);
            case BarnCommand.ChangeWorkflow(WorkflowChange.Retry it) -> !it.from().isEmpty();
            case BarnCommand.PutFacts it ->
                    it.facts().stream()
                            .anyMatch(fact -> fact.key().equals(Facts.RESTRICTED_WORKERS));
            case BarnCommand.RaiseNotice it -> usedBy(it.notice());
            case BarnCommand.PutReceiver it -> usedBy(it.receiver());
            default -> false;
        };
    }

    public static boolean usedBy(BarnRecord record) {
        return switch (record) {
            case BarnRecord.RunOpened it -> it.run().span() != null;
            case BarnRecord.DeploymentPut it -> usedBy(it.deployed().deployment());
            case BarnRecord.RunEnded it -> it.at() != null;
            case BarnRecord.WorkflowPut it -> !it.workflow().launch().backfill().isEmpty();
            case BarnRecord.FactPut it -> it.key().equals(Facts.RESTRICTED_WORKERS);
            case BarnRecord.NoticePut it -> usedBy(it.notice());
            case BarnRecord.ReceiverPut it -> usedBy(it.receiver());
            default -> false;
        };
    }

    public static boolean usedBy(BarnImage image) {
        Automation state = image.automation();
        return Facts.restrictsWorkers(image)
                || image.runs().values().stream().anyMatch(it -> it.span() != null)
                || state.workflows().values().stream()
                        .anyMatch(it -> !it.launch().backfill().isEmpty())
                || state.deployments().values().stream().anyMatch(it -> usedBy(it.deployment()))
                || state.notices().values().stream().anyMatch(EleventhFormat::usedBy)
                || state.receivers().values().stream().anyMatch(EleventhFormat::usedBy);
    }

    private static boolean usedBy(Deployment deployment) {
        return deployment.trigger().continuous().isPresent();
    }

    private static boolean usedBy(Notice notice) {
        return notice.cause() != null || KINDS.contains(notice.kind());
    }

    private static boolean usedBy(Receiver receiver) {
        return receiver.kinds().stream().anyMatch(KINDS::contains);
    }

    /** Returns an alert's record as older nodes can store it, or none. Others are unchanged. */
    public static Stream<BarnRecord> forOlderNodes(BarnRecord record) {
        if (!(record instanceof BarnRecord.NoticePut(Notice notice))) {
            return Stream.of(record);
        }
        return KINDS.contains(notice.kind())
                ? Stream.empty()
                : Stream.of(new BarnRecord.NoticePut(notice.causedBy(null)));
    }
}
