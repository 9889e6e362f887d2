package io.runink.build;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.inject.Named;
import javax.inject.Singleton;
import org.codehaus.plexus.compiler.CompilerConfiguration;
import org.codehaus.plexus.compiler.CompilerException;
import org.codehaus.plexus.compiler.CompilerResult;
import org.codehaus.plexus.compiler.javac.JavacCompiler;

/**
 * A forked {@code javac} for maven-compiler-plugin that serves all modules from one process.
 * Otherwise each of about 170 compilations would load and optimize javac and its plugins again.
 * Because it is a separate process, Maven itself can run on an older JDK.
 */
@Named(ResidentJavac.ID)
@Singleton
public final class ResidentJavac extends JavacCompiler {

    /**
     * The plugin looks for a program with this name in the {@code bin} directory of a toolchain,
     * and {@code javac} is already the ID of the default compiler.
     */
    static final String ID = "./javac";

    /** The processes by command line. They exit with Maven. */
    private final Map<List<String>, JavacClient> processes = new HashMap<>();

    /** Called by Maven. */
    public ResidentJavac() {}

    @Override
    public String getCompilerId() {
        return ID;
    }

    /** Without a toolchain, uses Maven's JDK. The inherited search needs {@code JAVA_HOME}. */
    @Override
    protected String getJavacExecutable(CompilerConfiguration configuration) {
        return Objects.requireNonNullElse(
                configuration.getExecutable(), System.getProperty("java.home") + "/bin/javac");
    }

    @Override
    protected CompilerResult compileOutOfProcess(
            CompilerConfiguration configuration, String javac, String[] arguments)
            throws CompilerException {
        try {
            return process(command(configuration, Path.of(javac))).compile(arguments);
        } catch (IOException e) {
            throw new CompilerException("The javac process failed; see its output above", e);
        }
    }

    private synchronized JavacClient process(List<String> command) throws IOException {
        if (!processes.containsKey(command)) {
            processes.put(command, new JavacClient(command));
        }
        return processes.get(command);
    }

    private static List<String> command(CompilerConfiguration configuration, Path javac) {
        List<String> command = new ArrayList<>();
        command.add(javac.resolveSibling("java").toString());
        for (String argument : configuration.getCustomCompilerArgumentsAsMap().keySet()) {
            if (argument != null && argument.startsWith("-J")) {
                command.add(argument.substring("-J".length()));
            }
        }
        var location = JavacServer.class.getProtectionDomain().getCodeSource().getLocation();
        List<String> classPath = new ArrayList<>();
        classPath.add(Path.of(URI.create(location.toString())).toString());
        // javac creates a plugin class loader per compilation, which asks the class path first.
        // Plugins that are also on the class path are therefore loaded only once.
        if (configuration.getProcessorPathEntries() != null) {
            classPath.addAll(configuration.getProcessorPathEntries());
        }
        command.add("--class-path=" + String.join(File.pathSeparator, classPath));
        command.add(JavacServer.class.getName());
        return command;
    }
}
