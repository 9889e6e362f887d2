package io.runink.itests;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/** Creates manifest-only plugins, which is all that the kernel reads. */
final class PluginFiles {

    private PluginFiles() {}

    /** A jar of a connector for a scheme, with one setting {@code batch-rows} from 1 to 9. */
    static Path connector(String name, String scheme, String imports) throws IOException {
        return connector(name, scheme, imports, "1.2.0");
    }

    static Path connector(String name, String scheme, String imports, String version)
            throws IOException {
        return connector(name, scheme, Map.of("Import-Package", imports), version);
    }

    /** Creates a check and a step, each with the declaration of a setting. */
    static Path checkAndStep(String version, String ofCheck, String ofStep) throws IOException {
        String capabilities =
                "runink.check;kind=price;category=RECORD;annotations=acme.Price;configuration=\""
                        + ofCheck
                        + "\",runink.step;name=cap;summary=Caps;shape=SAME;configuration=\""
                        + ofStep
                        + "\"";
        return connector("acme.price", "", Map.of("Provide-Capability", capabilities), version);
    }

    /** Creates a connector that requires the connector of another scheme. */
    static Path needing(String name, String scheme, String needed) throws IOException {
        return connector(
                name,
                scheme,
                Map.of(
                        "Require-Capability",
                        "runink.connector;filter:=\"(scheme=" + needed + ")\""),
                "1.0.0");
    }

    private static Path connector(
            String name, String scheme, Map<String, String> more, String version)
            throws IOException {
        Manifest manifest = new Manifest();
        Attributes headers = manifest.getMainAttributes();
        headers.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        headers.putValue("Bundle-ManifestVersion", "2");
        headers.putValue("Bundle-SymbolicName", name);
        headers.putValue("Bundle-Version", version);
        headers.putValue(
                "Provide-Capability",
                "runink.connector;scheme="
                        + scheme
                        + ";directions:List<String>=\"source,sink\""
                        + ";configuration:List<String>=\"batch-rows=5:1:9:rows\\, in a batch\"");
        more.forEach((header, value) -> {
            if (!value.isEmpty()) {
                headers.putValue(header, value);
            }
        });
        Path file = Files.createTempFile(name, ".jar");
        new JarOutputStream(Files.newOutputStream(file), manifest).close();
        return file;
    }
}
