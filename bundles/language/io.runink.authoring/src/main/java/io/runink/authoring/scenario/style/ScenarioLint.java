package io.runink.authoring.scenario.style;

import io.runink.api.error.Location;
import io.runink.api.error.Problem;
import io.runink.api.scenario.Scenario;
import io.runink.api.scenario.ScenarioStyle;
import io.runink.api.scenario.Sentence;
import io.runink.api.scenario.Tag;
import io.runink.authoring.scenario.parser.SyntaxElement;
import io.runink.authoring.text.Excerpt;
import io.runink.authoring.text.ProblemOrder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds constructs in a scenario file that are valid but probably mistakes. */
public final class ScenarioLint {

    /** Maximum number of findings per file. */
    static final int FINDINGS_MAX = 1_000;

    /** The arguments that refer to steps by name. */
    private static final List<String> NAMING = List.of("from", "references", "colocate_with");

    private final String file;
    private final ScenarioStyle.Surroundings around;
    private final List<Problem> findings = new ArrayList<>();

    private ScenarioLint(String file, ScenarioStyle.Surroundings around) {
        this.file = file;
        this.around = around;
    }

    /** Returns the findings for a valid file in source order. */
    public static List<Problem> of(
            String file,
            String text,
            List<Scenario> scenarios,
            List<SyntaxElement> elements,
            ScenarioStyle.Surroundings around) {
        ScenarioLint lint = new ScenarioLint(file, around);
        scenarios.forEach(lint::scenario);
        LineWhitespace.find(file, text, lint::blanks);
        elements.forEach(element -> lint.spelling(element, text));
        lint.findings.sort(ProblemOrder.BY_LOCATION);
        return lint.findings.stream().distinct().limit(FINDINGS_MAX).toList();
    }

    private void add(ScenarioLintFinding finding, Location place, String message, String remedy) {
        findings.add(finding.at(place, message, remedy));
    }

    private void scenario(Scenario scenario) {
        String name = Excerpt.of(scenario.name());
        // Nothing can reject the result of a task without a contract, steps or sinks.
        boolean onlyTask =
                scenario.tags("task").anyMatch(it -> it.argument("contract").isEmpty())
                        && scenario.tags("step").findAny().isEmpty()
                        && scenario.tags("sink").findAny().isEmpty();
        if (!onlyTask) {
            missing(
                    scenario,
                    "dlq",
                    ScenarioLintFinding.NO_DLQ,
                    "scenario '"
                            + name
                            + "' has no @dlq, so rejected rows are counted but not stored",
                    "add @dlq(\"json://…\")");
        }
        missing(
                scenario,
                "herd",
                ScenarioLintFinding.NO_HERD,
                "scenario '" + name + "' has no @herd to run it",
                "add @herd(\"…\"), or pass --herd to every command");
        scenario.tags("step").forEach(step -> unused(step, scenario));
        scenario.tags("golden").forEach(this::golden);
        scenario.tags("cron").forEach(this::zone);
        scenario.tags("every").filter(ScenarioLint::daily).forEach(this::zone);
        sentences(scenario);
    }

    private void missing(
            Scenario scenario,
            String tag,
            ScenarioLintFinding finding,
            String message,
            String remedy) {
        if (scenario.tags(tag).findAny().isEmpty()) {
            add(finding, scenario.place(), message, remedy);
        }
    }

    /**
     * Reports an unused step name. Source and sink names are exempt because the command line also
     * uses them.
     */
    private void unused(Tag step, Scenario scenario) {
        Optional<Tag.Argument> named = step.argument("name");
        String name = step.text("name").orElse("");
        if (named.isPresent() && !used(name, scenario)) {
            add(
                    ScenarioLintFinding.NAME_UNUSED,
                    named.get().place(),
                    "name '" + Excerpt.of(name) + "' is not used in the scenario",
                    "refer to it with from=\"…\", or remove it");
        }
    }

    private static boolean used(String name, Scenario scenario) {
        boolean taken =
                scenario.tags().stream()
                        .flatMap(tag -> NAMING.stream().flatMap(key -> tag.texts(key).stream()))
                        .anyMatch(it -> it.equals(name) || it.startsWith(name + "."));
        return taken
                || scenario.tags("assert")
                        .flatMap(tag -> tag.texts("").stream())
                        .anyMatch(it ->
                                it.contains("\"" + name + "\"") || it.contains("'" + name + "'"));
    }

    private void golden(Tag golden) {
        Optional<String> folder = golden.text();
        if (folder.isEmpty()) {
            add(
                    ScenarioLintFinding.GOLDEN_FOLDER,
                    golden.place(),
                    "'@golden' does not specify a directory, so it tests nothing",
                    "write @golden(\"golden/NAME\")");
        } else if (!around.folder().test(folder.get())) {
            add(
                    ScenarioLintFinding.GOLDEN_FOLDER,
                    golden.place(),
                    "golden directory '" + Excerpt.of(folder.get()) + "' does not exist",
                    "add input files to its 'in' directory and run 'runi test --update'");
        }
    }

    /**
     * Returns whether the schedule uses wall-clock time, as opposed to a zone-independent interval.
     */
    private static boolean daily(Tag every) {
        return every.arguments().stream()
                .anyMatch(it -> it.value() instanceof Tag.Value.Flag && !it.key().equals("hour"));
    }

    private void zone(Tag schedule) {
        if (schedule.argument("in").isEmpty()) {
            add(
                    ScenarioLintFinding.NO_ZONE,
                    schedule.place(),
                    "'@" + schedule.name() + "' does not specify a time zone, so it uses UTC",
                    "add in=\"Europe/Berlin\", or in=\"UTC\" if that is intended");
        }
    }

    private void sentences(Scenario scenario) {
        Map<String, Location> seen = new HashMap<>();
        for (Sentence sentence : scenario.sentences()) {
            String shown = "'" + sentence.keyword() + " " + Excerpt.of(sentence.text()) + "'";
            Location first = seen.putIfAbsent(sentence.text(), sentence.place());
            if (first != null) {
                add(
                        ScenarioLintFinding.SENTENCE_TWICE,
                        sentence.place(),
                        "duplicate sentence " + shown + ", first at " + first,
                        "remove the duplicate");
            }
            if (!around.bound().test(sentence)) {
                add(
                        ScenarioLintFinding.SENTENCE_UNBOUND,
                        sentence.place(),
                        "sentence "
                                + shown
                                + " does not match a step and is treated as documentation",
                        "no action is required");
            }
        }
    }

    private void blanks(ScenarioLintFinding finding, Location place) {
        if (findings.size() >= FINDINGS_MAX) {
            return;
        }
        if (finding == ScenarioLintFinding.TAB) {
            add(
                    finding,
                    place,
                    "the line is indented with a tab",
                    "indent with spaces, or run with --fix");
        } else {
            add(finding, place, "the line has trailing spaces", "remove them, or run with --fix");
        }
    }

    private void spelling(SyntaxElement element, String text) {
        DeprecatedSpelling.of(element, text)
                .ifPresent(it ->
                        add(
                                ScenarioLintFinding.OLD_SPELLING,
                                element.place(file, text),
                                "'" + it.old() + "' is a deprecated spelling",
                                "write '" + it.now() + "', or run with --fix"));
    }
}
