package io.runink.authoring.scenario.style;

import io.runink.authoring.scenario.grammar.KnownTags;
import io.runink.authoring.scenario.grammar.ScenarioGrammar;
import io.runink.authoring.scenario.grammar.TagSignature;
import io.runink.authoring.scenario.parser.ScenarioParser;
import io.runink.authoring.scenario.parser.TagParser;
import io.runink.authoring.scenario.parser.ValueParser;
import io.runink.authoring.text.Confusables;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Generates the Markdown language reference from the tables that the parser uses. */
public final class LanguageReference {

    private LanguageReference() {}

    public static String text() {
        StringBuilder text = new StringBuilder();
        text.append("## Tags\n\n");
        for (TagSignature signature : KnownTags.all()) {
            tag(signature, text);
        }
        blocks(text);
        text.append("## Sentences\n\nA sentence starts with one of these keywords: ")
                .append(String.join(", ", ScenarioGrammar.KEYWORDS))
                .append(".\n\n## Limits\n\n| Item | Maximum |\n|---|---|\n");
        bound(text, "characters per file", ScenarioParser.SIZE_MAX);
        bound(text, "lines per file", ScenarioParser.LINES_MAX);
        bound(text, "tags per file", ScenarioParser.TAGS_MAX);
        bound(text, "arguments per tag, elements per list", TagParser.ARGUMENTS_MAX);
        bound(text, "nesting depth of tags and lists", TagParser.DEPTH_MAX);
        bound(text, "characters per string", ValueParser.TEXT_MAX);
        bound(text, "characters per name", Confusables.NAME_MAX);
        return text.toString();
    }

    private static void bound(StringBuilder text, String of, int most) {
        text.append("| ")
                .append(of)
                .append(" | ")
                .append(String.format(Locale.ROOT, "%,d", most))
                .append(" |\n");
    }

    private static void tag(TagSignature signature, StringBuilder text) {
        text.append("### `").append(signature.example()).append("`\n").append(signature.summary());
        if (signature.takesAnything()) {
            text.append(" Accepts any arguments.");
        }
        if (!signature.nestedTags().isEmpty()) {
            text.append(" Can contain ")
                    .append(tags(List.copyOf(signature.nestedTags())))
                    .append('.');
        }
        text.append("\n\n");
        if (signature.positional().isEmpty() && signature.keys().isEmpty()) {
            return;
        }
        text.append("| Argument | Type | Description |\n|---|---|---|\n");
        for (int at = 0; at < signature.positional().size(); at++) {
            String order = at == 0 ? "the first" : "the second";
            String needed = at < signature.requiredPositional() ? "" : " (optional)";
            row(text, order + " positional argument" + needed, signature.positional().get(at), "");
        }
        for (Map.Entry<String, TagSignature.Key> key : signature.keys().entrySet()) {
            row(text, "`" + key.getKey() + "`", key.getValue().kind(), key.getValue().summary());
        }
        if (signature.takesOtherKeys() && !signature.takesAnything()) {
            row(
                    text,
                    "any other key",
                    TagSignature.Kind.ANY,
                    signature.name().equals("step")
                            ? "an argument defined by the step"
                            : "a format option defined by the connector");
        }
        text.append('\n');
    }

    private static String tags(List<String> names) {
        return String.join(", ", names.stream().map(it -> "`@" + it + "`").toList());
    }

    private static void row(StringBuilder text, String what, TagSignature.Kind kind, String says) {
        text.append("| ")
                .append(what)
                .append(" | ")
                .append(kind.words())
                .append(" | ")
                .append(says)
                .append(" |\n");
    }

    private static void blocks(StringBuilder text) {
        text.append("## Blocks\n\nA source can be a sentence: `Given source stream \"name\" from")
                .append(" \"uri\" (key: value, …)`. Lines allowed under `Then:` are also allowed")
                .append(" under every other sentence keyword.\n\n")
                .append("| Block | Line | Equivalent |\n|---|---|---|\n");
        for (ScenarioGrammar.Form form : ScenarioGrammar.FORMS) {
            text.append("| `")
                    .append(form.header())
                    .append(":` | `")
                    .append(form.line())
                    .append("` | `")
                    .append(form.means())
                    .append("` |\n");
        }
        text.append('\n');
    }
}
