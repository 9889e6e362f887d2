package io.runink.barn.state;

import io.runink.api.barn.BarnCommand.PutFacts;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord.FactPut;
import io.runink.api.barn.Fact;
import io.runink.api.barn.Governance;
import io.runink.api.plan.Assignment;
import io.runink.barn.state.decision.BarnError;
import io.runink.barn.state.decision.Decision;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.pcollections.TreePMap;

/** Decides and replays changes to facts. All methods are pure. */
final class FactChanges {

    private FactChanges() {}

    static Decision decide(PutFacts put, BarnImage image) {
        Assignment attempt = image.assignments().get(put.run());
        if (!put.run().isEmpty() && (attempt == null || attempt.token() != put.token())) {
            return Decision.refuse(
                    BarnError.STALE_TOKEN.problem(
                            "fencing token '%d' is not valid for run '%s'"
                                    .formatted(put.token(), put.run()),
                            "another attempt owns the run; discard the files of this attempt"));
        }
        List<FactPut> records = new ArrayList<>();
        for (Fact fact : put.facts()) {
            if (!Objects.equals(image.governance().facts().get(fact.key()), fact.seen())) {
                return Decision.refuse(
                        BarnError.FACT_CHANGED.problem(
                                "'" + fact.key() + "' was changed concurrently",
                                "nothing was changed; try again"));
            }
            if (!Objects.equals(fact.seen(), fact.value())) {
                records.add(new FactPut(fact.key(), fact.value()));
            }
        }
        return Decision.change(records.toArray(FactPut[]::new));
    }

    static Governance replay(Governance governance, FactPut put) {
        TreePMap<String, String> facts = TreePMap.fromSortedMap(governance.facts());
        return new Governance(
                governance.vaults(),
                governance.policies(),
                governance.sessions(),
                put.value() == null ? facts.minus(put.key()) : facts.plus(put.key(), put.value()),
                governance.datasets());
    }

    /** Returns the resource for the decision log: the feature, since keys may be many. */
    static String feature(PutFacts put) {
        return put.facts().isEmpty() ? "" : put.facts().getFirst().key().split("/", 2)[0];
    }
}
