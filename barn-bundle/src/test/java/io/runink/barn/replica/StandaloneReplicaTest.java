package io.runink.barn.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.node.HomeReplica;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

final class StandaloneReplicaTest {
    private final HomeReplica replica = new StandaloneReplica();
    private final AtomicInteger content = new AtomicInteger();

    private int increment() {
        int seen = content.get();
        // A nested change must not release the file.
        int next = replica.change(List.of(Path.of("./a")), () -> seen + 1);
        LockSupport.parkNanos(1000);
        return content.getAndSet(next);
    }

    @Test
    void concurrentChangesOfOneFileLoseNoUpdate() {
        try (ExecutorService threads = Executors.newFixedThreadPool(4)) {
            for (int i = 0; i < 500; i++) {
                threads.execute(() -> replica.change(List.of(Path.of("a")), this::increment));
            }
        }

        assertThat(content).hasValue(500);
    }
}
