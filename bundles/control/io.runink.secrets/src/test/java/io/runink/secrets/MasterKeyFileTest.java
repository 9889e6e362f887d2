package io.runink.secrets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MasterKeyFileTest {

    private static final SecureRandom RANDOM = new SecureRandom();

    @TempDir Path folder;

    @Test
    void theUsersOwnFileIsMadeForItsOwnerAlone() throws IOException {
        MasterKeyFile keys = MasterKeyFile.of(Map.of(), folder);
        String id = keys.newest(RANDOM).id();

        assertThat(keys.file()).isEqualTo(folder.resolve(".config/runink/master.key"));
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(keys.file())))
                .isEqualTo("rw-------");
        assertThat(keys.newest(RANDOM).id()).isEqualTo(id);
        assertThat(keys.find("another")).isEmpty();
    }

    @Test
    void aFileThatWasNamedIsNeverMade() {
        Path named = folder.resolve("named");
        MasterKeyFile keys = MasterKeyFile.of(Map.of(MasterKeyFile.FILE, named.toString()), folder);

        assertThatThrownBy(() -> keys.newest(RANDOM)).hasMessageStartingWith("RNK-SECRET-001");
        assertThat(named).doesNotExist();
    }

    @Test
    void aCredentialOfTheServiceComesFirstButForANamedFile() throws IOException {
        Path credential = Files.writeString(folder.resolve("runink-master-key"), "");
        Map<String, String> service = Map.of("CREDENTIALS_DIRECTORY", folder.toString());

        assertThat(MasterKeyFile.of(service, folder).file()).isEqualTo(credential);
        Files.delete(credential);
        assertThat(MasterKeyFile.of(service, folder).file()).isNotEqualTo(credential);
    }

    @Test
    void aFileThatOthersMayReadIsRefused() throws IOException {
        MasterKeyFile keys = MasterKeyFile.of(Map.of("XDG_CONFIG_HOME", folder.toString()), folder);
        keys.newest(RANDOM);
        Files.setPosixFilePermissions(keys.file(), PosixFilePermissions.fromString("rw-r-----"));

        assertThatThrownBy(() -> keys.newest(RANDOM)).hasMessageStartingWith("RNK-SECRET-002");
    }

    @Test
    void whatIsNoKeyIsRefusedAndNotRepeated() throws IOException {
        Path file = folder.resolve("keys");
        for (String text : List.of("", "hunter2!", "aHVudGVyMg==", "é")) {
            Files.writeString(file, text);
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
            assertThatThrownBy(() -> new MasterKeyFile(file, false, true).newest(RANDOM))
                    .hasMessageStartingWith("RNK-SECRET-003")
                    .hasNoCause()
                    .satisfies(it -> assertThat(it.getMessage()).doesNotContain("hunter2"));
        }
    }

    @Test
    void theHomeVariableIsUsedOnlyIfTheAccountHasNoDirectory() {
        Map<String, String> environment = Map.of("HOME", "/srv/job");
        assertThat(MasterKeyFile.of(environment, folder).file()).startsWithRaw(folder);
        assertThat(MasterKeyFile.of(environment, folder.resolve("none")).file())
                .hasToString("/srv/job/.config/runink/master.key");
    }
}
