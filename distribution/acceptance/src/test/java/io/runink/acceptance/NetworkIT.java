package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests declared and granted hosts, from a third-party connector and from a program. */
final class NetworkIT {

    /** A third-party connector whose input lines each name a host to greet. */
    private static final String CONNECTOR =
            """
            package com.example.ask;

            import io.runink.spi.connector.*;
            import java.io.IOException;
            import java.nio.charset.StandardCharsets;

            public final class Ask implements Connector {
                @Override public String scheme() { return "ask"; }

                @Override public SinkWriter sink(SinkContext context) {
                    throw new UnsupportedOperationException();
                }

                @Override public SourceReader source(SourceContext context) {
                    return new SourceReader() {
                        @Override public int batchRows() { return 16; }

                        @Override public boolean read(RowBatch batch) throws IOException {
                            byte[] hosts = context.input().readAllBytes();
                            long line = 0;
                            for (String host : new String(hosts, StandardCharsets.UTF_8).split("\\n")) {
                                batch.begin(++line);
                                set(batch, 0, host);
                                set(batch, 1, greet(host));
                                batch.end();
                            }
                            return false;
                        }

                        private void set(RowBatch batch, int column, String text) {
                            byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
                            batch.set(column, utf8, 0, utf8.length);
                        }

                        private String greet(String host) {
                            try (Network.Connection to = context.network().connect(host)) {
                                to.output().write("hello\\n".getBytes(StandardCharsets.UTF_8));
                                return new String(to.input().readAllBytes(), StandardCharsets.UTF_8);
                            } catch (IOException e) {
                                return "refused";
                            }
                        }

                        @Override public long bytesRead() { return 0; }

                        @Override public void close() {}
                    };
                }
            }
            """;

    private static final String MODULE =
            """
            module com.example.ask {
                requires io.runink.spi;
                provides io.runink.spi.connector.Connector with com.example.ask.Ask;
            }
            """;

    /** A program that greets every host again through descriptor 3. */
    private static final String PROGRAM =
            """
            import json, socket, sys
            hosts = socket.socket(fileno=3)

            def greet(host):
                hosts.send(host.encode())
                answer, descriptors, _, _ = socket.recv_fds(hosts, 4096, 1)
                if not descriptors:
                    return "refused"
                with socket.socket(fileno=descriptors[0]) as to:
                    to.sendall(b"program\\n")
                    return to.makefile().read()

            for line in sys.stdin:
                row = json.loads(line)
                row["said"] += " " + greet(row["host"])
                print(json.dumps(row))
            """;

    private static final String CONTRACTS =
            """
            import io.runink.api.*;

            class Hosts {
                @Contract(id = "greeting", version = "1.0.0", owner = "me")
                record Greeting(@Required String host, String said) {}
            }
            """;

    @TempDir Path temporary;

    private static LeasedServer node;

    private Runi runi;
    private ServerSocket server;
    private String declared;

    @BeforeAll
    static void start(@TempDir Path root) throws IOException {
        node = LeasedServer.acquire();
        Runi runi = node.in(Files.createDirectory(root.resolve("installer")));
        runi.run("plugin", "install", connector(root).toString()).exits(0);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @BeforeEach
    void prepare() throws IOException {
        runi = node.in(Files.createDirectory(temporary.resolve("workspace")));
        server = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
        declared = "127.0.0.1:" + server.getLocalPort();
        Thread.ofPlatform().daemon().name("shouting").start(this::shout);
        runi.write("contracts/Hosts.java", CONTRACTS);
        runi.write("scripts/greet.py", PROGRAM);
        // The second is the same host under an undeclared name.
        runi.write("hosts.txt", declared + "\nlocalhost:" + server.getLocalPort());
        runi.write(
                "features/hosts.dsl",
                """
                Feature: Hosts
                @contract("contracts/Hosts.java")
                @herd("outgoing")
                Scenario: Greet hosts
                  @source("ask://hosts.txt", contract="Greeting", name="hosts", hosts=["HOST"])
                  @step("command", run=["python3", "scripts/greet.py"], wire="jsonl", hosts=["HOST"], name="again", contract="Greeting")
                  @sink("json://out/greetings.json")
                """
                        .replace("HOST", declared));
    }

    @AfterEach
    void close() throws IOException {
        server.close();
    }

    /** Echoes one line per connection in uppercase. */
    private void shout() {
        try {
            while (true) {
                try (Socket client = server.accept()) {
                    String line =
                            new BufferedReader(
                                            new InputStreamReader(
                                                    client.getInputStream(),
                                                    StandardCharsets.UTF_8))
                                    .readLine();
                    client.getOutputStream()
                            .write(line.toUpperCase(Locale.ROOT).getBytes(StandardCharsets.UTF_8));
                }
            }
        } catch (IOException e) {
            // The test closed it.
        }
    }

    private void grant(String host) throws IOException {
        TestHerd.named("outgoing", runi).grant("commands", "python3").grant("hosts", host).apply();
    }

    private static Path connector(Path temporary) throws IOException {
        Path sources = Files.createDirectories(temporary.resolve("ask/com/example/ask"));
        Path module = Files.writeString(temporary.resolve("ask/module-info.java"), MODULE);
        Path source = Files.writeString(sources.resolve("Ask.java"), CONNECTOR);
        Path classes = temporary.resolve("classes");
        int failed =
                ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-d",
                                classes.toString(),
                                "-proc:none",
                                "--module-path",
                                TestPluginCompiler.modules(temporary),
                                module.toString(),
                                source.toString());
        assertThat(failed).isZero();
        Manifest manifest = new Manifest();
        Attributes headers = manifest.getMainAttributes();
        headers.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        headers.putValue("Bundle-ManifestVersion", "2");
        headers.putValue("Bundle-SymbolicName", "com.example.ask");
        headers.putValue("Bundle-Version", "1.0.0");
        headers.putValue(
                "Provide-Capability", "runink.connector;scheme=ask;directions:List<String>=source");
        Path jar = temporary.resolve("ask.jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest);
                Stream<Path> files = Files.walk(classes)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                out.putNextEntry(new JarEntry(classes.relativize(file).toString()));
                Files.copy(file, out);
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        return jar;
    }

    private Runi.Result run() {
        runi.run("compile", "--scenario", "features/hosts.dsl", "--out", "hosts.jar").exits(0);
        return runi.run(
                "run", "--dag", "hosts.jar", "--isolation", FiveCommandsTest.level(), "--json");
    }

    @Test
    void whatIsGrantedPassesAndTheRestIsRefusedAndTold() throws IOException {
        grant(declared);

        JsonNode report = run().exits(0).json();

        assertThat(Files.readAllLines(runi.folder().resolve("out/greetings.json")))
                .hasSize(2)
                .satisfiesExactly(
                        it -> assertThat(it).contains(declared, "\"HELLO PROGRAM\""),
                        it -> assertThat(it).contains("localhost", "\"refused refused\""));
        assertThat(report.path("warnings").findValuesAsText("code"))
                .isEqualTo(List.of("RNK-AGENT-018", "RNK-AGENT-018"));
        assertThat(report.path("warnings").findValuesAsText("message"))
                .allMatch(it -> it.contains("connect to 'localhost:" + server.getLocalPort()));
    }

    @Test
    void aHostThatTheHerdDoesNotGrantRefusesTheRun() throws IOException {
        grant("db.example.org:5432");
        Runi.Result result = run().exits(4);
        assertThat(result.codes()).containsExactly("RNK-PLAN-008", "RNK-PLAN-008");
        assertThat(runi.folder().resolve("out")).doesNotExist();
    }
}
