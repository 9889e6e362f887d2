package io.runink.compliance.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.lineage.DatasetName;
import io.runink.compliance.ComplianceFixture;
import io.runink.compliance.file.PersonalValues;
import io.runink.servicekit.testing.ServiceBench;
import io.runink.support.home.FileKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LeakScanTest {

    @TempDir Path root;

    @Test
    void anUnreadableFileIsReportedAndADeletedOneIsNot() throws IOException {
        // Unlike a file without permissions, a directory is unreadable even for root.
        Path unreadable = Files.createDirectory(root.resolve("unreadable"));
        Map<String, String> unsearched = new TreeMap<>();
        ComplianceFixture bench = new ComplianceFixture(root);
        EvidenceSigner signer = new EvidenceSigner(bench.decisionLog());

        int searched =
                new LeakScan(bench.context(), bench.lineage(), bench.datasets(), signer)
                        .search(
                                List.of(unreadable, root.resolve("deleted")),
                                PersonalValues.none(),
                                new ArrayList<>(),
                                unsearched);

        assertThat(searched).isZero();
        assertThat(unsearched).containsOnlyKeys(DatasetName.of(unreadable).uri());
    }

    @Test
    void aFolderOfTheHomeMayBeALink() throws IOException {
        ServiceBench bench = new ServiceBench(root);
        Path disk = Files.createDirectory(root.resolve("disk"));
        Files.writeString(disk.resolve("kernel.log"), "");
        Path logs = Files.createSymbolicLink(bench.home.resolve("logs"), disk);
        Files.createSymbolicLink(bench.directory.resolve("reports"), disk);

        assertThat(
                        PersonalValues.textFiles(
                                bench.context().workspace(),
                                bench.context().kernel(),
                                List.of(FileKind.LOGS),
                                List.of("reports")))
                .containsExactly(logs.resolve("kernel.log"));
    }

    @Test
    void scratchDirectoriesWithFilesAreReported() throws IOException {
        assertThat(LeakScan.spilled(root)).isEmpty();
        Files.createDirectories(root.resolve("run/spill/idle/1"));
        Files.createFile(Files.createDirectories(root.resolve("run/spill/busy/1")).resolve("rows"));

        assertThat(LeakScan.spilled(root)).containsExactly(root.resolve("run/spill/busy"));
    }
}
