package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that saving a plugin's source shows the resulting rows. */
final class PluginDevIT {

    @TempDir Path temporary;

    @Test
    void showsWhatAChangeMakesOfTheRows() throws Exception {
        try (LeasedServer server = LeasedServer.acquire()) {
            develop(server.in(Files.createDirectory(temporary.resolve("workspace"))));
        }
    }

    private void develop(Runi runi) throws Exception {
        new FreshInstallation(Files.createDirectory(temporary.resolve("newcomer")))
                .environment()
                .forEach(runi::with);
        runi.run("plugin", "new", "connector", "pets").exits(0);
        Path source = runi.folder().resolve("pets/src/main/java/com/example/pets/Pets.java");
        String text = Files.readString(source);

        JsonNode rejected = rejected(runi);
        Process dev = runi.start("plugin", "dev", "pets");
        try {
            assertThat(await(runi, dev, "Rex")).contains("built by Maven", "quarantined 2");
            assertThat(rejected(runi)).isEqualTo(rejected);

            Files.writeString(source, text.replace("'|'", "';'"));
            assertThat(await(runi, dev, "quarantined 4")).contains("compiled in");

            Files.writeString(source, text.replace("length = 0;", "lenght = 0;"));
            assertThat(await(runi, dev, "RNK-CLI-023"))
                    .contains("pets/src/main/java/com/example/pets/Pets.java:")
                    .contains("cannot find symbol, symbol: variable lenght");
            assertThat(runi.run("plugin", "list").exits(0).out()).contains("com.example.pets");
        } finally {
            dev.destroy();
        }
        assertThat(dev.waitFor(2, TimeUnit.MINUTES)).isTrue();
    }

    private static JsonNode rejected(Runi runi) {
        return runi.run("quarantine", "list", "--json").exits(0).json().required("groups");
    }

    private static String await(Runi runi, Process dev, String text) {
        String said =
                Waits.await()
                        .until(() -> runi.said(dev), it -> it.contains(text) || !dev.isAlive());
        assertThat(said).contains(text);
        return said;
    }
}
