package io.runink.agent.commit;

import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.notice.Notice;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import java.time.InstantSource;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports the failed attempts to finish one run, which may be unattended. */
public final class CommitAlert {
    private static final Logger LOG = LoggerFactory.getLogger(CommitAlert.class);

    /** {@link CommitRetries} makes this attempt after 30 s, which outlasts a server's restart. */
    static final int ATTEMPTS = 7;

    private final Barn barn;
    private final InstantSource clock;
    private final String run;
    private int failures;
    private boolean raised;

    public CommitAlert(Barn barn, InstantSource clock, String run) {
        this.barn = barn;
        this.clock = clock;
        this.run = run;
    }

    /** Logs the problems of an attempt, raises an alert if they persist, and returns them. */
    public List<Problem> report(List<Problem> problems) {
        if (!problems.isEmpty()) {
            LOG.warn("run '{}' cannot be finished yet: {}", run, problems);
            try {
                if (++failures >= ATTEMPTS && !raised) {
                    raise(problems.getFirst());
                    raised = true;
                }
            } catch (RuninkException e) {
                LOG.warn("the alert for run '{}' will be raised later: {}", run, e.getMessage());
            }
        }
        return problems;
    }

    private void raise(Problem cause) {
        RunRecord record = barn.image().runs().get(run);
        if (record == null) {
            return;
        }
        RunOrigin origin = record.origin();
        String name =
                origin == null || origin.deployment().isEmpty()
                        ? record.scenario()
                        : origin.deployment();
        // Alerts of one kind and subject are merged, and a missed deadline must not hide this one.
        String about = name + " (commit)";
        String text =
                "run %s is still %s: %s: %s; %s"
                        .formatted(
                                run,
                                record.status().text(),
                                cause.code(),
                                cause.message(),
                                cause.remedy());
        Notice notice =
                new Notice(
                        "late/" + run + "-commit",
                        Notice.Kind.LATE,
                        record.herd(),
                        about,
                        run,
                        text,
                        clock.instant(),
                        barn.node());
        barn.submit(new BarnCommand.RaiseNotice(notice));
    }
}
