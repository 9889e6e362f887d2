package io.runink.audit;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.error.Location;
import io.runink.api.error.Problem;
import io.runink.api.flow.ColumnLabels;
import io.runink.api.flow.ColumnOrigin;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds unmarked personal data, and traces marked columns through the DAG to the sinks (taint
 * analysis). It examines only column names, never values.
 */
final class PrivacyCheck {

    /** Words that suggest personal data if they are an underscore-separated part of a name. */
    private static final Set<String> WORDS =
            Set.of(
                    "ssn",
                    "email",
                    "mail",
                    "phone",
                    "mobile",
                    "iban",
                    "card",
                    "account",
                    "birth",
                    "birthday",
                    "birthdate",
                    "dob",
                    "passport",
                    "surname");

    private final Dag dag;
    private final Map<String, Location> places;

    private final ColumnLabels labels;

    private PrivacyCheck(Dag dag, Map<String, Location> places) {
        this.dag = dag;
        this.places = places;
        this.labels = ColumnLabels.of(dag);
    }

    static List<Problem> findings(Dag dag, Map<String, Location> places) {
        PrivacyCheck privacy = new PrivacyCheck(dag, places);
        List<Problem> problems = new ArrayList<>();
        privacy.unmarked(problems);
        privacy.atSinks(problems);
        return problems;
    }

    private static String contractOf(Node node) {
        return switch (node) {
            case Node.Source source -> source.contract();
            case Node.Step step -> step.output();
            case Node.Sink sink -> sink.contract();
            case Node.Dlq _ -> "";
        };
    }

    private void unmarked(List<Problem> problems) {
        for (Contract contract : dag.contracts()) {
            for (Field field : contract.fields()) {
                if (!field.sensitive()
                        && field.jsonOf() == null
                        && looksPersonal(field.name())
                        && inClear(contract, field)) {
                    problems.add(
                            AuditError.PERSONAL_UNMARKED.at(
                                    place(contract, field),
                                    "column '"
                                            + field.name()
                                            + "' of contract '"
                                            + contract.name()
                                            + "' looks like personal data but is not marked @Pii",
                                    "add @Pii, and @Mask to specify how it is masked; or rename"
                                            + " the column"));
                }
            }
        }
    }

    /** Whether any node emits the column before a step has masked it. */
    private boolean inClear(Contract contract, Field field) {
        return dag.nodes().stream()
                .filter(node -> contractOf(node).equals(contract.name()))
                .map(node -> labels.origins(node, field.name()))
                .anyMatch(it ->
                        it.stream().anyMatch(ColumnOrigin::unmasked)
                                || it.stream().allMatch(origin -> origin.masks().isEmpty()));
    }

    private void atSinks(List<Problem> problems) {
        for (Node.Sink sink : dag.nodes(Node.Sink.class).toList()) {
            Contract contract = dag.contract(sink.contract());
            List<Field> marked = labels.marked(sink.name(), contract).fields();
            for (Field field : contract.fields()) {
                if (!marked.contains(field)) {
                    problems.add(
                            AuditError.PERSONAL_AT_SINK.at(
                                    place(contract, field),
                                    "column '"
                                            + field.name()
                                            + "' is marked personal upstream but reaches sink '"
                                            + sink.name()
                                            + "' unmasked and unmarked",
                                    "add a masking step before the sink, or mark the column"
                                            + " @Pii in contract '"
                                            + contract.name()
                                            + "' too"));
                }
            }
        }
    }

    private static boolean looksPersonal(String column) {
        for (String word : column.toLowerCase(Locale.ROOT).split("_", -1)) {
            if (WORDS.contains(word)) {
                return true;
            }
        }
        return false;
    }

    private @Nullable Location place(Contract contract, Field field) {
        return places.get(contract.name() + "." + field.name());
    }
}
