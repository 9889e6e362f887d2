package io.runink.control.binding;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.flow.ColumnLabels;
import io.runink.api.flow.ColumnMarks;
import io.runink.api.flow.SubjectScope;
import io.runink.api.scheme.Schemes;
import io.runink.control.error.ControlError;
import io.runink.dataset.ClaimedMask;
import io.runink.dataset.ClaimedMask.Contradiction;
import io.runink.dataset.DatasetRecords;
import io.runink.dataset.Form;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Refuses a run whose sources may be less protected than its DAG assumes. Without a record, only a
 * declared contract is believed, because another home may write its dataset. The admission reports
 * that.
 *
 * @param uris the absolute URIs that the rows of the sources come from
 * @param complete whether the records cover all earlier runs
 * @param again whether the run ignores its bookmarks
 */
public record StoredMaskCheck(
        String herd,
        Dag dag,
        Map<String, String> uris,
        DatasetRecords records,
        boolean complete,
        boolean again,
        Schemes schemes) {

    /** The remedy that needs no change of the stored rows. */
    private static final String MASK_AGAIN =
            "read the dataset with its URI and a contract without 'stored-masks',"
                    + " and mask the column";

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
        List<ClaimedMask> claims = ClaimedMask.of(dag, source, uri, records, schemes);
        boolean referenced = dag.contract(source.contract()).referenced();
        ColumnLabels labels = ColumnLabels.of(dag);
        return claims.stream()
                .filter(it ->
                        it.contradictions().stream().anyMatch(this::read) && reliedOn(labels, it))
                .findFirst()
                .map(this::weaker)
                .or(() ->
                        claims.stream()
                                .filter(it -> referenced && !(complete && it.written()))
                                .filter(it -> reachesSink(labels, it))
                                .findFirst()
                                .map(it -> unconfirmed(it, uri)));
    }

    private boolean read(Contradiction it) {
        return !again || it.rows() != ClaimedMask.Rows.UNREAD_CHANGES;
    }

    /**
     * Rejected rows and messages hide only the columns that are marked as personal, and a subject
     * key relates the rows of a person.
     */
    private boolean reliedOn(ColumnLabels labels, ClaimedMask claim) {
        Contract contract = dag.contract(claim.source().contract());
        return reachesSink(labels, claim)
                || SubjectScope.declared(contract).stream()
                        .anyMatch(it -> it.name().equals(claim.column()))
                || labels.flow().nodes().stream()
                        .filter(it -> !(it instanceof Node.Dlq))
                        .flatMap(it -> copies(labels, it, claim))
                        .anyMatch(it -> ColumnMarks.inRejectedRows(it, dag.contracts()).isEmpty());
    }

    private boolean reachesSink(ColumnLabels labels, ClaimedMask claim) {
        return dag.nodes(Node.Sink.class)
                .anyMatch(it -> copies(labels, it, claim).findAny().isPresent());
    }

    /** Returns the columns of a node that may have the values of a claim. */
    private static Stream<Field> copies(ColumnLabels labels, Node node, ClaimedMask claim) {
        return labels.marked(node.name(), labels.flow().output(node)).fields().stream()
                .filter(column ->
                        labels.origins(node, column.name()).stream()
                                .anyMatch(it ->
                                        it.node().equals(claim.source().name())
                                                && it.field().name().equals(claim.column())));
    }

    private static String assumption(ClaimedMask claim) {
        return "source '%s' assumes that '%s' has the mask '%s'"
                .formatted(claim.source().name(), claim.column(), claim.mask().mask().text());
    }

    private Problem weaker(ClaimedMask claim) {
        Contradiction found =
                Collections.max(claim.contradictions(), Comparator.comparing(Contradiction::rows));
        String form = found.form().map(StoredMaskCheck::describe).orElse("in an unknown form");
        return ControlError.MASK_MISSING.problem(
                "%s, but '%s' may still have rows in which it is %s"
                        .formatted(assumption(claim), found.dataset().template(), form),
                remedy(found) + "; or " + MASK_AGAIN);
    }

    private static String describe(Form form) {
        return form.masks().isEmpty() ? "unmasked" : "only masked with '" + form.text() + "'";
    }

    private String remedy(Contradiction found) {
        String pipeline = found.writer();
        boolean own = found.dataset().id().herd().equals(herd);
        String writer = own ? "scenario '" + pipeline + "'" : "the writer in another herd";
        String refresh = "runi refresh '" + found.dataset().template() + "'";
        return switch (found.rows()) {
            case UNREAD_CHANGES -> "skip its unread changes with 'runi run --again'";
            case CURRENT ->
                    "deploy or run %s with this mask, and run \"%s\";".formatted(writer, refresh)
                            + " if it appends, let it write to a new dataset";
            case ASSUMED ->
                    ("the task of %s may have copied the column from any of its inputs, so give it"
                                    + " this mask in each of them, and run \"%s\"")
                            .formatted(writer, refresh);
            case LEFT_OVER ->
                    "delete or mask the earlier versions and deleted keys that a refresh has left,"
                            + (own
                                    ? " and run \"%s --accept '%s'\"".formatted(refresh, pipeline)
                                    : " and let the writer's herd accept that in a refresh");
            case UNTRACKED ->
                    "run "
                            + writer
                            + " again if it overwrites these rows,"
                            + " and otherwise let it write to a new dataset";
            case EARLIER_VERSION -> "read the current version of the table";
        };
    }

    private Problem unconfirmed(ClaimedMask claim, String uri) {
        if (!complete) {
            return ControlError.MASK_UNCONFIRMED.problem(
                    assumption(claim) + ", but the records of the datasets are not complete yet",
                    "upgrade all nodes, and repeat the run when their history has been imported");
        }
        return ControlError.MASK_UNCONFIRMED.problem(
                assumption(claim) + ", but no run is known to have written it to '" + uri + "'",
                "run the scenario that writes it first, or read it with its URI and a contract");
    }
}
