package io.runink.agent.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.agent.runtime.store.RuntimeStore;
import io.runink.agent.runtime.store.RuntimeStore.BuildKey;
import io.runink.agent.scratch.ScratchDirectory;
import io.runink.api.herd.IsolationLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RuntimeStoreTest {

    private static final BuildKey KEY = new BuildKey("ab".repeat(32), "");
    private static final Instant USED = Instant.parse("2026-01-01T00:00:00Z");

    @TempDir Path home;

    // apache/airflow#33355: a half-built environment stays in the cache.
    @Test
    void anInterruptedBuildIsNeverFoundAndIsRemoved() throws IOException {
        RuntimeStore store = new RuntimeStore(home);
        Path directory = store.create(KEY);
        Files.createDirectories(directory.resolve("env/bin"));
        assertThat(store.find(KEY)).isEmpty();
        assertThat(store.withdraw(Instant.MIN, KEY.text()::equals)).isEmpty();
        assertThat(store.withdraw(Instant.MIN, _ -> false))
                .containsExactly(new ScratchDirectory(directory));
    }

    @Test
    void aRuntimeIsRetainedWhileItIsUsed() throws Exception {
        RuntimeStore store = new RuntimeStore(home);
        Path directory = store.create(KEY);
        Path env = Files.createDirectory(directory.resolve("env"));
        store.publish(KEY, "ml", directory);
        store.touch(KEY, USED);
        assertThat(store.withdraw(USED, _ -> false)).isEmpty();
        assertThat(store.withdraw(USED.plusSeconds(1), KEY.text()::equals)).isEmpty();
        assertThat(store.find(KEY)).contains(env);
        assertThat(store.withdraw(USED.plusSeconds(1), _ -> false))
                .containsExactly(new ScratchDirectory(directory));
        assertThat(store.built()).isEmpty();

        Files.delete(env);
        Files.createSymbolicLink(env, home);
        Files.writeString(
                home.resolve("runtimes/" + KEY.text() + ".json"),
                "{\"directory\":\"" + directory + "\",\"bytes\":0}");
        assertThat(store.find(KEY)).as("a link is not an environment").isEmpty();
    }

    @Test
    void onlySandboxedBuildsAreShared() {
        assertThat(BuildKey.of("d", "a", IsolationLevel.FULL))
                .isEqualTo(BuildKey.of("d", "b", IsolationLevel.SANDBOX))
                .isNotEqualTo(BuildKey.of("d", "a", IsolationLevel.PROCESS));
        assertThat(BuildKey.of("d", "a", IsolationLevel.PROCESS))
                .isNotEqualTo(BuildKey.of("d", "b", IsolationLevel.PROCESS));
    }

    @Test
    void anUnusableDirectoryIsReported() throws IOException {
        Files.writeString(home.resolve("runtimes"), "");
        assertThatThrownBy(() -> new RuntimeStore(home).create(KEY))
                .hasMessageStartingWith("RNK-RUNTIME-008");
    }
}
