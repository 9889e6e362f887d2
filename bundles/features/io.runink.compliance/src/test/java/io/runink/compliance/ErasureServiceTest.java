package io.runink.compliance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.access.Policy;
import io.runink.api.barn.BarnCommand;
import io.runink.api.deploy.RunCause;
import io.runink.api.herd.Herd;
import io.runink.api.run.RunOrigin;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.compliance.report.EvidenceSigner;
import io.runink.json.Json;
import io.runink.service.Caller;
import io.runink.service.ServiceError;
import io.runink.service.compliance.ComplianceError;
import io.runink.service.compliance.ErasureCertificate;
import io.runink.service.compliance.ErasureList.ErasureState;
import io.runink.service.compliance.ErasureList.ErasureSummary;
import io.runink.service.compliance.ErasurePlan;
import io.runink.service.compliance.ErasureService;
import io.runink.service.compliance.ErasureService.ErasureId;
import io.runink.service.compliance.ErasureService.ErasureQuery;
import io.runink.service.compliance.ErasureService.PersonQuery;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ErasureServiceTest {

    private static final PersonQuery GUEST = new PersonQuery("G1", "", "", "");
    private static final ErasureQuery CERTIFY = new ErasureQuery(GUEST, true, false);

    @TempDir Path root;
    private ComplianceFixture bench;
    private ErasureService service;
    private Caller owner;

    @BeforeEach
    void start() throws IOException {
        bench = new ComplianceFixture(root);
        service = bench.erasures();
        owner = bench.caller();
        bench.barn.submit(new BarnCommand.PutHerd(Herd.named("inn")));
        bench.write("in.csv", "id,e_mail\n");
        bench.pipeline("csv://out.csv");
        bench.run(ComplianceFixture.START, "", "out.csv");
    }

    private ErasureId request() {
        ErasurePlan plan = service.plan(owner, new ErasureQuery(GUEST, false, true));
        return new ErasureId(Objects.requireNonNull(plan.request()));
    }

    @Test
    void aPlanStoresNoRequestAndDoesNotContainTheKey() {
        ErasurePlan plan = service.plan(owner, new ErasureQuery(GUEST, false, false));

        assertThat(plan.request()).isNull();
        assertThat(Json.text(plan)).doesNotContain("\"G1\"", "certify");
        assertThat(service.list(owner, ComplianceFixture.ALL).erasures()).isEmpty();
    }

    @Test
    void anIncompleteSearchCertifiesNothing() {
        assertThat(service.plan(owner, CERTIFY).erased()).isTrue();

        bench.flows.clear();
        ErasurePlan plan = service.plan(owner, CERTIFY);

        assertThat(plan.erased()).isFalse();
        assertThat(plan.passed()).isFalse();
    }

    @Test
    void aChangeLogPreventsTheCertificateUnlessThePersonIsSuppressed() {
        bench.sourceOptions.put("changes", List.of("all"));
        bench.pipeline("csv://out.csv");
        ErasureId id = request();
        ErasurePlan before = service.plan(owner, CERTIFY);
        assertThat(before.erased()).isFalse();
        assertThat(before.unsearched().toString()).contains("the change log of", "approve");
        assertThat(service.plan(owner, new ErasureQuery(GUEST, false, false)).passed()).isTrue();

        service.approve(owner, id);
        ErasurePlan after = service.plan(owner, CERTIFY);
        assertThat(after.erased()).isTrue();
        assertThat(after.assumed().toString()).contains("the change log of");

        service.requestLift(owner, id);
        service.approveLift(owner, id);
        assertThat(service.plan(owner, CERTIFY).erased()).isFalse();
    }

    @Test
    void aContinuousRunThatWasNotSuspendedIsAGapWithARemedy() {
        SortedMap<String, String> none = new TreeMap<>();
        RunOrigin origin =
                new RunOrigin(
                        "mirror",
                        "",
                        "",
                        "/",
                        none,
                        none,
                        null,
                        new TreeMap<>(Map.of(RunCause.LINEAGE, "")),
                        "",
                        null);
        bench.runs.records.add(
                new RunRecord(
                        "r1",
                        "inn",
                        "Copy",
                        bench.runs.records.getFirst().dagDigest(),
                        List.of(),
                        ComplianceFixture.START,
                        RunStatus.RUNNING,
                        List.of(),
                        null,
                        origin));

        assertThat(service.find(owner, GUEST).unsearched().get("run r1"))
                .contains("'runi deployments pause mirror', wait");
        assertThat(service.plan(owner, CERTIFY).erased()).isFalse();
    }

    private void runFor(String... countries) throws IOException {
        bench.runs.records.clear();
        bench.flows.clear();
        bench.pipeline("csv://in/{country}.csv", "csv://out/{country}.csv");
        for (String country : countries) {
            bench.write("in/" + country + ".csv", "id,e_mail\n");
            bench.values = Map.of("country", country);
            bench.run(
                    ComplianceFixture.START.plusSeconds(bench.flows.size()),
                    "",
                    "out/" + country + ".csv");
        }
    }

    @Test
    void eachRunIsSearchedWithItsOwnParameterValues() throws IOException {
        runFor("DE", "FR", "IT");

        assertThat(service.plan(owner, CERTIFY).erased()).isTrue();
        assertThat(bench.searches)
                .map(it -> it.source().uri())
                .contains("csv://in/DE.csv", "csv://in/FR.csv", "csv://in/IT.csv");
    }

    @Test
    void theOutputOfAnExpiredRunWithAnotherValuePreventsTheCertificate() throws IOException {
        runFor("DE");
        bench.write("out/FR.csv", "id,e_mail\nG1,\n");

        ErasurePlan plan = service.plan(owner, CERTIFY);

        assertThat(plan.erased()).isFalse();
        assertThat(Json.text(plan)).contains("out/FR.csv");
    }

    @Test
    void anApprovalDeletesTheKeyAndCanBeRepeated() {
        ErasureId id = request();

        ErasureCertificate certificate = service.approve(owner, id);

        assertThat(certificate.state()).isEqualTo(ErasureState.DONE);
        assertThat(certificate.passed()).isTrue();
        assertThat(bench.barn.image().governance().vault("inn").secrets()).isEmpty();
        assertThat(service.approve(owner, id).finished()).isEqualTo(certificate.finished());
        assertThatThrownBy(() -> service.reject(owner, id))
                .hasMessageStartingWith(ComplianceError.ERASURE_BEGUN.code());
    }

    @Test
    void aRequesterCannotApproveUnderAnotherSpellingOfTheAddress() {
        bench.barn.submit(new BarnCommand.PutPolicy(new Policy("inn", new TreeMap<>(), List.of())));
        ErasurePlan plan =
                service.plan(bench.user("Ann@example.com"), new ErasureQuery(GUEST, false, true));
        ErasureId id = new ErasureId(Objects.requireNonNull(plan.request()));

        assertThatThrownBy(() -> service.approve(bench.user("ann@example.com"), id))
                .hasMessageStartingWith(ComplianceError.ERASURE_OWN.code());
        assertThat(service.approve(bench.user("bob@example.com"), id).state())
                .isEqualTo(ErasureState.DONE);
    }

    private void attest(String user, ErasureId id, String place, String reason) {
        service.attest(
                bench.user(user),
                new ErasureService.AttestationQuery(id.erasure(), List.of(place), reason));
    }

    @Test
    void onlyASecondUserCanAttestAndOnlyWhileTheErasureIsInForce() {
        bench.barn.submit(new BarnCommand.PutPolicy(new Policy("inn", new TreeMap<>(), List.of())));
        ErasurePlan plan =
                service.plan(bench.user("Ann@example.com"), new ErasureQuery(GUEST, false, true));
        ErasureId id = new ErasureId(Objects.requireNonNull(plan.request()));
        assertThatThrownBy(() -> attest("bob", id, "inn/Copy", "checked"))
                .hasMessageStartingWith(ComplianceError.BAD_ATTESTATION.code());
        service.approve(bench.user("bob"), id);
        bench.flows.clear();
        Set<String> gaps = service.plan(owner, CERTIFY).remedies().keySet();

        assertThat(gaps).contains("inn/Copy").hasSize(2);
        assertThatThrownBy(() -> attest("ann@example.com", id, "inn/Copy", "checked"))
                .hasMessageStartingWith(ComplianceError.ERASURE_OWN.code());
        for (String reason : List.of(" ", "TEXT", "x".repeat(501))) {
            assertThatThrownBy(() -> attest("bob", id, "inn/Copy", reason))
                    .hasMessageStartingWith(ComplianceError.BAD_ATTESTATION.code());
        }
        for (String place : gaps) {
            assertThat(service.plan(owner, CERTIFY).erased()).isFalse();
            attest("bob", id, place, "checked");
        }
        assertThat(service.plan(owner, CERTIFY).passed()).isTrue();

        service.requestLift(bench.user("bob"), id);
        service.approveLift(bench.user("eve"), id);
        assertThat(service.plan(owner, CERTIFY).erased()).isFalse();
    }

    @Test
    void theVerdictIsNotSignedWithoutItsProof() {
        ErasurePlan erased = service.plan(owner, CERTIFY);

        assertThatThrownBy(
                        () -> new EvidenceSigner(bench.decisionLog()).sign("erased", erased::with))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aRejectedRequestCannotBeApproved() {
        ErasureId id = request();

        service.reject(owner, id);

        assertThat(service.list(owner, ComplianceFixture.ALL).erasures())
                .extracting(ErasureSummary::state)
                .containsExactly(ErasureState.REJECTED);
        assertThatThrownBy(() -> service.approve(owner, id))
                .hasMessageStartingWith(ComplianceError.NO_ERASURE.code());
    }

    @Test
    void eachOperationRequiresItsAction() {
        ErasureId id = request();
        Caller ann = bench.user("ann");
        String forbidden = ServiceError.FORBIDDEN.code();

        bench.forbidden.add("run.release inn");
        assertThatThrownBy(() -> service.approve(ann, id)).hasMessageStartingWith(forbidden);
        bench.forbidden.add("secret.write inn");
        assertThatThrownBy(() -> service.reject(ann, id)).hasMessageStartingWith(forbidden);
        bench.forbidden.add("run.start inn");
        assertThatThrownBy(() -> service.find(ann, GUEST)).hasMessageStartingWith(forbidden);
        bench.forbidden.add("run.read inn");
        assertThat(service.list(ann, ComplianceFixture.ALL).erasures()).isEmpty();
        assertThatThrownBy(() -> service.approve(ann, id))
                .hasMessageStartingWith(ComplianceError.NO_ERASURE.code());
    }

    @Test
    void anEmptyKeyIsRejected() {
        PersonQuery empty = new PersonQuery(" \n", "", "", "");

        assertThatThrownBy(() -> service.find(owner, empty))
                .hasMessageStartingWith(ServiceError.WRONG_USAGE.code());
        assertThatThrownBy(() -> service.plan(owner, new ErasureQuery(empty, true, true)))
                .hasMessageStartingWith(ServiceError.WRONG_USAGE.code());
    }

    @Test
    void aSearchRequiresRunStartAlsoInAHerdWithoutLineage() {
        bench.flows.clear();
        bench.forbidden.add("run.start inn");

        assertThatThrownBy(() -> service.find(bench.user("ann"), GUEST))
                .hasMessageStartingWith(ServiceError.FORBIDDEN.code());
    }

    @Test
    void aRunThatCompletesWhileThePipelinesAreListedPreventsTheCertificate() {
        assertOvertakenBy("Copy");
    }

    @Test
    void theFirstRunOfANewPipelinePreventsTheCertificate() {
        assertOvertakenBy("Export");
    }

    private void assertOvertakenBy(String pipeline) {
        ErasureId id = request();
        bench.onLineage =
                () ->
                        bench.runs.records.add(
                                bench.record(pipeline, Instant.now(), "", root.resolve("new.csv")));

        assertThatThrownBy(() -> service.approve(owner, id))
                .hasMessageStartingWith(ComplianceError.RUN_OPEN.code());
    }

    @Test
    void anApprovalSearchesASourceAgainOnlyIfItHasChanged() {
        ErasureId unchanged = request();
        bench.searches.clear();
        service.approve(owner, unchanged);
        assertThat(bench.searches).filteredOn(it -> it.column().name().equals("id")).hasSize(1);

        ErasureId changed = request();
        bench.searches.clear();
        bench.onSearch =
                () -> {
                    try {
                        bench.write("in.csv", "id,e_mail\nG2,\n");
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                };
        service.approve(owner, changed);
        assertThat(bench.searches).filteredOn(it -> it.column().name().equals("id")).hasSize(2);
    }

    @Test
    void anErasureDeletesTheCorrectionsOfAllReplaysOfThePersonsRows() throws IOException {
        String run = queue("G1");
        Path first = replay("20260101-070000-1", run);
        Path second = replay("20260101-080000-2", "20260101-070000-1");

        service.approve(owner, request());

        assertThat(first).doesNotExist();
        assertThat(second).doesNotExist();
    }

    @Test
    void anErasureDeletesTheCorrectionsOfAReplayThatOnlyTheHistoryHas() throws IOException {
        Path corrections = replay("20260101-070000-1", queue("G1"));
        bench.runs.past.add(bench.runs.records.removeLast());

        service.approve(owner, request());

        assertThat(corrections).doesNotExist();
    }

    @Test
    void anErasureRetainsTheCorrectionsOfRunsWithoutThePerson() throws IOException {
        Path corrections = replay("20260101-070000-1", queue("G2"));

        service.approve(owner, request());

        assertThat(corrections).exists();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {"id":"***"}     | true
                    {"id":"******7"} | true
                    {"raw":"***"}    | true
                    {"id":"G2"}      | false
                    {"e_mail":"***"} | false
                    """)
    void aRejectedRowThatHidesItsKeyIsAGapWithACommand(String values, boolean gap)
            throws IOException {
        String run = queue("G2");
        Path file = bench.home.resolve("quarantine/" + run + ".jsonl");
        Files.writeString(file, Files.readString(file).replace("{\"id\":\"G2\"}", values));

        ErasurePlan plan = service.plan(owner, new ErasureQuery(GUEST, false, false));

        assertThat(plan.unsearched().toString().contains("runi quarantine discard " + run))
                .isEqualTo(gap);
    }

    /** Gives the run two rejected rows: one that was erased earlier, and one of a guest. */
    private String queue(String guest) throws IOException {
        String run = bench.runs.records.getFirst().run();
        String row = "{\"record\":{%s},\"run\":\"%s\",\"source\":\"guests\",\"violations\":[]}\n";
        Files.writeString(
                Files.createDirectories(bench.home.resolve("quarantine")).resolve(run + ".jsonl"),
                row.formatted("", run) + row.formatted("\"id\":\"" + guest + "\"", run));
        return run;
    }

    private Path replay(String id, String replayed) throws IOException {
        return bench.replay(id, replayed, ComplianceFixture.START);
    }
}
