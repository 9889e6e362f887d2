package io.runink.barn;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.barn.state.State;
import io.runink.barn.state.testing.Samples;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A standalone Barn has no port that other users of the machine could reach. */
final class NoTransportIT {

    /** The state of a listening socket in {@code /proc/net/tcp}. */
    private static final String LISTENS = "0A";

    @TempDir Path home;

    @Test
    @EnabledOnOs(OS.LINUX)
    void aloneItListensNowhere() throws IOException {
        Set<String> before = listening();
        try (RaftBarn barn = RaftBarn.open(home.resolve("alone"), Samples.POLICIES)) {
            barn.submit(Samples.herd("farm"));

            assertThat(listening()).isEqualTo(before);
        }
        try (RaftBarn _ =
                RaftBarn.open(TestCluster.of(home, State.EMPTY, 1).folder(1), Samples.POLICIES)) {
            assertThat(listening()).as("a node among others").hasSize(before.size() + 1);
        }
    }

    /** Returns the inodes of the listening sockets of this process. */
    private static Set<String> listening() throws IOException {
        Set<String> own = new TreeSet<>();
        try (Stream<Path> descriptors = Files.list(Path.of("/proc/self/fd"))) {
            for (Path descriptor : descriptors.toList()) {
                // A descriptor that was closed in the meantime has no target.
                if (Files.exists(descriptor, java.nio.file.LinkOption.NOFOLLOW_LINKS)) {
                    own.add(Files.readSymbolicLink(descriptor).toString());
                }
            }
        }
        Set<String> listening = new TreeSet<>();
        for (String table : new String[] {"tcp", "tcp6"}) {
            for (String line : Files.readAllLines(Path.of("/proc/self/net", table))) {
                String[] fields = line.strip().split("\\s+", -1);
                if (fields[3].equals(LISTENS) && own.contains("socket:[" + fields[9] + "]")) {
                    listening.add(fields[9]);
                }
            }
        }
        return listening;
    }

    /** Ratis also steps down automatically after a long pause of the JVM. */
    @Test
    void aReadWaitsForTheNextElection() throws Exception {
        try (RaftBarn barn = RaftBarn.open(home, Samples.POLICIES)) {
            barn.submit(Samples.herd("farm"));
            RaftServer server = (RaftServer) field(field(barn, "node"), "server");
            RaftGroupId group = server.getGroupIds().iterator().next();
            long term = server.getDivision(group).getInfo().getCurrentTerm();

            server.transferLeadership(
                    new TransferLeadershipRequest(
                            ClientId.randomId(), server.getId(), group, 1, null, 30_000));

            assertThat(barn.image().herds()).containsKey("farm");
            assertThat(server.getDivision(group).getInfo().getCurrentTerm()).isGreaterThan(term);
        }
    }

    private static Object field(Object owner, String name) throws ReflectiveOperationException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(owner);
    }
}
