package io.runink.authoring.odcs.record;

import io.runink.api.error.Location;
import io.runink.api.error.Outcome;
import io.runink.api.error.Problem;
import io.runink.api.plugin.Plugins;
import io.runink.authoring.contract.source.JavaSource;
import io.runink.authoring.odcs.FormatError;
import io.runink.authoring.odcs.OdcsDiagnostics;
import io.runink.authoring.odcs.OdcsDocument;
import io.runink.authoring.yaml.YamlNode.Mapping;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Translates ODCS documents to Java so that they compile together with Java contract files. Step
 * functions can then use their records, and both formats share the same rules, checks and errors.
 */
public final class OdcsCompilation {

    /**
     * The result of the translation.
     *
     * @param sources the generated Java with document locations, and the Java input files unchanged
     * @param wording the translator for compiler messages about the documents
     */
    public record Result(List<JavaSource> sources, OdcsMessageTranslator wording) {
        public Result {
            sources = List.copyOf(sources);
        }
    }

    private static final Pattern ANNOTATIONS =
            Pattern.compile("(import io\\.runink\\.api\\.[A-Z][A-Za-z]*;\\n)+");

    private final CheckAnnotations annotations;

    public OdcsCompilation(Plugins plugins) {
        this.annotations = new CheckAnnotations(plugins);
    }

    /** Translates each ODCS document among the files to Java. */
    public Outcome<Result> compile(List<JavaSource> files) {
        Map<JavaSource, Mapping> documents = new LinkedHashMap<>();
        List<Problem> errors = new ArrayList<>();
        List<Problem> warnings = new ArrayList<>();
        for (JavaSource file : files) {
            if (!OdcsDocument.named(file.fileName())) {
                continue;
            }
            switch (OdcsDocument.read(file.fileName(), file.text())) {
                case Outcome.Done<Mapping> done -> {
                    documents.put(file, done.value());
                    warnings.addAll(done.warnings());
                }
                case Outcome.Refused<Mapping> refused -> errors.addAll(refused.problems());
            }
        }
        if (!errors.isEmpty()) {
            return Outcome.refused(errors);
        }
        OdcsDiagnostics diagnostics = new OdcsDiagnostics();
        ObjectNames names = new ObjectNames(List.copyOf(documents.values()), diagnostics);
        Map<Location, String> terms = new HashMap<>();
        List<JavaSource> sources = new ArrayList<>();
        for (JavaSource file : files) {
            Mapping contract = documents.get(file);
            if (contract == null) {
                sources.add(file);
                continue;
            }
            JavaSourceBuilder java = java(file.fileName(), contract, names, diagnostics);
            terms.putAll(java.terms());
            sources.add(
                    new JavaSource(
                            file.fileName(),
                            java.text(),
                            sources.size(),
                            file.text(),
                            java.origins(Location.of(file.fileName()))));
        }
        if (!diagnostics.errors().isEmpty()) {
            return Outcome.refused(diagnostics.errors());
        }
        warnings.addAll(diagnostics.warnings());
        return new Outcome.Done<>(new Result(sources, new OdcsMessageTranslator(terms)), warnings);
    }

    /** Converts a document to a Java contract file. */
    public Outcome<String> java(String file, Mapping contract) {
        OdcsDiagnostics diagnostics = new OdcsDiagnostics();
        ObjectNames names = new ObjectNames(List.of(contract), diagnostics);
        String text = imported(java(file, contract, names, diagnostics).text());
        return diagnostics.errors().isEmpty()
                ? new Outcome.Done<>(text, diagnostics.warnings())
                : Outcome.refused(diagnostics.errors());
    }

    /**
     * Uses a wildcard import, as users would. Code that is compiled internally retains explicit
     * imports so that it does not depend on other files.
     */
    private static String imported(String java) {
        Matcher annotations = ANNOTATIONS.matcher(java);
        return annotations.find()
                ? java.replace(annotations.group(), "import io.runink.api.*;\n")
                : java;
    }

    private JavaSourceBuilder java(
            String file, Mapping contract, ObjectNames names, OdcsDiagnostics diagnostics) {
        JavaSourceBuilder java = new JavaSourceBuilder();
        int written = 0;
        for (Mapping object : contract.mappings("schema")) {
            if (object.mappings("properties").isEmpty()) {
                diagnostics.warning(
                        FormatError.NO_COLUMNS,
                        object.place(),
                        "a schema object has no 'properties', so it cannot describe a dataset",
                        "list its properties");
                continue;
            }
            java.add(written++ == 0 ? "" : "\n");
            new RecordWriter(contract, object, names, annotations, java, diagnostics).write();
        }
        if (contract.mappings("schema").isEmpty()) {
            diagnostics.warning(
                    FormatError.NO_COLUMNS,
                    Location.of(file),
                    "the contract has no 'schema', so it cannot describe a dataset",
                    "describe its objects and their properties");
        }
        return java;
    }
}
