package io.runink.control.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.barn.BarnRecord;
import io.runink.api.barn.BarnRecord.RunOpened;
import io.runink.api.barn.BarnRecord.RunQueued;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.node.NodeOffer;
import io.runink.api.plan.ClusterImage.AgentCapacity;
import io.runink.api.plugin.Plugin;
import io.runink.api.plugin.Plugins;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.barn.state.testing.Samples;
import io.runink.spi.isolation.Capabilities;
import io.runink.spi.isolation.LaunchSpec;
import io.runink.spi.isolation.Launcher;
import io.runink.spi.isolation.SliceProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class LocalOfferTest {

    private static final String FILE = NodeOffer.file("ab");

    private final List<Plugin> kept = new ArrayList<>();
    private final Set<String> files = new HashSet<>();
    private final LocalOffer own =
            new LocalOffer(
                    new AgentCapacity("n1", 1, 1),
                    new Sandboxes(),
                    new KeptPlugins(),
                    new TreeMap<>(),
                    files::contains);

    private static RunOpened opened(Plugin locked) {
        return new RunOpened(
                new RunRecord(
                        "r1",
                        "farm",
                        "s",
                        "sha256:d",
                        List.of(locked.build()),
                        Samples.START,
                        RunStatus.PENDING,
                        List.of(),
                        null));
    }

    /** Otherwise a run that is locked to a pinned build could not start on any node. */
    @Test
    void buildsBesideTheInstalledOnesAreOfferedAsSoonAsARunNeedsThem() throws Exception {
        Plugin build =
                new Plugin("acme.tap", "2.0.0", "00", Path.of("p.jar"), List.of(), List.of());
        assertThat(own.now().plugins()).isEmpty();
        assertThat(own.learn(opened(build))).as("it is not here").isFalse();

        kept.add(build);

        assertThat(own.learn(opened(build))).isTrue();
        assertThat(own.now().plugins()).containsExactly("acme.tap 2.0.0 00");
        assertThat(own.learn(opened(build))).isFalse();
    }

    @Test
    void aFileThatACommandNeedsIsOfferedOnceItIsHere() throws Exception {
        BarnRecord queued = new RunQueued(Samples.enqueue("r1", false, FILE).queued());
        assertThat(own.learn(queued)).isTrue();
        assertThat(own.now().storages()).containsExactly("node n1");

        files.add(FILE);

        assertThat(own.now().storages()).containsExactly("file ab", "node n1");
        own.learn(
                new BarnRecord.RunEnded(
                        "r1", RunStatus.COMPLETED, Samples.report("r1", RunStatus.COMPLETED)));
        assertThat(own.now().storages()).as("the next run needs it").contains("file ab");
    }

    @Test
    void aBuildThatIsTooOldForARollbackIsOfferedUntilItsRunEnds() throws Exception {
        Plugin old = new Plugin("acme.tap", "1.0.0", "01", Path.of("p.jar"), List.of(), List.of());
        own.learn(opened(old));
        assertThat(own.now().plugins()).containsExactly(old.build());

        own.learn(
                new BarnRecord.RunEnded(
                        "r1", RunStatus.COMPLETED, Samples.report("r1", RunStatus.COMPLETED)));
        assertThat(own.now().plugins()).isEmpty();
    }

    private static final class Sandboxes implements Launcher {
        @Override
        public Capabilities capabilities() {
            return new Capabilities(
                    List.of(new Capabilities.Level(IsolationLevel.SANDBOX, "test")),
                    List.of(),
                    List.of());
        }

        @Override
        public List<Capabilities.Mechanism> mechanisms() {
            return List.of();
        }

        @Override
        public SliceProcess launch(LaunchSpec spec) {
            throw new UnsupportedOperationException();
        }
    }

    private final class KeptPlugins implements Plugins {
        @Override
        public List<Plugin> installed() {
            return List.of();
        }

        @Override
        public Optional<Path> jar(String name, String sha256) {
            return Optional.of(Path.of("p.jar")).filter(_ -> sha256.equals("01"));
        }

        @Override
        public List<Plugin> kept() {
            return kept;
        }

        @Override
        public List<Plugin> catalogue() {
            return List.of();
        }

        @Override
        public Plugin install(String nameOrFile) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Plugin remove(String name) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Map<String, String> configuration(String plugin) {
            return Map.of();
        }

        @Override
        public void configure(String plugin, String key, String value) {
            throw new UnsupportedOperationException();
        }
    }
}
