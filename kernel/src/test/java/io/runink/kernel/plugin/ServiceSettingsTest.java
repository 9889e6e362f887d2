package io.runink.kernel.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.plugin.ConfigKey;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.apache.felix.framework.FrameworkFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleException;
import org.osgi.framework.launch.Framework;

final class ServiceSettingsTest {

    private static SortedMap<String, List<ConfigKey>> read(String attributes) throws Exception {
        SortedMap<String, List<ConfigKey>> settings = new TreeMap<>();
        ServiceSettings.read(new ByteArrayInputStream(description(attributes)), settings);
        return settings;
    }

    private static byte[] description(String attributes) {
        return """
        <metatype:MetaData xmlns:metatype="http://www.osgi.org/xmlns/metatype/v1.4.0">
          <OCD id="c" name="n">%s</OCD>
          <Designate pid="io.runink.x"><Object ocdref="c"/></Designate>
        </metatype:MetaData>
        """
                .formatted(attributes)
                .getBytes(StandardCharsets.UTF_8);
    }

    /** Returns a bundle with one setting. */
    private static InputStream bundle(String key) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
        manifest.getMainAttributes().putValue("Bundle-ManifestVersion", "2");
        manifest.getMainAttributes().putValue("Bundle-SymbolicName", "io.runink.x");
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JarOutputStream jar = new JarOutputStream(bytes, manifest)) {
            jar.putNextEntry(new JarEntry("OSGI-INF/metatype/x.xml"));
            jar.write(
                    description(
                            "<AD id='" + key + "' type='Integer' min='0' max='9' default='5'/>"));
        }
        return new ByteArrayInputStream(bytes.toByteArray());
    }

    @Test
    void theSettingsFollowAnInstallationAnUpdateAndARemoval(@TempDir Path directory)
            throws Exception {
        Framework felix = start(directory);
        try {
            BundleContext context = felix.getBundleContext();
            ServiceSettings settings = new ServiceSettings();
            assertThat(settings.current(context.getBundles())).isEmpty();

            Bundle bundle = context.installBundle("x", bundle("port"));
            var first = settings.current(context.getBundles());
            assertThat(first.get("io.runink.x"))
                    .extracting(ConfigKey::name)
                    .containsExactly("port");
            assertThat(settings.current(context.getBundles())).isSameAs(first);

            // The time of a change is in milliseconds.
            Thread.sleep(2);
            bundle.update(bundle("size"));
            assertThat(settings.current(context.getBundles()).get("io.runink.x"))
                    .extracting(ConfigKey::name)
                    .containsExactly("size");

            bundle.uninstall();
            assertThat(settings.current(context.getBundles())).isEmpty();
        } finally {
            felix.stop();
            felix.waitForStop(10_000);
        }
    }

    private static Framework start(Path directory) throws BundleException {
        Framework felix =
                new FrameworkFactory()
                        .newFramework(
                                Map.of(
                                        "org.osgi.framework.storage",
                                        directory.resolve("cache").toString(),
                                        "felix.service.urlhandlers",
                                        "false"));
        felix.start();
        return felix;
    }

    @Test
    void aBundleThatWasUninstalledMeanwhileHasNoSettings(@TempDir Path directory) throws Exception {
        Framework felix = start(directory);
        try {
            Bundle bundle = felix.getBundleContext().installBundle("x", bundle("port"));
            bundle.uninstall();

            assertThatThrownBy(() -> bundle.findEntries("/", "*", false))
                    .isInstanceOf(RuntimeException.class);
            assertThat(ServiceSettings.of(bundle)).isEmpty();
        } finally {
            felix.stop();
            felix.waitForStop(10_000);
        }
    }

    @Test
    void wholeNumbersAreFoundWithTheirBounds() throws Exception {
        String port =
                "<AD id='port' type='Integer' min='0' max='9' default='5' description='a port'/>";

        assertThat(read(port + "<AD id='level' type='String' default='INFO'/>"))
                .containsOnlyKeys("io.runink.x")
                .containsEntry("io.runink.x", List.of(new ConfigKey("port", 5, 0, 9, "a port")));
    }

    @Test
    void aServiceWithoutOnesHasNoSettings() throws Exception {
        assertThat(read("<AD id='level' type='String' default='INFO'/>")).isEmpty();
    }
}
