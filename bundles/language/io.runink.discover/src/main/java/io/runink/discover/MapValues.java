package io.runink.discover;

import io.runink.api.discover.ColumnProfile;
import io.runink.api.discover.ColumnProfile.Form;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;

/** Recognizes JSON objects whose keys are data instead of names. Has no side effects. */
final class MapValues {

    /** Matches identifiers, except codes in capitals such as {@code EUR}. */
    private static final Pattern IDENTIFIER = Pattern.compile("(?=.*[a-z])[A-Za-z_]\\w*");

    /** Fewer keys that are often absent are more likely to be optional members. */
    private static final int VARYING_KEYS_MIN = 5;

    private MapValues() {}

    /** Returns the combined profile of an object's values, or empty if it is not a map. */
    static Optional<ColumnProfile> of(ColumnProfile object) {
        List<ColumnProfile> keys = object.members();
        long values = keys.stream().mapToLong(ColumnProfile::present).sum();
        long plain = keys.stream().filter(it -> IDENTIFIER.matcher(it.name()).matches()).count();
        boolean codes = keys.size() > 1 && plain * 2 < keys.size();
        boolean varying =
                keys.size() >= VARYING_KEYS_MIN && values * 2 < object.present() * keys.size();
        return values > 0 && (codes || varying)
                ? Optional.of(merged(object.name(), values, keys)).filter(MapValues::uniform)
                : Optional.empty();
    }

    /** Combines the counts that determine a type, and omits example values. */
    private static ColumnProfile merged(String name, long rows, List<ColumnProfile> parts) {
        long present = parts.stream().mapToLong(ColumnProfile::present).sum();
        SortedMap<String, Long> forms = new TreeMap<>();
        Map<String, List<ColumnProfile>> byName = new LinkedHashMap<>();
        for (ColumnProfile part : parts) {
            part.forms().forEach((form, count) -> forms.merge(form, count, Long::sum));
            for (ColumnProfile member : part.members()) {
                byName.computeIfAbsent(member.name(), _ -> new ArrayList<>()).add(member);
            }
        }
        List<ColumnProfile> members = new ArrayList<>();
        byName.forEach((key, same) -> members.add(merged(key, present, same)));
        if (members.size() > 1) {
            // An object that is always empty has this placeholder instead of members.
            members.removeIf(it -> it.name().equals(ColumnProfile.ELEMENT) && it.present() == 0);
        }
        return new ColumnProfile(
                name,
                rows,
                present,
                -1,
                "",
                "",
                max(parts, ColumnProfile::longest),
                max(parts, ColumnProfile::wholeDigits),
                max(parts, ColumnProfile::fractionDigits),
                forms,
                List.of(),
                members);
    }

    private static int max(List<ColumnProfile> parts, ToIntFunction<ColumnProfile> measure) {
        return parts.stream().mapToInt(measure).max().orElse(0);
    }

    /** Returns whether all values are known and have the same JSON type, at every depth. */
    private static boolean uniform(ColumnProfile values) {
        List<Long> counts =
                List.of(
                        values.of(Form.OBJECT),
                        values.of(Form.ARRAY),
                        values.of(Form.TRUTH),
                        values.of(SourceFormats.anyNumber()));
        return !values.name().equals(ColumnProfile.MORE)
                && counts.stream().allMatch(it -> it == 0 || it == values.present())
                && values.members().stream().allMatch(MapValues::uniform);
    }
}
