package io.runink.agent.runtime;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads where the machine's pip and conda get packages. Builds cannot see these files, and the node
 * must know the hosts in advance. Files are listed in ascending precedence, as the tools document.
 */
record MachineSources(RuntimeSettings settings) {

    private static final Pattern OPTION = Pattern.compile("([\\w-]+)\\s*[=:]\\s*(.*)");
    private static final List<String> PIP_SECTIONS = List.of("[global]", "[install]");

    /** Returns an option of pip, such as {@code index-url}; empty if it is not set. */
    String pip(String option) {
        String home = settings.variable("HOME");
        Map<String, String> environment = settings.environment();
        List<String> files = new ArrayList<>();
        for (String shared :
                environment.getOrDefault("XDG_CONFIG_DIRS", "/etc/xdg").split(":", -1)) {
            files.add(shared + "/pip/pip.conf");
        }
        files.addAll(List.of("/etc/pip.conf", home + "/.pip/pip.conf"));
        files.add(environment.getOrDefault("XDG_CONFIG_HOME", home + "/.config") + "/pip/pip.conf");
        files.add(settings.variable("PIP_CONFIG_FILE"));
        Map<String, String> options = new HashMap<>();
        if (!files.getLast().equals("/dev/null")) {
            files.forEach(it -> readPip(lines(it), options));
        }
        String variable = "PIP_" + option.toUpperCase(Locale.ROOT).replace('-', '_');
        return environment.getOrDefault(variable, options.getOrDefault(option, "")).strip();
    }

    private static void readPip(List<String> lines, Map<String, String> options) {
        String section = "";
        String option = "";
        for (String line : lines) {
            Matcher pair = OPTION.matcher(line);
            if (line.startsWith("[")) {
                section = line.strip();
            } else if (PIP_SECTIONS.contains(section) && pair.matches()) {
                option = pair.group(1).replace('_', '-');
                options.put(option, pair.group(2));
            } else if (PIP_SECTIONS.contains(section) && line.matches("\\s+[^\\s#;].*")) {
                options.merge(option, line, String::concat);
            }
        }
    }

    /** Returns a scalar option of conda, such as {@code channel_alias}; empty if it is not set. */
    String conda(String option) {
        String home = settings.variable("HOME");
        String value = "";
        for (String file :
                List.of(
                        "/etc/conda/.condarc",
                        "/etc/conda/condarc",
                        home + "/.config/conda/.condarc",
                        home + "/.conda/.condarc",
                        home + "/.condarc",
                        home + "/.mambarc",
                        settings.variable("CONDARC"),
                        settings.variable("MAMBARC"))) {
            for (String line : lines(file)) {
                Matcher pair = OPTION.matcher(line.replaceFirst("\\s+#.*", "").stripTrailing());
                if (pair.matches() && pair.group(1).equals(option)) {
                    value = pair.group(2).replaceAll("^[\"']|[\"']$", "");
                }
            }
        }
        String name = option.toUpperCase(Locale.ROOT);
        String variable = settings.variable("MAMBA_" + name, "CONDA_" + name);
        return variable.isEmpty() ? value : variable;
    }

    private static List<String> lines(String file) {
        try {
            return Files.readAllLines(Path.of(file));
        } catch (IOException e) {
            // Most of these files do not exist.
            return List.of();
        }
    }
}
