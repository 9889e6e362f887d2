package io.runink.step.gather.block;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Performs one write at a time in another thread. Only one thread may call it at a time. */
final class BackgroundWriter implements AutoCloseable {

    interface Write {
        void run() throws IOException;
    }

    private CompletableFuture<Void> current = CompletableFuture.allOf();

    /** Starts a write. The previous one must have been awaited. */
    void start(Write write) {
        current =
                CompletableFuture.runAsync(
                        () -> {
                            try {
                                write.run();
                            } catch (IOException e) {
                                throw new CompletionException(e);
                            }
                        },
                        it -> Thread.ofPlatform().daemon().name("runink-spill").start(it));
    }

    /** Waits for the last write, and throws its original failure, which may have an error code. */
    void await() throws IOException {
        try {
            current.join();
        } catch (CompletionException e) {
            switch (e.getCause()) {
                case IOException cause -> throw cause;
                case RuntimeException cause -> throw cause;
                case Error cause -> throw cause;
                case null, default -> throw e;
            }
        }
    }

    /** Waits until the resources of the last write can be released. */
    @Override
    public void close() {
        current.handle((_, _) -> true).join();
    }
}
