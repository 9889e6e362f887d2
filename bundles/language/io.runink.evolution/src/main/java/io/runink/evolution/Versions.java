package io.runink.evolution;

import io.runink.api.contract.Contract;
import io.runink.api.contract.FieldPath;
import io.runink.api.contract.Rule;
import io.runink.api.evolution.Change;
import io.runink.api.evolution.Example;
import io.runink.api.evolution.Kept;
import io.runink.api.evolution.VersionStep;
import io.runink.evolution.row.Rows;
import io.runink.evolution.value.ContractField;
import io.runink.evolution.value.Counterexamples;
import io.runink.evolution.value.SearchResult;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Two versions of a contract. For either direction, determines whether the validating version
 * rejects a row that the accepting version allows.
 */
record Versions(Contract before, Contract after) {

    /** Returns the accepting version, which produces the rows. */
    Contract from(boolean backward) {
        return backward ? before : after;
    }

    /** Returns the validating version, which the rows are checked against. */
    Contract by(boolean backward) {
        return backward ? after : before;
    }

    Rows rows(boolean backward) {
        return new Rows(from(backward), by(backward));
    }

    /**
     * Determines whether a rule on one path rejects a row.
     *
     * @param rule the rule of the validating version; null if it has none
     */
    Verdict judge(boolean backward, FieldPath path, @Nullable Rule rule) {
        if (rule == null || !rule.action().rejects()) {
            return Verdict.YES;
        }
        Optional<ContractField> from = ContractField.of(from(backward), path);
        Optional<ContractField> by = ContractField.of(by(backward), path);
        if (by.isEmpty()) {
            return Verdict.YES;
        }
        if (from.isEmpty()) {
            return rule.kind().equals("required") ? missing(backward, path, rule) : Verdict.YES;
        }
        return switch (Counterexamples.find(from.get(), by.get(), rule)) {
            case SearchResult.Never _ -> Verdict.YES;
            case SearchResult.Unknown unknown -> Verdict.undecided(unknown.reason());
            case SearchResult.Refused refused ->
                    shown(
                            backward,
                            rule,
                            rows(backward).with(Map.of(path.toString(), refused.text())));
        };
    }

    /** Evaluates a required path that the other version does not have. */
    private Verdict missing(boolean backward, FieldPath path, Rule rule) {
        String text = path.toString();
        if (!path.nested()) {
            return shown(backward, rule, rows(backward).with(Map.of()));
        }
        // The enclosing value must be present.
        String holder = text.substring(0, text.length() - lastStep(path));
        return shown(backward, rule, rows(backward).with(Map.of(holder, Optional.of("{}"))));
    }

    private static int lastStep(FieldPath path) {
        FieldPath.Step last = path.steps().getLast();
        return last.into() == FieldPath.Into.MEMBER ? last.member().length() + 1 : 2;
    }

    /**
     * Returns a verdict with the row as counterexample, or an undecided verdict if there is no row.
     */
    static Verdict shown(boolean backward, Rule rule, Optional<String> row) {
        return row.map(it -> Verdict.no(new Example(backward, rule.id(), List.of(it))))
                .orElseGet(
                        () -> Verdict.undecided("no row was found that violates only this rule"));
    }

    /** Creates a change whose version step follows from the verdicts. */
    static Change change(
            Change.Kind kind,
            String subject,
            String old,
            String now,
            Verdict backward,
            Verdict forward) {
        boolean taken = backward.kept() == Kept.YES && forward.kept() == Kept.YES;
        return new Change(
                kind,
                subject,
                old,
                now,
                backward.kept(),
                forward.kept(),
                taken ? VersionStep.MINOR : VersionStep.MAJOR,
                "",
                Verdict.remarks(backward, forward),
                Verdict.examples(backward, forward));
    }

    /** Creates a change that does not cause any row to be rejected. */
    static Change harmless(
            Change.Kind kind,
            String subject,
            String old,
            String now,
            VersionStep step,
            String exposes,
            String remark) {
        return new Change(
                kind, subject, old, now, Kept.YES, Kept.YES, step, exposes, remark, List.of());
    }
}
