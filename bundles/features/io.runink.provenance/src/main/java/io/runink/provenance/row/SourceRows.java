package io.runink.provenance.row;

import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.origin.InputFile;
import io.runink.api.origin.RowIndex;
import io.runink.api.origin.RowOrigin;
import io.runink.api.origin.RowPosition;
import io.runink.service.Workspace;
import io.runink.service.provenance.RowProvenance.RowRoute;
import io.runink.service.provenance.RowProvenance.SourceRow;
import io.runink.support.run.PersonalDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Describes rows of sources. */
final class SourceRows {

    private SourceRows() {}

    /**
     * Describes a row.
     *
     * @param file empty for an external system
     * @param line 0 if unknown
     */
    static SourceRow of(Node.Source source, String file, long line, boolean changed) {
        return new SourceRow(
                source.name(),
                source.uri(),
                file.isEmpty() ? null : file,
                line == 0 ? null : line,
                changed);
    }

    /** Describes the row at a position of a row index. */
    static SourceRow of(Workspace workspace, Node.Source source, RowIndex index, RowOrigin origin) {
        List<InputFile> files = index.inputs(source.name());
        long position = origin.position();
        if (files.isEmpty()) {
            return of(source, "", position, false);
        }
        boolean several = files.size() > 1;
        InputFile file = files.get(several ? RowPosition.file(position) : 0);
        return of(
                source,
                workspace.shown(Path.of(file.path())),
                several ? RowPosition.line(position) : position,
                changed(file));
    }

    /** Returns a recorded origin, without its file and line if the route does not keep them. */
    static SourceRow after(Dag dag, RowRoute route, SourceRow recorded) {
        if (RowPath.losesOrigin(dag, route)) {
            return new SourceRow(recorded.source(), recorded.uri(), null, null, false);
        }
        String file = recorded.file();
        return new SourceRow(
                recorded.source(),
                recorded.uri(),
                file == null ? null : PersonalDirectories.of(dag, "").hidden(file),
                recorded.line(),
                recorded.changed());
    }

    private static boolean changed(InputFile then) {
        Path file = Path.of(then.path());
        try {
            return Files.size(file) != then.bytes()
                    || Files.getLastModifiedTime(file).toMillis() != then.changed().toEpochMilli();
        } catch (IOException e) {
            // The file no longer exists.
            return true;
        }
    }
}
