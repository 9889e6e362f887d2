package io.runink.cli.contract;

import io.runink.api.contract.Contract;
import io.runink.api.contract.ContractFile;
import io.runink.api.contract.ContractFormats;
import io.runink.api.contract.ContractLinter;
import io.runink.api.contract.ContractReader;
import io.runink.cli.command.CommandRunner;
import io.runink.cli.command.Folders;
import io.runink.cli.command.HelpOption;
import io.runink.cli.command.PageOptions;
import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.cli.console.Console;
import io.runink.cli.console.NumberFormatter;
import io.runink.cli.console.Table;
import io.runink.json.ContractHash;
import io.runink.service.InputFile;
import io.runink.service.ProblemDetail;
import io.runink.service.registry.ContractDifferences;
import io.runink.service.registry.ContractRegistry;
import io.runink.service.registry.ContractRegistry.ApprovedContract;
import io.runink.service.registry.ContractRegistry.ContractDetail;
import io.runink.service.registry.ContractRegistry.ContractExport;
import io.runink.service.registry.ContractRegistry.ContractFileExport;
import io.runink.service.registry.ContractRegistry.ContractHistory;
import io.runink.service.registry.ContractRegistry.ContractImport;
import io.runink.service.registry.ContractRegistry.ContractList;
import io.runink.service.registry.ContractRegistry.ContractQuery;
import io.runink.service.registry.ContractRegistry.ContractRef;
import io.runink.service.registry.ContractRegistry.ConvertedContract;
import io.runink.servicekit.file.AtomicFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands for contract files and recorded contracts. */
@Command(
        name = "contract",
        addMethodSubcommands = false,
        description = "Inspect, compare and convert contract files and recorded contracts.",
        synopsisSubcommandLabel =
                "(lint | hash | export | import | list | show | history | diff | drift | approve)",
        footerHeading = "%nExample:%n",
        footer = "  runi contract lint contracts/Orders.java")
public final class ContractCommand {

    @Mixin HelpOption help = new HelpOption();

    private final Session session;
    private final CommandRunner runner;

    public ContractCommand(Session session, CommandRunner runner) {
        this.session = session;
        this.runner = runner;
    }

    @Command(
            name = "lint",
            description = {
                "Check contract files for likely mistakes.",
                "",
                "Exits with status 1 if there is a finding, and with 0 if there is only advice."
            },
            footer = "  runi contract lint contracts/Orders.java")
    int lint(@Mixin StandardOptions standard, @Mixin FileArguments arguments) {
        ContractFile file = read(arguments.files);
        List<ContractLinter.Finding> findings = session.need(ContractLinter.class).lint(file);
        List<ContractLinter.Finding> mistakes =
                findings.stream().filter(it -> !it.advice()).toList();
        Console console = session.console();
        Map<String, @Nullable Object> document = new LinkedHashMap<>();
        document.put("contracts", file.contracts().stream().map(Contract::id).toList());
        document.put(
                "findings",
                ProblemDetail.of(mistakes.stream().map(ContractLinter.Finding::problem).toList()));
        document.put(
                "advice",
                ProblemDetail.of(
                        findings.stream()
                                .filter(ContractLinter.Finding::advice)
                                .map(ContractLinter.Finding::problem)
                                .toList()));
        console.answer(
                document,
                () -> {
                    for (ContractLinter.Finding finding : findings) {
                        console.line(
                                (finding.advice() ? "advice   " : "finding  ")
                                        + finding.problem().text());
                    }
                    NumberFormatter numbers = console.numbers();
                    console.line(
                            numbers.count(file.contracts().size(), "contract")
                                    + ": "
                                    + numbers.count(mistakes.size(), "finding")
                                    + ", "
                                    + numbers.count(findings.size() - mistakes.size(), "piece")
                                    + " advisory");
                });
        return mistakes.isEmpty() ? 0 : 1;
    }

    @Command(
            name = "hash",
            description = {
                "Print the semantic hash of each contract in a file.",
                "",
                "Equivalent contracts have the same hash, regardless of version, owner, labels"
                        + " and notation."
            },
            footer = "  runi contract hash contracts/Orders.java --json")
    int hash(@Mixin StandardOptions standard, @Mixin FileArguments arguments) {
        List<Contract> contracts = read(arguments.files).contracts();
        Console console = session.console();
        List<Map<String, String>> rows = new ArrayList<>();
        Table table = new Table("CONTRACT", "VERSION", "HASH");
        for (Contract contract : contracts) {
            String hash = ContractHash.of(contract);
            rows.add(Map.of("id", contract.id(), "version", contract.version(), "hash", hash));
            table.row(contract.id(), contract.version(), hash);
        }
        return session.answer(Map.of("contracts", rows), () -> table.print(console.out(), ""));
    }

    @Command(
            name = "export",
            description = {
                "Export contracts to another format: odcs (Open Data Contract Standard),",
                "json-schema, avro, sql, dbt, html or markdown.",
                "",
                "Anything that the format cannot represent is reported."
            },
            footerHeading = "%nExamples:%n",
            footer = {
                "  runi contract export contracts/Orders.java --format odcs --out orders.odcs.yaml",
                "  runi contract export payment@1.0.0 --format html --out payment.html"
            })
    int export(
            @Mixin StandardOptions standard,
            @Parameters(
                            paramLabel = "FILE",
                            arity = "1..*",
                            description = "Contract files, or ID[@VERSION] of a recorded contract.")
                    List<String> files,
            @Option(
                            names = "--format",
                            paramLabel = "F",
                            required = true,
                            description = "Output format.")
                    String format,
            @Option(
                            names = "--out",
                            paramLabel = "FILE",
                            defaultValue = "",
                            description = "Output file (default: standard output).")
                    String out,
            @Option(
                            names = "--masked",
                            description = "Export contracts for masked rows, for other workspaces.")
                    boolean masked,
            @Mixin HerdFilter filter) {
        String named = files.getFirst();
        Folders folders = session.folders();
        if (files.size() == 1
                && !masked
                && named.matches("[a-z][a-z0-9-]*(@[0-9A-Za-z.-]+)?")
                && folders.existingFile(named).isEmpty()) {
            return write(
                    registry()
                            .export(
                                    session.caller(),
                                    new ContractExport(filter.select(named), format)),
                    out);
        }
        List<InputFile> others = files.stream().skip(1).map(folders::input).toList();
        ContractFileExport request = new ContractFileExport(folders.input(named), others, format);
        if (masked) {
            return write(registry().exportMasked(session.caller(), request), out);
        }
        return write(registry().exportFiles(session.caller(), request), out);
    }

    @Command(
            name = "import",
            description = {
                "Create a contract file from another format: odcs, json-schema, avro, sql or dbt.",
                "",
                "Anything that a contract cannot represent is reported."
            },
            footerHeading = "%nExamples:%n",
            footer = {
                "  runi contract import orders.sql --format sql --out contracts/Orders.java",
                "  runi contract import orders.avsc --format avro --out contracts/orders.odcs.yaml"
            })
    int importFile(
            @Mixin StandardOptions standard,
            @Parameters(paramLabel = "FILE", description = "Input file.") String file,
            @Option(
                            names = "--format",
                            paramLabel = "F",
                            required = true,
                            description = "Input format.")
                    String format,
            @Option(
                            names = "--to",
                            paramLabel = "N",
                            description = {
                                "Output format: java or odcs (default: inferred from the"
                                        + " extension of --out,",
                                "otherwise java)."
                            })
                    ContractFormats.@Nullable Notation to,
            @Option(
                            names = "--out",
                            paramLabel = "FILE",
                            defaultValue = "",
                            description = "Contract file to write (default: standard output).")
                    String out) {
        boolean document = !out.isEmpty() && !out.toLowerCase(Locale.ROOT).endsWith(".java");
        ContractImport request =
                new ContractImport(
                        session.folders().input(file),
                        format,
                        to == null && document ? ContractFormats.Notation.ODCS : to);
        return write(registry().importFile(session.caller(), request), out);
    }

    /** Writes the result of a conversion to a file, or prints it if none is specified. */
    private int write(ConvertedContract result, String out) {
        Console console = session.console();
        String text = Objects.requireNonNull(result.text());
        if (out.isEmpty()) {
            return session.answer(result, () -> text.lines().forEach(console::line));
        }
        Path target = session.folders().file(out);
        AtomicFile.write(target, out, text);
        return session.answer(
                new ConvertedContract(result.format(), target.toString(), null, result.warnings()),
                "Wrote " + session.folders().shown(target));
    }

    @Command(
            name = "list",
            description = "List the latest recorded version of every contract.",
            footer = "  runi contract list --herd finance")
    int list(@Mixin StandardOptions standard, @Mixin HerdFilter filter, @Mixin PageOptions page) {
        ContractList list =
                registry().list(session.caller(), new ContractQuery(filter.herd, page.request()));
        return session.answer(list, () -> screen().print(list));
    }

    @Command(
            name = "history",
            description = "List every recorded version of a contract, oldest first.",
            footer = "  runi contract history payment")
    int history(
            @Mixin StandardOptions standard,
            @Parameters(paramLabel = "ID", description = "Contract ID.") String id,
            @Mixin HerdFilter filter) {
        ContractHistory history = registry().history(session.caller(), filter.select(id));
        return session.answer(history, () -> screen().print(history));
    }

    @Command(
            name = "show",
            description = "Show a recorded contract: its columns and rules.",
            footerHeading = "%nExamples:%n",
            footer = {"  runi contract show payment", "  runi contract show payment@1.0.0"})
    int show(
            @Mixin StandardOptions standard,
            @Parameters(
                            paramLabel = "ID[@VERSION]",
                            description = "Contract ID and version (default: the latest version).")
                    String named,
            @Mixin HerdFilter filter) {
        ContractDetail found = registry().show(session.caller(), filter.select(named));
        return session.answer(found, () -> screen().print(found.contract(), found.entry()));
    }

    private ContractRegistry registry() {
        return session.need(ContractRegistry.class);
    }

    private ContractScreen screen() {
        return new ContractScreen(session.console());
    }

    private ContractFile read(List<String> files) {
        Folders folders = session.folders();
        return session.console()
                .done(
                        session.need(ContractReader.class)
                                .read(
                                        files.stream().map(folders::fromWorkspace).toList(),
                                        folders.workspace()))
                .value();
    }

    /** The files that a command reads together. */
    static final class FileArguments {
        @Parameters(
                paramLabel = "FILE",
                arity = "1..*",
                description = "Contract files, which are read together.")
        List<String> files = List.of();
    }

    /** Selects the herd of recorded contracts. */
    static final class HerdFilter {
        @Option(
                names = "--herd",
                paramLabel = "H",
                defaultValue = "",
                description = "Only contracts of this herd.")
        String herd = "";

        ContractRef select(String contract) {
            return new ContractRef(herd, contract, "");
        }
    }

    @Command(
            name = "diff",
            description = {
                "Compare two versions of a contract: who is affected, the minimum version"
                        + " increment, and an example row for each breaking change.",
                "",
                "Exits with status 1 if the version increment is too small, if the new version"
                        + " exposes hidden data, or if it lacks the compatibility that"
                        + " --compatible requires."
            },
            footerHeading = "%nExamples:%n",
            footer = {
                "  runi contract diff payment contracts/Payments.java",
                "  runi contract diff payment@1.0.0 payment@2.0.0 --compatible backward"
            })
    int diff(
            @Mixin StandardOptions standard, @Mixin DiffOptions options, @Mixin HerdFilter filter) {
        ContractDifferences diff =
                registry().diff(session.caller(), options.request(session.folders(), filter.herd));
        session.console().answer(diff, () -> new DiffScreen(session.console()).print(diff));
        return diff.enough() && !diff.approval() && diff.compatible() ? 0 : 1;
    }

    @Command(
            name = "drift",
            description = {
                "Show how data differs from its contract and from its accepted profile.",
                "",
                "Exits with status 1 if there is any drift, but with 0 after --adopt with"
                        + " --in-place or without CONTRACT."
            },
            footerHeading = "%nExamples:%n",
            footer = {
                "  runi contract drift payment data/payments.csv --accept",
                "  runi contract drift --run 20270101 --adopt"
            })
    int drift(@Mixin StandardOptions standard, @Mixin DriftOptions options) {
        return options.execute(session, runner);
    }

    @Command(
            name = "approve",
            description = {
                "Approve a contract version that exposes previously hidden data.",
                "",
                "The approver must not be the author, and needs permission to record contracts."
            },
            footer = "  runi contract approve payment@2.0.0")
    int approve(
            @Mixin StandardOptions standard,
            @Parameters(
                            paramLabel = "ID@VERSION",
                            description = "Contract version that 'compile' rejected.")
                    String named,
            @Mixin HerdFilter filter) {
        ApprovedContract approved = registry().approve(session.caller(), filter.select(named));
        return session.answer(approved, () -> screen().print(approved));
    }
}
