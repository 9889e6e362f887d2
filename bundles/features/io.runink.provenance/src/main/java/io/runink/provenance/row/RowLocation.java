package io.runink.provenance.row;

import io.runink.service.Workspace;
import java.nio.file.Path;

/**
 * A line of a file, in the notation of compilers: {@code out/orders.csv:42}.
 *
 * @param file absolute
 * @param shown the path for display
 * @param line from 1
 */
public record RowLocation(Path file, String shown, long line) {

    public static RowLocation of(Workspace workspace, Path file, long line) {
        return new RowLocation(file, workspace.shown(file), line);
    }

    @Override
    public String toString() {
        return shown + ":" + line;
    }
}
