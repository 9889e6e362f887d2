package io.runink.compliance.erasure;

import io.runink.api.dag.Node;
import io.runink.api.lineage.DatasetName;
import io.runink.compliance.pipeline.LegalHolds;
import io.runink.compliance.pipeline.PipelineRun;
import io.runink.compliance.pipeline.SubjectKey;
import io.runink.compliance.pipeline.VisiblePipelines;
import io.runink.compliance.proof.Proof;
import io.runink.servicekit.context.ServiceContext;
import java.util.Map;
import java.util.TreeMap;

/**
 * The proof that follows from a finished search.
 *
 * @param unsearched the reasons why places have no evidence
 * @param conditions the conditions that select the person's rows, by external dataset
 */
record SearchOutcome(Proof proof, Map<String, String> unsearched, Map<String, String> conditions) {

    /** Tells the owners of unproven external datasets how to select the person's rows. */
    static SearchOutcome of(
            ServiceContext context, SubjectKey key, VisiblePipelines all, Proof proof) {
        SearchOutcome outcome =
                new SearchOutcome(proof, proof.open().unsearched(), new TreeMap<>());
        LegalHolds holds = new LegalHolds(context, all.list());
        for (PipelineRun by : all.versions()) {
            for (Node end : by.ends().toList()) {
                DatasetName dataset = by.dataset(context, end);
                String why = outcome.unsearched.get(dataset.uri());
                String condition =
                        why == null ? "" : RemainingRows.condition(key, by, end, dataset);
                if (why == null || dataset.local() || condition.isEmpty()) {
                    continue;
                }
                if (!why.contains(" = KEY")) {
                    outcome.unsearched.put(
                            dataset.uri(), why + ": query it for the rows where " + condition);
                }
                if (holds.reason(by, end, dataset).isEmpty()) {
                    outcome.conditions.putIfAbsent(dataset.uri(), condition);
                }
            }
        }
        return outcome;
    }
}
