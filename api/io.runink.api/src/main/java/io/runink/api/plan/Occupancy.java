package io.runink.api.plan;

import io.runink.api.herd.Herd;
import io.runink.api.plan.ClusterImage.AgentCapacity;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * What the runs at work use. Scheduler and Barn both ask it whether one more fits, so that the Barn
 * never refuses for ever what the scheduler proposes. Immutable.
 *
 * @param herds by name of the herd whose runs they are
 * @param agents by name of the agent that they are placed on
 * @param groups by name of the agent: the {@linkplain #group groups} of runs that are kept apart
 */
public record Occupancy(
        Map<String, Usage> herds, Map<String, Usage> agents, Map<String, Set<String>> groups) {

    public Occupancy {
        herds = Map.copyOf(herds);
        agents = Map.copyOf(agents);
        groups = Map.copyOf(groups);
    }

    /** What runs use that may all be on one node. */
    public Occupancy(Map<String, Usage> herds, Map<String, Usage> agents) {
        this(herds, agents, Map.of());
    }

    /** What these use together. */
    public static Occupancy of(Collection<Assignment> running) {
        Map<String, Usage> herds = new HashMap<>();
        Map<String, Usage> agents = new HashMap<>();
        Map<String, Set<String>> groups = new HashMap<>();
        for (Assignment it : running) {
            add(it, herds, agents, groups);
        }
        return new Occupancy(herds, agents, groups);
    }

    private static void add(
            Assignment placed,
            Map<String, Usage> herds,
            Map<String, Usage> agents,
            Map<String, Set<String>> groups) {
        Plan plan = placed.plan();
        placed.shares()
                .forEach((node, used) -> {
                    herds.merge(plan.herd(), used, Usage::plus);
                    agents.merge(node, used, Usage::plus);
                    for (String name : plan.demanded().apart()) {
                        Set<String> more = new HashSet<>(groups.getOrDefault(node, Set.of()));
                        more.add(group(plan.herd(), name));
                        groups.put(node, more);
                    }
                });
    }

    /** Those of a herd that are kept apart by one name. Herds have no slash in their names. */
    public static String group(String herd, String name) {
        return herd + "/" + name;
    }

    /** The same with one more run. */
    public Occupancy plus(Assignment placed) {
        Map<String, Usage> ofHerds = new HashMap<>(herds);
        Map<String, Usage> onAgents = new HashMap<>(agents);
        Map<String, Set<String>> inGroups = new HashMap<>(groups);
        add(placed, ofHerds, onAgents, inGroups);
        return new Occupancy(ofHerds, onAgents, inGroups);
    }

    /** The {@linkplain #group groups} of the runs on an agent. */
    public Set<String> apart(String agent) {
        return groups.getOrDefault(agent, Set.of());
    }

    /** What the runs of a herd use. */
    public Usage of(Herd herd) {
        return herds.getOrDefault(herd.name(), Usage.NONE);
    }

    /** What the runs on an agent use. */
    public Usage on(AgentCapacity agent) {
        return agents.getOrDefault(agent.name(), Usage.NONE);
    }

    /** Whether the quota of a herd has room for that much more. */
    public boolean fits(Usage need, Herd herd) {
        return of(herd).plus(need).fitsIn(Usage.quota(herd));
    }

    /** Whether an agent has room for that much more. */
    public boolean fits(Usage need, AgentCapacity agent) {
        return on(agent).plus(need).fitsIn(Usage.capacity(agent));
    }
}
