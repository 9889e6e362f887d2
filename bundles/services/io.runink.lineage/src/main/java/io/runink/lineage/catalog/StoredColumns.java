package io.runink.lineage.catalog;

import io.runink.api.dag.Node;
import io.runink.api.secret.SecretProvider;
import io.runink.dataset.Content;
import io.runink.dataset.DatasetChange;
import io.runink.dataset.DatasetRecord;
import io.runink.dataset.DatasetRecords;
import io.runink.dataset.Form;
import io.runink.dataset.Layer;
import io.runink.dataset.Periods;
import io.runink.dataset.RunUse;
import io.runink.service.catalog.DatasetDetail.ContentKind;
import io.runink.service.catalog.DatasetDetail.DatasetContents;
import io.runink.service.catalog.DatasetDetail.FormMask;
import io.runink.service.catalog.DatasetDetail.HourRange;
import io.runink.service.catalog.DatasetDetail.PersonalContent;
import io.runink.service.catalog.DatasetDetail.ProtectedColumn;
import io.runink.service.catalog.DatasetDetail.RowAge;
import io.runink.service.catalog.DatasetDetail.StoredForm;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.history.DatasetChangeLog;
import io.runink.spi.connector.ColumnNames;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns the layers of a dataset into the forms of its columns, without secrets' fingerprints. */
final class StoredColumns {

    static final List<DatasetContents> HIDDEN =
            List.of(new DatasetContents(ContentKind.HIDDEN, List.of(), null));

    /**
     * Rows with one content.
     *
     * @param written null if Runink has not written them
     */
    private record Rows(
            String part,
            Content content,
            ContentKind kind,
            RowAge age,
            Periods periods,
            @Nullable Instant written) {}

    /** A column in some rows. */
    private record Values(Rows rows, Content.Column column) {}

    /** The rows that have a form. */
    private record Masked(List<FormMask> masks, Rows rows) {}

    private final ServiceContext context;
    private final DatasetRecords records;
    private final CatalogEntry entry;
    private final Predicate<String> readable;
    private final Supplier<SecretProvider> secrets;
    private final Map<String, String> fingerprints = new HashMap<>();
    private final List<DatasetRecord> own;

    /** The contents that the contracts of the readers declare. */
    private final List<Rows> declared;

    /** The latest first. */
    private final List<Rows> rows;

    /**
     * Reads the records.
     *
     * @param readable the herds whose records count, because they may write the same dataset
     */
    StoredColumns(
            ServiceContext context,
            DatasetRecords records,
            CatalogEntry entry,
            Predicate<String> readable,
            Supplier<SecretProvider> secrets) {
        this.secrets = secrets;
        this.context = context;
        this.records = records;
        this.entry = entry;
        this.readable = readable;
        Set<String> names = entry.ids().stream().map(it -> it.name()).collect(Collectors.toSet());
        this.own =
                records.in("")
                        .filter(it ->
                                names.contains(it.id().name()) && readable.test(it.id().herd()))
                        .toList();
        this.declared = declared();
        List<Rows> written = written();
        List<Rows> known = written.isEmpty() ? planned() : written;
        this.rows = known.isEmpty() ? declared : known;
    }

    private List<Rows> written() {
        Set<String> current =
                entry.writers()
                        .filter(it -> it.basis() != Use.Basis.FORMER)
                        .map(Use::pipeline)
                        .collect(Collectors.toSet());
        List<Rows> all = new ArrayList<>();
        for (DatasetRecord record : own) {
            Set<List<String>> seen = new HashSet<>();
            for (Layer it : record.layers().reversed()) {
                boolean newest = seen.isEmpty();
                boolean latest =
                        !it.residual()
                                && seen.add(List.of(it.pipeline(), it.node()))
                                && (newest || current.contains(it.pipeline()));
                RowAge age =
                        latest ? RowAge.LATEST : it.residual() ? RowAge.LEFTOVER : RowAge.EARLIER;
                Content content = records.content(it.content());
                all.add(
                        new Rows(
                                record.dataset().part(),
                                content,
                                kind(content),
                                age,
                                it.periods(),
                                it.until()));
            }
        }
        all.sort(
                Comparator.comparing(Rows::age)
                        .thenComparing(
                                it -> Objects.requireNonNull(it.written()),
                                Comparator.reverseOrder()));
        return all;
    }

    private static ContentKind kind(Content content) {
        return switch (content.kind()) {
            case LISTED -> ContentKind.WRITTEN;
            case ASSUMED -> ContentKind.ASSUMED;
            case REJECTED -> ContentKind.REJECTED;
            case UNKNOWN -> ContentKind.UNKNOWN;
        };
    }

    private List<Rows> planned() {
        return entry.writers()
                .map(use ->
                        unwritten(
                                use.dataset().part(),
                                content(use).orElse(Content.UNKNOWN),
                                isQueue(use) ? ContentKind.REJECTED : ContentKind.PLANNED))
                .toList();
    }

    private static boolean isQueue(Use use) {
        Endpoint endpoint = use.endpoint();
        return endpoint != null && endpoint.role() == Endpoint.Role.REJECTS;
    }

    private List<Rows> declared() {
        List<Rows> all = new ArrayList<>();
        for (DatasetRecord record : own) {
            record.readers().reversed().stream()
                    .filter(it -> !it.content().isEmpty())
                    .forEach(it ->
                            all.add(
                                    unwritten(
                                            record.dataset().part(),
                                            records.content(it.content()),
                                            ContentKind.DECLARED)));
        }
        for (Use use : entry.uses().stream().filter(it -> !it.writes()).distinct().toList()) {
            content(use)
                    .ifPresent(it ->
                            all.add(unwritten(use.dataset().part(), it, ContentKind.DECLARED)));
        }
        return all;
    }

    private static Rows unwritten(String part, Content content, ContentKind kind) {
        return new Rows(part, content, kind, RowAge.LATEST, Periods.ALL, null);
    }

    /** Returns what the next run of a sink would write, or what that of a source would expect. */
    private Optional<Content> content(Use use) {
        Endpoint endpoint = use.endpoint();
        if (endpoint == null || endpoint.schema() == null) {
            return Optional.empty();
        }
        return Endpoints.bind(context, endpoint.definition())
                .map(it ->
                        it.dag().node(use.node()) instanceof Node.Sink sink
                                ? new RunUse(
                                                it,
                                                endpoint.definition().bindings().partitioned(""),
                                                records.only(readable),
                                                _ -> "")
                                        .content(sink)
                                : it.declared((Node.Source) it.dag().node(use.node())));
    }

    List<DatasetContents> contents() {
        return rows.isEmpty()
                ? List.of(new DatasetContents(ContentKind.DECLARED, List.of(), null))
                : grouped(rows.stream(), Rows::kind).stream()
                        .map(it ->
                                new DatasetContents(
                                        it.getFirst().kind(),
                                        periods(it).describe(),
                                        lastWritten(it)))
                        .toList();
    }

    List<ProtectedColumn> columns() {
        Stream<Values> all =
                rows.stream()
                        .flatMap(it ->
                                it.content().columns().stream()
                                        .map(column -> new Values(it, column)));
        return grouped(all, it -> List.of(it.rows().part(), ColumnNames.fold(it.column().name())))
                .stream()
                .map(this::column)
                .toList();
    }

    private ProtectedColumn column(List<Values> values) {
        Content.Column first = values.getFirst().column();
        String part = values.getFirst().rows().part();
        // The contract of a reader can mark a column that its writer has not marked.
        List<Content.Column> marks =
                Stream.concat(
                                values.stream().map(Values::column),
                                declared.stream()
                                        .filter(it -> it.part().equals(part))
                                        .flatMap(it -> it.content().column(first.name()).stream()))
                        .toList();
        return new ProtectedColumn(
                first.name(),
                part,
                firstText(marks, Content.Column::type),
                PersonalContent.valueOf(
                        marks.stream()
                                .map(Content.Column::personal)
                                .max(Comparator.naturalOrder())
                                .orElseThrow()
                                .name()),
                marks.stream().anyMatch(Content.Column::key),
                firstText(marks, Content.Column::required),
                forms(values));
    }

    private static String firstText(
            List<Content.Column> all, Function<Content.Column, String> text) {
        return all.stream().map(text).filter(it -> !it.isEmpty()).findFirst().orElse("");
    }

    private List<StoredForm> forms(List<Values> values) {
        Map<String, String> latest = new HashMap<>();
        List<Masked> all = new ArrayList<>();
        for (Values it : values) {
            for (Form form : it.column().forms()) {
                all.add(
                        new Masked(
                                form.masks().stream()
                                        .map(mask -> mask(mask, it.rows(), latest))
                                        .toList(),
                                it.rows()));
            }
        }
        return grouped(all.stream(), Masked::masks).stream()
                .map(same ->
                        form(same.getFirst().masks(), same.stream().map(Masked::rows).toList()))
                .toList();
    }

    /**
     * Describes a mask.
     *
     * @param latest receives the first known fingerprint of each secret
     */
    private FormMask mask(Form.Mask mask, Rows in, Map<String, String> latest) {
        boolean differs =
                mask.secret().equals(Form.Mask.EARLIER_SECRET)
                        || (!mask.secret().isEmpty()
                                && !latest.computeIfAbsent(mask.key(), _ -> mask.secret())
                                        .equals(mask.secret()));
        // A copy of earlier rows can be newer than the replacement, so times are the last resort.
        String now =
                mask.secret().isEmpty()
                        ? ""
                        : fingerprints.computeIfAbsent(mask.key(), this::replacement);
        return new FormMask(
                mask.method().text(),
                mask.precision(),
                mask.key(),
                now.isEmpty()
                        ? differs || replacedSince(mask.key(), in.written())
                        : !now.equals(mask.secret()),
                mask.claimed());
    }

    /** Returns the fingerprint of a secret; empty if it was never replaced, or cannot be opened. */
    private String replacement(String secret) {
        return records.originalSecret(entry.herd(), secret).isEmpty()
                ? ""
                : new DatasetChangeLog(context).fingerprint(secrets.get(), entry.herd(), secret);
    }

    /** One change spans all replacements of a secret, so its end is the latest. */
    private boolean replacedSince(String secret, @Nullable Instant written) {
        return written != null
                && own.stream()
                        .flatMap(it -> it.changes().stream())
                        .filter(it -> it.cause() == DatasetChange.Cause.REPLACED_SECRET)
                        .anyMatch(
                                it -> it.reference().equals(secret) && it.until().isAfter(written));
    }

    private static StoredForm form(List<FormMask> masks, List<Rows> same) {
        Periods periods = periods(same);
        return new StoredForm(
                masks,
                same.getFirst().age(),
                periods.describe(),
                periods.ranges().entrySet().stream()
                        .map(it -> new HourRange(it.getKey(), it.getValue()))
                        .toList(),
                lastWritten(same));
    }

    private static Periods periods(List<Rows> all) {
        return all.stream().map(Rows::periods).reduce(Periods.NONE, Periods::plus);
    }

    private static @Nullable Instant lastWritten(List<Rows> all) {
        return all.stream()
                .flatMap(it -> Stream.ofNullable(it.written()))
                .max(Comparator.naturalOrder())
                .orElse(null);
    }

    private static <T> Collection<List<T>> grouped(Stream<T> all, Function<T, Object> key) {
        return all.collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
                .values();
    }
}
