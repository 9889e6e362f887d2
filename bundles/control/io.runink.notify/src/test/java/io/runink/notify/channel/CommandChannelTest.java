package io.runink.notify.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CommandChannelTest {

    @TempDir Path folder;

    private final CommandChannel channel = new CommandChannel();

    @Test
    void theProgramReadsTheNoticeAndNoShellDoes() throws IOException {
        Path got = folder.resolve("got");

        send("cat > " + got + "; env > " + folder.resolve("env") + "; echo $# >> " + got);

        assertThat(Files.readString(got))
                .contains("\"key\":\"failed/r1\"", "<b>$(id)</b>")
                .endsWith("0\n");
        assertThat(Files.readString(folder.resolve("env"))).doesNotContain("JAVA");
    }

    @Test
    void howItEndsDecides() throws IOException {
        send("exit 0");

        assertThatThrownBy(() -> send("exit 3")).hasMessageContaining("exited with status 3");
        assertThatThrownBy(() ->
                        channel.send(
                                FakeSettings.message(),
                                new FakeSettings(
                                        channel.descriptor(),
                                        Map.of("path", folder.resolve("none").toString()))))
                .isInstanceOf(IOException.class);
    }

    private void send(String script) throws IOException {
        Path program = folder.resolve("program");
        Files.writeString(program, "#!/bin/sh\n" + script + "\n");
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        channel.send(
                FakeSettings.message(),
                new FakeSettings(channel.descriptor(), Map.of("path", program.toString())));
    }
}
