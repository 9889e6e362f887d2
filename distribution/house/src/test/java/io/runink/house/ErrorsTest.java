package io.runink.house;

import static io.runink.house.ErrorCatalog.codes;
import static io.runink.house.ErrorCatalog.explanations;
import static org.assertj.core.api.Assertions.assertThat;

import io.runink.house.ErrorCatalog.Code;
import io.runink.house.ErrorCatalog.Explanation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks that user-visible error codes and their explanations match one to one. */
final class ErrorsTest {

    /** Matches the cause, followed by a final paragraph with the remedy. */
    private static final Pattern PARTS =
            Pattern.compile(
                    "(?!\\*\\*)(?:(?!\\*\\*Remedy).)+\\n\\n\\*\\*Remedy:\\*\\* (?:(?!\\n\\n).)+",
                    Pattern.DOTALL);

    private static final int CODES_MIN = 60;

    /**
     * Codes for external failures that no test can trigger without breaking its machine, with the
     * reason for each.
     */
    private static final Map<String, String> NOT_PROVOKED =
            new TreeMap<>(
                    Map.of(
                            "RNK-KERNEL-006",
                            "a framework that lacks a bundle, and 30 s of waiting for it",
                            "RNK-KERNEL-008",
                            "a server that ends while it starts: a damaged installation",
                            "RNK-KERNEL-009",
                            "a server that hangs, and 40 s of waiting for its end"));

    @Test
    void everyCodeIsExplainedAndEveryExplanationIsOfACode() throws Exception {
        Map<String, Code> codes = codes();
        Map<String, Explanation> explained = explanations();

        assertThat(codes.size()).isGreaterThanOrEqualTo(CODES_MIN);
        var unexplained = new TreeSet<>(codes.keySet());
        unexplained.removeAll(explained.keySet());
        var unknown = new TreeSet<>(explained.keySet());
        unknown.removeAll(codes.keySet());
        assertThat(unexplained).as("codes without a heading in docs/errors").isEmpty();
        assertThat(unknown).as("headings in docs/errors without a code").isEmpty();
    }

    @Test
    void everyExplanationHasTheSameParts() throws IOException {
        var wrong = new TreeSet<String>();
        explanations()
                .forEach((code, it) -> {
                    if (it.title().isEmpty() || !PARTS.matcher(it.body()).matches()) {
                        wrong.add(code);
                    }
                });
        assertThat(wrong)
                .as("need a title, a text, and a last paragraph '**Remedy:** …'")
                .isEmpty();
    }

    @Test
    void theIndexIsOfTheCodesAndTheirTitles() throws Exception {
        Path file = House.checkout().resolve("docs/errors.md");
        String index = index(codes(), explanations());
        if (Boolean.getBoolean("errors.update")) {
            Files.writeString(file, index);
        }
        assertThat(Files.readString(file))
                .as("outdated: write it with -Derrors.update=true")
                .isEqualTo(index);
    }

    @Test
    void everyCodeIsProvokedByATest() throws Exception {
        List<String> tests = tests();
        Set<String> named = fullCodes(tests);
        var silent = new TreeSet<String>();
        codes().forEach((code, it) -> {
            if (!named.contains(code)
                    && tests.stream().noneMatch(text -> names(text, code, it.constant()))) {
                silent.add(code);
            }
        });
        assertThat(silent)
                .as("codes that no test names")
                .containsExactlyElementsOf(NOT_PROVOKED.keySet());
    }

    /** Finds most codes in one pass, so that few need a separate search through all tests. */
    private static Set<String> fullCodes(List<String> tests) {
        Pattern code = Pattern.compile("RNK-[A-Z0-9]+-[0-9]{3}");
        Set<String> found = new HashSet<>();
        tests.forEach(text -> code.matcher(text).results().forEach(it -> found.add(it.group())));
        return found;
    }

    /** Whether a test names a code: without its prefix, in two parts, or as the constant. */
    private static boolean names(String text, String code, String constant) {
        int number = code.lastIndexOf('-') + 1;
        return text.contains(code.substring("RNK-".length()))
                || text.contains(constant)
                || (text.contains('"' + code.substring(0, number) + '"')
                        && text.contains('"' + code.substring(number) + '"'));
    }

    /** Returns the text of each test file. */
    private static List<String> tests() throws IOException {
        Path checkout = House.checkout();
        List<String> tests = new ArrayList<>();
        for (Path file : House.files()) {
            String name = checkout.relativize(file).toString();
            boolean test = name.contains("src/test/") && !name.contains("src/test/seeds/");
            if (test && !name.startsWith("distribution/house/")) {
                tests.add(Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
        return tests;
    }

    private static String index(Map<String, Code> codes, Map<String, Explanation> explained) {
        StringBuilder text =
                new StringBuilder(
                        """
                        # Error codes

                        Generated by `ErrorsTest` in `distribution/house`; do not edit. *Type*, also shown by `--json`, indicates
                        who must act: the author of the scenario, contract, command or setting (`user`), the operator (`resources`),
                        the external system's operator (`external`), or Runink's developers (`internal`; report these). *Exit* is the
                        failing command's [exit status](reference/cli.md#exit-status); warnings do not change it.

                        | code | problem | type | exit |
                        |---|---|---|---|
                        """);
        codes.forEach((code, it) -> {
            Explanation explanation = Objects.requireNonNull(explained.get(code), code);
            text.append("| [").append(code).append("](errors/").append(explanation.file());
            text.append('#')
                    .append(ErrorCatalog.anchor(code + " " + explanation.title()))
                    .append(") | ");
            text.append(explanation.title().replace("|", "\\|")).append(" | ");
            text.append(it.type()).append(" | ").append(it.exit()).append(" |\n");
        });
        return text.toString();
    }
}
