package io.runink.service.run;

import io.runink.api.plan.InternalPurpose;
import io.runink.api.plan.RowReplay;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.support.run.RunAttributes;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The purpose of a run, derived from its record. */
public enum RunPurpose {
    /** Produces data. */
    DATA,

    /** Repeats a failed or canceled run. */
    RETRY,

    /** Repairs the rejected rows of another run. */
    REPLAY,

    /** An internal run that previews, tests or compares. Its outputs are deleted. */
    TRIAL;

    /** The name prefix of the directories that internal runs write to. */
    public static final String SCRATCH = InternalPurpose.SCRATCH;

    /** Returns the purpose of a run. */
    public static RunPurpose of(RunRecord run) {
        RunOrigin origin = run.origin();
        if (origin == null) {
            return DATA;
        }
        if (isTrial(origin)) {
            return TRIAL;
        }
        return origin.replay() != null ? REPLAY : origin.retried().isEmpty() ? DATA : RETRY;
    }

    /** An audit is listed among the runs. Earlier versions recorded no purpose. */
    private static boolean isTrial(RunOrigin origin) {
        return RunAttributes.of(origin)
                .purpose()
                .map(it -> it != InternalPurpose.AUDIT)
                .orElseGet(() ->
                        InternalPurpose.scratch(origin.workspace())
                                || origin.outputs().values().stream()
                                        .anyMatch(InternalPurpose::scratch));
    }

    /** Returns the run that this one retries or replays; null for none. */
    public static @Nullable String parent(RunRecord run) {
        RunOrigin origin = run.origin();
        if (origin == null) {
            return null;
        }
        RowReplay replay = origin.replay();
        String parent = replay == null ? origin.retried() : replay.run();
        return parent.isEmpty() ? null : parent;
    }

    /** Returns the name in responses. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
