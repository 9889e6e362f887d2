package io.runink.agent.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PackageSourcesTest {

    @TempDir Path home;

    private final Map<String, String> environment = new HashMap<>();
    private final RuntimeSettings settings = new RuntimeSettings(0, 1, environment);

    @Test
    void theMachinesMirrorsAreUsedWithoutPasswordsInTheirUrls() throws IOException {
        Path local = Files.createDirectories(home.resolve("web/simple"));
        Path pem = Files.writeString(home.resolve("ca.pem"), "PEM");
        String pip =
                """
                [global]
                index_url = https://me:p%%40ss@pip.example.org/simple/
                extra-index-url =
                    http://more.example.org:81/simple
                    file://%s
                find-links =
                no-index = false
                cert = %s
                proxy = http://you:hidden@proxy.example.org:3128
                [list]
                index-url = https://ignored.example.org/
                """
                        .formatted(local, pem);
        Files.writeString(home.resolve("pip.conf"), pip);
        Files.writeString(home.resolve(".condarc"), "channel_alias: 'https://c.example.org/a' # x");
        environment.put("HOME", home.toString());
        environment.put("PIP_CONFIG_FILE", home.resolve("pip.conf").toString());
        environment.put("RUNI_PACKAGE_HOSTS", "cdn.example.org:443");

        PackageSources sources = new PackageSources(settings, true, true, true);

        assertThat(sources.hosts)
                .containsExactly(
                        "c.example.org:443",
                        "cdn.example.org:443",
                        "more.example.org:81",
                        "pip.example.org:443",
                        "proxy.example.org:3128");
        assertThat(sources.variables)
                .containsEntry("CONDA_MIRROR", "https://c.example.org/a")
                .containsEntry("PIP_INDEX_URL", "https://pip.example.org/simple")
                .containsEntry(
                        "PIP_EXTRA_INDEX_URL",
                        "http://more.example.org:81/simple file:///mirror/0/simple");
        assertThat(sources.variables.toString()).doesNotContain("hidden");
        assertThat(sources.mounts).isEqualTo(Map.of("/mirror/0", home.resolve("web")));
        assertThat(sources.files.get("pip.pem")).asString(UTF_8).isEqualTo("PEM");
        assertThat(sources.files.get("netrc"))
                .asString(UTF_8)
                .isEqualTo("machine pip.example.org login me password p@ss\n");
        assertThat(sources.concealed("p@ss p%40ss hidden")).isEqualTo("*** *** ***");
    }

    @Test
    void anInvalidMirrorIsNotQuoted() {
        environment.put("CONDA_CHANNEL_ALIAS", "ftp://me:secret@example.org/");
        assertThatThrownBy(() -> new PackageSources(settings, true, false, true))
                .hasMessageStartingWith("RNK-RUNTIME-006")
                .hasMessageNotContaining("secret");
    }

    @Test
    void aNodeNamesTheToolOrChannelThatItLacks() {
        NodeTools tools = new NodeTools(settings);
        assertThatThrownBy(() -> tools.require("ml", NodeTools.MICROMAMBA))
                .hasMessageStartingWith("RNK-RUNTIME-005")
                .hasMessageContaining("RUNI_MICROMAMBA");
        environment.put("RUNI_MICROMAMBA", "/bin/sh");
        assertThat(tools.find(NodeTools.MICROMAMBA)).isPresent();
        assertThatThrownBy(() -> tools.require("ml", "micromamba on linux-other"))
                .hasMessageContaining("lock it on a " + NodeTools.PLATFORM);
        assertThatThrownBy(() -> tools.requireChannels("ml", List.of("conda-forge", "mine")))
                .hasMessageContaining("channel 'mine'");
    }
}
