package io.runink.slice.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.error.Problem;
import io.runink.api.slice.PartAnswer;
import io.runink.api.slice.SourcePart;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Strings that end with a line break look the same from inside and outside their quotes. */
final class RowStartsTest {

    private static final int ROWS = 300;

    @TempDir Path folder;

    private Path file;

    @BeforeEach
    void write() throws IOException {
        StringBuilder rows = new StringBuilder();
        for (int i = 0; i < ROWS; i++) {
            rows.append(i).append(i % 7 == 0 ? ",none\n" : ",\"one\ntwo\n\"\n");
        }
        file = Files.writeString(folder.resolve("notes.csv"), rows);
    }

    private List<SourcePart> parts(int wanted) throws IOException {
        long size = Files.size(file);
        List<long[]> ranges = new ArrayList<>();
        try (InputStream input = Files.newInputStream(file)) {
            for (int i = 0; i < wanted; i++) {
                long from = size * i / wanted;
                ranges.add(LineBoundary.count(input, from, size * (i + 1) / wanted - from));
            }
        }
        List<LineBoundary> cuts = LineBoundary.of(ranges, size);
        List<SourcePart> parts = new ArrayList<>();
        for (int i = 0; i < cuts.size(); i++) {
            LineBoundary cut = cuts.get(i);
            long until = i + 1 == cuts.size() ? Long.MAX_VALUE : cuts.get(i + 1).line();
            String uri = "csv://" + file;
            parts.add(new SourcePart("s", 0, uri, 0, 0, cut.offset(), cut.line(), until, 0, false));
        }
        return parts;
    }

    /**
     * Reads a part as CSV, up to the first row after it; adds the lines on which its rows start.
     */
    private PartAnswer read(SourcePart part, List<Long> rows) throws IOException {
        String text = Files.readString(file).substring((int) part.from());
        long line = part.line();
        long first = 0;
        int at = 0;
        while (at < text.length()) {
            int begun = at;
            long row = line;
            boolean quoted = false;
            char before = ',';
            do {
                char next = text.charAt(at++);
                quoted = quoted ? next != '"' : next == '"' && before == ',';
                line += next == '\n' ? 1 : 0;
                before = next;
            } while (at < text.length() && (quoted || before != '\n'));
            if (at == begun + 1) {
                continue;
            }
            first = first == 0 ? row : first;
            if (row >= part.until()) {
                return PartAnswer.failed(List.of(), List.of(), first, row);
            }
            rows.add(row);
        }
        return PartAnswer.failed(List.of(), List.of(), first, 0);
    }

    @Test
    void eachRowIsOfOnePartHoweverTheFileIsCut() throws IOException {
        List<Long> all = new ArrayList<>();
        read(parts(1).getFirst(), all);
        assertThat(all).hasSize(ROWS);

        for (int wanted : List.of(2, 3, 7, 16)) {
            RowStarts starts = new RowStarts(parts(wanted), SourcePart::open);
            List<Long> found = new ArrayList<>();
            List<PartAnswer> answers = new ArrayList<>();
            int rounds = 0;
            do {
                assertThat(rounds++).as("rounds of %d parts", wanted).isLessThanOrEqualTo(wanted);
                found.clear();
                answers.clear();
                for (SourcePart part : starts.parts()) {
                    answers.add(read(part, found));
                }
            } while (!starts.move(answers).isEmpty());
            assertThat(found).as("rows of %d parts", wanted).isEqualTo(all);
        }
    }

    @Test
    void aPartThatFailsBeforeItsFirstRowIsNotTriedForEver() throws IOException {
        RowStarts starts = new RowStarts(parts(2), SourcePart::open);
        PartAnswer first = read(starts.parts().getFirst(), new ArrayList<>());
        Problem away = EngineError.AWAY.problem("the file is not there", "mount its folder");
        List<PartAnswer> answers =
                List.of(first, PartAnswer.failed(List.of(away), List.of(), 0, 0));

        starts.move(answers);

        assertThat(starts.move(answers)).isEmpty();
    }

    @Test
    void aFileThatChangesMeanwhileIsNotPublished() throws IOException {
        RowStarts starts = new RowStarts(parts(2), SourcePart::open);
        PartAnswer first = read(starts.parts().getFirst(), new ArrayList<>());
        List<PartAnswer> answers =
                List.of(first, PartAnswer.failed(List.of(), List.of(), first.next() + 1, 0));

        assertThatThrownBy(
                        () -> {
                            starts.move(answers);
                            starts.move(answers);
                        })
                .hasMessageContaining("changed while it was being read");
    }
}
