package io.runink.agent.command;

import io.runink.api.dag.Program;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Provides the scripts that call users' Python functions, which are resources of this package. */
final class PythonAdapter {

    private static final Pattern SCRIPT =
            Pattern.compile(Program.SUPPLIED + "/(runink_[a-z]+\\.py)");

    /** The modules that the scripts import. */
    private static final List<String> MODULES = List.of("runink_adapter.py", "runink_types.py");

    private PythonAdapter() {}

    /** Returns the files that a command line requires, by name; none for most programs. */
    static Map<String, byte[]> files(List<String> argv) {
        Map<String, byte[]> files = new TreeMap<>();
        for (String argument : argv) {
            Matcher script = SCRIPT.matcher(argument);
            if (script.matches()) {
                add(script.group(1), files);
                MODULES.forEach(it -> add(it, files));
            }
        }
        return files;
    }

    private static void add(String name, Map<String, byte[]> files) {
        try (InputStream resource = PythonAdapter.class.getResourceAsStream(name)) {
            if (resource != null) {
                files.put(name, resource.readAllBytes());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
