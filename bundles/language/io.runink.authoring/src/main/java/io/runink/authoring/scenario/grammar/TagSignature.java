package io.runink.authoring.scenario.grammar;

import io.runink.api.scenario.Tag;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The signature of a tag: its positional and named arguments and the tags allowed inside it.
 *
 * @param name the name without the at sign
 * @param example a usage example
 * @param summary a one-sentence description
 * @param positional the types of the positional arguments, in order
 * @param requiredPositional the number of required positional arguments
 * @param keys the named arguments
 * @param takesOtherKeys whether additional named arguments are accepted
 * @param takesAnything whether any argument is accepted
 * @param nestedTags the tags allowed inside it
 */
public record TagSignature(
        String name,
        String example,
        String summary,
        List<Kind> positional,
        int requiredPositional,
        SortedMap<String, Key> keys,
        boolean takesOtherKeys,
        boolean takesAnything,
        SortedSet<String> nestedTags) {

    /** The type of an argument. */
    public enum Kind {
        TEXT("a string in double quotes"),
        NAME("a string in double quotes"),
        NAMES("a string in double quotes, or a list of strings"),
        TEXTS("a string in double quotes, or a list of strings"),
        NUMBER("a number"),
        SPAN("a duration such as 5m"),
        AMOUNT("a number, or a string in double quotes"),
        TIME("a time such as \"07:00\", or a duration such as 2h"),
        AGE("a duration such as 1h, or \"contract\""),
        UNIT("a unit such as day, or a duration such as 15m"),
        STRICT("the string \"strict\""),
        ANY("a string, a number, true, false, a duration or a list of these");

        private final String words;

        Kind(String words) {
            this.words = words;
        }

        public String words() {
            return words;
        }

        /** Returns whether the values are names, which are checked for lookalike characters. */
        public boolean names() {
            return this == NAME || this == NAMES;
        }

        public boolean accepts(Tag.Value value) {
            return switch (this) {
                case TEXT, NAME -> text(value);
                case TEXTS, NAMES -> text(value) || texts(value);
                case NUMBER -> value instanceof Tag.Value.Numeral;
                case SPAN -> value instanceof Tag.Value.Span;
                case AMOUNT -> text(value) || value instanceof Tag.Value.Numeral;
                case TIME, AGE -> text(value) || value instanceof Tag.Value.Span;
                case UNIT -> value instanceof Tag.Value.Flag || value instanceof Tag.Value.Span;
                case STRICT -> value.equals(new Tag.Value.Text("strict"));
                case ANY -> plain(value);
            };
        }

        private static boolean text(Tag.Value value) {
            return value instanceof Tag.Value.Text;
        }

        private static boolean texts(Tag.Value value) {
            return value instanceof Tag.Value.Items items
                    && !items.values().isEmpty()
                    && items.values().stream().allMatch(Kind::text);
        }

        private static boolean plain(Tag.Value value) {
            return value instanceof Tag.Value.Items items
                    ? items.values().stream().allMatch(Kind::plain)
                    : !(value instanceof Tag.Value.Nested);
        }
    }

    /**
     * A named argument.
     *
     * @param kind the argument type
     * @param summary the description
     */
    public record Key(Kind kind, String summary) {}

    public TagSignature {
        positional = List.copyOf(positional);
        keys = Collections.unmodifiableSortedMap(new TreeMap<>(keys));
        nestedTags = Collections.unmodifiableSortedSet(new TreeSet<>(nestedTags));
    }

    /** Creates a signature without arguments. */
    static TagSignature tag(String name, String example, String summary) {
        return new TagSignature(
                name,
                example,
                summary,
                List.of(),
                0,
                new TreeMap<>(),
                false,
                false,
                new TreeSet<>());
    }

    /** Returns a copy with an additional required positional argument. */
    TagSignature needs(Kind kind) {
        return new TagSignature(
                name,
                example,
                summary,
                and(kind),
                requiredPositional + 1,
                keys,
                takesOtherKeys,
                takesAnything,
                nestedTags);
    }

    /** Returns a copy with an additional optional positional argument. */
    TagSignature takes(Kind kind) {
        return new TagSignature(
                name,
                example,
                summary,
                and(kind),
                requiredPositional,
                keys,
                takesOtherKeys,
                takesAnything,
                nestedTags);
    }

    private List<Kind> and(Kind kind) {
        List<Kind> more = new ArrayList<>(positional);
        more.add(kind);
        return more;
    }

    TagSignature key(String key, Kind kind, String what) {
        SortedMap<String, Key> more = new TreeMap<>(keys);
        more.put(key, new Key(kind, what));
        return new TagSignature(
                name,
                example,
                summary,
                positional,
                requiredPositional,
                more,
                takesOtherKeys,
                takesAnything,
                nestedTags);
    }

    /**
     * Returns a copy that accepts additional named arguments, which a step or connector defines.
     */
    TagSignature otherKeys() {
        return new TagSignature(
                name,
                example,
                summary,
                positional,
                requiredPositional,
                keys,
                true,
                takesAnything,
                nestedTags);
    }

    TagSignature anything(Set<String> tags) {
        return new TagSignature(
                name,
                example,
                summary,
                positional,
                requiredPositional,
                keys,
                true,
                true,
                new TreeSet<>(tags));
    }

    TagSignature tagsInside(Set<String> tags) {
        return new TagSignature(
                name,
                example,
                summary,
                positional,
                requiredPositional,
                keys,
                takesOtherKeys,
                takesAnything,
                new TreeSet<>(tags));
    }
}
