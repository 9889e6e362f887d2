package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the sandbox of real slices at isolation level full. */
final class IsolationIT {

    @TempDir Path temporary;

    private Path folder;

    @BeforeEach
    void makeFolder() throws IOException {
        assumeTrue(Runi.root(), "level full needs root");
        folder = Files.createDirectory(temporary.resolve("workspace"));
    }

    @Test
    void eachSliceHasSeccompNoPrivilegesNoCapabilitiesAndAUserOfItsOwn() throws Exception {
        Runi shared = Trade.workspace(SharedServer.in(folder));
        Trade.compile(shared).exits(0);
        Trade.synth(shared, "--rows", "100000").exits(0);
        Runi runi = InitializedHome.copyFor(new Runi(folder));
        Process command = runi.start("run", "--dag", Trade.DAG, "--json");
        Set<String> users = new HashSet<>();
        List<Long> slices = Slices.await(command, 3);
        for (long pid : slices) {
            Map<String, String> status = Slices.status(pid);
            assertThat(status)
                    .containsEntry("Seccomp", "2")
                    .containsEntry("NoNewPrivs", "1")
                    .containsEntry("CapEff", "0000000000000000")
                    .containsEntry("CapPrm", "0000000000000000");
            String user = status.getOrDefault("Uid", "").replaceAll("\\s.*", "");
            assertThat(user).isNotEqualTo("0");
            assertThat(users.add(user)).as("user %s serves one slice", user).isTrue();
            for (String namespace : List.of("user", "pid", "mnt", "net", "uts", "ipc")) {
                assertThat(Files.readSymbolicLink(Path.of("/proc/" + pid + "/ns/" + namespace)))
                        .as("%s namespace", namespace)
                        .isNotEqualTo(
                                Files.readSymbolicLink(Path.of("/proc/self/ns/" + namespace)));
            }
            assertThat(Files.readAllBytes(Path.of("/proc/" + pid + "/environ"))).isEmpty();
        }
        runi.result(command).exits(0);
    }

    @Test
    void userCodeSeesNothingOfTheHost() throws Exception {
        Path secret = Files.writeString(temporary.resolve("other-herd.txt"), "secret");
        Path open = Path.of("/etc/hostname");
        // Listens on all addresses: a slice must not reach it through any host interface.
        try (ServerSocket listener = new ServerSocket(0, 1)) {
            Map<String, String> results =
                    escape(
                            List.of(
                                    "read:" + secret,
                                    "read:" + folder.resolve(".runink"),
                                    "list:" + folder.resolve(".runink"),
                                    "list:" + temporary,
                                    "list:/root",
                                    "read:/etc/shadow",
                                    "read:" + open,
                                    "write:/usr/x",
                                    "write:/x",
                                    "connect:127.0.0.1:" + listener.getLocalPort(),
                                    "connect:" + address() + ":" + listener.getLocalPort(),
                                    "environment:",
                                    "processes:"));
            assertThat(results.remove("environment:")).isEqualTo("variables []");
            assertThat(results.remove("processes:")).isEqualTo("processes 1");
            results.forEach(
                    (what, result) -> assertThat(result).as("%s", what).isEqualTo("refused"));
        }
    }

    @Test
    void aStepThatTakesTooMuchMemoryDiesAloneAndTheRunSaysSo() throws Exception {
        compileEscape(List.of("hog:"));
        Runi runi = SharedServer.in(folder);
        Runi.Result result =
                runi.run("run", "--dag", "escape.jar", "--isolation", "full", "--json").exits(5);
        assertThat(result.json().path("problems").toString())
                .contains("RNK-AGENT-004")
                .contains("TryIt");
        assertThat(folder.resolve("out.json")).doesNotExist();
    }

    /** Returns a non-loopback address of this machine, if any. */
    private static String address() throws IOException {
        return NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .filter(it -> it instanceof Inet4Address && !it.isLoopbackAddress())
                .map(InetAddress::getHostAddress)
                .findFirst()
                .orElse("127.0.0.2");
    }

    private Map<String, String> escape(List<String> attempts) throws IOException {
        compileEscape(attempts);
        Runi runi = new Runi(folder);
        runi.run("run", "--dag", "escape.jar", "--isolation", "full").exits(0);
        Map<String, String> results = new TreeMap<>();
        ObjectMapper mapper = new ObjectMapper();
        for (String line : Files.readAllLines(folder.resolve("out.json"))) {
            JsonNode outcome = mapper.readTree(line);
            results.put(outcome.path("what").asText(), outcome.path("result").asText());
        }
        assertThat(results).hasSameSizeAs(attempts);
        return results;
    }

    private void compileEscape(List<String> attempts) throws IOException {
        try (InputStream source = IsolationIT.class.getResourceAsStream("/escape/Escape.java")) {
            Files.write(
                    folder.resolve("Escape.java"),
                    java.util.Objects.requireNonNull(source).readAllBytes());
        }
        Files.writeString(
                folder.resolve("escape.dsl"),
                """
                Scenario: Try to leave
                  @source("json://in.json", contract="Attempt")
                  @step("TryIt")
                  @sink("json://out.json", contract="Outcome")
                  Given somebody who wants out
                """);
        ObjectMapper mapper = new ObjectMapper();
        StringBuilder lines = new StringBuilder();
        for (String attempt : attempts) {
            lines.append(mapper.createObjectNode().put("what", attempt)).append('\n');
        }
        Files.writeString(folder.resolve("in.json"), lines);
        SharedServer.in(folder)
                .run(
                        "compile",
                        "--scenario",
                        "escape.dsl",
                        "--contract",
                        "Escape.java",
                        "--out",
                        "escape.jar")
                .exits(0);
    }
}
