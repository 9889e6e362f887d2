package io.runink.preview.dbt;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A value in one of dbt's YAML files. Of Jinja, only {@code env_var} is evaluated. */
final class DbtSetting {

    private static final Pattern ENV_VAR =
            Pattern.compile(
                    "\\{\\{-?\\s*env_var\\(\\s*['\"](\\w+)['\"]\\s*"
                            + "(?:,\\s*(['\"]?)([^'\"()]*)\\2\\s*)?\\)"
                            + "(?:\\s*\\|\\s*(?:int|as_number|as_text))*\\s*-?}}");
    private static final Pattern JINJA = Pattern.compile("\\{[{%#]");

    private final @Nullable Object value;
    private final Map<String, String> variables;

    DbtSetting(@Nullable Object value, Map<String, String> variables) {
        this.value = value;
        this.variables = variables;
    }

    /** Returns the member with the first of the keys that is present. */
    DbtSetting get(String... keys) {
        Map<?, ?> members = value instanceof Map<?, ?> it ? it : Map.of();
        return new DbtSetting(
                Stream.of(keys).map(members::get).filter(Objects::nonNull).findFirst().orElse(null),
                variables);
    }

    List<String> keys() {
        return value instanceof Map<?, ?> it
                ? it.keySet().stream().map(String::valueOf).toList()
                : List.of();
    }

    boolean present() {
        return value != null && !value.equals("") && !value.equals(List.of());
    }

    boolean flag() {
        return value instanceof Boolean;
    }

    /** Returns a scalar's text; empty if it is blank, or needs other Jinja or an unset variable. */
    Optional<String> text() {
        if (!(value instanceof String written)) {
            return value instanceof Number || flag()
                    ? Optional.of(String.valueOf(value))
                    : Optional.empty();
        }
        Matcher calls = ENV_VAR.matcher(written);
        if (calls.results()
                        .anyMatch(it -> it.group(3) == null && !variables.containsKey(it.group(1)))
                || JINJA.matcher(calls.replaceAll("")).find()) {
            return Optional.empty();
        }
        String text =
                calls.replaceAll(it ->
                        Matcher.quoteReplacement(variables.getOrDefault(it.group(1), it.group(3))));
        return Optional.of(text).filter(it -> !it.isEmpty());
    }
}
