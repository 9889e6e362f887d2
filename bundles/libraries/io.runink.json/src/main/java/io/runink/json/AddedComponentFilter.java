package io.runink.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import io.runink.api.access.Principal;
import io.runink.api.barn.Automation;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.barn.Governance;
import io.runink.api.barn.WorkflowChange;
import io.runink.api.contract.Field;
import io.runink.api.dag.Authority;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.dag.Placement;
import io.runink.api.dag.RunPolicy;
import io.runink.api.deploy.Backfill;
import io.runink.api.deploy.Deployment;
import io.runink.api.deploy.Moments;
import io.runink.api.deploy.News;
import io.runink.api.discover.ColumnProfile;
import io.runink.api.herd.Herd;
import io.runink.api.notice.Notice;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.Plan;
import io.runink.api.plan.SlicePlan;
import io.runink.api.run.Bindings;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.Reach;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunReport;
import io.runink.api.workflow.Workflow;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Omits record components that were added after the first release when they are empty. As long as
 * these components are unused, nodes of all versions store the same bytes and compute the same
 * hash.
 */
final class AddedComponentFilter extends NopAnnotationIntrospector {

    private static final long serialVersionUID = 1L;

    private static final Map<Class<?>, Set<String>> NAMES =
            Map.ofEntries(
                    Map.entry(
                            Assignment.class,
                            Set.of(
                                    "access",
                                    "again",
                                    "partition",
                                    "replay",
                                    "guests",
                                    "bound",
                                    "attempt")),
                    Map.entry(
                            RunOrigin.class,
                            Set.of("replay", "engine", "connections", "parameters", "task")),
                    Map.entry(RunRecord.class, Set.of("origin", "span", "positions")),
                    Map.entry(BarnRecord.RunEnded.class, Set.of("at")),
                    Map.entry(Workflow.Launch.class, Set.of("backfill")),
                    Map.entry(WorkflowChange.Open.class, Set.of("fill")),
                    Map.entry(WorkflowChange.Retry.class, Set.of("from")),
                    Map.entry(RunReport.class, Set.of("inputs", "balance")),
                    Map.entry(RunReport.Input.class, Set.of("unread")),
                    Map.entry(RunReport.DlqFigures.class, Set.of("sha256")),
                    Map.entry(BarnCommand.PutContract.class, Set.of("basis")),
                    Map.entry(BarnCommand.PutDeployment.class, Set.of("revision")),
                    Map.entry(BarnCommand.OpenRun.class, Set.of("origin")),
                    Map.entry(Dag.class, Set.of("proposal", "placement", "parameters")),
                    Map.entry(Authority.class, Set.of("role")),
                    Map.entry(Field.class, Set.of("maskTo", "was")),
                    Map.entry(RunReport.StepFigures.class, Set.of("earlierClaims")),
                    Map.entry(RunReport.Output.class, Set.of("changes")),
                    Map.entry(RunReport.Changes.class, Set.of("differing")),
                    Map.entry(Node.Dlq.class, Set.of("options")),
                    Map.entry(RunRecord.Publication.class, Set.of("access")),
                    Map.entry(BarnCommand.CommitRun.class, Set.of("bookmarks", "datasets")),
                    Map.entry(BarnCommand.HoldRun.class, Set.of("bookmarks", "datasets")),
                    Map.entry(BarnCommand.EndRun.class, Set.of("retry", "token")),
                    Map.entry(BarnImage.class, Set.of("bookmarks", "progress", "nodes")),
                    Map.entry(Herd.class, Set.of("shared", "weight", "guaranteed", "environment")),
                    Map.entry(Plan.class, Set.of("demands")),
                    Map.entry(SlicePlan.class, Set.of("demands", "engine")),
                    Map.entry(QueuedRun.class, Set.of("reach", "standing")),
                    Map.entry(Reach.class, Set.of("portable", "rejections")),
                    Map.entry(BarnCommand.PlaceRun.class, Set.of("guests")),
                    Map.entry(Placement.class, Set.of("near")),
                    Map.entry(Notice.class, Set.of("deliveries", "cause")),
                    Map.entry(Governance.class, Set.of("sessions", "facts", "datasets")),
                    Map.entry(
                            Deployment.class,
                            Set.of("engine", "project", "parameters", "workflow")),
                    Map.entry(Automation.class, Set.of("projects", "tasks", "workflows")),
                    Map.entry(Backfill.class, Set.of("user")),
                    Map.entry(Bindings.class, Set.of("zone")),
                    Map.entry(News.Call.class, Set.of("user")),
                    Map.entry(News.class, Set.of("backlog")),
                    Map.entry(Moments.Decided.class, Set.of("partition")),
                    Map.entry(BarnRecord.HookCalled.class, Set.of("user")),
                    Map.entry(RunPolicy.class, Set.of("step")),
                    Map.entry(ColumnProfile.class, Set.of("embedded")),
                    Map.entry(Principal.class, Set.of("groups")));

    /**
     * A filter that equals the values to omit from an image. Public so Jackson can instantiate it.
     */
    public static final class NoAutomation {

        @Override
        public boolean equals(@Nullable Object other) {
            return other == null || other.equals(Automation.NONE);
        }

        @Override
        public int hashCode() {
            return Automation.NONE.hashCode();
        }
    }

    @Override
    public JsonInclude.Value findPropertyInclusion(Annotated annotated) {
        if (annotated instanceof AnnotatedMember member
                && member.getDeclaringClass() == BarnImage.class
                && member.getName().equals("automation")) {
            return JsonInclude.Value.construct(
                    JsonInclude.Include.CUSTOM, null, NoAutomation.class, null);
        }
        boolean later =
                annotated instanceof AnnotatedMember member
                        && NAMES.getOrDefault(member.getDeclaringClass(), Set.of())
                                .contains(member.getName());
        return later
                ? JsonInclude.Value.construct(JsonInclude.Include.NON_EMPTY, null)
                : JsonInclude.Value.empty();
    }
}
