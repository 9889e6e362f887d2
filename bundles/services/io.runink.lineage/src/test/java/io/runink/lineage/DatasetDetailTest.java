package io.runink.lineage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.runink.api.Masking;
import io.runink.api.access.Action;
import io.runink.api.access.Authorizer;
import io.runink.api.access.Principal;
import io.runink.api.access.Verdict;
import io.runink.api.barn.BarnCommand;
import io.runink.api.dag.PartitionKey;
import io.runink.api.herd.Herd;
import io.runink.api.scheme.Schemes;
import io.runink.api.secret.SecretProvider;
import io.runink.api.workflow.Workflow;
import io.runink.dataset.Content;
import io.runink.dataset.Dataset;
import io.runink.dataset.DatasetChange;
import io.runink.dataset.DatasetChange.Cause;
import io.runink.dataset.DatasetRecord;
import io.runink.dataset.DatasetUpdate;
import io.runink.dataset.Form;
import io.runink.dataset.Layer;
import io.runink.dataset.Periods;
import io.runink.json.Json;
import io.runink.service.Caller;
import io.runink.service.catalog.DatasetDetail;
import io.runink.service.catalog.DatasetDetail.ContentKind;
import io.runink.service.catalog.DatasetDetail.DatasetContents;
import io.runink.service.catalog.DatasetDetail.FormMask;
import io.runink.service.catalog.DatasetDetail.PartitionStates;
import io.runink.service.catalog.DatasetDetail.RecentChange;
import io.runink.service.catalog.DatasetDetail.RowAge;
import io.runink.service.catalog.DatasetDetail.StoredForm;
import io.runink.service.catalog.PipelineCatalog;
import io.runink.service.catalog.PipelineCatalog.CatalogName;
import io.runink.service.lineage.TraceError;
import io.runink.service.refresh.DatasetState;
import io.runink.service.refresh.DatasetStates;
import io.runink.service.refresh.RefreshService.DatasetStatus;
import io.runink.service.refresh.RefreshService.DatasetStatusList;
import io.runink.service.refresh.RefreshService.StateQuery;
import io.runink.servicekit.testing.ServiceBench;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class DatasetDetailTest {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final String DAYS = "csv:///lake/days/????-??-??.csv";
    private static final String PEOPLE = "postgres://db:5432/dw/public.people";

    @TempDir Path root;
    private ServiceBench bench;
    private final List<DatasetStatus> statuses = new ArrayList<>();

    @BeforeEach
    void start() throws IOException {
        bench = new ServiceBench(root);
        bench.barn.submit(new BarnCommand.PutHerd(Herd.named("demo")));
        bench.barn.submit(new BarnCommand.PutHerd(Herd.named("shop")));
        DatasetStates states =
                new DatasetStates() {
                    @Override
                    public DatasetStatusList states(Caller caller, StateQuery query) {
                        return new DatasetStatusList(statuses, statuses.size(), null);
                    }

                    @Override
                    public List<String> changedScenarios(Caller caller, Workflow workflow) {
                        return List.of();
                    }
                };
        bench.services.add(DatasetStates.class, states, () -> states);
    }

    private static Form pseudonym(String fingerprint) {
        return new Form(List.of(new Form.Mask(Masking.PSEUDONYM, "pepper", "", fingerprint)));
    }

    private String email(Form form) {
        Content.Column column =
                new Content.Column(
                        "email",
                        "string",
                        Content.Personal.YES,
                        true,
                        "pseudonym",
                        List.of(form),
                        List.of());
        Content content = new Content(Content.Kind.LISTED, List.of(column), List.of());
        bench.barn.submit(new DatasetUpdate.Contents(List.of(content)).command());
        return content.digest();
    }

    private static Layer layer(String content, String partition, int second, boolean residual) {
        Instant at = START.plusSeconds(second);
        return new Layer(
                content, Periods.of(partition), "", "Load", "out", List.of(), at, at, residual);
    }

    private static DatasetChange change(
            Cause cause, Periods periods, int second, String reference) {
        return new DatasetChange(
                cause, periods, START.plusSeconds(second), START.plusSeconds(second), reference);
    }

    private void store(String herd, String uri, List<Layer> layers, DatasetChange... changes) {
        Dataset dataset = Dataset.of(herd, uri, Schemes.RELEASED).orElseThrow();
        List<DatasetRecord.Reader> readers =
                layers.isEmpty()
                        ? List.of(new DatasetRecord.Reader("Read", "in", email(Form.CLEAR), ""))
                        : List.of();
        DatasetRecord record = new DatasetRecord(dataset, layers, readers, List.of(changes));
        bench.barn.submit(new DatasetUpdate.Import(List.of(record)).command());
    }

    private DatasetDetail show(Caller caller, String herd, String name) {
        return bench.services
                .need(PipelineCatalog.class)
                .detail(caller, new CatalogName(herd, name));
    }

    private DatasetDetail show(String name) {
        return show(bench.caller(), "", name);
    }

    private Caller user(Set<String> herds, Set<Action> actions) {
        Authorizer policies =
                (request, _) ->
                        new Verdict(
                                herds.contains(request.herd()) && actions.contains(request.what()),
                                "",
                                "");
        bench.services.add(Authorizer.class, policies, () -> policies);
        return Caller.remote(Principal.user("ada"), bench.services.provider().kernel());
    }

    @Test
    void eachFormOfAColumnHasItsPartitionsAndNoFingerprint() {
        store(
                "demo",
                DAYS,
                List.of(
                        layer("expired", "2025-12-01", 0, false),
                        layer(email(Form.CLEAR), "2026-01-01", 1, false),
                        layer(email(Form.CLEAR), "2026-01-02", 2, false),
                        layer(email(pseudonym("f00d1")), "2026-01-03", 3, false),
                        layer(email(pseudonym("f00d2")), "2026-01-04", 4, false)));

        DatasetDetail days = show("days/*.csv");

        assertThat(days.protection().getFirst().forms())
                .extracting(StoredForm::masks, StoredForm::rows, StoredForm::partitions)
                .containsExactly(
                        tuple(
                                List.of(new FormMask("pseudonym", "", "pepper", false, false)),
                                RowAge.LATEST,
                                List.of("2026-01-04")),
                        tuple(
                                List.of(new FormMask("pseudonym", "", "pepper", true, false)),
                                RowAge.EARLIER,
                                List.of("2026-01-03")),
                        tuple(List.of(), RowAge.EARLIER, List.of("2026-01-01 to 2026-01-02")));
        assertThat(days.contents())
                .extracting(DatasetContents::kind, DatasetContents::partitions)
                .containsExactly(
                        tuple(ContentKind.WRITTEN, List.of("2026-01-01 to 2026-01-04")),
                        tuple(ContentKind.UNKNOWN, List.of("2025-12-01")));
        assertThat(Json.text(days)).doesNotContain("f00d");
    }

    @Test
    void aMaskThatOnlyAContractStatesIsAssumed() {
        Form claimed = new Form(List.of(new Form.Mask(Masking.REDACT, "", "", "", true)));
        store("demo", PEOPLE, List.of(layer(email(claimed), "", 1, false)));

        assertThat(show("people").protection().getFirst().forms().getFirst().masks())
                .containsExactly(new FormMask("redact", "", "", false, true));
    }

    @Test
    void aLaterCopyOfEarlierPseudonymsHasAReplacedSecret() {
        bench.services.add(SecretProvider.class, this, () -> (_, _) -> Optional.of(new byte[] {2}));
        bench.barn.submit(new DatasetUpdate.Secret("demo", "pepper", "f00d1").command());
        String current = Form.Mask.fingerprint(bench.barn.id(), new byte[] {2});
        DatasetChange replacement = change(Cause.REPLACED_SECRET, Periods.ALL, 2, "pepper");
        store("demo", PEOPLE, List.of(layer(email(pseudonym("f00d1")), "", 3, false)), replacement);
        assertThat(show("people").protection().getFirst().forms())
                .extracting(it -> it.masks().getFirst().replaced())
                .containsExactly(true);

        store("demo", PEOPLE, List.of(layer(email(pseudonym(current)), "", 1, false)));
        assertThat(show("people").protection().getFirst().forms())
                .extracting(it -> it.masks().getFirst().replaced())
                .containsExactly(true, false);
    }

    @Test
    void rowsBetweenTwoReplacementsHaveAReplacedSecret() {
        for (int written : List.of(0, 2, 4)) {
            store(
                    "demo",
                    PEOPLE,
                    List.of(layer(email(pseudonym("f00d1")), "", written, false)),
                    change(Cause.REPLACED_SECRET, Periods.ALL, 1, "pepper"),
                    change(Cause.REPLACED_SECRET, Periods.ALL, 3, "pepper"));

            assertThat(show("people").protection().getFirst().forms().getFirst().masks())
                    .containsExactly(new FormMask("pseudonym", "", "pepper", written < 3, false));
        }
    }

    @Test
    void aReplacedSecretAndLeftoversAreShownWithTheOtherChanges() {
        store(
                "demo",
                PEOPLE,
                List.of(
                        layer(email(Form.CLEAR), "", 1, true),
                        layer(email(pseudonym("f00d1")), "", 2, false)),
                change(Cause.RUN, Periods.ALL, 2, "r2"),
                change(Cause.ERASURE, Periods.ALL, 3, "e1"),
                change(Cause.ERASURE, Periods.NONE, 4, "e2"),
                change(Cause.REPLACED_SECRET, Periods.ALL, 5, "pepper"));

        DatasetDetail people = show("people");

        assertThat(people.protection().getFirst().forms())
                .extracting(StoredForm::masks, StoredForm::rows)
                .containsExactly(
                        tuple(
                                List.of(new FormMask("pseudonym", "", "pepper", true, false)),
                                RowAge.LATEST),
                        tuple(List.of(), RowAge.LEFTOVER));
        assertThat(people.changes())
                .extracting(RecentChange::reference)
                .containsExactly("pepper", "e1", "r2");
        assertThat(Json.text(show(user(Set.of("demo"), Set.of(Action.RUN_READ)), "", "people")))
                .contains("hidden", "replaced secret")
                .doesNotContain("pepper", "email");
    }

    @Test
    void whatAnotherHerdHasWrittenIsShownOnlyToThoseWhoMayReadIt() {
        store("shop", PEOPLE, List.of(layer(email(pseudonym("f00d1")), "", 1, false)));
        store("demo", PEOPLE, List.of());

        assertThatThrownBy(() -> show("people"))
                .hasMessageContainingAll(TraceError.SEVERAL.code(), "--herd demo", "--herd shop");
        assertThat(Json.text(show(bench.caller(), "demo", "people"))).contains("pepper");

        Caller user = user(Set.of("demo"), Set.of(Action.RUN_READ, Action.CONTRACT_READ));
        assertThat(Json.text(show(user, "", "people")))
                .contains("declared")
                .doesNotContain("pepper", "shop", "Load");
        assertThatThrownBy(() -> show(user, "shop", "people"))
                .hasMessageContaining(TraceError.UNKNOWN.code());
    }

    private void storeSeveral() {
        for (String uri :
                List.of(
                        DAYS,
                        PEOPLE,
                        "csv:///lake/a/all.csv",
                        "csv:///lake/b/all.csv",
                        "csv:///lake/split/**")) {
            store("demo", uri, List.of(layer(email(Form.CLEAR), "", 1, false)));
        }
        store("demo", "csv:///lake/**", List.of());
    }

    @ParameterizedTest
    @CsvSource({
        "csv:///lake/days/{day}.csv, days/*.csv",
        "csv:///lake/days/2026-03-01.csv, days/*.csv",
        "file:///lake/days/*.csv, days/*.csv",
        "/lake/days/2026-03-01.csv, days/*.csv",
        "csv://days/2026-03-01.csv, days/*.csv",
        "days/{day}.csv, days/*.csv",
        "2026-03-01.csv, days/*.csv",
        "./a/all.csv, a/all.csv",
        "split/, lake/split",
        "days, days/*.csv",
        "csv://days/, days/*.csv",
        "csv:///lake/days/????-??-??.csv, days/*.csv",
        "public.people, people",
        "dw/public.people, people",
        "postgres://db:5432/dw/people, people"
    })
    void aDatasetIsFoundByAnyOfItsNames(String name, String end) {
        storeSeveral();

        assertThat(show(name).dataset().uri()).endsWith(end);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                " ",
                "eople",
                "days/other.csv",
                "postgres://other:5432/dw/people",
                "csv://{none}/all.csv",
                "[",
                "/dev/null"
            })
    void otherNamesFindNothing(String name) {
        storeSeveral();

        assertThatThrownBy(() -> show(name)).hasMessageContaining(TraceError.UNKNOWN.code());
    }

    @Test
    void aPatternThatCoversADatasetHasItsReaders() {
        store(
                "demo",
                "csv:///lake/hits/????-??-??T??.csv",
                List.of(layer(email(Form.CLEAR), "", 1, false)));
        store("demo", "csv:///lake/hits/????-??-??T*.csv", List.of());

        assertThat(show("hits/*T*.csv").dataset().uri()).endsWith("hits/*.csv");
        assertThat(show("hits/*.csv").dataset().readers()).hasSize(1);

        storeSeveral();
        assertThat(show("a/all.csv").dataset().readers()).hasSize(1);
        assertThat(show("people").dataset().readers()).isEmpty();
    }

    @Test
    void anAmbiguousNameListsItsDatasets() {
        storeSeveral();

        assertThatThrownBy(() -> show("all.csv"))
                .hasMessageContainingAll(
                        TraceError.SEVERAL.code(),
                        "'file:///lake/a/all.csv', 'file:///lake/b/all.csv'");
    }

    @Test
    void aYearOfPartitionsIsAFewRanges() {
        store("demo", DAYS, List.of(layer(email(Form.CLEAR), "", 1, false)));
        for (int day = 0; day < 365; day++) {
            String key = new PartitionKey("2026-01-01").plus(day).text();
            boolean failed = day >= 31 && day < 59;
            for (String node : List.of("out", "other")) {
                statuses.add(
                        new DatasetStatus(
                                "demo",
                                "csv:///lake/days/" + key + ".csv",
                                key,
                                "Load",
                                node,
                                "daily",
                                failed ? DatasetState.FAILED : DatasetState.CURRENT,
                                failed ? "run " + day : "",
                                failed,
                                false,
                                false,
                                null,
                                null));
            }
        }

        assertThat(show("days/*.csv").states())
                .extracting(
                        PartitionStates::state, PartitionStates::partitions, PartitionStates::count)
                .containsExactly(
                        tuple(
                                DatasetState.CURRENT,
                                List.of("2026-01-01 to 2026-01-31", "2026-03-01 to 2026-12-31"),
                                337),
                        tuple(DatasetState.FAILED, List.of("2026-02-28"), 1),
                        tuple(DatasetState.FAILED, List.of("2026-02-27"), 1),
                        tuple(DatasetState.FAILED, List.of("2026-02-26"), 1),
                        tuple(DatasetState.FAILED, List.of("2026-02-01 to 2026-02-25"), 25));
    }
}
