package io.runink.cli.command;

import io.runink.service.PageRequest;
import picocli.CommandLine.Option;

/**
 * Pagination options. A page starts after a key and not at an offset, so concurrent insertions and
 * deletions do not shift it.
 */
public final class PageOptions {

    @Option(
            names = "--limit",
            paramLabel = "N",
            defaultValue = "0",
            description = "Maximum number of results (default: all).")
    int limit;

    @Option(
            names = "--after",
            paramLabel = "KEY",
            description = "Start after this key: pass 'next' from the previous page.")
    String after = "";

    public PageRequest request() {
        return new PageRequest(limit, after);
    }
}
