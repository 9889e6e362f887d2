package io.runink.spi.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

final class RunnerCommandTest {

    @Test
    void aLocalEngineHasTheModuleOptionsThatItsCacheIsTrainedWith() throws IOException {
        Path checkout = Path.of(System.getProperty("runink.checkout", "../.."));
        String script =
                Files.readString(
                        checkout.resolve("distribution/assembly/src/main/bin/train-slices"));

        assertThat(script.split("\\s+", -1))
                .filteredOn(it -> it.startsWith("--add-") || it.startsWith("--enable-"))
                .hasSameElementsAs(RunnerCommand.SLICE_MODULE_OPTIONS);
    }
}
