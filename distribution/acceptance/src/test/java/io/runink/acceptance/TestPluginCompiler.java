package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;

/** Compiles custom test connectors that read lines as rows. */
@SuppressWarnings("InlineFormatString") // More readable inline.
final class TestPluginCompiler {

    private static final String MODULE =
            """
            module acme.%1$s {
                requires io.runink.spi;
                provides io.runink.spi.connector.Connector with acme.%1$s.Lines;
            }
            """;

    private static final String LINES =
            """
            package acme.%1$s;

            import io.runink.spi.connector.*;
            import java.io.*;
            import java.nio.charset.StandardCharsets;

            public final class Lines implements Connector {
                /** Bytes left off each line. */
                private static int cut;

                /** Where the next run reads on; reading ignores it. */
                private static String bookmark = "";

                static { if (System.nanoTime() != 0) { %2$s } }

                @Override public String scheme() { return "%1$s"; }

                @Override public SourceReader source(SourceContext context) {
                    var input = new BufferedReader(
                            new InputStreamReader(context.input(), StandardCharsets.UTF_8));
                    int more = Integer.parseInt(context.configuration().getOrDefault("cut", "0"));
                    int rows = Integer.parseInt(context.configuration().getOrDefault("batch", "1000"));
                    return new SourceReader() {
                        private long lines;

                        @Override public int batchRows() { return rows; }

                        @Override public long bytesRead() { return lines; }

                        @Override public String bookmark() { return bookmark; }

                        @Override public boolean read(RowBatch batch) throws IOException {
                            while (!batch.full()) {
                                String line = input.readLine();
                                if (line == null) { return false; }
                                byte[] text = line.getBytes(StandardCharsets.UTF_8);
                                batch.begin(++lines);
                                batch.set(0, text, 0, text.length - cut - more);
                                batch.end();
                            }
                            return true;
                        }

                        @Override public void close() {}
                    };
                }
            }
            """;

    private TestPluginCompiler() {}

    /**
     * Builds the plugin {@code acme.SCHEME}.
     *
     * @param initialiser statements to run at class load; {@code cut = 1;} changes the rows read
     */
    static Path connector(Path folder, String scheme, String version, String initialiser)
            throws IOException {
        return connector(
                folder,
                scheme,
                version,
                MODULE.formatted(scheme),
                LINES.formatted(scheme, initialiser));
    }

    /** Builds the plugin {@code acme.SCHEME} from a test-supplied class {@code Lines}. */
    static Path connector(
            Path folder, String scheme, String version, String moduleInfo, String connector)
            throws IOException {
        String capability =
                "runink.connector;scheme="
                        + scheme
                        + ";directions:List<String>=source"
                        + ";configuration:List<String>=\"cut=0:0:1:bytes to omit,batch=1000:1:1000:rows\"";
        return plugin(folder, scheme, version, moduleInfo, connector, capability);
    }

    /** Builds the plugin {@code acme.NAME} with any capability. */
    static Path plugin(
            Path folder,
            String name,
            String version,
            String moduleInfo,
            String code,
            String capability)
            throws IOException {
        Path work = Files.createTempDirectory(folder, name);
        Path source = Files.createDirectories(work.resolve("src/acme/" + name));
        Path module = Files.writeString(work.resolve("src/module-info.java"), moduleInfo);
        Path lines = Files.writeString(source.resolve("Lines.java"), code);
        Path classes = compile(work.resolve("classes"), modules(work), module, lines);
        return jar(work.resolve(name + "-" + version + ".jar"), name, version, classes, capability);
    }

    /**
     * Returns the module path of Runink's modules. An empty module, created in the directory,
     * replaces the annotations that they require but slices do not need.
     */
    static String modules(Path folder) throws IOException {
        Path stand = Files.createDirectory(folder.resolve("annotations"));
        Path module =
                Files.writeString(stand.resolve("module-info.java"), "module org.jspecify {}");
        return Runi.distribution().resolve("lib/slice")
                + File.pathSeparator
                + compile(stand.resolve("classes"), "", module);
    }

    private static Path compile(Path into, String modules, Path... sources) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        StringWriter said = new StringWriter();
        boolean compiled =
                compiler.getTask(
                                said,
                                null,
                                null,
                                List.of(
                                        "-d",
                                        Files.createDirectory(into).toString(),
                                        "--module-path",
                                        modules),
                                null,
                                compiler.getStandardFileManager(null, null, null)
                                        .getJavaFileObjects(sources))
                        .call();
        assertThat(compiled).as(said.toString()).isTrue();
        return into;
    }

    private static Path jar(Path file, String name, String version, Path classes, String capability)
            throws IOException {
        Manifest manifest = new Manifest();
        Attributes headers = manifest.getMainAttributes();
        headers.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        headers.putValue("Bundle-ManifestVersion", "2");
        headers.putValue("Bundle-SymbolicName", "acme." + name);
        headers.putValue("Bundle-Version", version);
        headers.putValue("Provide-Capability", capability);
        try (OutputStream out = Files.newOutputStream(file);
                JarOutputStream jar = new JarOutputStream(out, manifest);
                Stream<Path> all = Files.walk(classes)) {
            for (Path entry : all.filter(Files::isRegularFile).toList()) {
                jar.putNextEntry(new JarEntry(classes.relativize(entry).toString()));
                jar.write(Files.readAllBytes(entry));
            }
        }
        return file;
    }

    /** Copies a plugin with a different version. */
    static Path rebuilt(Path jar, Path into, String version) throws IOException {
        try (JarFile old = new JarFile(jar.toFile())) {
            Manifest manifest = old.getManifest();
            manifest.getMainAttributes().putValue("Bundle-Version", version);
            try (OutputStream out = Files.newOutputStream(into);
                    JarOutputStream made = new JarOutputStream(out, manifest)) {
                for (JarEntry entry : old.stream().toList()) {
                    if (!entry.getName().equals(JarFile.MANIFEST_NAME)) {
                        made.putNextEntry(new JarEntry(entry.getName()));
                        old.getInputStream(entry).transferTo(made);
                    }
                }
            }
        }
        return into;
    }

    /** A scenario that copies lines read with such a connector, one file after the other. */
    static void pipeline(Path folder, String scheme, String... inputs) throws IOException {
        String sources =
                Stream.of(inputs)
                        .map(it ->
                                "  @source(\"%s://%s\", contract=\"Line\")".formatted(scheme, it))
                        .collect(Collectors.joining("\n"));
        Files.writeString(
                folder.resolve("Lines.java"),
                """
                import io.runink.api.Contract;

                class Lines {
                    @Contract(id = "line", version = "1.0.0", owner = "me")
                    record Line(String text) {}
                }
                """);
        Files.writeString(
                folder.resolve(scheme + ".dsl"),
                """
                Feature: Lines
                @contract("Lines.java")
                @timeout(20s)
                Scenario: Copy lines
                %s
                  @sink("json://out/%s.json")

                  Given lines
                """
                        .formatted(sources, scheme));
    }
}
