package io.runink.operations.deploy;

import io.runink.api.deploy.Deadline;
import io.runink.api.deploy.Settings;
import io.runink.api.deploy.Trigger;
import io.runink.api.deploy.Trigger.Arrival;
import io.runink.service.Durations;
import io.runink.service.ServiceError;
import io.runink.service.deploy.DeployRequest.RuleSettings;
import io.runink.service.deploy.DeployRequest.TriggerSettings;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Validates the combinations of settings in a request, and converts them. */
final class DeploymentSettings {

    private DeploymentSettings() {}

    /** Returns the trigger, whose schedule is not parsed yet; null if none is specified. */
    static @Nullable Trigger trigger(TriggerSettings given) {
        Duration stale = stale(given.onStale());
        if (given.every() != null && given.cron() != null) {
            throw invalid(
                    "options '--every' and '--cron' are mutually exclusive",
                    "specify only one of them");
        }
        if (given.every() == null && given.at() != null) {
            throw invalid("option '--at' requires '--every'", "add '--every day'");
        }
        boolean scheduled = given.every() != null || given.cron() != null;
        // Events need a zone too, for their partitions.
        boolean events =
                !given.onDataset().isEmpty()
                        || !given.onFile().isEmpty()
                        || !given.onHook().isEmpty()
                        || stale != null;
        if (!scheduled && ((given.zone() != null && !events) || given.spread() != null)) {
            throw invalid(
                    "options '--in' and '--spread' require a schedule",
                    "add '--every' or '--cron'; '--in' can also accompany an event option such as"
                            + " '--on-dataset'");
        }
        if (given.onFile().isEmpty() && given.settled() != null) {
            throw invalid("option '--settled' requires '--on-file'", "add '--on-file'");
        }
        Duration settled = Objects.requireNonNullElse(given.settled(), Arrival.SETTLED);
        Trigger trigger =
                new Trigger(
                        schedule(given),
                        Objects.requireNonNullElse(given.zone(), Trigger.UTC),
                        Objects.requireNonNullElse(given.spread(), Duration.ZERO),
                        given.onDataset(),
                        given.onFile().stream().map(it -> new Arrival(it, settled)).toList(),
                        given.onHook(),
                        stale);
        return scheduled || trigger.news() ? trigger : null;
    }

    private static String schedule(TriggerSettings given) {
        if (given.every() == null) {
            return Objects.requireNonNullElse(given.cron(), "");
        }
        return "every " + given.every() + (given.at() == null ? "" : " at " + given.at());
    }

    private static @Nullable Duration stale(@Nullable String text) {
        if (text == null) {
            return null;
        }
        try {
            return text.equals("contract") ? Trigger.AS_AGREED : Durations.parse(text);
        } catch (IllegalArgumentException e) {
            throw ServiceError.WRONG_USAGE.exception(
                    "'on-stale' is invalid: " + e.getMessage(), "specify a duration or 'contract'");
        }
    }

    private static RuntimeException invalid(String message, String remedy) {
        return ServiceError.WRONG_USAGE.exception(
                message + ", expected one schedule such as '--every day --at 06:00'", remedy);
    }

    /** Combines the rules with a trigger. */
    static Settings settings(RuleSettings given, @Nullable Trigger trigger) {
        String by = "none".equals(given.by()) ? "" : given.by();
        if (by != null && !by.isEmpty() && Deadline.parse(by).isEmpty()) {
            throw ServiceError.WRONG_USAGE.exception(
                    "option '--by' is '" + by + "', expected a time such as 07:00 or 2h",
                    "specify a time of day in the schedule's time zone, or a duration after the"
                            + " scheduled time");
        }
        return new Settings(
                trigger,
                given.late(),
                given.overlap(),
                given.expires(),
                given.priority(),
                by,
                given.partition());
    }
}
