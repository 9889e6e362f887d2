package io.runink.authoring.contract;

import io.runink.api.contract.ContractFile;
import io.runink.api.contract.ContractReader;
import io.runink.api.error.Location;
import io.runink.api.error.Outcome;
import io.runink.api.error.Problem;
import io.runink.api.plugin.Plugin;
import io.runink.api.plugin.Plugins;
import io.runink.authoring.contract.source.ContractError;
import io.runink.authoring.contract.source.JavaSource;
import io.runink.authoring.odcs.OdcsDocument;
import io.runink.authoring.odcs.record.OdcsCompilation;
import io.runink.authoring.odcs.record.OdcsMessageTranslator;
import io.runink.authoring.text.UnsafeCharacters;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reads contract files from disk and compiles them together. */
public final class ContractFileReader implements ContractReader {

    /**
     * Maximum file size in bytes. Contracts are handwritten, so a larger file is a mistake or an
     * attack.
     */
    static final int SIZE_MAX = 1024 * 1024;

    /** Maximum number of files per compilation. */
    static final int FILES_MAX = 100;

    /** Number of cached results: enough for all contract files of a large workspace. */
    private static final int KEPT = 2000;

    /** Total length of the cached sources, which limits them to 25 MB. */
    private static final long KEPT_TOTAL_MAX = 12_500_000;

    private static final int KEPT_LENGTH_MAX = 250_000;

    private final Supplier<List<Path>> classPath;
    private final Plugins plugins;

    /**
     * LRU cache of compilation results. With a long-running kernel, users compile, audit, test and
     * run the same contracts in succession, and compilation dominates that time.
     */
    private final SequencedMap<Input, Outcome<ContractFile>> compiled =
            new LinkedHashMap<>(16, 0.75f, true);

    /**
     * The cache key: every input that affects the result.
     *
     * @param sources alternating file names and contents
     * @param builds the digests of the plugins that define the annotations
     */
    private record Input(List<String> sources, List<Path> classPath, List<String> builds) {

        long length() {
            return sources.stream().mapToLong(String::length).sum();
        }
    }

    public ContractFileReader(Supplier<List<Path>> classPath, Plugins plugins) {
        this.classPath = classPath;
        this.plugins = plugins;
    }

    @Override
    public Outcome<ContractFile> read(List<String> files, Path workspace) {
        if (files.isEmpty()) {
            return Outcome.refused(
                    ContractError.NO_CONTRACT.problem(
                            "no contract file is specified",
                            "specify one with --contract or @contract(\"file\")"));
        }
        if (files.size() > FILES_MAX) {
            return Outcome.refused(
                    ContractError.TOO_LARGE.problem(
                            files.size()
                                    + " contract files are specified, but the limit is "
                                    + FILES_MAX,
                            "specify fewer files"));
        }
        List<Problem> problems = new ArrayList<>();
        List<JavaSource> sources = new ArrayList<>();
        Set<Path> seen = new HashSet<>();
        for (String file : files) {
            try {
                Path path = workspace.resolve(file).toAbsolutePath().normalize();
                if (seen.add(path)) {
                    text(file, workspace, path, problems)
                            .ifPresent(text ->
                                    sources.add(new JavaSource(file, text, sources.size())));
                }
            } catch (InvalidPathException e) {
                problems.add(unreadable(file, workspace, "the file name is not a valid path"));
            }
        }
        if (!problems.isEmpty()) {
            return Outcome.refused(problems);
        }
        return compiled(sources);
    }

    private Outcome<ContractFile> compiled(List<JavaSource> sources) {
        List<Path> jars = classPath.get();
        ContractCompiler compiler = new ContractCompiler(jars, plugins);
        if (sources.stream().mapToInt(it -> it.text().length()).sum() > KEPT_LENGTH_MAX) {
            return compile(compiler, sources);
        }
        Input input =
                new Input(
                        sources.stream()
                                .flatMap(it -> Stream.of(it.fileName(), it.text()))
                                .toList(),
                        jars,
                        plugins.installed().stream().map(Plugin::sha256).toList());
        synchronized (compiled) {
            Outcome<ContractFile> known = compiled.get(input);
            if (known != null) {
                return known;
            }
        }
        Outcome<ContractFile> result = compile(compiler, sources);
        synchronized (compiled) {
            compiled.put(input, result);
            long total = compiled.keySet().stream().mapToLong(Input::length).sum();
            while (compiled.size() > KEPT || total > KEPT_TOTAL_MAX) {
                total -= compiled.pollFirstEntry().getKey().length();
            }
        }
        return result;
    }

    /** Compiles Java files and Open Data Contract Standard (ODCS) documents together. */
    private Outcome<ContractFile> compile(ContractCompiler compiler, List<JavaSource> files) {
        if (files.stream().noneMatch(it -> OdcsDocument.named(it.fileName()))) {
            return compiler.compile(files);
        }
        return switch (new OdcsCompilation(plugins).compile(files)) {
            case Outcome.Refused<OdcsCompilation.Result> refused ->
                    Outcome.refused(refused.problems());
            case Outcome.Done<OdcsCompilation.Result> done -> {
                OdcsMessageTranslator wording = done.value().wording();
                yield switch (compiler.compile(done.value().sources())) {
                    case Outcome.Refused<ContractFile> refused ->
                            Outcome.refused(
                                    refused.problems().stream().map(wording::reworded).toList());
                    case Outcome.Done<ContractFile> file -> {
                        List<Problem> warnings = new ArrayList<>(done.warnings());
                        file.warnings().forEach(it -> warnings.add(wording.reworded(it)));
                        yield new Outcome.Done<>(file.value(), warnings);
                    }
                };
            }
        };
    }

    private static Optional<String> text(
            String file, Path workspace, Path path, List<Problem> problems) {
        if (!Files.isRegularFile(path)) {
            problems.add(
                    unreadable(
                            file,
                            workspace,
                            Files.exists(path)
                                    ? "'" + file + "' is not a file"
                                    : "contract file '" + file + "' does not exist"));
            return Optional.empty();
        }
        byte[] bytes;
        try (InputStream in = Files.newInputStream(path)) {
            bytes = in.readNBytes(SIZE_MAX + 1);
        } catch (IOException e) {
            problems.add(unreadable(file, workspace, "'" + file + "' cannot be read"));
            return Optional.empty();
        }
        if (bytes.length > SIZE_MAX) {
            problems.add(
                    ContractError.TOO_LARGE.at(
                            Location.of(file),
                            "the file is larger than " + SIZE_MAX + " bytes",
                            "split it into several contract files"));
            return Optional.empty();
        }
        return decoded(file, bytes, problems);
    }

    private static Optional<String> decoded(String file, byte[] bytes, List<Problem> problems) {
        CharsetDecoder decoder =
                StandardCharsets.UTF_8
                        .newDecoder()
                        .onMalformedInput(CodingErrorAction.REPORT)
                        .onUnmappableCharacter(CodingErrorAction.REPORT);
        CharBuffer text = CharBuffer.allocate(bytes.length + 1);
        CoderResult result = decoder.decode(ByteBuffer.wrap(bytes), text, true);
        text.flip();
        if (result.isError()) {
            JavaSource good = new JavaSource(file, text.toString(), 0);
            problems.add(
                    ContractError.NOT_UTF8.at(
                            good.place(text.length()),
                            "the file contains invalid UTF-8 at this position",
                            "save it as UTF-8"));
            return Optional.empty();
        }
        String all = text.toString();
        String plain = all.startsWith("\uFEFF") ? all.substring(1) : all;
        return safe(file, plain, problems) ? Optional.of(plain) : Optional.empty();
    }

    /**
     * Checks that the file has no characters that make it look different to a reader than to the
     * compiler.
     */
    private static boolean safe(String file, String text, List<Problem> problems) {
        for (int at = 0; at < text.length(); at += Character.charCount(text.codePointAt(at))) {
            int point = text.codePointAt(at);
            Optional<String> fault =
                    point > ' ' && point <= '~' ? Optional.empty() : UnsafeCharacters.reason(point);
            if (fault.isPresent() && !UnsafeCharacters.joinsEmoji(text, at)) {
                problems.add(
                        ContractError.CHARACTER.at(
                                new JavaSource(file, text, 0).place(at),
                                String.format("the file contains U+%04X, %s", point, fault.get()),
                                "remove it, or use an escape sequence inside a string"));
                return false;
            }
        }
        return true;
    }

    private static Problem unreadable(String file, Path workspace, String message) {
        return ContractError.FILE_UNREADABLE.at(
                Location.of(file),
                message + ", expected a Java or *.odcs.yaml contract file",
                "correct the path, which is relative to '" + workspace.toAbsolutePath() + "'");
    }
}
