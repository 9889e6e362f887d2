package io.runink.compliance.report;

import io.runink.api.access.Action;
import io.runink.api.log.DecisionLog;
import io.runink.api.run.RunRecord;
import io.runink.service.access.DecisionEntry;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.file.AtomicFile;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Reads the entries of the decision log that the caller may read. */
public record Decisions(ServiceContext context, Supplier<DecisionLog> decisionLog) {

    /** The tolerance between the decision to open a run and the start time in its record. */
    static final Duration TOLERANCE = Duration.ofSeconds(5);

    /** Returns the log, after waiting for the Barn, which provides it. */
    public DecisionLog log() {
        context.barn().image();
        return decisionLog.get();
    }

    /**
     * Visits the entries of users, oldest first.
     *
     * @param herds the caller is denied unless it may read the log of each
     */
    void read(Set<String> herds, Instant since, Consumer<DecisionEntry> visitor) {
        herds.forEach(it -> context.require(Action.LOG_READ, it));
        DecisionLog log = log();
        Map<String, Boolean> visible = new HashMap<>();

        try {
            log.read(
                    log.size(),
                    (place, line) -> {
                        DecisionEntry entry = DecisionEntry.of(line);
                        if (!entry.who().equals("platform")
                                && !entry.at().isBefore(since)
                                && visible.computeIfAbsent(
                                        entry.herd(), it -> context.may(Action.LOG_READ, it))) {
                            visitor.accept(entry);
                        }
                    });
        } catch (IOException e) {
            throw AtomicFile.unreadable("the decision log", e);
        }
    }

    /** Returns whether an entry has the herd, pipeline and start time of a run. */
    static boolean opened(DecisionEntry entry, RunRecord run) {
        return run.herd().equals(entry.herd())
                && run.scenario().equals(entry.on())
                && Duration.between(run.started(), entry.at()).abs().compareTo(TOLERANCE) < 0;
    }
}
