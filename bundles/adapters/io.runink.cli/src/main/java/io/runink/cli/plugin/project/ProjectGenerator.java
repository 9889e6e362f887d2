package io.runink.cli.plugin.project;

import io.runink.api.herd.Herd;
import io.runink.cli.command.Session;
import io.runink.cli.console.Console;
import io.runink.service.ServiceError;
import io.runink.servicekit.build.ProjectTemplate;
import io.runink.servicekit.file.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Stream;

/** Generates the project of a new plugin from a template. */
public final class ProjectGenerator {

    /** The plugin kinds, which are also the names of the bundled template directories. */
    static final List<String> KINDS = List.of("connector", "check", "step");

    private static final String HERD = ".herd";

    private final Session session;

    public ProjectGenerator(Session session) {
        this.session = session;
    }

    /**
     * Generates the project in a new directory that is named after the plugin.
     *
     * @return the exit status
     */
    public int generate(String kind, String name, String group) {
        if (!KINDS.contains(kind)) {
            throw ServiceError.WRONG_USAGE.exception(
                    "unknown plugin kind '" + kind + "', expected one of " + KINDS,
                    "see 'runi plugin new --help'");
        }
        Path distribution = session.kernel().distribution();
        ProjectTemplate template = new ProjectTemplate(distribution.resolve("templates/" + kind));
        ProjectTemplate.Choice choice =
                new ProjectTemplate.Choice(
                        name,
                        group,
                        session.folders().fromWorkspace(name),
                        herd(),
                        session.kernel().version(),
                        distribution.resolve("maven").toUri().toString());
        SortedMap<String, String> files = files(template, choice);
        Path folder = session.folders().file(name);
        if (Files.exists(folder)) {
            throw ServiceError.PROJECT_EXISTS.exception(
                    "cannot create the project directory: '" + name + "' already exists",
                    "choose another name, or move the existing directory");
        }
        files.forEach(
                (file, text) -> AtomicFile.write(folder.resolve(file), name + "/" + file, text));
        return session.answer(
                Map.of(
                        "project", folder.toString(),
                        "plugin", choice.plugin(),
                        "files", List.copyOf(files.keySet())),
                () -> print(kind, name, files));
    }

    /** Returns the workspace's herd, if any, so that the sample runs at its isolation level. */
    private String herd() {
        Path folder = session.folders().workspace().resolve("herd");
        try (Stream<Path> files = Files.list(folder)) {
            List<String> herds =
                    files.map(it -> String.valueOf(it.getFileName()))
                            .filter(it -> it.endsWith(HERD))
                            .map(it -> it.substring(0, it.length() - HERD.length()))
                            .filter(Herd::validName)
                            .toList();
            return herds.size() == 1 ? herds.getFirst() : "";
        } catch (IOException e) {
            return "";
        }
    }

    private static SortedMap<String, String> files(
            ProjectTemplate template, ProjectTemplate.Choice choice) {
        try {
            if (!template.accepts(choice)) {
                throw ServiceError.BAD_PLUGIN_NAME.exception(
                        "invalid plugin name '"
                                + choice.name()
                                + "' or package '"
                                + choice.group()
                                + "', expected up to 40 characters from a-z, 0-9 and '-', and no"
                                + " Java keyword or class name",
                        "choose a name like 'my-source' and a package like 'com.example'");
            }
            return template.project(choice);
        } catch (IOException e) {
            throw AtomicFile.unreadable(template.folder().toString(), e);
        }
    }

    private void print(String kind, String name, SortedMap<String, String> files) {
        Console console = session.console();
        console.line("Created " + kind + " '" + name + "', ready to build and run.");
        files.keySet().forEach(file -> console.line("  " + name + "/" + file));
        console.line("");
        console.line("Next:");
        console.line("  runi plugin dev " + name + " --once");
    }
}
