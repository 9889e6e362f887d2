package io.runink.barn.identity;

import io.runink.api.barn.Automation;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.Facts;
import io.runink.api.barn.SharedSettings;
import io.runink.api.deploy.Deployed;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.barn.cluster.Roster;
import io.runink.barn.replica.ReplicatedPaths;
import io.runink.barn.state.decision.BarnError;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Restricts the workers of a cluster, or trusts them again. */
public record WorkerRestriction(Peers peers, Barn barn) {

    public void set(boolean restricted) {
        IdentityFacts facts = peers.facts(barn);
        if (restricted) {
            Identity.requireVoter(peers, "restrict the workers");
            requireUpgraded(facts);
            requireNoDuties(facts);
        }
        barn.submit(new BarnCommand.PutFacts(List.of(facts.restricted(restricted))));
    }

    private static void requireUpgraded(IdentityFacts facts) {
        Set<String> importing =
                new TreeSet<>(Facts.under(ReplicatedPaths.IMPORTING, facts.image()).keySet());
        Facts.under(SharedSettings.PREFIX + SharedSettings.IMPORTED, facts.image())
                .forEach((node, done) -> {
                    if (done.equals("false")) {
                        importing.add(node);
                    }
                });
        if (!facts.roster().enforced() || !Collections.disjoint(importing, workers(facts))) {
            throw BarnError.OLDER_NODE.exception(
                    "workers cannot be restricted until every node has shared its key, files and"
                            + " settings",
                    "upgrade and start every node, or remove those that are lost");
        }
    }

    /** The node of a deployment or workflow starts its runs, which a restricted worker may not. */
    private static void requireNoDuties(IdentityFacts facts) {
        Set<String> workers = workers(facts);
        Automation automation = facts.image().automation();
        List<Problem> problems =
                Stream.concat(
                                automation.deployments().values().stream()
                                        .map(Deployed::deployment)
                                        .filter(it -> workers.contains(it.node()))
                                        .map(it ->
                                                BarnError.WORKER_NEEDED.problem(
                                                        "worker '%s' manages deployment '%s'"
                                                                .formatted(it.node(), it.key()),
                                                        "remove the deployment, and deploy it on a"
                                                                + " voting node")),
                                automation.workflows().values().stream()
                                        .filter(it ->
                                                workers.contains(it.launch().node())
                                                        && !it.status().ended())
                                        .map(it ->
                                                BarnError.WORKER_NEEDED.problem(
                                                        "a worker starts the runs of workflow '"
                                                                + it.id()
                                                                + "'",
                                                        "wait until it has finished, or cancel"
                                                                + " it")))
                        .toList();
        if (!problems.isEmpty()) {
            throw new RuninkException(problems);
        }
    }

    private static Set<String> workers(IdentityFacts facts) {
        return facts.roster().nodes().stream()
                .filter(it -> !it.votes() && !it.removed())
                .map(Roster.Node::name)
                .collect(Collectors.toSet());
    }
}
