package io.runink.cli.contract;

import io.runink.api.contract.Budget;
import io.runink.api.contract.Contract;
import io.runink.api.contract.Field;
import io.runink.api.contract.Rule;
import io.runink.cli.console.Console;
import io.runink.cli.console.Table;
import io.runink.service.registry.ContractRegistry;
import io.runink.service.registry.ContractVersion;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Prints recorded contracts. */
final class ContractScreen {

    private final Console console;

    ContractScreen(Console console) {
        this.console = console;
    }

    void print(ContractRegistry.ContractList list) {
        Table table = new Table("CONTRACT", "VERSION", "HERD", "RECORDED");
        list.contracts().forEach(it -> table.row(it.id(), it.version(), it.herd(), when(it)));
        table.print(console.out(), "");
    }

    void print(ContractRegistry.ContractHistory history) {
        Table table = new Table("VERSION", "HERD", "RECORDED", "HASH");
        history.versions().forEach(it -> table.row(it.version(), it.herd(), when(it), it.hash()));
        table.print(console.out(), "");
    }

    void print(ContractRegistry.ApprovedContract approved) {
        ContractVersion entry = approved.entry();
        print(approved.contract(), entry);
        console.line("");
        console.line(
                "Contract '%s' version %s is recorded for herd '%s'."
                        .formatted(entry.id(), entry.version(), entry.herd()));
    }

    private static String when(ContractVersion version) {
        Instant recorded = version.recorded();
        return recorded == null ? "-" : recorded.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    void print(Contract contract, ContractVersion recorded) {
        console.line("Contract " + contract.id() + " " + contract.version());
        line("herd", recorded.herd());
        line("owner", contract.owner());
        line("recorded", when(recorded));
        line("hash", recorded.hash());
        line("key", String.join(", ", contract.key()));
        contract.labels().forEach((name, value) -> line("label", name + " = " + value));
        console.line("");
        Table columns = new Table("COLUMN", "TYPE", "ATTRIBUTES");
        for (Field field : contract.fields()) {
            columns.row(field.name(), field.type().toString(), marks(field));
        }
        columns.print(console.out(), "  ");
        console.line("");
        Table rules = new Table("RULE", "KIND", "ON VIOLATION", "BUDGET");
        for (Rule rule : contract.rules()) {
            rules.row(rule.id(), rule.kind(), rule.action().text(), budget(rule.budget()));
        }
        rules.print(console.out(), "  ");
    }

    private void line(String what, String value) {
        if (!value.isEmpty()) {
            console.line("  " + what + ": " + value);
        }
    }

    private static String marks(Field field) {
        List<String> marks = new ArrayList<>();
        if (field.pii()) {
            marks.add("personal");
        }
        if (field.masking() != null) {
            marks.add(
                    "mask "
                            + field.masking().name().toLowerCase(Locale.ROOT)
                            + (field.maskKey() == null ? "" : " with key " + field.maskKey())
                            + (field.maskTo() == null ? "" : " to " + field.maskTo())
                            + (field.reveal().isEmpty()
                                    ? ""
                                    : ", unmasked for " + String.join(", ", field.reveal())));
        }
        if (field.jsonOf() != null) {
            marks.add("JSON of " + field.jsonOf());
        }
        return String.join("; ", marks);
    }

    private static String budget(@Nullable Budget budget) {
        if (budget == null) {
            return "";
        }
        List<String> parts = new ArrayList<>();
        if (budget.maxRows() < Long.MAX_VALUE) {
            parts.add(budget.maxRows() + " rows");
        }
        if (budget.maxPercent() < 100) {
            parts.add(budget.maxPercent() + " % of " + budget.minSample() + " or more");
        }
        return String.join(", ", parts);
    }
}
