package io.runink.operations.herd;

import io.runink.api.herd.Environment;
import io.runink.api.herd.EnvironmentFile;
import io.runink.api.herd.IsolationLevel;
import io.runink.posix.Ownership;
import io.runink.service.ServiceError;
import io.runink.service.herd.HerdNames;
import io.runink.service.preview.PipelineGenerator;
import io.runink.servicekit.file.AtomicFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Creates a runnable workspace from an example. Existing files are never overwritten. */
public final class WorkspaceInitializer {

    /** The placeholder for the herd's name in the files of an example. */
    private static final String HERD = "@HERD@";

    /** The placeholder for the required isolation level. */
    private static final String ISOLATION = "@ISOLATION@";

    /** The file that becomes the herd's definition. */
    private static final Path TEMPLATE = Path.of("herd", "herd.herd");

    private static final List<String> FOLDERS = List.of("golden", "dags");

    /** The source directories of a workspace without an example. */
    private static final List<String> OWN_FOLDERS = List.of("contracts", "data", "features");

    /** The herd definition of a workspace without an example. */
    private static final String DEFINITION =
            """
            # The herd that runs this workspace's pipelines, and their shared resource limits.
            # Apply changes with: runi herd apply herd/@HERD@.herd
            id = "@HERD@"

            # Limits for all of its runs together. These are high, so the machines decide what fits.
            [quota]
            slices = 256
            cpu = 512
            memory = "256 GiB"
            storage = "256 GiB"

            [policy]
            # Minimum isolation of its slices: full, sandbox, process or none.
            isolation = "@ISOLATION@"
            # Runs of the same user and privileges may use the same processes, which is much faster.
            reuse-slices = true
            # Sinks must mask @Pii columns or list them in reveal="…"; "clear" only warns.
            personal-data = "masked"
            # Code that receives unmasked personal data needs an approval; "report" only lists it.
            possible-exposures = "approve"

            # To allow programs, runtimes or hosts, uncomment and edit these lines.
            # [grants]
            # commands = ["python3"]
            # runtimes = ["ml"]
            # hosts = ["api.example.org:443"]
            """;

    /** A server confines the relative paths of a herd to herds/NAME. */
    private static final String ENVIRONMENT =
            """
            # To use another machine, add: server = "https://runink.example.org"
            herd = "@HERD@"

            # Generated scenarios write their files to {out}, and rejected rows to {rejected}.
            [connections.out]
            address = "herds/@HERD@/out"

            [connections.rejected]
            address = "herds/@HERD@/rejected"

            # [connections.warehouse]
            # address = "postgres://db.example.org/warehouse"
            # user = "loader"
            # secrets = ["warehouse"]
            """;

    private static final String ODCS_DEFAULT =
            """

            [labels]
            # The format in which 'runi new' and 'runi discover' write contracts: java or odcs.
            %s = "odcs"
            """
                    .formatted(PipelineGenerator.FORMAT_LABEL);

    /** The leading slash keeps the expected outputs in golden/NAME/out/ under version control. */
    private static final String GITIGNORE =
            """
            # Runink's state, which includes keys and rejected rows.
            .runink/
            # Compiled DAGs and the outputs of runs.
            /dags/
            /out/
            # The herds' uploaded and rejected rows.
            /herds/
            """;

    private final @Nullable Path example;
    private final Path folder;
    private final String herd;
    private final IsolationLevel isolation;
    private final boolean odcs;

    /** The files that were created and those that existed, sorted and relative to the directory. */
    public record Result(List<String> created, List<String> kept) {}

    /**
     * Prepares the initialization.
     *
     * @param example the directory to copy; null to create only the herd and empty directories
     * @param isolation the level that the herd requires
     * @param odcs whether generated contracts are ODCS documents; requires that there is no example
     */
    public WorkspaceInitializer(
            @Nullable Path example,
            Path folder,
            String herd,
            IsolationLevel isolation,
            boolean odcs) {
        this.example = example;
        this.folder = folder;
        this.herd = herd;
        this.isolation = isolation;
        this.odcs = odcs;
    }

    /** Finds an example of the distribution. An empty name selects the default. */
    public static Path example(Path distribution, String name) {
        Path examples = distribution.resolve("examples");
        List<String> names;
        try (Stream<Path> folders = Files.list(examples)) {
            names =
                    folders.filter(Files::isDirectory)
                            .map(it -> String.valueOf(it.getFileName()))
                            .sorted()
                            .toList();
        } catch (IOException e) {
            names = List.of();
        }
        String wanted = name.isEmpty() ? defaultExample(examples, names) : name;
        if (!names.contains(wanted)) {
            throw ServiceError.EXAMPLE_MISSING.exception(
                    "example '"
                            + wanted
                            + "' is not in '"
                            + examples
                            + "', expected one of: "
                            + String.join(", ", names),
                    names.isEmpty()
                            ? "rebuild or reinstall the distribution"
                            : "specify one of these names with --example");
        }
        return examples.resolve(wanted);
    }

    private static String defaultExample(Path examples, List<String> names) {
        try {
            return Files.readString(examples.resolve("default")).strip();
        } catch (IOException e) {
            return names.isEmpty() ? "" : names.getFirst();
        }
    }

    /** Returns the text of the herd file in a workspace without an example. */
    public static String defaultDefinition(String herd, IsolationLevel isolation) {
        return DEFINITION.replace(HERD, herd).replace(ISOLATION, isolation.text());
    }

    /** Returns the file that defines the herd. */
    public Path definition() {
        return folder.resolve(HerdNames.file(herd));
    }

    /** Creates the files and directories that do not exist. */
    public Result initialize(boolean environments) {
        List<String> created = new ArrayList<>();
        List<String> kept = new ArrayList<>();
        try {
            SortedMap<Path, byte[]> files = files();
            if (environments) {
                addEnvironments(files);
            }
            for (Map.Entry<Path, byte[]> file : files.entrySet()) {
                Path relative = file.getKey();
                Path target = relative.equals(TEMPLATE) ? definition() : folder.resolve(relative);
                String shown = folder.relativize(target).toString();
                if (Files.exists(target)) {
                    kept.add(shown);
                    continue;
                }
                AtomicFile.write(target, target.toString(), expand(file.getValue()));
                created.add(shown);
            }
            // An existing .gitignore does not know the home, which must never be committed.
            Path home = folder.resolve(".runink");
            if (kept.contains(".gitignore") && Files.isDirectory(home)) {
                AtomicFile.write(home.resolve(".gitignore"), ".runink/.gitignore", "*\n");
            }
            for (String name : FOLDERS) {
                Ownership.createDirectories(folder.resolve(name));
            }
            for (String name : example == null ? OWN_FOLDERS : List.<String>of()) {
                Ownership.createDirectories(folder.resolve(name));
            }
        } catch (IOException e) {
            throw AtomicFile.unwritable(folder.toString(), e);
        }
        return new Result(List.copyOf(created), List.copyOf(kept));
    }

    /** Returns the contents of the files by their path in the workspace. */
    private SortedMap<Path, byte[]> files() throws IOException {
        SortedMap<Path, byte[]> files = new TreeMap<>();
        files.put(Path.of(".gitignore"), GITIGNORE.getBytes(StandardCharsets.UTF_8));
        Path from = example;
        if (from == null) {
            files.put(
                    TEMPLATE,
                    (DEFINITION + (odcs ? ODCS_DEFAULT : "")).getBytes(StandardCharsets.UTF_8));
            return files;
        }
        try (Stream<Path> walk = Files.walk(from)) {
            for (Path file : walk.filter(Files::isRegularFile).toList()) {
                files.put(from.relativize(file), Files.readAllBytes(file));
            }
        }
        return files;
    }

    /** Production uses the workspace's herd, and development one with the same settings. */
    private void addEnvironments(Map<Path, byte[]> files) {
        String development = herd + "-" + Environment.DEFAULT;
        HerdNames.require(development);
        Path file = Path.of(EnvironmentFile.path(Environment.DEFAULT));
        files.put(file, forHerd(ENVIRONMENT, development));
        files.put(Path.of(EnvironmentFile.path("prod")), forHerd(ENVIRONMENT, herd));
        // An existing environment has chosen its own herd.
        if (Files.notExists(folder.resolve(file))) {
            files.put(
                    Path.of(HerdNames.file(development)),
                    forHerd(DEFINITION + (odcs ? ODCS_DEFAULT : ""), development));
        }
    }

    private static byte[] forHerd(String template, String name) {
        return template.replace(HERD, name).getBytes(StandardCharsets.UTF_8);
    }

    /** Replaces the placeholders. Content that is not UTF-8 is copied unchanged. */
    private byte[] expand(byte[] content) {
        try {
            String text =
                    StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(content)).toString();
            // An environment decides the herd, so that one DAG runs in all of them.
            String tag =
                    Files.isDirectory(folder.resolve("environments"))
                            ? "@herd(\"" + HERD + "\")\n"
                            : "";
            return text.replace(tag, "")
                    .replace(HERD, herd)
                    .replace(ISOLATION, isolation.text())
                    .getBytes(StandardCharsets.UTF_8);
        } catch (CharacterCodingException e) {
            return content;
        }
    }
}
