package io.runink.barn.state;

import io.runink.api.access.Policy;
import io.runink.api.access.PolicyVersion;
import io.runink.api.barn.BarnCommand.PutPolicy;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord.PolicyPut;
import io.runink.api.barn.Governance;
import io.runink.barn.state.decision.Decision;
import java.util.SortedMap;
import java.util.TreeMap;

/** Decides and replays changes to policies. All methods are pure. */
final class Policies {

    private Policies() {}

    static Decision decide(PutPolicy put, BarnImage image) {
        Policy policy = put.policy();
        if (!policy.herd().equals(Policy.ALL) && !image.herds().containsKey(policy.herd())) {
            return Decider.unknownHerd(policy.herd());
        }
        PolicyVersion now = image.governance().policies().get(policy.herd());
        if (now != null && now.policy().equals(policy)) {
            return Decision.nothing();
        }
        return Decision.change(new PolicyPut(now == null ? 1 : now.version() + 1, policy));
    }

    static Governance replay(Governance governance, PolicyPut put) {
        SortedMap<String, PolicyVersion> policies = new TreeMap<>(governance.policies());
        policies.put(put.policy().herd(), new PolicyVersion(put.version(), put.policy()));
        return new Governance(
                governance.vaults(),
                policies,
                governance.sessions(),
                governance.facts(),
                governance.datasets());
    }
}
