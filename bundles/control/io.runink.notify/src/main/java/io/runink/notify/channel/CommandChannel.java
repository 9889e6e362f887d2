package io.runink.notify.channel;

import io.runink.api.notice.ChannelDescriptor;
import io.runink.api.notice.ChannelDescriptor.Setting;
import io.runink.spi.notice.ChannelSettings;
import io.runink.spi.notice.Message;
import io.runink.spi.notice.NoticeChannel;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;

/**
 * Runs an operator's program with the alert as JSON on standard input. It uses no shell and no
 * arguments, so the content of an alert is never executed.
 */
@Component
public final class CommandChannel implements NoticeChannel {

    private static final int SECONDS_MAX = 30;

    private static final ChannelDescriptor DESCRIPTOR =
            new ChannelDescriptor(
                    "command",
                    "runs a program on the node and passes it JSON",
                    List.of(Setting.required("path", "/\\S+", "absolute path of a program")));

    /** Called by Declarative Services. */
    @Activate
    public CommandChannel() {}

    @Override
    public ChannelDescriptor descriptor() {
        return DESCRIPTOR;
    }

    @Override
    public void send(Message message, ChannelSettings settings) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(settings.text("path"));
        // The kernel's environment may contain secrets.
        Map<String, String> environment = builder.environment();
        environment.keySet().retainAll(List.of("PATH", "HOME", "LANG", "TZ"));
        Process process =
                builder.redirectOutput(Redirect.DISCARD).redirectError(Redirect.DISCARD).start();
        try (OutputStream in = process.getOutputStream()) {
            in.write(AlertPayload.json(message));
        } catch (IOException e) {
            // The program need not read its input; only its exit status matters.
        }
        try {
            if (!process.waitFor(SECONDS_MAX, TimeUnit.SECONDS)) {
                throw new IOException("the program did not exit within " + SECONDS_MAX + " s");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the server stopped");
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
        if (process.exitValue() != 0) {
            throw new IOException("the program exited with status " + process.exitValue());
        }
    }
}
