package io.runink.cli.refresh;

import io.runink.api.error.RuninkException;
import io.runink.cli.command.Session;
import io.runink.cli.console.Console;
import io.runink.cli.console.Table;
import io.runink.service.refresh.RefreshService;
import io.runink.service.refresh.RefreshService.DatasetStatus;
import io.runink.service.refresh.RefreshService.RefreshOutcome;
import io.runink.service.refresh.RefreshService.RefreshRequest;
import io.runink.service.refresh.RefreshService.RefreshResult;
import io.runink.service.refresh.RefreshService.RefreshStep;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Renders the states of datasets and the steps of a refresh as text. */
public record RefreshScreen(Session session) {
    /** The number of lines that fit into an overview. */
    private static final int SHOWN_MAX = 20;

    /** The number of datasets that fit into one line. */
    private static final int NAMED_MAX = 3;

    void print(RefreshResult result, String herd, List<String> repeat) {
        Console console = session.console();
        if (result.steps().isEmpty()) {
            console.line(
                    "Nothing needs to run" + (herd.isEmpty() ? "." : " in herd '" + herd + "'."));
            return;
        }
        Table table = new Table("HERD", "PIPELINE", "PARTITION", "STATUS", "REASON");
        result.steps()
                .forEach(it ->
                        table.row(
                                it.herd(),
                                it.pipeline(),
                                shown(it.partition()),
                                it.outcome().text(),
                                shown(it.reason())));
        table.print(console.out(), "");
        if (result.steps().stream().anyMatch(it -> it.outcome() == RefreshOutcome.UNCONFIRMED)) {
            result.steps().stream()
                    .filter(it -> !it.caution().isEmpty() && !repeat.contains(it.pipeline()))
                    .map(it ->
                            "'%s' needs your consent: %s. To run it, add --repeat '%s'."
                                    .formatted(it.pipeline(), shown(it.caution()), quoted(it)))
                    .distinct()
                    .forEach(console::line);
        }
        result.steps().stream()
                .filter(RefreshStep::acceptable)
                .map(it ->
                        ("If you have corrected the earlier rows of '%s', add --accept '%s'."
                                        + " Runink does not check them.")
                                .formatted(it.pipeline(), quoted(it)))
                .distinct()
                .forEach(console::line);
    }

    private static String quoted(RefreshStep step) {
        return step.pipeline().replace("'", "'\\''");
    }

    /** Prints the states of datasets. */
    public void print(List<DatasetStatus> datasets) {
        if (datasets.isEmpty()) {
            session.console().line("No pipeline writes a dataset.");
            return;
        }
        printLines(datasets.stream().map(List::of).toList());
    }

    private void printLines(List<List<DatasetStatus>> lines) {
        Table table = new Table("HERD", "DATASET", "PARTITION", "STATE", "REASON");
        for (List<DatasetStatus> line : lines) {
            DatasetStatus it = line.getFirst();
            table.row(
                    it.herd(),
                    shown(names(line)),
                    shown(it.partition()),
                    it.state().text() + (it.running() ? ", running" : ""),
                    shown(it.reason()));
        }
        table.print(session.console().out(), "");
    }

    /** Names the first datasets of a line, without repeating their database or directory. */
    static String names(List<DatasetStatus> line) {
        List<String> uris = line.stream().map(DatasetStatus::dataset).distinct().toList();
        String first = uris.getFirst();
        String place = first.substring(0, first.lastIndexOf('/', first.length() - 2) + 1);
        return first
                + uris.stream()
                        .limit(NAMED_MAX)
                        .skip(1)
                        .map(it ->
                                ", " + (it.startsWith(place) ? it.substring(place.length()) : it))
                        .collect(Collectors.joining())
                + (uris.size() > NAMED_MAX ? " and " + (uris.size() - NAMED_MAX) + " more" : "");
    }

    /** Puts the datasets that have the same problem on one line, the most severe first. */
    static List<List<DatasetStatus>> lines(List<DatasetStatus> datasets) {
        return List.copyOf(
                datasets.stream()
                        .sorted(Comparator.comparing(DatasetStatus::state).reversed())
                        .collect(
                                Collectors.groupingBy(
                                        it ->
                                                List.of(
                                                        it.herd(),
                                                        it.partition(),
                                                        it.state(),
                                                        it.running(),
                                                        it.reason()),
                                        LinkedHashMap::new,
                                        Collectors.toList()))
                        .values());
    }

    /** Prints the most severe of the datasets that are not current; null means unknown. */
    public void printProblems(@Nullable List<DatasetStatus> datasets) {
        Console console = session.console();
        if (datasets == null || datasets.isEmpty()) {
            console.line(
                    datasets == null
                            ? "The states of the datasets are unknown."
                            : "All datasets are current.");
            return;
        }
        List<List<DatasetStatus>> lines = lines(datasets);
        printLines(lines.stream().limit(SHOWN_MAX).toList());
        long omitted = lines.stream().skip(SHOWN_MAX).mapToLong(List::size).sum();
        if (omitted > 0) {
            console.line("and " + omitted + " more; see 'runi datasets status'");
        }
        datasets.stream()
                .filter(it -> (it.refreshable() || it.acceptable()) && !it.running())
                .map(DatasetStatus::herd)
                .distinct()
                .forEach(it ->
                        console.line("To update them, run 'runi refresh --herd " + it + "'."));
    }

    /** Offers a refresh after a replay, if anything needs one. */
    public void offer(String herd) {
        try {
            List<String> pipelines =
                    session
                            .need(RefreshService.class)
                            .plan(
                                    session.caller(),
                                    new RefreshRequest(herd, "", "", List.of(), List.of()))
                            .steps()
                            .stream()
                            .filter(it -> it.outcome() != RefreshOutcome.RUNNING)
                            .map(RefreshStep::pipeline)
                            .distinct()
                            .toList();
            if (!pipelines.isEmpty()) {
                session.console()
                        .line(
                                "Not current: %s. Run 'runi refresh --herd %s'."
                                        .formatted(String.join(", ", pipelines), herd));
            }
        } catch (RuninkException e) {
            // The replay has succeeded in any case.
            session.console().warn(e.problems());
        }
    }

    /** Shortens the paths in the workspace. */
    private String shown(String text) {
        return text.isEmpty() ? "-" : text.replace("://" + session.workspace().root() + "/", "://");
    }
}
