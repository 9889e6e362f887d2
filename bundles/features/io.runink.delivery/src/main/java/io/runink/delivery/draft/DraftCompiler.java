package io.runink.delivery.draft;

import io.runink.api.access.Action;
import io.runink.api.contract.Contract;
import io.runink.api.contract.ContractFile;
import io.runink.api.contract.Field;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.DagCompiler;
import io.runink.api.dag.Node;
import io.runink.api.deploy.Deployment;
import io.runink.api.error.Location;
import io.runink.api.error.Outcome;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.herd.EnvironmentFile;
import io.runink.api.herd.Herd;
import io.runink.api.scenario.Scenario;
import io.runink.service.plan.ChangeError;
import io.runink.service.workspace.DraftService.Draft;
import io.runink.service.workspace.DraftService.DraftCheck;
import io.runink.service.workspace.DraftService.DraftColumn;
import io.runink.service.workspace.DraftService.DraftSink;
import io.runink.service.workspace.LanguageService.Diagnostic;
import io.runink.service.workspace.LanguageService.DiagnosticSeverity;
import io.runink.service.workspace.LanguageService.SourceDocument;
import io.runink.servicekit.context.DagStore;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.deploy.PersonalColumns;
import io.runink.servicekit.file.AtomicFile;
import io.runink.servicekit.file.TemporaryFolder;
import io.runink.servicekit.file.TextFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Compiles an authorized caller's draft in a temporary workspace that contains nothing else. */
public record DraftCompiler(ServiceContext context, DraftServices services, Draft draft) {

    /**
     * The findings that one file cannot decide: the herd is that of the request, and the compiler
     * reports the personal columns that no step masks.
     */
    private static final Set<String> OMITTED = Set.of("RNK-LINT-004", "RNK-CONTRACT-101");

    public DraftCompiler {
        Draft.requireName(draft.name());
    }

    public Herd herd() {
        return Objects.requireNonNull(context.barn().image().herds().get(draft.herd()));
    }

    public DraftCheck check() {
        List<Diagnostic> found = new ArrayList<>();
        List<String> sources = new ArrayList<>();
        List<DraftSink> sinks = new ArrayList<>();
        try (TemporaryFolder scratch = TemporaryFolder.make()) {
            switch (compile(scratch.path())) {
                case Outcome.Refused<DagCompiler.Compiled> refused ->
                        found.addAll(Diagnostic.of(DiagnosticSeverity.ERROR, refused.problems()));
                case Outcome.Done<DagCompiler.Compiled> done -> {
                    found.addAll(Diagnostic.of(DiagnosticSeverity.WARNING, done.warnings()));
                    Dag dag = done.value().dag();
                    dag.nodes(Node.Source.class).map(Node.Source::uri).forEach(sources::add);
                    PersonalColumns.masks(dag)
                            .forEach((sink, masks) -> sinks.add(new DraftSink(sink.uri(), masks)));
                }
            }
            found.addAll(lint(Draft.scenarioFile(draft.name()), draft.scenario()));
            if (!draft.contract().isBlank()) {
                found.addAll(lint(Draft.contractFile(draft.name()), draft.contract()));
            }
            found.removeIf(it -> OMITTED.contains(it.problem().code()));
            return new DraftCheck(
                    found.stream().distinct().toList(), columns(scratch.path()), sources, sinks);
        }
    }

    private List<Diagnostic> lint(String file, String text) {
        return services.language()
                .get()
                .lint(context.caller(), new SourceDocument(file, text))
                .diagnostics();
    }

    /** Reads the contract alone, so that an error in the scenario does not hide its columns. */
    private List<DraftColumn> columns(Path workspace) {
        List<DraftColumn> columns = new ArrayList<>();
        if (services.contracts().get().read(List.of(Draft.contractFile(draft.name())), workspace)
                instanceof Outcome.Done<ContractFile> file) {
            for (Contract contract : file.value().contracts()) {
                for (Field field : contract.fields()) {
                    Location place =
                            file.value().places().get(contract.name() + "." + field.name());
                    columns.add(
                            new DraftColumn(
                                    contract.name(),
                                    field.name(),
                                    field.type().toString(),
                                    field.sensitive(),
                                    place == null ? 0 : place.line()));
                }
            }
        }
        return columns;
    }

    /** Compiles the draft, or throws its errors. */
    DagCompiler.Compiled compile() {
        try (TemporaryFolder scratch = TemporaryFolder.make()) {
            return context.value(compile(scratch.path()));
        }
    }

    private Outcome<DagCompiler.Compiled> compile(Path workspace) {
        Herd herd = herd();
        String file = Draft.scenarioFile(draft.name());
        // The compiler accepts connections only in a workspace with an environment file.
        Map.of(
                        file,
                        draft.scenario(),
                        Draft.contractFile(draft.name()),
                        draft.contract(),
                        EnvironmentFile.path(herd.name()),
                        "")
                .forEach((name, text) -> AtomicFile.write(workspace.resolve(name), name, text));
        List<Problem> problems;
        List<Dag> producers = List.of();
        try {
            // The text is read back, so that the guard sees the same characters as the compiler.
            String text = TextFile.read(workspace.resolve(file), file);
            List<Scenario> scenarios = services.scenarios().get().read(file, text).orThrow();
            problems = unsupported(scenarios);
            if (scenarios.stream()
                    .flatMap(it -> it.tags("source"))
                    .anyMatch(it -> it.argument("ref").isPresent())) {
                producers = deployed();
            }
        } catch (RuninkException e) {
            problems = e.problems();
        }
        return problems.isEmpty()
                ? context.compiler()
                        .compile(
                                new DagCompiler.Request(
                                        file,
                                        "",
                                        List.of(),
                                        "",
                                        workspace,
                                        false,
                                        herd.masksPersonalData()),
                                producers)
                : Outcome.refused(problems);
    }

    /** A draft has no workspace, so its references match the sinks of the herd's deployments. */
    private List<Dag> deployed() {
        if (!context.may(Action.CONTRACT_READ, draft.herd())) {
            return List.of();
        }
        List<Dag> dags = new ArrayList<>();
        for (Deployment deployment :
                context.barn().image().automation().deployments(draft.herd())) {
            for (Deployment it : deployment.members()) {
                Path jar = DagStore.fetched(context.kernel(), context.files(), it.dagDigest());
                if (context.compiler().open(it.dagDigest(), jar)
                        instanceof Outcome.Done<DagArchive> done) {
                    dags.add(done.value().dag());
                }
            }
        }
        return List.copyOf(dags);
    }

    /** The compiler confines all files to the workspace, except those of {@code @contract}. */
    private List<Problem> unsupported(List<Scenario> scenarios) {
        List<Problem> problems = new ArrayList<>();
        for (Scenario scenario : scenarios) {
            expect(scenario, "contract", Draft.contractFile(draft.name()), problems);
            expect(scenario, "herd", draft.herd(), problems);
            if (scenarios.size() > 1 || scenario.tags("workflow").findAny().isPresent()) {
                problems.add(
                        ChangeError.DRAFT.at(
                                scenario.place(),
                                "a draft cannot have several scenarios or be a workflow",
                                "download the workspace, and continue in an editor"));
            }
        }
        return problems;
    }

    private static void expect(
            Scenario scenario, String tag, String value, List<Problem> problems) {
        scenario.tags(tag)
                .filter(it -> !it.text().equals(Optional.of(value)))
                .forEach(it ->
                        problems.add(
                                ChangeError.DRAFT.at(
                                        it.place(),
                                        "a draft can only use its own " + tag,
                                        "write @%s(\"%s\")".formatted(tag, value))));
    }
}
