package io.runink.servicekit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.error.Problem;
import io.runink.api.run.RunMonitor;
import io.runink.api.run.RunProgress;
import io.runink.api.run.RunRecord;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.testing.FakeReplica;
import io.runink.servicekit.testing.Samples;
import io.runink.servicekit.testing.ServiceBench;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DagStoreTest {

    /** An agent that can fetch the sample DAG. */
    private record Agent(Path home) implements RunMonitor {
        @Override
        public void bringDag(String digest) {
            new DagStore(home).put(Samples.compiled("demo"));
        }

        @Override
        public Optional<RunProgress> progress(String run) {
            return Optional.empty();
        }

        @Override
        public List<Problem> spoiled(RunRecord held) {
            return List.of();
        }
    }

    @Test
    void aReplicatedDagIsAwaitedAndADeletedOneIsNotFetched(@TempDir Path root) throws IOException {
        ServiceBench bench = new ServiceBench(root);
        FakeReplica replica = new FakeReplica();
        bench.replica = replica;
        bench.barn.node = "n1";
        bench.services.add(RunMonitor.class, this, () -> new Agent(bench.home));
        assertThatThrownBy(() -> DagStore.open(bench.context(), Samples.DIGEST))
                .hasMessageContaining("was not found");

        Path jar = new DagStore(bench.home).jar(Samples.DIGEST);
        replica.missing.add(bench.home.relativize(jar).toString());
        assertThatThrownBy(() -> DagStore.open(bench.context(), Samples.DIGEST))
                .hasMessageContaining("RNK-CLI-071");

        replica.missing.set(0, "lineage/other.jsonl");
        replica.arrival = () -> new DagStore(bench.home).put(Samples.compiled("demo"));
        assertThat(DagStore.open(bench.context(), Samples.DIGEST).jar()).exists();
    }

    @Test
    void aMissingDagIsFetchedOnlyInACluster(@TempDir Path root) throws IOException {
        ServiceBench bench = new ServiceBench(root);
        bench.services.add(RunMonitor.class, this, () -> new Agent(bench.home));
        assertThatThrownBy(() -> DagStore.open(bench.context(), Samples.DIGEST))
                .hasMessageContaining("was not found");

        bench.barn.node = "n1";

        assertThat(DagStore.open(bench.context(), Samples.DIGEST).jar()).exists();
        assertThatThrownBy(() -> DagStore.open(bench.context(), "sha256:" + "0".repeat(64)))
                .hasMessageContaining("was not found");
    }
}
