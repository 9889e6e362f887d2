package io.runink.slice;

import io.runink.spi.engine.RunnerMain;
import java.io.IOException;

/**
 * The entry point of a local engine's process. It is in this module because the class cache of
 * slices is valid only for the main module that it was trained with.
 */
public final class LocalRunnerMain {

    private LocalRunnerMain() {}

    /** Lets the runner call {@link TaskMain}, and then serves requests like {@link RunnerMain}. */
    public static void main(String[] arguments) throws IOException {
        TaskMain.class
                .getModule()
                .addExports(TaskMain.class.getPackageName(), RunnerMain.class.getModule());
        RunnerMain.main(arguments);
    }
}
