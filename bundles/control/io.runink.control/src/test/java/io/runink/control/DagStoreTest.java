package io.runink.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.RunPolicy;
import io.runink.api.node.HomeReplica;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DagStoreTest {

    private static final Instant NOW = Instant.parse("2026-12-20T12:00:00Z");

    /** The digest of {@code print()}. */
    private static final String SHA256 =
            "525d513313416cf187f44fa87e1753ee6d11552c22097537ddc32b4ed34fa68f";

    @TempDir Path home;

    @Test
    void aDagThatIsThereIsAsNewAsItsLastRun() throws IOException {
        Path jar = Files.writeString(home.resolve("a.jar"), "jar");
        Dag dag =
                new Dag(
                        Dag.FORMAT,
                        "orders",
                        "demo",
                        new TreeMap<>(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        new TreeMap<>(),
                        RunPolicy.NONE,
                        new TreeMap<>());
        DagArchive archive = new DagArchive(dag, "sha256:ab", jar);
        DagStore store = new DagStore(home, Clock.fixed(NOW, ZoneOffset.UTC), HomeReplica.NONE);
        Path kept = home.resolve("dags/ab.jar");

        store.keep(archive);
        Files.setLastModifiedTime(kept, FileTime.from(Instant.EPOCH));
        store.keep(archive);

        assertThat(kept).hasContent("jar");
        assertThat(Files.getLastModifiedTime(kept).toInstant()).isEqualTo(NOW);
    }

    /** Other nodes copy it from here. */
    @Test
    void aFileOfACommandIsKeptAsItWasCompiled(@TempDir Path workspace) throws IOException {
        DagStore store = new DagStore(home, Clock.fixed(NOW, ZoneOffset.UTC), HomeReplica.NONE);
        Path file = Files.writeString(workspace.resolve("a.py"), "print()");
        Path secret = Files.writeString(home.resolve("a.py"), "print()");

        assertThat(store.keep(file, "00")).as("it has changed").isFalse();
        assertThat(store.keep(workspace.resolve("b.py"), SHA256)).as("it is not there").isFalse();
        assertThat(store.keep(secret, SHA256)).as("it is in the home").isFalse();
        assertThat(home.resolve("dags/" + SHA256 + ".file")).doesNotExist();
        assertThat(store.keep(file, SHA256)).isTrue();

        assertThat(home.resolve("dags/" + SHA256 + ".file")).hasContent("print()");
    }
}
