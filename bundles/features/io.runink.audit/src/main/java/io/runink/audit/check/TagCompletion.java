package io.runink.audit.check;

import io.runink.api.contract.ContractFormats;
import io.runink.api.plugin.CheckDescriptor;
import io.runink.api.plugin.Plugins;
import io.runink.api.scenario.ScenarioStyle;
import io.runink.service.workspace.LanguageService;
import io.runink.service.workspace.LanguageService.CompletionItem;
import io.runink.service.workspace.LanguageService.CompletionKind;
import io.runink.servicekit.Services;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Completes and explains words that start with {@code @}: scenario tags from the language
 * reference, and contract annotations from the installed checks. In Open Data Contract Standard
 * documents, it covers the standard's keys and values.
 */
public final class TagCompletion {

    private static final Pattern TAG =
            Pattern.compile("(?m)^### `@([a-z]+)[^\\n]*\\R((?:(?!#).*\\R?)*)");

    /** Matches a word that starts with an at sign. */
    private static final Pattern WORD = Pattern.compile("@[A-Za-z]*");

    private final Supplier<ScenarioStyle> style;
    private final Supplier<Plugins> plugins;
    private final Supplier<ContractFormats> formats;

    public TagCompletion(Services services) {
        this.style = services.lazy(ScenarioStyle.class);
        this.plugins = services.lazy(Plugins.class);
        this.formats = services.lazy(ContractFormats.class);
    }

    private SortedMap<String, String> words(String uri) {
        SortedMap<String, String> words = new TreeMap<>();
        if (LanguageService.isScenario(uri)) {
            String reference = style.get().reference();
            Matcher tags = TAG.matcher(reference);
            while (tags.find()) {
                words.putIfAbsent(tags.group(1), tags.group(2).strip());
            }
        } else if (uri.endsWith(".java")) {
            // These are not checks, so no plugin declares them.
            words.put("Pii", "Marks a column as personal data.");
            words.put("Mask", "Specifies how a column is masked before it reaches a sink.");
            plugins.get().installed().stream()
                    .flatMap(it -> it.checks().stream())
                    .forEach(it -> annotations(it, words));
        }
        return words;
    }

    private static void annotations(CheckDescriptor check, SortedMap<String, String> words) {
        for (String name : check.annotations()) {
            String summary =
                    check.summary().isEmpty()
                            ? "The check '" + check.kind() + "'."
                            : check.summary();
            words.putIfAbsent(name.substring(name.lastIndexOf('.') + 1), summary);
        }
    }

    /**
     * The word at the cursor.
     *
     * @param name the word without its at sign
     * @param before the part that precedes the cursor
     */
    private record Word(String name, String before) {}

    private static Optional<Word> word(String text, int line, int character) {
        String there = text.lines().skip(line).findFirst().orElse("");
        Matcher words = WORD.matcher(there);
        while (words.find()) {
            if (words.start() <= character && character <= words.end()) {
                String name = words.group().substring(1);
                int typed = Math.max(0, character - words.start() - 1);
                return Optional.of(new Word(name, name.substring(0, typed)));
            }
        }
        return Optional.empty();
    }

    private static boolean standard(String uri) {
        return uri.toLowerCase(Locale.ROOT).endsWith(".odcs.yaml");
    }

    /** Returns the completions for the word before the cursor. */
    public List<CompletionItem> complete(String uri, String text, int line, int character) {
        if (standard(uri)) {
            // The editor filters these by the typed prefix.
            return formats.get().words(text, line, character).stream()
                    .map(TagCompletion::item)
                    .toList();
        }
        return word(text, line, character).stream()
                .flatMap(word -> items(uri).filter(it -> it.label().startsWith(word.before())))
                .toList();
    }

    /** Returns the word at the cursor, if it is documented. */
    public List<CompletionItem> explain(String uri, String text, int line, int character) {
        if (standard(uri)) {
            return formats.get().meaning(text, line, character).stream()
                    .map(TagCompletion::item)
                    .toList();
        }
        return word(text, line, character).stream()
                .flatMap(word -> items(uri).filter(it -> it.label().equals(word.name())))
                .toList();
    }

    private Stream<CompletionItem> items(String uri) {
        return words(uri).entrySet().stream()
                .map(it -> new CompletionItem(it.getKey(), CompletionKind.KEYWORD, it.getValue()));
    }

    private static CompletionItem item(ContractFormats.Word word) {
        return new CompletionItem(
                word.name(),
                word.key() ? CompletionKind.PROPERTY : CompletionKind.VALUE,
                word.meaning());
    }
}
