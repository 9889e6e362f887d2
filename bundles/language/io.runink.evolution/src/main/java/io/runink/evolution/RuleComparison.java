package io.runink.evolution;

import io.runink.api.contract.Action;
import io.runink.api.contract.Budget;
import io.runink.api.contract.FieldPath;
import io.runink.api.contract.Rule;
import io.runink.api.contract.RuleClass;
import io.runink.api.evolution.Change;
import io.runink.api.evolution.Example;
import io.runink.api.evolution.VersionStep;
import io.runink.evolution.row.Implication;
import io.runink.evolution.value.ContractField;
import io.runink.evolution.value.Values;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Compares the rules of two versions, except for type rules. */
final class RuleComparison {

    private final Versions versions;

    RuleComparison(Versions versions) {
        this.versions = versions;
    }

    /**
     * Returns the rule changes.
     *
     * @param told the added and removed paths, which have already been reported with their nested
     *     fields
     */
    List<Change> changes(Set<String> told) {
        Map<String, Rule> before = byId(versions.before().rules());
        Map<String, Rule> after = byId(versions.after().rules());
        Set<String> ids = new LinkedHashSet<>(after.keySet());
        ids.addAll(before.keySet());
        List<Change> changes = new ArrayList<>();
        for (String id : ids) {
            Rule old = before.get(id);
            Rule now = after.get(id);
            if (old != null && now != null && typed(now)) {
                treated(old, now).ifPresent(changes::add);
            } else if (!typed(old)
                    && !typed(now)
                    && !alike(old, now)
                    && !within(told, old)
                    && !within(told, now)) {
                changes.add(
                        Versions.change(
                                Change.Kind.RULE,
                                id,
                                text(old),
                                text(now),
                                verdict(true, now, old),
                                verdict(false, old, now)));
            }
        }
        return changes;
    }

    private static Map<String, Rule> byId(List<Rule> rules) {
        Map<String, Rule> byId = new LinkedHashMap<>();
        rules.forEach(it -> byId.put(it.id(), it));
        return byId;
    }

    private static boolean typed(@Nullable Rule rule) {
        return rule != null && rule.kind().equals("type");
    }

    /**
     * Compares the violation handling of a type rule. This is always compatible, because the row is
     * rejected either way.
     */
    private static Optional<Change> treated(Rule old, Rule now) {
        return old.action() == now.action() && Objects.equals(old.budget(), now.budget())
                ? Optional.empty()
                : Optional.of(
                        Versions.harmless(
                                Change.Kind.RULE,
                                now.id(),
                                text(old),
                                text(now),
                                VersionStep.MINOR,
                                "",
                                ""));
    }

    private static boolean within(Set<String> told, @Nullable Rule rule) {
        return rule != null
                && !rule.columns().isEmpty()
                && rule.columns().stream()
                        .allMatch(it -> told.stream().anyMatch(path -> leadsTo(path, it)));
    }

    private static boolean leadsTo(String path, String inner) {
        return inner.startsWith(path)
                && (inner.length() == path.length()
                        || ".[{".indexOf(inner.charAt(path.length())) >= 0);
    }

    private static boolean alike(@Nullable Rule old, @Nullable Rule now) {
        return old != null && now != null && meaning(old).equals(meaning(now));
    }

    /** Returns a comparison key for a rule, ignoring the order of enum values. */
    private static Object meaning(Rule rule) {
        Map<String, Object> parameters = new HashMap<>(rule.parameters());
        if (rule.kind().equals("enum")) {
            parameters.replaceAll((_, values) -> new TreeSet<>((List<?>) values));
        }
        List<@Nullable Object> all = new ArrayList<>();
        all.add(rule.kind());
        all.add(rule.name());
        all.add(rule.columns());
        all.add(parameters);
        all.add(rule.action());
        all.add(rule.budget());
        return all;
    }

    /** Determines whether a rule of the new version rejects rows that the old version accepts. */
    Verdict broken(Rule rule) {
        return verdict(
                true,
                rule,
                versions.before().rules().stream()
                        .filter(it -> it.id().equals(rule.id()))
                        .findFirst()
                        .orElse(null));
    }

    /**
     * Determines whether a rule rejects rows that the other version accepts.
     *
     * @param rule the rule to validate the rows against; null if there is none
     * @param own the corresponding rule of the other version
     */
    private Verdict verdict(boolean backward, @Nullable Rule rule, @Nullable Rule own) {
        if (rule == null
                || rule.action() == Action.WARN
                || !(rule.action().rejects() || rule.category() == RuleClass.DATASET)) {
            return Verdict.YES;
        }
        return switch (rule.kind()) {
            case "cel" ->
                    Implication.holds(versions.from(backward), rule)
                            ? Verdict.YES
                            : Versions.shown(
                                    backward, rule, versions.rows(backward).refusedBy(rule));
            case "unique" -> repeated(backward, rule);
            case "references" -> dangling(backward, rule);
            default -> {
                if (rule.category() == RuleClass.DATASET) {
                    yield new DatasetRules(versions, backward).judge(rule, own);
                }
                yield rule.columns().size() == 1
                        ? versions.judge(backward, FieldPath.parse(rule.columns().getFirst()), rule)
                        : Verdict.undecided(
                                "cannot determine which values check '"
                                        + rule.kind()
                                        + "' accepts");
            }
        };
    }

    /** Looks for two rows with the same key that the other version accepts. */
    private Verdict repeated(boolean backward, Rule rule) {
        Map<String, Optional<String>> first = new LinkedHashMap<>();
        for (String column : rule.columns()) {
            Optional<String> value = value(backward, column, 0);
            if (value.isEmpty()) {
                // The other version lacks the column, so its rows have no such key.
                return Verdict.YES;
            }
            first.put(column, value);
        }
        Map<String, Optional<String>> second = new LinkedHashMap<>(first);
        for (Rule own : versions.from(backward).rules()) {
            if (!own.kind().equals("unique") || !own.action().rejects()) {
                continue;
            }
            if (rule.columns().containsAll(own.columns())) {
                return Verdict.YES;
            }
            String other =
                    own.columns().stream()
                            .filter(it -> !rule.columns().contains(it))
                            .findFirst()
                            .orElseThrow();
            first.put(other, value(backward, other, 0));
            second.put(other, value(backward, other, 1));
        }
        Optional<String> one = versions.rows(backward).with(first);
        Optional<String> two = versions.rows(backward).with(second);
        if (one.isEmpty() || two.isEmpty()) {
            return Verdict.undecided("no two rows with the same key were found");
        }
        return Verdict.no(new Example(backward, rule.id(), List.of(one.get(), two.get())));
    }

    /** Returns one of a column's valid values. */
    private Optional<String> value(boolean backward, String column, int index) {
        FieldPath path = FieldPath.parse(column);
        return ContractField.of(versions.from(backward), path)
                .map(it ->
                        Values.some(
                                it,
                                ContractField.of(versions.by(backward), path).stream().toList(),
                                index + 1))
                .filter(it -> it.size() > index)
                .map(it -> it.get(index));
    }

    private Verdict dangling(boolean backward, Rule rule) {
        Map<String, Optional<String>> key = new LinkedHashMap<>();
        rule.columns().forEach(it -> key.put(it, value(backward, it, 0)));
        return Versions.shown(backward, rule, versions.rows(backward).with(key))
                .saying("the valid keys depend on the rows of the other contract");
    }

    /** Returns a short description of a rule, or an empty string for null. */
    private static String text(@Nullable Rule rule) {
        if (rule == null) {
            return "";
        }
        StringBuilder text = new StringBuilder(rule.name());
        rule.parameters()
                .forEach((name, values) -> {
                    if (values.stream().anyMatch(it -> !it.isEmpty())) {
                        text.append(' ')
                                .append(name.equals("value") ? "" : name + " ")
                                .append(String.join(", ", values));
                    }
                });
        if (rule.action() != Action.standard(rule.category())) {
            text.append(", ").append(rule.action().text());
        }
        Budget budget = rule.budget();
        if (budget != null) {
            text.append(", budget");
            if (budget.maxRows() < Long.MAX_VALUE) {
                text.append(' ').append(budget.maxRows()).append(" rows");
            }
            if (budget.maxPercent() < 100) {
                text.append(' ').append(budget.maxPercent()).append(" %");
            }
        }
        return text.toString();
    }
}
