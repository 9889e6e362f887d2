package io.runink.web.api;

import io.runink.api.access.Principal;
import io.runink.servicekit.forward.CommandStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Retains the responses of remote commands, so that a client can reconnect. Thread-safe. */
final class CommandJournals {
    /** Together, these limit the finished commands to 64 Mi characters. */
    private static final int JOURNALS_MAX = 256;

    private static final int CHARS_MAX = 256 * 1024;

    private record Key(Principal caller, String id) {}

    /** The last lines of one response. */
    static final class Journal {
        private final Deque<String> lines = new ArrayDeque<>();
        private long dropped;
        private long chars;
        private boolean ended;

        synchronized void add(String line) {
            lines.add(line);
            chars += line.length();
            while (chars > CHARS_MAX) {
                chars -= lines.remove().length();
                dropped++;
            }
            notifyAll();
        }

        private synchronized void end() {
            ended = true;
            notifyAll();
        }

        private synchronized boolean ended() {
            return ended;
        }

        /** Returns whether it has, or may still get, the line after those that a client has. */
        synchronized boolean continues(long received) {
            long total = dropped + lines.size();
            return received >= dropped && (received < total || (received == total && !ended));
        }

        /** Returns the next lines; none if it is time for a heartbeat, or none will follow. */
        @SuppressWarnings("WaitNotInLoop") // A spurious wakeup only causes an early heartbeat.
        synchronized List<String> after(long received) throws InterruptedException {
            if (!ended && received == dropped + lines.size()) {
                wait(ChangeStream.HEARTBEAT.toMillis());
            }
            return continues(received)
                    ? lines.stream().skip(received - dropped).toList()
                    : List.of();
        }
    }

    private final Map<Key, Journal> journals = new LinkedHashMap<>();

    /** Starts a journal. It cannot be found if its ID is empty or in use. */
    synchronized Journal begin(Principal caller, String id) {
        Journal journal = new Journal();
        if (!id.isEmpty()) {
            journals.putIfAbsent(new Key(caller, id), journal);
        }
        if (journals.size() > JOURNALS_MAX) {
            journals.values().stream()
                    .filter(Journal::ended)
                    .findFirst()
                    .ifPresent(journals.values()::remove);
        }
        return journal;
    }

    /**
     * Ends a journal.
     *
     * @param retain whether its client may still need it. Output can contain rows, so it does not
     *     remain in memory otherwise.
     */
    synchronized void end(Principal caller, String id, Journal journal, boolean retain) {
        journal.end();
        Key key = new Key(caller, id);
        if (retain) {
            CompletableFuture.delayedExecutor(
                            CommandStream.RECONNECTION.toSeconds(), TimeUnit.SECONDS)
                    .execute(() -> expire(key));
        } else {
            journals.remove(key, journal);
        }
    }

    private synchronized void expire(Key key) {
        journals.computeIfPresent(key, (_, it) -> it.ended() ? null : it);
    }

    synchronized Optional<Journal> find(Principal caller, String id) {
        return Optional.ofNullable(journals.get(new Key(caller, id)));
    }
}
