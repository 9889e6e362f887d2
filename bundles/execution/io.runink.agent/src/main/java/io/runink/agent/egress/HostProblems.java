package io.runink.agent.egress;

import io.runink.agent.error.AgentError;
import io.runink.api.error.Problem;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records the first connection failure of a slice for each host. */
final class HostProblems {

    private static final Logger LOG = LoggerFactory.getLogger(HostProblems.class);

    /** Further hosts are not reported. */
    private static final int HOSTS_MAX = 16;

    private final String slice;
    private final List<String> granted;
    private final SequencedMap<String, Problem> byHost = new LinkedHashMap<>();

    HostProblems(String slice, List<String> granted) {
        this.slice = slice;
        this.granted = granted;
    }

    String slice() {
        return slice;
    }

    synchronized List<Problem> all() {
        return List.copyOf(byHost.values());
    }

    /** Records a request for a host that was not granted. */
    void refused(String host) {
        String shown = host.replaceAll("\\p{Cntrl}", "?");
        add(
                shown,
                AgentError.HOST_REFUSED.problem(
                        "slice '"
                                + slice
                                + "' tried to connect to '"
                                + shown
                                + "', which is not among the declared hosts: "
                                + String.join(", ", granted),
                        "if the connection is intended, declare the host with hosts=[…];"
                                + " otherwise, review the step's code"));
    }

    /** Records a failed connection to a granted host. */
    void unreachable(String host, String reason) {
        add(
                host,
                AgentError.HOST_UNREACHABLE.problem(
                        "slice '" + slice + "' could not reach '" + host + "': " + reason,
                        "check that the host accepts connections from this machine"));
    }

    private synchronized void add(String host, Problem problem) {
        if (byHost.size() < HOSTS_MAX && byHost.putIfAbsent(host, problem) == null) {
            LOG.warn("{}", problem.message());
        }
    }
}
