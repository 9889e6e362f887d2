package io.runink.compliance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.lineage.DataFlow;
import io.runink.json.Json;
import io.runink.service.Caller;
import io.runink.service.InputFile;
import io.runink.service.ServiceError;
import io.runink.service.compliance.ColumnAccessReport.ColumnAccess;
import io.runink.service.compliance.ComplianceError;
import io.runink.service.compliance.ComplianceService;
import io.runink.service.compliance.ComplianceService.ColumnAccessQuery;
import io.runink.service.compliance.ComplianceService.ComplianceScope;
import io.runink.service.compliance.ComplianceService.ContractChangeQuery;
import io.runink.service.compliance.ComplianceService.EvidenceCheck;
import io.runink.service.compliance.ComplianceService.VerifiedEvidence;
import io.runink.service.compliance.ContractChangeReport.ContractRollout;
import io.runink.service.compliance.LeakReport.LeakedValues;
import io.runink.service.compliance.MaskingReport;
import io.runink.service.compliance.MaskingReport.MaskingFault;
import io.runink.service.compliance.ProcessingReport;
import io.runink.service.compliance.RetentionReport;
import io.runink.service.compliance.RetentionReport.DatasetRetention;
import io.runink.service.compliance.RetentionReport.RetentionState;
import io.runink.service.compliance.SignedReport;
import io.runink.service.compliance.SignedReport.EvidenceEnvelope;
import io.runink.service.preview.RowScan;
import io.runink.support.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ComplianceServiceTest {

    private static final ComplianceScope ALL = ComplianceFixture.ALL;
    private static final Instant START = ComplianceFixture.START;

    @TempDir Path root;
    private ComplianceFixture bench;
    private ComplianceService service;
    private Caller owner;

    @BeforeEach
    void start() throws IOException {
        bench = new ComplianceFixture(root);
        service = bench.reports();
        owner = bench.caller();
        bench.write("in.csv", "id,e_mail\n");
        bench.pipeline("csv://out.csv");
        bench.contracts.put("inn/guest/1.0.0", "hash");
    }

    private VerifiedEvidence verify(SignedReport.EvidenceEnvelope evidence) throws IOException {
        Path file = bench.write("evidence.json", Json.pretty(evidence));
        return service.verify(
                owner, new EvidenceCheck(new InputFile("evidence.json", () -> file), ""));
    }

    @Test
    void evidenceIsAnInTotoStatementOfTheReportWithoutItsEvidence() throws IOException {
        RetentionReport report = service.retention(owner, ALL);
        VerifiedEvidence verified = verify(report.evidence());

        String answer = "{\"datasets\":[],\"home\":[],\"missing\":[],\"unlimited\":[]}";
        String statement =
                """
                {"_type":"https://in-toto.io/Statement/v1","predicate":{"answer":%s,\
                "answered":"%s","log":"checkpoint","question":"retention"},\
                "predicateType":"https://runink.io/compliance/retention/v1",\
                "subject":[{"digest":{"sha256":"%s"},"name":"answer"}]}\
                """
                        .formatted(answer, verified.answered(), Sha256.hex(answer));
        assertThat(Base64.getDecoder().decode(report.evidence().payload()))
                .asString(StandardCharsets.UTF_8)
                .isEqualTo(statement);
        assertThat(Json.text(verified.answer())).isEqualTo(answer);
    }

    @Test
    void evidenceWithAnotherPayloadIsRejected() {
        EvidenceEnvelope first = service.retention(owner, ALL).evidence();
        EvidenceEnvelope second = service.records(owner, ALL).evidence();

        assertThatThrownBy(() ->
                        verify(
                                new EvidenceEnvelope(
                                        first.payloadType(), second.payload(), first.signatures())))
                .hasMessageStartingWith(ComplianceError.NO_EVIDENCE.code());
    }

    @Test
    void aRunWithoutLineageMakesEveryReportIncomplete() throws IOException {
        bench.run(START, "", "out.csv");
        bench.flows.clear();

        assertThat(
                        List.<SignedReport>of(
                                service.records(owner, ALL),
                                service.personalData(owner, ALL),
                                service.masking(owner, ALL),
                                service.retention(owner, ALL),
                                service.leaks(owner, ALL),
                                service.access(owner, new ColumnAccessQuery("id", ""))))
                .allSatisfy(it -> {
                    assertThat(it.missing()).containsExactly("inn/Copy");
                    assertThat(it.passed()).isFalse();
                });
    }

    @Test
    void anActivityListsTheRequiredLabelsThatItLacks() throws IOException {
        bench.run(START, "", "out.csv");

        ProcessingReport report = service.records(owner, ALL);

        assertThat(report.activities().getFirst().missing())
                .containsExactly("controller", "officer", "purpose", "lawfulBasis", "subjects");
        assertThat(report.passed()).isFalse();
    }

    @Test
    void aDatasetExpiresAfterItsRetentionPeriod() throws IOException {
        bench.run(START, "", "out.csv");
        assertThat(service.retention(owner, ALL).passed()).isTrue();

        age("in.csv");
        RetentionReport report = service.retention(owner, ALL);

        assertThat(report.datasets())
                .extracting(DatasetRetention::state)
                .containsExactly(RetentionState.EXPIRED, RetentionState.KEPT);
        assertThat(report.datasets().getFirst().until()).isEqualTo("2020-01-01T00:00:00Z");
        assertThat(report.passed()).isFalse();
    }

    private void age(String name) throws IOException {
        Files.setLastModifiedTime(
                bench.directory.resolve(name),
                FileTime.from(Instant.parse("2010-01-01T00:00:00Z")));
    }

    @Test
    void reportsOfTheDecisionLogRequireTheRightToReadIt() throws IOException {
        bench.run(START, "", "out.csv");
        bench.forbidden.add("log.read inn");
        Caller ann = bench.user("ann");

        assertThatThrownBy(() -> service.access(ann, new ColumnAccessQuery("id", "")))
                .hasMessageStartingWith(ServiceError.FORBIDDEN.code());
        assertThatThrownBy(() -> service.changes(ann, new ContractChangeQuery("guest")))
                .hasMessageStartingWith(ServiceError.FORBIDDEN.code());
    }

    @Test
    void anAccessReportRequiresAColumnAndAValidDate() {
        for (ColumnAccessQuery query :
                List.of(new ColumnAccessQuery("", ""), new ColumnAccessQuery("id", "today"))) {
            assertThatThrownBy(() -> service.access(owner, query))
                    .hasMessageStartingWith(ServiceError.WRONG_USAGE.code());
        }
    }

    @Test
    void leaksAreFoundWhateverTheSpellingOfTheHeader() throws IOException {
        bench.run(START, "", "out.csv");
        bench.write("reports/mail.txt", "to ann@example.org");
        bench.scanner =
                scan ->
                        scan.arguments().stream()
                                .filter(_ ->
                                        scan.code().contains("Set.of(\"email\").contains(fold"))
                                .map(salt -> Sha256.hex(salt + "ann@example.org").substring(0, 32))
                                .map(digest -> digest + " E Mail")
                                .toList();

        assertThat(service.leaks(owner, ALL).leaks())
                .containsExactly(new LeakedValues("reports/mail.txt", Map.of("E Mail", 1)));
    }

    @Test
    void anAccessIsReportedHoweverManyEntriesFollowIt() throws IOException {
        bench.run(START, "", "out.csv");
        DataFlow flow = bench.flows.removeFirst();
        bench.flows.add(
                new DataFlow(
                        "inn",
                        "Copy",
                        flow.run(),
                        START,
                        flow.to(),
                        flow.from(),
                        new TreeMap<>(
                                Map.of("id", List.of(new DataFlow.Origin(0, "id", false, ""))))));
        bench.decision(START, "ann", "run.start", "Copy");
        for (int i = 0; i < 100_001; i++) {
            bench.decision(START, "bob", "run.start", "Other");
        }

        assertThat(service.access(owner, new ColumnAccessQuery("id", "")).deeds())
                .extracting(ColumnAccess::who)
                .containsExactly("ann");
    }

    @Test
    void changesOmitHerdsWhoseLogTheCallerMayNotRead() {
        bench.contracts.put("farm/guest/1.0.0", "hash");
        bench.contracts.put("shop/guest/1.0.0", "hash");
        bench.forbidden.addAll(Set.of("log.read farm", "log.read shop"));

        assertThat(service.changes(bench.user("ann"), new ContractChangeQuery("guest")).changes())
                .extracting(ContractRollout::herd)
                .containsExactly("inn");
    }

    @Test
    void onlyAUserWhoRanThisVersionCountsAsTheSecondPerson() throws IOException {
        bench.decision(START.minusSeconds(60), "bob", "run.start", "Copy");
        bench.decision(START, "ann", "contract.write", "guest@1.0.0");
        bench.decision(START, "ann", "run.start", "Copy");
        bench.run(START, "", "out.csv");
        ContractChangeQuery query = new ContractChangeQuery("guest");

        ContractRollout change = service.changes(owner, query).changes().getFirst();
        assertThat(change.startedBy()).containsExactly("ann");
        assertThat(change.twoPersons()).isFalse();

        bench.decision(START.plusSeconds(60), "bob", "run.start", "Copy");
        bench.run(START.plusSeconds(60), "", "out.csv");
        assertThat(service.changes(owner, query).changes().getFirst().twoPersons()).isTrue();
    }

    private void runTwoPartitions() throws IOException {
        bench.pipeline("csv://out/{day}.csv");
        bench.run(START, "2026-01-01", "out/2026-01-01.csv");
        bench.run(START.plusSeconds(60), "2026-01-02", "out/2026-01-02.csv");
    }

    @Test
    void thePartitionsOfAnOutputAreShownAsOneDataset() throws IOException {
        runTwoPartitions();

        assertThat(service.personalData(owner, ALL).columns())
                .filteredOn(it -> it.dataset().endsWith("out/2026-01-02.csv"))
                .isNotEmpty()
                .allMatch(it -> it.name().name().endsWith("out/*.csv"));
    }

    @Test
    void anEarlierPartitionExpires() throws IOException {
        runTwoPartitions();
        assertThat(service.retention(owner, ALL).passed()).isTrue();

        age("out/2026-01-01.csv");

        assertThat(service.retention(owner, ALL).datasets())
                .filteredOn(it -> it.state() == RetentionState.EXPIRED)
                .singleElement()
                .matches(it -> it.dataset().endsWith("out/2026-01-01.csv"));
    }

    @Test
    void maskingReportsTheRowsBeyondItsSample() throws IOException {
        runTwoPartitions();
        bench.fileRows = 1_000_000;
        assertThat(service.masking(owner, ALL).unsearched()).isEmpty();

        bench.fileRows++;

        assertThat(service.masking(owner, ALL).unsearched().values())
                .isNotEmpty()
                .containsOnly("only its first 1000000 rows were searched");
    }

    /** The contract reader compiles equal code once. */
    @Test
    void aRepeatedSearchHasAnotherSaltButTheSameCode() throws IOException {
        bench.run(START, "", "out.csv");
        service.leaks(owner, ALL);
        List<RowScan.Scan> first = List.copyOf(bench.scans);
        bench.scans.clear();

        service.leaks(owner, ALL);

        assertThat(bench.scans)
                .map(RowScan.Scan::code)
                .isEqualTo(first.stream().map(RowScan.Scan::code).toList());
        assertThat(bench.scans).isNotEqualTo(first);
    }

    @Test
    void earlierPartitionsAreSearchedForCardNumbers() throws IOException {
        runTwoPartitions();
        bench.scanner = it -> it.uri().endsWith("out/????-??-??.csv") ? List.of("id") : List.of();

        MaskingReport report = service.masking(owner, ALL);

        assertThat(report.faults()).extracting(MaskingFault::column).containsExactly("id");
        assertThat(bench.scans).hasSize(2);
    }
}
