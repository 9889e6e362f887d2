package io.runink.tck.sharing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shares a process between this JVM and a second one. */
final class SharedFixturesTest {

    @TempDir Path registry;

    private static void sleep(FixtureDirectory directory) throws IOException {
        directory.start(new ProcessBuilder("sleep", "300"), "log");
    }

    /** Uses one fixture and leases another, until its input ends. */
    static final class OtherJvm {

        private OtherJvm() {}

        public static void main(String[] arguments) throws IOException {
            SharedFixtures fixtures = new SharedFixtures(Path.of(arguments[0]));
            System.out.println(fixtures.get("shared", SharedFixturesTest::sleep).path());
            SharedFixtures.Lease lease = fixtures.lease("leased", 2, SharedFixturesTest::sleep);
            System.out.println(lease.directory().path());
            System.in.readAllBytes();
            lease.end(() -> {});
            fixtures.leave();
        }
    }

    private Process otherJvm() throws IOException {
        return new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/java",
                        "-cp",
                        System.getProperty("java.class.path"),
                        OtherJvm.class.getName(),
                        registry.toString())
                .start();
    }

    private static FixtureDirectory next(Process jvm) throws IOException {
        return new FixtureDirectory(Path.of(jvm.inputReader().readLine()));
    }

    @Test
    void aFixtureStartsOnceAndStopsWithTheLastJvm() throws Exception {
        Process other = otherJvm();
        FixtureDirectory shared = next(other);
        FixtureDirectory taken = next(other);
        SharedFixtures fixtures = new SharedFixtures(registry);

        assertThat(fixtures.get("shared", SharedFixturesTest::sleep)).isEqualTo(shared);
        SharedFixtures.Lease second = fixtures.lease("leased", 2, SharedFixturesTest::sleep);
        assertThat(second.directory()).isNotEqualTo(taken);
        second.end(() -> {});

        other.getOutputStream().close();
        assertThat(other.waitFor()).isZero();
        SharedFixtures.Lease first = fixtures.lease("leased", 2, SharedFixturesTest::sleep);
        assertThat(first.directory()).isEqualTo(taken);
        first.end(() -> {});
        assertThat(shared.processes()).hasSize(1);
        long pid = shared.processes().getFirst().pid();

        fixtures.leave();

        assertThat(shared.path()).doesNotExist();
        assertThat(ProcessHandle.of(pid).flatMap(it -> it.info().command())).isEmpty();
    }

    @Test
    void theFixturesOfAKilledBuildAreStopped() throws Exception {
        Process other = otherJvm();
        FixtureDirectory shared = next(other);
        next(other);
        other.destroyForcibly().waitFor();
        assertThat(shared.processes()).hasSize(1);

        SharedFixtures fixtures = new SharedFixtures(registry);

        assertThat(shared.path()).doesNotExist();
        fixtures.leave();
    }

    @Test
    void theLeaseOfAKilledJvmIsReplaced() throws Exception {
        SharedFixtures fixtures = new SharedFixtures(registry);
        Process other = otherJvm();
        next(other);
        FixtureDirectory abandoned = next(other);
        other.destroyForcibly().waitFor();

        SharedFixtures.Lease lease = fixtures.lease("leased", 1, SharedFixturesTest::sleep);

        assertThat(abandoned.path()).doesNotExist();
        assertThat(lease.directory().processes()).hasSize(1);
        lease.end(() -> {});
        fixtures.leave();
    }

    @Test
    void aFixtureThatIsNotRestoredFailsItsTestAndIsReplaced() {
        SharedFixtures fixtures = new SharedFixtures(registry);
        SharedFixtures.Lease lease = fixtures.lease("leased", 1, SharedFixturesTest::sleep);

        assertThatThrownBy(() -> lease.end(() -> assertThat("changed").isEmpty()))
                .hasMessageContaining("changed");

        assertThat(lease.directory().path()).doesNotExist();
        SharedFixtures.Lease next = fixtures.lease("leased", 1, SharedFixturesTest::sleep);
        assertThat(next.directory().processes()).hasSize(1);
        next.end(() -> {});
        fixtures.leave();
    }

    @Test
    void aFixtureThatDoesNotStartIsNotShared() {
        SharedFixtures fixtures = new SharedFixtures(registry);
        SharedFixtures.Starter failing =
                _ -> {
                    throw new IOException("no port is free");
                };

        assertThatThrownBy(() -> fixtures.get("shared", failing))
                .hasRootCauseMessage("no port is free");

        assertThat(fixtures.get("shared", SharedFixturesTest::sleep).processes()).hasSize(1);
        fixtures.leave();
    }
}
