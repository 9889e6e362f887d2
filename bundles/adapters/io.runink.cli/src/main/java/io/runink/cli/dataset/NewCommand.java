package io.runink.cli.dataset;

import io.runink.api.contract.AnnotationTerms;
import io.runink.api.contract.ContractFormats;
import io.runink.cli.command.CommandRunner;
import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.cli.console.Console;
import io.runink.cli.console.NumberFormatter;
import io.runink.cli.console.Table;
import io.runink.service.ServiceError;
import io.runink.service.herd.HerdNames;
import io.runink.service.preview.PipelineGenerator;
import io.runink.service.preview.PipelineGenerator.GeneratedFiles;
import io.runink.service.preview.PipelineGenerator.GeneratedPipeline;
import io.runink.service.preview.PipelineGenerator.GeneratedPipelines;
import io.runink.service.preview.PipelineGenerator.GeneratedReplication;
import io.runink.service.preview.PipelineGenerator.Generation;
import io.runink.service.preview.ProjectImporter;
import io.runink.service.preview.ProjectImporter.GeneratedProject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Generates a contract and a scenario for each of the given files. */
@Command(
        name = "new",
        description = {
            "Generate a contract and a runnable scenario for each file or table.",
            "",
            "Reports what you need to confirm, such as columns that may be personal and ambiguous"
                    + " date formats. Existing files are not overwritten. With --to, generates one"
                    + " scenario that copies any source, or all tables of a database, to any sink."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  runi new data/sales.csv",
            "  runi new data/customers.csv --mask",
            "  runi new data/sales.csv --contract-format odcs",
            "  runi new data/2026-*.csv.gz data/stores.json",
            "  runi new postgres://db.example.org/shop/orders --user reader --secret shop",
            "  runi new data/sales.csv --to 'postgres://{warehouse}/raw'",
            "  runi new 'postgres://{shop}' --to 'postgres://{warehouse}/raw' --exclude 'tmp_*'"
        })
public final class NewCommand implements Callable<Integer> {

    @Mixin StandardOptions standard = new StandardOptions();

    @Mixin SourceOptions source = new SourceOptions();

    @Mixin ReplicationOptions replication = new ReplicationOptions();

    @Parameters(
            paramLabel = "FILE",
            arity = "1..*",
            description = "A file, a URI such as csv://data/export.txt, or a dbt project.")
    List<String> files = new ArrayList<>();

    @Option(
            names = "--rows",
            paramLabel = "N",
            description = "Number of rows to sample (default: all in local files, else 1,000,000).")
    @Nullable Long rows;

    @Option(
            names = "--contract-format",
            paramLabel = "FORMAT",
            description = "Contract format: java or odcs (default: the workspace's, else java).")
    ContractFormats.@Nullable Notation notation;

    @Option(
            names = "--mask",
            negatable = true,
            description =
                    "Mask the personal columns (default: only in a replication, if the herd"
                            + " requires masking).")
    @Nullable Boolean mask;

    private final Session session;
    private final CommandRunner commands;

    /**
     * Creates the command.
     *
     * @param commands runs {@code herd init} if there is no herd yet
     */
    public NewCommand(Session session, CommandRunner commands) {
        this.session = session;
        this.commands = commands;
    }

    @Override
    public Integer call() {
        PipelineGenerator generator = session.need(PipelineGenerator.class);
        var options = replication.request(source.locate(files.getFirst()), notation, mask, rows);
        var directory = new ProjectImporter.ProjectGeneration(options, session.environment());
        GeneratedProject project =
                files.size() > 1
                        ? null
                        : session.need(ProjectImporter.class)
                                .project(session.caller(), directory)
                                .orElse(null);
        if (project != null) {
            return session.answer(project, () -> print(project));
        }
        if (replication.specified() && (replication.target.isEmpty() || files.size() > 1)) {
            throw ServiceError.WRONG_USAGE.exception(
                    "a replication requires one source and --to",
                    "run 'runi new SOURCE --to TARGET' for each source, or put a pattern in"
                            + " quotes");
        }
        String herd = generator.missingHerd(session.caller()).name();
        if (herd != null && session.selected().isEmpty()) {
            createHerd(herd);
        }
        if (replication.specified()) {
            GeneratedReplication generated = generator.replication(session.caller(), options);
            return session.answer(generated, () -> print(generated));
        }
        Generation request =
                new Generation(
                        files.stream().map(source::locate).toList(),
                        rows,
                        notation,
                        Boolean.TRUE.equals(mask));
        GeneratedPipelines generated = generator.pipelines(session.caller(), request);
        return session.answer(generated, () -> generated.pipelines().forEach(this::print));
    }

    private void createHerd(String name) {
        Path folder = session.folders().workspace();
        Session inside = session.at(folder);
        boolean defined = Files.exists(folder.resolve(HerdNames.file(name)));
        String format = notation == ContractFormats.Notation.ODCS ? "odcs" : "java";
        // The output of 'herd init' would suggest the command that is already running.
        int status =
                commands.execute(
                        inside.with(inside.console().withoutAnswer()),
                        List.of("herd", "init", "--empty", "--contract-format", format, name));
        if (status != 0) {
            throw ServiceError.HERD_UNKNOWN.exception(
                    "directory '" + folder + "' has no herd, and creating one failed",
                    "create one with 'runi herd init NAME --empty'");
        }
        String done =
                defined ? "Registered" : "Initialized a workspace in this directory and created";
        inside.console().line(done + " herd/" + name + ".herd.");
    }

    private void print(GeneratedProject project) {
        print(session.console(), project.files());
        project.next().forEach(it -> session.console().line("  Next: " + it));
    }

    private void print(GeneratedPipeline generated) {
        Console console = session.console();
        NumberFormatter numbers = console.numbers();
        String basis =
                generated.declared()
                        ? "the declared schema"
                        : numbers.count(generated.rows(), "row");
        String malformed =
                generated.malformed() == 0
                        ? ""
                        : " " + numbers.count(generated.malformed()) + " of them cannot be read.";
        console.line(generated.dataset() + ": inspected " + basis + "." + malformed);
        print(console, generated.files());
        console.line("  Next: runi run --scenario " + generated.scenario());
    }

    private void print(GeneratedReplication generated) {
        Console console = session.console();
        Table table = new Table("TABLE", "CONTRACT", "MODE", "KEY", "SINCE", "MASKED", "PERSONAL");
        for (PipelineGenerator.ReplicatedTable it : generated.tables()) {
            String key = String.join(", ", it.key());
            String personal = String.join(", ", it.personal());
            String masked = String.join(", ", it.masked());
            table.row(it.name(), it.contract(), it.mode(), key, it.since(), masked, personal);
        }
        table.print(console.out(), "");
        if (generated.tables().size() == 1) {
            console.line("  The copy is " + generated.tables().getFirst().target());
        }
        List<String> notes = new ArrayList<>(generated.doubts());
        if (!generated.skipped().isEmpty()) {
            notes.add("Not replicated: " + String.join(", ", generated.skipped()) + ".");
        }
        if (generated.tables().stream().anyMatch(it -> !it.personal().isEmpty())) {
            notes.add("Personal columns are copied unmasked: review 'reveal' before you run.");
        }
        print(
                console,
                new GeneratedFiles(
                        generated.created(), generated.kept(), Map.of(), List.of(), notes));
        console.line("  Next: runi run --scenario " + generated.scenario());
        generated.tables().stream()
                .findFirst()
                .map(it -> it.target().replaceFirst(".*/(?=.)", ""))
                .ifPresent(it ->
                        console.line(
                                "  Other scenarios can read a copy with @source(ref=\"%s\")."
                                        .formatted(it.replace("\"", "\\\""))));
    }

    static void print(Console console, GeneratedFiles files) {
        files.created().forEach(it -> console.line("  created " + it));
        files.kept().forEach(it -> console.line("  kept    " + it + " (already exists)"));
        if (!files.personal().isEmpty()) {
            List<String> names = new ArrayList<>(files.created());
            names.addAll(files.kept());
            console.line(
                    AnnotationTerms.of(names)
                                    .translate("  Marked as personal, confirm or remove @Pii: ")
                            + String.join(", ", files.personal()));
            console.line("  To find and erase persons, give the contract the label 'subject-key'.");
        }
        files.doubts().forEach(it -> console.line("  " + it));
    }
}
