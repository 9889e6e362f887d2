package io.runink.compile.masking;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The lineage by which unmasked personal data can reach a column.
 *
 * @param before the previous link; null for a source column
 * @param node the source or step that produces the column
 * @param guessed the contract whose columns are all assumed to be personal because it marks none;
 *     otherwise null
 */
record PersonalDataPath(
        @Nullable PersonalDataPath before, String node, String column, @Nullable String guessed) {

    /** Maximum number of columns in a message. Longer paths show only both ends. */
    private static final int SHOWN_MAX = 8;

    static PersonalDataPath from(String source, String column) {
        return new PersonalDataPath(null, source, column, null);
    }

    PersonalDataPath through(String step, String made) {
        return new PersonalDataPath(this, step, made, guessed);
    }

    PersonalDataPath guessed(String step, String made, String contract) {
        return new PersonalDataPath(this, step, made, contract);
    }

    /** Returns the source column. */
    PersonalDataPath first() {
        PersonalDataPath at = this;
        for (PersonalDataPath it = before; it != null; it = it.before()) {
            at = it;
        }
        return at;
    }

    /** Formats the path, as in {@code people.email → named.contact}. */
    String text() {
        Deque<String> steps = new ArrayDeque<>();
        for (PersonalDataPath at = this; at != null; at = at.before()) {
            steps.addFirst(at.node() + "." + at.column());
        }
        List<String> shown = new ArrayList<>(steps);
        int more = shown.size() - SHOWN_MAX;
        if (more > 0) {
            List<String> middle = shown.subList(SHOWN_MAX / 2, SHOWN_MAX / 2 + more);
            middle.clear();
            shown.add(SHOWN_MAX / 2, more + " more");
        }
        return String.join(" → ", shown);
    }
}
