package io.runink.agent.depot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.agent.output.StagedFiles;
import io.runink.api.barn.BarnRecord;
import io.runink.api.command.KernelInfo;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.node.HomeReplica;
import io.runink.api.node.NodeLink;
import io.runink.api.node.NodeState;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.Plan;
import io.runink.api.plugin.Plugin;
import io.runink.api.run.QueuedRun;
import io.runink.api.run.Reach;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.barn.state.testing.Samples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the files that a node copies from another node in order to execute its runs. */
final class RunPrefetcherTest {

    @TempDir Path folder;

    /** The only other node, which ignores the first requests. */
    private record OtherNode(FileResponder files, AtomicInteger silent) implements NodeLink {

        @Override
        public boolean leads() {
            return false;
        }

        @Override
        public Optional<String> leader() {
            return Optional.of("n1");
        }

        @Override
        public List<String> others() {
            return List.of("n1");
        }

        @Override
        public CompletableFuture<byte[]> ask(String node, String topic, byte[] question) {
            if (silent.getAndDecrement() > 0) {
                return CompletableFuture.failedFuture(new IOException("cut off"));
            }
            try {
                return CompletableFuture.completedFuture(files.answer(question));
            } catch (IOException e) {
                return CompletableFuture.failedFuture(e);
            }
        }
    }

    private final AtomicInteger silent = new AtomicInteger();
    private final AtomicLong nanos = new AtomicLong();
    private volatile int buildMebibytes = 1;
    private NodePlugins there;
    private NodePlugins here;
    private FileFetcher depot;
    private RunPrefetcher copies;

    @BeforeEach
    void start() {
        there = new NodePlugins(folder.resolve("n1/plugins"));
        here = new NodePlugins(folder.resolve("n2/plugins"));
        NodeLink link =
                new OtherNode(
                        new FileResponder(
                                new KernelInfo(
                                        folder.resolve("n1"), folder, true, Instant.EPOCH, "test"),
                                there),
                        silent);
        depot =
                new FileFetcher(
                        folder.resolve("n2"),
                        HomeReplica.NONE,
                        () -> link,
                        () -> buildMebibytes,
                        nanos::get);
        copies = new RunPrefetcher(depot, here, true);
    }

    private static final BarnRecord NODE =
            new BarnRecord.NodePut(
                    new NodeState(Samples.offer("n1"), 1, NodeState.Status.READY, Instant.EPOCH));

    private static BarnRecord.RunQueued queued(String digest, String... storages) {
        Plan plan = new Plan(digest, "h", IsolationLevel.SANDBOX, List.of(), List.of());
        return new BarnRecord.RunQueued(
                new QueuedRun(new Assignment("r1", "n1", plan, 0), Instant.EPOCH, null)
                        .reaching(new Reach(new TreeSet<>(List.of(storages)), false)));
    }

    /** Records in the Barn the submission of a run that is locked to a build. */
    private void type(Plugin locked, String... storages) {
        copies.follow(opened(locked, RunStatus.PENDING));
        copies.follow(queued("sha256:00", storages));
    }

    private static BarnRecord opened(Plugin locked, RunStatus status) {
        return new BarnRecord.RunOpened(
                new RunRecord(
                        "r1",
                        "h",
                        "s",
                        "sha256:00",
                        List.of(locked.build()),
                        Instant.EPOCH,
                        status,
                        List.of(),
                        null));
    }

    private interface Condition {
        boolean holds() throws Exception;
    }

    private static void await(Condition condition) throws Exception {
        for (int i = 0; i < 1_000 && !condition.holds(); i++) {
            Thread.sleep(10);
        }
        assertThat(condition.holds()).isTrue();
    }

    @Test
    void theDagOfARunThatWaitsIsCopiedBeforeItsNodeCanBeLost() throws Exception {
        Path jar = Files.writeString(folder.resolve("compiled"), "a DAG");
        String hex = StagedFiles.sha256(jar);
        Files.createDirectories(folder.resolve("n1/dags"));
        Files.move(jar, folder.resolve("n1/dags/" + hex + ".jar"));
        Path copy = folder.resolve("n2/dags/" + hex + ".jar");
        silent.set(1);

        copies.follow(queued("sha256:" + hex));
        assertThat(copy).as("no node takes runs of others").doesNotExist();
        copies.follow(NODE);
        copies.follow(queued("sha256:" + hex));

        await(() -> Files.exists(copy));
        assertThat(copy).as("its node is asked again").hasContent("a DAG");
    }

    @Test
    void whatAPastRunLeftIsAskedForAgainAfterAWhile() throws Exception {
        Files.createDirectories(folder.resolve("n1/quarantine"));
        Files.writeString(folder.resolve("n1/quarantine/r1.jsonl"), "{}");
        Path copy = folder.resolve("n2/quarantine/r1.jsonl");
        silent.set(3);

        depot.past("r1");
        depot.past("r1");
        assertThat(silent).as("one question for each kind of file").hasValue(0);
        assertThat(copy).doesNotExist();
        nanos.addAndGet(Duration.ofSeconds(10).toNanos());
        depot.past("r1");

        assertThat(copy).hasContent("{}");
    }

    @Test
    void theBuildsThatARunIsLockedToComeFromTheNodeThatHasThem() throws Exception {
        Plugin locked = there.build("acme.tap", "a plug-in");
        copies.follow(NODE);

        type(locked, "node n1");
        type(locked, "4f6a /shared");

        await(() -> !here.received.isEmpty());
        assertThat(here.received)
                .singleElement()
                .satisfies(it -> {
                    assertThat(it.build()).isEqualTo(locked.build());
                    assertThat(it.jar()).hasContent("a plug-in");
                });
        type(locked, "4f6a /shared");
        assertThat(here.received).as("it is here").hasSize(1);
    }

    /** The run's node may be lost, and the run may then restart here. */
    @Test
    void aNodeThatStartsCopiesTheBuildsOfRunsAtWork() throws Exception {
        Plugin locked = there.build("acme.tap", "a plug-in");
        InMemoryBarn barn = new InMemoryBarn();
        barn.replay(NODE, opened(locked, RunStatus.RUNNING), queued("sha256:00", "4f6a /shared"));

        copies.follow(barn.image());

        await(() -> !here.received.isEmpty());
    }

    @Test
    void anOperatorMayForbidBuildsOfOtherNodesOrLargeOnes() throws Exception {
        Plugin large = there.build("acme.tap", "x".repeat(1024 * 1024 + 1));
        copies.follow(NODE);
        buildMebibytes = 0;
        type(large, "4f6a /shared");

        buildMebibytes = 1;
        assertThatThrownBy(() ->
                        depot.build(
                                large.name(),
                                large.sha256(),
                                (_, _) -> {
                                    throw new AssertionError("it is too large");
                                }))
                .hasMessageStartingWith("RNK-AGENT-032");
        assertThat(folder.resolve("n2/run/scratch")).isEmptyDirectory();
        assertThat(here.received).isEmpty();
    }

    @Test
    void aForgedBuildIsAsGoodAsNone() throws Exception {
        Plugin locked = there.build("acme.tap", "a plug-in");
        Files.writeString(locked.jar(), "another");

        boolean came =
                depot.build(
                        locked.name(),
                        locked.sha256(),
                        (_, _) -> {
                            throw new AssertionError("it is another");
                        });

        assertThat(came).isFalse();
    }
}
