package io.runink.delivery.plan;

import io.runink.api.deploy.Deployment;
import io.runink.service.plan.ChangeError;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the renames that the Barn would reject, before an apply records anything. */
record RenameImpact(ProjectState state, Target target, Findings findings) {

    void check() {
        String from = target.member().was();
        String to = target.member().scenario();
        Deployment deployed = target.deployed();
        boolean replacing =
                Stream.concat(Stream.ofNullable(deployed), state.removed().stream())
                        .anyMatch(it -> it.scenario().equals(from));
        // 'was' may remain in the scenario long after the rename.
        boolean renamed = !replacing && deployed != null && deployed.scenario().equals(to);
        if (!renamed && state.hasBookmarks(from) && state.hasBookmarks(to)) {
            report(
                    "scenario",
                    from,
                    "'" + to + "' has bookmarks too",
                    "choose another name, or remove 'was' to resume from those of '" + to + "'");
            return;
        }
        Optional<String> reason = Optional.empty();
        if (replacing || (state.hasBookmarks(from) && !state.hasBookmarks(to))) {
            reason = state.image().scenarioInUse(state.herd().name(), from, state.retained());
            reason.ifPresent(it ->
                    report(
                            "scenario",
                            from,
                            it,
                            "remove its other deployments, and wait for its runs"));
        }
        if (reason.isEmpty() && deployed != null && !deployed.name().equals(target.name())) {
            state.image()
                    .deploymentInUse(deployed)
                    .ifPresent(it ->
                            report("deployment", deployed.name(), it, "wait for it, or cancel it"));
        }
    }

    private void report(String kind, String name, String reason, String remedy) {
        findings.error(
                target.member().file(),
                ChangeError.RENAME.problem(
                        "%s '%s' cannot be renamed: %s".formatted(kind, name, reason), remedy));
    }
}
