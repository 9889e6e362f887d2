package io.runink.authoring.contract.rule;

import io.runink.api.contract.Action;
import io.runink.api.contract.Budget;
import io.runink.api.contract.FieldPath;
import io.runink.api.contract.Rule;
import io.runink.api.error.Location;
import io.runink.api.plugin.CheckDescriptor;
import io.runink.authoring.contract.schema.SchemaNode;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * A rule and its declaration.
 *
 * @param rule the rule, with its default action
 * @param check the check that executes it
 * @param annotationType the qualified name of the annotation; empty if the column type implies the
 *     rule
 * @param path the path of the annotated node; null for a record-level rule
 * @param place the location of the annotation
 */
public record DeclaredRule(
        Rule rule,
        CheckDescriptor check,
        String annotationType,
        @Nullable FieldPath path,
        Location place) {

    /** Creates a rule for a single node. */
    static DeclaredRule on(
            SchemaNode node,
            String name,
            CheckDescriptor check,
            SortedMap<String, List<String>> parameters,
            String annotationType,
            Location place) {
        String path = node.path().toString();
        Rule rule =
                new Rule(
                        path + "." + name,
                        name,
                        check.kind(),
                        check.category(),
                        List.of(path),
                        parameters,
                        standard(check),
                        null);
        return new DeclaredRule(rule, check, annotationType, node.path(), place);
    }

    /** Returns the default action on violation. */
    static Action standard(CheckDescriptor check) {
        Action usual = Action.standard(check.category());
        return check.legal().contains(usual)
                ? usual
                : check.legal().stream().sorted().findFirst().orElse(usual);
    }

    /** Returns a copy with the given action and budget. */
    DeclaredRule with(Action action, Optional<Budget> budget) {
        return new DeclaredRule(
                new Rule(
                        rule.id(),
                        rule.name(),
                        rule.kind(),
                        rule.category(),
                        rule.columns(),
                        rule.parameters(),
                        action,
                        budget.orElse(null)),
                check,
                annotationType,
                path,
                place);
    }
}
