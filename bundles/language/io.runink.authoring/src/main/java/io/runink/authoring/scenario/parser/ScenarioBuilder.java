package io.runink.authoring.scenario.parser;

import io.runink.api.error.Location;
import io.runink.api.error.Problem;
import io.runink.api.scenario.Scenario;
import io.runink.api.scenario.Sentence;
import io.runink.api.scenario.Tag;
import io.runink.authoring.text.Excerpt;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the scenarios of a file and assigns each tag to its scenario. */
final class ScenarioBuilder {

    private static final Set<String> FLOW = Set.of("source", "task", "step", "sink", "dlq");

    private final ScenarioDiagnostics diagnostics;
    private final List<Scenario> scenarios = new ArrayList<>();

    /** Tags above {@code Feature:}, which apply to every scenario in the file. */
    private final List<Tag> shared = new ArrayList<>();

    /**
     * The latest run of tags not interrupted by a blank line or sentence. If a further {@code
     * Scenario:} follows, they belong to it, provided that they are separated from the preceding
     * content and include no data flow tag.
     */
    private final List<Tag> pending = new ArrayList<>();

    private final List<Tag> tags = new ArrayList<>();
    private final List<Sentence> sentences = new ArrayList<>();
    private final Map<String, Location> names = new HashMap<>();
    private final List<Problem> warnings = new ArrayList<>();
    private @Nullable Location featurePlace;
    private @Nullable Location scenarioPlace;
    private String feature = "";
    private String scenario = "";

    /** Whether a blank line or sentence separates the next tag from the preceding ones. */
    private boolean separated;

    /** Whether a blank line or sentence separates {@link #pending} from the preceding content. */
    private boolean pendingSeparated;

    ScenarioBuilder(ScenarioDiagnostics diagnostics) {
        this.diagnostics = diagnostics;
    }

    List<Scenario> scenarios() {
        return List.copyOf(scenarios);
    }

    /** Returns whether a scenario has started. */
    boolean inScenario() {
        return scenarioPlace != null;
    }

    void blank() {
        separated = true;
    }

    /** Starts a tag and returns whether it is separated from the preceding ones. */
    boolean beginTag() {
        boolean wasSeparated = separated;
        if (separated) {
            tags.addAll(pending);
            pending.clear();
            pendingSeparated = true;
            separated = false;
        }
        return wasSeparated;
    }

    void tag(Tag tag) {
        pending.add(tag);
    }

    /** Adds a tag that belongs to the current scenario regardless of its position. */
    void bound(Tag tag) {
        tags.addAll(pending);
        pending.clear();
        pendingSeparated = false;
        separated = false;
        tags.add(tag);
    }

    void sentence(Sentence sentence) {
        separated = true;
        sentences.add(sentence);
    }

    void feature(String text, Location place) {
        Location first = featurePlace;
        if (first != null) {
            diagnostics.error(
                    ScenarioError.DUPLICATE_NAME,
                    place,
                    "duplicate 'Feature:', first at " + first,
                    "use one feature per file");
            return;
        }
        if (scenarioPlace != null) {
            diagnostics.error(
                    ScenarioError.UNEXPECTED_LINE,
                    place,
                    "'Feature:' must precede the first 'Scenario:'",
                    "move it to the top of the file");
            return;
        }
        featurePlace = place;
        feature = text;
        shared.addAll(tags);
        shared.addAll(pending);
        tags.clear();
        pending.clear();
        separated = false;
    }

    /** Starts a scenario and returns whether the pending tags moved to it from the previous one. */
    boolean scenario(String name, Location place) {
        List<Tag> next = new ArrayList<>(shared);
        boolean moved = false;
        if (scenarioPlace == null) {
            next.addAll(tags);
            next.addAll(pending);
        } else {
            moved =
                    pendingSeparated
                            && pending.stream().noneMatch(tag -> FLOW.contains(tag.name()));
            if (moved) {
                next.addAll(pending);
                pending.clear();
            } else if (!separated && !pending.isEmpty()) {
                checkAdjacent(place);
            }
            end();
        }
        tags.clear();
        pending.clear();
        pendingSeparated = false;
        separated = false;
        tags.addAll(next);
        scenarioPlace = place;
        scenario = name;
        if (name.isEmpty()) {
            diagnostics.error(
                    ScenarioError.NAME_MISSING,
                    place,
                    "'Scenario:' has no name",
                    "add a name after it");
        }
        Location first = names.putIfAbsent(name, place);
        if (first != null && !name.isEmpty()) {
            diagnostics.error(
                    ScenarioError.DUPLICATE_NAME,
                    place,
                    "duplicate scenario '" + Excerpt.of(name) + "', first at " + first,
                    "give each scenario a unique name");
        }
        return moved;
    }

    /**
     * Reports a tag that stays in its scenario although it is directly above the next one, to which
     * Gherkin would assign it. This is an error only for a dependency whose indentation shows that
     * intent, because the wrong scenarios would run.
     */
    private void checkAdjacent(Location next) {
        int line = pending.getLast().place().line();
        Tag tag =
                pending.stream().filter(it -> it.place().line() == line).findFirst().orElseThrow();
        if (tag.place().column() > next.column()) {
            return;
        }
        boolean flow = FLOW.contains(tag.name());
        String problem =
                "'@"
                        + tag.name()
                        + "' is directly above 'Scenario:', but belongs to the previous scenario '"
                        + Excerpt.of(scenario)
                        + "'";
        String remedy = "move it below 'Scenario:', or indent it to keep it where it is";
        boolean dependency =
                pending.stream()
                        .anyMatch(it ->
                                it.name().equals("requires")
                                        && it.text().isPresent()
                                        && it.place().column() <= next.column());
        if (dependency && indented(next)) {
            diagnostics.error(ScenarioError.AMBIGUOUS_TAG, tag.place(), problem, remedy);
        } else if (!flow || pendingSeparated || indented(next)) {
            warnings.add(ScenarioError.AMBIGUOUS_TAG.at(tag.place(), problem, remedy));
        }
    }

    /** Returns whether the first tag in the current scenario's body is indented. */
    private boolean indented(Location header) {
        int start = Objects.requireNonNull(scenarioPlace).line();
        return Stream.concat(tags.stream(), pending.stream())
                .map(Tag::place)
                .filter(it -> it.line() > start)
                .limit(1)
                .anyMatch(it -> it.column() > header.column());
    }

    List<Problem> warnings() {
        return List.copyOf(warnings);
    }

    /** Finishes the current scenario. */
    void end() {
        tags.addAll(pending);
        Location place = scenarioPlace;
        if (place != null) {
            scenarios.add(new Scenario(feature, scenario, tags, sentences, place));
            sentences.clear();
        } else if (!tags.isEmpty()) {
            Tag first = tags.getFirst();
            diagnostics.error(
                    ScenarioError.NO_SCENARIO,
                    first.place(),
                    "'@" + first.name() + "' does not belong to a scenario",
                    "add 'Scenario:' and a name below it");
        }
    }
}
