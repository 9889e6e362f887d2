package io.runink.agent.output;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.herd.IsolationLevel;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.Plan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RelocatedHomeTest {

    @TempDir Path folder;

    private Path inside;
    private Path elsewhere;

    @BeforeEach
    void home() throws IOException {
        folder = folder.toRealPath();
        Files.createDirectories(folder.resolve("first/.runink"));
        inside = folder.resolve("first/out/.x.r1.staged");
        elsewhere = folder.resolve("data/.x.r1.staged");
        RelocatedHome place = RelocatedHome.of(folder.resolve("first/.runink"), 7);
        assertThat(place.locate(inside, placedAt(5))).hasValue(inside);
        assertThat(place.locate(elsewhere, placedAt(5))).hasValue(elsewhere);
    }

    private Assignment placedAt(long token) {
        Plan plan = new Plan("sha256:00", "h", IsolationLevel.FULL, List.of(), List.of());
        String workspace = folder.resolve("first").toString();
        return new Assignment("r1", "local", plan, new TreeMap<>(), workspace, "", token);
    }

    @Test
    void whatAMovedWorkspaceStagedMovedAlong() throws IOException {
        Files.move(folder.resolve("first"), folder.resolve("second"));
        RelocatedHome.of(folder.resolve("second/.runink"), 8);
        Files.move(folder.resolve("second"), folder.resolve("third"));
        RelocatedHome place = RelocatedHome.of(folder.resolve("third/.runink"), 9);

        assertThat(place.locate(inside, placedAt(5)))
                .hasValue(folder.resolve("third/out/.x.r1.staged"));
        assertThat(place.locate(elsewhere, placedAt(5))).hasValue(elsewhere);
    }

    @Test
    void aCopyHasItsOwnFilesAndNoOthers() throws IOException {
        copy("second");
        RelocatedHome place = RelocatedHome.of(folder.resolve("second/.runink"), 8);

        assertThat(place.locate(inside, placedAt(5)))
                .hasValue(folder.resolve("second/out/.x.r1.staged"));
        assertThat(place.locate(elsewhere, placedAt(5))).isEmpty();
        // Paths that the home records from now on are used unchanged.
        assertThat(place.locate(elsewhere, placedAt(9))).hasValue(elsewhere);
        assertThat(
                        RelocatedHome.of(folder.resolve("second/.runink"), 12)
                                .locate(elsewhere, placedAt(5)))
                .isEmpty();
    }

    @Test
    void aHomeRestoredFromABackupIsWhereItWas() throws IOException {
        copy("backup");
        Files.move(folder.resolve("first"), folder.resolve("broken"));
        Files.move(folder.resolve("backup"), folder.resolve("first"));
        RelocatedHome place = RelocatedHome.of(folder.resolve("first/.runink"), 8);

        assertThat(place.locate(inside, placedAt(5))).hasValue(inside);
        assertThat(place.locate(elsewhere, placedAt(5))).hasValue(elsewhere);
    }

    private void copy(String name) throws IOException {
        Path copy = Files.createDirectories(folder.resolve(name).resolve(".runink"));
        Files.copy(
                folder.resolve("first/.runink/place.json"),
                copy.resolve("place.json"),
                StandardCopyOption.REPLACE_EXISTING);
    }
}
