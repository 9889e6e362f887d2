package io.runink.compile.archive;

import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.Requirement;
import io.runink.json.Json;
import io.runink.support.Sha256;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.LocalDateTime;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.jar.Attributes;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * Writes a DAG as a reproducible OSGi bundle. Entries are sorted, uncompressed (compressors differ
 * between machines), and have a fixed timestamp.
 */
public final class DagArchiveWriter {

    static final String MANIFEST = "META-INF/MANIFEST.MF";
    static final String DIGESTS = "OSGI-INF/runink/digests.json";
    static final String SOURCE = "OSGI-INF/runink/source/";

    /**
     * The entry timestamp, in local time so that the time zone has no effect. It avoids the
     * earliest ZIP date, for which the library adds a zone-dependent timestamp.
     */
    private static final LocalDateTime TIME = LocalDateTime.of(1980, 2, 1, 0, 0, 0);

    private static final int SLUG_MAX = 60;

    /** The digests entry: the hex SHA-256 of every other entry, by name. */
    record Digests(SortedMap<String, String> sha256) {
        Digests {
            Objects.requireNonNull(sha256, "sha256 is null");
        }
    }

    private DagArchiveWriter() {}

    public static byte[] write(
            Dag dag, SortedMap<String, byte[]> classes, SortedMap<String, String> sources) {
        SortedMap<String, byte[]> entries = new TreeMap<>(classes);
        entries.put(DagArchive.DAG_JSON, Json.bytes(dag));
        sources.forEach(
                (name, text) -> entries.put(SOURCE + name, text.getBytes(StandardCharsets.UTF_8)));
        entries.put(MANIFEST, manifest(dag, entries));
        SortedMap<String, String> digests = new TreeMap<>();
        entries.forEach((name, bytes) -> digests.put(name, sha256(bytes)));
        entries.put(DIGESTS, Json.bytes(new Digests(digests)));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(out, StandardCharsets.UTF_8)) {
            // Streaming jar readers find the manifest only if it is the first entry.
            entry(zip, MANIFEST, entries.get(MANIFEST));
            for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
                if (!entry.getKey().equals(MANIFEST)) {
                    entry(zip, entry.getKey(), entry.getValue());
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toByteArray();
    }

    /** Returns a copy of the bundle with its DAG replaced. */
    public static byte[] rewrite(Path jar, Dag dag) {
        SortedMap<String, byte[]> classes = new TreeMap<>();
        SortedMap<String, String> sources = new TreeMap<>();
        try (ZipFile zip = new ZipFile(jar.toFile(), StandardCharsets.UTF_8)) {
            for (ZipEntry entry : zip.stream().toList()) {
                String name = entry.getName();
                byte[] bytes = zip.getInputStream(entry).readAllBytes();
                if (name.startsWith(SOURCE)) {
                    sources.put(
                            name.substring(SOURCE.length()),
                            new String(bytes, StandardCharsets.UTF_8));
                } else if (!List.of(MANIFEST, DIGESTS, DagArchive.DAG_JSON).contains(name)) {
                    classes.put(name, bytes);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return write(dag, classes, sources);
    }

    private static void entry(ZipOutputStream zip, String name, byte[] bytes) throws IOException {
        ZipEntry entry = new ZipEntry(name);
        entry.setMethod(ZipEntry.STORED);
        entry.setTimeLocal(TIME);
        entry.setSize(bytes.length);
        entry.setCompressedSize(bytes.length);
        CRC32 crc = new CRC32();
        crc.update(bytes);
        entry.setCrc(crc.getValue());
        zip.putNextEntry(entry);
        zip.write(bytes);
        zip.closeEntry();
    }

    private static byte[] manifest(Dag dag, SortedMap<String, byte[]> entries) {
        Manifest manifest = new Manifest();
        Attributes main = manifest.getMainAttributes();
        main.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        main.putValue("Bundle-ManifestVersion", "2");
        main.putValue("Bundle-Name", ascii(dag.scenario()));
        main.putValue("Bundle-SymbolicName", "runink.dag." + slug(dag.scenario()));
        main.putValue("Bundle-Version", dag.format() + ".0.0." + contentVersion(entries));
        main.putValue(
                "Provide-Capability",
                "runink.dag;scenario=\""
                        + ascii(dag.scenario())
                        + "\";format:Long="
                        + dag.format());
        main.putValue(
                "Require-Capability",
                dag.requirements().stream()
                        .map(DagArchiveWriter::requirement)
                        .collect(Collectors.joining(",")));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try {
            manifest.write(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toByteArray();
    }

    private static String requirement(Requirement requirement) {
        String filter =
                requirement.namespace().equals(Requirement.CONNECTOR)
                        ? "(&(scheme="
                                + requirement.name()
                                + ")(directions="
                                + requirement.direction()
                                + "))"
                        : "(kind=" + requirement.name() + ")";
        return requirement.namespace() + ";filter:=\"" + filter + "\"";
    }

    /**
     * Derives a version qualifier from the content, so that different DAGs are different bundles.
     */
    private static String contentVersion(SortedMap<String, byte[]> entries) {
        MessageDigest digest = Sha256.create();
        entries.forEach((name, bytes) -> {
            digest.update(name.getBytes(StandardCharsets.UTF_8));
            digest.update(Sha256.create().digest(bytes));
        });
        return HexFormat.of().formatHex(digest.digest()).substring(0, 12);
    }

    /** Converts a scenario name to hyphenated lowercase words for use in a symbolic name. */
    static String slug(String scenario) {
        String slug =
                scenario.toLowerCase(Locale.ROOT)
                        .replaceAll("[^a-z0-9]+", "-")
                        .replaceAll("^-|-$", "");
        String bounded = slug.substring(0, Math.min(SLUG_MAX, slug.length()));
        return bounded.isEmpty() ? "scenario" : bounded;
    }

    private static String ascii(String text) {
        String plain = text.replaceAll("[^ -~]|[\"\\\\]", "?");
        return plain.substring(0, Math.min(200, plain.length()));
    }

    public static String sha256(byte[] bytes) {
        return Sha256.hex(bytes);
    }
}
