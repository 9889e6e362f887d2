package io.runink.acceptance;

import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** The violations in a {@link GeneratedHistory}. */
final class Violations {

    enum Kind {
        /** A current partition differs from its rebuild. */
        FALSELY_CURRENT,
        /** A partition is not current, although nothing has affected its rows or its inputs. */
        FALSELY_AFFECTED,
        /** A dataset or a partition that was written has no state. */
        NO_STATE,
        /** A report names a dataset that does not exist. */
        UNREAL_DATASET,
        MISSING_TRIGGER,
        NEEDLESS_TRIGGER,
        /** A run or a command failed, or an alert reports that, although nothing was broken. */
        NEEDLESS_FAILURE,
        /** A run wrote another period than its own, or a schedule silently skipped one. */
        SKIPPED_PERIOD,
        /** The compiler calls masked values unmasked. */
        FALSE_EXPOSURE,
        /** A dataset has a personal value in a form that its record does not admit. */
        UNRECORDED_FORM,
        /** A personal value is where the model does not permit it, or another person's is gone. */
        PRIVACY,
        /** A plan or a certificate of an erasure omits a place that has the person. */
        FALSE_CERTIFICATE,
        /** A dataset is not current after all remedies. */
        NO_REMEDY,
        /** The history could not continue. */
        ERROR
    }

    final Set<Kind> kinds = EnumSet.noneOf(Kind.class);

    /** By the kind and the first word of the event. A state stays wrong for several events. */
    private final Map<String, String> first = new LinkedHashMap<>();

    private final Set<String> texts = new HashSet<>();

    /** The event that is being checked. */
    String event = "";

    /** Whether an earlier release is running, whose faults are known. */
    boolean ignored;

    void require(boolean condition, Kind kind, String violation) {
        if (!condition && !ignored && texts.add(violation)) {
            kinds.add(kind);
            first.putIfAbsent(
                    kind + event.replaceFirst("\\d+: ([\\w-]+).*", "$1"),
                    "%n  %s [%s] %s".formatted(kind, event, violation));
        }
    }

    @Override
    public String toString() {
        return String.join("", first.values());
    }
}
