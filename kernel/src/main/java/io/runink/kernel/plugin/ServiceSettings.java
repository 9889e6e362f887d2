package io.runink.kernel.plugin;

import io.runink.api.plugin.ConfigKey;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.osgi.framework.Bundle;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** The integer settings of the distribution's services, from their bundles' metatype files. */
final class ServiceSettings {

    /** The settings of third-party bundles are not exposed to operators. */
    private static final String OWN = "io.runink.";

    /** The location of the descriptions, according to the OSGi Metatype specification. */
    private static final String FOLDER = "OSGI-INF/metatype";

    /** The bundles from which {@link #cached} was read, with the times of their last changes. */
    private Map<Long, Long> revisions = Map.of();

    private SortedMap<String, List<ConfigKey>> cached = Collections.emptySortedMap();

    /**
     * Returns the keys by PID. Searching the bundles is slow, so it is repeated only after a
     * change.
     */
    synchronized SortedMap<String, List<ConfigKey>> current(Bundle... bundles) {
        Map<Long, Long> now =
                Stream.of(bundles)
                        .collect(Collectors.toMap(Bundle::getBundleId, Bundle::getLastModified));
        if (!now.equals(revisions)) {
            cached = Collections.unmodifiableSortedMap(of(bundles));
            revisions = now;
        }
        return cached;
    }

    /** Returns the keys by PID. */
    static SortedMap<String, List<ConfigKey>> of(Bundle... bundles) {
        SortedMap<String, List<ConfigKey>> settings = new TreeMap<>();
        for (Bundle bundle : bundles) {
            if (!String.valueOf(bundle.getSymbolicName()).startsWith(OWN)) {
                continue;
            }
            for (URL file : descriptions(bundle)) {
                try (InputStream xml = file.openStream()) {
                    read(xml, settings);
                } catch (IOException | SAXException | ParserConfigurationException e) {
                    throw new IllegalStateException("'" + file + "' cannot be read", e);
                }
            }
        }
        return settings;
    }

    /** Returns nothing for a plugin that was updated or removed after the bundles were listed. */
    private static List<URL> descriptions(Bundle bundle) {
        try {
            Enumeration<URL> files = bundle.findEntries(FOLDER, "*.xml", false);
            return files == null ? List.of() : Collections.list(files);
        } catch (RuntimeException e) {
            if (bundle.getState() == Bundle.UNINSTALLED) {
                return List.of();
            }
            throw e;
        }
    }

    static void read(InputStream xml, SortedMap<String, List<ConfigKey>> into)
            throws IOException, SAXException, ParserConfigurationException {
        Element root =
                DocumentBuilderFactory.newInstance()
                        .newDocumentBuilder()
                        .parse(xml)
                        .getDocumentElement();
        List<ConfigKey> keys = new ArrayList<>();
        NodeList attributes = root.getElementsByTagName("AD");
        for (int i = 0; i < attributes.getLength(); i++) {
            Element it = (Element) attributes.item(i);
            if (it.getAttribute("type").equals("Integer")) {
                keys.add(
                        new ConfigKey(
                                it.getAttribute("id"),
                                Long.parseLong(it.getAttribute("default")),
                                Long.parseLong(it.getAttribute("min")),
                                Long.parseLong(it.getAttribute("max")),
                                it.getAttribute("description")));
            }
        }
        Element designate = (Element) root.getElementsByTagName("Designate").item(0);
        if (!keys.isEmpty()) {
            into.put(designate.getAttribute("pid"), List.copyOf(keys));
        }
    }
}
