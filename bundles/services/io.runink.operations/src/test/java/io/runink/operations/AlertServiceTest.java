package io.runink.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.access.Authorizer;
import io.runink.api.access.Principal;
import io.runink.api.access.Verdict;
import io.runink.api.barn.BarnCommand;
import io.runink.service.Caller;
import io.runink.service.alert.AlertService;
import io.runink.service.alert.AlertService.ReceiverName;
import io.runink.service.alert.AlertService.ReceiverRequest;
import io.runink.servicekit.testing.ServiceBench;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AlertServiceTest {

    @TempDir Path root;
    private ServiceBench bench;
    private AlertService alerts;

    @BeforeEach
    void denyAllUsers() throws IOException {
        bench = new ServiceBench(root);
        Authorizer policies = (_, _) -> new Verdict(false, "rule", "a test");
        bench.services.add(Authorizer.class, policies, () -> policies);
        alerts = bench.services.need(AlertService.class);
    }

    private static ReceiverRequest receiver(String channel, String setting) {
        return new ReceiverRequest("team", channel, List.of(setting), List.of(), List.of());
    }

    @Test
    void changingOrTestingAReceiverWithoutTheRightIsDeniedAndRecorded() {
        Caller alice = bench.caller().as(Principal.user("alice"));

        assertThatThrownBy(() -> alerts.putReceiver(alice, receiver("mail", "to=a@example.com")))
                .hasMessageStartingWith("RNK-CLI-017");
        assertThatThrownBy(() -> alerts.testReceiver(alice, new ReceiverName("unknown")))
                .hasMessageStartingWith("RNK-CLI-017");
        assertThat(bench.barn.commands)
                .hasSize(2)
                .hasOnlyElementsOfType(BarnCommand.RecordDecision.class);
    }

    @Test
    void aRemoteCallerCannotSpecifyAProgramOrACertificateFile() {
        Caller remote = Caller.remote(Principal.OWNER, bench.services.provider().kernel());

        assertThatThrownBy(() -> alerts.putReceiver(remote, receiver("command", "run=notify")))
                .hasMessageStartingWith("RNK-CLI-044");
        assertThatThrownBy(() -> alerts.putReceiver(remote, receiver("webhook", "ca=ca.pem")))
                .hasMessageStartingWith("RNK-CLI-044");
        assertThat(bench.barn.commands).isEmpty();
    }

    @Test
    void aSettingWithoutANameIsRejectedWithoutQuotingIt() {
        assertThatThrownBy(() -> alerts.putReceiver(bench.caller(), receiver("mail", "hunter2")))
                .hasMessageStartingWith("RNK-CLI-002")
                .hasMessageNotContaining("hunter2");
    }
}
