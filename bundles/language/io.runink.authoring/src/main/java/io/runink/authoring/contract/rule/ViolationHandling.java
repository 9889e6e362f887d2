package io.runink.authoring.contract.rule;

import io.runink.api.OnViolation;
import io.runink.api.contract.Action;
import io.runink.api.contract.Budget;
import io.runink.api.contract.FieldPath;
import io.runink.api.contract.RuleClass;
import io.runink.authoring.contract.schema.SchemaNode;
import io.runink.authoring.contract.source.AnnotationMirrors;
import io.runink.authoring.contract.source.ContractDiagnostics;
import io.runink.authoring.contract.source.ContractError;
import io.runink.authoring.contract.source.SourceAnnotation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import org.jspecify.annotations.Nullable;

/**
 * Applies {@code @OnViolation} and {@code @Budget}, which specify how rows that violate a rule are
 * handled and how many such rows a run tolerates.
 */
public final class ViolationHandling {

    /**
     * An {@code @OnViolation} or {@code @Budget} annotation.
     *
     * @param path the path of the annotated component; null for the record
     * @param of the qualified names of the annotations whose rules it selects; empty for all
     * @param rule the name or ID of the selected rule; empty for all
     * @param action the action on violation, or null
     * @param budget the tolerated violations, or null
     */
    private record Setting(
            @Nullable FieldPath path,
            List<String> of,
            String rule,
            @Nullable Action action,
            @Nullable Budget budget,
            SourceAnnotation annotation) {

        /**
         * Returns the precedence. Column settings override record settings, and settings that
         * select rules override general ones.
         */
        int weight() {
            return (path == null ? 0 : 2) + (selective() ? 1 : 0);
        }

        boolean selective() {
            return !of.isEmpty() || !rule.isEmpty();
        }
    }

    private final AnnotationMirrors mirrors;
    private final InstalledChecks checks;
    private final ContractDiagnostics diagnostics;
    private final List<Setting> settings = new ArrayList<>();

    public ViolationHandling(
            AnnotationMirrors mirrors, InstalledChecks checks, ContractDiagnostics diagnostics) {
        this.mirrors = mirrors;
        this.checks = checks;
        this.diagnostics = diagnostics;
    }

    /** Reads the settings on a record, its columns and their nested fields. */
    public void read(List<SourceAnnotation> record, List<SchemaNode> columns) {
        record.forEach(annotation -> read(annotation, null));
        columns.forEach(this::read);
    }

    private void read(SchemaNode node) {
        node.annotations().forEach(annotation -> read(annotation, node.path()));
        node.members().forEach(this::read);
        for (SchemaNode at = node.element(); at != null; at = at.element()) {
            at.members().forEach(this::read);
        }
    }

    private void read(SourceAnnotation annotation, @Nullable FieldPath path) {
        if (annotation.name().equals(OnViolation.class.getName())) {
            Action action = Action.valueOf(mirrors.text(annotation.mirror(), "value"));
            add(annotation, path, action, null);
        } else if (annotation.name().equals(io.runink.api.Budget.class.getName())) {
            long maxRows = (Long) mirrors.value(annotation.mirror(), "maxRows");
            double maxPercent = (Double) mirrors.value(annotation.mirror(), "maxPercent");
            long minSample = (Long) mirrors.value(annotation.mirror(), "minSample");
            if (maxRows < 0 || !(maxPercent >= 0 && maxPercent <= 100) || minSample < 0) {
                diagnostics.error(
                        ContractError.PARAMETER,
                        annotation.place(),
                        "'@Budget' has maxRows "
                                + maxRows
                                + ", maxPercent "
                                + maxPercent
                                + " and minSample "
                                + minSample
                                + ", expected non-negative numbers and a percentage of at most 100",
                        "correct the values");
            } else if (maxRows == Long.MAX_VALUE && maxPercent == 100) {
                diagnostics.error(
                        ContractError.PARAMETER,
                        annotation.place(),
                        "'@Budget' specifies neither maxRows nor maxPercent",
                        "specify one, or remove the annotation");
            } else {
                add(annotation, path, null, new Budget(maxRows, maxPercent, minSample));
            }
        }
    }

    private void add(
            SourceAnnotation annotation,
            @Nullable FieldPath path,
            @Nullable Action action,
            @Nullable Budget budget) {
        List<String> of = new ArrayList<>();
        if (mirrors.value(annotation.mirror(), "of") instanceof List<?> list) {
            for (Object item : list) {
                if (((AnnotationValue) item).getValue() instanceof DeclaredType declared
                        && declared.asElement() instanceof TypeElement element) {
                    of.add(element.getQualifiedName().toString());
                }
            }
        }
        settings.add(
                new Setting(
                        path,
                        of,
                        mirrors.text(annotation.mirror(), "rule"),
                        action,
                        budget,
                        annotation));
    }

    /** Returns the rules with the configured actions and budgets applied. */
    public List<DeclaredRule> applied(List<DeclaredRule> rules) {
        for (Setting setting : settings) {
            if (rules.stream().noneMatch(declared -> selects(setting, declared))) {
                diagnostics.error(
                        ContractError.SETTING,
                        setting.annotation().place(),
                        setting.annotation().shown()
                                + (setting.selective()
                                        ? " refers to a rule that does not exist"
                                        : " does not apply to any rule here"),
                        "specify the annotation or name of a rule of "
                                + (setting.path() == null
                                        ? "the contract"
                                        : "'" + setting.path() + "'"));
            }
        }
        return rules.stream().map(this::applied).toList();
    }

    private DeclaredRule applied(DeclaredRule declared) {
        Optional<Setting> action = best(declared, it -> it.action() != null);
        Optional<Setting> budget = best(declared, it -> it.budget() != null);
        Action wanted = action.map(Setting::action).orElse(declared.rule().action());
        if (!declared.check().legal().contains(wanted)) {
            illegal(declared, wanted, action.orElseThrow());
            return declared;
        }
        if (wanted == Action.DROP) {
            diagnostics.warning(
                    ContractError.ROWS_DROPPED,
                    action.map(it -> it.annotation().place()).orElse(declared.place()),
                    "rows that violate rule '"
                            + declared.rule().id()
                            + "' are dropped, and only their count is retained",
                    "quarantine them if they might be needed later");
        }
        return declared.with(wanted, budget.map(Setting::budget));
    }

    private Optional<Setting> best(DeclaredRule declared, Predicate<Setting> wanted) {
        Setting best = null;
        for (Setting setting : settings) {
            if (wanted.test(setting)
                    && selects(setting, declared)
                    && (best == null || setting.weight() >= best.weight())) {
                best = setting;
            }
        }
        return Optional.ofNullable(best);
    }

    private boolean selects(Setting setting, DeclaredRule declared) {
        FieldPath path = setting.path();
        if (path != null && !appliesTo(path, declared.path())) {
            return false;
        }
        if (setting.budget() != null && declared.rule().category() == RuleClass.DATASET) {
            return false;
        }
        if (setting.selective()) {
            boolean byAnnotation =
                    setting.of().isEmpty()
                            || setting.of().stream().anyMatch(it -> madeBy(it, declared));
            boolean byName =
                    setting.rule().isEmpty()
                            || setting.rule().equals(declared.rule().name())
                            || setting.rule().equals(declared.rule().id());
            return byAnnotation && byName;
        }
        // A general setting skips the rules that do not support its action.
        boolean chosen = path != null && !declared.rule().kind().equals("type");
        return setting.action() == null
                || chosen
                || declared.check().legal().contains(setting.action());
    }

    /** Returns whether a rule is on the component or its elements, excluding struct members. */
    private static boolean appliesTo(FieldPath component, @Nullable FieldPath rule) {
        if (rule == null
                || !rule.column().equals(component.column())
                || rule.steps().size() < component.steps().size()) {
            return false;
        }
        int common = component.steps().size();
        return rule.steps().subList(0, common).equals(component.steps())
                && rule.steps().subList(common, rule.steps().size()).stream()
                        .allMatch(step -> step.into() != FieldPath.Into.MEMBER);
    }

    /** Returns whether a rule was declared by the annotation or is its implicit equivalent. */
    private boolean madeBy(String annotationType, DeclaredRule declared) {
        return declared.annotationType().equals(annotationType)
                || (declared.annotationType().isEmpty()
                        && checks.forAnnotation(annotationType)
                                .filter(it -> it.kind().equals(declared.rule().kind()))
                                .isPresent());
    }

    private void illegal(DeclaredRule declared, Action wanted, Setting setting) {
        diagnostics.error(
                ContractError.ACTION,
                setting.annotation().place(),
                "rule '"
                        + declared.rule().id()
                        + "' of kind '"
                        + declared.rule().kind()
                        + "' does not support the action "
                        + wanted.text()
                        + ", expected one of "
                        + declared.check().legal().stream()
                                .sorted()
                                .map(Action::text)
                                .collect(Collectors.joining(", ")),
                "choose one of those, or select other rules with 'of'");
    }
}
