package io.runink.discover;

import java.util.Locale;
import java.util.regex.Pattern;

/** Recognizes column names that usually indicate personal data. Has no side effects. */
final class PersonalColumnNames {

    private static final Pattern USUAL =
            Pattern.compile(
                    String.join(
                            "|",
                            "(first|last|given|family|sur|full|middle|maiden)[ _-]?name",
                            "(contact|customer|patient|user)[ _-]?name",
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
            Pattern.compile(
                    "(display|nick)?[ _-]?name|login|picture|photo|avatar|gender|ip"
                            + "|zip|(zip|post|postal)[ _-]?code");

    private static final Pattern PEOPLE =
            Pattern.compile(
                    "(.*[ ._-])?(people|staff|address(es)?|(customer|client|user|person|employee"
                            + "|member|patient|contact|student|subscriber)s?)");

    private PersonalColumnNames() {}

    /** Returns whether a column of a table is likely to be personal. */
    static boolean contain(String table, String name) {
        return contain(name)
                || (PEOPLE.matcher(table.toLowerCase(Locale.ROOT)).matches()
                        && OF_A_PERSON.matcher(name.toLowerCase(Locale.ROOT)).matches());
    }

    static boolean contain(String name) {
        return USUAL.matcher(name.toLowerCase(Locale.ROOT)).matches();
    }
}
