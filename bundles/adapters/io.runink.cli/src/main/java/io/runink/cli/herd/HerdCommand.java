package io.runink.cli.herd;

import io.runink.api.contract.ContractFormats;
import io.runink.api.herd.Herd;
import io.runink.cli.command.HelpOption;
import io.runink.cli.command.PageOptions;
import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.cli.console.Console;
import io.runink.cli.console.NumberFormatter;
import io.runink.cli.console.Table;
import io.runink.service.herd.HerdService;
import io.runink.service.herd.HerdService.AppliedHerd;
import io.runink.service.herd.HerdService.ApplyHerd;
import io.runink.service.herd.HerdService.HerdDetail;
import io.runink.service.herd.HerdService.HerdList;
import io.runink.service.herd.HerdService.HerdName;
import io.runink.service.herd.HerdService.HerdSummary;
import io.runink.service.herd.HerdService.InitHerd;
import io.runink.service.herd.HerdService.InitializedHerd;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Creates, lists and changes herds. */
@Command(
        name = "herd",
        addMethodSubcommands = false,
        description = "Create a workspace with a herd, or list, show and update herds.",
        synopsisSubcommandLabel = "(init | list | show | apply | export)",
        footerHeading = "%nExample:%n",
        footer = "  runi herd init my-data-herd")
public final class HerdCommand {

    @Mixin HelpOption help = new HelpOption();

    private final Session session;

    public HerdCommand(Session session) {
        this.session = session;
    }

    private HerdService service() {
        return session.need(HerdService.class);
    }

    @Command(
            name = "init",
            description = {
                "Create a workspace with a runnable example, and register its herd.",
                "",
                "Existing files are not overwritten."
            },
            footerHeading = "%nExamples:%n",
            footer = {
                "  runi herd init my-data-herd",
                "  runi herd init finance --dir ../finance",
                "  runi herd init birds --empty",
                "  runi herd init music --environments",
                "  runi herd init shop --contract-format odcs"
            })
    int init(
            @Mixin StandardOptions standard,
            @Parameters(paramLabel = "NAME", description = "Herd name.") String name,
            @Option(
                            names = "--dir",
                            paramLabel = "D",
                            defaultValue = ".",
                            description = "Workspace directory (default: the current directory).")
                    String dir,
            @Option(
                            names = "--example",
                            paramLabel = "NAME",
                            defaultValue = "",
                            description =
                                    "Bundled example to copy (default: the one that 'runi demo'"
                                            + " runs).")
                    String example,
            @Option(
                            names = "--empty",
                            description =
                                    "Create only the herd and empty directories, without an"
                                            + " example.")
                    boolean empty,
            @Option(
                            names = "--contract-format",
                            paramLabel = "FORMAT",
                            description =
                                    "Format of generated contracts: java (default) or odcs, which"
                                            + " implies --empty.")
                    ContractFormats.@Nullable Notation notation,
            @Option(
                            names = "--environments",
                            description = "Also create environments dev and prod; implies --empty.")
                    boolean environments) {
        boolean odcs = notation == ContractFormats.Notation.ODCS;
        InitHerd request =
                new InitHerd(name, session.folders().file(dir), example, empty, odcs, environments);
        InitializedHerd result = service().init(session.caller(), request);
        return session.answer(result, () -> print(result, empty || odcs || environments));
    }

    private void print(InitializedHerd result, boolean empty) {
        Console console = session.console();
        String shown = session.folders().shown(Path.of(result.folder()));
        HerdSummary herd = result.herd();
        console.line(
                "Registered herd '"
                        + herd.name()
                        + "' with its workspace in "
                        + (shown.equals(".") ? "the current directory" : shown)
                        + ". Its slices require isolation '"
                        + herd.isolation()
                        + "'.");
        result.created().forEach(file -> console.line("  created " + file));
        result.kept().forEach(file -> console.line("  kept    " + file + " (already exists)"));
        console.line("");
        console.line(
                "Next: "
                        + (shown.equals(".") ? "" : "cd " + shown + "; ")
                        + (empty
                                ? "put data into data/, a contract into contracts/ and a scenario"
                                        + " into features/."
                                : "README.md shows how to run the example."));
    }

    @Command(
            name = "apply",
            description = "Register or update a herd from a herd file.",
            footer = "  runi herd apply herd/my-data-herd.herd")
    int apply(
            @Mixin StandardOptions standard,
            @Parameters(paramLabel = "FILE", description = "Herd file (TOML).") String file) {
        AppliedHerd applied =
                service().apply(session.caller(), new ApplyHerd(session.folders().input(file)));
        String text = "Applied " + file + " to herd '" + applied.herd().name() + "'.";
        return session.answer(applied, text);
    }

    @Command(
            name = "export",
            description =
                    "Write a registered herd's settings to herd/NAME.herd, if that is missing.",
            footer = "  runi herd export dev")
    int export(
            @Mixin StandardOptions standard,
            @Parameters(paramLabel = "NAME", description = "Herd name.") String name) {
        HerdService.ExportedHerd result = service().export(session.caller(), new HerdName(name));
        String text = (result.created() ? "Created " : "Kept the existing ") + result.file() + ".";
        return session.answer(result, text);
    }

    @Command(name = "list", description = "List the herds.", footer = "  runi herd list")
    int list(@Mixin StandardOptions standard, @Mixin PageOptions part) {
        HerdList list = service().list(session.caller(), part.request());
        return session.answer(list, () -> print(list));
    }

    private void print(HerdList list) {
        Console console = session.console();
        if (list.total() == 0) {
            console.line("No herds yet. Create one with 'runi herd init NAME'.");
            return;
        }
        Table table =
                new Table("HERD", "ISOLATION", " SLICES", " CPU", " MEMORY", " DAGS", " RUNS");
        for (HerdDetail it : list.details()) {
            Herd.Quota quota = it.herd().quota();
            table.row(
                    it.herd().name(),
                    it.herd().isolation(),
                    Integer.toString(quota.slices()),
                    cores(quota.cpuMillis()),
                    console.numbers().bytes(quota.memoryBytes()),
                    Integer.toString(it.dags().size()),
                    console.numbers().count(it.runs()));
        }
        table.print(console.out(), "");
    }

    @Command(
            name = "show",
            description = "Show a herd's policy, quota, contracts and DAGs.",
            footer = "  runi herd show my-data-herd")
    int show(
            @Mixin StandardOptions standard,
            @Parameters(paramLabel = "NAME", description = "Herd name.") String name) {
        HerdDetail detail = service().show(session.caller(), new HerdName(name));
        return session.answer(detail, () -> print(detail));
    }

    private void print(HerdDetail detail) {
        Console console = session.console();
        NumberFormatter numbers = console.numbers();
        HerdSummary herd = detail.herd();
        Herd.Quota quota = herd.quota();
        console.line("Herd '" + herd.name() + "'");
        herd.labels().forEach((key, value) -> console.line("  " + key + ": " + value));
        console.line(
                "  isolation: "
                        + herd.isolation()
                        + (herd.slicePerStep() ? ", one slice per step" : "")
                        + (herd.sharedSlice() ? ", one slice for built-in code" : "")
                        + (herd.reuseSlices() ? ", slices may be reused" : ""));
        console.line(
                "  quota: %s, %s cores, %s, %s of scratch space"
                        .formatted(
                                numbers.count(quota.slices(), "slice"),
                                cores(quota.cpuMillis()),
                                numbers.bytes(quota.memoryBytes()),
                                numbers.bytes(quota.storageBytes())));
        if (herd.weight() > 1) {
            console.line("  weight: " + herd.weight());
        }
        Herd.Guarantee guaranteed = herd.guaranteed();
        if (guaranteed != null) {
            console.line("  guaranteed: " + text(guaranteed, numbers));
        }
        if (!herd.hosts().isEmpty()) {
            console.line("  hosts: " + String.join(", ", herd.hosts()));
        }
        if (!herd.commands().isEmpty()) {
            console.line("  commands: " + String.join(", ", herd.commands()));
        }
        console.line("  runs: " + numbers.count(detail.runs()));
        detail.contracts().forEach((id, hash) -> console.line("  contract " + id + " " + hash));
        detail.dags().forEach((digest, it) -> console.line("  dag " + digest + " " + it));
    }

    private static String text(Herd.Guarantee guaranteed, NumberFormatter numbers) {
        List<String> words = new ArrayList<>();
        if (guaranteed.slices() > 0) {
            words.add(numbers.count(guaranteed.slices(), "slice"));
        }
        if (guaranteed.cpuMillis() > 0) {
            words.add(cores(guaranteed.cpuMillis()) + " cores");
        }
        if (guaranteed.memoryBytes() > 0) {
            words.add(numbers.bytes(guaranteed.memoryBytes()));
        }
        return String.join(", ", words);
    }

    private static String cores(int millis) {
        return BigDecimal.valueOf(millis, 3).stripTrailingZeros().toPlainString();
    }
}
