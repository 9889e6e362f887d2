package io.runink.refresh.state;

import io.runink.dataset.WriteEffect;
import io.runink.refresh.footprint.Footprint;
import io.runink.service.history.EndedRun;
import io.runink.service.run.RunDefinition;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Explains why an output is not what the definition of its job produces. Each method returns an
 * empty string if there is no reason. Has no side effects.
 */
final class Obsolescence {
    private static final String CODE = "it was built with other code";
    private static final String VALUES = "it was built with other parameters or datasets";

    private Obsolescence() {}

    /** Examines a job without outputs. */
    static String of(Job job) {
        EndedRun built = job.built().orElse(null);
        return built == null ? "" : redefined(job, built, null);
    }

    static String of(Job job, Footprint.Output output, Writes writes) {
        EndedRun built = job.built().orElse(null);
        if (built == null) {
            return "";
        }
        // All partitions report the same tables, so only the latest has to restore them.
        if ((!job.past || job.declared.output(output.uri()).isPresent())
                && writes.of(output.uri()).stream()
                        .anyMatch(it ->
                                it.changed().isAfter(built.until())
                                        && overwrites(it.job(), job, output))) {
            return "another pipeline or partition has overwritten '" + output.uri() + "'";
        }
        String reason = redefined(job, built, output);
        return reason.isEmpty() && job.deleted.contains(output.uri())
                ? "'" + output.uri() + "' no longer exists"
                : reason;
    }

    /**
     * Two deployments that replace one dataset would outdate each other forever, so they do not.
     */
    private static boolean overwrites(Job later, Job job, Footprint.Output output) {
        return (output.effect() == WriteEffect.REPLACE
                        || later.declared.replaces(output.uri())
                        || (later.retired && later.reported.contains(output.uri())))
                && (later.retired || (later.past && !job.past));
    }

    private static String redefined(Job job, EndedRun built, Footprint.@Nullable Output output) {
        if (job.partsDamaged) {
            return "the parts of run " + built.run() + " cannot be read";
        }
        if (job.past) {
            return "";
        }
        RunDefinition wanted = job.definition();
        for (Job.Version version : job.versions) {
            RunDefinition used = version.runs().definition();
            Footprint earlier = version.footprint();
            // A later replay counts too, because it rebuilds the outputs that are replaced.
            EndedRun run = version.runs().completed();
            boolean rebuilt =
                    run != null
                            && output != null
                            && job.deployed().isPresent()
                            && run.until().isAfter(built.until())
                            && earlier.counterpart(output)
                                    .filter(it -> it.effect() == WriteEffect.REPLACE)
                                    .isPresent();
            if (!built.equals(run) && !rebuilt) {
                continue;
            }
            if (!used.dag().equals(wanted.dag())
                    && !sameCode(earlier, job.footprint())
                    && codeDiffers(earlier, job.footprint(), output)) {
                return CODE;
            }
            if (!used.bindings().parameters().equals(wanted.bindings().parameters())
                    || (!rebuilt && datasetsDiffer(earlier, job.footprint(), output))) {
                return VALUES;
            }
        }
        return "";
    }

    private static boolean sameCode(Footprint earlier, Footprint now) {
        return earlier.shape() != null
                && now.shape() != null
                && earlier.shape().sameCode(now.shape());
    }

    /** A change that no route shows may concern any output. */
    private static boolean codeDiffers(
            Footprint earlier, Footprint now, Footprint.@Nullable Output output) {
        return output == null
                || output.route().code().isEmpty()
                || !codes(earlier).contains(output.route().code())
                || codes(earlier).equals(codes(now));
    }

    private static Set<String> codes(Footprint footprint) {
        return footprint.outputs().stream()
                .map(it -> it.route().code())
                .collect(Collectors.toSet());
    }

    private static boolean datasetsDiffer(
            Footprint earlier, Footprint now, Footprint.@Nullable Output output) {
        if (output == null) {
            return !earlier.read().equals(now.read()) || !earlier.outputs().isEmpty();
        }
        return earlier.output(output.uri())
                .filter(it -> read(earlier, it).equals(read(now, output)))
                .isEmpty();
    }

    private static List<String> read(Footprint footprint, Footprint.Output output) {
        return output.route().inputs().among(footprint.inputs()).stream()
                .map(Footprint.Input::uri)
                .toList();
    }
}
