package io.runink.cli.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.run.RunProgress;
import io.runink.api.run.WaitReason;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

final class ProgressTest {

    private final StringWriter said = new StringWriter();
    private long now;

    private Console console(boolean terminal) {
        EscapingWriter writer = new EscapingWriter(said);
        return new Console(
                writer,
                writer,
                false,
                terminal,
                new NumberFormatter(StandardCharsets.US_ASCII),
                terminal,
                _ -> {});
    }

    private void after(long millis) {
        now += millis * 1_000_000;
    }

    @Test
    void saysALineEveryFiveSecondsToALog() {
        try (Progress progress = new Progress(console(false), () -> now)) {
            progress.rows(10, 1000);
            after(4_999);
            progress.rows(400, 1000);
            after(1);
            progress.rows(500, 1000);
            after(1_000);
            progress.rows(600, 1000);
        }
        assertThat(said.toString().lines()).containsExactly("500 of 1000 rows, 100 rows/s");
    }

    @Test
    void staysInPlaceOnATerminalAndLeavesNothing() {
        try (Progress progress = new Progress(console(true), () -> now)) {
            after(1_000);
            progress.progress(new RunProgress(2000, 1990, 10, 500, 1000));
        }
        assertThat(said)
                .hasToString(
                        "\r\u001b[Kread 2000, written 1990, quarantined 10, 50 % of the input,"
                                + " 2000 rows/s\r\u001b[K");
    }

    @Test
    void saysOnceWhyARunWaits() {
        try (Progress progress = new Progress(console(false), () -> now)) {
            progress.waits(new WaitReason(WaitReason.Cause.NONE, "it is about to start", ""));
            progress.waits(new WaitReason(WaitReason.Cause.QUOTA, "quota", "raise it"));
            progress.waits(new WaitReason(WaitReason.Cause.ORDER, "others", ""));
            after(5_000);
            progress.waits(new WaitReason(WaitReason.Cause.QUOTA, "quota", "raise it"));
            progress.waits(new WaitReason(WaitReason.Cause.NO_ROOM, "full", ""));
        }
        assertThat(said.toString().lines())
                .containsExactly("waiting: quota; raise it", "waiting: full");
    }

    @Test
    void keepsQuietAboutATotalItDoesNotKnow() {
        try (Progress progress = new Progress(console(false), () -> now)) {
            after(5_000);
            progress.progress(new RunProgress(10, 9, 1, 500, 0));
        }
        assertThat(said.toString()).doesNotContain("%");
    }

    @Test
    void countsThePartsOfATask() {
        try (Progress progress = new Progress(console(false), () -> now)) {
            after(5_000);
            progress.progress(
                    new RunProgress(0, 0, 0, 0, 0).withParts(new RunProgress.PartCount(3, 28)));
        }
        assertThat(said.toString().lines())
                .containsExactly("running the task: 3 of 28 parts finished");
    }
}
