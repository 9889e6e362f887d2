package io.runink.servicekit;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.command.KernelInfo;
import io.runink.api.error.RuninkException;
import io.runink.servicekit.testing.FakeServices;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ServicesTest {

    private static Services withHome(Path home) {
        return new FakeServices(new KernelInfo(home, home, false, Instant.EPOCH, "1")).provider();
    }

    @Test
    void namesTheMissingService(@TempDir Path home) {
        assertThatThrownBy(() -> withHome(home).need(String.class))
                .isInstanceOf(RuninkException.class)
                .hasMessageStartingWith("RNK-CLI-004: service 'String' did not start");
    }

    @Test
    void reportsThatTheDiskOfTheHomeIsFull() {
        // This file system has no usable space.
        assertThatThrownBy(() -> withHome(Path.of("/proc")).need(String.class))
                .hasMessageEndingWith(
                        "; the disk that contains the home '/proc' is full; free space there and"
                                + " try again");
    }
}
