package io.runink.servicekit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.access.Action;
import io.runink.api.access.Authorizer;
import io.runink.api.access.Principal;
import io.runink.api.access.Verdict;
import io.runink.api.barn.Barn;
import io.runink.api.barn.BarnCommand;
import io.runink.api.barn.BarnCommand.RecordDecision;
import io.runink.api.barn.BarnImage;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.evolution.Change;
import io.runink.api.herd.Herd;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.testing.ServiceBench;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AccessControlTest {

    private static final Principal ALICE = Principal.user("alice");

    @TempDir Path root;
    private ServiceBench bench;
    private ServiceContext alice;

    /** A Barn that can be read but rejects every command with one error code. */
    private record Rejecting(Barn barn, String code) implements Barn {
        @Override
        public long submit(BarnCommand command) {
            throw new RuninkException(
                    new Problem(
                            code,
                            ErrorType.RESOURCES,
                            ExitStatus.RUN_FAILED,
                            null,
                            "rejected",
                            "retry"));
        }

        @Override
        public BarnImage image() {
            return barn.image();
        }

        @Override
        public String id() {
            return barn.id();
        }

        @Override
        public Watch watch(long after, Consumer<Change> listener) {
            return barn.watch(after, listener);
        }

        @Override
        public Barn as(Principal who) {
            return this;
        }
    }

    @BeforeEach
    void permitOnlyStartingRuns() throws IOException {
        bench = new ServiceBench(root);
        bench.barn.submit(new BarnCommand.PutHerd(Herd.named("farm")));
        Authorizer policies =
                (request, _) -> new Verdict(request.what() == Action.RUN_START, "rule", "a test");
        bench.services.add(Authorizer.class, policies, () -> policies);
        alice = bench.context().as(ALICE);
    }

    private List<BarnCommand> recorded() {
        return bench.barn.commands.stream().filter(RecordDecision.class::isInstance).toList();
    }

    private void rejectCommands(String code) {
        bench.services.add(Barn.class, code, () -> new Rejecting(bench.barn, code));
    }

    @Test
    void eachDenialIsRecordedOnceWithoutTextFromTheRequest() {
        assertThatThrownBy(() -> alice.requireChange(Action.NODE_WRITE, "farm", "file:bob"))
                .hasMessageStartingWith("RNK-CLI-017");
        assertThatThrownBy(() -> alice.require(Action.LOG_READ, "bob@example.com"))
                .hasMessageStartingWith("RNK-CLI-017");
        assertThatThrownBy(() -> alice.requireSomewhere(Action.HERD_READ))
                .hasMessageStartingWith("RNK-CLI-017");

        assertThat(recorded())
                .containsExactly(
                        new RecordDecision("alice", "node.write", "farm", "", false, "rule"),
                        new RecordDecision("alice", "log.read", "*", "", false, "rule"),
                        new RecordDecision("alice", "herd.read", "*", "", false, "rule"));
    }

    @Test
    void permittedChangesAreRecordedButReadsAndFilteringAreNot() {
        assertThat(alice.may(Action.LOG_READ, "farm")).isFalse();
        alice.require(Action.RUN_START, "farm");
        alice.requireChange(Action.RUN_START, "farm", "file:1");

        assertThat(recorded())
                .containsExactly(
                        new RecordDecision("alice", "run.start", "farm", "file:1", true, "rule"));
    }

    @Test
    void withoutALeaderADenialKeepsItsErrorAndAChangeFails() {
        rejectCommands("RNK-BARN-020");

        assertThatThrownBy(() -> alice.require(Action.LOG_READ, "farm"))
                .hasMessageStartingWith("RNK-CLI-017");
        assertThatThrownBy(() -> alice.requireChange(Action.RUN_START, "farm", "file:1"))
                .hasMessageStartingWith("RNK-BARN-020");
    }

    @Test
    void withAnOlderNodeADenialKeepsItsErrorAndAChangeWarns() {
        rejectCommands("RNK-BARN-029");

        assertThatThrownBy(() -> alice.require(Action.LOG_READ, "farm"))
                .hasMessageStartingWith("RNK-CLI-017");
        alice.requireChange(Action.RUN_START, "farm", "file:1");
        assertThat(bench.warnings).extracting(Problem::code).containsExactly("RNK-BARN-029");
    }

    @Test
    void theOwnerNeedsNoBarn() {
        bench.services.remove(bench.barn);

        bench.context().requireChange(Action.NODE_WRITE, "*", "barn:restore");
        bench.context().requireSomewhere(Action.HERD_READ);
        assertThat(recorded()).isEmpty();
    }

    @Test
    void theOwnerCanChangeASettingWithoutTheBarn() {
        rejectCommands("RNK-BARN-001");

        new AccessControl(bench.services.provider())
                .recordOwnerChange(bench.caller(), Action.NODE_WRITE, "*", "config:a/b");

        assertThat(bench.warnings).extracting(Problem::code).containsExactly("RNK-CLI-081");
    }
}
