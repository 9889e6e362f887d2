package io.runink.cli.scenario;

import io.runink.api.contract.Contract;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagCompiler;
import io.runink.api.deploy.Settings;
import io.runink.api.deploy.Trigger;
import io.runink.api.error.Problem;
import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.cli.console.Console;
import io.runink.cli.console.NumberFormatter;
import io.runink.json.ContractHash;
import io.runink.service.ProblemDetail;
import io.runink.service.ServiceError;
import io.runink.service.registry.DagRegistry;
import io.runink.servicekit.file.AtomicFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Compiles a scenario and its contracts to a DAG file, and records both in the Barn. */
@Command(
        name = "compile",
        description = {
            "Compile a scenario and its contracts into an executable DAG.",
            "",
            "The same inputs produce the same bytes. Nothing is written if there is an error."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  runi compile --scenario features/orders.dsl --contract contracts/Orders.java \\",
            "    --out dags/orders.jar",
            "  runi compile --scenario features/orders.dsl --contract contracts/Orders.java \\",
            "    --out Orders.java"
        })
public final class CompileCommand implements Callable<Integer> {

    /** Limits the printed bindings of steps and sentences to one screen. */
    private static final int EXPLAINED_MAX = 30;

    @Mixin StandardOptions standard = new StandardOptions();
    @Mixin CompilationOptions options = new CompilationOptions();

    @Option(
            names = "--out",
            paramLabel = "FILE",
            required = true,
            description = "Output file: DAG.jar, or X.java for readable source code.")
    String out = "";

    private final Session session;

    public CompileCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        boolean source = out.endsWith(".java");
        if (!source && !out.endsWith(".jar")) {
            throw ServiceError.WRONG_USAGE.exception(
                    "option '--out' is '" + out + "', expected a name ending in .jar or .java",
                    "use .jar for the DAG, or .java for its source code");
        }
        DagRegistry.CompiledScenario done = options.compile(session);
        DagCompiler.Compiled compiled = done.compiled();
        Path target = session.folders().file(out);
        if (source) {
            AtomicFile.write(target, out, text(session.need(DagCompiler.class).sources(compiled)));
            answer(done, target, new DagRegistry.Registration(false, List.of()));
            return 0;
        }
        DagRegistry.Registration recording;
        try (AtomicFile file = new AtomicFile(target, out, compiled.jar())) {
            // The file must appear only if the DAG is admitted.
            recording = session.need(DagRegistry.class).register(session.caller(), done);
            file.commit();
        }

        answer(done, target, recording);
        return 0;
    }

    private static String text(SortedMap<String, String> sources) {
        if (sources.size() == 1) {
            return sources.values().iterator().next();
        }
        StringBuilder text = new StringBuilder();
        sources.forEach(
                (name, source) -> text.append("// ---- ").append(name).append('\n').append(source));
        return text.toString();
    }

    private void answer(
            DagRegistry.CompiledScenario done, Path target, DagRegistry.Registration recording) {
        DagCompiler.Compiled compiled = done.compiled();
        List<Problem> warnings = new ArrayList<>(done.warnings());
        warnings.addAll(recording.warnings());
        Console console = session.console();
        Map<String, @Nullable Object> document = new LinkedHashMap<>();
        document.put("out", target.toString());
        document.put("dag", compiled.digest());
        document.put("scenario", compiled.dag().scenario());
        document.put("herd", recording.recorded() ? recording.herd() : compiled.dag().herd());
        document.put("proposal", compiled.dag().proposal());
        document.put("contracts", declared(compiled.dag()).stream().map(this::contract).toList());
        document.put("bindings", compiled.explanations());
        document.put("recorded", recording.recorded());
        document.put("warnings", ProblemDetail.of(warnings));
        console.answer(document, () -> print(console, compiled, target, recording.herd()));
    }

    private static List<Contract> declared(Dag dag) {
        return dag.contracts().stream().filter(it -> !it.inferred()).toList();
    }

    private Map<String, Object> contract(Contract contract) {
        return Map.of(
                "name", contract.name(),
                "id", contract.id(),
                "version", contract.version(),
                "hash", ContractHash.of(contract));
    }

    private void print(Console console, DagCompiler.Compiled compiled, Path target, String herd) {
        Dag dag = compiled.dag();
        console.line(
                "Compiled '" + dag.scenario() + "' to " + session.folders().shown(target) + ".");
        List<String> explanations = compiled.explanations();
        explanations.stream().limit(EXPLAINED_MAX).forEach(it -> console.line("  " + it));
        if (explanations.size() > EXPLAINED_MAX) {
            console.line(
                    "  and "
                            + (explanations.size() - EXPLAINED_MAX)
                            + " more; run 'runi explain --scenario FILE' to see all");
        }
        for (Contract contract : declared(dag)) {
            NumberFormatter numbers = console.numbers();
            console.line(
                    "  contract "
                            + contract.id()
                            + " "
                            + contract.version()
                            + ": "
                            + numbers.count(contract.fields().size(), "column")
                            + ", "
                            + numbers.count(contract.rules().size(), "rule"));
        }
        Trigger trigger = Settings.proposedBy(dag).trigger();
        if (trigger != null) {
            console.line("  runs " + trigger.text() + " once deployed");
        }
        console.line("  digest " + compiled.digest());
        if (!herd.isEmpty()) {
            console.line("  recorded in the Barn for herd '" + herd + "'");
        }
    }
}
