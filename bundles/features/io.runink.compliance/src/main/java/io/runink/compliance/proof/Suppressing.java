package io.runink.compliance.proof;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.dag.Node;
import io.runink.compliance.pipeline.LegalHolds;
import io.runink.compliance.pipeline.PipelineRun;
import io.runink.dataset.Content;
import io.runink.dataset.DatasetRecord;
import io.runink.dataset.Form;
import io.runink.dataset.Layer;
import io.runink.servicekit.context.ServiceContext;
import io.runink.support.erasure.KeyForm;
import java.util.List;

/** Tells whether a pipeline omits the rows of an erased person when it reads an input. */
record Suppressing(Findings findings) {

    /** Returns whether every known version of a layer's writer compares an input with the key. */
    boolean test(Layer layer, DatasetRecord input) {
        var sources = findings.uses(input.id(), layer.pipeline(), Node.Source.class);
        return !sources.isEmpty()
                && input.layers().stream().allMatch(this::hasOnlyClearKeys)
                && sources.stream().allMatch(it -> suppresses(it.getKey(), it.getValue()));
    }

    private boolean hasOnlyClearKeys(Layer layer) {
        Content content = findings.scope().content(layer);
        return content.kind() != Content.Kind.UNKNOWN
                && content.columns().stream()
                        .filter(it ->
                                it.key() || it.name().equalsIgnoreCase(findings.key().column()))
                        .allMatch(it -> it.forms().equals(List.of(Form.CLEAR)));
    }

    private boolean suppresses(PipelineRun by, Node.Source source) {
        ServiceContext context = findings.context();
        Contract contract = by.contract(source);
        List<Field> keys = findings.key().columns(contract);
        if (keys.isEmpty()
                || !findings.key().masked(contract).isEmpty()
                || !findings.key().scope().undeclared(contract).isEmpty()
                || !keys.stream().allMatch(it -> KeyForm.of(it.type(), false).isPresent())) {
            return false;
        }
        LegalHolds holds = new LegalHolds(context, findings.pipelines().list());
        return by.sinks().allMatch(it -> holds.reason(by, it, by.dataset(context, it)).isEmpty());
    }

    /** Returns whether an input is only another name for files that have their own records. */
    boolean onlyNamesOutputs(DatasetRecord input) {
        List<Searches.Result> results = findings.searches().results(input.id());
        return input.layers().isEmpty()
                && findings.failures(input).isEmpty()
                && !results.isEmpty()
                && results.stream().allMatch(it -> it.method() == Searches.Method.OUTPUTS);
    }

    /** A change log delivers rows that its table no longer has. */
    static boolean readsChanges(Layer layer, DatasetRecord input) {
        return input.readers().stream()
                .anyMatch(it -> it.pipeline().equals(layer.pipeline()) && !it.unread().isEmpty());
    }
}
