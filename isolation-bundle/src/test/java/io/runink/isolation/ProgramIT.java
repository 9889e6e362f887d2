package io.runink.isolation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.herd.IsolationLevel;
import io.runink.api.plan.Resources;
import io.runink.isolation.sandbox.SandboxCommand;
import io.runink.isolation.sandbox.Tools;
import io.runink.posix.OpenMode;
import io.runink.posix.Posix;
import io.runink.posix.Received;
import io.runink.posix.StreamSockets;
import io.runink.spi.isolation.LaunchSpec;
import io.runink.spi.isolation.SliceProcess;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the hosts, secrets and directories of ordinary programs, and the limits of each. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class ProgramIT {

    private static TestSlices slices = new TestSlices(Path.of("unset"));

    @TempDir private Path folder;
    private final List<LaunchSpec.Bind> binds = new ArrayList<>();
    private final List<LaunchSpec.Copy> files = new ArrayList<>();

    @BeforeAll
    static void open(@TempDir Path logs) {
        slices.close();
        slices = new TestSlices(logs);
    }

    @AfterAll
    static void close() {
        slices.close();
    }

    /** Runs a script, and returns its output and errors. */
    private String python(IsolationLevel level, LaunchSpec.Setup setup, String script)
            throws Exception {
        slices.need(level);
        Path output = folder.resolve("output");
        int input = Posix.open(Path.of("/dev/null"), OpenMode.READ);
        int written = Posix.open(output, OpenMode.APPEND);
        int[] proxy = Posix.datagramPair();
        Thread.ofPlatform().daemon().start(() -> serve(proxy[0]));
        binds.add(new LaunchSpec.Bind(Files.createDirectory(folder.resolve("h")), "/home/u", true));
        LaunchSpec plain = slices.spec(level, binds, List.of("/usr/bin/python3", "-c", script));
        LaunchSpec.Foreign program =
                new LaunchSpec.Foreign(
                        input,
                        written,
                        written,
                        folder,
                        files,
                        setup.hosts().isEmpty() ? null : proxy[1],
                        Map.of("HOME", "/home/u", "TMPDIR", LaunchSpec.SCRATCH),
                        setup);
        LaunchSpec spec =
                new LaunchSpec(
                        plain.name(),
                        level,
                        Resources.STANDARD,
                        binds,
                        plain.command(),
                        plain.log(),
                        program,
                        Files.createDirectory(folder.resolve("s")));
        try (SliceProcess process = slices.launcher().launch(spec)) {
            process.exit().get(60, TimeUnit.SECONDS);
            return Files.readString(output);
        } finally {
            List.of(input, written, proxy[1]).forEach(Posix::close);
            files.forEach(it -> Posix.close(it.descriptor()));
        }
    }

    /** Simulates the agent: each listener responds to one connection with its host's name. */
    private static void serve(int socket) {
        for (Optional<Received> asked = Posix.receive(socket, 300);
                asked.isPresent();
                asked = Posix.receive(socket, 300)) {
            Received listener = asked.get();
            Thread.ofPlatform().daemon().start(() -> answer(listener));
            Posix.send(socket, "listening".getBytes(UTF_8), List.of(), 5_000);
        }
        Posix.close(socket);
    }

    private static void answer(Received listener) {
        int accepted = StreamSockets.accept(listener.descriptors().getFirst()).orElseThrow();
        try (FileOutputStream out = new FileOutputStream(Posix.adopt(accepted))) {
            out.write(listener.message());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            Posix.close(listener.descriptors().getFirst());
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"FULL", "SANDBOX"})
    void itReachesItsDeclaredHostsAndNoUndeclaredLocalPort(IsolationLevel level) throws Exception {
        try (ServerSocket undeclared = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            List<String> hosts =
                    List.of("a.test:443", "B.test:443", "192.0.2.7:80", "localhost:22");
            String script =
                    """
                    import socket
                    for host in [('a.test', 443), ('b.test', 443), ('192.0.2.7', 80),
                            ('127.0.0.1', 22), ('localhost', PORT), ('127.0.0.1', PORT),
                            ('a.test', PORT), ('192.0.2.7', PORT), ('c.test', 443)]:
                        try:
                            print(socket.create_connection(host, 30).recv(99).decode())
                        except OSError as e:
                            print(type(e).__name__)
                    print(open('/proc/net/route').readlines()[1:])
                    """
                            .replace("PORT", "" + undeclared.getLocalPort());

            assertThat(python(level, new LaunchSpec.Setup(hosts, Map.of(), Map.of()), script))
                    .isEqualTo(
                            String.join("\n", hosts)
                                    + "\nConnectionRefusedError".repeat(4)
                                    + "\ngaierror\n[]\n");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"FULL", "SANDBOX", "PROCESS"})
    void aSecretVariableHasEveryByteAndIsInNoCommandLine(IsolationLevel level) throws Exception {
        byte[] value = new byte[256];
        for (int i = 0; i < value.length; i++) {
            value[i] = (byte) (i == 0 || i == 255 ? '\n' : i);
        }
        String script =
                """
                import os
                print(os.environb[b'TOKEN'].hex(), os.path.exists('/proc/self/fd/7'))
                """;
        LaunchSpec.Setup setup = new LaunchSpec.Setup(List.of(), Map.of(), Map.of("TOKEN", value));

        assertThat(python(level, setup, script))
                .isEqualTo(HexFormat.of().formatHex(value) + " False\n");

        LaunchSpec plain = slices.shell(level, "true");
        LaunchSpec spec =
                new LaunchSpec(
                        plain.name(),
                        level,
                        plain.resources(),
                        List.of(),
                        plain.command(),
                        plain.log(),
                        new LaunchSpec.Foreign(0, 1, 2, folder, List.of(), null, Map.of(), setup));
        SandboxCommand chain = new SandboxCommand(Tools.ofMachine(), 4096);
        assertThat(
                        List.of(
                                chain.plain(spec),
                                chain.asUser(spec, null),
                                chain.asRoot(spec, 9, null)))
                .asString()
                .doesNotContain("TOKEN", "ABCDEFG");
    }

    @ParameterizedTest
    @EnumSource(names = {"FULL", "SANDBOX"})
    void itHasAUserAHomeSharedMemoryAndPrivateSecrets(IsolationLevel level) throws Exception {
        Path runtime = Files.createDirectory(folder.resolve("runtime"));
        Files.setAttribute(runtime, "unix:mode", 040777);
        binds.add(new LaunchSpec.Bind(runtime, "/runtime"));
        Map<String, byte[]> secrets = Map.of("/run/secrets/key", "hush".getBytes(UTF_8));
        String script =
                """
                import getpass, grp, multiprocessing, os, pathlib, socket, tempfile
                print(getpass.getuser(), grp.getgrgid(os.getgid())[0], pathlib.Path.home())
                print(socket.gethostbyname(socket.gethostname()), os.listdir('/home'))
                with multiprocessing.Pool(2) as pool:
                    print(pool.map(abs, [-1, -2]))
                (pathlib.Path.home() / 'note').write_text('kept')
                with tempfile.TemporaryFile() as file:
                    print(file.write(bytes(20 << 20)) >> 20)
                key = pathlib.Path('/run/secrets/key')
                print(key.read_text(), oct(key.stat().st_mode), key.stat().st_uid == os.getuid())
                print([it.split()[2] for it in open('/proc/mounts') if ' /run/secrets ' in it][-1])
                for path in [key, '/run/secrets/new', '/etc/hosts', '/etc/passwd', '/home/new',
                        '/etc/ssl/certs/new', '/runtime/new', '/dev/new']:
                    try:
                        open(path, 'a')
                        print('writable', path)
                    except OSError:
                        pass
                print(len(open('/etc/passwd').readlines()), os.path.exists('/etc/ssl/private'))
                """;

        assertThat(python(level, new LaunchSpec.Setup(List.of(), secrets, Map.of()), script))
                .isEqualTo(
                        """
                        runi runi /home/u
                        127.0.0.1 ['u']
                        [1, 2]
                        20
                        hush 0o100400 True
                        tmpfs
                        1 False
                        """);
        assertThat(folder.resolve("h/note")).hasContent("kept");
    }

    @ParameterizedTest
    @EnumSource(names = {"FULL", "SANDBOX"})
    void itMayHaveAsManyFilesAsTheCompilerAllows(IsolationLevel level) throws Exception {
        slices.need(level);
        for (int i = 0; i < 2_500; i++) {
            int content = Posix.memfd("model", new byte[] {'x'});
            files.add(new LaunchSpec.Copy(content, "dbt/" + i % 400 + "/" + i + ".sql"));
        }
        String script =
                """
                import glob, os
                names = glob.glob('dbt/*/*.sql')
                print(sum(len(open(it).read()) for it in names), os.access(names[0], os.W_OK),
                    len(os.listdir('/proc/self/fd')))
                """;

        assertThat(python(level, LaunchSpec.Setup.NONE, script)).isEqualTo("2500 False 4\n");
    }
}
