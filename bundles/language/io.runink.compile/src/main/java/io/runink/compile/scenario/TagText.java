package io.runink.compile.scenario;

import io.runink.api.scenario.Tag;
import java.time.Duration;

/** Converts tag values to the string form used by triggers and run settings. */
final class TagText {

    private TagText() {}

    /** Returns a string or a duration such as {@code 15m}, or an empty string for other values. */
    static String of(Tag.Value value) {
        return switch (value) {
            case Tag.Value.Text text -> text.text();
            case Tag.Value.Span span -> text(span.duration());
            default -> "";
        };
    }

    private static String text(Duration duration) {
        if (duration.toMillisPart() > 0) {
            return duration.toMillis() + "ms";
        }
        if (duration.toSecondsPart() > 0) {
            return duration.toSeconds() + "s";
        }
        return duration.toMinutesPart() > 0 ? duration.toMinutes() + "m" : duration.toHours() + "h";
    }
}
