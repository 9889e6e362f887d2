package io.runink.compile.sentence;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class NearMissTest {

    /** The phrases of the distribution's steps; list parameters follow the bar. */
    private static final List<String> PHRASES =
            List.of(
                    "rows should be counted by {word} as {word}|1",
                    "{word} should be summed by {word} as {word}|2",
                    "duplicate rows should be removed|",
                    "duplicates by {word} should be removed|1",
                    "only the latest row of each {word} by {word} should be kept|1 2",
                    "rows should be sorted by {word}|1",
                    "rows should be sorted by {string}|1",
                    "rows should be joined on {word}|1",
                    "rows should be joined on {string}|1",
                    "rows without a match by {word} should be kept|1",
                    "{word} should be renamed to {word}|",
                    "{word} should be called {word}|",
                    "{word} should default to {string} if missing|",
                    "{word} should default to {string}|",
                    "a missing {word} should become {string}|",
                    "only {string} should be kept|1",
                    "only the columns {string} should be kept|1",
                    "{word} should be masked|1",
                    "{word} should be redacted|1",
                    "the rows of all sources should be brought together|",
                    "only rows where {string} should be kept|",
                    "only rows where {string} should go on|",
                    "{word} should be cast to {word}|",
                    "{word} should be read as {word}|",
                    "each element of {word} should become a row|1",
                    "{word} should be flattened|1",
                    "{word} should be computed as {string}|",
                    "compute {word} as {string}|",
                    "text(s) should be tidied/cleaned up|");

    private static final Set<String> COLUMNS = Set.of("id", "email", "card_number", "customer");

    private static Optional<String> near(String sentence) {
        return PHRASES.stream()
                .filter(it -> {
                    String[] parts = it.split("\\|", 2);
                    return NearMiss.of(
                            parts[0],
                            sentence,
                            COLUMNS::contains,
                            number -> parts[1].contains("" + number));
                })
                .map(it -> it.substring(0, it.indexOf('|')))
                .max((one, other) -> one.length() - other.length());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    only rows where price > 0 should be kept           | only rows where {string} should be kept
                    Only rows where the price is positive must go on   | only rows where {string} should go on
                    id must be masked                                  | {word} should be masked
                    id shall be masked                                 | {word} should be masked
                    id will be masked                                  | {word} should be masked
                    id is to be masked                                 | {word} should be masked
                    ids are to be masked                               | {word} should be masked
                    id needs to be masked                              | {word} should be masked
                    the email should be masked                         | {word} should be masked
                    the card number must be masked                     | {word} should be masked
                    id, email and customer should be masked            | {word} should be masked
                    id should be masked.                               | {word} should be masked
                    id should be maksed                                | {word} should be masked
                    id shuld be redactd                                | {word} should be redacted
                    row should be sorted by customer                   | rows should be sorted by {string}
                    rows should be sorted by customer and id           | rows should be sorted by {string}
                    duplicate row should be removed                    | duplicate rows should be removed
                    only id and email should be kept                   | only {string} should be kept
                    only the columns id, email should be kept          | only the columns {string} should be kept
                    currency should default to EUR if missing          | {word} should default to {string} if missing
                    compute total as price * quantity                  | compute {word} as {string}
                    text must be cleaned up                            | text(s) should be tidied/cleaned up
                    """)
    void isAsked(String sentence, String phrase) {
        assertThat(near(sentence)).contains(phrase);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "it should be decoded to a trade event",
                "lifecycle rules should hold",
                "personal data should be masked before anything is written",
                "personal data must be masked",
                "it should be archived in metric units",
                "readings of stations in service mode should be left out",
                "support sees whom to write to, and nobody else does",
                "only good readings should be kept",
                "only orders should be kept",
                "late orders should be marked",
                "it should be marked",
                "customers should be asked",
                "the office should be told",
                "rows should be stored by day",
                "orders and the customers who placed them",
                "a reading keeps its contract",
                "rows that break a rule should be kept for a year",
                "the report should be read by everybody",
                "duplicates should be rare",
                "it should be held to its contract",
                "",
                "\""
            })
    void ordinaryProseIsLeftAlone(String sentence) {
        assertThat(near(sentence)).isEmpty();
    }

    @Test
    void nothingTakesLong() {
        String phrase = "{string} a ".repeat(8) + "end";
        String sentence = "a ".repeat(SentencePattern.LENGTH_MAX / 2);
        org.junit.jupiter.api.Assertions.assertTimeout(
                Duration.ofSeconds(2),
                () -> assertThat(NearMiss.of(phrase, sentence, _ -> false, _ -> false)).isFalse());
    }
}
