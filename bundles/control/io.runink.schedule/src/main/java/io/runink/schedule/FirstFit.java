package io.runink.schedule;

import io.runink.api.error.Outcome;
import io.runink.api.error.Problem;
import io.runink.api.herd.Herd;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.ClusterImage;
import io.runink.api.plan.ClusterImage.AgentCapacity;
import io.runink.api.plan.Occupancy;
import io.runink.api.plan.Plan;
import io.runink.api.plan.Scheduler;
import io.runink.api.plan.Usage;
import java.util.ArrayList;
import java.util.List;

/**
 * First-fit bin packing: places a plan on the first agent whose free memory and cores hold all of
 * its slices, provided that the herd's remaining quota holds them too. The assignment gets its
 * fencing token when the Barn commits it; until then the token is 0.
 */
final class FirstFit implements Scheduler {

    @Override
    public Outcome<Assignment> schedule(String run, Plan plan, ClusterImage cluster) {
        Herd herd = cluster.herd();
        if (!herd.name().equals(plan.herd())) {
            throw new IllegalArgumentException(
                    "the plan belongs to herd '"
                            + plan.herd()
                            + "', but the quota to '"
                            + herd.name()
                            + "'");
        }
        Usage need = Usage.of(plan);
        List<Assignment> others =
                cluster.running().stream().filter(it -> !it.run().equals(run)).toList();
        Occupancy used = Occupancy.of(others);
        List<Problem> problems = new ArrayList<>();
        if (!used.fits(need, herd)) {
            long runs = others.stream().filter(it -> it.plan().herd().equals(herd.name())).count();
            problems.add(quotaInUse(herd, need, used, runs));
        }
        for (AgentCapacity agent : cluster.agents()) {
            if (used.fits(need, agent)) {
                return problems.isEmpty()
                        ? Outcome.done(new Assignment(run, agent.name(), plan, 0))
                        : Outcome.refused(problems);
            }
        }
        problems.add(noRoom(need, cluster.agents(), used));
        return Outcome.refused(problems);
    }

    private static Problem quotaInUse(Herd herd, Usage need, Occupancy used, long runs) {
        return ScheduleError.QUOTA_IN_USE.problem(
                "the run needs "
                        + need.text(true)
                        + "; herd '"
                        + herd.name()
                        + "' is using "
                        + used.of(herd).text(true)
                        + " in "
                        + runs(runs)
                        + ", out of a quota of "
                        + Usage.quota(herd).text(true),
                runs == 0
                        ? "raise the quota in the herd's file and run 'runi herd apply FILE'"
                        : "wait for a run to finish (see 'runi runs list'), or raise the quota in"
                                + " the herd's file and run 'runi herd apply FILE'");
    }

    private static Problem noRoom(Usage need, List<AgentCapacity> agents, Occupancy used) {
        if (agents.isEmpty()) {
            return ScheduleError.NO_AGENT.problem(
                    "no agent is available to run slices",
                    "start an agent, then try again; run 'runi doctor' to check this machine");
        }
        List<String> states = new ArrayList<>();
        boolean everFits = false;
        for (AgentCapacity agent : agents) {
            everFits |= need.fitsIn(Usage.capacity(agent));
            states.add(
                    "agent '"
                            + agent.name()
                            + "' has "
                            + Usage.capacity(agent).text(false)
                            + ", of which "
                            + used.on(agent).text(false)
                            + " are in use");
        }
        String message = "the run needs " + need.text(false) + "; " + String.join("; ", states);
        return everFits
                ? ScheduleError.AGENTS_FULL.problem(
                        message, "wait for a run to finish (see 'runi runs list')")
                : ScheduleError.LARGER_THAN_ANY_AGENT.problem(
                        message,
                        "lower '@requires' if the scenario has it, use a larger machine, or"
                                + " split the scenario so that it needs fewer slices");
    }

    private static String runs(long count) {
        return count + (count == 1 ? " run" : " runs");
    }
}
