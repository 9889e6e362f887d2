package io.runink.api.slice;

import io.runink.api.dag.Dag;
import io.runink.api.plan.SlicePlan;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The message that assigns a run's work to a parked slice, and so binds it to a herd. It is
 * accompanied by one file descriptor for each entry of {@code endpoints}, in order. The slice
 * receives no other host resources.
 *
 * @param run the run's ID
 * @param herd the herd to which the slice is bound
 * @param token the fencing token of the attempt
 * @param issuer the token's issuer; tokens from different issuers are not comparable
 * @param slice the nodes to run and the resource limits
 * @param dag the pipeline
 * @param endpoints a description of each descriptor
 * @param configuration the settings of each loaded plugin, by plugin name
 * @param bookmarks the position from which each source resumes; a source without one reads
 *     everything
 * @param tasks the second commit phases to perform instead of processing rows; otherwise empty
 * @param complete the sinks that receive their complete dataset, and so may delete missing keys
 * @param staging the name of the data that sinks stage for external systems
 * @param reusable whether the slice waits for another claim after this one succeeds, instead of
 *     exiting
 */
public record Claim(
        String run,
        String herd,
        long token,
        String issuer,
        SlicePlan slice,
        Dag dag,
        List<Endpoint> endpoints,
        Map<String, Map<String, String>> configuration,
        Map<String, String> bookmarks,
        List<SinkTask> tasks,
        Set<String> complete,
        String staging,
        boolean reusable) {

    public Claim {
        Objects.requireNonNull(run, "run is null");
        Objects.requireNonNull(herd, "herd is null");
        Objects.requireNonNull(issuer, "issuer is null");
        Objects.requireNonNull(slice, "slice is null");
        Objects.requireNonNull(dag, "dag is null");
        endpoints = List.copyOf(endpoints);
        configuration = Map.copyOf(configuration);
        bookmarks = Map.copyOf(bookmarks);
        tasks = List.copyOf(tasks);
        complete = complete == null ? Set.of() : Set.copyOf(complete);
        staging = staging == null ? run : staging;
    }

    /** Creates the only claim of a slice. */
    public Claim(
            String run,
            String herd,
            long token,
            String issuer,
            SlicePlan slice,
            Dag dag,
            List<Endpoint> endpoints,
            Map<String, Map<String, String>> configuration,
            Map<String, String> bookmarks,
            List<SinkTask> tasks,
            Set<String> complete,
            String staging) {
        this(
                run,
                herd,
                token,
                issuer,
                slice,
                dag,
                endpoints,
                configuration,
                bookmarks,
                tasks,
                complete,
                staging,
                false);
    }

    /** Returns a copy with other descriptions of the same descriptors. */
    public Claim withEndpoints(List<Endpoint> others) {
        return new Claim(
                run,
                herd,
                token,
                issuer,
                slice,
                dag,
                others,
                configuration,
                bookmarks,
                tasks,
                complete,
                staging,
                reusable);
    }

    /** Creates a claim whose sinks name their staged data after the run. */
    public Claim(
            String run,
            String herd,
            long token,
            String issuer,
            SlicePlan slice,
            Dag dag,
            List<Endpoint> endpoints,
            Map<String, Map<String, String>> configuration,
            Map<String, String> bookmarks,
            List<SinkTask> tasks,
            Set<String> complete) {
        this(
                run,
                herd,
                token,
                issuer,
                slice,
                dag,
                endpoints,
                configuration,
                bookmarks,
                tasks,
                complete,
                run);
    }

    /** Creates a claim whose sinks delete no missing keys. */
    public Claim(
            String run,
            String herd,
            long token,
            String issuer,
            SlicePlan slice,
            Dag dag,
            List<Endpoint> endpoints,
            Map<String, Map<String, String>> configuration,
            Map<String, String> bookmarks,
            List<SinkTask> tasks) {
        this(
                run,
                herd,
                token,
                issuer,
                slice,
                dag,
                endpoints,
                configuration,
                bookmarks,
                tasks,
                Set.of());
    }

    /** Creates a claim to process rows, without bookmarks. */
    public Claim(
            String run,
            String herd,
            long token,
            SlicePlan slice,
            Dag dag,
            List<Endpoint> endpoints,
            Map<String, Map<String, String>> configuration) {
        this(run, herd, token, "", slice, dag, endpoints, configuration, Map.of(), List.of());
    }
}
