package io.runink.service.plan;

import io.runink.api.barn.BarnImage;
import io.runink.api.dag.Dag;
import io.runink.api.error.Location;
import io.runink.api.error.Problem;
import io.runink.api.herd.Environment;
import io.runink.api.herd.Herd;
import io.runink.api.scenario.WorkflowStep;
import io.runink.json.Json;
import io.runink.support.Sha256;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A compiled workspace: the state that a client wants a server to have. The server verifies it.
 *
 * @param project the name, which is unique within the herd
 * @param definition the herd as the workspace's herd file defines it; null if there is no file
 * @param commit the commit ID of the workspace; empty if it is unknown
 * @param members the scenarios that have a trigger, sorted by deployment and then in the order of
 *     their workflow
 * @param manual the names of the other scenarios, which are not deployed
 * @param files the files of command steps, by their path in the workspace
 * @param accepted the IDs of the findings that the user accepts
 */
public record ProjectBundle(
        String project,
        String herd,
        Environment environment,
        @Nullable Herd definition,
        String commit,
        List<Member> members,
        List<String> manual,
        SortedMap<String, byte[]> files,
        List<String> accepted) {

    /** The {@code @module} label that overrides the name of a deployment. */
    public static final String DEPLOYMENT = "deployment";

    /** The {@code @module} label that specifies the previous name of a scenario. */
    public static final String WAS = "was";

    private static final Pattern COMMIT = Pattern.compile("([0-9a-f]{7,64}(-dirty)?)?");

    /**
     * A scenario that becomes a deployment.
     *
     * @param was the previous name of the scenario; empty if it was not renamed
     * @param file the path of the scenario's file in the workspace
     * @param dag the digest of the jar
     * @param workflow the name of the workflow that it is part of; empty for none
     */
    public record Member(
            String deployment,
            String scenario,
            String was,
            String file,
            String dag,
            byte[] jar,
            String workflow) {

        public Member {
            workflow = Objects.requireNonNullElse(workflow, "");
            Stream.of(deployment, scenario, was, file, dag, jar).forEach(Objects::requireNonNull);
        }

        /** Returns the member for a compiled scenario. Its deployment name may be invalid. */
        public static Member of(String file, Dag dag, String digest, byte[] jar) {
            WorkflowStep step = dag.policy().step();
            String workflow = step == null ? "" : step.workflow();
            String derived =
                    Normalizer.normalize(
                                    step == null ? dag.scenario() : workflow, Normalizer.Form.NFD)
                            .replaceAll("\\p{M}", "")
                            .toLowerCase(Locale.ROOT)
                            .replaceAll("[^a-z0-9]+", "-")
                            .replaceAll("^-|-$", "");
            return new Member(
                    dag.labels().getOrDefault(DEPLOYMENT, derived),
                    dag.scenario(),
                    dag.labels().getOrDefault(WAS, ""),
                    file,
                    digest,
                    jar,
                    workflow);
        }
    }

    public ProjectBundle {
        if (!Herd.validName(project) || !Herd.validName(herd)) {
            throw new IllegalArgumentException("the name of the project or herd is invalid");
        }
        if (!COMMIT.matcher(commit).matches()) {
            throw new IllegalArgumentException("the commit ID is invalid");
        }
        if (definition != null && !definition.name().equals(herd)) {
            throw new IllegalArgumentException("the definition is that of another herd");
        }
        Objects.requireNonNull(environment, "environment is null");
        members = List.copyOf(members);
        manual = List.copyOf(manual);
        files = Collections.unmodifiableSortedMap(new TreeMap<>(Map.copyOf(files)));
        accepted = List.copyOf(accepted);
    }

    /** Returns the problems of invalid and ambiguous names. */
    public static List<Problem> nameProblems(List<Member> members, List<String> manual) {
        List<Problem> problems = new ArrayList<>();
        Map<String, Member> deployments = new HashMap<>();
        Set<String> scenarios = new HashSet<>();
        for (Member member : members) {
            boolean valid = Herd.validName(member.deployment());
            Member other = deployments.putIfAbsent(member.deployment(), member);
            boolean sibling =
                    other != null
                            && !other.workflow().isEmpty()
                            && other.file().equals(member.file());
            if (!valid || (other != null && !sibling)) {
                problems.add(
                        ChangeError.NAME.at(
                                Location.of(member.file()),
                                "scenario '%s' has the deployment name '%s', %s"
                                        .formatted(
                                                member.scenario(),
                                                member.deployment(),
                                                valid
                                                        ? "which another scenario has too"
                                                        : "expected 1 to 63 characters of a-z, 0-9"
                                                                + " and '-', starting with a"
                                                                + " letter"),
                                "choose a name with @module(deployment=\"NAME\")"));
            }
            // Bookmarks belong to a scenario name.
            for (String name : List.of(member.scenario(), member.was())) {
                if (!name.isEmpty()
                        && (!scenarios.add(name)
                                || (name.equals(member.was()) && manual.contains(name)))) {
                    problems.add(
                            ChangeError.NAME.at(
                                    Location.of(member.file()),
                                    "the scenario name '" + name + "' is used more than once",
                                    "rename a scenario, or remove 'was' from @module"));
                }
            }
        }
        return problems;
    }

    /**
     * Returns the herd as it is after this bundle is applied. A registered one keeps its grants.
     */
    public Herd herd(BarnImage image) {
        Herd standard = environment == null ? Herd.named(herd) : Herd.named(herd).reusingSlices();
        Herd created = definition == null ? standard : definition;
        return image.herds().getOrDefault(herd, created).in(environment);
    }

    /** Returns a digest of the desired state. The digests of the DAGs cover their files. */
    public String digest() {
        List<String> dags = members.stream().map(it -> it.deployment() + " " + it.dag()).toList();
        Herd defined = definition == null ? Herd.named(herd) : definition;
        return "sha256:" + Sha256.hex(Json.bytes(List.of(project, defined.in(environment), dags)));
    }
}
