package io.runink.cli.receipt;

import io.runink.api.error.ExitStatus;
import io.runink.cli.command.Session;
import io.runink.cli.console.Console;
import io.runink.cli.console.Table;
import io.runink.json.Json;
import io.runink.service.InputFile;
import io.runink.service.provenance.ReceiptService;
import io.runink.service.provenance.ReceiptService.OutputState;
import io.runink.service.provenance.ReceiptService.OutputVerification;
import io.runink.service.provenance.ReceiptService.Receipt;
import io.runink.service.provenance.ReceiptService.ReceiptQuery;
import io.runink.service.provenance.ReceiptService.RepeatResult;
import io.runink.service.provenance.ReceiptService.VerificationQuery;
import io.runink.servicekit.file.AtomicFile;
import java.util.List;

/**
 * Prints the results of {@code runs receipt} and {@code runs repeat}.
 *
 * @param partial whether the command may succeed although some outputs were not compared
 */
public record ReceiptScreen(Session session, boolean partial) {

    /** The description of the option {@code --partial}. */
    public static final String PARTIAL = "Succeed even if some outputs cannot be compared.";

    private record WrittenReceipt(String run, String file, String key, List<String> missing) {}

    /**
     * Issues or verifies a receipt, and returns the exit status.
     *
     * @param out the file to write; empty to print the receipt
     * @param verify the receipt to compare the outputs with; empty for none
     * @param unchanged whether to compare the outputs with the record of the run
     */
    public int receipt(String id, String out, String verify, boolean unchanged) {
        ReceiptService receipts = session.need(ReceiptService.class);
        if (unchanged || !verify.isEmpty()) {
            InputFile receipt = unchanged ? null : session.folders().input(verify);
            return print(receipts.verify(session.caller(), new VerificationQuery(id, receipt)));
        }
        Receipt receipt = receipts.issue(session.caller(), new ReceiptQuery(id));
        String text = Json.pretty(receipt.envelope());
        Console console = session.console();
        if (out.isEmpty()) {
            console.out().println(text);
            return 0;
        }
        AtomicFile.write(session.folders().file(out), out, text + "\n");
        String key = receipt.envelope().signatures().getFirst().keyid();
        console.answer(
                new WrittenReceipt(receipt.run(), out, key, receipt.missing()),
                () -> {
                    console.line(
                            "Wrote the receipt of run " + receipt.run() + " to '" + out + "'.");
                    console.line("Signed with key " + key);
                    if (!receipt.missing().isEmpty()) {
                        console.line(
                                "Omitted because it was not recorded or no longer exists: "
                                        + String.join(", ", receipt.missing()));
                    }
                });
        return 0;
    }

    private int print(OutputVerification verification) {
        List<OutputState> states = verification.outputs().stream().map(it -> it.state()).toList();
        Console console = session.console();
        console.answer(
                verification,
                () -> {
                    Table table = new Table("OUTPUT", "STATE");
                    verification.outputs().forEach(it -> table.row(it.name(), it.state().text()));
                    table.print(console.out(), "");
                    if (states.contains(OutputState.REPLAYED)) {
                        console.line(
                                "'replayed': a replay has replaced the file, which matches"
                                        + " the receipt of that replay.");
                    }
                    if (states.contains(OutputState.UNVERIFIED)) {
                        console.line(
                                "Only local files are verified, not outputs in external systems.");
                        suggestPartial();
                    }
                });
        return states.stream().allMatch(this::accepted) ? 0 : ExitStatus.FINDINGS.code();
    }

    /** Repeats a run, and returns the exit status. */
    public int repeat(String id) {
        RepeatResult result =
                session.need(ReceiptService.class).repeat(session.caller(), new ReceiptQuery(id));
        Console console = session.console();
        console.answer(
                result,
                () -> {
                    Table table = new Table("", "NAME", "RESULT", "DETAIL");
                    result.compared()
                            .forEach(it ->
                                    table.row(
                                            it.kind(), it.name(), it.result().text(), it.detail()));
                    table.print(console.out(), "");
                    console.line("Run " + result.run() + conclusion(result));
                    if (result.same() && !result.complete()) {
                        suggestPartial();
                    }
                });
        return (result.same() && (result.complete() || partial)) ? 0 : ExitStatus.FINDINGS.code();
    }

    private static String conclusion(RepeatResult result) {
        if (!result.same()) {
            return " produces different results.";
        }
        return result.complete()
                ? " produces the same results."
                : " shows no difference, but some outputs could not be compared.";
    }

    private boolean accepted(OutputState state) {
        return switch (state) {
            case SAME, REPLAYED -> true;
            case UNVERIFIED -> partial;
            case CHANGED, GONE -> false;
        };
    }

    private void suggestPartial() {
        if (!partial) {
            session.console()
                    .line("Compare them with 'runi verify', or accept this result with --partial.");
        }
    }
}
