package io.runink.refresh.rerun;

import io.runink.api.dag.PartitionKey;
import io.runink.api.deploy.Deployment;
import io.runink.api.error.PlainText;
import io.runink.api.lineage.DatasetName;
import io.runink.refresh.state.Branch;
import io.runink.refresh.state.Job;
import io.runink.refresh.state.StateSnapshot;
import io.runink.service.refresh.RefreshError;
import io.runink.service.refresh.RefreshService.RefreshRequest;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.deploy.DeploymentRequests;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Selects the jobs that a request refers to. */
public record RefreshScope(ServiceContext context, StateSnapshot snapshot) {

    /** Returns the selected jobs in the order of their dependencies, including current ones. */
    List<Job> of(RefreshRequest request) {
        Set<Job> selected = branches(request).stream().map(Branch::job).collect(Collectors.toSet());
        return snapshot.states().keySet().stream().filter(selected::contains).toList();
    }

    /** Returns the branches that the request names, and those that they depend on. */
    Set<Branch> branches(RefreshRequest request) {
        List<Job> visible = snapshot.visible(context, request.herd());
        for (String name : request.repeat()) {
            if (visible.stream().noneMatch(it -> it.definition().scenario().equals(name))) {
                throw RefreshError.UNKNOWN.exception(
                        "there is no scenario named '" + name + "' to repeat",
                        "use a name that 'runi refresh --dry-run' shows");
            }
        }
        Predicate<String> dataset = dataset(request.dataset(), visible);
        Set<Job> jobs = new HashSet<>(visible);
        List<Branch> ordered =
                snapshot.branches().keySet().stream()
                        .filter(it -> jobs.contains(it.job()))
                        .toList();
        Set<Branch> selected =
                ordered.stream()
                        .filter(it ->
                                request.dataset().isEmpty()
                                        || it.written().stream().anyMatch(dataset))
                        .collect(Collectors.toCollection(HashSet::new));
        if (!request.deployment().isEmpty()) {
            Deployment deployment =
                    DeploymentRequests.find(context, request.herd(), request.deployment())
                            .deployment();
            selected.removeIf(it ->
                    !Deployment.key(
                                    it.job().definition().herd(),
                                    it.job().definition().deployment())
                            .equals(deployment.key()));
            for (Branch branch : ordered) {
                if (!Collections.disjoint(selected, snapshot.graph().upstream(branch))) {
                    selected.add(branch);
                }
            }
        }
        for (Branch branch : ordered.reversed()) {
            if (selected.contains(branch)) {
                selected.addAll(snapshot.graph().upstream(branch));
            }
        }
        selected.removeIf(it -> !jobs.contains(it.job()));
        return selected;
    }

    /** Returns the selected jobs that have missed rows, and that the request accepts. */
    List<Job> acceptedBy(RefreshRequest request) {
        List<Job> missing =
                of(request).stream().filter(it -> snapshot.state(it).acceptable()).toList();
        List<Job> accepted = new ArrayList<>();
        for (String name : request.accept()) {
            List<Job> named =
                    missing.stream().filter(it -> it.definition().scenario().equals(name)).toList();
            if (named.isEmpty()) {
                throw RefreshError.NOT_ACCEPTABLE.exception(
                        "no selected scenario named '" + name + "' has missed rows to accept",
                        "use '--accept' only where 'runi refresh --dry-run' offers it");
            }
            if (named.stream()
                            .map(it ->
                                    List.of(it.definition().herd(), it.definition().deployment()))
                            .distinct()
                            .count()
                    > 1) {
                throw RefreshError.NOT_ACCEPTABLE.exception(
                        "scenario '" + name + "' has missed rows in several herds or deployments",
                        "select one with '--herd', '--deployment' or its dataset");
            }
            accepted.addAll(named);
        }
        return accepted;
    }

    /**
     * Returns a test for the URIs that a name denotes: all if it is empty, or else those that end
     * with it. An asterisk stands for any part of a file name, such as a partition.
     *
     * @throws io.runink.api.error.RuninkException if none of the jobs writes such a dataset
     */
    public Predicate<String> dataset(String name, List<Job> jobs) {
        if (name.isEmpty()) {
            return _ -> true;
        }
        Predicate<String> test = named(name);
        if (jobs.stream().flatMap(it -> it.footprint().written().stream()).noneMatch(test)) {
            throw RefreshError.UNKNOWN.exception(
                    "no pipeline writes a dataset named '" + name + "'",
                    "list the datasets with 'runi datasets status'");
        }
        return test;
    }

    /**
     * Returns a test for the outputs of which a name may denote some partition. They have question
     * marks for the digits of partitions.
     */
    public static Predicate<String> mayName(String name) {
        // The name does not say which of its digits belong to a partition.
        Pattern pattern = Pattern.compile(suffix(name).replaceAll("[0-9]", "\\\\E[$0?]\\\\Q"));
        return it -> matches(pattern, it);
    }

    private static Predicate<String> named(String name) {
        Pattern pattern = Pattern.compile(suffix(name));
        return it -> matches(pattern, it);
    }

    private static boolean matches(Pattern pattern, String uri) {
        return pattern.matcher(uri).find()
                || DatasetName.of(uri)
                        .map(DatasetName::uri)
                        .filter(pattern.asPredicate())
                        .isPresent();
    }

    /** Returns a regular expression in which all characters of the name are quoted. */
    private static String suffix(String name) {
        String suffix =
                PartitionKey.every(PlainText.withAsterisks(name.replace("%3F", "?")))
                        .replaceFirst("^\\w+://(\\{[^}]*})?", "")
                        .replaceAll("^\\.?/|/$", "");
        return "[/.]"
                + Pattern.quote(suffix).replace("**", "\\E.+\\Q").replace("*", "\\E[^/]*\\Q")
                + "[/*]*$";
    }
}
