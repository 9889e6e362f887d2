package io.runink.authoring.scenario.parser;

import io.runink.api.error.Location;
import io.runink.api.scenario.Tag;
import io.runink.authoring.scenario.grammar.ScenarioGrammar;
import io.runink.authoring.text.Excerpt;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses a phrase or rule in a {@code Triggers:} block into the equivalent tag. */
final class TriggerLineParser {

    /** Matches a word or a quoted string. */
    private static final String VALUE = "(?:\"[^\"]*\"|'[^']*'|\\S+)";

    /**
     * Maximum number of datasets per line. This also limits recursion in the regular expression.
     */
    private static final int DATASETS_MAX = 16;

    private static final String ZONE = "(?:\\s+in\\s+(?<in>" + VALUE + "))?";

    private static final Pattern RULE = Pattern.compile("-[ \\t]*\\p{L}+[ \\t]*:(?!//).*");

    private static final Pattern EVERY =
            Pattern.compile("every\\s+(?<unit>\\S+)(?:\\s+at\\s+(?<at>" + VALUE + "))?" + ZONE);

    private static final Pattern CRON =
            Pattern.compile("cron\\s+(?<cron>\"[^\"]*\"|'[^']*'|\\S+(?:\\s+\\S+){4})" + ZONE);

    private static final Pattern NEW =
            Pattern.compile(
                    "when\\s+(?<dataset>"
                            + VALUE
                            + "(?:\\s+and\\s+"
                            + VALUE
                            + "){0,"
                            + (DATASETS_MAX - 1)
                            + "})\\s+(?:is|are)\\s+new");

    private static final Pattern ARRIVES =
            Pattern.compile(
                    "when\\s+(?<file>"
                            + VALUE
                            + ")\\s+(?:arrives|has\\s+settled\\s+for\\s+(?<settled>\\S+))");

    private static final Pattern FIRED =
            Pattern.compile("when\\s+(?<hook>" + VALUE + ")\\s+is\\s+fired");

    private static final Pattern OLD =
            Pattern.compile("before\\s+it\\s+is\\s+older\\s+than\\s+(?<stale>\\S+)");

    private final BlockLineParser line;
    private final ScenarioDiagnostics diagnostics;

    TriggerLineParser(BlockLineParser line, ScenarioDiagnostics diagnostics) {
        this.line = line;
        this.diagnostics = diagnostics;
    }

    /**
     * Parses the line.
     *
     * @param written the full line, starting at the hyphen
     */
    void parse(String written, BlockParser.Handler handler) {
        line.dash();
        Location place = line.here();
        if (RULE.matcher(written).matches()) {
            Tag.Argument rule = line.keyAndValue();
            if (rule != null) {
                line.take(new Tag("runs", List.of(rule), place), handler);
            }
            return;
        }
        String said = line.quotedOrRest();
        if (said != null) {
            // Unlike other sentences, trigger phrases never contain '#', so it starts a comment.
            phrase(said.replaceFirst("\\s#.*", "").strip(), place, handler);
        }
    }

    private void phrase(String said, Location place, BlockParser.Handler handler) {
        Matcher every = EVERY.matcher(said);
        Matcher cron = CRON.matcher(said);
        Matcher fresh = NEW.matcher(said);
        Matcher arrives = ARRIVES.matcher(said);
        Matcher fired = FIRED.matcher(said);
        Matcher old = OLD.matcher(said);
        Arguments arguments = new Arguments(place);
        String tag = "on";
        if (every.matches()) {
            tag = "every";
            arguments.unit(every).text(every, "at").text(every, "in");
        } else if (cron.matches()) {
            tag = "cron";
            arguments.text("", cron, "cron").text(cron, "in");
        } else if (fresh.matches()) {
            arguments.texts(fresh, "dataset");
        } else if (arrives.matches()) {
            arguments.text(arrives, "file").amount(arrives, "settled");
        } else if (fired.matches()) {
            arguments.text(fired, "hook");
        } else if (old.matches()) {
            arguments.amount(old, "stale");
        } else {
            diagnostics.error(
                    ScenarioError.BLOCK,
                    place,
                    "found '"
                            + Excerpt.of(said)
                            + "' in '"
                            + ScenarioGrammar.TRIGGERS
                            + ":', expected a trigger",
                    "write 'every day at 06:00 in Europe/Berlin', 'cron 0 6 * * 1-5', 'when URI is"
                            + " new', 'when URI arrives', 'when NAME is fired', 'before it is older"
                            + " than 1h', or a rule such as 'late: all'");
            return;
        }
        line.take(new Tag(tag, arguments.all, place), handler);
    }

    /** Collects a tag's arguments, each with its location in the phrase. */
    private static final class Arguments {

        private static final Pattern ONE = Pattern.compile(VALUE);

        private final Location place;
        private final List<Tag.Argument> all = new ArrayList<>();

        Arguments(Location place) {
            this.place = place;
        }

        private void add(String key, Tag.Value value, int start) {
            all.add(
                    new Tag.Argument(
                            key,
                            value,
                            new Location(place.file(), place.line(), place.column() + start)));
        }

        Arguments unit(Matcher matcher) {
            String unit = matcher.group("unit");
            Tag.Value length = ValueParser.amount(unit);
            if (length == null) {
                add(unit, new Tag.Value.Flag(), matcher.start("unit"));
            } else {
                add("", length, matcher.start("unit"));
            }
            return this;
        }

        Arguments text(Matcher matcher, String group) {
            return text(group, matcher, group);
        }

        Arguments text(String key, Matcher matcher, String group) {
            String written = matcher.group(group);
            if (written != null) {
                add(key, new Tag.Value.Text(plain(written)), matcher.start(group));
            }
            return this;
        }

        void amount(Matcher matcher, String group) {
            String written = matcher.group(group);
            if (written != null) {
                Tag.Value amount = ValueParser.amount(written);
                add(
                        group,
                        amount == null ? new Tag.Value.Text(written) : amount,
                        matcher.start(group));
            }
        }

        /** Adds one string, or a list of strings separated by 'and'. */
        void texts(Matcher matcher, String group) {
            List<Tag.Value> texts = new ArrayList<>();
            Matcher one = ONE.matcher(matcher.group(group));
            while (one.find()) {
                if (!one.group().equals("and")) {
                    texts.add(new Tag.Value.Text(plain(one.group())));
                }
            }
            add(
                    group,
                    texts.size() == 1 ? texts.getFirst() : new Tag.Value.Items(texts),
                    matcher.start(group));
        }

        private static String plain(String written) {
            boolean quoted = written.matches("\"[^\"]*\"|'[^']*'");
            return quoted ? written.substring(1, written.length() - 1) : written;
        }
    }
}
