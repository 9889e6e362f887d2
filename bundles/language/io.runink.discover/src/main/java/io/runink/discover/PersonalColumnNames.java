package io.runink.discover;

import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Recognizes the names of a dataset's columns that usually indicate personal data. Has no side
 * effects.
 *
 * @param people whether the dataset's name says that it describes people or their addresses
 * @param traits whether one of its columns is a trait of a person
 */
record PersonalColumnNames(boolean people, boolean traits) {

    /** The note on an {@link #uncertain} column, for a user who asked for masks. */
    static final String DOUBT = "is not masked: if it names people, add @Pii and a mask";

    private static final Pattern USUAL =
            Pattern.compile(
                    String.join(
                            "|",
                            "(.*[ _-])?(first|last|given|family|sur|full|middle|maiden)[ _-]?name",
                            "(contact|customer|patient|user|person|employee|student|subscriber"
                                    + "|passenger|guest|recipient|cardholder|billing"
                                    + "|shipping)[ _-]?name",
                            ".*e[ _-]?mail.*",
                            ".*phone.*",
                            ".*mobile.*",
                            "(.*[ _-])?(street|address)(?![ _-]id$)[0-9]?([ _-].*)?",
                            ".*password.*",
                            ".*birth.*",
                            "dob",
                            "ssn",
                            ".*passport.*",
                            "iban",
                            ".*ip[ _-]?address.*",
                            ".*salary.*",
                            ".*social[ _-]?security.*"));

    /** Names that are personal in a table of people or of their addresses. */
    private static final Pattern OF_A_PERSON =
            Pattern.compile("login|picture|photo|avatar|gender|ip|zip|(zip|post|postal)[ _-]?code");

    private static final Pattern NAME = Pattern.compile("(display|nick)?[ _-]?name");

    private static final Pattern TRAIT =
            Pattern.compile(
                    ".*(e[ _-]?mail|birth|passport|salary|(sur|last)[ _-]?name).*"
                            + "|dob|ssn|iban|gender|sex");

    /** A store has a telephone and a product has an age, but only people usually have both. */
    private static final List<Pattern> SHARED_TRAITS =
            List.of(Pattern.compile(".*(phone|mobile).*"), Pattern.compile("age"));

    private static final Pattern PEOPLE =
            Pattern.compile(
                    "(.*[ ._-])?(people|staff|address(es)?|(customer|client|user|person|employee"
                            + "|member|patient|contact|student|subscriber)s?)"
                            // The names of files often end in a date or in the word for a copy.
                            + "([ ._0-9-]|copy|data|dump|export|list|raw)*");

    static PersonalColumnNames of(String dataset, List<String> columns) {
        Predicate<Pattern> present = trait -> columns.stream().anyMatch(it -> matches(trait, it));
        return new PersonalColumnNames(
                matches(PEOPLE, dataset),
                present.test(TRAIT) || SHARED_TRAITS.stream().allMatch(present));
    }

    boolean contain(String column) {
        return usual(column)
                || (people && matches(OF_A_PERSON, column))
                || ((people || traits) && matches(NAME, column));
    }

    /** Returns whether a column is personal in any dataset. */
    static boolean usual(String column) {
        return matches(USUAL, column);
    }

    /** Returns whether a column may name people, even if nothing else suggests it. */
    static boolean uncertain(String column) {
        return column.toLowerCase(Locale.ROOT).endsWith("name");
    }

    private static boolean matches(Pattern pattern, String name) {
        return Stream.of(name, name.replaceAll("(?<=\\p{Ll})(?=\\p{Lu})", "_"))
                .anyMatch(it -> pattern.matcher(it.toLowerCase(Locale.ROOT)).matches());
    }
}
