package io.runink.cli.plan;

import io.runink.api.error.PlainText;
import io.runink.service.plan.DataDifference;
import io.runink.service.plan.DataDifference.SinkDifference;
import io.runink.service.plan.PlanChange;
import io.runink.service.plan.PlanChange.PlanSubject;
import io.runink.service.plan.PlanChange.PlanVerb;
import io.runink.service.plan.PlanFinding;
import io.runink.service.plan.ProjectPlan;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Renders a plan as lines of text or Markdown. */
public final class PlanScreen {

    /** GitHub rejects comments of more than 65,536 characters. */
    private static final int MARKDOWN_LENGTH_MAX = 60_000;

    private static final String INDENT = "    ";

    private PlanScreen() {}

    static List<String> text(ProjectPlan plan) {
        List<String> lines = new ArrayList<>(List.of(title(plan)));
        for (List<String> section : List.of(changes(plan), data(plan), findings(plan))) {
            if (!section.isEmpty()) {
                lines.add("");
                lines.addAll(section);
            }
        }
        lines.addAll(List.of("", summary(plan)));
        return lines;
    }

    /**
     * Returns the plan without example rows. User text appears only in code blocks, and never at
     * the start of a line, so it cannot end the block.
     */
    static List<String> markdown(ProjectPlan plan) {
        List<String> lines = new ArrayList<>(List.of("### " + title(plan), "", summary(plan)));
        Map<String, List<String>> sections = new LinkedHashMap<>();
        sections.put("Findings", findings(plan));
        sections.put("Data", data(plan.withoutRows()));
        sections.put("Changes", changes(plan));
        int length = 0;
        for (Map.Entry<String, List<String>> section : sections.entrySet()) {
            if (section.getValue().isEmpty()) {
                continue;
            }
            lines.addAll(List.of("", "#### " + section.getKey(), "", "```diff"));
            int omitted = 0;
            for (String line : section.getValue()) {
                length += PlainText.line(line).length() + 1;
                if (length <= MARKDOWN_LENGTH_MAX) {
                    lines.add(line);
                } else {
                    omitted++;
                }
            }
            lines.add("```");
            if (omitted > 0) {
                lines.addAll(List.of("", omitted + " more lines; run `runi plan` to see them."));
            }
        }
        return lines;
    }

    private static String title(ProjectPlan plan) {
        return "Plan for project '%s' in herd '%s'".formatted(plan.project(), plan.herd());
    }

    private static String summary(ProjectPlan plan) {
        Map<PlanVerb, Long> counts =
                plan.changes().stream()
                        .filter(it -> it.kind() == PlanSubject.DEPLOYMENT)
                        .collect(Collectors.groupingBy(PlanChange::action, Collectors.counting()));
        long errors = plan.findings().stream().filter(PlanFinding::blocks).count();
        return "Deployments: %d to create, %d to change, %d to remove, %d unchanged.%s"
                .formatted(
                        counts.getOrDefault(PlanVerb.CREATE, 0L),
                        counts.getOrDefault(PlanVerb.CHANGE, 0L)
                                + counts.getOrDefault(PlanVerb.RENAME, 0L),
                        counts.getOrDefault(PlanVerb.REMOVE, 0L),
                        plan.unchanged(),
                        errors == 0
                                ? ""
                                : " The plan cannot be applied: %d %s."
                                        .formatted(errors, errors == 1 ? "error" : "errors"));
    }

    private static List<String> changes(ProjectPlan plan) {
        List<String> lines = new ArrayList<>();
        for (PlanChange change : plan.changes()) {
            String sign =
                    switch (change.action()) {
                        case CREATE -> "+";
                        case CHANGE, RENAME -> "~";
                        case REMOVE -> "-";
                    };
            lines.add(sign + " " + change.kind().text() + " " + change.name());
            change.details().forEach(it -> lines.add(INDENT + it));
        }
        if (!plan.manual().isEmpty()) {
            lines.add(
                    "  no trigger, so not deployed: '" + String.join("', '", plan.manual()) + "'");
        }
        return lines;
    }

    private static List<String> data(ProjectPlan plan) {
        List<String> lines = new ArrayList<>();
        for (DataDifference data : plan.data()) {
            lines.add("Output of " + data.deployment() + ": " + data.verdict().text());
            if (!data.reason().isEmpty()) {
                lines.add(INDENT + data.reason());
            }
            for (SinkDifference sink : data.sinks()) {
                lines.add(INDENT + sink.sink() + ": " + rows(sink));
                sink.examples().forEach(it -> lines.add(INDENT + INDENT + it));
            }
        }
        return lines;
    }

    private static String rows(SinkDifference sink) {
        if (sink.same()) {
            return sink.after() + (sink.after() == 1 ? " row" : " rows") + ", no difference";
        }
        return "%d -> %d rows; %d added, %d removed, %d changed%s"
                .formatted(
                        sink.before(),
                        sink.after(),
                        sink.added(),
                        sink.removed(),
                        sink.changed(),
                        sink.columns().isEmpty() ? "" : " in " + String.join(", ", sink.columns()));
    }

    private static List<String> findings(ProjectPlan plan) {
        return plan.findings().stream()
                .map(it -> it.severity().text() + " " + it.problem().text())
                .toList();
    }
}
