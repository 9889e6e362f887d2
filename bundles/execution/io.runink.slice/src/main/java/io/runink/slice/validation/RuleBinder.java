package io.runink.slice.validation;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.contract.FieldPath;
import io.runink.api.contract.Rule;
import io.runink.api.contract.RuleClass;
import io.runink.api.slice.Claim;
import io.runink.slice.error.SliceError;
import io.runink.slice.plugin.MemoryBudget;
import io.runink.slice.plugin.SlicePlugins;
import io.runink.spi.contract.Check;
import io.runink.spi.contract.CheckFactory;
import io.runink.spi.contract.CheckResources;
import io.runink.spi.spill.SpillFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Creates the checks for the rules that a slice enforces, and assigns memory to them. */
public final class RuleBinder {

    private static final CheckResources RECORD =
            new CheckResources(MemoryBudget.RECORD_CHECK_BYTES, RuleBinder::none);

    /** This rule needs two datasets, so the compiler turns it into a downstream step. */
    private static final String HELD_BY_A_STEP = "references";

    private final SlicePlugins plugins;
    private final MemoryBudget memory;
    private final Claim claim;

    public RuleBinder(SlicePlugins plugins, MemoryBudget memory, Claim claim) {
        this.claim = claim;
        this.plugins = plugins;
        this.memory = memory;
    }

    /** Creates a check for each rule of a contract, except rules that a step enforces. */
    public List<BoundRule> bind(Contract contract) {
        List<BoundRule> bound = new ArrayList<>();
        for (Rule rule : contract.rules()) {
            if (rule.kind().equals(HELD_BY_A_STEP)) {
                continue;
            }
            bound.add(new BoundRule(rule, check(rule, contract)));
        }
        return bound;
    }

    /**
     * Binds the same rules for another validator. Single-row checks are created again because
     * checks are not thread-safe. Checks across rows must see all rows, so they are shared.
     */
    public List<BoundRule> rebind(List<BoundRule> bound, Contract contract) {
        return bound.stream()
                .map(it ->
                        it.rule().category() == RuleClass.RECORD
                                ? new BoundRule(it.rule(), check(it.rule(), contract))
                                : it)
                .toList();
    }

    private Check check(Rule rule, Contract contract) {
        CheckFactory factory = plugins.check(rule.kind());
        List<Field> fields =
                rule.columns().stream()
                        .map(c -> FieldPath.parse(c).in(contract.fields()).orElseThrow())
                        .toList();
        try {
            CheckResources limits = resources(rule.category());
            Map<String, String> settings = plugins.checkSettings(rule.kind(), claim);
            return factory.create(
                    rule,
                    fields,
                    new CheckResources(limits.memoryBytes(), limits.spill(), settings));
        } catch (IllegalArgumentException e) {
            throw SliceError.RULE_REFUSED.exception(
                    "rule '"
                            + rule.id()
                            + "' of contract '"
                            + contract.name()
                            + "': "
                            + e.getMessage(),
                    "correct the rule in the contract");
        }
    }

    private CheckResources resources(RuleClass category) {
        return switch (category) {
            case RECORD -> RECORD;
            case KEYED_SET -> memory.keyed();
            case DATASET -> new CheckResources(RECORD.memoryBytes(), memory.spill());
        };
    }

    private static SpillFile none() {
        throw new IllegalStateException("a row-level check cannot store state");
    }
}
