package io.runink.control.node;

import io.runink.api.barn.Barn;
import java.io.IOException;
import java.time.InstantSource;
import java.util.function.LongSupplier;

/** A leader's detection of lost nodes, for simulations of whole clusters. */
public final class SimulatedLeases {

    private final FakeLink link = new FakeLink();
    private final Leases leases;

    public SimulatedLeases(Barn barn, InstantSource clock, LongSupplier nanos) {
        LeaseTimes times = new LeaseTimes(LeaseTimes.SECONDS_DEFAULT);
        leases = new Leases(barn, link, clock, nanos, () -> times);
    }

    /** Performs the check that runs every second. */
    public void look(boolean leads) {
        link.leads = leads;
        leases.look();
    }

    /** Handles a heartbeat; returns whether the node must rejoin. */
    public boolean lost(String node, long life) throws IOException {
        return leases.hear(new Heartbeat(node, life)) == Heartbeat.Answer.LOST;
    }
}
