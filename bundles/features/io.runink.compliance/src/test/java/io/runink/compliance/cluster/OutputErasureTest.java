package io.runink.compliance.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.runink.compliance.file.PersonalValues;
import io.runink.json.Json;
import io.runink.support.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class OutputErasureTest {

    @TempDir Path home;

    @Test
    void anotherNodeOverwritesTheWholeLineOfAPerson() throws IOException {
        Path file = Files.createDirectories(home.resolve("logs/runs/r")).resolve("a.0.log");
        Files.writeString(file, "t\tload\té\nt\tload\tAnn Lée\tC-10001\nt\tload\tC-10002\n");
        byte[] digest = Sha256.create().digest("saltC-10001".getBytes(UTF_8));
        PersonalValues values =
                new PersonalValues("salt", Map.of(HexFormat.of().formatHex(digest, 0, 16), "id"));
        byte[] request = Json.bytes(new OutputErasure.Request(values, Set.of()));

        assertThat(new OutputErasure(home).answer(request)).asString(UTF_8).isEqualTo("1");
        assertThat(file).hasContent("t\tload\té\nt\tload\t****************\nt\tload\tC-10002\n");
        assertThat(new OutputErasure(home).answer(request)).asString(UTF_8).isEqualTo("0");
    }
}
