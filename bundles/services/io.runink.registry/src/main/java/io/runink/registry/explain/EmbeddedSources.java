package io.runink.registry.explain;

import io.runink.service.registry.DagDescription.ScenarioSource;
import io.runink.servicekit.file.AtomicFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.jspecify.annotations.Nullable;

/** Finds the scenario file of a DAG in its jar. */
final class EmbeddedSources {

    /** The directory of the source files, including those of contracts. */
    private static final String FOLDER = "OSGI-INF/runink/source/";

    private EmbeddedSources() {}

    /** Returns the file that declares a scenario; null if the jar has none. */
    static @Nullable ScenarioSource of(Path jar, String scenario) {
        try (InputStream in = Files.newInputStream(jar)) {
            return of(in, scenario);
        } catch (IOException e) {
            throw AtomicFile.unreadable(jar.toString(), e);
        }
    }

    static @Nullable ScenarioSource of(byte[] jar, String scenario) {
        try {
            return of(new ByteArrayInputStream(jar), scenario);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static @Nullable ScenarioSource of(InputStream jar, String scenario)
            throws IOException {
        Pattern title =
                Pattern.compile("(?m)^\\s*Scenario:\\s*" + Pattern.quote(scenario) + "\\s*$");
        ZipInputStream zip = new ZipInputStream(jar, StandardCharsets.UTF_8);
        for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
            if (entry.getName().startsWith(FOLDER)) {
                String text = new String(zip.readAllBytes(), StandardCharsets.UTF_8);
                if (title.matcher(text).find()) {
                    return new ScenarioSource(entry.getName().substring(FOLDER.length()), text);
                }
            }
        }
        return null;
    }
}
