package io.runink.delivery.plan;

import io.runink.api.deploy.Deployment;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.herd.Connection;
import io.runink.api.herd.Environment;
import io.runink.api.herd.EnvironmentFile;
import io.runink.api.herd.Herd;
import io.runink.service.Revision;
import io.runink.service.herd.HerdNames;
import io.runink.service.plan.ChangeError;
import io.runink.service.plan.PlanChange;
import io.runink.service.plan.PlanChange.PlanSubject;
import io.runink.service.plan.PlanChange.PlanVerb;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/** Describes the changes to a herd's connections and parameter defaults. */
final class EnvironmentChanges {

    private EnvironmentChanges() {}

    static List<PlanChange> of(ProjectState state, Findings findings) {
        Herd before = state.registered();
        Herd after = state.herd();
        Herd defined = state.bundle().definition();
        List<PlanChange> changes = new ArrayList<>();
        String file = HerdNames.file(after.name());
        if (!state.image().herds().containsKey(after.name())) {
            String detail = defined == null ? "with the default settings" : "from " + file;
            changes.add(
                    new PlanChange(
                            PlanVerb.CREATE, PlanSubject.HERD, after.name(), List.of(detail)));
            if (defined != null && !state.context().workspace().local()) {
                findings.error(
                        file,
                        ChangeError.HERD_FILE.problem(
                                "the herd is not registered, and a client cannot define its grants",
                                "run 'runi herd apply " + file + "' on the server's machine"));
            }
        } else if (defined != null && !defined.in(state.bundle().environment()).equals(after)) {
            findings.warning(
                    file,
                    ChangeError.HERD_FILE.problem(
                            "the registered herd has other settings, which the plan uses",
                            "run 'runi herd apply " + file + "' on the server's machine"));
        }
        Environment current = before.environment();
        String name = state.bundle().environment().name();
        if (current != null && !current.name().equals(name)) {
            findings.risk(
                    "herd:" + after.name(),
                    EnvironmentFile.path(name),
                    ChangeError.OWNED.problem(
                            "herd '%s' belongs to environment '%s'"
                                    .formatted(after.name(), current.name()),
                            "give each environment its own herd"));
        }
        add(
                PlanSubject.CONNECTION,
                before.connections(),
                after.connections(),
                EnvironmentChanges::settings,
                changes);
        add(
                PlanSubject.PARAMETER,
                before.parameters(),
                after.parameters(),
                it -> Map.of("default", "'" + it + "'"),
                changes);
        if (!before.connections().equals(after.connections())
                || !before.parameters().equals(after.parameters())) {
            checkRetained(state, findings);
        }
        return changes;
    }

    /** Reports the other deployments that can run now, but not in the new environment. */
    private static void checkRetained(ProjectState state, Findings findings) {
        Set<String> replaced = new HashSet<>(state.dropped());
        state.targets().forEach(it -> replaced.add(it.name()));
        for (Deployment other : state.retained()) {
            if (problems(state, state.registered(), other, replaced).isEmpty()) {
                problems(state, state.herd(), other, replaced)
                        .forEach(it ->
                                findings.error(
                                        "",
                                        ChangeError.BREAKS.problem(
                                                "the environment breaks deployment '%s': %s"
                                                        .formatted(other.name(), it.message()),
                                                it.remedy())));
            }
        }
    }

    private static List<Problem> problems(
            ProjectState state, Herd herd, Deployment deployment, Set<String> replaced) {
        try {
            state.services()
                    .deployments()
                    .get()
                    .verify(state.context().who(), herd, List.of(deployment), replaced);
            return List.of();
        } catch (RuninkException e) {
            return e.problems();
        }
    }

    private static <T> void add(
            PlanSubject kind,
            Map<String, T> before,
            Map<String, T> after,
            Function<T, Map<String, String>> settings,
            List<PlanChange> changes) {
        for (String name : DeploymentChanges.differing(before, after)) {
            T old = before.get(name);
            T now = after.get(name);
            PlanVerb action =
                    old == null ? PlanVerb.CREATE : now == null ? PlanVerb.REMOVE : PlanVerb.CHANGE;
            List<String> details =
                    now == null
                            ? List.of()
                            : DeploymentChanges.lines(
                                    old == null ? Map.of() : settings.apply(old),
                                    settings.apply(now));
            changes.add(new PlanChange(action, kind, name, details));
        }
    }

    /** Certificates and host keys are long, so they appear as digests. */
    private static Map<String, String> settings(Connection connection) {
        Map<String, String> settings = new TreeMap<>();
        connection
                .options()
                .forEach((name, values) ->
                        settings.put(
                                name,
                                String.join(", ", values).equals(connection.shown().get(name))
                                        ? String.join(", ", values)
                                        : "content " + Revision.of(values)));
        settings.put("address", connection.address());
        return settings;
    }
}
