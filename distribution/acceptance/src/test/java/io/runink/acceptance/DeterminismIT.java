package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that compiled DAGs and synthetic rows depend only on their inputs. */
final class DeterminismIT {

    @TempDir Path temporary;

    @Test
    void theSameInputsGiveTheSameBytesInAnotherFolderAndTimeZone() throws Exception {
        Path folder = Files.createDirectory(temporary.resolve("workspace"));
        Runi here = Trade.workspace(SharedServer.in(folder));
        Path other = Files.createDirectory(temporary.resolve("other folder"));
        Runi there = new Runi(other).with("TZ", "Pacific/Chatham").with("LC_ALL", "C");
        // Only the files of the workspace come from the server.
        Trade.workspace(SharedServer.in(other));
        Trade.compile(there).exits(0);
        Trade.synth(there, "--rows", "500", "--seed", "7").exits(0);

        Trade.compile(here).exits(0);
        assertThat(other.resolve(Trade.DAG)).hasSameBinaryContentAs(folder.resolve(Trade.DAG));
        Trade.synth(here, "--rows", "500", "--seed", "7").exits(0);
        assertThat(other.resolve(Trade.GOLDEN))
                .hasSameBinaryContentAs(folder.resolve(Trade.GOLDEN));
        Trade.synth(here, "--rows", "500", "--seed", "8").exits(0);
        assertThat(Files.mismatch(other.resolve(Trade.GOLDEN), folder.resolve(Trade.GOLDEN)))
                .isNotEqualTo(-1);
    }
}
