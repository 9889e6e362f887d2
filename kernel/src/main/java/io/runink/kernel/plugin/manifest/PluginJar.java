package io.runink.kernel.plugin.manifest;

import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.plugin.CheckDescriptor;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.plugin.Plugin;
import io.runink.api.plugin.StepDescriptor;
import io.runink.kernel.error.PluginError;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Constants;

/**
 * A plugin's jar, read without loading any of its classes.
 *
 * @param file its path
 * @param name its symbolic name
 * @param version its version
 * @param sha256 its digest, in lowercase hex
 * @param descriptors the extensions that it provides
 */
public record PluginJar(
        Path file, String name, String version, String sha256, PluginDescriptors descriptors) {

    /** A plugin has only a few classes, but may embed a large library. */
    private static final long BYTES_MAX = 512L * 1024 * 1024;

    /** Names that are valid file names on every system and cannot traverse directories. */
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,127}");

    /**
     * Headers that would make a bundle's code run in the kernel or attach to another bundle.
     * Plugins run only in slices.
     */
    private static final List<String> REFUSED =
            List.of(Constants.BUNDLE_ACTIVATOR, "Service-Component", Constants.FRAGMENT_HOST);

    /**
     * Reads and verifies a jar.
     *
     * @throws io.runink.api.error.RuninkException if it is corrupt or not a plugin
     */
    public static PluginJar read(Path file) {
        return read(file, file.toString());
    }

    /**
     * Reads and verifies a jar that has a different name in messages.
     *
     * @param named the name that the user specified
     */
    public static PluginJar read(Path file, String named) {
        return read(file, named, null);
    }

    /** Like {@link #read(Path, String)}, but hashes the jar only if its digest is not known. */
    public static PluginJar read(Path file, String named, @Nullable String known) {
        Manifest manifest;
        String sha256;
        try {
            long size = Files.size(file);
            if (size > BYTES_MAX) {
                throw new IOException(size + " bytes exceed the limit of " + BYTES_MAX);
            }
            manifest = manifest(file);
            sha256 = known == null ? digest(file) : known;
        } catch (IOException | SecurityException e) {
            throw unreadable(named, e);
        }
        Attributes headers = manifest.getMainAttributes();
        String name = name(named, headers);
        for (String header : REFUSED) {
            if (headers.getValue(header) != null) {
                throw PluginError.CODE_IN_KERNEL.exception(
                        "plugin '"
                                + name
                                + "' has the header '"
                                + header
                                + "', but plugin code must not run in the kernel",
                        "build it without that header; its classes are loaded in slices");
            }
        }
        PluginDescriptors descriptors =
                PluginDescriptors.of(name, clauses(named, headers), entry -> entry(file, entry));
        if (descriptors.isEmpty()) {
            throw PluginError.NOTHING_PROVIDED.exception(
                    "bundle '"
                            + name
                            + "' provides nothing, expected a capability '"
                            + PluginDescriptors.CONNECTOR
                            + "' or '"
                            + PluginDescriptors.CHECK
                            + "'",
                    "check that this is a plugin, and that its build declares what it provides");
        }
        String version = headers.getValue(Constants.BUNDLE_VERSION);
        return new PluginJar(
                file, name, version == null ? "0.0.0" : version.strip(), sha256, descriptors);
    }

    public static RuninkException unreadable(String named, Exception why) {
        return PluginError.UNREADABLE.exception(
                "plugin '"
                        + named
                        + "' cannot be read ("
                        + why.getMessage()
                        + "), expected a complete jar with a manifest",
                "build or copy it again");
    }

    /** Returns the description that other modules see once the plugin is installed. */
    public Plugin plugin() {
        return descriptors.plugin(name, version, sha256, file);
    }

    /** Returns a problem for each extension that another plugin already provides. */
    public List<Problem> clashes(Plugin other) {
        List<Problem> clashes = new ArrayList<>();
        for (ConnectorDescriptor ours : descriptors.connectors()) {
            other.connectors().stream()
                    .filter(it -> it.scheme().equals(ours.scheme()))
                    .filter(it -> ours.directions().stream().anyMatch(it.directions()::contains))
                    .forEach(it -> clashes.add(clash("scheme", it.scheme(), other)));
        }
        for (CheckDescriptor ours : descriptors.checks()) {
            other.checks().stream()
                    .filter(it -> it.kind().equals(ours.kind()))
                    .forEach(it -> clashes.add(clash("check", it.kind(), other)));
        }
        for (StepDescriptor ours : descriptors.steps()) {
            other.steps().stream()
                    .filter(it -> it.name().equals(ours.name()))
                    .forEach(it -> clashes.add(clash("step", it.name(), other)));
        }
        return clashes;
    }

    private Problem clash(String what, String value, Plugin other) {
        return PluginError.CLASH.problem(
                "plugin '"
                        + name
                        + "' provides "
                        + what
                        + " '"
                        + value
                        + "', which '"
                        + other.name()
                        + "' already provides",
                "remove the other first with 'runi plugin remove " + other.name() + "'");
    }

    private static String name(String file, Attributes headers) {
        String header = headers.getValue(Constants.BUNDLE_SYMBOLICNAME);
        String name = header == null ? "" : header.split(";", 2)[0].strip();
        if (!NAME.matcher(name).matches()) {
            throw PluginError.NO_BUNDLE.exception(
                    "'"
                            + file
                            + "' has the name '"
                            + name
                            + "', expected a bundle with a Bundle-SymbolicName of letters,"
                            + " digits, '.', '_' and '-'",
                    "build it with the bnd plugin, as the tutorial connector does");
        }
        return name;
    }

    private static List<ManifestHeader.Clause> clauses(String file, Attributes headers) {
        String provided = headers.getValue(Constants.PROVIDE_CAPABILITY);
        if (provided == null || provided.isBlank()) {
            return List.of();
        }
        try {
            return ManifestHeader.parse(provided);
        } catch (IllegalArgumentException e) {
            throw PluginError.CAPABILITY.exception(
                    "header '"
                            + Constants.PROVIDE_CAPABILITY
                            + "' of '"
                            + file
                            + "' cannot be read: "
                            + e.getMessage(),
                    "correct the capability that the plugin's build declares");
        }
    }

    static Manifest manifest(Path file) throws IOException {
        try (JarFile jar = new JarFile(file.toFile(), false)) {
            Manifest manifest = jar.getManifest();
            if (manifest == null) {
                throw new IOException("no META-INF/MANIFEST.MF");
            }
            return manifest;
        }
    }

    public static byte @Nullable [] entry(Path file, String name) throws IOException {
        try (JarFile jar = new JarFile(file.toFile())) {
            JarEntry entry = jar.getJarEntry(name);
            if (entry == null) {
                return null;
            }
            try (InputStream in = jar.getInputStream(entry)) {
                return in.readAllBytes();
            }
        }
    }

    public static String digest(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            byte[] buffer = new byte[64 * 1024];
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                digest.update(buffer, 0, count);
            }
            return HexFormat.of().formatHex(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }
}
