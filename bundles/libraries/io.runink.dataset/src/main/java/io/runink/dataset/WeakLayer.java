package io.runink.dataset;

import io.runink.dataset.DatasetChange.Cause;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stored rows that have a weaker mask, or another secret, than their pipeline now applies. States,
 * the warnings of runs and the compliance reports all use this definition.
 *
 * @param weaker the columns with a weaker mask
 * @param rekeyed the other columns that were masked with another secret
 * @param acceptance the latest by which a user has accepted these rows; null for none
 * @param imprecise whether the weaker masks differ only in precision, so that they may show less
 */
public record WeakLayer(
        Layer layer,
        List<Content.Column> weaker,
        List<Content.Column> rekeyed,
        @Nullable DatasetChange acceptance,
        boolean imprecise) {

    private static final Pattern COLUMNS =
            Pattern.compile(" in columns? '.*?'(, '.*?')*(?=$|,| \\()");

    private static final String REBUILT = "rebuilt";
    private static final String KEPT = "kept";

    /** Enough digits to distinguish the contents of one dataset. */
    private static final int DIGITS = 8;

    /** Returns the layers of a record that are less protected than what a sink writes now. */
    public static List<WeakLayer> of(DatasetRecords records, DatasetRecord record, Content wanted) {
        List<WeakLayer> found = new ArrayList<>();
        for (Layer layer : record.layers()) {
            Content stored = records.content(layer.content());
            List<Content.Column> weaker =
                    stored.weakerThan(wanted).stream()
                            .filter(it -> !copiedDuringImport(records, layer, wanted, it))
                            .toList();
            BiPredicate<Form.Mask, Form.Mask> secrets =
                    (old, now) -> otherSecret(old, now, layer, record, records);
            List<Content.Column> rekeyed =
                    wanted.columns().stream()
                            .flatMap(now ->
                                    stored
                                            .column(now.name())
                                            .filter(it ->
                                                    !weaker.contains(it)
                                                            && rekeyed(it, now, secrets))
                                            .stream())
                            .toList();
            if (!weaker.isEmpty() || !rekeyed.isEmpty()) {
                found.add(
                        new WeakLayer(
                                layer,
                                weaker,
                                rekeyed,
                                acceptance(record, layer).orElse(null),
                                weaker.stream().allMatch(it -> imprecise(it, wanted))));
            }
        }
        return found;
    }

    /** Such a run has recorded masked values as clear, because its inputs had no records yet. */
    private static boolean copiedDuringImport(
            DatasetRecords records, Layer layer, Content wanted, Content.Column column) {
        return records.duringImport(layer)
                && layer.inputs().stream()
                        .flatMap(it -> records.find(it).stream())
                        .flatMap(it -> it.layers().stream())
                        .map(it -> records.content(it.content()))
                        .reduce(Content::plus)
                        .stream()
                        .flatMap(it -> it.asRead().column(column.name()).stream())
                        .anyMatch(it -> !it.weakerThan(wanted.column(column.name()).orElseThrow()));
    }

    private static boolean rekeyed(
            Content.Column stored,
            Content.Column wanted,
            BiPredicate<Form.Mask, Form.Mask> differ) {
        return stored.forms().stream()
                .anyMatch(
                        old -> wanted.forms().stream().allMatch(now -> rekeyed(old, now, differ)));
    }

    private static boolean rekeyed(
            Form stored, Form wanted, BiPredicate<Form.Mask, Form.Mask> differ) {
        return IntStream.range(0, Math.min(stored.masks().size(), wanted.masks().size()))
                .anyMatch(it -> differ.test(stored.masks().get(it), wanted.masks().get(it)));
    }

    private static boolean otherSecret(
            Form.Mask old,
            Form.Mask now,
            Layer layer,
            DatasetRecord record,
            DatasetRecords records) {
        if (old.key().isEmpty() || now.key().isEmpty()) {
            return false;
        }
        // Only imported rows and their copies lack a fingerprint.
        String stored =
                old.secret().isEmpty()
                        ? records.originalSecret(record.id().herd(), old.key())
                        : old.secret();
        if (!stored.isEmpty() && !now.secret().isEmpty()) {
            return !stored.equals(now.secret());
        }
        // The log cannot tell whether a replacement was undone, so it is the last resort.
        return !old.key().equals(now.key())
                || (!old.secret().isEmpty()
                        && after(layer, record, Cause.REPLACED_SECRET)
                                .anyMatch(it -> it.reference().equals(old.key())));
    }

    private static boolean imprecise(Content.Column stored, Content wanted) {
        return Stream.concat(
                                stored.forms().stream(),
                                wanted.column(stored.name()).orElseThrow().forms().stream())
                        .map(it -> it.strongest().map(Form.Mask::method))
                        .distinct()
                        .count()
                == 1;
    }

    private static Stream<DatasetChange> after(Layer layer, DatasetRecord record, Cause cause) {
        return record.changes().reversed().stream()
                .filter(it -> it.cause() == cause && it.until().isAfter(layer.until()));
    }

    private static Optional<DatasetChange> acceptance(DatasetRecord record, Layer layer) {
        return after(layer, record, Cause.ACCEPTANCE)
                .filter(it -> it.reference().contains(name(layer)))
                .findFirst();
    }

    private static String name(Layer layer) {
        return layer.content().substring(0, Math.min(DIGITS, layer.content().length()));
    }

    /**
     * Returns the reference of an acceptance. It names the layers, so that it does not cover those
     * that a later mask makes weak.
     *
     * @param rebuilt whether the pipeline has read all rows again since it wrote them
     */
    public static String reference(List<WeakLayer> accepted, boolean rebuilt) {
        return accepted.stream()
                .map(it -> " " + name(it.layer))
                .distinct()
                .collect(
                        Collectors.joining(
                                "", rebuilt && !accepted.isEmpty() ? REBUILT : KEPT, ""));
    }

    /**
     * Returns whether a user has confirmed, after all rows were read again, that a layer is gone.
     */
    public static boolean removed(DatasetRecord record, Layer layer) {
        return acceptance(record, layer).filter(WeakLayer::removes).isPresent();
    }

    /** Returns whether a change is an acceptance by which layers have left their record. */
    public static boolean removes(DatasetChange change) {
        return change.cause() == Cause.ACCEPTANCE && change.reference().startsWith(REBUILT);
    }

    /** Returns those of its rows that are outside some periods, if it has any. */
    public Optional<WeakLayer> outside(Periods periods) {
        return Optional.of(layer.periods().minus(periods))
                .filter(it -> !it.none())
                .map(it -> new WeakLayer(layer.in(it), weaker, rekeyed, acceptance, imprecise));
    }

    /** Removes the names of columns from a string that contains a {@link #problem}. */
    public static String withoutColumns(String text) {
        return COLUMNS.matcher(text).replaceAll("");
    }

    /** Returns a predicate such as "have a weaker mask in column 'email'". */
    public String problem() {
        return Stream.of(
                        clause(imprecise ? "another precision" : "a weaker mask", weaker),
                        clause("the mask of another secret", rekeyed))
                .flatMap(Optional::stream)
                .collect(Collectors.joining(", and ", "have ", ""));
    }

    private static Optional<String> clause(String what, List<Content.Column> columns) {
        return Optional.of(columns)
                .filter(it -> !it.isEmpty())
                .map(all ->
                        all.stream()
                                .map(it -> "'" + it.name() + "'")
                                .collect(
                                        Collectors.joining(
                                                ", ",
                                                what
                                                        + (all.size() == 1
                                                                ? " in column "
                                                                : " in columns "),
                                                "")));
    }
}
