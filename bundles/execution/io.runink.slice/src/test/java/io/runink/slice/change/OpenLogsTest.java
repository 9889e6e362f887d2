package io.runink.slice.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.dag.Dag;
import io.runink.api.plan.Resources;
import io.runink.api.plan.SlicePlan;
import io.runink.api.slice.Claim;
import io.runink.api.slice.Endpoint;
import io.runink.spi.change.ChangeConnector;
import io.runink.spi.change.ChangeLog;
import io.runink.spi.change.ChangeReceiver;
import io.runink.spi.change.LogBookmark;
import io.runink.spi.connector.SourceContext;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class OpenLogsTest {

    private static final class Log implements ChangeLog {
        private boolean closed;

        @Override
        public End read(List<SourceContext> members, Duration wait, ChangeReceiver receiver) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void close() {
            closed = true;
        }
    }

    private static Map<String, String> at(String position) {
        return Map.of("n", new LogBookmark("c", Instant.now(), false, 0, position).text());
    }

    private static Claim claim(String mark, String position) {
        SlicePlan plan = new SlicePlan("s", List.of("n"), Resources.STANDARD, List.of(), "");
        Dag dag =
                new Dag(
                        Dag.FORMAT,
                        "s",
                        "",
                        new TreeMap<>(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        new TreeMap<>());
        Endpoint network = new Endpoint(Endpoint.Role.OWN_NETWORK, mark, "db:1", "", 0);
        return new Claim(
                "r",
                "h",
                1,
                "",
                plan,
                dag,
                List.of(network),
                Map.of(),
                at(position),
                List.of(),
                Set.of(),
                "r",
                true);
    }

    /** Reads a log from one position to another, and returns it. */
    private static Log read(String mark, String from, String to) {
        Object connector =
                Proxy.newProxyInstance(
                        ChangeConnector.class.getClassLoader(),
                        new Class<?>[] {ChangeConnector.class},
                        (_, _, _) -> new Log());
        Claim claim = claim(mark, from);
        ChangeLog log = OpenLogs.take(claim, (ChangeConnector) connector, "c");
        OpenLogs.release(claim, "c", log);
        OpenLogs.prepared(claim, at(to));
        return (Log) log;
    }

    @Test
    void aLogIsClosedUnlessTheAgentRetainsItsConnections() {
        assertThat(read("", "1", "2").closed).isTrue();
    }

    @Test
    void aRetainedLogContinuesOnlyFromThePositionThatItReached() {
        Log log = read(Endpoint.RETAINED, "1", "2");
        assertThat(read(Endpoint.RETAINED, "2", "3")).isSameAs(log);
        assertThat(log.closed).isFalse();

        assertThat(read(Endpoint.RETAINED, "2", "4")).isNotSameAs(log);
        assertThat(log.closed).isTrue();
    }
}
