package io.runink.compile.sentence;

import io.runink.api.error.EditDistance;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Detects an unmatched sentence that nearly matches a step, differing only by a modal verb, missing
 * quotes, the singular or a typo. Its author probably expects it to be executed.
 */
final class NearMiss {

    /** Common substitutes for {@code should} in a phrase. */
    private static final Pattern MODAL =
            Pattern.compile(
                    "\\b(must|shall|will|ought to|(is|are|has|have|needs?) to)\\b",
                    Pattern.CASE_INSENSITIVE);

    /** Matches a quoted string or a whitespace-delimited word. */
    private static final Pattern WORD = Pattern.compile("\"[^\"]*+\"|\\S+");

    private static final Pattern LIST = Pattern.compile("\\s*(,|\\band\\b)\\s*");

    private static final Set<String> ARTICLES = Set.of("a", "an", "the");

    /** Real words that differ from a declared word by one letter and are not typos. */
    private static final Set<String> OTHERS = Set.of("marked", "reacted", "flattered");

    /** Maximum number of wrong letters per sentence. */
    private static final int SLIPS_MAX = 2;

    /**
     * Minimum word length for typo matching. Shorter words often differ by one letter, such as "by"
     * and "be".
     */
    private static final int LETTERS_MIN = 4;

    /** Limits backtracking, at far more attempts than a legitimate sentence requires. */
    private static final int TRIES_MAX = 20_000;

    private final List<String> phrase;
    private final List<String> said;
    private final Predicate<String> column;
    private final Predicate<Integer> listed;
    private int tries;

    private NearMiss(
            String phrase, String said, Predicate<String> column, Predicate<Integer> listed) {
        this.phrase = words(phrase);
        this.said = words(said);
        this.column = column;
        this.listed = listed;
    }

    /**
     * Returns whether a sentence nearly matches a phrase.
     *
     * @param phrase the Cucumber expression that the step declares
     * @param sentence the unmatched sentence
     * @param column a test for whether any contract has a column with a given name
     * @param listed a test for whether a one-based parameter is a list of names
     */
    static boolean of(
            String phrase, String sentence, Predicate<String> column, Predicate<Integer> listed) {
        return sentence.length() <= SentencePattern.LENGTH_MAX
                && new NearMiss(phrase, sentence, column, listed).says(0, 0, 0, SLIPS_MAX);
    }

    private static List<String> words(String text) {
        return WORD.matcher(MODAL.matcher(text).replaceAll("should"))
                .results()
                .map(it -> it.group().toLowerCase(Locale.ROOT))
                .toList();
    }

    /** Returns whether the remaining words match the remainder of the phrase. */
    private boolean says(int part, int word, int parameters, int slips) {
        if (++tries > TRIES_MAX) {
            return false;
        }
        if (part == phrase.size()) {
            return word == said.size();
        }
        String meant = phrase.get(part);
        if (meant.contains("{")) {
            return given(part, word, parameters + 1, slips);
        }
        if (ARTICLES.contains(meant) && says(part + 1, word, parameters, slips)) {
            return true;
        }
        if (word == said.size()) {
            return false;
        }
        if (ARTICLES.contains(said.get(word)) && says(part, word + 1, parameters, slips)) {
            return true;
        }
        int wrong = slips(said.get(word), meant);
        return wrong <= slips && says(part + 1, word + 1, parameters, slips - wrong);
    }

    /**
     * Matches the remainder when it starts with a parameter. An unquoted value can be any words. A
     * list of names, or several words in place of one, must name a column; otherwise ordinary prose
     * would match.
     */
    private boolean given(int part, int word, int parameter, int slips) {
        boolean quoted = phrase.get(part).contains("{string}");
        for (int end = word + 1; end <= said.size(); end++) {
            List<String> value = said.subList(word, end);
            boolean fits = quoted ? !listed.test(parameter) : value.size() == 1;
            if ((fits || names(value)) && says(part + 1, end, parameter, slips)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns whether the words name a column, possibly in a list such as {@code the card number
     * and email}.
     */
    private boolean names(List<String> words) {
        return LIST.splitAsStream(String.join(" ", words).replace("\"", ""))
                .map(item -> {
                    Stream<String> parts = Arrays.stream(item.split(" "));
                    return String.join("_", parts.filter(it -> !ARTICLES.contains(it)).toList());
                })
                .anyMatch(column);
    }

    /** Returns the number of wrong letters, or a number above the limit for an unrelated word. */
    private static int slips(String word, String meant) {
        String written = word.replaceAll("[.,;:!]+$", "");
        int least = SLIPS_MAX + 1;
        for (String one : meant.replaceAll("[()\\\\]", "").split("/", -1)) {
            if (written.equals(one)) {
                return 0;
            }
            boolean near =
                    one.length() >= LETTERS_MIN
                            && written.startsWith(one.substring(0, 1))
                            && !OTHERS.contains(written);
            if (near && EditDistance.of(written, one) <= one.length() / LETTERS_MIN) {
                least = Math.min(least, EditDistance.of(written, one));
            }
        }
        return least;
    }
}
