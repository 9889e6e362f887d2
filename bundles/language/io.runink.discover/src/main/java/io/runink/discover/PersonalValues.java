package io.runink.discover;

import io.runink.api.discover.ColumnProfile;
import io.runink.api.discover.ColumnProfile.Form;
import io.runink.api.discover.ColumnProfile.Frequent;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognizes columns whose values look like personal data. Has no side effects. */
final class PersonalValues {

    /** Plain digits and IP addresses are omitted: they are as often order or version numbers. */
    private static final Pattern FORMS =
            Pattern.compile(
                    String.join(
                            "|",
                            // Telephone numbers with a country code or an area code.
                            "\\+[1-9][0-9 ()-]{8,18}[0-9]",
                            "\\([0-9]{2,4}\\) ?[0-9][0-9 .-]{4,10}[0-9]",
                            // Social Security numbers of the United States.
                            "[0-9]{3}-[0-9]{2}-[0-9]{4}",
                            // Payment cards in groups of four digits.
                            "[2-6][0-9]{3}([ -][0-9]{4}){3}"));

    private static final Pattern EMAIL = Pattern.compile("[^@\\s]+@[^@\\s]+\\.\\p{L}{2,}");

    private static final Pattern IBAN = Pattern.compile("[A-Z]{2}[0-9]{2}[A-Z0-9]{11,30}");

    private PersonalValues() {}

    /**
     * Returns whether most values are personal, or any value has personal data {@link #inside}.
     * Only the frequent ones are known in full.
     */
    static boolean in(ColumnProfile column) {
        List<String> known =
                column.frequent().stream().map(Frequent::text).filter(it -> !it.isBlank()).toList();
        return inside(column)
                || column.of(Form.EMAIL) * 2 > column.present() - column.of(Form.BLANK)
                || known.stream().filter(PersonalValues::personal).count() * 2 > known.size();
    }

    /**
     * Returns whether a column's documents or arrays have a personal member, key or element at any
     * depth. One value is enough, because a document or an array mixes values of different kinds.
     */
    private static boolean inside(ColumnProfile column) {
        return inside(column, column.name());
    }

    /** The owner is the nearest name above the members, because array elements have none. */
    private static boolean inside(ColumnProfile parent, String owner) {
        List<ColumnProfile> parts = parts(parent).filter(it -> !flag(it)).toList();
        PersonalColumnNames names =
                PersonalColumnNames.of(owner, parts.stream().map(ColumnProfile::name).toList());
        return parts(parent)
                        .map(ColumnProfile::name)
                        .anyMatch(it -> EMAIL.matcher(it).matches() || personal(it))
                || parts.stream()
                        .anyMatch(it ->
                                names.contain(it.name())
                                        || it.of(Form.EMAIL) > 0
                                        || it.frequent().stream()
                                                .map(Frequent::text)
                                                .anyMatch(PersonalValues::personal)
                                        || inside(
                                                it,
                                                it.name().equals(ColumnProfile.ELEMENT)
                                                        ? owner
                                                        : it.name()));
    }

    /** Returns what to tell a user who asked for masks about a column's members; else nothing. */
    static String doubt(ColumnProfile column, boolean masked) {
        if (masked) {
            return inside(column)
                    ? "has personal data inside, and is masked as a whole: its other"
                            + " members are lost, and no join can use them"
                    : "";
        }
        List<String> names = descendants(column).map(ColumnProfile::name).toList();
        if (names.contains(ColumnProfile.MORE)) {
            return "has too many members or levels to inspect, and is not masked:"
                    + " if they are personal, add @Pii and a mask";
        }
        return names.stream().anyMatch(PersonalColumnNames::uncertain)
                ? "has names among its members, and " + PersonalColumnNames.DOUBT
                : "";
    }

    /** A flag such as {@code email_verified} is not personal, and does not describe its object. */
    private static boolean flag(ColumnProfile member) {
        return member.present() > 0 && member.of(Form.TRUTH) == member.present();
    }

    private static Stream<ColumnProfile> parts(ColumnProfile column) {
        return Stream.concat(column.members().stream(), column.embedded().stream());
    }

    private static Stream<ColumnProfile> descendants(ColumnProfile column) {
        return parts(column).flatMap(it -> Stream.concat(Stream.of(it), descendants(it)));
    }

    private static boolean personal(String value) {
        return FORMS.matcher(value.strip()).matches() || iban(value.replace(" ", ""));
    }

    /** ISO 13616: with its first four characters moved to the end, an IBAN is 1 modulo 97. */
    private static boolean iban(String value) {
        if (!IBAN.matcher(value).matches()) {
            return false;
        }
        int rest = 0;
        for (char it : (value.substring(4) + value.substring(0, 4)).toCharArray()) {
            int digit = Character.digit(it, 36);
            rest = (rest * (digit < 10 ? 10 : 100) + digit) % 97;
        }
        return rest == 1;
    }
}
