package io.runink.kernel.plugin.store;

import io.runink.api.plugin.Plugin;
import io.runink.kernel.error.PluginError;
import io.runink.kernel.plugin.manifest.ManifestHeader;
import io.runink.kernel.plugin.manifest.PluginDescriptors;
import io.runink.kernel.plugin.manifest.PluginJar;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the plugins listed in a repository index, in the format of OSGi Compendium 7, 132.5, which
 * bnd generates. Jars are opened only on installation. Referrals to other local index files are
 * followed.
 */
final class RepositoryIndex {

    private static final Logger LOG = LoggerFactory.getLogger(RepositoryIndex.class);

    private static final String IDENTITY = "osgi.identity";
    private static final String CONTENT = "osgi.content";

    /** The maximum length of a chain of referrals; more than any real repository needs. */
    private static final int DEPTH_MAX = 8;

    private static final int INDEXES_MAX = 100;

    private final Path file;

    /** The remaining referral depth. */
    private final int depth;

    /** The indexes that were already read. */
    private final Set<Path> read;

    private final List<Plugin> plugins = new ArrayList<>();

    private RepositoryIndex(Path file, int depth, Set<Path> read) {
        this.file = file;
        this.depth = depth;
        this.read = read;
    }

    /**
     * Reads an index and those it refers to.
     *
     * @throws io.runink.api.error.RuninkException if any of them is not a valid index
     */
    static List<Plugin> read(Path file) {
        return read(file, DEPTH_MAX, new HashSet<>(Set.of(file.normalize())));
    }

    private static List<Plugin> read(Path file, int depth, Set<Path> read) {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        RepositoryIndex index = new RepositoryIndex(file, depth, read);
        try (InputStream in = Files.newInputStream(file)) {
            index.read(factory.createXMLStreamReader(in));
        } catch (IOException | XMLStreamException | IllegalArgumentException e) {
            throw PluginError.STORE.exception(
                    "'"
                            + file
                            + "' is not a valid repository index ("
                            + String.valueOf(e.getMessage()).replace('\n', ' ')
                            + ")",
                    "rebuild it; without an index, the jars in its directory are read directly");
        }
        return index.plugins;
    }

    private void read(XMLStreamReader xml) throws XMLStreamException {
        List<ManifestHeader.Clause> clauses = new ArrayList<>();
        boolean provided = false;
        while (xml.hasNext()) {
            int event = xml.next();
            if (event == XMLStreamConstants.START_ELEMENT) {
                switch (xml.getLocalName()) {
                    case "resource" -> clauses.clear();
                    case "referral" -> refer(xml);
                    case "capability" -> {
                        provided = true;
                        clauses.add(
                                new ManifestHeader.Clause(text(xml, "namespace"), new HashMap<>()));
                    }
                    case "requirement" -> provided = false;
                    case "attribute" -> {
                        if (provided) {
                            attribute(xml, clauses.getLast().attributes());
                        }
                    }
                    default -> {}
                }
            } else if (event == XMLStreamConstants.END_ELEMENT
                    && xml.getLocalName().equals("resource")) {
                resource(clauses);
            }
        }
    }

    /** Follows a referral. Remote indexes are logged and skipped, since no network is used. */
    private void refer(XMLStreamReader xml) {
        String url = text(xml, "url");
        String said = xml.getAttributeValue(null, "depth");
        int further = Math.min(depth, said == null ? DEPTH_MAX : Integer.parseInt(said)) - 1;
        URI place = URI.create(url);
        if (place.isAbsolute() || place.getRawAuthority() != null || further < 0) {
            LOG.warn(
                    "'{}' refers to '{}', which is ignored: expected a local file, and a chain of"
                            + " at most {} indexes",
                    file,
                    url,
                    DEPTH_MAX);
            return;
        }
        Path other = Path.of(file.toUri().resolve(place)).normalize();
        if (read.size() == INDEXES_MAX) {
            throw new IllegalArgumentException("more than " + INDEXES_MAX + " indexes");
        }
        if (read.add(other)) {
            plugins.addAll(read(other, further, read));
        }
    }

    private static String text(XMLStreamReader xml, String name) {
        String value = xml.getAttributeValue(null, name);
        if (value == null) {
            throw new IllegalArgumentException(
                    "line "
                            + xml.getLocation().getLineNumber()
                            + ": '"
                            + xml.getLocalName()
                            + "' has no '"
                            + name
                            + "'");
        }
        return value;
    }

    private static void attribute(XMLStreamReader xml, Map<String, Object> into) {
        String type = xml.getAttributeValue(null, "type");
        String value = text(xml, "value");
        into.put(
                text(xml, "name"),
                type != null && type.startsWith("List") ? ManifestHeader.list(value) : value);
    }

    /** Adds a resource if it is a plugin in a local file; an index may list other resources. */
    private void resource(List<ManifestHeader.Clause> clauses) {
        Map<String, Object> identity = attributes(clauses, IDENTITY);
        Map<String, Object> content = attributes(clauses, CONTENT);
        if (!(identity.get(IDENTITY) instanceof String name)
                || !(content.get(CONTENT) instanceof String sha256)
                || !(content.get("url") instanceof String url)) {
            return;
        }
        URI place = file.toUri().resolve(url);
        if (!"file".equals(place.getScheme())) {
            return;
        }
        Path jar = Path.of(place);
        PluginDescriptors found =
                PluginDescriptors.of(name, clauses, entry -> PluginJar.entry(jar, entry));
        if (!found.isEmpty()) {
            plugins.add(
                    found.plugin(
                            name,
                            String.valueOf(identity.getOrDefault("version", "0.0.0")),
                            sha256.toLowerCase(Locale.ROOT),
                            jar));
        }
    }

    private static Map<String, Object> attributes(
            List<ManifestHeader.Clause> clauses, String namespace) {
        return clauses.stream()
                .filter(it -> it.namespace().equals(namespace))
                .map(ManifestHeader.Clause::attributes)
                .findFirst()
                .orElse(Map.of());
    }
}
