package io.runink.authoring.scenario.grammar;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The sentence keywords, block headers and block line forms of the scenario language. */
public final class ScenarioGrammar {

    /** The keywords that start a sentence. */
    public static final List<String> KEYWORDS =
            List.of("Given", "When", "Then", "And", "But", "Do");

    /** The value that {@link #header} returns for a source written as a sentence. */
    public static final String SOURCE = "source";

    public static final String METADATA = "Metadata";
    public static final String ASSERTIONS = "Assertions";
    public static final String GOLDEN = "GoldenTest";
    public static final String NOTIFICATIONS = "Notifications";
    public static final String TRIGGERS = "Triggers";

    /**
     * An allowed form of a block line.
     *
     * @param header the block header
     * @param line the syntax of the line
     * @param means the equivalent tag or sentence
     */
    public record Form(String header, String line, String means) {}

    /** All line forms, grouped by block header. */
    public static final List<Form> FORMS =
            List.of(
                    new Form(METADATA, "key: value", "@module(key=value)"),
                    new Form(METADATA, "herd: name", "@herd(\"name\")"),
                    new Form("Then", "- Name", "@step(\"Name\")"),
                    new Form("Then", "- Name (key: value, …)", "@step(\"Name\", key=value, …)"),
                    new Form("Then", "- words (step: Name, …)", "@step(\"Name\", …)"),
                    new Form("Then", "- words (sink: uri, …)", "@sink(\"uri\", …)"),
                    new Form("Then", "- words (dlq: uri)", "@dlq(\"uri\")"),
                    new Form(
                            "Then",
                            "- source stream \"name\" from \"uri\"",
                            "@source(\"uri\", name=\"name\")"),
                    new Form("Then", "- words", "Then words"),
                    new Form(ASSERTIONS, "- condition", "@assert(\"condition\")"),
                    new Form(GOLDEN, "folder: path", "@golden(\"path\")"),
                    new Form(NOTIFICATIONS, "- event", "@emits(\"event\")"),
                    new Form(
                            NOTIFICATIONS,
                            "- On words, … \"event\"",
                            "@emits(\"event\", on=\"words\")"),
                    new Form(
                            TRIGGERS,
                            "- every day at 06:00 in zone",
                            "@every(day, at=\"06:00\", in=\"zone\")"),
                    new Form(
                            TRIGGERS,
                            "- cron 0 6 * * 1-5 in zone",
                            "@cron(\"0 6 * * 1-5\", in=\"zone\")"),
                    new Form(TRIGGERS, "- when uri is new", "@on(dataset=\"uri\")"),
                    new Form(TRIGGERS, "- when uri arrives", "@on(file=\"uri\")"),
                    new Form(
                            TRIGGERS,
                            "- when uri has settled for 10s",
                            "@on(file=\"uri\", settled=10s)"),
                    new Form(TRIGGERS, "- when name is fired", "@on(hook=\"name\")"),
                    new Form(TRIGGERS, "- before it is older than 1h", "@on(stale=1h)"),
                    new Form(TRIGGERS, "- rule: value", "@runs(rule=value)"));

    /** The block headers that are not sentence keywords. */
    public static final List<String> HEADERS =
            List.of(METADATA, ASSERTIONS, GOLDEN, NOTIFICATIONS, TRIGGERS);

    /** Matches a block header. {@code Golden Test:} is a deprecated spelling. */
    private static final Pattern HEADER =
            Pattern.compile(
                    "(Golden Test|"
                            + String.join("|", HEADERS)
                            + "|"
                            + String.join("|", KEYWORDS)
                            + ")[ \\t]*:.*");

    private static final Pattern STREAM =
            Pattern.compile("(?:Given|And)[ \\t]+source(?:[ \\t]+stream)?[ \\t]+\".*");

    private ScenarioGrammar() {}

    /** Returns the header of the block that a line starts, or {@link #SOURCE} for a source. */
    public static Optional<String> header(String line) {
        if (STREAM.matcher(line).matches()) {
            return Optional.of(SOURCE);
        }
        Matcher matcher = HEADER.matcher(line);
        return matcher.matches()
                ? Optional.of(matcher.group(1).replace(" ", ""))
                : Optional.empty();
    }
}
