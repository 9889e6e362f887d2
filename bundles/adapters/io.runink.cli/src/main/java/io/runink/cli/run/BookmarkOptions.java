package io.runink.cli.run;

import io.runink.service.launch.RunLauncher;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that control the bookmarks of incremental sources. */
final class BookmarkOptions {

    @Option(
            names = "--again",
            description =
                    "Read incremental sources ('since') in full, including rows that earlier runs"
                            + " have read.")
    boolean all;

    @Option(
            names = "--again-from",
            paramLabel = "[SOURCE=]VALUE",
            description =
                    "In addition to new rows, reread those whose 'since' column is at least this"
                            + " value.")
    @Nullable String from;

    @Option(
            names = "--keep-bookmarks",
            arity = "0..1",
            paramLabel = "SINK_URI",
            description =
                    "Continue from the stored bookmarks even if a source or its sinks changed. If"
                            + " the sinks had different bookmarks, SINK_URI selects which to"
                            + " use.")
    @Nullable String keep;

    RunLauncher.RereadOptions request() {
        return new RunLauncher.RereadOptions(all, from, keep);
    }
}
