package io.runink.slice.engine;

import io.runink.api.slice.PartAnswer;
import io.runink.api.slice.SourcePart;
import io.runink.slice.part.SlicePart;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;

/**
 * Corrects the start positions of parts. Files are split at line ends, which may be inside a row;
 * the preceding part then reports where the next row starts.
 */
final class RowStarts {

    private final List<SourcePart> cuts;
    private final List<SourcePart> parts;

    private final Opener opener;

    /** Opens the file of a part at the part's offset. */
    interface Opener {
        InputStream open(SourcePart part) throws IOException;
    }

    RowStarts(List<SourcePart> cuts, Opener opener) {
        this.opener = opener;
        this.cuts = List.copyOf(cuts);
        this.parts = new ArrayList<>(cuts);
    }

    /** Returns the parts with their current start positions. */
    List<SourcePart> parts() {
        return List.copyOf(parts);
    }

    /**
     * Moves each part that does not start at the row reported by its predecessor. The first
     * misplaced part always reaches its final position, so there are at most as many rounds as
     * parts.
     *
     * @param answers the results of all parts
     * @return the indexes of the parts to evaluate again
     */
    List<Integer> move(List<PartAnswer> answers) throws IOException {
        List<Integer> moved = new ArrayList<>();
        for (int i = 1; i < parts.size(); i++) {
            PartAnswer before = answers.get(i - 1);
            SourcePart part = parts.get(i);
            // A predecessor that just moved may report a different row when evaluated again.
            boolean known =
                    before.problems().isEmpty() && (moved.isEmpty() || moved.getLast() != i - 1);
            if (part.from() == 0 || !known || before.next() == answers.get(i).first()) {
                continue;
            }
            SourcePart there = beginning(cuts.get(i), before.next());
            if (!there.equals(part)) {
                parts.set(i, there);
                moved.add(i);
            } else if (answers.get(i).problems().isEmpty()) {
                throw new IOException("'" + part.path() + "' changed while it was being read");
            }
        }
        return moved;
    }

    /**
     * Returns a part that starts at the given row.
     *
     * @param row the row's line, at or after the original split
     */
    private SourcePart beginning(SourcePart cut, long row) throws IOException {
        boolean ended = row == SlicePart.NONE;
        try (InputStream input = opener.open(cut)) {
            LineBoundary at =
                    new LineBoundary(cut.from(), cut.line())
                            .to(input, ended ? Long.MAX_VALUE : row);
            return cut.from(at.offset(), ended ? cut.until() : row);
        }
    }
}
