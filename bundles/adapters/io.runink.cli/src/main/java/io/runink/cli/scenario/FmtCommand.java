package io.runink.cli.scenario;

import io.runink.api.error.Outcome;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.scenario.ScenarioStyle;
import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.cli.console.Console;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Formats scenario files. */
@Command(
        name = "fmt",
        description = {
            "Format scenario files in the standard layout.",
            "",
            "Words, comments, blank lines and meaning are preserved. If any file fails to parse,"
                    + " no file is changed."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  runi fmt features/orders.dsl", "  runi fmt --check features/*.dsl"})
public final class FmtCommand implements Callable<Integer> {

    @Mixin StandardOptions standard = new StandardOptions();

    @Option(
            names = "--check",
            description = "Do not change files; exit with status 1 if any file is not formatted.")
    boolean check;

    @Parameters(paramLabel = "FILE", arity = "1..*", description = "Scenario files.")
    List<String> files = new ArrayList<>();

    private final Session session;

    public FmtCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        ScenarioFiles all = new ScenarioFiles(session.folders());
        ScenarioStyle style = session.need(ScenarioStyle.class);
        Map<String, String> changed = new LinkedHashMap<>();
        List<Problem> problems = new ArrayList<>();
        for (String file : files) {
            String text = all.read(file);
            switch (style.format(file, text)) {
                case Outcome.Refused<String> refused -> problems.addAll(refused.problems());
                case Outcome.Done<String> done when !done.value().equals(text) ->
                        changed.put(file, done.value());
                case Outcome.Done<String> _ -> {}
            }
        }
        if (!problems.isEmpty()) {
            throw new RuninkException(problems);
        }
        if (!check) {
            changed.forEach(all::write);
        }
        answer(changed);
        return check && !changed.isEmpty() ? 1 : 0;
    }

    private void answer(Map<String, String> changed) {
        Console console = session.console();
        console.answer(
                Map.of("files", files, check ? "differ" : "changed", List.copyOf(changed.keySet())),
                () -> {
                    String verb = check ? "Not formatted: " : "Formatted: ";
                    changed.keySet().forEach(file -> console.line(verb + file));
                    if (changed.isEmpty()) {
                        String count = console.numbers().count(files.size(), "file");
                        console.line(count + " already formatted.");
                    } else if (check) {
                        console.line("Run 'runi fmt' to format them.");
                    }
                });
    }
}
