package io.runink.barn.state;

import io.runink.api.access.Session;
import io.runink.api.barn.BarnCommand.EndSessions;
import io.runink.api.barn.BarnCommand.PutSession;
import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.barn.BarnRecord.SessionPut;
import io.runink.api.barn.BarnRecord.SessionsEnded;
import io.runink.api.barn.Governance;
import io.runink.barn.state.decision.BarnError;
import io.runink.barn.state.decision.Decision;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/** Decides and replays changes to sign-in sessions. All methods are pure. */
final class Sessions {

    /** Maximum number of sessions. Each adds up to about 10 KiB of tokens to every snapshot. */
    static final int SESSIONS_MAX = 1000;

    private Sessions() {}

    static Decision decide(PutSession put, BarnImage image) {
        SortedMap<String, Session> sessions = image.governance().sessions();
        if (!Objects.equals(sessions.get(put.id()), put.seen())) {
            return Decision.refuse(
                    BarnError.SESSION_CHANGED.problem(
                            "the session was changed or ended concurrently",
                            "nothing was changed; reload the session"));
        }
        List<BarnRecord> records = new ArrayList<>();
        List<String> over = over(put, sessions);
        if (!over.isEmpty()) {
            records.add(new SessionsEnded(over));
        }
        records.add(new SessionPut(put.id(), put.session()));
        return Decision.change(records.toArray(BarnRecord[]::new));
    }

    /** Returns the expired sessions, plus those that expire soonest if the limit is exceeded. */
    private static List<String> over(PutSession put, SortedMap<String, Session> sessions) {
        List<Map.Entry<String, Session>> others =
                sessions.entrySet().stream()
                        .filter(it -> !it.getKey().equals(put.id()))
                        .sorted(Comparator.comparing(it -> it.getValue().ends()))
                        .toList();
        long surplus = others.size() + 1L - SESSIONS_MAX;
        List<String> over = new ArrayList<>();
        for (Map.Entry<String, Session> other : others) {
            if (over.size() < surplus || !other.getValue().ends().isAfter(put.now())) {
                over.add(other.getKey());
            }
        }
        return over;
    }

    static Decision decide(EndSessions end, BarnImage image) {
        List<String> known =
                end.ids().stream()
                        .filter(it -> image.governance().sessions().containsKey(it))
                        .distinct()
                        .toList();
        return known.isEmpty() ? Decision.nothing() : Decision.change(new SessionsEnded(known));
    }

    static Governance replay(Governance governance, SessionPut put) {
        SortedMap<String, Session> sessions = new TreeMap<>(governance.sessions());
        sessions.put(put.id(), put.session());
        return new Governance(
                governance.vaults(),
                governance.policies(),
                sessions,
                governance.facts(),
                governance.datasets());
    }

    static Governance replay(Governance governance, SessionsEnded ended) {
        SortedMap<String, Session> sessions = new TreeMap<>(governance.sessions());
        sessions.keySet().removeAll(ended.ids());
        return new Governance(
                governance.vaults(),
                governance.policies(),
                sessions,
                governance.facts(),
                governance.datasets());
    }
}
