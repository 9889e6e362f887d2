package io.runink.servicekit.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.SourceVersion;

/**
 * The template of a plugin project. Placeholders delimited by {@code @} are replaced in both file
 * contents and paths.
 *
 * @param folder the template directory in the distribution
 */
public record ProjectTemplate(Path folder) {

    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9]*(-[a-z0-9]+)*");

    private static final int NAME_LENGTH_MAX = 40;

    /**
     * The values for the template.
     *
     * @param name the plugin's name in kebab case, which is also its scheme or check kind
     * @param group the package prefix
     * @param path the project path, as used in scenarios
     * @param herd the herd that runs the sample; empty for none
     * @param version the Runink version
     * @param maven the location from which Maven resolves the compile dependencies
     */
    public record Choice(
            String name, String group, String path, String herd, String version, String maven) {

        /** Returns the class name: {@code MySource} for {@code my-source}. */
        String type() {
            return Arrays.stream(name.split("-", -1))
                    .map(it ->
                            it.substring(0, 1).toUpperCase(java.util.Locale.ROOT) + it.substring(1))
                    .collect(Collectors.joining());
        }

        /** Returns the package name, which is also the plugin's name. */
        public String plugin() {
            return group + "." + name.replace("-", "");
        }

        private Map<String, String> placeholders() {
            return Map.of(
                    "@NAME@", name,
                    "@TYPE@", type(),
                    "@GROUP@", group,
                    "@PACKAGE@", plugin(),
                    "@FOLDER@", plugin().replace('.', '/'),
                    "@PROJECT@", path,
                    "@HERD@", herd.isEmpty() ? "" : "@herd(\"" + herd + "\")\n",
                    "@VERSION@", version,
                    "@MAVEN@", maven);
        }
    }

    /** Returns whether the name is valid for a plugin, a Java package and a class. */
    public boolean accepts(Choice choice) throws IOException {
        return choice.name().length() <= NAME_LENGTH_MAX
                && NAME.matcher(choice.name()).matches()
                && SourceVersion.isName(choice.plugin(), SourceVersion.RELEASE_25)
                && !collides(choice.type());
    }

    /** Returns whether a class of this name would shadow one that the template uses. */
    private boolean collides(String type) throws IOException {
        try {
            Class.forName("java.lang." + type);
            return true;
        } catch (ClassNotFoundException e) {
            Pattern imported = Pattern.compile("import [a-z.]+\\." + type + ";");
            for (Path file : files()) {
                if (imported.matcher(Files.readString(file)).find()) {
                    return true;
                }
            }
            return false;
        }
    }

    /** Returns the contents of the project's files by relative path. */
    public SortedMap<String, String> project(Choice choice) throws IOException {
        SortedMap<String, String> project = new TreeMap<>();
        for (Path file : files()) {
            project.put(
                    fill(folder.relativize(file).toString(), choice),
                    fill(Files.readString(file), choice));
        }
        return project;
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile).sorted().toList();
        }
    }

    private static String fill(String text, Choice choice) {
        String filled = text;
        for (Map.Entry<String, String> placeholder : choice.placeholders().entrySet()) {
            filled = filled.replace(placeholder.getKey(), placeholder.getValue());
        }
        return filled;
    }
}
