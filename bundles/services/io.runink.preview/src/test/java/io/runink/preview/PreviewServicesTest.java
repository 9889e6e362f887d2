package io.runink.preview;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.access.Action;
import io.runink.api.access.Authorizer;
import io.runink.api.access.Principal;
import io.runink.api.access.Verdict;
import io.runink.api.error.ExitStatus;
import io.runink.api.run.RunRecord;
import io.runink.api.run.RunStatus;
import io.runink.json.Json;
import io.runink.service.Caller;
import io.runink.service.ServiceError;
import io.runink.service.preview.ArrivedData;
import io.runink.service.preview.DatasetLocation;
import io.runink.service.preview.DatasetPreview;
import io.runink.service.preview.DatasetRows;
import io.runink.service.preview.WrittenRows;
import io.runink.servicekit.file.TextFile;
import io.runink.servicekit.testing.Samples;
import io.runink.servicekit.testing.ServiceBench;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PreviewServicesTest {

    private static final String CERTIFICATE = "-----BEGIN CERTIFICATE-----\nAA==\n";

    @TempDir Path root;
    private ServiceBench bench;
    private Caller remote;

    /** The content of the file 'ca' in the workspace of each generated pipeline. */
    private final List<String> certificates = new ArrayList<>();

    @BeforeEach
    void start() throws IOException {
        bench = new ServiceBench(root);
        bench.store();
        remote = Caller.remote(Principal.OWNER, bench.services.provider().kernel());
    }

    /** Inspects a table up to the first run, and returns the certificate that was compiled in. */
    private String certificate(Caller caller, Map<String, List<String>> options) {
        bench.compiler.onCompile =
                it -> certificates.add(TextFile.read(it.workspace().resolve("ca"), "ca"));
        bench.runs.refusal = Samples.problem(ExitStatus.REFUSED);
        ArrivedData.Arrival arrival =
                new ArrivedData.Arrival(
                        "",
                        Samples.contract(),
                        "store://db/orders",
                        options,
                        Map.of("ca", List.of(CERTIFICATE)),
                        null,
                        List.of(),
                        false);
        assertThatThrownBy(() -> bench.services.need(ArrivedData.class).inspect(caller, arrival))
                .hasMessageContaining(
                        options.isEmpty() || caller.workspace().local()
                                ? "RNK-TEST-001"
                                : ServiceError.REMOTE_PATH.code());
        return String.join("", certificates);
    }

    @Test
    void aFileOptionFromADagIsContent() {
        assertThat(certificate(remote, Map.of())).isEqualTo(CERTIFICATE);
    }

    @Test
    void aFileOptionOfALocalCallerIsAFileName() throws IOException {
        Files.writeString(bench.directory.resolve("other.pem"), "other");

        assertThat(certificate(bench.caller(), Map.of("ca", List.of("other.pem"))))
                .isEqualTo("other");
    }

    @Test
    void aRemoteCallerCannotOverrideAFileOption() throws IOException {
        Files.writeString(bench.directory.resolve("other.pem"), "other");

        assertThat(certificate(remote, Map.of("ca", List.of("other.pem")))).isEmpty();
    }

    @Test
    void aRemoteCallerCannotPreviewFiles() {
        DatasetPreview.Sample file =
                new DatasetPreview.Sample(new DatasetLocation("", "a.csv", Map.of()), null);

        assertThatThrownBy(() -> bench.services.need(DatasetPreview.class).head(remote, file))
                .hasMessageContaining(ServiceError.REMOTE_PATH.code());
        assertThat(bench.runs.requests).isEmpty();
    }

    @Test
    void readingAnOutputRequiresPermissionToStartRuns() {
        Authorizer policies =
                (request, _) -> new Verdict(request.what() == Action.RUN_READ, "", "");
        bench.services.add(Authorizer.class, policies, () -> policies);
        RunRecord run =
                new RunRecord(
                        "r",
                        "demo",
                        "orders",
                        Samples.DIGEST,
                        List.of(),
                        Instant.EPOCH,
                        RunStatus.COMPLETED,
                        List.of(),
                        null);
        WrittenRows.OutputQuery query = new WrittenRows.OutputQuery(run, "", null, false);

        assertThatThrownBy(() ->
                        bench.services
                                .need(WrittenRows.class)
                                .read(remote.as(Principal.user("ada")), query))
                .hasMessageContaining(ServiceError.FORBIDDEN.code());
    }

    @Test
    void anOutputPreviewHasTheKeysOfItsRowsOnly() {
        DatasetRows rows = DatasetRows.of("a.csv", List.of(Map.of("id", "1")), 0);

        assertThat(Json.text(new WrittenRows.OutputPreview(rows, null)))
                .isEqualTo("{\"columns\":[\"id\"],\"rows\":[{\"id\":\"1\"}]}");
    }
}
