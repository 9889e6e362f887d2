package io.runink.relational.task;

import io.runink.api.error.Location;
import io.runink.api.parameter.BoundValue;
import java.util.List;

/**
 * One statement of a script.
 *
 * @param place the file, and the line of the first token
 * @param sql the text for the driver, with a {@code ?} for each value
 * @param words the keywords and unquoted names in uppercase, each followed by a space
 */
public record ScriptStatement(Location place, String sql, List<BoundValue> values, String words) {

    /** Returns the first keyword. */
    String command() {
        return words.substring(0, Math.max(0, words.indexOf(' ')));
    }

    boolean isQuery() {
        return List.of("SELECT", "WITH", "VALUES", "TABLE", "SHOW").contains(command());
    }
}
