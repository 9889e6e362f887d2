package io.runink.slice.assembly;

import io.runink.api.contract.Contract;
import io.runink.api.dag.Node;
import io.runink.slice.deadletter.Rejector;
import io.runink.slice.part.SlicePart;
import io.runink.slice.pipeline.Counters;
import io.runink.slice.pipeline.QualityReport;
import io.runink.slice.pipeline.Stage;
import io.runink.slice.plugin.MemoryBudget;
import io.runink.slice.routing.DeletedRows;
import io.runink.slice.routing.ErasedRowFilter;
import io.runink.slice.routing.NodeOutput;
import io.runink.slice.routing.Router;
import io.runink.slice.step.Work.Form;
import io.runink.slice.validation.BatchValidator;
import io.runink.slice.validation.BoundRule;
import io.runink.slice.validation.DatasetRules;
import io.runink.slice.validation.Enforcement;
import io.runink.slice.validation.RuleActions;
import io.runink.slice.validation.RuleBinder;
import io.runink.spi.contract.Check;
import io.runink.spi.spill.Spill;
import io.runink.spi.step.KeptRows;
import io.runink.support.erasure.Suppression;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Builds the output side of a node: contract enforcement, routes and rejections. */
final class OutputBuilder {

    private final SliceContext context;
    private final EdgeBuilder edges;
    private final RuleBinder rules;
    private final Spill spill;
    private final ChangeFlow changes;
    private final Map<String, Counters> counters;
    private final QualityReport report;
    private final List<Suppression.Comparison> erased;
    private final List<Rejector> rejectors = new ArrayList<>();

    /**
     * Creates a builder.
     *
     * @param counters the counters of all nodes in the slice
     */
    OutputBuilder(
            SliceContext context,
            EdgeBuilder edges,
            MemoryBudget memory,
            Map<String, Counters> counters,
            QualityReport report)
            throws IOException {
        this.context = context;
        this.erased = context.grants().erased();
        this.edges = edges;
        this.spill = memory.spill();
        this.changes = new ChangeFlow(context, edges);
        this.rules = new RuleBinder(context.plugins(), memory, context.claim());
        this.counters = counters;
        this.report = report;
    }

    /** Returns all rejectors built so far. */
    List<Rejector> rejectors() {
        return rejectors;
    }

    Spill spill() {
        return spill;
    }

    ChangeFlow changes() {
        return changes;
    }

    Counters counters(String node) {
        Counters found = counters.get(node);
        if (found == null) {
            throw new IllegalArgumentException("node '" + node + "' is not in the slice");
        }
        return found;
    }

    /**
     * Builds the output of a node.
     *
     * @param form the form of the node's output
     * @param enforced whether the node enforces the contract
     * @param own the rejectors that the node already uses
     * @param rejections the stage that the rejectors write to
     */
    NodeOutput output(
            String node,
            Contract contract,
            Form form,
            boolean enforced,
            List<Rejector> own,
            Stage rejections)
            throws IOException {
        List<Rejector> all = new ArrayList<>(own);
        Enforcement enforcement = enforced ? enforcement(node, contract, all, rejections) : null;
        Rejector unanswered = null;
        if (edges.conditional(node)) {
            unanswered = rejector(contract, node, rejections);
            all.add(unanswered);
        }
        DeletedRows deleted = null;
        if (changes.deletes(node)) {
            all.add(rejector(contract, node, rejections));
            deleted =
                    changes.rows(
                            contract,
                            enforced || form == Form.TYPED,
                            counters(node),
                            all.getLast());
        }
        Router router =
                new Router(
                        edges.routes(node, contract, enforced ? Form.TYPED : form),
                        counters(node),
                        unanswered,
                        context.allocator());

        NodeOutput output =
                new NodeOutput(
                        counters(node),
                        enforcement,
                        router,
                        all,
                        rejections,
                        context.dag().node(node) instanceof Node.Source);
        if (deleted != null) {
            output.carry(deleted);
        }
        suppress(node, output);
        return output;
    }

    private void suppress(String node, NodeOutput output) {
        for (boolean suppresses : List.of(true, false)) {
            List<Suppression.Comparison> keys =
                    erased.stream()
                            .filter(it ->
                                    it.column().node().equals(node)
                                            && it.column().suppresses() == suppresses)
                            .toList();
            if (!keys.isEmpty()) {
                output.filterWith(
                        new ErasedRowFilter(
                                keys,
                                counters(node),
                                new KeptRows(context.allocator()),
                                report,
                                context.part() == null));
            }
        }
    }

    private Enforcement enforcement(
            String node, Contract contract, List<Rejector> all, Stage rejections) {
        // RuleActions reports the violations, so this rejector does not.
        Rejector rejector = rejector(contract, node, rejections, null, false);
        all.add(rejector);
        List<BoundRule> bound = bound(node, contract);
        List<BatchValidator> validators = new ArrayList<>();
        boolean nonFinite = keepsNonFinite(node);
        validators.add(new BatchValidator(contract, bound, nonFinite, context.allocator()));
        // An engine already runs one task per core.
        while (context.part() == null && validators.size() < Enforcement.validators()) {
            validators.add(
                    new BatchValidator(
                            contract,
                            rules.rebind(bound, contract),
                            nonFinite,
                            context.allocator()));
        }
        return new Enforcement(
                contract,
                validators,
                new RuleActions(bound, counters(node), rejector, report),
                new DatasetRules(context.dag(), node, contract, bound, report),
                context.allocator());
    }

    /** Returns whether a node's rows come from a source whose NaN and infinities are valid. */
    private boolean keepsNonFinite(String node) {
        return edges.sourcesOf(node).stream()
                .map(it -> (Node.Source) context.dag().nodes().get(it))
                .anyMatch(it -> List.of("keep").equals(it.options().get("non-finite")));
    }

    private List<BoundRule> bound(String node, Contract contract) {
        List<BoundRule> bound = rules.bind(contract);
        SlicePart part = context.part();
        if (part == null) {
            return bound;
        }
        int at = context.dag().nodes().indexOf(context.dag().node(node));
        List<BoundRule> ofPart = new ArrayList<>();
        for (BoundRule it : bound) {
            Check check = part.bind(node, at, it.rule(), ofPart.size(), it.check());
            ofPart.add(new BoundRule(it.rule(), check));
        }
        return ofPart;
    }

    /** Creates a rejector for a node's rows that also reports their violations. */
    Rejector rejector(Contract contract, String node, Stage rejections) {
        return rejector(contract, node, rejections, report, false);
    }

    /** Creates a rejector for input that a source cannot parse into rows. */
    Rejector malformed(Contract contract, String source, Stage rejections) {
        return rejector(contract, source, rejections, report, true);
    }

    private Rejector rejector(
            Contract contract,
            String node,
            Stage rejections,
            @Nullable QualityReport into,
            boolean unread) {
        Rejector rejector =
                new Rejector(
                        context.dag(),
                        contract,
                        counters(node),
                        context.allocator(),
                        rejections,
                        into,
                        unread);
        rejectors.add(rejector);
        return rejector;
    }
}
