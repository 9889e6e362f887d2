package io.runink.audit;

import io.runink.api.access.Action;
import io.runink.api.contract.ContractFile;
import io.runink.api.contract.ContractLinter;
import io.runink.api.contract.ContractReader;
import io.runink.api.error.Outcome;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.scenario.ScenarioStyle;
import io.runink.audit.check.TagCompletion;
import io.runink.service.CallListener;
import io.runink.service.Caller;
import io.runink.service.ProblemDetail;
import io.runink.service.ServiceError;
import io.runink.service.Workspace;
import io.runink.service.workspace.LanguageService;
import io.runink.servicekit.Services;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.file.AtomicFile;
import io.runink.servicekit.file.ScenarioFindings;
import io.runink.servicekit.file.TemporaryFolder;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Implements {@link LanguageService}. */
@Component(service = LanguageService.class)
public final class DefaultLanguageService implements LanguageService {

    private final Services services;
    private final Supplier<ContractLinter> linter;
    private final Supplier<ContractReader> contracts;
    private final Supplier<ScenarioStyle> style;

    @Activate
    public DefaultLanguageService(@Reference Services services) {
        this.services = services;
        this.linter = services.lazy(ContractLinter.class);
        this.contracts = services.lazy(ContractReader.class);
        this.style = services.lazy(ScenarioStyle.class);
    }

    @Override
    public CompletionList complete(Caller caller, CursorPosition at) {
        return new CompletionList(
                completion(caller, at)
                        .complete(
                                at.document().file(),
                                at.document().text(),
                                at.line(),
                                at.character()));
    }

    @Override
    public CompletionList describe(Caller caller, CursorPosition at) {
        return new CompletionList(
                completion(caller, at)
                        .explain(
                                at.document().file(),
                                at.document().text(),
                                at.line(),
                                at.character()));
    }

    private TagCompletion completion(Caller caller, CursorPosition at) {
        new ServiceContext(services, caller).requireSomewhere(Action.CONTRACT_READ);
        if (at.line() < 0 || at.character() < 0) {
            throw ServiceError.WRONG_USAGE.exception(
                    "the position is negative", "count lines and characters from 0");
        }
        return new TagCompletion(services);
    }

    @Override
    public Diagnostics lint(Caller caller, SourceDocument document) {
        try {
            return new Diagnostics(
                    LanguageService.isScenario(document.file().toLowerCase(Locale.ROOT))
                            ? scenario(caller.workspace(), document)
                            : contract(document));
        } catch (RuninkException e) {
            return new Diagnostics(Diagnostic.of(DiagnosticSeverity.ERROR, e.problems()));
        }
    }

    private List<Diagnostic> scenario(Workspace workspace, SourceDocument document) {
        var surroundings =
                new ScenarioStyle.Surroundings(it -> isDirectory(workspace, it), _ -> true);
        return style.get().lint(document.file(), document.text(), surroundings).orThrow().stream()
                .map(it -> finding(it, !ScenarioFindings.counts(it)))
                .toList();
    }

    /** A remote caller must not learn which directories exist. */
    private static boolean isDirectory(Workspace workspace, String path) {
        try {
            return workspace.local() && Files.isDirectory(workspace.root().resolve(path));
        } catch (InvalidPathException e) {
            return false;
        }
    }

    /** Checks a temporary copy, because the reader requires a file. */
    private List<Diagnostic> contract(SourceDocument document) {
        try (TemporaryFolder folder = TemporaryFolder.make()) {
            Path file = folder.path().resolve(document.file()).normalize();
            if (!file.startsWith(folder.path())) {
                throw new IllegalArgumentException("the path of a document must be relative");
            }
            AtomicFile.write(file, document.file(), document.text());
            Outcome.Done<ContractFile> read =
                    CallListener.NONE.done(
                            contracts.get().read(List.of(document.file()), folder.path()));
            return Stream.concat(
                            read.warnings().stream().map(it -> finding(it, false)),
                            linter.get().lint(read.value()).stream()
                                    .map(it -> finding(it.problem(), it.advice())))
                    .toList();
        }
    }

    private static Diagnostic finding(Problem problem, boolean advice) {
        return new Diagnostic(
                advice ? DiagnosticSeverity.INFO : DiagnosticSeverity.WARNING,
                ProblemDetail.of(problem));
    }
}
