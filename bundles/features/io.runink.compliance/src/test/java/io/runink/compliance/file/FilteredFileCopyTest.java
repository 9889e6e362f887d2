package io.runink.compliance.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.service.provenance.LostRows;
import io.runink.service.provenance.Removal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FilteredFileCopyTest {

    private static final String TEXT = "id,note\n1,a\n2,\"two\nlines\"\n3,c\n4,d";

    @TempDir Path folder;

    private FilteredFileCopy csv() throws IOException {
        return new FilteredFileCopy(Files.writeString(folder.resolve("a.csv"), TEXT), true);
    }

    @Test
    void otherRowsKeepTheirBytesAndTheFileChangesInOneStep() throws IOException {
        FilteredFileCopy copy = csv();
        Removal removal = copy.stage("e1", "ada", Set.of(1L, 3L));
        assertThat(removal.rows()).containsExactly(row(1, 3, 2), row(3, 6, 1));
        assertThat(copy.file()).hasContent(TEXT);

        assertThat(copy.commit("e1", removal)).isTrue();
        assertThat(copy.file()).hasContent("id,note\n1,a\n3,c\n");
        // The commit is repeated after a crash.
        assertThat(copy.commit("e1", removal)).isTrue();
        assertThat(folder).isDirectoryNotContaining(it -> !it.equals(copy.file()));
    }

    @Test
    void aFileThatWasReplacedAfterStagingIsNotChanged() throws IOException {
        FilteredFileCopy copy = csv();
        Removal removal = copy.stage("e1", "ada", Set.of(0L));
        Files.writeString(copy.file(), "id,note\n9,new\n");
        assertThat(copy.commit("e1", removal)).isFalse();
        assertThat(copy.file()).hasContent("id,note\n9,new\n");
        assertThat(folder).isDirectoryNotContaining(it -> !it.equals(copy.file()));
    }

    @Test
    void theCopyHasThePermissionsOfTheFile() throws IOException {
        FilteredFileCopy copy = csv();
        Files.setPosixFilePermissions(copy.file(), PosixFilePermissions.fromString("r--r-----"));
        Removal removal = copy.stage("e1", "ada", Set.of(0L));
        assertThat(folder).isDirectoryContaining(it -> it.toString().endsWith(".erasing"));

        assertThat(copy.commit("e1", removal)).isTrue();
        assertThat(Files.getPosixFilePermissions(copy.file()))
                .isEqualTo(PosixFilePermissions.fromString("r--r-----"));
    }

    @Test
    void rowsAreChosenByTheirLinesAndTheirText() throws IOException {
        assertThat(csv().numbers((line, text) -> line == 3 || text.startsWith("4")))
                .containsExactlyInAnyOrder(1L, 3L);
    }

    /** A run that read the file between two erasures saw other line numbers. */
    @Test
    void rowsAreTracedThroughSuccessiveErasures() throws IOException {
        FilteredFileCopy copy = csv();
        String written = FilteredFileCopy.sha256(copy.file());
        Removal ada = copy.stage("e1", "ada", Set.of(1L));
        copy.commit("e1", ada);
        Removal bob = copy.stage("e2", "bob", Set.of(0L));
        copy.commit("e2", bob);
        String now = FilteredFileCopy.sha256(copy.file());

        LostRows lost =
                LostRows.between(List.of(bob, ada), copy.file().toString(), written, now)
                        .orElseThrow();
        assertThat(List.of(lost.now(0), lost.now(1), lost.now(2), lost.now(3)))
                .containsExactly(-1L, -1L, 0L, 1L);
        assertThat(lost.places(1, 0)).containsExactly(new LostRows.Place(ada.before(), 3));
        assertThat(lost.places(0, 0))
                .containsExactly(
                        new LostRows.Place(ada.before(), 2), new LostRows.Place(bob.before(), 2));
        assertThat(lost.places(2, 2))
                .containsExactly(
                        new LostRows.Place(ada.before(), 5),
                        new LostRows.Place(bob.before(), 3),
                        new LostRows.Place(bob.after(), 2));
        Removal earlier =
                new Removal(
                        ada.file(),
                        "ada",
                        new Removal.State(written, 1, 1),
                        ada.after(),
                        ada.rows());
        LostRows again =
                LostRows.between(List.of(earlier, ada, bob), ada.file(), written, now)
                        .orElseThrow();
        assertThat(again).isEqualTo(lost);
        Optional<LostRows> other =
                LostRows.between(List.of(ada), copy.file().toString(), written, now);
        assertThat(other).isEmpty();
    }

    private static Removal.Row row(long number, long line, int lines) {
        return new Removal.Row(number, line, lines);
    }
}
