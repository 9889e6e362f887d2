package io.runink.barn.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.barn.BarnCommand;
import io.runink.api.run.RunRecord.Publication;
import io.runink.api.run.RunStatus;
import io.runink.api.scheme.Schemes;
import io.runink.barn.state.output.DatasetChanges;
import io.runink.barn.state.testing.InMemoryBarn;
import io.runink.barn.state.testing.Samples;
import io.runink.dataset.Content;
import io.runink.dataset.Dataset;
import io.runink.dataset.DatasetChange;
import io.runink.dataset.DatasetRecord;
import io.runink.dataset.DatasetRecords;
import io.runink.dataset.DatasetUpdate;
import io.runink.dataset.DatasetWrite;
import io.runink.dataset.Layer;
import io.runink.dataset.Periods;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each run replaces one file. Its ID also stands for the content that it writes. */
final class DatasetChangesTest {
    private static final Dataset FILE =
            Dataset.of("farm", "csv:///out/a", Schemes.RELEASED).orElseThrow();
    private static final List<Publication> STAGED =
            List.of(new Publication("/stage/a", "/out/a", "00ff"));

    private final InMemoryBarn barn = new InMemoryBarn();

    @BeforeEach
    void completeOneRun() {
        barn.submit(Samples.herd("farm"));
        commit("r1");
        barn.submit(Samples.end("r1", RunStatus.COMPLETED));
    }

    private static String update(String run) {
        DatasetWrite write =
                new DatasetWrite(
                        FILE,
                        run,
                        Periods.ALL,
                        "",
                        "Load",
                        "out",
                        List.of(),
                        DatasetWrite.Rewrite.ALL);
        return new DatasetUpdate.Begin(List.of(), List.of(write)).text();
    }

    private long start(String run) {
        barn.submit(Samples.open(run));
        barn.submit(Samples.assign(run));
        return Objects.requireNonNull(barn.image().assignments().get(run)).token();
    }

    private void commit(String run) {
        barn.submit(
                new BarnCommand.CommitRun(
                        run,
                        start(run),
                        STAGED,
                        Samples.report(run, RunStatus.COMMITTING),
                        new TreeMap<>(),
                        update(run)));
    }

    private void hold(String run, String datasets) {
        barn.submit(
                new BarnCommand.HoldRun(
                        run,
                        start(run),
                        STAGED,
                        Samples.report(run, RunStatus.HELD),
                        new TreeMap<>(),
                        datasets));
    }

    private DatasetRecord record() {
        return DatasetRecords.of(barn.image()).find(FILE.id()).orElseThrow();
    }

    private List<String> contents() {
        return record().layers().stream().map(Layer::content).toList();
    }

    private List<String> changes() {
        return record().changes().stream().map(DatasetChange::reference).toList();
    }

    @Test
    void aCommitAddsItsLayerAndOnlyItsCompletionRemovesOthers() {
        commit("r2");
        assertThat(contents()).containsExactlyInAnyOrder("r1", "r2");

        barn.submit(Samples.end("r2", RunStatus.COMPLETED));

        assertThat(contents()).containsExactly("r2");
        assertThat(changes()).containsExactly("r2");
        assertThat(DatasetRecords.of(barn.image()).imported()).isTrue();
    }

    @Test
    void aRestoredBackupLacksOnlyTheLaterErasures() {
        var entries = barn.image().governance().datasets();

        assertThat(entries).containsKey(DatasetRecords.ERASURES);
        assertThat(DatasetChanges.restored(entries))
                .doesNotContainKey(DatasetRecords.ERASURES)
                .hasSize(entries.size() - 1);
    }

    @Test
    void anAbandonedCommitMayHaveChangedTheDataset() {
        commit("r2");

        barn.submit(Samples.release("r2", false));
        barn.submit(Samples.end("r2", RunStatus.FAILED));

        assertThat(contents()).containsExactlyInAnyOrder("r1", "r2");
        assertThat(changes()).containsExactly("r2");
    }

    @Test
    void aHeldRunChangesNothingUnlessItIsPublished() {
        var before = barn.image().governance().datasets();
        hold("r2", update("r2"));
        barn.submit(Samples.release("r2", false));
        barn.submit(Samples.end("r2", RunStatus.CANCELLED));
        assertThat(barn.image().governance().datasets()).isEqualTo(before);

        hold("r3", update("r3"));
        assertThat(contents()).containsExactly("r1");
        barn.submit(Samples.release("r3", true));
        assertThat(contents()).containsExactlyInAnyOrder("r1", "r3");
    }

    @Test
    void aRunThatAnEarlierReleaseHeldPublishesUnknownContent() {
        hold("r2", "");

        barn.submit(Samples.release("r2", true));
        barn.submit(Samples.end("r2", RunStatus.COMPLETED));

        assertThat(contents()).containsExactlyInAnyOrder("r1", Content.UNKNOWN.digest());
    }

    @Test
    void aClusterWithOlderNodesStoresNoRecords() {
        PolicyEnforcement older =
                new PolicyEnforcement(
                        Samples.POLICIES,
                        Samples.GATE.clock(),
                        it -> it < FormatVersion.THIRTEENTH);

        LogEntry.Item item = Samples.farm().decide(older, "other", 1, Samples.open("r1"));

        assertThat(new LogEntry(0, List.of(item)).v()).isEqualTo(FormatVersion.ELEVENTH);
    }

    @Test
    void aWorkerMayReportOnlyTheDatasetsOfItsRunsHerd() {
        assertThat(DatasetChanges.concernsOnly("farm", update("r"))).isTrue();
        assertThat(DatasetChanges.concernsOnly("other", update("r"))).isFalse();
        assertThat(DatasetChanges.concernsOnly("farm", new DatasetUpdate.Imported().text()))
                .isFalse();
        assertThat(DatasetChanges.concernsOnly("farm", "{")).isFalse();
    }
}
