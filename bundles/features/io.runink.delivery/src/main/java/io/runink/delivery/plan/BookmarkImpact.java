package io.runink.delivery.plan;

import io.runink.api.dag.Node;
import io.runink.api.deploy.Deployments;
import io.runink.api.error.Problem;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.service.plan.ChangeError;
import io.runink.service.plan.ProjectBundle;
import io.runink.servicekit.deploy.BoundPipeline;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the bookmarks that a change loses, or from which the next run cannot resume (ADR 31). */
record BookmarkImpact(ProjectState state, Findings findings) {

    void check(Target target, Deployments.Preview preview) {
        ProjectBundle.Member member = target.member();
        // Applying the plan moves the bookmarks of the previous name.
        Optional<String> owner =
                Stream.of(member.scenario(), member.was()).filter(state::hasBookmarks).findFirst();
        if (owner.isEmpty()) {
            Stream.concat(state.deployment(target.replaces()).stream(), state.removed().stream())
                    .flatMap(it -> it.members().stream())
                    .filter(it ->
                            member.workflow().isEmpty()
                                    || state.targets().stream()
                                            .noneMatch(other ->
                                                    other.member()
                                                            .scenario()
                                                            .equals(it.scenario())))
                    .filter(it -> state.hasBookmarks(it.scenario()))
                    .filter(it -> state.pipeline(it).filter(old -> alike(old, target)).isPresent())
                    .forEach(it -> report(target, lost(it.scenario(), member.scenario())));
            return;
        }
        RunRecord opened = preview.run();
        RunRecord run =
                new RunRecord(
                        opened.run(),
                        opened.herd(),
                        owner.get(),
                        member.dag(),
                        List.of(),
                        opened.started(),
                        RunStatus.PENDING,
                        List.of(),
                        null,
                        opened.origin());
        state.services()
                .bookmarks()
                .get()
                .problems(state.image(), run, preview.assignment(), target.after().archive().dag())
                .forEach(it -> report(target, it));
    }

    private void report(Target target, Problem problem) {
        findings.risk("bookmark:" + target.name(), target.member().file(), problem);
    }

    /** Returns whether both pipelines have a dataset that they read, and one that they write. */
    static boolean alike(BoundPipeline old, Target target) {
        return Stream.of(Node.Source.class, Node.Sink.class)
                .allMatch(kind -> {
                    List<String> before = old.bound().nodes(kind).map(old::uri).toList();
                    BoundPipeline after = target.after();
                    return after.bound().nodes(kind).map(after::uri).anyMatch(before::contains);
                });
    }

    private static Problem lost(String before, String after) {
        return ChangeError.BOOKMARK_LOST.problem(
                "scenario '%s' replaces '%s' without its bookmarks, so it would read all rows again"
                        .formatted(after, before),
                "add @module(was=\"" + before + "\") to keep them");
    }
}
