package io.runink.agent.slice;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.plan.MemoryLayout;
import io.runink.api.plan.Resources;
import io.runink.api.plan.SlicePlan;
import io.runink.api.run.ExpectedInput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SliceJvmTest {

    @Test
    void theCacheIsTrainedWithTheFlagsItIsUsedWith() throws IOException {
        String script =
                Files.readString(
                        Path.of(
                                System.getProperty("runink.checkout", "../../.."),
                                "distribution/assembly/src/main/bin/train-slices"));
        List<String> command =
                SliceJvm.of(Resources.STANDARD, List.of(), SliceJvm.Pace.QUICK, true, false);
        assertThat(command)
                .filteredOn(it ->
                        it.startsWith("--")
                                || it.startsWith("-XX:+UseSerialGC")
                                || it.startsWith("-D"))
                .hasSizeGreaterThanOrEqualTo(6)
                .allSatisfy(it -> assertThat(script).contains(it));
        assertThat(script).contains("-p /runink/lib\n", "-m io.runink.slice/");
    }

    @Test
    void everythingASliceMayUseIsSaid() {
        assertThat(SliceJvm.of(Resources.STANDARD, List.of(), SliceJvm.Pace.LONG, false, false))
                .contains("-Xms96m", "-Xmx96m", "-XX:ActiveProcessorCount=2")
                .doesNotContain("-XX:TieredStopAtLevel=1")
                .noneMatch(it -> it.startsWith("-XX:AOTCache"));
    }

    @Test
    void longWorkIsOptimisedByItsOwnRows() {
        String flag = "-XX:-AOTReplayTraining";
        assertThat(command(1L << 20)).contains("-XX:TieredStopAtLevel=1");
        assertThat(command(1L << 30)).contains(flag).doesNotContain("-XX:TieredStopAtLevel=1");
    }

    @Test
    void compressedFilesAndSortsReachTheOptimizingCompilerEarlier() {
        long bytes = 20L << 20;
        assertThat(SliceJvm.Pace.of(slice(), ExpectedInput.ofFiles("csv:///a.csv", bytes)))
                .isEqualTo(SliceJvm.Pace.QUICK);
        assertThat(List.of("parquet:///a", "csv:///a.csv.gz"))
                .map(uri -> SliceJvm.Pace.of(slice(), ExpectedInput.ofFiles(uri, bytes)))
                .containsOnly(SliceJvm.Pace.LONG);
        assertThat(SliceJvm.Pace.of(slice("io.runink.step.gather"), bytes))
                .isEqualTo(SliceJvm.Pace.LONG);
    }

    @Test
    void additionalMemoryOfASqlSliceGoesToDuckDbAndNotToTheHeap() {
        Resources large = Resources.STANDARD.withMemory(4L << 30);
        List<String> sql = List.of("io.runink.step.sql");

        assertThat(SliceJvm.of(large, sql, SliceJvm.Pace.LONG, false, false)).contains("-Xmx96m");
        assertThat(MemoryLayout.of(large, sql).nativeBytes()).isEqualTo(3640L << 20);
        assertThat(SliceJvm.of(large, List.of(), SliceJvm.Pace.LONG, false, false))
                .contains("-Xmx1536m");
    }

    static SlicePlan slice(String... plugins) {
        return new SlicePlan("steps", List.of("step"), Resources.STANDARD, List.of(plugins), "");
    }

    private static List<String> command(long inputBytes) {
        return SliceJvm.of(
                Resources.STANDARD, List.of(), SliceJvm.Pace.of(slice(), inputBytes), true, false);
    }
}
