package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the vault without a server. {@link TestHerd#secret} stores secrets through one. */
final class VaultIT {

    @TempDir Path temporary;

    @Test
    void keepsAValueFromStandardInputAndRefusesAnotherMasterKey() throws IOException {
        Path workspace = Files.createDirectory(temporary.resolve("workspace"));
        Runi runi =
                new Runi(workspace).with("XDG_CONFIG_HOME", temporary.resolve("config").toString());
        InitializedHome.copyFor(runi);
        runi.given("hunter2\n").run("secrets", "put", "door").exits(0);
        Runi.Result second = runi.given("hunter3\n").run("secrets", "put", "door", "--json");
        assertThat(second.exits(0).json().path("version").asInt()).isEqualTo(2);

        Path other = Files.writeString(temporary.resolve("other.key"), "A".repeat(43) + "=\n");
        Files.setPosixFilePermissions(other, PosixFilePermissions.fromString("rw-------"));
        Runi.Result refused =
                runi.with("RUNINK_MASTER_KEY_FILE", other.toString())
                        .run("secrets", "rotate", "--json")
                        .exits(4);

        assertThat(refused.codes()).containsExactly("RNK-SECRET-004");
        assertThat(runi.run("secrets", "list").exits(0).out()).contains("door").contains("2");
    }
}
