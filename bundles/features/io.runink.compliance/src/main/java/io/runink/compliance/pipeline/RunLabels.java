package io.runink.compliance.pipeline;

import io.runink.api.contract.Field;
import io.runink.api.dag.Node;
import io.runink.api.flow.ColumnLabels;
import io.runink.api.flow.ColumnMarks;
import io.runink.api.flow.ColumnOrigin.Change;
import io.runink.api.flow.DatasetLabel;
import io.runink.api.flow.DatasetLabel.Copies;
import io.runink.api.flow.Disclosure;
import io.runink.dataset.DatasetRecords;
import io.runink.servicekit.context.InheritedLabels;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.history.StoredDatasets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Labels the columns of runs, including what the records of their datasets require. */
public final class RunLabels {

    private final ServiceContext context;
    private final Copies copies;
    private final VisiblePipelines all;
    private final DatasetRecords records;
    private final Map<String, List<DatasetLabel>> byHerd = new HashMap<>();
    private final Map<String, ColumnLabels> byRun = new HashMap<>();

    public RunLabels(ServiceContext context, VisiblePipelines all) {
        this.context = context;
        this.copies = all.parts().copies();
        this.all = all;
        this.records = StoredDatasets.read(context);
    }

    private List<DatasetLabel> recorded(String herd) {
        return records.in(herd)
                .flatMap(it -> records.labels(it).stream())
                .filter(it -> !lifted(it, herd))
                .toList();
    }

    /** Returns whether pipelines still use the contract, and all have the column without a mark. */
    private boolean lifted(DatasetLabel label, String herd) {
        List<Field> columns =
                all.list().stream()
                        .filter(it -> it.run().herd().equals(herd))
                        .flatMap(it -> it.declared().stream())
                        .filter(it -> it.id().equals(label.contract()))
                        .flatMap(it -> it.field(label.field().name()).stream())
                        .toList();
        return !columns.isEmpty() && columns.stream().noneMatch(ColumnMarks::personal);
    }

    public ColumnLabels of(PipelineRun by) {
        return byRun.computeIfAbsent(by.run().run(), _ -> inherited(by).columns());
    }

    private InheritedLabels inherited(PipelineRun by) {
        List<DatasetLabel> known = byHerd.computeIfAbsent(by.run().herd(), this::recorded);
        return new InheritedLabels(
                by.columns(context.plugins()).flow(),
                by.datasets(context),
                known,
                copies,
                by.schemes(context));
    }

    /** Returns the disclosures in the outputs that remain of a run. */
    public Stream<Disclosure> disclosures(PipelineRun by) {
        return by.remainingSinks(context).stream()
                .flatMap(it -> Disclosure.of(of(by), it).stream());
    }

    /** Returns whether a source has personal data that its contract does not mark. */
    public boolean undeclared(PipelineRun by, Node.Source source) {
        return by.contract(source).fields().stream()
                .flatMap(it -> of(by).origins(source, it.name()).stream())
                .anyMatch(it -> it.has(Change.INHERITED));
    }
}
