package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/**
 * A fake engine with scripted failures, installed in a directory like a real one. It executes each
 * part twice and reports one attempt at random, as if the other were lost after writing its files.
 * {@code made:7/0} does so with seed 7; {@code made:7/2} fails its second request after doing the
 * work; {@code made:still} accepts no connections; {@code made:7/0/plain} has no encryption.
 */
final class FakeEngine {

    private static final String SOURCE =
            """
            package made;

            import io.runink.spi.engine.LocalRunner;
            import io.runink.spi.engine.Runner;
            import io.runink.spi.engine.RunnerFactory;
            import java.io.IOException;
            import java.util.ArrayList;
            import java.util.List;
            import java.util.Random;

            public final class MadeFactory implements RunnerFactory {

                public String scheme() {
                    return "made";
                }

                public Runner open(String uri, String home, String name) throws IOException {
                    String[] asked = uri.substring("made:".length()).split("/");
                    if (asked[0].equals("still")) {
                        try {
                            Thread.sleep(600_000);
                        } catch (InterruptedException e) {
                            throw new IOException(e);
                        }
                    }
                    Random random = new Random(Long.parseLong(asked[0]));
                    int last = Integer.parseInt(asked[1]);
                    LocalRunner local = new LocalRunner(2);
                    return new Runner() {
                        private int questions;

                        public String name() {
                            return "an engine that loses answers";
                        }

                        public boolean confidential() {
                            return asked.length == 2;
                        }

                        public int slots() {
                            return 2;
                        }

                        public List<byte[]> each(byte[] task, int parts) throws IOException {
                            return one(local.each(task, parts), local.each(task, parts));
                        }

                        public List<byte[]> route(List<String> files, byte[] task, int parts)
                                throws IOException {
                            return one(
                                    local.route(files, task, parts),
                                    local.route(files, task, parts));
                        }

                        private List<byte[]> one(List<byte[]> some, List<byte[]> others)
                                throws IOException {
                            if (++questions == last) {
                                throw new IOException("all machines are gone");
                            }
                            List<byte[]> heard = new ArrayList<>();
                            for (int i = 0; i < some.size(); i++) {
                                heard.add((random.nextBoolean() ? some : others).get(i));
                            }
                            return heard;
                        }

                        public void close() {
                            local.close();
                        }
                    };
                }
            }
            """;

    private FakeEngine() {}

    /** Installs the engine under a directory and returns the value for {@code --spark-home}. */
    static Path in(Path folder) throws IOException {
        Path source = Files.createDirectories(folder.resolve("made")).resolve("MadeFactory.java");
        Files.writeString(source, SOURCE);
        Path spi = Runi.distribution().resolve("lib/slice/io.runink.spi.jar");
        int status =
                ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-cp", "" + spi, "" + source);
        assertThat(status).isZero();
        Path jar = Files.createDirectories(folder.resolve("jars")).resolve("made.jar");
        try (OutputStream file = Files.newOutputStream(jar);
                JarOutputStream out = new JarOutputStream(file);
                Stream<Path> classes = Files.list(source.getParent())) {
            out.putNextEntry(new JarEntry("META-INF/services/io.runink.spi.engine.RunnerFactory"));
            out.write("made.MadeFactory\n".getBytes(java.nio.charset.StandardCharsets.US_ASCII));
            for (Path one : classes.filter(it -> it.toString().endsWith(".class")).toList()) {
                out.putNextEntry(new JarEntry("made/" + one.getFileName()));
                Files.copy(one, out);
            }
        }
        EnginePipelines.clientOptions(
                folder,
                Runi.JAVA_OPTIONS
                        + " -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote");
        return folder;
    }
}
