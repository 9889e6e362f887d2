package io.runink.authoring.odcs;

import io.runink.authoring.yaml.YamlNode;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The allowed structure of an ODCS value. */
sealed interface Shape {

    /** Scalar values. */
    enum Single implements Shape {
        ANY("anything"),
        TEXT("a string"),
        FLAG("true or false"),
        NUMBER("a number"),
        COUNT("a non-negative integer"),
        WHOLE("an integer"),
        /** A date, a number or, up to version 3.0, a boolean. */
        BOUND("a number, date or time"),
        SCALAR("a single value"),
        ID("letters, digits, _ and -"),
        DAY("a date such as 2026-01-31"),
        MOMENT("a timestamp such as 2026-01-31T09:30:00Z");

        private final String words;

        Single(String words) {
            this.words = words;
        }

        String words() {
            return words;
        }
    }

    /** One of a fixed set of strings. */
    record Choice(List<String> values) implements Shape {
        static Choice of(String... values) {
            return new Choice(List.of(values));
        }
    }

    /** A list whose items have the same shape. */
    record ListOf(Shape item) implements Shape {}

    /** Either a list or a value of another shape. */
    record Either(ListOf list, Shape other) implements Shape {}

    /** A mapping with known keys. */
    final class Keys implements Shape {

        private final String what;
        private final Map<String, Shape> members = new LinkedHashMap<>();
        private final Set<String> required = new LinkedHashSet<>();
        private Function<YamlNode.Mapping, @Nullable Keys> variant = _ -> null;
        private BiConsumer<YamlNode.Mapping, OdcsDiagnostics> check = (_, _) -> {};

        /** Creates a mapping shape with the name to use in messages. */
        Keys(String what) {
            this.what = what;
        }

        /** Adds keys of one shape. A name that ends with {@code !} is required. */
        Keys with(Shape shape, String... names) {
            Arrays.stream(names)
                    .forEach(name -> {
                        String key = name.replace("!", "");
                        members.put(key, shape);
                        if (!key.equals(name)) {
                            required.add(key);
                        }
                    });
            return this;
        }

        /** Adds keys that depend on the values of other keys. */
        Keys varying(Function<YamlNode.Mapping, @Nullable Keys> more) {
            variant = more;
            return this;
        }

        /** Adds a constraint that involves several keys. */
        Keys checked(BiConsumer<YamlNode.Mapping, OdcsDiagnostics> agreement) {
            check = agreement;
            return this;
        }

        String what() {
            return what;
        }

        Map<String, Shape> members(YamlNode.Mapping of) {
            Keys more = variant.apply(of);
            if (more == null) {
                return members;
            }
            Map<String, Shape> all = new LinkedHashMap<>(members);
            all.putAll(more.members);
            return all;
        }

        Set<String> required(YamlNode.Mapping of) {
            Keys more = variant.apply(of);
            if (more == null) {
                return required;
            }
            Set<String> all = new LinkedHashSet<>(required);
            all.addAll(more.required);
            return all;
        }

        void check(YamlNode.Mapping of, OdcsDiagnostics diagnostics) {
            check.accept(of, diagnostics);
        }
    }
}
