package io.runink.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.barn.BarnCommand;
import io.runink.api.herd.Herd;
import io.runink.service.gateway.ChangeFeed;
import io.runink.service.gateway.ChangeFeed.ChangeEvent;
import io.runink.servicekit.testing.ServiceBench;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DefaultChangeFeedTest {

    private ServiceBench bench;

    @BeforeEach
    void create(@TempDir Path root) throws IOException {
        bench = new ServiceBench(root);
    }

    private ChangeFeed.Subscription subscribe(long after, String topic) {
        return bench.services
                .need(ChangeFeed.class)
                .subscribe(bench.caller(), new ChangeFeed.ChangeQuery(List.of(topic), after));
    }

    private long put(String herd) {
        return bench.barn.submit(new BarnCommand.PutHerd(Herd.named(herd)));
    }

    @Test
    void deliversPastAndNewChangesAfterARevision() throws InterruptedException {
        long first = put("one");
        long second = put("two");
        try (ChangeFeed.Subscription changes = subscribe(first, "")) {
            assertThat(changes.next(Duration.ofSeconds(30)))
                    .isEqualTo(new ChangeEvent(second, "herds/two"));
            assertThat(changes.next(Duration.ZERO)).isNull();
            long third = put("three");
            assertThat(changes.next(Duration.ofSeconds(30)))
                    .isEqualTo(new ChangeEvent(third, "herds/three"));
        }
    }

    @Test
    void omitsOtherTopics() throws InterruptedException {
        try (ChangeFeed.Subscription changes = subscribe(-1, "herds/one")) {
            put("ones");
            long revision = put("one");
            assertThat(changes.next(Duration.ofSeconds(30)))
                    .isEqualTo(new ChangeEvent(revision, "herds/one"));
        }
    }

    @Test
    void anUnknownRevisionInvalidatesAllResources() throws InterruptedException {
        long revision = put("one");
        try (ChangeFeed.Subscription changes = subscribe(999_999, "runs")) {
            assertThat(changes.next(Duration.ofSeconds(30)))
                    .isEqualTo(new ChangeEvent(revision, ""));
        }
    }
}
