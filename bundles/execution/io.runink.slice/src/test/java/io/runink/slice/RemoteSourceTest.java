package io.runink.slice;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.contract.Contract;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.spi.connector.Catalogue;
import io.runink.spi.connector.Connector;
import io.runink.spi.connector.RowBatch;
import io.runink.spi.connector.SourceContext;
import io.runink.spi.connector.SourceReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests an unsplit source in an external system, and the context that its connector receives. */
final class RemoteSourceTest {

    private static final String URI = "queue://mq.example.org:5672/orders";

    @TempDir Path folder;

    /** The read action of a connector, which returns the bookmark. */
    private interface Reading {
        String read(SourceContext context, RowBatch batch) throws IOException;
    }

    /** Yields the test's rows in a second batch, when state of the first batch is gone. */
    private record Queue(Reading reading) implements Connector {

        @Override
        public String scheme() {
            return "queue";
        }

        @Override
        public SourceReader source(SourceContext context) {
            return new SourceReader() {
                private boolean begun;
                private String bookmark = "";

                @Override
                public int batchRows() {
                    return 1;
                }

                @Override
                public boolean read(RowBatch batch) throws IOException {
                    if (!begun) {
                        begun = true;
                        add(batch, 1, context, "text", "first");
                        return true;
                    }
                    bookmark = reading.read(context, batch);
                    return false;
                }

                @Override
                public String bookmark() {
                    return bookmark;
                }

                @Override
                public long bytesRead() {
                    return 0;
                }

                @Override
                public void close() {}
            };
        }
    }

    private static void add(
            RowBatch batch, long position, SourceContext context, String column, String value) {
        byte[] text = value.getBytes(UTF_8);
        batch.begin(position);
        batch.set(context.columns().find(column), text, 0, text.length);
        batch.end();
    }

    private static Contract line() {
        return Fixture.contract(
                "Line", List.of(Fixture.field("text", "string", false, null, null)), List.of());
    }

    private TestPipeline pipeline(Connector connector, Map<String, String> options) {
        return new TestPipeline(folder)
                .contract(line())
                .remote("orders", URI, "Line", options)
                .secrets("orders", "password")
                .sink("out", "Line")
                .edge("orders", "out", "Line")
                .with(agent ->
                        agent.withConnector(connector)
                                .withSecrets(Map.of("password", "open sesame", "other", "x"))
                                .withBookmarks(Map.of("orders", "41")));
    }

    private Problem failure(Reading reading) throws Exception {
        return pipeline(new Queue(reading), Map.of()).failure("orders");
    }

    @Test
    void itReadsOnWithItsSecretsWhereItWas() throws Exception {
        Reading reading =
                (context, batch) -> {
                    assertThat(context.uri()).isEqualTo(URI);
                    assertThat(context.input().read()).isEqualTo(-1);
                    assertThat(context.bookmark()).isEqualTo("41");
                    assertThat(context.secrets().names()).containsExactly("password");
                    assertThat(context.secrets().open("password"))
                            .asString()
                            .isEqualTo("open sesame");
                    assertThatThrownBy(() -> context.secrets().open("other"))
                            .as("that of another node")
                            .isInstanceOf(IllegalArgumentException.class);
                    add(batch, 2, context, "text", "second");
                    return "42";
                };
        TestPipeline run = pipeline(new Queue(reading), Map.of()).run();
        assertThat(run.lines("out"))
                .containsExactly("{\"text\":\"first\"}", "{\"text\":\"second\"}");
        assertThat(run.prepared("orders").bookmarks()).containsExactly(Map.entry("orders", "42"));
    }

    @Test
    void theSecretsOfAFileAreWipedBeforeItsFirstRow() throws Exception {
        Files.writeString(folder.resolve("orders.in"), "");
        Reading reading =
                (context, batch) -> {
                    assertThat(context.secrets().names()).isEmpty();
                    assertThatThrownBy(() -> context.secrets().open("password"))
                            .isInstanceOf(IllegalArgumentException.class);
                    return "42";
                };
        TestPipeline run =
                new TestPipeline(folder)
                        .contract(line())
                        .file("orders", "queue://orders.in", "Line")
                        .secrets("orders", "password")
                        .sink("out", "Line")
                        .edge("orders", "out", "Line")
                        .with(agent ->
                                agent.withConnector(new Queue(reading))
                                        .withSecrets(Map.of("password", "open sesame")))
                        .run();
        assertThat(run.lines("out")).hasSize(1);
        assertThat(run.prepared("orders").bookmarks()).containsExactly(Map.entry("orders", "42"));
    }

    @Test
    void whatIsAtAnAddressComesAsRows() throws Exception {
        Connector described =
                new Connector() {
                    @Override
                    public String scheme() {
                        return "queue";
                    }

                    @Override
                    public SourceReader catalogue(SourceContext context) {
                        Reading columns =
                                (it, batch) -> {
                                    add(batch, 2, it, Catalogue.NAME, "id");
                                    return "";
                                };
                        return new Queue(columns).source(context);
                    }
                };
        TestPipeline run = pipeline(described, Map.of("look", "catalogue")).run();
        assertThat(run.lines("out"))
                .containsExactly(
                        "{\"text\":\"{\\\"text\\\":\\\"first\\\"}\"}",
                        "{\"text\":\"{\\\"text\\\":null,\\\"name\\\":\\\"id\\\"}\"}");
    }

    @Test
    void aConnectorWithoutACatalogueSaysSo() throws Exception {
        Queue queue = new Queue((context, batch) -> "");
        assertThat(pipeline(queue, Map.of("look", "catalogue")).failure("orders").text())
                .startsWith("RNK-SLICE-031")
                .contains(URI);
    }

    @Test
    void aSystemThatDoesNotAnswerIsNamed() throws Exception {
        assertThat(
                        failure(
                                        (context, batch) -> {
                                            throw new IOException("Connection refused");
                                        })
                                .text())
                .startsWith("RNK-SLICE-028")
                .contains(URI, "Connection refused")
                .doesNotContain("file");
    }

    @Test
    void whatAConnectorSaysStaysAsItIs() throws Exception {
        Problem refused =
                new Problem(
                        "RNK-QUEUE-001",
                        ErrorType.EXTERNAL,
                        ExitStatus.REFUSED,
                        null,
                        "the password was refused, expected another",
                        "correct it");
        assertThat(
                        failure((context, batch) -> {
                            throw new RuninkException(refused);
                        }))
                .isEqualTo(refused);
    }

    @Test
    void aBookmarkThatIsTooLongIsRefused() throws Exception {
        String tooLong = "é".repeat(SourceReader.BOOKMARK_BYTES_MAX / 2) + "x";
        assertThat(failure((context, batch) -> tooLong).text())
                .startsWith("RNK-SLICE-029")
                .contains("65537", "65536");
    }
}
