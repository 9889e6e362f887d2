package io.runink.slice;

import io.runink.api.contract.Contract;
import io.runink.api.contract.ContractFile;
import io.runink.api.contract.RuleClass;
import io.runink.api.discover.ColumnProfile;
import io.runink.api.discover.Discovery;
import io.runink.api.discover.Findings;
import io.runink.api.error.Problem;
import io.runink.api.plugin.CheckDescriptor;
import io.runink.api.plugin.Plugin;
import io.runink.api.plugin.Plugins;
import io.runink.authoring.contract.ContractFileReader;
import io.runink.discover.DiscoveryComponent;
import io.runink.json.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Previews a file in a slice, proposes and compiles its contract, and runs that on the file. */
final class GeneratedPipeline {

    private final Path folder;
    private final String format;
    private final byte[] content;

    /**
     * The outcome of one pipeline.
     *
     * @param rows the lines of its JSON sink
     */
    record Run(List<String> rows, List<String> rejected, List<String> warnings) {}

    /** A proposal, with the warnings of the preview on which it is based. */
    record Proposed(Discovery.Proposal proposal, List<String> warnings) {}

    GeneratedPipeline(Path folder, String format, byte[] content) throws IOException {
        this.folder = Files.createTempDirectory(folder, "");
        this.format = format;
        this.content = content;
    }

    /** Returns the preview's rows or column profiles, followed by its findings, as JSON. */
    Run preview(String look, Map<String, List<String>> given) throws Exception {
        Map<String, List<String>> options = new HashMap<>(given);
        options.put("look", List.of(look));
        options.put("detect", List.of("options"));
        Run run =
                run(
                        Fixture.contract(
                                "Looked",
                                List.of(Fixture.field("row", "string", false, null, null)),
                                List.of()),
                        options);
        List<String> rows = new ArrayList<>();
        for (String line : run.rows()) {
            rows.add(String.valueOf(read(line, LinkedHashMap.class).values().iterator().next()));
        }
        return new Run(rows, run.rejected(), run.warnings());
    }

    static <T> T read(String json, Class<T> type) {
        return Json.read(json.getBytes(StandardCharsets.UTF_8), type);
    }

    Proposed propose(Map<String, List<String>> given) throws Exception {
        Run run = preview("profile", given);
        Findings findings = read(run.rows().getLast(), Findings.class);
        if (!findings.retry().isEmpty()) {
            return propose(new Findings(List.of(), findings.retry(), List.of()).options(given));
        }
        List<ColumnProfile> columns =
                run.rows().subList(0, run.rows().size() - 1).stream()
                        .map(it -> read(it, ColumnProfile.class))
                        .toList();
        long rows = columns.isEmpty() ? 0 : columns.getFirst().rows();
        Discovery.Dataset dataset =
                new Discovery.Dataset("*", given, rows, true, columns, findings, List.of());
        return new Proposed(new DiscoveryComponent().propose(dataset), run.warnings());
    }

    Contract compile(Discovery.Proposal proposal) throws Exception {
        return compile("Data.java", proposal.java()).contracts().getFirst();
    }

    ContractFile compile(String name, String text) throws Exception {
        Files.writeString(folder.resolve(name), text);
        Path api =
                Path.of(Contract.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        return new ContractFileReader(() -> List.of(api), new Checks())
                .read(List.of(name), folder)
                .orThrow();
    }

    Run run(Discovery.Proposal proposal) throws Exception {
        return run(compile(proposal), proposal.options());
    }

    Run run(Contract contract, Map<String, List<String>> options) throws Exception {
        Path own = Files.createTempDirectory(folder, "");
        Files.write(own.resolve("in.in"), content);
        TestPipeline pipeline =
                new TestPipeline(own)
                        .contract(contract)
                        .file("in", format + "://in", contract.name(), options)
                        .sink("out", contract.name())
                        .edge("in", "out", contract.name())
                        .run();
        return new Run(
                pipeline.lines("out"),
                pipeline.lines("dlq"),
                pipeline.prepared("in").warnings().stream().map(Problem::text).toList());
    }

    /** The checks that a proposed contract uses. */
    static final class Checks implements Plugins {

        @Override
        public List<Plugin> installed() {
            List<CheckDescriptor> checks =
                    List.of(
                            check("type", RuleClass.RECORD),
                            check("required", RuleClass.RECORD, "io.runink.api.Required"),
                            typed("enum", "OneOf", "string", "int8", "int16", "int32", "int64"),
                            typed("length", "Length", "string"),
                            check(
                                    "unique",
                                    RuleClass.KEYED_SET,
                                    "io.runink.api.Unique",
                                    "io.runink.api.PrimaryKey"));
            return List.of(
                    new Plugin("checks", "0.1.0", "00", Path.of("a.jar"), List.of(), checks));
        }

        private static CheckDescriptor typed(String kind, String annotation, String... types) {
            List<String> annotations = List.of("io.runink.api." + annotation);
            return new CheckDescriptor(
                    kind, RuleClass.RECORD, annotations, List.of(types), "checks");
        }

        private static CheckDescriptor check(String kind, RuleClass type, String... annotations) {
            return new CheckDescriptor(kind, type, List.of(annotations), List.of(), "checks");
        }

        @Override
        public List<Plugin> catalogue() {
            return installed();
        }

        @Override
        public Plugin install(String nameOrFile) {
            throw new UnsupportedOperationException(nameOrFile);
        }

        @Override
        public Plugin remove(String name) {
            throw new UnsupportedOperationException(name);
        }

        @Override
        public Map<String, String> configuration(String plugin) {
            return Map.of();
        }

        @Override
        public void configure(String plugin, String key, String value) {
            throw new UnsupportedOperationException(plugin);
        }
    }
}
