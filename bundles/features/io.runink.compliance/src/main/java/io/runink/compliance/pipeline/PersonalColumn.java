package io.runink.compliance.pipeline;

import io.runink.api.Masking;
import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.dag.Node;
import io.runink.api.flow.AppliedMask;
import io.runink.api.flow.ColumnLabels;
import io.runink.api.flow.ColumnOrigin;
import io.runink.api.flow.ColumnOrigin.Basis;
import io.runink.api.flow.Disclosure;
import io.runink.api.lineage.DataFlow;
import io.runink.api.lineage.DatasetName;
import io.runink.servicekit.context.PastRuns;
import io.runink.servicekit.context.ServiceContext;
import io.runink.spi.connector.ColumnNames;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A column with personal data: its contract marks it, or it derives from such a column.
 *
 * @param source whether the pipeline reads it; otherwise the pipeline writes it
 * @param contract its ID and version; empty if it is inferred
 * @param marked whether that contract marks it as personal
 * @param rule the applied mask, or else the required one; empty if neither is specified
 * @param key the secret of that mask; empty for none
 * @param masked whether its values are masked
 * @param claimed whether only the contract of a source states that they are
 * @param of the dataset and column of its origin; empty for a source column
 */
public record PersonalColumn(
        PipelineRun by,
        DatasetName dataset,
        String column,
        boolean source,
        String contract,
        boolean marked,
        String rule,
        String key,
        boolean masked,
        boolean claimed,
        String of) {

    /** Returns the personal columns that a run reads and writes. */
    public static List<PersonalColumn> of(ServiceContext context, PipelineRun by) {
        List<PersonalColumn> columns = new ArrayList<>();
        for (Node.Source source : by.sources().toList()) {
            Contract contract = by.contract(source);
            DatasetName dataset = by.dataset(context, source);
            Map<String, AppliedMask.Stored> stored = AppliedMask.Stored.claimedBy(contract);
            Stream.concat(PipelineRun.personal(contract).stream(), encoded(by, contract))
                    .forEach(it ->
                            columns.add(
                                    column(
                                            by,
                                            dataset,
                                            contract,
                                            it,
                                            true,
                                            it,
                                            Optional.ofNullable(stored.get(it.name()))
                                                    .map(AppliedMask.Stored::mask),
                                            "")));
        }
        ColumnLabels labels = by.columns(context.plugins());
        by.remainingSinks(context).forEach(it -> columns.addAll(written(context, by, labels, it)));
        Set<List<Object>> seen = new HashSet<>();
        columns.removeIf(it -> !it.source && !seen.add(List.of(it.identity(), it.of)));
        return columns;
    }

    /** Returns the columns of all versions. A later version's column supersedes an earlier one. */
    public static List<PersonalColumn> of(ServiceContext context, VisiblePipelines all) {
        List<PersonalColumn> columns = new ArrayList<>();
        all.list().forEach(it -> columns.addAll(of(context, it)));
        Set<Identity> known = new HashSet<>();
        columns.forEach(it -> known.add(it.identity()));
        for (PipelineRun by : all.earlier()) {
            of(context, by).stream().filter(it -> known.add(it.identity())).forEach(columns::add);
        }
        List<PersonalColumn> undeclared = undeclared(context, all);
        columns.removeIf(it ->
                undeclared.stream().anyMatch(other -> other.sameAs(it) && other.writtenBy(it.by)));
        columns.addAll(undeclared);
        return columns;
    }

    /**
     * Columns that a version writes without treating them as personal, although another version or
     * pipeline protects the column that it reads, or the same column of the dataset that it writes.
     */
    public static List<PersonalColumn> undeclared(ServiceContext context, VisiblePipelines all) {
        List<PersonalColumn> declared =
                all.versions().stream()
                        .flatMap(it -> of(context, it).stream())
                        .filter(it -> !it.source())
                        .toList();
        List<PersonalColumn> columns = new ArrayList<>();
        RunLabels labels = new RunLabels(context, all);
        for (PipelineRun by : all.versions()) {
            for (Node.Sink sink : by.sinks().toList()) {
                DatasetName dataset = by.dataset(context, sink);
                if (by.flows().stream().noneMatch(it -> it.to().equals(dataset))) {
                    continue;
                }
                Contract contract = by.contract(sink);
                List<PersonalColumn> inDataset =
                        declared.stream().filter(it -> it.dataset().equals(dataset)).toList();
                for (Field field : contract.fields()) {
                    if (inDataset.stream()
                            .noneMatch(it -> it.writtenBy(by) && it.column.equals(field.name()))) {
                        inDataset.stream()
                                .filter(it -> !it.by.run().dagDigest().equals(by.run().dagDigest()))
                                .filter(it -> it.sameData(context, by, field.name()))
                                .findFirst()
                                .ifPresent(it -> columns.add(it.unmasked(by, contract, field)));
                    }
                }
            }
            labels.disclosures(by)
                    .filter(it -> it.kind() == Disclosure.Kind.DATASET_LABEL)
                    .map(it -> inherited(context, by, it))
                    .filter(it -> columns.stream().noneMatch(it::sameAs))
                    .toList()
                    .forEach(columns::add);
        }
        return columns;
    }

    private static PersonalColumn inherited(ServiceContext context, PipelineRun by, Disclosure it) {
        Field origin = it.origin().field();
        Node source = by.dag().node(it.origin().node());
        String of = by.dataset(context, source).uri() + " " + origin.name();
        Contract contract = by.contract(it.node());
        DatasetName dataset = by.dataset(context, it.node());
        return column(by, dataset, contract, it.column(), false, origin, Optional.empty(), of)
                .unmasked(by, contract, it.column());
    }

    private boolean sameAs(PersonalColumn other) {
        return identity().equals(other.identity());
    }

    /** Returns whether a run has the version that this column is from. */
    public boolean writtenBy(PipelineRun other) {
        return PastRuns.version(by.run()).equals(PastRuns.version(other.run()));
    }

    /**
     * Returns whether a column of another version has this name, or comes from the same source
     * column.
     */
    private boolean sameData(ServiceContext context, PipelineRun other, String name) {
        return column.equals(name)
                || !Collections.disjoint(
                        origins(context, by, column), origins(context, other, name));
    }

    /** The source datasets of a written column, each with the column's name in that dataset. */
    private Set<List<String>> origins(ServiceContext context, PipelineRun writer, String name) {
        Map<DatasetName, Contract> read = new HashMap<>();
        writer.dag()
                .nodes(Node.Source.class)
                .forEach(it -> read.put(writer.dataset(context, it), writer.contract(it)));
        Set<List<String>> origins = new HashSet<>();
        for (DataFlow flow : writer.flows()) {
            for (DataFlow.Origin origin : flow.columns().getOrDefault(name, List.of())) {
                DatasetName from = flow.from().get(origin.from());
                if (flow.to().equals(dataset) && !unknown(origin.how())) {
                    Optional.ofNullable(read.get(from))
                            .flatMap(it -> it.field(origin.column()))
                            .map(it -> ColumnNames.fold(ColumnNames.sourceName(it)))
                            .ifPresent(it -> origins.add(List.of(from.uri(), it)));
                }
            }
        }
        return origins;
    }

    private PersonalColumn unmasked(PipelineRun writer, Contract its, Field field) {
        String id = its.inferred() ? "" : its.id() + "@" + its.version();
        return new PersonalColumn(
                writer, dataset, field.name(), false, id, false, rule, "", false, false, of);
    }

    /** Returns a copy with the mask that the record of its dataset shows. */
    PersonalColumn masked(String method, String secret, boolean unproven) {
        return new PersonalColumn(
                by, dataset, column, source, contract, marked, method, secret, true, unproven, of);
    }

    private record Identity(
            String herd,
            String pipeline,
            DatasetName dataset,
            String column,
            boolean source,
            boolean masked) {}

    private Identity identity() {
        return new Identity(by.run().herd(), by.run().scenario(), dataset, column, source, masked);
    }

    /** The personal fields inside columns that hold JSON, named {@code column.field}. */
    static Stream<Field> encoded(PipelineRun by, Contract contract) {
        return contract.fields().stream()
                .flatMap(column ->
                        by.dag().contracts().stream()
                                .filter(it -> it.name().equals(column.jsonOf()))
                                .flatMap(it -> PipelineRun.personal(it).stream())
                                .map(it ->
                                        new Field(
                                                column.name() + "." + it.name(),
                                                it.component(),
                                                it.type(),
                                                it.pii(),
                                                it.masking(),
                                                null,
                                                it.reveal(),
                                                it.missing(),
                                                it.maskKey(),
                                                null,
                                                it.maskTo())));
    }

    /** Returns whether the personal data first appears here: it is read, or a step produced it. */
    public boolean original() {
        return source || of.equals(dataset.uri() + " " + column);
    }

    private static List<PersonalColumn> written(
            ServiceContext context, PipelineRun by, ColumnLabels labels, Node.Sink sink) {
        Contract contract = by.contract(sink);
        DatasetName dataset = by.dataset(context, sink);
        List<PersonalColumn> columns = new ArrayList<>();
        for (Field field : contract.fields()) {
            List<ColumnOrigin> personal =
                    labels.origins(sink, field.name()).stream()
                            .filter(it -> it.field().sensitive() && it.basis() != Basis.ASSUMED)
                            .toList();
            Map<String, List<ColumnOrigin>> bySource = new LinkedHashMap<>();
            for (ColumnOrigin it : personal) {
                if (by.dag().node(it.node()) instanceof Node.Source source) {
                    String of = by.dataset(context, source).uri() + " " + it.field().name();
                    bySource.computeIfAbsent(of, _ -> new ArrayList<>()).add(it);
                }
            }
            if (bySource.isEmpty() && !personal.isEmpty()) {
                // A step has produced the values. A later contract can only have added a mask.
                bySource.put(dataset.uri() + " " + field.name(), personal.reversed());
            }
            bySource.forEach((of, paths) ->
                    columns.add(
                            column(
                                    by,
                                    dataset,
                                    contract,
                                    field,
                                    false,
                                    paths.getFirst().field(),
                                    ColumnOrigin.weakestMask(paths),
                                    of)));
        }
        for (Field it : encoded(by, contract).toList()) {
            List<ColumnOrigin> json = labels.origins(sink, it.name().split("\\.", 2)[0]);
            columns.add(
                    column(
                            by,
                            dataset,
                            contract,
                            it,
                            false,
                            it,
                            ColumnOrigin.weakestMask(json),
                            dataset.uri() + " " + it.name()));
        }
        return columns;
    }

    /** Returns whether an origin is only assumed, because the step is opaque. */
    public static boolean unknown(String how) {
        return how.startsWith("by ") && !how.contains(": ");
    }

    private static PersonalColumn column(
            PipelineRun by,
            DatasetName dataset,
            Contract contract,
            Field field,
            boolean source,
            Field ruled,
            Optional<AppliedMask> mask,
            String of) {
        return new PersonalColumn(
                by,
                dataset,
                field.name(),
                source,
                contract.inferred() ? "" : contract.id() + "@" + contract.version(),
                field.sensitive()
                        || contract.inferred()
                        || PipelineRun.label(contract, "personal-data").equals("none"),
                mask.filter(it -> it.specified() || ruled.masking() != null)
                        .map(AppliedMask::method)
                        .or(() -> Optional.ofNullable(ruled.masking()))
                        .map(Masking::text)
                        .orElse(""),
                mask.map(AppliedMask::key).orElse(Objects.toString(ruled.maskKey(), "")),
                mask.isPresent(),
                false,
                of);
    }
}
