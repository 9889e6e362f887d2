package io.runink.compile.parameter;

import io.runink.api.error.EditDistance;
import io.runink.api.error.Location;
import io.runink.api.parameter.Parameter;
import io.runink.api.parameter.ParameterError;
import io.runink.api.parameter.Parameters;
import io.runink.api.scenario.Scenario;
import io.runink.api.scenario.Tag;
import io.runink.compile.diagnostic.Problems;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the {@code @parameter} tags of a scenario and its feature. */
public final class ParameterTags {

    /** Each run stores all values in the Barn. */
    private static final int COUNT_MAX = 100;

    private static final List<String> TYPES =
            List.of("string", "integer", "decimal", "boolean", "date", "timestamp");

    private final Problems problems;

    private ParameterTags(Problems problems) {
        this.problems = problems;
    }

    /** Returns the declarations with a valid name, in source order, and reports all errors. */
    public static List<Parameter> of(Scenario scenario, Problems problems) {
        ParameterTags tags = new ParameterTags(problems);
        Map<String, Location> seen = new HashMap<>();
        List<Parameter> declared = new ArrayList<>();
        for (Tag tag : scenario.tags("parameter").toList()) {
            String name = tag.text().orElse("");
            Location first = seen.putIfAbsent(name, tag.place());
            if (!Parameter.validName(name)) {
                tags.wrong(
                        place(tag, ""),
                        Parameters.quoted(name) + " is not a valid parameter name",
                        "use at most 40 characters from a-z, 0-9 and '_', starting with a letter;"
                                + " hour, day and month are reserved for partitions");
            } else if (first != null) {
                tags.wrong(
                        tag.place(),
                        "duplicate parameter '" + name + "', first at " + first,
                        "remove one");
            } else if (declared.size() == COUNT_MAX) {
                tags.wrong(
                        tag.place(),
                        "the scenario has more than " + COUNT_MAX + " parameters",
                        "read the values from a source instead");
                break;
            } else {
                declared.add(tags.read(name, tag));
            }
        }
        return declared;
    }

    private Parameter read(String name, Tag tag) {
        String written = tag.text("type").orElse("string");
        Optional<String> known = Parameter.parseType(written);
        if (known.isEmpty()) {
            wrong(
                    place(tag, "type"),
                    Parameters.quoted(written) + " is not a parameter type",
                    EditDistance.nearest(written, TYPES)
                            .map(near -> "did you mean '" + near + "'?")
                            .orElse("use one of " + String.join(", ", TYPES) + ", decimal(p,s)"));
        }
        String type = known.orElse("string");
        String description = tag.text("description").orElse("");
        List<String> values =
                values(tag, "values", new Parameter(name, type, null, description, List.of()));
        List<String> fallback =
                values(tag, "default", new Parameter(name, type, null, description, values));
        return new Parameter(
                name, type, fallback.isEmpty() ? null : fallback.getFirst(), description, values);
    }

    private List<String> values(Tag tag, String key, Parameter parameter) {
        Tag.Value given = tag.argument(key).map(Tag.Argument::value).orElse(null);
        if (given == null) {
            return List.of();
        }
        List<Tag.Value> all =
                key.equals("values")
                                && given instanceof Tag.Value.Items items
                                && !items.values().isEmpty()
                        ? items.values()
                        : List.of(given);
        List<String> values = new ArrayList<>();
        for (Tag.Value value : all) {
            text(value)
                    .flatMap(parameter::parse)
                    .ifPresentOrElse(
                            values::add,
                            () ->
                                    wrong(
                                            place(tag, key),
                                            "'%s' of parameter '%s' is invalid, expected %s"
                                                    .formatted(
                                                            key,
                                                            parameter.name(),
                                                            parameter.expected()),
                                            "correct the value or the type"));
        }
        return values.stream().distinct().toList();
    }

    private static Optional<String> text(Tag.Value value) {
        return switch (value) {
            case Tag.Value.Text it -> Optional.of(it.text());
            case Tag.Value.Numeral it -> Optional.of(it.digits());
            case Tag.Value.Bool it -> Optional.of(Boolean.toString(it.value()));
            default -> Optional.empty();
        };
    }

    private static Location place(Tag tag, String key) {
        return tag.argument(key).map(Tag.Argument::place).orElse(tag.place());
    }

    private void wrong(Location place, String message, String remedy) {
        problems.add(ParameterError.DECLARATION, place, message, remedy);
    }
}
