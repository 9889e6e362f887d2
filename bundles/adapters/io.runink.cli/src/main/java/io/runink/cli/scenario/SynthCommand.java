package io.runink.cli.scenario;

import io.runink.api.dag.DagCompiler;
import io.runink.api.synth.Synthesizer;
import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.cli.console.Console;
import io.runink.cli.console.NumberFormatter;
import io.runink.cli.console.Progress;
import io.runink.cli.console.Table;
import io.runink.service.ServiceError;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Generates input data from a contract. */
@Command(
        name = "synth",
        description = {
            "Generate test data from a contract: valid rows, and rows that each violate one rule.",
            "",
            "Labels for the invalid rows are written to OUT.labels.jsonl."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  runi synth --scenario features/orders.dsl --contract contracts/Orders.java \\",
            "    --golden golden/orders.json",
            "  runi synth --scenario features/orders.dsl --contract contracts/Orders.java \\",
            "    --golden golden/orders.json --rows 1000000 --invalid 2 --seed 7",
            "  runi synth --scenario features/orders.dsl --contract contracts/Orders.java \\",
            "    --golden golden/orders.json --keys Customer=golden/customers.json"
        })
public final class SynthCommand implements Callable<Integer> {

    private static final BigDecimal HUNDRED = BigDecimal.valueOf(100);

    @Mixin StandardOptions standard = new StandardOptions();
    @Mixin CompilationOptions options = new CompilationOptions();

    @Option(names = "--golden", paramLabel = "OUT", required = true, description = "Output file.")
    String golden = "";

    @Option(
            names = "--rows",
            paramLabel = "N",
            defaultValue = "1000",
            description = "Number of rows (default: ${DEFAULT-VALUE}).")
    long rows;

    @Option(
            names = "--invalid",
            paramLabel = "PCT",
            defaultValue = "5",
            description =
                    "Exact percentage of invalid rows, rounded down to whole rows (default:"
                            + " ${DEFAULT-VALUE}).")
    BigDecimal invalid = BigDecimal.ZERO;

    @Option(
            names = "--seed",
            paramLabel = "S",
            defaultValue = "42",
            description =
                    "Random seed. The same seed produces the same bytes (default:"
                            + " ${DEFAULT-VALUE}).")
    long seed;

    @Option(
            names = "--now",
            paramLabel = "INSTANT",
            description =
                    "Time at which the data must be fresh, such as 2026-01-31T00:00:00Z (default:"
                            + " the current time).")
    Instant now = Instant.now();

    @Option(
            names = "--keys",
            paramLabel = "CONTRACT=FILE",
            description =
                    "JSON Lines or CSV file with the rows of a referenced contract, used to look"
                            + " up keys (default: the scenario's own source). Repeatable.")
    Map<String, String> keys = new LinkedHashMap<>();

    private final Session session;

    public SynthCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        if (rows < 1) {
            throw ServiceError.WRONG_USAGE.exception(
                    "option '--rows' is '" + rows + "', expected at least 1",
                    "specify a positive number of rows");
        }
        if (invalid.signum() < 0 || invalid.compareTo(HUNDRED) > 0) {
            throw ServiceError.WRONG_USAGE.exception(
                    "option '--invalid' is '" + invalid + "', expected 0 to 100",
                    "specify the percentage of invalid rows");
        }
        DagCompiler.Compiled compiled = options.compile(session).compiled();
        Synthesizer synthesizer = session.need(Synthesizer.class);
        Path target = session.folders().file(golden);
        Synthesizer.Report report;
        try (Progress progress = new Progress(session.console())) {
            report =
                    synthesizer.synthesize(
                            new Synthesizer.Request(
                                    compiled,
                                    target,
                                    rows,
                                    invalid,
                                    seed,
                                    now,
                                    session.folders().workspace(),
                                    files()),
                            done -> progress.rows(done, rows));
        }
        return session.answer(
                Map.of(
                        "rows", report.rows(),
                        "invalid", report.invalid(),
                        "byRule", report.byRule(),
                        "files", report.files()),
                () -> print(report));
    }

    private Map<String, Path> files() {
        Map<String, Path> files = new LinkedHashMap<>();
        keys.forEach((contract, file) -> files.put(contract, session.folders().file(file)));
        return files;
    }

    private void print(Synthesizer.Report report) {
        Console console = session.console();
        NumberFormatter numbers = console.numbers();
        console.line(
                "Generated "
                        + numbers.count(report.rows(), "row")
                        + ", "
                        + numbers.count(report.invalid())
                        + " of them invalid, with seed "
                        + seed
                        + ".");
        for (String file : report.files()) {
            console.line("  " + session.folders().shown(Path.of(file)));
        }
        if (!report.byRule().isEmpty()) {
            console.line("");
            Table table = new Table("RULE", " INVALID ROWS");
            report.byRule().forEach((rule, count) -> table.row(rule, numbers.count(count)));
            table.print(console.out(), "  ");
        }
    }
}
