package io.runink.compile.sentence;

import io.runink.api.contract.Contract;
import io.runink.api.contract.ContractFile;
import io.runink.api.contract.Field;
import io.runink.api.contract.StepFunction;
import io.runink.api.error.EditDistance;
import io.runink.api.error.Location;
import io.runink.api.plugin.Plugin;
import io.runink.api.plugin.Plugins;
import io.runink.api.plugin.StepDescriptor;
import io.runink.api.scenario.Scenario;
import io.runink.api.scenario.Sentence;
import io.runink.api.scenario.Tag;
import io.runink.compile.binding.StepArguments;
import io.runink.compile.diagnostic.CompileError;
import io.runink.compile.diagnostic.Problems;
import io.runink.compile.diagnostic.SourcePositions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Binds sentences to steps in the way Cucumber matches step definitions. The steps are inserted in
 * sentence order after the last {@code @step} (or the last {@code @source} if there is none) and
 * before the sinks that follow it. A sentence whose step is already declared by a tag is only
 * documentation.
 */
public final class SentenceBinder {

    private static final Pattern PARAMETER = Pattern.compile("\\$([1-9])");

    /** A step definition that matches a sentence. */
    private record Match(StepDefinition definition, List<SentencePattern.Part> parts) {

        /** Returns the value of a one-based parameter. */
        Optional<SentencePattern.Part> part(String number) {
            int index = Integer.parseInt(number) - 1;
            return index < parts.size() ? Optional.of(parts.get(index)) : Optional.empty();
        }
    }

    /**
     * A scenario with the steps that its sentences are bound to.
     *
     * @param explanations one line per sentence that describes its binding
     */
    public record Bound(Scenario scenario, List<String> explanations) {}

    private final Scenario scenario;
    private final SourcePositions places;
    private final Problems problems;
    private final boolean strict;
    private final List<StepDefinition> definitions = new ArrayList<>();
    private final Set<String> columns = new HashSet<>();

    /** Columns that the scenario masks with a step declared by a contract. */
    private final Set<String> masked = new HashSet<>();

    private final List<Tag> made = new ArrayList<>();
    private final List<String> explanations = new ArrayList<>();

    public SentenceBinder(
            Scenario scenario, SourcePositions places, boolean strict, Problems problems) {
        this.scenario = scenario;
        this.places = places;
        this.strict = strict;
        this.problems = problems;
    }

    /** Binds the scenario's sentences to steps. */
    public Bound bind(ContractFile file, Plugins plugins) {
        for (StepFunction function : file.functions()) {
            if (!function.sentence().isEmpty()) {
                Location place = file.places().get("step:" + function.step());
                declare(function, place == null ? scenario.place() : place);
            }
        }
        file.contracts().forEach(this::known);
        for (Plugin plugin : plugins.installed()) {
            plugin.steps().forEach(step -> step.sentences().forEach(it -> declare(step, it)));
        }
        scenario.sentences().forEach(this::sentence);
        List<Tag> tags = new ArrayList<>(scenario.tags());
        tags.addAll(place(tags), made);
        return new Bound(
                new Scenario(
                        scenario.feature(),
                        scenario.name(),
                        tags,
                        scenario.sentences(),
                        scenario.place()),
                explanations);
    }

    private void known(Contract contract) {
        boolean masks =
                scenario.tags("step").anyMatch(it -> it.text().orElse("").equals(contract.masks()));
        for (Field field : contract.fields()) {
            columns.add(field.name());
            if (masks && field.masking() != null) {
                masked.add(field.name());
            }
        }
    }

    private static int place(List<Tag> tags) {
        int place = 0;
        boolean step = false;
        for (int i = 0; i < tags.size(); i++) {
            boolean isStep = tags.get(i).name().equals("step");
            if (isStep || (tags.get(i).name().equals("source") && !step)) {
                place = i + 1;
            }
            step |= isStep;
        }
        return place;
    }

    private void declare(StepFunction function, Location place) {
        try {
            definitions.add(StepDefinition.of(function));
        } catch (IllegalArgumentException e) {
            problems.add(
                    CompileError.SENTENCE_EXPRESSION,
                    place,
                    unusable(function.sentence(), function.step(), e),
                    "correct the sentence");
        }
    }

    private void declare(StepDescriptor step, String sentence) {
        try {
            definitions.add(StepDefinition.of(step, sentence));
        } catch (IllegalArgumentException e) {
            problems.warn(
                    CompileError.SENTENCE_EXPRESSION,
                    null,
                    unusable(StepDefinition.pattern(sentence), step.name(), e),
                    "update plugin " + step.plugin() + ", or report this to its author");
        }
    }

    private static String unusable(String sentence, String step, IllegalArgumentException why) {
        return "sentence '" + sentence + "' of step '" + step + "' is invalid: " + why.getMessage();
    }

    private void sentence(Sentence sentence) {
        List<Match> matches = new ArrayList<>();
        for (StepDefinition definition : definitions) {
            definition
                    .pattern()
                    .match(sentence.text())
                    .ifPresent(it -> matches.add(new Match(definition, it)));
        }
        String said = "sentence '" + sentence.keyword() + " " + sentence.text() + "' is ";
        if (matches.isEmpty()) {
            explanations.add(said + "documentation");
            unbound(sentence);
            return;
        }
        if (matches.size() > 1) {
            ambiguous(sentence, matches);
            return;
        }
        Match match = matches.getFirst();
        Tag tag = tag(sentence, match);
        Optional<Tag> stated =
                scenario.tags("step")
                        .filter(it -> it.text().equals(tag.text()))
                        .filter(it -> TagArguments.of(it).holds(TagArguments.of(tag)))
                        .findFirst();
        if (stated.isPresent()) {
            String name = stated.get().text("name").orElse(match.definition().step());
            explanations.add(said + "the description of step '" + name + "'");
        } else {
            made.add(tag);
            explanations.add(
                    said
                            + "step '"
                            + tag.text("name").orElse(match.definition().step())
                            + "', "
                            + match.definition().provider());
        }
    }

    private void unbound(Sentence sentence) {
        String message = "no step matches '" + sentence.text() + "'";
        if (strict) {
            problems.add(
                    CompileError.SENTENCE_UNBOUND,
                    sentence.place(),
                    message,
                    EditDistance.nearest(
                                    sentence.text(),
                                    definitions.stream()
                                            .map(it -> it.pattern().toString())
                                            .toList())
                            .map(SentenceBinder::meant)
                            .orElse(
                                    "declare one with @Step(value=\"…\", sentence=\"…\"), comment"
                                            + " it out with '#', or omit --strict-text"));
            return;
        }
        // Suggest the longest candidate, which is the most specific.
        definitions.stream()
                .filter(it ->
                        NearMiss.of(
                                it.pattern().toString(),
                                sentence.text(),
                                columns::contains,
                                it::listed))
                .filter(it -> !stated(it, sentence.text()))
                .map(it -> it.pattern().toString())
                .max(Comparator.comparingInt(String::length))
                .ifPresent(near ->
                        problems.warn(
                                CompileError.SENTENCE_UNBOUND,
                                sentence.place(),
                                message + ", so the sentence has no effect",
                                meant(near)));
    }

    private static String meant(String pattern) {
        return "did you mean '" + pattern + "'?";
    }

    /** Returns whether a sentence merely paraphrases a step that the scenario already declares. */
    private boolean stated(StepDefinition definition, String sentence) {
        boolean byContract =
                definition.masks() && masked.stream().anyMatch(it -> names(sentence, it));
        return byContract
                || scenario.tags("step")
                        .filter(it -> it.text().orElse("").equals(definition.step()))
                        .anyMatch(tag ->
                                tag.arguments().stream()
                                        .skip(1)
                                        .filter(it -> !StepArguments.RESERVED.contains(it.key()))
                                        .flatMap(it -> SourcePositions.texts(it.value()).stream())
                                        .allMatch(it -> names(sentence, it)));
    }

    /** Returns whether the sentence contains the text as a whole word. */
    private static boolean names(String sentence, String text) {
        return Pattern.compile("(?<!\\w)" + Pattern.quote(text) + "(?!\\w)")
                .matcher(sentence)
                .find();
    }

    private void ambiguous(Sentence sentence, List<Match> matches) {
        problems.add(
                CompileError.SENTENCE_AMBIGUOUS,
                sentence.place(),
                "'"
                        + sentence.text()
                        + "' is ambiguous: it matches "
                        + matches.stream()
                                .map(it ->
                                        "'"
                                                + it.definition().pattern()
                                                + "' of "
                                                + it.definition().provider())
                                .collect(Collectors.joining(" and ")),
                "rephrase it, or specify the step with @step");
    }

    private Tag tag(Sentence sentence, Match match) {
        List<Tag.Argument> arguments = new ArrayList<>();
        String step = match.definition().step();
        arguments.add(new Tag.Argument("", new Tag.Value.Text(step), sentence.place()));
        String name = free(step);
        if (!name.equals(step)) {
            arguments.add(new Tag.Argument("name", new Tag.Value.Text(name), sentence.place()));
        }
        match.definition()
                .template()
                .forEach((key, template) -> {
                    String value =
                            PARAMETER
                                    .matcher(template)
                                    .replaceAll(it ->
                                            Matcher.quoteReplacement(
                                                    match.part(it.group(1))
                                                            .map(SentencePattern.Part::text)
                                                            .orElse("")));
                    Location place =
                            PARAMETER
                                    .matcher(template)
                                    .results()
                                    .findFirst()
                                    .flatMap(it -> match.part(it.group(1)))
                                    .map(it -> places.inSentence(sentence, it.start()))
                                    .orElse(sentence.place());
                    arguments.add(
                            new Tag.Argument(key, value(key, value, match.definition()), place));
                });
        return new Tag("step", arguments, sentence.place());
    }

    private static Tag.Value value(String key, String value, StepDefinition definition) {
        if (!definition.lists().contains(key)) {
            return new Tag.Value.Text(value);
        }
        return new Tag.Value.Items(
                Arrays.stream(value.split(","))
                        .map(it -> (Tag.Value) new Tag.Value.Text(it.strip()))
                        .toList());
    }

    /** Returns the step's name, with a numeric suffix if it is already in use. */
    private String free(String step) {
        List<String> taken = new ArrayList<>();
        for (Tag tag : scenario.tags("step").toList()) {
            taken.add(tag.text("name").orElse(tag.text().orElse("")));
        }
        made.forEach(tag -> taken.add(tag.text("name").orElse(tag.text().orElse(""))));
        String name = step;
        for (int number = 2; taken.contains(name); number++) {
            name = step + "-" + number;
        }
        return name;
    }
}
