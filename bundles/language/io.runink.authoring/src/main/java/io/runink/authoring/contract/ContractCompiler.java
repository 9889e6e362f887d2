package io.runink.authoring.contract;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.Trees;
import io.runink.api.contract.ContractFile;
import io.runink.api.contract.StepFunction;
import io.runink.api.error.Location;
import io.runink.api.error.Outcome;
import io.runink.api.error.Problem;
import io.runink.api.plugin.Plugins;
import io.runink.authoring.contract.source.ContractDiagnostics;
import io.runink.authoring.contract.source.ContractError;
import io.runink.authoring.contract.source.InMemoryClassFiles;
import io.runink.authoring.contract.source.JavaSource;
import io.runink.authoring.contract.source.SourceDeclarations;
import io.runink.authoring.text.ProblemOrder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/**
 * Compiles contract files in memory, with annotation processing disabled and without loading any
 * user class. Only the given class path is read, so identical sources produce identical class
 * files.
 */
final class ContractCompiler {

    private static final int RELEASE = 25;

    private static final List<String> OPTIONS =
            List.of(
                    "-proc:none",
                    "-implicit:none",
                    "-g:source,lines",
                    // Report flow analysis errors even after attribution errors.
                    "-XDshould-stop.ifError=FLOW");

    private final List<Path> classPath;
    private final Plugins plugins;

    ContractCompiler(List<Path> classPath, Plugins plugins) {
        this.classPath = List.copyOf(classPath);
        this.plugins = plugins;
    }

    /** The use of one compiler task. */
    private interface Pass<T> {
        Outcome<T> run(
                JavacTask task,
                InMemoryClassFiles files,
                DiagnosticCollector<JavaFileObject> diagnostics,
                List<JavaSource> sources)
                throws IOException;
    }

    /**
     * Tries first without the bundled connectors. They define no annotations, and indexing their
     * jars takes about 40% of a compilation.
     */
    Outcome<ContractFile> compile(List<JavaSource> sources) {
        List<Path> usual = new ArrayList<>(classPath);
        plugins.installed().stream()
                .filter(it -> it.builtIn() && it.checks().isEmpty() && !it.connectors().isEmpty())
                .forEach(it -> usual.remove(it.jar()));
        ContractCompiler first = new ContractCompiler(usual, plugins);
        Outcome<ContractFile> result = first.run(sources, first::read);
        return result instanceof Outcome.Refused && usual.size() < classPath.size()
                ? run(sources, this::read)
                : result;
    }

    private <T> Outcome<T> run(List<JavaSource> sources, Pass<T> pass) {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        if (compiler == null) {
            return Outcome.refused(
                    ContractError.NO_COMPILER.problem(
                            "this Java runtime does not include a compiler",
                            "run Runink on a full JDK 25 (set JAVA_HOME)"));
        }
        DiagnosticCollector<JavaFileObject> diagnostics = new DiagnosticCollector<>();
        try (StandardJavaFileManager standard =
                compiler.getStandardFileManager(
                        diagnostics, Locale.ENGLISH, StandardCharsets.UTF_8)) {
            standard.setLocationFromPaths(StandardLocation.CLASS_PATH, classPath);
            standard.setLocationFromPaths(StandardLocation.SOURCE_PATH, List.of());
            InMemoryClassFiles files = new InMemoryClassFiles(standard);
            JavacTask task =
                    (JavacTask)
                            compiler.getTask(
                                    Writer.nullWriter(),
                                    files,
                                    diagnostics,
                                    options(),
                                    null,
                                    sources);
            task.setLocale(Locale.ENGLISH);
            return pass.run(task, files, diagnostics, sources);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (StackOverflowError e) {
            return tooDeep(sources);
        } catch (IllegalStateException e) {
            // The compiler task wraps the original error.
            if (e.getCause() instanceof StackOverflowError) {
                return tooDeep(sources);
            }
            throw e;
        }
    }

    /**
     * Only the portable client can run on a later JDK. Elsewhere, {@code --release} changes no
     * class file, but indexes the JDK's API history, which takes about a third of a compilation.
     */
    private static List<String> options() {
        List<String> options = new ArrayList<>(OPTIONS);
        if (Runtime.version().feature() != RELEASE) {
            options.add("--release=" + RELEASE);
        }
        return options;
    }

    /** Reports a compiler stack overflow, which takes source nested thousands of levels deep. */
    private static <T> Outcome<T> tooDeep(List<JavaSource> sources) {
        return Outcome.refused(
                ContractError.TOO_DEEP.at(
                        Location.of(sources.getFirst().fileName()),
                        "an expression or block is nested too deeply for the compiler",
                        "split it into smaller parts"));
    }

    private Outcome<ContractFile> read(
            JavacTask task,
            InMemoryClassFiles files,
            DiagnosticCollector<JavaFileObject> diagnostics,
            List<JavaSource> sources)
            throws IOException {
        Iterable<? extends CompilationUnitTree> units = task.parse();
        SourceDeclarations trees = SourceDeclarations.scan(units, sources, Trees.instance(task));
        WideRecords wide = new WideRecords(units, Trees.instance(task));
        task.analyze();
        if (failed(diagnostics)) {
            return Outcome.refused(problems(diagnostics, sources, true));
        }
        ContractDiagnostics found = new ContractDiagnostics();
        ContractModelReader model = new ContractModelReader(task, trees, plugins, found).read();
        List<StepFunction> functions = new StepFunctionReader(task, model, wide, found).read(trees);
        // An ODCS document without a schema is valid, and its reader has already warned about it.
        boolean java = sources.stream().allMatch(it -> it.written().equals(it.text()));
        if (found.errors().isEmpty() && model.contracts().isEmpty() && java) {
            found.error(
                    ContractError.NO_CONTRACT,
                    Location.of(sources.getFirst().fileName()),
                    "no record is declared as a contract",
                    "annotate a record with @Contract");
        }
        if (!found.errors().isEmpty()) {
            return Outcome.refused(found.errors());
        }
        Outcome<SortedMap<String, byte[]>> classes =
                wide.any()
                        ? run(
                                sources.stream().map(wide::emptied).toList(),
                                ContractCompiler::generate)
                        : generate(task, files, diagnostics, sources);
        if (classes instanceof Outcome.Refused<SortedMap<String, byte[]>> refused) {
            return Outcome.refused(refused.problems());
        }
        SortedMap<String, String> texts = new TreeMap<>();
        sources.forEach(source -> texts.put(source.fileName(), source.written()));
        List<Problem> warnings = new ArrayList<>(problems(diagnostics, sources, false));
        warnings.addAll(found.warnings());
        warnings.sort(ProblemOrder.BY_LOCATION);
        return new Outcome.Done<>(
                new ContractFile(
                        model.contracts(), functions, model.places(), classes.orThrow(), texts),
                warnings);
    }

    private static Outcome<SortedMap<String, byte[]>> generate(
            JavacTask task,
            InMemoryClassFiles files,
            DiagnosticCollector<JavaFileObject> diagnostics,
            List<JavaSource> sources)
            throws IOException {
        task.generate();
        return failed(diagnostics)
                ? Outcome.refused(problems(diagnostics, sources, true))
                : new Outcome.Done<>(files.classes(), List.of());
    }

    private static boolean failed(DiagnosticCollector<JavaFileObject> diagnostics) {
        return diagnostics.getDiagnostics().stream()
                .anyMatch(it -> it.getKind() == Diagnostic.Kind.ERROR);
    }

    private static List<Problem> problems(
            DiagnosticCollector<JavaFileObject> diagnostics,
            List<JavaSource> sources,
            boolean errors) {
        Map<URI, JavaSource> byUri = new HashMap<>();
        sources.forEach(source -> byUri.put(source.toUri(), source));
        List<Problem> problems = new ArrayList<>();
        for (Diagnostic<? extends JavaFileObject> diagnostic : diagnostics.getDiagnostics()) {
            boolean error = diagnostic.getKind() == Diagnostic.Kind.ERROR;
            if (error != errors || (!error && diagnostic.getKind() == Diagnostic.Kind.NOTE)) {
                continue;
            }
            JavaFileObject file = diagnostic.getSource();
            JavaSource source = file == null ? null : byUri.get(file.toUri());
            problems.add(
                    (error ? ContractError.JAVA : ContractError.JAVA_WARNING)
                            .at(
                                    source == null
                                            ? Location.of(sources.getFirst().fileName())
                                            : source.place(diagnostic.getPosition()),
                                    oneLine(diagnostic.getMessage(Locale.ENGLISH)),
                                    error
                                            ? "correct the Java source"
                                            : "this compiler warning does not block the contract"));
        }
        problems.sort(ProblemOrder.BY_LOCATION);
        return problems;
    }

    private static String oneLine(String message) {
        return ContractDiagnostics.shortened(message)
                .lines()
                .map(line -> line.strip().replaceAll("\\s+", " "))
                .filter(line -> !line.isEmpty())
                .collect(Collectors.joining(", "));
    }
}
