package io.runink.kernel.plugin.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.kernel.plugin.PluginJars;
import io.runink.kernel.plugin.manifest.PluginJar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PluginStoreTest {

    @TempDir Path folder;

    private Path offered;
    private PluginStore store;

    @BeforeEach
    void makeStore() throws IOException {
        offered = Files.createDirectory(folder.resolve("offered"));
        store = new PluginStore(folder.resolve("home/plugins"));
    }

    private void catalogue(String name, String version) throws IOException {
        PluginJars.tap(offered.resolve(name + ".jar"), name, version);
    }

    private void follow() {
        store.follow(offered);
    }

    /** Returns the versions that a newly started kernel would find installed. */
    private List<String> versions() {
        return AvailablePlugins.readable(
                        new PluginStore(folder.resolve("home/plugins")).installed())
                .stream()
                .map(it -> it.name() + " " + it.version())
                .toList();
    }

    private PluginJar own(String version) throws IOException {
        PluginJar jar =
                PluginJar.read(
                        PluginJars.tap(folder.resolve("x" + version + ".jar"), "acme.a", version));
        store.keep(store.copy(jar.file()), jar);
        store.installations()
                .put(jar.name(), store.installations().of(jar.name()).with(jar.sha256(), false));
        return jar;
    }

    @Test
    void fillsAFreshHomeFromTheCatalogue() throws IOException {
        catalogue("acme.a", "1.0.0");
        catalogue("acme.b", "1.0.0");

        follow();
        follow();

        assertThat(versions()).containsExactly("acme.a 1.0.0", "acme.b 1.0.0");
    }

    /** Waiting runs are locked to the builds that were installed when they were submitted. */
    @Test
    void keepsBuildsThatAnUpdateReplacedOrAScenarioNeeds() throws IOException {
        PluginJar first = own("1.0.0");
        assertThat(store.kept()).isEmpty();
        PluginJar second = own("1.1.0");
        PluginJar pinned =
                PluginJar.read(PluginJars.tap(folder.resolve("b.jar"), "acme.b", "1.0.0"));
        store.keep(store.copy(pinned.file()), pinned);
        store.pins().put(new PluginPins.Line("acme.b", pinned.sha256(), "load"));

        assertThat(store.kept())
                .containsExactly(
                        store.find("acme.a", first.sha256()).orElseThrow(),
                        store.find("acme.b", pinned.sha256()).orElseThrow());

        store.installations().put("acme.a", Installations.Installation.taken(second.sha256()));
        assertThat(store.kept()).as("somebody took it away").hasSize(1);
    }

    @Test
    void seesAChangeOfTheSameSizeAndTime() throws IOException {
        catalogue("acme.a", "1.0.0");
        FileTime time = Files.getLastModifiedTime(offered.resolve("acme.a.jar"));
        follow();

        catalogue("acme.a", "1.0.1");
        Files.setLastModifiedTime(offered.resolve("acme.a.jar"), time);
        follow();

        assertThat(versions()).containsExactly("acme.a 1.0.1");
    }

    @Test
    void leavesOutAJarThatWasDamagedSinceItWasHashed() throws IOException {
        catalogue("acme.a", "1.0.0");
        follow();
        assertThat(versions()).containsExactly("acme.a 1.0.0");
        Path jar = store.installed().getFirst();
        FileTime time = Files.getLastModifiedTime(jar);

        byte[] bytes = Files.readAllBytes(jar);
        bytes[bytes.length / 2] ^= 1;
        Files.write(jar, bytes);
        Files.setLastModifiedTime(jar, time);

        assertThat(versions()).isEmpty();
    }

    @Test
    void hashesAnUnchangedJarOnce() throws IOException {
        catalogue("acme.a", "1.0.0");
        follow();
        Path notes = folder.resolve("home/plugins/digests.txt");
        assertThat(versions()).hasSize(1);
        String digest = store.installations().of("acme.a").current().orElseThrow();

        // The cache is trusted: if it has another digest, the jar counts as changed.
        Files.writeString(notes, Files.readString(notes).replace(digest, "0".repeat(64)));

        assertThat(versions()).isEmpty();
    }

    @Test
    void aPreparedDigestIsUsedUntilItsJarChanges() throws IOException {
        catalogue("acme.a", "1.0.0");
        follow();
        assertThat(store.installed()).hasSize(1);
        Path jar = offered.resolve("acme.a.jar");
        String marker = "0".repeat(64);
        Files.writeString(
                folder.resolve("plugin-digests.txt"),
                Files.readString(folder.resolve("home/plugins/digests.txt"))
                        .replace(PluginJar.digest(jar), marker));
        AvailablePlugins available =
                new AvailablePlugins(offered, folder.resolve("none"), List::of);
        assertThat(available.ofCatalogue().getFirst().sha256()).isEqualTo(marker);

        catalogue("acme.a", "1.1.0.with-another-size");
        follow();

        assertThat(available.ofCatalogue().getFirst().sha256()).isEqualTo(PluginJar.digest(jar));
        assertThat(store.installations().of("acme.a").current()).contains(PluginJar.digest(jar));
    }

    @Test
    void fillsAHomeThatLostItsNotes() throws IOException {
        catalogue("acme.a", "1.0.0");
        follow();

        Files.delete(folder.resolve("home/plugins/installed.txt"));
        store = new PluginStore(folder.resolve("home/plugins"));
        follow();

        assertThat(versions()).containsExactly("acme.a 1.0.0");
    }

    @Test
    void doesNotBringBackWhatWasRemoved() throws IOException {
        catalogue("acme.a", "1.0.0");
        follow();
        String build = store.installations().of("acme.a").current().orElseThrow();
        store.installations().put("acme.a", Installations.Installation.taken(build));

        catalogue("acme.a", "1.1.0");
        follow();

        assertThat(versions()).isEmpty();
    }

    @Test
    void whatWasRemovedCanComeBackByItsNameWhereNobodyElseHasIt() throws IOException {
        PluginJar jar = own("2.0.0");
        store.installations().put("acme.a", Installations.Installation.taken(jar.sha256()));
        store.sweep();
        AvailablePlugins available =
                new AvailablePlugins(offered, folder.resolve("none"), store::removed);

        assertThat(available.find("acme.a").file())
                .isEqualTo(store.find("acme.a", jar.sha256()).get());

        catalogue("acme.a", "1.0.0");
        assertThat(available.find("acme.a").file()).isEqualTo(offered.resolve("acme.a.jar"));
    }

    @Test
    void theCatalogIsReadAgainOnlyIfAFileHasChanged() throws IOException {
        catalogue("acme.a", "1.0.0");
        AvailablePlugins available =
                new AvailablePlugins(offered, folder.resolve("none"), List::of);
        var first = available.ofCatalogue();
        assertThat(available.ofCatalogue()).hasSize(1).isSameAs(first);

        catalogue("acme.a", "1.1.0.with-another-size");
        assertThat(available.ofCatalogue().getFirst().version()).startsWith("1.1.0");

        Files.delete(offered.resolve("acme.a.jar"));
        assertThat(available.ofCatalogue()).isEmpty();
    }

    @Test
    void replacesWhatCameFromAnOlderCatalogue() throws IOException {
        catalogue("acme.a", "1.0.0");
        follow();

        catalogue("acme.a", "1.1.0");
        follow();

        assertThat(versions()).containsExactly("acme.a 1.1.0");
    }

    @Test
    void leavesAloneWhatAnOperatorInstalled() throws IOException {
        own("9.0.0");

        catalogue("acme.a", "1.1.0");
        follow();

        assertThat(versions()).containsExactly("acme.a 9.0.0");
    }

    @Test
    void keepsTheBuildsToGoBackToAndSweepsTheOthers() throws IOException {
        PluginJar first = own("1.0.0");
        PluginJar second = own("2.0.0");
        own("3.0.0");
        PluginJar last = own("4.0.0");

        assertThat(store.find("acme.a", first.sha256())).isPresent();
        store.sweep();

        assertThat(store.find("acme.a", first.sha256())).isEmpty();
        assertThat(store.find("acme.a", second.sha256())).isPresent();
        assertThat(store.installations().of("acme.a").current()).contains(last.sha256());
        assertThat(versions()).containsExactly("acme.a 4.0.0");
    }

    @Test
    void keepsWhatAScenarioKeeps() throws IOException {
        PluginJar first = own("1.0.0");
        for (String version : List.of("2.0.0", "3.0.0", "4.0.0")) {
            own(version);
        }
        store.pins().put(new PluginPins.Line("acme.a", "00", "Daily orders"));
        store.pins().put(new PluginPins.Line("acme.a", first.sha256(), "Daily orders"));
        assertThat(store.pins().all()).hasSize(1);

        store.sweep();
        assertThat(store.find("acme.a", first.sha256())).isPresent();

        assertThat(store.pins().remove("acme.a", "Daily orders")).isTrue();
        assertThat(store.pins().remove("acme.a", "Daily orders")).isFalse();
        store.sweep();
        assertThat(store.find("acme.a", first.sha256())).isEmpty();
    }

    @Test
    void leavesOutAJarThatWasChanged() throws IOException {
        PluginJar jar = own("1.0.0");
        Path kept = store.find("acme.a", jar.sha256()).orElseThrow();

        PluginJars.tap(kept, "acme.a", "6.6.6");

        assertThat(versions()).isEmpty();
    }

    @Test
    void neverDeletesAFileThatIsNotItsOwn() throws IOException {
        Path file = PluginJars.tap(folder.resolve("x.jar"), "acme.a", "1.0.0");

        store.delete(file);

        assertThat(file).exists();
    }

    @Test
    void saysWhenItCannotWrite() throws IOException {
        Files.createFile(folder.resolve("home"));
        Path jar = PluginJars.tap(folder.resolve("x.jar"), "acme.a", "1.0.0");

        assertThatThrownBy(() -> store.copy(jar)).hasMessageStartingWith("RNK-PLUGIN-010: ");
    }
}
