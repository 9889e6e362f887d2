package io.runink.operations.node;

import io.runink.api.herd.Herd;
import io.runink.api.slice.SliceMonitor;
import io.runink.servicekit.context.ServiceContext;
import io.runink.spi.isolation.Capabilities.Fact;
import io.runink.spi.isolation.Launcher;
import java.util.List;
import java.util.function.Supplier;

/** Reports whether runs on this node reuse slices, and the first reason why they do not. */
public final class SliceReuseCheck {

    private SliceReuseCheck() {}

    /**
     * Performs the check.
     *
     * @param earlier the other checks, which show whether the Barn can be read
     */
    public static Fact of(
            ServiceContext context,
            Launcher launcher,
            Supplier<SliceMonitor> monitor,
            List<Fact> earlier) {
        Fact machine = launcher.reuse();
        if (!machine.good() || context.kernel().temporary() || !HomeChecks.barnReadable(earlier)) {
            return machine;
        }
        List<String> undecided =
                context.barn().image().herds().values().stream()
                        .filter(it -> !it.labels().containsKey(Herd.REUSE_SLICES))
                        .map(Herd::name)
                        .toList();
        if (!undecided.isEmpty()) {
            return new Fact(
                    machine.name(),
                    false,
                    "not enabled in: " + String.join(", ", undecided),
                    "for faster runs, add 'reuse-slices = true' under [policy] in the"
                            + " herd file and run 'runi herd apply"
                            + " FILE'; SECURITY.md describes the risk, and 'false'"
                            + " keeps a new process for every run");
        }
        if (!context.platformBarn().upgraded()) {
            return new Fact(
                    machine.name(),
                    false,
                    "a node runs an older version or has not responded yet",
                    "upgrade and start all nodes");
        }
        SliceMonitor.PoolFigures pool = monitor.get().pool();
        if (context.kernel().stays() && pool.budgetBytes() == 0) {
            return new Fact(
                    machine.name(),
                    false,
                    "idle slices have no memory budget",
                    "run 'runi config unset agent idle-slices-mib'");
        }
        if (pool.failedChecks() > 0) {
            return new Fact(
                    machine.name(),
                    false,
                    "slices that failed the release check: "
                            + pool.failedChecks()
                            + ", the last because "
                            + pool.lastFinding(),
                    "runs are correct but slower; make contract functions and plugins"
                            + " release what they acquire");
        }
        return machine;
    }
}
