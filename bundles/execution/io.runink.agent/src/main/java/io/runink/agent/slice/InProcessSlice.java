package io.runink.agent.slice;

import io.runink.posix.Posix;
import io.runink.spi.isolation.ControlChannel;
import io.runink.spi.isolation.SliceExit;
import io.runink.spi.isolation.SliceProcess;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A slice at isolation level {@code none}: the slice runtime in a thread of the kernel's JVM, with
 * the class loaders of {@link InProcessCode}. For tests; it is not sandboxed, and killing it only
 * closes its channel.
 */
final class InProcessSlice implements SliceProcess {

    private final ControlChannel control;
    private final CompletableFuture<SliceExit> exit = new CompletableFuture<>();

    private InProcessSlice(ControlChannel control) {
        this.control = control;
    }

    /**
     * Starts a slice.
     *
     * @param folder the directory with links to the jars
     */
    static InProcessSlice start(
            String name, InProcessCode code, Path folder, List<SliceLauncher.Jar> jars)
            throws IOException {
        ClassLoader runtime = code.runtime();
        List<ClassLoader> plugins = new ArrayList<>();
        List<URLClassLoader> own = new ArrayList<>();
        for (SliceLauncher.Jar jar : jars) {
            URLClassLoader loader = code.plugin(jar);
            plugins.add(loader);
            if (!jar.builtIn()) {
                own.add(loader);
            }
        }
        SeqPacketChannel.Pair pair = SeqPacketChannel.pair();
        InProcessSlice slice = new InProcessSlice(pair.agent());
        CompletableFuture<Void> _ = slice.exit.thenRun(() -> own.forEach(InProcessCode::close));
        Thread thread =
                new Thread(
                        () -> slice.run(runtime, pair.descriptor(), folder, plugins),
                        "slice-" + name);
        thread.setContextClassLoader(runtime);
        thread.setDaemon(true);
        thread.start();
        return slice;
    }

    private void run(ClassLoader runtime, int descriptor, Path folder, List<ClassLoader> plugins) {
        int status = 70;
        try {
            Object code =
                    runtime.loadClass("io.runink.slice.SliceMain")
                            .getMethod("run", int.class, Path.class, List.class)
                            .invoke(null, descriptor, folder, plugins);
            status = code instanceof Integer number ? number : status;
        } catch (ReflectiveOperationException e) {
            // The runtime reports details over its channel; the status only signals failure.
            status = 70;
        } finally {
            exit.complete(new SliceExit(status, 0, false, 0));
        }
    }

    @Override
    public long pid() {
        return ProcessHandle.current().pid();
    }

    @Override
    public long uid() {
        return Posix.uid();
    }

    @Override
    public ControlChannel control() {
        return control;
    }

    @Override
    public CompletableFuture<SliceExit> exit() {
        return exit;
    }

    @Override
    public void kill() {
        control.close();
    }

    @Override
    public void close() {
        control.close();
    }
}
