package io.runink.slice;

import aQute.bnd.annotation.spi.ServiceConsumer;
import io.runink.slice.error.Failures;
import io.runink.slice.host.PosixLink;
import io.runink.slice.host.StepOutput;
import io.runink.slice.pipeline.SelfTime;
import io.runink.slice.plugin.SlicePlugins;
import io.runink.spi.exchange.Exchange;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceLoader;
import java.util.function.Supplier;

/** The entry point of a slice process. */
@ServiceConsumer(value = Exchange.class, resolution = "optional")
public final class SliceMain {

    /** The control channel's descriptor: the first after stdin, stdout and stderr. */
    private static final int CONTROL = 3;

    private SliceMain() {}

    /** Runs a slice on descriptor 3, with the plugins in the directory {@code runink.plugins}. */
    public static void main(String[] arguments) {
        Path plugins = Path.of(System.getProperty("runink.plugins", "/runink/plugins"));
        StepOutput.capture(SelfTime::running);
        int exit = run(CONTROL, () -> SlicePlugins.load(plugins), false);
        // Halt: threads may still be blocked on streams whose other ends remain open.
        Runtime.getRuntime().halt(exit);
    }

    /**
     * Runs a slice in this JVM, which may run others at the same time.
     *
     * @param control the descriptor of the control channel, closed when the slice finishes
     * @param folder the directory of the plugins' jars
     * @param plugins the class loader of each plugin, named after it
     * @return the exit status
     */
    public static int run(int control, Path folder, List<ClassLoader> plugins) {
        return run(control, () -> SlicePlugins.load(folder, plugins), true);
    }

    static int run(int control, Supplier<SlicePlugins> plugins, boolean inThread) {
        try (PosixLink link = new PosixLink(control)) {
            Exchange exchange =
                    ServiceLoader.load(Exchange.class, SliceMain.class.getClassLoader())
                            .findFirst()
                            .orElseThrow(() ->
                                    Failures.claim("no exchange implementation is available"));
            return new SliceRuntime(link, plugins, exchange, inThread).run();
        } catch (IOException | RuntimeException | Error e) {
            Failures.log("the slice cannot communicate with its agent", e);
            return 1;
        }
    }
}
