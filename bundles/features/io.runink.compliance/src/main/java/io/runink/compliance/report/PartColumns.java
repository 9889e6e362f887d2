package io.runink.compliance.report;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.dag.Node;
import io.runink.api.flow.DatasetLabel;
import io.runink.api.flow.DatasetLabel.Copies;
import io.runink.api.lineage.DatasetOverlap;
import io.runink.api.scheme.Schemes;
import io.runink.compliance.pipeline.PartOutputs;
import io.runink.compliance.pipeline.PersonalColumn;
import io.runink.compliance.pipeline.PipelineRun;
import io.runink.service.compliance.PersonalDataReport.ColumnRole;
import io.runink.service.compliance.PersonalDataReport.MaskState;
import io.runink.service.compliance.PersonalDataReport.PersonalDataColumn;
import io.runink.servicekit.context.ServiceContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The personal columns of the tables that the parts of tasks have built. */
final class PartColumns {

    private record Place(String uri, String column) {
        Place identity(Schemes schemes) {
            return new Place(DatasetOverlap.identity(uri, schemes), column);
        }
    }

    private PartColumns() {}

    /** Follows the columns that pipelines read and write. Each origin of a column has an entry. */
    static Stream<PersonalDataColumn> of(
            ServiceContext context, PartOutputs parts, List<PersonalColumn> columns) {
        Schemes schemes = context.plugins().schemes();
        Set<PersonalDataColumn> all = new LinkedHashSet<>();
        Set<Place> written =
                columns.stream()
                        .filter(it -> !it.source())
                        .flatMap(it -> places(context, it))
                        .map(it -> it.identity(schemes))
                        .collect(Collectors.toSet());
        for (PersonalColumn column : columns) {
            // Only the writer of a column knows whether it is masked.
            places(context, column)
                    .filter(it -> !column.source() || !written.contains(it.identity(schemes)))
                    .flatMap(it -> parts.copies().of(it.uri(), it.column()).stream())
                    .forEach(it -> all.add(describe(column, it, parts.table(it.uri()))));
        }
        return all.stream()
                .sorted(
                        Comparator.comparing(PersonalDataColumn::dataset)
                                .thenComparing(PersonalDataColumn::column));
    }

    private static Stream<Place> places(ServiceContext context, PersonalColumn column) {
        PipelineRun by = column.by();
        if (column.dataset().local()) {
            return Stream.empty();
        }
        List<Place> places = new ArrayList<>();
        for (Node end :
                by.ends().filter(it -> it instanceof Node.Source == column.source()).toList()) {
            Contract contract = by.contract(end);
            // A member of embedded JSON is named 'column.member'.
            Field field =
                    contract.field(column.column())
                            .or(() -> contract.field(column.column().split("\\.", 2)[0]))
                            .orElse(null);
            if (field != null && by.dataset(context, end).equals(column.dataset())) {
                String uri = by.allPartitions(context, end);
                if (DatasetLabel.identified(end, uri)) {
                    DatasetLabel.names(end, uri, field, by.schemes(context))
                            .forEach(it -> places.add(new Place(uri, it)));
                }
            }
        }
        return places.stream();
    }

    /** It counts as marked: as with an inferred contract, no declaration could lack the mark. */
    private static PersonalDataColumn describe(
            PersonalColumn from, Copies.Copy copy, PartOutputs.Table table) {
        return new PersonalDataColumn(
                table.herd(),
                table.pipeline(),
                table.name().uri(),
                copy.column(),
                ColumnRole.WRITTEN,
                "",
                true,
                from.rule(),
                from.key(),
                from.masked() ? MaskState.MASKED : MaskState.CLEAR,
                from.dataset().uri() + " " + from.column(),
                copy.assumed() || from.claimed(),
                table.name());
    }
}
