package io.runink.control.binding;

import io.runink.api.barn.BarnImage;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.flow.ColumnLabels;
import io.runink.api.scheme.Schemes;
import io.runink.control.error.ControlError;
import io.runink.dataset.ClaimedMask;
import io.runink.dataset.ClaimedMask.Contradiction;
import io.runink.dataset.DatasetRecords;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Refuses a run whose sources may be less protected than its DAG assumes. Without a record, only a
 * declared contract is believed, because another home may write its dataset. The admission reports
 * that.
 *
 * @param image that of the platform, which has the records
 * @param uris the absolute URIs that the rows of the sources come from
 */
public record StoredMaskCheck(
        String herd, Dag dag, Map<String, String> uris, BarnImage image, Schemes schemes) {

    /** Throws the first problem of each source. */
    public void require() {
        List<Problem> problems =
                dag.nodes(Node.Source.class).flatMap(it -> problem(it).stream()).toList();
        if (!problems.isEmpty()) {
            throw new RuninkException(problems);
        }
    }

    private Optional<Problem> problem(Node.Source source) {
        String uri = uris.getOrDefault(source.name(), "");
        DatasetRecords records = DatasetRecords.of(image);
        boolean complete = records.imported() || image.runs().isEmpty();
        List<ClaimedMask> claims = ClaimedMask.of(dag, source, uri, records, schemes);
        boolean referenced = dag.contract(source.contract()).referenced();
        return claims.stream()
                .filter(it -> !it.contradictions().isEmpty())
                .findFirst()
                .map(this::weaker)
                .or(() ->
                        claims.stream()
                                .filter(it ->
                                        referenced && !(complete && it.confirmed()) && written(it))
                                .findFirst()
                                .map(it -> unconfirmed(it, uri, complete)));
    }

    /** Returns whether the values of a column may reach an output. */
    private boolean written(ClaimedMask claim) {
        ColumnLabels labels = ColumnLabels.of(dag);
        return dag.nodes(Node.Sink.class)
                .flatMap(sink ->
                        dag.contract(sink.contract()).fields().stream()
                                .flatMap(it -> labels.origins(sink, it.name()).stream()))
                .anyMatch(it ->
                        it.node().equals(claim.source().name())
                                && it.field().name().equals(claim.column()));
    }

    private static String assumption(ClaimedMask claim) {
        return "source '%s' assumes that '%s' has the mask '%s'"
                .formatted(claim.source().name(), claim.column(), claim.mask().mask().text());
    }

    private Problem weaker(ClaimedMask claim) {
        // A refresh cannot remove the rows that remain after one, so those decide the remedy.
        Contradiction found =
                claim.contradictions().stream()
                        .filter(it -> it.layer().residual())
                        .findFirst()
                        .orElse(claim.contradictions().getFirst());
        String dataset = found.dataset().template();
        String writer =
                found.dataset().id().herd().equals(herd)
                        ? "scenario '" + found.layer().pipeline() + "'"
                        : "the writer in another herd";
        return ControlError.MASK_MISSING.problem(
                "%s, but '%s' may still have rows in which it is %s"
                        .formatted(
                                assumption(claim),
                                dataset,
                                found.form()
                                        .map(it ->
                                                it.masks().isEmpty()
                                                        ? "unmasked"
                                                        : "only masked with '" + it.text() + "'")
                                        .orElse("in an unknown form")),
                found.layer().residual()
                        ? ("a refresh has not removed the earlier versions or deleted keys, so run"
                                        + " %s once with mode=\"replace\", or let it write to a new"
                                        + " dataset")
                                .formatted(writer)
                        : ("deploy or run %s with this mask, and rewrite the rows with \"runi"
                                        + " refresh '%s'\"; if it appends, let it write to a"
                                        + " new dataset")
                                .formatted(writer, dataset));
    }

    private Problem unconfirmed(ClaimedMask claim, String uri, boolean complete) {
        if (!complete) {
            return ControlError.MASK_UNCONFIRMED.problem(
                    assumption(claim) + ", but the records of the datasets are not complete yet",
                    "upgrade all nodes, and repeat the run when their history has been imported");
        }
        return ControlError.MASK_UNCONFIRMED.problem(
                assumption(claim) + ", but no run is known to have written '" + uri + "'",
                "run the scenario that writes it first, or read it with its URI and a contract");
    }
}
