package io.runink.cli.server;

import io.runink.api.herd.IsolationLevel;
import io.runink.cli.console.Console;
import io.runink.cli.console.Table;
import io.runink.service.cluster.DiagnosticsService.IsolationChecks;
import io.runink.service.cluster.DiagnosticsService.MachineChecks;
import io.runink.service.cluster.DiagnosticsService.MechanismCheck;
import io.runink.spi.isolation.Capabilities;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Prints the responses of {@link DiagnosticsService}. */
record DoctorScreen(Console console) {

    void machine(MachineChecks result) {
        heading(result.isolation());
        console.line("");
        Table levels = new Table("LEVEL", "AVAILABLE", "REASON");
        result.levels().forEach(it -> levels.row(it.level(), it.given() ? "yes" : "no", it.why()));
        levels.print(console.out(), "  ");
        console.line("");
        checks(result.checks());
        List<String> fixes = new ArrayList<>();
        result.machine().missing().forEach(it -> fixes.add(it.level().text() + ": " + it.remedy()));
        result.checks().stream()
                .filter(it -> !it.good())
                .forEach(it -> fixes.add(it.name() + ": " + it.remedy()));
        fixes.removeIf(fix -> fix.endsWith(": "));
        if (!fixes.isEmpty()) {
            console.line("");
            console.line("What to do:");
            fixes.forEach(fix -> console.line("  " + fix));
        }
    }

    void checks(List<Capabilities.Fact> checks) {
        Table table = new Table("CHECK", "OK", "FOUND");
        checks.forEach(it -> table.row(it.name(), it.good() ? "yes" : "no", it.finding()));
        table.print(console.out(), "  ");
    }

    void isolation(IsolationChecks result) {
        heading(result.isolation());
        if (!result.machine().gives(IsolationLevel.SANDBOX)) {
            console.line(
                    "Without level 'sandbox', a slice has the same file and network access as the"
                            + " agent's user.");
        } else if (!result.machine().gives(IsolationLevel.FULL)) {
            console.line(
                    "Without level 'full', slices are sandboxed, but they all run as the agent's"
                            + " user.");
        }
        console.line("");
        Table table = new Table("MECHANISM", "AVAILABLE", "REQUIRED FOR", "TEST", "REMEDY");
        for (MechanismCheck it : result.mechanisms()) {
            table.row(
                    it.mechanism(),
                    (it.stands() ? "yes: " : "no: ") + it.found(),
                    it.level(),
                    it.tried(),
                    Objects.requireNonNullElse(it.remedy(), "-"));
        }
        table.print(console.out(), "  ");
    }

    private void heading(String level) {
        console.line("This machine isolates slices at level '" + level + "'.");
    }
}
