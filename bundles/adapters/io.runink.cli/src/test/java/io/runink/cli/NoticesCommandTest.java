package io.runink.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.barn.BarnCommand;
import io.runink.api.herd.Herd;
import io.runink.api.notice.ChannelDescriptor;
import io.runink.api.notice.ChannelDescriptor.Setting;
import io.runink.api.notice.Delivery;
import io.runink.api.notice.Notice;
import io.runink.api.notice.Notifier;
import io.runink.api.notice.Receiver;
import io.runink.cli.CliFixture.Result;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NoticesCommandTest {

    private static final Instant PAST = Instant.parse("2026-01-01T00:00:00Z");

    @TempDir Path root;
    private CliFixture bench;
    private final List<Receiver> asked = new ArrayList<>();

    /** Treats every receiver as valid and reachable. */
    private final class Reached implements Notifier {
        @Override
        public List<ChannelDescriptor> channels() {
            return List.of(
                    new ChannelDescriptor(
                            "webhook",
                            "posts JSON",
                            List.of(
                                    Setting.required("url", ".*", "a URL"),
                                    Setting.secret("key", "HERD/NAME"))));
        }

        @Override
        public void check(Receiver receiver) {
            asked.add(receiver);
        }

        @Override
        public void test(Receiver receiver) {
            asked.add(receiver);
        }
    }

    @BeforeEach
    void bench() throws Exception {
        bench = new CliFixture(root);
        bench.services.add(Notifier.class, this, Reached::new);
        bench.barn.submit(new BarnCommand.PutHerd(Herd.named("demo")));
    }

    private void raise(String run) {
        bench.barn.submit(
                new BarnCommand.RaiseNotice(
                        new Notice(
                                "failed/" + run,
                                Notice.Kind.FAILED,
                                "demo",
                                "daily-" + run,
                                run,
                                "RNK-X-001: it broke; mend it",
                                PAST,
                                "local")));
    }

    @Test
    void aReceiverIsPutTriedAndRemoved() {
        assertThat(bench.run("receivers", "list").out()).contains("No receivers yet");
        assertThat(bench.run("receivers", "channels").out()).contains("webhook", "required");

        Result put =
                bench.run(
                        "receivers",
                        "put",
                        "ops",
                        "webhook",
                        "url=http://h/?a=b",
                        "key=demo/hook",
                        "--kind",
                        "failed",
                        "--json");

        assertThat(put.err()).isEmpty();
        assertThat(put.json())
                .containsEntry("name", "ops")
                .containsEntry("kinds", List.of("failed"))
                .extracting("settings")
                .hasToString("{key=demo/hook, url=http://h/?a=b}");
        assertThat(bench.run("notices", "test", "ops").out()).contains("Delivered the test alert");
        assertThat(asked).hasSize(2);
        assertThat(bench.run("receivers", "list").out()).contains("ops", "webhook", "demo/hook");
        assertThat(bench.run("receivers", "remove", "ops").status()).isZero();
        assertThat(bench.barn.image().automation().receivers()).isEmpty();
    }

    @Test
    void noticesAreShownUntilTheyAreAcknowledged() {
        assertThat(bench.run("notices", "list").out()).contains("No unacknowledged alerts");
        raise("r1");
        raise("r2");

        assertThat(bench.run("notices", "list").out())
                .contains("2026-01-01T00:00:00Z", "daily-r1", "failed/r2");
        assertThat(bench.run("notices", "show", "r1").out()).contains("it broke; mend it");
        assertThat(bench.run("notices", "ack", "r1").out()).contains("1 notice acknowledged");
        assertThat(bench.run("notices", "list").out()).doesNotContain("failed/r1");
        assertThat(bench.run("notices", "list", "--all", "--json").out()).contains("failed/r1");
        assertThat(bench.run("notices", "ack", "--all", "--json").json())
                .containsEntry("acknowledged", List.of("failed/r2"));
    }

    @Test
    void doctorNamesWhoWasNotReachedForLong() {
        assertThat(bench.run("doctor").out()).contains("0 receivers");
        bench.run("receivers", "put", "ops", "webhook", "url=http://h/");
        raise("r1");

        assertThat(bench.run("notices", "list").out()).contains("NOT SENT TO", "ops");
        assertThat(bench.run("doctor").out()).contains("delivery is overdue: ops");
    }

    @Test
    void doctorNamesAReceiverThatRejectedItsLatestAlert() {
        bench.run("receivers", "put", "ops", "webhook", "url=http://h/");
        raise("r1");
        report(new Delivery(Delivery.State.REJECTED, PAST, "status 410", null));

        assertThat(bench.run("doctor").out()).contains("the latest alert was rejected by: ops");
        bench.run("notices", "ack", "r1");
        assertThat(bench.run("doctor").out()).contains("1 receiver");
    }

    @Test
    void theDeliveryStateIsShownForReceiversAndAlerts() {
        bench.run("receivers", "put", "ops", "webhook", "url=http://h/");
        raise("r1");
        assertThat(bench.run("receivers", "list").out()).contains("pending (1)");

        report(new Delivery(Delivery.State.RETRYING, PAST, "status 503", PAST.plusSeconds(10)));
        String retrying = "retrying, next attempt at 2026-01-01T00:00:10Z\n    status 503";
        assertThat(bench.run("receivers", "list").out()).contains("retrying (1)", retrying);
        assertThat(bench.run("notices", "show", "r1").out()).contains("to ops: " + retrying);

        report(new Delivery(Delivery.State.REJECTED, PAST, "status 400", null));
        assertThat(bench.run("today").out())
                .contains("ops (rejected)", "Receiver 'ops': rejected at", "status 400");
        bench.run("notices", "ack", "r1");
        assertThat(bench.run("today").out()).doesNotContain("Receiver");
    }

    private void report(Delivery delivery) {
        bench.barn.submit(
                new BarnCommand.ReportDelivery("failed/r1", "ops", delivery.error(), delivery));
    }

    @ParameterizedTest
    @CsvSource({
        "notices ack, 2, RNK-CLI-002",
        "notices ack --all r1, 2, RNK-CLI-002",
        "notices show r1, 3, RNK-CLI-028",
        "notices test opps, 3, RNK-CLI-029",
        "receivers put Ops webhook url=x, 2, RNK-CLI-002",
        "receivers put ops webhook url, 2, RNK-CLI-002",
        "receivers put ops webhook --kind bad, 2, RNK-CLI-002",
        "receivers remove ops, 3, RNK-BARN-043",
    })
    void refusesWhatItCannotMean(String words, int status, String code) {
        Result refused = bench.run(words.split(" "));

        assertThat(refused.err()).startsWith(code);
        assertThat(refused.status()).isEqualTo(status);
    }
}
