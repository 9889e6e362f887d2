package io.runink.cli.contract;

import io.runink.cli.command.CommandRunner;
import io.runink.cli.command.Folders;
import io.runink.cli.command.Session;
import io.runink.service.ServiceError;
import io.runink.service.quarantine.QuarantineService;
import io.runink.service.quarantine.QuarantineService.RejectedRowsQuery;
import io.runink.service.quarantine.QuarantineService.RowFilter;
import io.runink.service.registry.DriftService;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options of {@code contract drift}. */
final class DriftOptions {

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "CONTRACT",
            description = "FILE, FILE#ID, ID or ID@VERSION. Omit it for all sources of --run.")
    String contract = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "URI",
            description = "Data to check: a file, or a URI such as csv://data/a.txt.")
    String uri = "";

    @Option(
            names = "--run",
            paramLabel = "ID",
            description = "Check the input of this run instead of URI.")
    String run = "";

    @Option(
            names = {"--with", "--option"},
            paramLabel = "KEY=VALUE",
            description = "Option for reading the data, as on a scenario's source.")
    Map<String, String> with = new LinkedHashMap<>();

    @Option(
            names = "--rows",
            paramLabel = "N",
            description = "Number of rows to profile (default: all).")
    @Nullable Long rows;

    @Option(
            names = "--accept",
            description = "Store this data's profile as the baseline for later comparisons.")
    boolean accept;

    @Option(
            names = "--adopt",
            description =
                    "Write a contract that fits the data, with the minimum version increment.")
    boolean adopt;

    @Option(names = "--in-place", description = "With CONTRACT and --adopt: edit its file.")
    boolean inPlace;

    @Option(
            names = "--apply",
            description = "With --run and --adopt: also apply the whole workspace, and replay.")
    boolean apply;

    @Option(names = "--tables", description = "With --run and --adopt: also add new tables.")
    boolean tables;

    @Mixin ContractCommand.HerdFilter filter = new ContractCommand.HerdFilter();

    int execute(Session session, CommandRunner runner) {
        if ((apply && tables) || ((apply || tables) && !(adopt && contract.isEmpty()))) {
            throw ServiceError.WRONG_USAGE.exception(
                    "--apply and --tables require --adopt, and exclude CONTRACT and each other",
                    "use one with --run ID --adopt; review new tables before you apply them");
        }
        String herd = filter.herd;
        DriftService drift = session.need(DriftService.class);
        DriftScreen screen = new DriftScreen(session.console());
        if (contract.isEmpty()) {
            var all = drift.driftOfRun(session.caller(), request(session.folders(), herd));
            for (String file : all.goldens()) {
                session.console().diagnostics().line("Added the new columns to " + file + ".");
            }
            if (tables) {
                var added = drift.adoptTables(session.caller(), request(session.folders(), herd));
                added.notes().forEach(session.console().diagnostics()::line);
            }
            if (apply) {
                return apply(session, runner, all);
            }
            session.console().answer(all, () -> screen.print(all.sources(), all.replay()));
            return adopt || all.sources().stream().allMatch(it -> it.drifts().isEmpty()) ? 0 : 1;
        }
        var report = drift.drift(session.caller(), request(session.folders(), herd));
        session.console().answer(report, () -> screen.print(List.of(report), report.replay()));
        return inPlace || report.drifts().isEmpty() ? 0 : 1;
    }

    /** Deploys first, so that the pipelines that a replay triggers have the new contracts. */
    private static int apply(Session session, CommandRunner runner, DriftService.RunDrift all) {
        if (session.selected().filter(it -> it.herd().equals(all.herd())).isEmpty()) {
            throw ServiceError.WRONG_USAGE.exception(
                    "the contracts are up to date, but were not applied",
                    "repeat the command with the --env of the run's herd '" + all.herd() + "'");
        }
        DriftScreen screen = new DriftScreen(session.console());
        session.console().answer(all, () -> screen.print(all.sources(), List.of()));
        session.console().flush();
        Session nested = session.with(session.console().diagnostics());
        int status = runner.execute(nested, List.of("apply"));
        for (int i = 0; status == 0 && i < all.replayArguments().size(); i++) {
            List<String> replay = all.replayArguments().get(i);
            var open =
                    new RejectedRowsQuery(
                            all.run(), new RowFilter(replay.getLast(), ""), true, 1, 0);
            if (!session.need(QuarantineService.class)
                    .rows(session.caller(), open)
                    .rows()
                    .isEmpty()) {
                status = runner.execute(nested, replay);
            }
        }
        return status;
    }

    private DriftService.DriftRequest request(Folders folders, String herd) {
        Map<String, List<String>> given = new TreeMap<>();
        with.forEach((key, value) -> given.put(key, List.of(value)));
        var source = DiffOptions.source(folders, contract);
        return new DriftService.DriftRequest(
                herd, source, uri, run, given, rows, accept, adopt, inPlace);
    }
}
