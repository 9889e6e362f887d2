package io.runink.evolution.value;

import io.runink.evolution.language.Expression;
import io.runink.evolution.language.FiniteLanguage;
import io.runink.evolution.language.Language;
import io.runink.evolution.language.TrivialLanguages;
import java.util.List;

/**
 * Approximates standard formats with automata, which cannot express check digits or per-country
 * lengths. Such a format is described by known valid samples and a pattern that all valid strings
 * match.
 */
final class StandardFormats {

    private static final String DOMAIN = "[A-Za-z0-9-]{1,63}(\\.[A-Za-z0-9-]{1,63})+";

    private StandardFormats() {}

    static TextRule of(String format) {
        return switch (format) {
            case "UUID" -> {
                Language uuid = Expression.of("[0-9A-Fa-f]{8}(-[0-9A-Fa-f]{4}){3}-[0-9A-Fa-f]{12}");
                yield new TextRule(uuid, uuid, "");
            }
            case "BIC" -> {
                Language bic = Expression.of("[A-Z0-9]{4}[A-Z]{2}[A-Z0-9]{2}([A-Z0-9]{3})?");
                yield new TextRule(bic, bic, "");
            }
            case "EMAIL" ->
                    about(
                            format,
                            "[!-?A-~]{1,64}@" + DOMAIN,
                            "jo@example.org",
                            "ann.lee@mail.example.com");
            case "URI" ->
                    about(
                            format,
                            "[A-Za-z][A-Za-z0-9+.-]*:.*",
                            "https://example.org/a",
                            "urn:isbn:0451450523");
            case "DATE_TIME" ->
                    about(
                            format,
                            "[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\\.[0-9]+)?"
                                    + "(Z|[+-][0-9]{2}:[0-9]{2})",
                            "2026-01-31T09:30:00Z",
                            "2026-02-01T10:00:00+01:00");
            case "LEI" ->
                    about(
                            format,
                            "[A-Z0-9]{18}[0-9]{2}",
                            "5493001KJTIIGC8Y1R12",
                            "HWUPKR0MPOU8FGXBT394");
            case "ISIN" ->
                    about(format, "[A-Z]{2}[A-Z0-9]{9}[0-9]", "US0378331005", "DE0007164600");
            case "IBAN" ->
                    about(
                            format,
                            "[A-Z]{2}[0-9]{2}[A-Z0-9]{11,29}",
                            "DE89370400440532013000",
                            "GB82WEST12345698765432");
            default ->
                    new TextRule(
                            TrivialLanguages.NONE,
                            TrivialLanguages.ALL,
                            "format " + format + " is unknown");
        };
    }

    private static TextRule about(String format, String pattern, String... samples) {
        return new TextRule(
                new FiniteLanguage(List.of(samples)),
                Expression.of(pattern),
                "format " + format + " cannot be expressed as a pattern");
    }
}
