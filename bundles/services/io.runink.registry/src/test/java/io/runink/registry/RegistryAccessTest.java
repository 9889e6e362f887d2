package io.runink.registry;

import static io.runink.servicekit.testing.RegistryFixture.HERD;
import static io.runink.servicekit.testing.RegistryFixture.dag;
import static io.runink.servicekit.testing.RegistryFixture.person;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.access.Principal;
import io.runink.api.dag.Node;
import io.runink.api.dag.TaskNode;
import io.runink.json.Json;
import io.runink.service.Caller;
import io.runink.service.InputFile;
import io.runink.service.PageRequest;
import io.runink.service.registry.ContractRegistry;
import io.runink.service.registry.ContractRegistry.ContractRef;
import io.runink.service.registry.ContractVersion;
import io.runink.service.registry.DagRegistry;
import io.runink.service.registry.PipelineSource;
import io.runink.servicekit.testing.RegistryFixture;
import io.runink.servicekit.testing.Samples;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RegistryAccessTest {

    @TempDir Path root;
    private RegistryFixture bench;
    private InputFile jar;

    @BeforeEach
    void recordAContract() throws IOException {
        bench = new RegistryFixture(root);
        bench.register(dag(person("1.0.0", "email"), false, "email"));
        bench.compiler.herd = HERD;
        Path file = Files.writeString(root.resolve("dag.jar"), "a jar");
        jar = new InputFile("dag.jar", () -> file);
    }

    @Test
    void onlyUsersWhoMayReadContractsSeeThem() {
        ContractRegistry.ContractQuery all =
                new ContractRegistry.ContractQuery("", PageRequest.ALL);
        ContractRef person = new ContractRef("", "person", "1.0.0");

        assertThat(bench.contracts.list(bench.user("bob"), all).contracts())
                .extracting(ContractVersion::id)
                .containsExactly("person");
        assertThat(Json.members(Json.text(bench.contracts.show(bench.user("bob"), person))))
                .containsOnlyKeys("contract", "hash", "herd", "id", "recorded", "version");
        assertThat(bench.contracts.list(bench.user("carol"), all).contracts()).isEmpty();
        assertThatThrownBy(() -> bench.contracts.show(bench.user("carol"), person))
                .hasMessageContaining("RNK-CLI-012");
    }

    @Test
    void aConversionIsAuthorizedBeforeItsFileIsRead() {
        InputFile unread =
                new InputFile(
                        "schema.sql",
                        () -> {
                            throw new AssertionError("read before authorization");
                        });

        assertThatThrownBy(() ->
                        bench.contracts.importFile(
                                bench.user("dave"),
                                new ContractRegistry.ContractImport(unread, "sql", null)))
                .hasMessageContaining("RNK-CLI-017");
        assertThat(bench.decisions()).containsExactly("dave contract.read false");
    }

    @Test
    void aDagIsDescribedOnlyByADigestThatTheCallerMaySee() {
        assertThat(bench.dags.draw(bench.user("bob"), PipelineSource.of(Samples.DIGEST)).picture())
                .startsWith("<svg");
        assertThatThrownBy(() ->
                        bench.dags.draw(bench.user("dave"), PipelineSource.of(Samples.DIGEST)))
                .hasMessageContaining("RNK-CLI-035");
        assertThatThrownBy(() -> bench.dags.draw(bench.caller(), PipelineSource.of("orders")))
                .hasMessageContaining("RNK-CLI-002");
    }

    @Test
    void anUploadNeedsTheRightToRecordAndAMatchingDigest() {
        assertThatThrownBy(() ->
                        bench.dags.upload(bench.user("carol"), new DagRegistry.DagUpload("", jar)))
                .hasMessageContaining("RNK-CLI-017");
        assertThatThrownBy(() ->
                        bench.dags.upload(
                                bench.user("bob"), new DagRegistry.DagUpload("sha256:00", jar)))
                .hasMessageContaining("RNK-CLI-002");
    }

    @Test
    void anUploadMayUseOnlyTheFolderOfItsHerd() {
        DagRegistry.DagUpload upload = new DagRegistry.DagUpload(Samples.DIGEST, jar);
        assertThatThrownBy(() -> bench.dags.upload(bench.user("bob"), upload))
                .hasMessageContaining("expected a path under 'herds/shop'");
        assertThat(bench.decisions()).containsExactly("bob contract.write false");

        String folder = "json://herds/shop/";
        bench.compiler.opened =
                it ->
                        it.at(
                                Map.of(
                                        "raw",
                                        folder + "in.json",
                                        "orders",
                                        folder + "out.json",
                                        "dlq",
                                        folder + "dlq.json"));

        assertThat(bench.dags.upload(bench.user("bob"), upload).scenario()).isEqualTo("orders");
        assertThat(bench.store.image().dags()).containsEntry(HERD + "/" + Samples.DIGEST, "orders");
    }

    @Test
    void anUploadedTaskMayDiscardItsResultButNotWaitForAFileOutsideItsHerd() {
        Node task =
                new Node.Source(
                        "task",
                        TaskNode.WAIT,
                        "Order",
                        true,
                        new TreeMap<>(
                                Map.of(
                                        TaskNode.NAME,
                                        List.of("wait"),
                                        TaskNode.FILE,
                                        List.of("csv://herds/other/a.csv"))));
        Node result = new Node.Sink("result", "json:///dev/null", "Order");
        bench.compiler.opened = it -> it.with(it.labels(), List.of(task, result), it.authorities());

        assertThatThrownBy(() ->
                        bench.dags.upload(
                                bench.user("bob"), new DagRegistry.DagUpload(Samples.DIGEST, jar)))
                .hasMessageContaining("a dataset of 'task'")
                .hasMessageNotContaining("result");
    }

    @Test
    void aRemoteCallerCannotRedirectADatasetToAPath() {
        Caller remote = Caller.remote(Principal.user("bob"), bench.services.provider().kernel());
        DagRegistry.DatasetOverrides overrides =
                new DagRegistry.DatasetOverrides(
                        Samples.dag(HERD), List.of(), List.of("orders=json://other.json"));

        assertThatThrownBy(() -> bench.dags.datasets(remote, overrides))
                .hasMessageContaining("RNK-CLI-044");
    }

    @Test
    void onlyALocalCallerImportsNeighboringFiles() throws IOException {
        Path file = Files.writeString(root.resolve("a.json"), "b.json", StandardCharsets.UTF_16);
        Files.writeString(root.resolve("b.json"), "next door");
        ContractRegistry.ContractImport local =
                new ContractRegistry.ContractImport(
                        new InputFile("a", () -> file, true), "neighbor", null);
        ContractRegistry.ContractImport uploaded =
                new ContractRegistry.ContractImport(
                        new InputFile("a", () -> file), "neighbor", null);

        assertThat(bench.contracts.importFile(bench.caller(), local).text()).isEqualTo("next door");
        assertThatThrownBy(() -> bench.contracts.importFile(bench.user("bob"), uploaded))
                .hasMessageContaining("only one file was uploaded");
    }
}
