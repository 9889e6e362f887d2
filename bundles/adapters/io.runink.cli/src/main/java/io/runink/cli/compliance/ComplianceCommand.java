package io.runink.cli.compliance;

import io.runink.cli.command.HelpOption;
import io.runink.cli.command.Session;
import io.runink.cli.command.StandardOptions;
import io.runink.service.ServiceError;
import io.runink.service.compliance.ComplianceService;
import io.runink.service.compliance.ComplianceService.AttestationRequest;
import io.runink.service.compliance.ComplianceService.ColumnAccessQuery;
import io.runink.service.compliance.ComplianceService.ComplianceScope;
import io.runink.service.compliance.ComplianceService.ContractChangeQuery;
import io.runink.service.compliance.ComplianceService.EvidenceCheck;
import io.runink.service.compliance.ComplianceService.VerifiedEvidence;
import io.runink.service.compliance.ErasureList;
import io.runink.service.compliance.ErasureList.ErasureSummary;
import io.runink.service.compliance.ErasurePlan;
import io.runink.service.compliance.ErasureService;
import io.runink.service.compliance.ErasureService.ErasureId;
import io.runink.service.compliance.ErasureService.ErasureQuery;
import io.runink.servicekit.file.AtomicFile;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints signed compliance reports, and manages erasure requests. */
@Command(
        name = "compliance",
        addMethodSubcommands = false,
        description = {
            "Produce signed reports for auditors and data protection officers.",
            "",
            "Reports cover pipelines that have run and contain no personal data. Exit status 1"
                    + " means that action is required or that the result is incomplete."
        },
        synopsisSubcommandLabel =
                "(records | personal | find | erase | erasures | approve | reject | lift |"
                        + " access | retention | changes | masking | attest | leaks | verify)",
        footerHeading = "%nExample:%n",
        footer = "  runi compliance records --out records.json")
public final class ComplianceCommand {

    @Mixin HelpOption help = new HelpOption();

    private final Session session;
    private final ReportScreen reportScreen;
    private final ErasureScreen erasureScreen;

    public ComplianceCommand(Session session) {
        this.session = session;
        this.reportScreen = new ReportScreen(session);
        this.erasureScreen = new ErasureScreen(session);
    }

    private ComplianceService reports() {
        return session.need(ComplianceService.class);
    }

    private ErasureService erasureService() {
        return session.need(ErasureService.class);
    }

    private int print(Record response, Runnable screen) {
        return session.answer(response, screen);
    }

    /** Selects pipelines. */
    static final class Scope {
        @Option(
                names = "--herd",
                paramLabel = "H",
                defaultValue = "",
                description = "Only this herd.")
        String herd = "";

        ComplianceScope scope() {
            return new ComplianceScope(herd);
        }
    }

    @Command(
            name = "records",
            description = {
                "Report the records of processing activities (GDPR, article 30).",
                "",
                "Purposes come from contract labels, and responsible parties from herd labels."
                        + " Missing information is listed."
            },
            footerHeading = "%nExamples:%n",
            footer = {
                "  runi compliance records --out records.json",
                "  runi compliance records --csv > records.csv"
            })
    int records(
            @Mixin StandardOptions standard,
            @Mixin Scope scope,
            @Mixin EvidenceOption target,
            @Option(names = "--csv", description = "Print the records as CSV.") boolean csv) {
        return target.respond(
                session,
                reports().records(session.caller(), scope.scope()),
                csv ? reportScreen::recordsCsv : reportScreen::records);
    }

    @Command(
            name = "personal",
            description = {
                "List the columns that contain personal data, and where they are masked.",
                "",
                "Includes columns derived from personal columns, even if no contract marks them."
            },
            footer = "  runi compliance personal --herd shop")
    int personalData(
            @Mixin StandardOptions standard, @Mixin Scope scope, @Mixin EvidenceOption target) {
        return target.respond(
                session,
                reports().personalData(session.caller(), scope.scope()),
                reportScreen::personal);
    }

    @Command(
            name = "find",
            description = {
                "Find a person's data (GDPR, article 15).",
                "",
                "Reports datasets and line numbers, never values. Rejected rows are included."
            },
            footerHeading = "%nExamples:%n",
            footer = {
                "  runi compliance find - < key.txt",
                "  runi compliance find - --column email < address.txt"
            })
    int find(
            @Mixin StandardOptions standard,
            @Mixin Scope scope,
            @Mixin EvidenceOption target,
            @Mixin PersonOptions person) {
        return target.respond(
                session,
                erasureService().find(session.caller(), person.query(session, scope.herd)),
                erasureScreen::found);
    }

    /** Selects the mode of {@code erase}. */
    static final class Erasure {
        @Option(names = "--plan", description = "Show how the data would be deleted (default).")
        boolean plan;

        @Option(
                names = "--certify",
                description = "Certify that no data remains; exit with status 1 if any does.")
        boolean certify;

        @Option(
                names = "--request",
                description =
                        "Request approval from a second user. Approval deletes the data that"
                                + " Runink is allowed to delete.")
        boolean request;

        @Option(
                names = "--page",
                paramLabel = "FILE",
                description = "With --certify, also write the result as a printable HTML page.")
        String page = "";
    }

    @Command(
            name = "erase",
            description = {
                "Plan, request or certify the erasure of a person's data (GDPR, article 17).",
                "",
                "Nothing is deleted until a second user approves. Runink does not own the"
                        + " sources, so it lists what their owners must delete."
            },
            footerHeading = "%nExamples:%n",
            footer = {
                "  runi compliance erase - --plan < key.txt",
                "  runi compliance erase - --request < key.txt",
                "  runi compliance erase - --certify --out certificate.json < key.txt"
            })
    int erase(
            @Mixin StandardOptions standard,
            @Mixin Scope scope,
            @Mixin EvidenceOption target,
            @Mixin PersonOptions person,
            @Mixin Erasure erasure) {
        var query =
                new ErasureQuery(
                        person.query(session, scope.herd), erasure.certify, erasure.request);
        if (!erasure.page.isEmpty() && !erasure.certify) {
            throw ServiceError.WRONG_USAGE.exception(
                    "'--page' requires '--certify'", "add '--certify', or omit '--page'");
        }
        ErasurePlan plan = erasureService().plan(session.caller(), query);
        if (!erasure.page.isEmpty()) {
            AtomicFile.write(
                    session.folders().file(erasure.page), erasure.page, CertificatePage.of(plan));
        }
        return target.respond(session, plan, it -> erasureScreen.plan(it, query.subject()));
    }

    @Command(
            name = "erasures",
            description = "List erasure requests.",
            footer = "  runi compliance erasures")
    int erasures(@Mixin StandardOptions standard, @Mixin Scope scope) {
        ErasureList list = erasureService().list(session.caller(), scope.scope());
        return print(list, () -> erasureScreen.list(list));
    }

    @Command(
            name = "approve",
            description = {
                "Approve and perform another user's erasure request, and certify what was deleted"
                        + " and what remains.",
                "",
                "If interrupted, run the same command again to finish."
            },
            footer = "  runi compliance approve 5f3a9c1e77b0 --out certificate.json")
    int approve(
            @Mixin StandardOptions standard,
            @Mixin EvidenceOption target,
            @Parameters(paramLabel = "ERASURE", description = "ID printed by 'erase --request'.")
                    String erasure) {
        return target.respond(
                session,
                erasureService().approve(session.caller(), new ErasureId(erasure)),
                erasureScreen::certificate);
    }

    @Command(
            name = "reject",
            description = "Reject an erasure request that has not been approved.",
            footer = "  runi compliance reject 5f3a9c1e77b0")
    int reject(
            @Mixin StandardOptions standard,
            @Parameters(paramLabel = "ERASURE", description = "ID printed by 'erase --request'.")
                    String erasure) {
        return print(
                erasureService().reject(session.caller(), new ErasureId(erasure)),
                () -> erasureScreen.rejected(erasure));
    }

    @Command(
            name = "lift",
            description = {
                "Request that runs load an erased person's rows again.",
                "",
                "Runs suppress those rows until a second user approves the request."
            },
            footerHeading = "%nExamples:%n",
            footer = {
                "  runi compliance lift 5f3a9c1e77b0",
                "  runi compliance lift 5f3a9c1e77b0 --approve"
            })
    int lift(
            @Mixin StandardOptions standard,
            @Option(names = "--approve", description = "Approve the request.") boolean approve,
            @Option(names = "--reject", description = "Reject the request.") boolean reject,
            @Parameters(paramLabel = "ERASURE", description = "ID of the erasure.")
                    String erasure) {
        if (approve && reject) {
            throw ServiceError.WRONG_USAGE.exception(
                    "'--approve' and '--reject' exclude each other", "specify one of them");
        }
        ErasureId id = new ErasureId(erasure);
        ErasureService service = erasureService();
        ErasureSummary result =
                approve
                        ? service.approveLift(session.caller(), id)
                        : reject
                                ? service.rejectLift(session.caller(), id)
                                : service.requestLift(session.caller(), id);
        return print(result, () -> erasureScreen.suppression(result));
    }

    @Command(
            name = "access",
            description = {
                "Report who accessed the values of a column, and who was denied.",
                "",
                "Based on the decision log, which identifies users by digest. Use 'runi log list"
                        + " --who' to find a user's digest."
            },
            footer = "  runi compliance access data/customers.csv.email --since 2026-12-01")
    int access(
            @Mixin StandardOptions standard,
            @Mixin EvidenceOption target,
            @Option(
                            names = "--since",
                            paramLabel = "DATE",
                            description = "Only accesses on or after this date (UTC).")
                    @Nullable LocalDate since,
            @Parameters(
                            paramLabel = "DATASET.COLUMN",
                            description = "Column, in the form that 'runi lineage' accepts.")
                    String column) {
        var query = new ColumnAccessQuery(column, Objects.toString(since, ""));
        return target.respond(
                session, reports().access(session.caller(), query), reportScreen::access);
    }

    @Command(
            name = "retention",
            description = "Report retention periods and the data that exceeds them.",
            footer = "  runi compliance retention")
    int retention(
            @Mixin StandardOptions standard, @Mixin Scope scope, @Mixin EvidenceOption target) {
        return target.respond(
                session,
                reports().retention(session.caller(), scope.scope()),
                reportScreen::retention);
    }

    @Command(
            name = "changes",
            description = "Report who changed a contract, who put the change into use, and when.",
            footer = "  runi compliance changes order --out changes.json")
    int changes(
            @Mixin StandardOptions standard,
            @Mixin EvidenceOption target,
            @Parameters(paramLabel = "CONTRACT", description = "Contract ID.") String contract) {
        return target.respond(
                session,
                reports().changes(session.caller(), new ContractChangeQuery(contract)),
                reportScreen::changes);
    }

    @Command(
            name = "masking",
            description = {
                "Verify that data is masked as its contracts require.",
                "",
                "Also scans the files that pipelines wrote for card numbers (PCI DSS, 3.4 and 3.5)."
            },
            footer = "  runi compliance masking --out masking.json")
    int masking(@Mixin StandardOptions standard, @Mixin Scope scope, @Mixin EvidenceOption target) {
        return target.respond(
                session, reports().masking(session.caller(), scope.scope()), reportScreen::masking);
    }

    @Command(
            name = "attest",
            description = {
                "Attest which run wrote a file, provided that the file is unchanged.",
                "",
                "With --erasure, state instead that datasets have no data of an erased person."
                        + " A user other than the requester must do that."
            },
            footerHeading = "%nExamples:%n",
            footer = {
                "  runi compliance attest out/sales.csv --out attestation.json",
                "  runi compliance attest kafka://mq:9092/users --erasure 5f3a9c1e77b0"
                        + " --reason deleted"
            })
    int attest(
            @Mixin StandardOptions standard,
            @Mixin EvidenceOption target,
            @Option(
                            names = "--erasure",
                            paramLabel = "ID",
                            defaultValue = "",
                            description = "The erasure whose gaps you close.")
                    String erasure,
            @Option(
                            names = "--reason",
                            paramLabel = "TEXT",
                            defaultValue = "",
                            description = "How you know that the data is gone.")
                    String reason,
            @Parameters(
                            paramLabel = "FILE",
                            arity = "1..*",
                            description =
                                    "Output file of a run; with --erasure, the gaps that"
                                            + " 'erase --certify' names.")
                    List<String> files) {
        if (!erasure.isEmpty() && target.out.isEmpty()) {
            var attested =
                    erasureService()
                            .attest(
                                    session.caller(),
                                    new ErasureService.AttestationQuery(erasure, files, reason));
            return print(attested, () -> erasureScreen.attested(erasure, files));
        }
        if (!erasure.isEmpty() || !reason.isEmpty() || files.size() > 1) {
            throw ServiceError.WRONG_USAGE.exception(
                    "the arguments for a file and those for an erasure exclude each other",
                    "specify one file, or use '--erasure' and '--reason' without '--out'");
        }
        String file = files.getFirst();
        var request = new AttestationRequest(session.folders().input(file));
        return target.respond(
                session,
                reports().attest(session.caller(), request),
                it -> reportScreen.attestation(it, request.file().path()));
    }

    @Command(
            name = "leaks",
            description = {
                "Search logs, lineage, history and test samples for personal values.",
                "",
                "Only digests are compared, so no value leaves a slice."
            },
            footer = "  runi compliance leaks")
    int leaks(@Mixin StandardOptions standard, @Mixin Scope scope, @Mixin EvidenceOption target) {
        return target.respond(
                session, reports().leaks(session.caller(), scope.scope()), reportScreen::leaks);
    }

    @Command(
            name = "verify",
            description = "Verify the signature of an evidence file and show its contents.",
            footer = "  runi compliance verify records.json")
    int verify(
            @Mixin StandardOptions standard,
            @Option(
                            names = "--key",
                            paramLabel = "KEY",
                            defaultValue = "",
                            description = "The signer's key (default: this home's keys).")
                    String key,
            @Parameters(paramLabel = "FILE", description = "Evidence file.") String file) {
        var request = new EvidenceCheck(session.folders().input(file), key);
        VerifiedEvidence evidence = reports().verify(session.caller(), request);
        return print(evidence, () -> reportScreen.verified(evidence));
    }
}
