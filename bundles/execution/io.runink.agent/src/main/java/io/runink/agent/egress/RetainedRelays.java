package io.runink.agent.egress;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The relays that belong to a slice's process instead of a run. Thread-safe. */
public final class RetainedRelays implements AutoCloseable {

    private final Set<Relay> running = new HashSet<>();
    private List<Relay> kept = List.of();
    private boolean closed;

    synchronized void add(Relay relay) {
        if (closed) {
            relay.end();
        } else {
            running.add(relay);
        }
    }

    synchronized void remove(Relay relay) {
        running.remove(relay);
    }

    /** Returns the names of the relays, for the release check. */
    public synchronized Set<String> names() {
        return running.stream().map(Relay::name).collect(Collectors.toSet());
    }

    /** Ends all relays except those that the release check has found to be in use. */
    public synchronized void keep(Set<String> names) {
        kept = running.stream().filter(it -> names.contains(it.name())).toList();
        running.stream().filter(it -> !kept.contains(it)).forEach(Relay::end);
        running.retainAll(kept);
        if (kept.size() < names.size()) {
            close();
        }
    }

    /** Returns the number of kept connections that are still open. */
    public synchronized int count() {
        return (int) kept.stream().filter(Relay::open).count();
    }

    /** Returns whether no kept connection has ended, which would fail the slice's next run. */
    public synchronized boolean intact() {
        return !closed && count() == kept.size();
    }

    /** Ends all relays, including later ones. */
    @Override
    public synchronized void close() {
        closed = true;
        running.forEach(Relay::end);
        running.clear();
    }
}
