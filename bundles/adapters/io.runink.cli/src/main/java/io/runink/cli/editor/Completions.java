package io.runink.cli.editor;

import io.runink.cli.command.Session;
import io.runink.service.workspace.LanguageService;
import io.runink.service.workspace.LanguageService.CompletionItem;
import io.runink.service.workspace.LanguageService.CompletionKind;
import io.runink.service.workspace.LanguageService.CursorPosition;
import io.runink.service.workspace.LanguageService.SourceDocument;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Renders completions and hover texts as protocol messages. */
record Completions(Session session) {

    List<Map<String, Object>> complete(String uri, String text, int line, int character) {
        var position = new CursorPosition(new SourceDocument(uri, text), line, character);
        return session
                .need(LanguageService.class)
                .complete(session.caller(), position)
                .items()
                .stream()
                .map(Completions::item)
                .toList();
    }

    /** Returns the hover text for the word at the cursor, or null if there is none. */
    @Nullable Map<String, Object> explain(String uri, String text, int line, int character) {
        var position = new CursorPosition(new SourceDocument(uri, text), line, character);
        List<CompletionItem> items =
                session.need(LanguageService.class).describe(session.caller(), position).items();
        return items.isEmpty() ? null : Map.of("contents", markdown(items.getFirst()));
    }

    private static Map<String, Object> item(CompletionItem item) {
        // The protocol's CompletionItemKind.
        int kind =
                switch (item.kind()) {
                    case PROPERTY -> 10;
                    case VALUE -> 12;
                    case KEYWORD -> 14;
                };
        String text = item.label() + (item.kind() == CompletionKind.PROPERTY ? ": " : "");
        return Map.of(
                "label",
                item.label(),
                "kind",
                kind,
                "insertText",
                text,
                "documentation",
                markdown(item));
    }

    private static Map<String, String> markdown(CompletionItem item) {
        return Map.of("kind", "markdown", "value", item.documentation());
    }
}
