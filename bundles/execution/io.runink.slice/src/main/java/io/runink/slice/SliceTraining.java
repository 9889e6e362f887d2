package io.runink.slice;

import io.runink.api.slice.SliceMessage;
import io.runink.json.Json;
import io.runink.posix.Posix;
import io.runink.slice.plugin.SlicePlugins;
import io.runink.slice.warmup.WarmUp;
import io.runink.spi.exchange.Exchange;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceLoader;

/**
 * Exercises the slice code once so that the JVM records which classes to put in its AOT cache. Runs
 * when a distribution is installed, never inside a slice.
 */
public final class SliceTraining {

    private static final int MESSAGE_BYTES_MAX = 1 << 20;

    private static final int SEND_MILLIS_MAX = 10_000;

    private SliceTraining() {}

    /** Runs a slice that is never claimed, then complete pipelines for every data format. */
    public static void main(String[] arguments) throws InterruptedException, IOException {
        Path plugins = Path.of(System.getProperty("runink.plugins", "/runink/plugins"));
        int[] ends = Posix.datagramPair();
        Thread slice =
                Thread.ofPlatform()
                        .start(() ->
                                SliceMain.run(ends[1], () -> SlicePlugins.load(plugins), false));
        Posix.sendText(ends[0], Json.bytes(new SliceMessage.WarmUp()), List.of(), SEND_MILLIS_MAX);
        SliceMessage said;
        do {
            byte[] message = Posix.receiveText(ends[0], MESSAGE_BYTES_MAX).orElseThrow().message();
            said = Json.read(message, SliceMessage.class);
        } while (!(said instanceof SliceMessage.Parked));
        Posix.close(ends[0]);
        slice.join();
        SlicePlugins loaded = SlicePlugins.load(plugins);
        Exchange exchange = ServiceLoader.load(Exchange.class).findFirst().orElseThrow();
        for (String scheme : loaded.schemes()) {
            SliceRuntime.rehearsal(loaded, exchange).run(scheme, WarmUp.CONDITION);
        }
    }
}
