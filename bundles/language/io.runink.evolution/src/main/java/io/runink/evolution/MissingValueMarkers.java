package io.runink.evolution;

import io.runink.api.contract.FieldPath;
import io.runink.api.contract.Rule;
import io.runink.evolution.value.ContractField;
import io.runink.evolution.value.Values;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Evaluates strings that mark a missing value in one version but are ordinary values in the other.
 */
final class MissingValueMarkers {

    private final Versions versions;
    private final FieldPath path;

    MissingValueMarkers(Versions versions, FieldPath path) {
        this.versions = versions;
        this.path = path;
    }

    Verdict judge(boolean backward) {
        ContractField from = ContractField.of(versions.from(backward), path).orElseThrow();
        ContractField by = ContractField.of(versions.by(backward), path).orElseThrow();
        // A value in the accepting version, but missing in the other, which requires one.
        for (String text : by.field().missing()) {
            Optional<Rule> required =
                    by.rules().stream().filter(it -> it.kind().equals("required")).findFirst();
            if (required.isPresent() && Values.takes(from, text)) {
                return shown(backward, required.get(), text);
            }
        }
        // Missing and optional in the accepting version, but an invalid value in the other.
        for (String text : from.field().missing()) {
            if (from.required() || by.field().missing().contains(text)) {
                continue;
            }
            for (Rule rule : versions.by(backward).rules()) {
                if (rule.columns().equals(List.of(path.toString()))
                        && rule.action().rejects()
                        && Values.refuses(by, rule, text)) {
                    return shown(backward, rule, text);
                }
            }
        }
        return Verdict.YES;
    }

    private Verdict shown(boolean backward, Rule rule, String text) {
        return Versions.shown(
                backward,
                rule,
                versions.rows(backward).with(Map.of(path.toString(), Optional.of(text))));
    }
}
