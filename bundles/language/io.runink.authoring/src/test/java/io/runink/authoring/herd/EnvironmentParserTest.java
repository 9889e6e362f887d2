package io.runink.authoring.herd;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.error.Outcome;
import io.runink.api.error.Problem;
import io.runink.api.herd.Connection;
import io.runink.api.herd.EnvironmentFile;
import io.runink.api.plugin.ConnectorDescriptor;
import io.runink.api.plugin.FormatOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class EnvironmentParserTest {

    private static final List<ConnectorDescriptor> CONNECTORS =
            List.of(
                    connector(
                            "postgres",
                            5432,
                            "user=text::user",
                            "tls=choice:verify|off:TLS",
                            "ca=file::certificates",
                            "since=text::cursor"),
                    connector("s3", 443, "endpoint=text::host", "assume-role=text::role"));

    private static ConnectorDescriptor connector(String scheme, int port, String... options) {
        return new ConnectorDescriptor(
                scheme,
                List.of("source"),
                scheme,
                List.of(),
                Stream.of(options).map(FormatOption::parse).toList(),
                List.of(),
                ConnectorDescriptor.HOST,
                port,
                new ConnectorDescriptor.Description(
                        "",
                        scheme.equals("s3") ? "BUCKET/KEY" : "HOST[:PORT]/DATABASE/[SCHEMA.]TABLE",
                        ""));
    }

    private static Outcome<EnvironmentFile> parse(String text) {
        return EnvironmentParser.parse("prod", text, CONNECTORS, file -> "content of " + file);
    }

    private static List<String> problems(String text) {
        return parse(text) instanceof Outcome.Refused<EnvironmentFile> refused
                ? refused.problems().stream().map(Problem::text).toList()
                : List.of();
    }

    @Test
    void addressesAreNormalizedAndFilesAreEmbedded() {
        EnvironmentFile file =
                parse(
                                """
                                server = "https://runink.example.org"
                                [connections.shop]
                                address = "postgres://DB.example.org/shop/"
                                secrets = ["shop-db"]
                                ca = "ca.pem"
                                [connections.lake]
                                address = "s3://bucket/raw"
                                endpoint = "s3.example.org"
                                [connections.inbox]
                                address = "data/inbox/"
                                [parameters]
                                limit = 100.0
                                since = 2026-01-31
                                """)
                        .orThrow();
        Map<String, Connection> connections = file.environment().connections();

        assertThat(List.of(file.herd(), file.project())).containsOnly("prod");
        assertThat(connections.values())
                .extracting(Connection::address)
                .containsExactly(
                        "data/inbox",
                        "s3://s3.example.org:443/bucket/raw",
                        "postgres://db.example.org:5432/shop");
        assertThat(connections)
                .hasEntrySatisfying(
                        "shop",
                        it -> {
                            assertThat(it.options())
                                    .containsEntry("ca", List.of("content of ca.pem"));
                            assertThat(it.shown())
                                    .isEqualTo(Map.of("ca", "(file)", "secrets", "shop-db"));
                        });
        assertThat(file.environment().parameters())
                .isEqualTo(Map.of("limit", "100", "since", "2026-01-31"));
    }

    @Test
    void anAddressCannotContainASchema() {
        assertThat(problems("[connections.dwh]\naddress = \"postgres://db/dwh/dev\""))
                .singleElement()
                .asString()
                .contains("RNK-HERD-005", "expected postgres://HOST[:PORT]/DATABASE;");
    }

    @Test
    void allProblemsAreReportedAtTheirKeysWithoutPasswords() {
        List<String> problems =
                problems(
                        """
                        herd = "Shop"
                        [connections.shop]
                        address = "postgres://me:hunter2@db/shop"
                        password = "hunter2"
                        secrets = ["Hunter2!"]
                        tls = "maybe"
                        since = "id"
                        [connections.day]
                        address = "in/*"
                        [connections.other]
                        address = "postgress://db/shop"
                        [connections.empty]
                        """);

        assertThat(problems)
                .map(it -> it.replaceFirst(" environments/prod.toml:(\\d+):.*", " $1"))
                .containsExactlyInAnyOrder(
                        "RNK-HERD-003 1",
                        "RNK-HERD-005 3",
                        "RNK-HERD-004 4",
                        "RNK-HERD-005 5",
                        "RNK-HERD-005 6",
                        "RNK-HERD-004 7",
                        "RNK-HERD-005 8",
                        "RNK-HERD-005 9",
                        "RNK-HERD-005 11",
                        "RNK-HERD-005 12");
        assertThat(String.join("\n", problems)).doesNotContainIgnoringCase("hunter2");
    }
}
