package io.runink.compliance.pipeline;

import io.runink.api.dag.Node;
import io.runink.servicekit.context.ServiceContext;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * A change log is not searched, and can deliver a person's rows after its table has lost them. Only
 * a suppression keeps those out of later runs.
 *
 * @param gaps the logs of herds that do not suppress the person, with the remedy
 * @param assumed the other logs
 */
public record UnreadChanges(Map<String, String> gaps, Map<String, String> assumed) {

    private static final String GAP =
            "a later run may load earlier changes of the person; request and approve an erasure"
                    + " with the same options, which suppresses them";
    private static final String ASSUMED =
            "it is not searched, and has earlier changes until the database removes them; runs"
                    + " omit those, except under a legal hold or with an uncertain key";

    /**
     * Classifies the logs with personal data.
     *
     * @param suppresses tests whether a herd suppresses the person
     */
    public static UnreadChanges of(
            ServiceContext context,
            VisiblePipelines all,
            SubjectKey key,
            Predicate<String> suppresses) {
        UnreadChanges found = new UnreadChanges(new TreeMap<>(), new TreeMap<>());
        for (PipelineRun by : all.list()) {
            for (Node.Source source : by.sources().toList()) {
                if (source.changes().isEmpty()
                        || !RunInputs.hasPersons(by, source)
                        || key.excludes(by, source)) {
                    continue;
                }
                String log = "the change log of " + by.dataset(context, source).uri();
                if (suppresses.test(by.run().herd())) {
                    found.assumed.put(log, ASSUMED);
                } else {
                    found.gaps.put(log, GAP);
                }
            }
        }
        return found;
    }
}
