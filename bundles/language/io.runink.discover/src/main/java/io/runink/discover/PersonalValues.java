package io.runink.discover;

import io.runink.api.discover.ColumnProfile;
import io.runink.api.discover.ColumnProfile.Form;
import io.runink.api.discover.ColumnProfile.Frequent;
import java.util.List;
import java.util.regex.Pattern;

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

    /** Returns whether most values are personal. Only the frequent ones are known in full. */
    static boolean in(ColumnProfile column) {
        List<String> known =
                column.frequent().stream().map(Frequent::text).filter(it -> !it.isBlank()).toList();
        return column.of(Form.EMAIL) * 2 > column.present() - column.of(Form.BLANK)
                || known.stream().filter(PersonalValues::personal).count() * 2 > known.size();
    }

    /** Returns whether the names of an object's members are personal, as in a map by address. */
    static boolean inKeys(ColumnProfile object) {
        long personal =
                object.members().stream()
                        .map(ColumnProfile::name)
                        .filter(it -> EMAIL.matcher(it).matches() || personal(it))
                        .count();
        return personal * 2 > object.members().size();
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
