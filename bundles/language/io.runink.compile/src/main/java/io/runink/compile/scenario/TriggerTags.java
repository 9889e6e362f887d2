package io.runink.compile.scenario;

import io.runink.api.dag.Node;
import io.runink.api.deploy.Settings;
import io.runink.api.deploy.Trigger;
import io.runink.api.deploy.Triggers;
import io.runink.api.error.Location;
import io.runink.api.error.Outcome;
import io.runink.api.plugin.Plugins;
import io.runink.api.scenario.Scenario;
import io.runink.api.scenario.Tag;
import io.runink.compile.diagnostic.CompileError;
import io.runink.compile.diagnostic.Problems;
import io.runink.support.run.ContinuousCheck;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the trigger that a scenario proposes with {@code @continuous}, {@code @every},
 * {@code @cron} and {@code @on}. Uses the same validation as {@code runi deploy}, applied to each
 * part separately so that every error has a location.
 */
public final class TriggerTags {

    private static final Trigger NOTHING = new Trigger("", Trigger.UTC, Duration.ZERO);

    private static final Set<String> SCHEDULES = Set.of("every", "cron", "continuous");
    private static final Duration CONTINUOUS_DEFAULT = Duration.ofSeconds(5);

    private final Triggers triggers;
    private final Problems problems;

    private TriggerTags(Triggers triggers, Problems problems) {
        this.triggers = triggers;
        this.problems = problems;
    }

    /** Returns the trigger, or null if there is none or an error was reported. */
    public static @Nullable Trigger of(Scenario scenario, Triggers triggers, Problems problems) {
        return new TriggerTags(triggers, problems).trigger(scenario);
    }

    /** Reports the parts of a pipeline that conflict with its {@code @continuous} tag. */
    public static void checkContinuous(
            Scenario scenario,
            List<Node> nodes,
            Settings proposed,
            Plugins plugins,
            Problems problems) {
        for (Tag tag : scenario.tags("continuous").toList()) {
            ContinuousCheck.check(
                    nodes,
                    scenario.tags("workflow").findAny().isPresent(),
                    proposed,
                    plugins,
                    (message, remedy) ->
                            problems.add(CompileError.TRIGGER, tag.place(), message, remedy));
        }
    }

    private @Nullable Trigger trigger(Scenario scenario) {
        int before = problems.errors().size();
        List<Tag> schedules =
                scenario.tags().stream().filter(it -> SCHEDULES.contains(it.name())).toList();
        Duration spread = spread(scenario, !schedules.isEmpty());
        Trigger all = schedules.isEmpty() ? NOTHING : schedule(schedules.getFirst(), spread);
        for (Tag tag : schedules.subList(Math.min(1, schedules.size()), schedules.size())) {
            twice(
                    "a schedule",
                    tag,
                    "remove one; a single @cron can list several times, as in \"0 6,18 * * *\"");
        }
        List<Tag> news = scenario.tags("on").toList();
        for (Tag tag : news) {
            all = with(all, tag);
            checkComplete(tag);
        }
        all = zoned(all, news, !schedules.isEmpty());
        if (all.equals(NOTHING) || problems.errors().size() > before) {
            return null;
        }
        Tag first = schedules.isEmpty() ? news.getFirst() : schedules.getFirst();
        return problems.take(triggers.check(all), first.place()).orElse(null);
    }

    /** Returns the positions of the datasets with {@code complete=true} among all awaited ones. */
    public static String complete(Scenario scenario) {
        List<Boolean> all =
                scenario.tags("on")
                        .flatMap(tag -> tag.texts("dataset").stream().map(_ -> isComplete(tag)))
                        .toList();
        return IntStream.range(0, all.size())
                .filter(all::get)
                .mapToObj(Integer::toString)
                .collect(Collectors.joining(","));
    }

    private static boolean isComplete(Tag tag) {
        return tag.argument("complete")
                .filter(it -> it.value().equals(new Tag.Value.Bool(true)))
                .isPresent();
    }

    private void checkComplete(Tag tag) {
        tag.argument("complete")
                .filter(it ->
                        tag.texts("dataset").isEmpty() || !(it.value() instanceof Tag.Value.Bool))
                .ifPresent(it ->
                        wrong(
                                it.place(),
                                "'complete' of '@on' must be true or false, and requires 'dataset'",
                                "write @on(dataset=\"json://out/hits/\", complete=true)"));
    }

    /** Returns the trigger in the zone of its {@code @on} tags. A deployment has only one zone. */
    private Trigger zoned(Trigger all, List<Tag> news, boolean scheduled) {
        String zone = scheduled ? all.zone() : null;
        for (Tag tag : news) {
            String own = tag.text("in").orElse(null);
            if (own != null && zone != null && !own.equals(zone)) {
                twice("a time zone", tag, "remove 'in' from '@on'");
            } else if (own != null) {
                check(new Trigger("every day", own, Duration.ZERO), tag.place());
                zone = own;
            }
        }
        return new Trigger(
                all.schedule(),
                zone == null ? all.zone() : zone,
                all.spread(),
                all.datasets(),
                all.arrivals(),
                all.hook(),
                all.stale());
    }

    private void twice(String what, Tag tag, String remedy) {
        problems.add(CompileError.TWICE, tag.place(), what + " is specified twice", remedy);
    }

    private void wrong(Location place, String message, String remedy) {
        problems.add(CompileError.TRIGGER, place, message, remedy);
    }

    /**
     * Reports the errors in one part of the trigger. Warnings are reported for the complete
     * trigger.
     */
    private void check(Trigger part, Location place) {
        if (triggers.check(part) instanceof Outcome.Refused<Trigger> refused) {
            problems.take(refused, place);
        }
    }

    private Duration spread(Scenario scenario, boolean schedule) {
        Tag.Argument spread =
                scenario.tags("runs")
                        .flatMap(it -> it.argument("spread").stream())
                        .findFirst()
                        .orElse(null);
        if (spread == null) {
            return Duration.ZERO;
        }
        if (!schedule) {
            wrong(
                    spread.place(),
                    "rule 'spread' requires a schedule",
                    "add @every(day, at=\"06:00\"), or remove the rule");
        }
        return span(spread, Duration.ZERO);
    }

    private static Duration span(Tag.@Nullable Argument argument, Duration otherwise) {
        return argument != null && argument.value() instanceof Tag.Value.Span span
                ? span.duration()
                : otherwise;
    }

    private Trigger schedule(Tag tag, Duration spread) {
        if (tag.name().equals("continuous")) {
            Duration every = span(tag.argument("every").orElse(null), CONTINUOUS_DEFAULT);
            return new Trigger(Trigger.continuously(every).schedule(), Trigger.UTC, spread);
        }
        Tag.Argument first = tag.arguments().getFirst();
        String when = first.key().isEmpty() ? TagText.of(first.value()) : first.key();
        String schedule =
                tag.name().equals("cron")
                        ? when
                        : "every " + when + tag.text("at").map(it -> " at " + it).orElse("");
        check(new Trigger(schedule, Trigger.UTC, Duration.ZERO), first.place());
        String zone = tag.text("in").orElse(Trigger.UTC);
        tag.argument("in")
                .ifPresent(it -> check(new Trigger("every day", zone, Duration.ZERO), it.place()));
        return new Trigger(schedule, zone, spread);
    }

    /** Returns the trigger extended by one {@code @on} tag. */
    private Trigger with(Trigger all, Tag tag) {
        List<String> datasets = tag.texts("dataset");
        List<Trigger.Arrival> arrivals = new ArrayList<>();
        Tag.Argument settled = tag.argument("settled").orElse(null);
        tag.text("file")
                .ifPresent(it ->
                        arrivals.add(
                                new Trigger.Arrival(it, span(settled, Trigger.Arrival.SETTLED))));
        String hook = tag.text("hook").orElse("");
        Tag.Argument stale = tag.argument("stale").orElse(null);
        Duration age = stale == null ? null : age(stale);
        Trigger part = new Trigger("", Trigger.UTC, Duration.ZERO, datasets, arrivals, hook, age);
        if (settled != null && arrivals.isEmpty()) {
            wrong(
                    settled.place(),
                    "'settled' of '@on' requires 'file'",
                    "write @on(file=\"csv://inbox/*.csv\", settled=10s)");
        } else if (part.equals(NOTHING)) {
            wrong(
                    tag.place(),
                    "'@on' has no arguments, expected 'dataset', 'file', 'hook' or 'stale'",
                    "write @on(dataset=\"json://out/orders.json\")");
        } else {
            check(part, tag.place());
        }
        if (!all.hook().isEmpty() && !hook.isEmpty()) {
            twice("a hook", tag, "remove one");
        }
        if (all.stale() != null && stale != null) {
            twice("a maximum age", tag, "remove one");
        }
        datasets = new ArrayList<>(all.datasets());
        datasets.addAll(part.datasets());
        arrivals.addAll(0, all.arrivals());
        return new Trigger(
                all.schedule(),
                all.zone(),
                all.spread(),
                datasets,
                arrivals,
                hook.isEmpty() ? all.hook() : hook,
                age == null ? all.stale() : age);
    }

    private Duration age(Tag.Argument stale) {
        if (stale.value() instanceof Tag.Value.Span span) {
            return span.duration();
        }
        if (!TagText.of(stale.value()).equals("contract")) {
            wrong(
                    stale.place(),
                    "'stale' of '@on' is '"
                            + TagText.of(stale.value())
                            + "', expected an age such as 1h, or 'contract'",
                    "write @on(stale=1h)");
        }
        return Trigger.AS_AGREED;
    }
}
