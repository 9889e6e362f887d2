package io.runink.evolution;

import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.evolution.Change;
import io.runink.api.evolution.Comparison;
import io.runink.api.evolution.VersionStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Compares two versions of a contract. */
final class ContractComparison {

    /** The label that declares that columns derived from personal data are not personal. */
    private static final String PERSONAL_DATA = "personal-data";

    private final Contract before;
    private final Contract after;
    private final Map<String, String> renamed;
    private final Versions versions;

    ContractComparison(Contract before, Contract after) {
        this.before = before;
        this.after = after;
        // A renamed column with the same source name still gets its values, so it is the same.
        this.renamed = Renaming.found(before, after);
        this.versions = new Versions(Renaming.apply(before, renamed), after);
    }

    Comparison compare() {
        List<Change> changes = new ArrayList<>();
        renamed.forEach((old, now) ->
                changes.add(
                        Versions.harmless(
                                Change.Kind.COLUMN,
                                now,
                                old,
                                now,
                                VersionStep.MAJOR,
                                "",
                                "the name in sources is unchanged, but steps and outputs use the"
                                        + " new name")));
        ColumnComparison columns = new ColumnComparison(versions);
        changes.addAll(columns.changes());
        changes.addAll(new RuleComparison(versions).changes(columns.told()));
        order().ifPresent(changes::add);
        step("decodes", before.decodes(), after.decodes(), changes);
        step("validates", before.validates(), after.validates(), changes);
        step("masks", before.masks(), after.masks(), changes);
        descriptions(changes);
        return new Comparison(changes);
    }

    private Optional<Change> order() {
        List<String> old = versions.before().fields().stream().map(Field::name).toList();
        List<String> now = after.fields().stream().map(Field::name).toList();
        List<String> common = old.stream().filter(now::contains).toList();
        List<String> later = now.stream().filter(old::contains).toList();
        return common.equals(later)
                ? Optional.empty()
                : Optional.of(
                        Versions.harmless(
                                Change.Kind.ORDER,
                                "",
                                String.join(", ", common),
                                String.join(", ", later),
                                VersionStep.MINOR,
                                "",
                                "files without a header are read by position"));
    }

    private static void step(
            String what, @Nullable String old, @Nullable String now, List<Change> changes) {
        String was = old == null ? "" : old;
        String is = now == null ? "" : now;
        if (!was.equals(is)) {
            changes.add(
                    Versions.harmless(
                            Change.Kind.STEP,
                            what,
                            was,
                            is,
                            was.isEmpty() ? VersionStep.MINOR : VersionStep.MAJOR,
                            "",
                            was.isEmpty() ? "" : "scenarios that use the step no longer compile"));
        }
    }

    private void descriptions(List<Change> changes) {
        describe("name", before.name(), after.name(), "", changes);
        describe("owner", before.owner(), after.owner(), "", changes);
        Map<String, String> labels = new TreeMap<>(before.labels());
        labels.putAll(after.labels());
        for (String label : labels.keySet()) {
            String old = before.labels().getOrDefault(label, "");
            String now = after.labels().getOrDefault(label, "");
            boolean exposes =
                    label.equals(PERSONAL_DATA) && now.equals("none") && !old.equals("none");
            describe(
                    "label " + label,
                    old,
                    now,
                    exposes
                            ? "columns derived from personal columns are treated as not personal"
                            : "",
                    changes);
        }
    }

    private static void describe(
            String what, String old, String now, String exposes, List<Change> changes) {
        if (!old.equals(now)) {
            changes.add(
                    Versions.harmless(
                            Change.Kind.DESCRIPTION,
                            what,
                            old,
                            now,
                            VersionStep.PATCH,
                            exposes,
                            ""));
        }
    }
}
