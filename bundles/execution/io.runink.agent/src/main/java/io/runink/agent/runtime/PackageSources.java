package io.runink.agent.runtime;

import static io.runink.agent.runtime.RuntimeSettings.words;

import io.runink.api.dag.Authority;
import io.runink.api.error.RuninkException;
import io.runink.api.runtime.RuntimeError;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The access that a download needs: hosts, local mirrors, certificates and passwords. Passwords
 * move from URLs to files, because package managers record URLs in the environment.
 */
final class PackageSources {

    private static final String CONDA = "https://conda.anaconda.org";
    private static final String PYPI = "https://pypi.org/simple";

    /** The host that serves the files which PyPI's index links to. */
    private static final String PYPI_FILES = "files.pythonhosted.org:443";

    /** The variables of {@code runtime.sh}. */
    final Map<String, String> variables = new TreeMap<>();

    /** The files that the script finds next to itself, by name. */
    final Map<String, byte[]> files = new TreeMap<>();

    /** The local mirrors, by mount point. */
    final Map<String, Path> mounts = new TreeMap<>();

    final SortedSet<String> hosts = new TreeSet<>();

    private final List<String> passwords = new ArrayList<>();
    private final StringBuilder netrc = new StringBuilder();
    private final RuntimeSettings settings;
    private final MachineSources machine;
    private final boolean sandboxed;

    /** Grants no access. */
    PackageSources(RuntimeSettings settings, boolean sandboxed) {
        this.settings = settings;
        this.machine = new MachineSources(settings);
        this.sandboxed = sandboxed;
    }

    /** Determines the sources of the package managers that a runtime uses. */
    PackageSources(RuntimeSettings settings, boolean conda, boolean pip, boolean sandboxed) {
        this(settings, sandboxed);
        if (conda) {
            String mirror = first(machine.conda("channel_alias"), CONDA);
            variables.put("CONDA_MIRROR", source(mirror, "conda's channel_alias", false));
            String verify = machine.conda("ssl_verify");
            trust("conda.pem", verify.startsWith("/") ? verify : "");
        }
        if (pip) {
            pip();
        }
        proxy(pip ? machine.pip("proxy") : "");
        for (String host : words(settings.variable("RUNI_PACKAGE_HOSTS"))) {
            if (!Authority.validHost(host)) {
                throw invalid("RUNI_PACKAGE_HOSTS", "is not a list of HOST:PORT");
            }
            hosts.add(host);
        }
        String file = settings.variable("NETRC");
        if (!file.isEmpty()) {
            netrc.append(new String(read(file, "NETRC"), StandardCharsets.UTF_8));
        }
        files.put("netrc", netrc.toString().getBytes(StandardCharsets.UTF_8));
    }

    private void pip() {
        List<String> indexes = new ArrayList<>();
        if (!machine.pip("no-index").matches("(?i)1|true|yes|on")) {
            indexes.add(first(machine.pip("index-url"), PYPI));
            indexes.addAll(words(machine.pip("extra-index-url")));
        }
        variables.put("PIP_FIND_LINKS", sources(words(machine.pip("find-links")), false));
        if (indexes.isEmpty()) {
            variables.put("PIP_NO_INDEX", "1");
        } else {
            variables.put("PIP_INDEX_URL", sources(indexes.subList(0, 1), true));
            variables.put("PIP_EXTRA_INDEX_URL", sources(indexes.subList(1, indexes.size()), true));
        }
        if (hosts.contains("pypi.org:443")) {
            hosts.add(PYPI_FILES);
        }
        trust("pip.pem", machine.pip("cert"));
    }

    private String sources(List<String> urls, boolean index) {
        return urls.stream()
                .map(it -> source(it, "a source of pip", index))
                .collect(Collectors.joining(" "));
    }

    /** Grants access to a source, and returns its URL for the program. */
    private String source(String written, String setting, boolean index) {
        URI url = url(written.startsWith("/") ? "file://" + written : written, setting);
        if ("file".equals(url.getScheme()) && url.getPath() != null) {
            return "file://" + local(Path.of(url.getPath()).normalize(), index);
        }
        String host = host(url, setting);
        String user = url.getUserInfo();
        if (user != null) {
            String[] login = (user.contains(":") ? user : user + ":\"\"").split(":", 2);
            netrc.append("machine " + url.getHost() + " login " + login[0]);
            netrc.append(" password " + login[1] + "\n");
        }
        if (url.getScheme().equals("http")) {
            // pip ignores other plain HTTP hosts. Digests protect the files.
            variables.merge("PIP_TRUSTED_HOST", host, (before, next) -> before + " " + next);
        }
        String address = url.getPort() < 0 ? url.getHost() : host;
        return url.getScheme() + "://" + address + url.getRawPath().replaceFirst("/+$", "");
    }

    /** Mounts the parent of an index, because its pages link to files next to it. */
    private String local(Path path, boolean index) {
        Path root = index && path.getNameCount() > 1 ? path.resolve("..").normalize() : path;
        if (!sandboxed || !Files.isDirectory(path)) {
            return path.toString();
        }
        String inside = "/mirror/" + mounts.size();
        mounts.put(inside, root);
        return Path.of(inside).resolve(root.relativize(path)).toString();
    }

    private void proxy(String ofPip) {
        String ofMachine =
                settings.variable("https_proxy", "HTTPS_PROXY", "http_proxy", "HTTP_PROXY");
        String proxy = first(ofPip, ofMachine);
        if (!proxy.isEmpty() && !hosts.isEmpty()) {
            String complete = proxy.contains("://") ? proxy : "http://" + proxy;
            host(url(complete, "the proxy"), "the proxy");
            files.put("proxy", complete.getBytes(StandardCharsets.UTF_8));
            variables.put("no_proxy", settings.variable("no_proxy", "NO_PROXY"));
        }
    }

    /** Allows connections to the host of a URL, and returns it with its port. */
    private String host(URI url, String setting) {
        boolean secure = "https".equals(url.getScheme());
        int port = url.getPort() >= 0 ? url.getPort() : secure ? 443 : 80;
        String host = Objects.requireNonNullElse(url.getHost(), "") + ":" + port;
        if ((!secure && !"http".equals(url.getScheme())) || !Authority.validHost(host)) {
            throw invalid(setting, "is not an http, https or file URL");
        }
        if (url.getUserInfo() != null) {
            for (String user : List.of(url.getUserInfo(), url.getRawUserInfo())) {
                passwords.add(user.substring(user.indexOf(':') + 1));
            }
        }
        hosts.add(host);
        return host;
    }

    private void trust(String name, String file) {
        if (!file.isEmpty()) {
            files.put(name, read(file, "the certificate file"));
        }
    }

    /** Removes the passwords of URLs from a line of output. */
    String concealed(String line) {
        String text = line;
        for (String password : passwords) {
            text = password.isEmpty() ? text : text.replace(password, "***");
        }
        return text;
    }

    private static URI url(String text, String setting) {
        try {
            return new URI(text);
        } catch (URISyntaxException e) {
            throw invalid(setting, "is not a valid URL");
        }
    }

    private static byte[] read(String file, String setting) {
        try {
            return Files.readAllBytes(Path.of(file));
        } catch (IOException e) {
            throw invalid(setting, "is '" + file + "', which cannot be read");
        }
    }

    /** Never quotes a URL, which may contain a password. */
    private static RuninkException invalid(String setting, String problem) {
        return RuntimeError.SOURCE.exception(
                setting + " " + problem, "correct the node's configuration");
    }

    private static String first(String preferred, String otherwise) {
        return preferred.isEmpty() ? otherwise : preferred;
    }
}
