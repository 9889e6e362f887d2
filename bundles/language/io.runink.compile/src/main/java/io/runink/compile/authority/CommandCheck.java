package io.runink.compile.authority;

import io.runink.api.dag.Node;
import io.runink.api.dag.Program;
import io.runink.api.error.Location;
import io.runink.api.herd.Connection;
import io.runink.api.scenario.PathSyntax;
import io.runink.api.scenario.Scenario;
import io.runink.api.scenario.Tag;
import io.runink.api.secret.SecretProvider;
import io.runink.compile.archive.DagArchiveWriter;
import io.runink.compile.binding.Binding;
import io.runink.compile.binding.ResolvedTags;
import io.runink.compile.diagnostic.CompileError;
import io.runink.compile.diagnostic.Problems;
import io.runink.compile.diagnostic.SourcePositions;
import io.runink.compile.diagnostic.SourceText;
import io.runink.compile.lowering.LoweredNode;
import io.runink.compile.scenario.CompilerInputs;
import io.runink.support.task.WorkspaceFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the description of each program from its tag. The digests of its files are stored in the
 * DAG, so that a run uses exactly the files that were compiled.
 */
public final class CommandCheck {

    /** The name of the command step. */
    private static final String STEP = "command";

    /**
     * A program name without a directory. The herd grants the name, and the agent locates the
     * program.
     */
    private static final Pattern PROGRAM = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._+-]{0,63}");

    private static final Pattern VARIABLE = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");

    /** An argument of this form is a workspace file. Others, such as URLs and SQL, may be text. */
    private static final Pattern PATH =
            Pattern.compile("(?!-|/(run|scratch|tmp|dev)(/|$))[\\w./-]*");

    /** Hidden files such as {@code .env} and {@code .git} often contain credentials. */
    private static final Pattern SKIPPED = Pattern.compile("(^|/)(\\.|__pycache__/)");

    private static final Set<String> WIRES = Set.of("arrow", "jsonl");

    private static final int ARGUMENTS_MAX = 64;

    /** Maximum total length of the arguments in characters. */
    private static final int LENGTH_MAX = 4_096;

    /** Each file takes three of the 9,000 arguments that bubblewrap accepts. */
    private static final int FILES_MAX = 2_000;

    private final Path workspace;
    private final SourcePositions places;
    private final Problems problems;
    private final SortedMap<String, String> digests = new TreeMap<>();
    private final Map<Location, Program> programs = new HashMap<>();
    private final Map<Location, List<String>> linked = new HashMap<>();

    public CommandCheck(Path workspace, SourcePositions places, Problems problems) {
        this.workspace = workspace;
        this.places = places;
        this.problems = problems;
    }

    /**
     * Describes a scenario's command steps.
     *
     * @return the hex SHA-256 of each file by path, to which later descriptions add
     */
    public SortedMap<String, String> check(Scenario scenario, ResolvedTags resolved) {
        for (Tag tag : scenario.tags()) {
            if (resolved.step(tag).orElse(null) instanceof Binding.PluginStep step
                    && step.step().name().equals(STEP)
                    && step.arguments().valid()) {
                describe(tag);
                step.arguments().values("wire").stream()
                        .filter(it -> !WIRES.contains(it.text()))
                        .forEach(it ->
                                wrong(
                                        it,
                                        "is not a supported row format",
                                        "use \"arrow\" or \"jsonl\""));
            }
        }
        return digests;
    }

    /** Describes the program in the argument {@code run} of a tag. */
    public void describe(Tag tag) {
        List<SourceText> run = values(tag, "run");
        int length = run.stream().mapToInt(it -> it.text().length()).sum();
        if (run.isEmpty() || run.size() > ARGUMENTS_MAX || length > LENGTH_MAX) {
            problems.add(
                    CompileError.COMMAND,
                    tag.place(),
                    run.isEmpty()
                            ? "the command does not specify a program"
                            : "the command has more than "
                                    + ARGUMENTS_MAX
                                    + " arguments or "
                                    + LENGTH_MAX
                                    + " characters",
                    "write run=[\"program\", \"argument\", …]");
            return;
        }
        if (!PROGRAM.matcher(run.getFirst().text()).matches()) {
            wrong(
                    run.getFirst(),
                    "is not a valid program name",
                    "specify it without a directory, by the name that the herd file grants");
        }
        List<SourceText> files = new ArrayList<>();
        for (SourceText argument : run.subList(1, run.size())) {
            String text = argument.text();
            if (text.chars().anyMatch(Character::isISOControl)) {
                wrong(argument, "contains a control character", "remove it");
            } else if (text.contains("/")
                    && !listedDirectory(tag, text)
                    && (PATH.matcher(text).matches()
                            || CompilerInputs.file(workspace, text)
                                    instanceof WorkspaceFile.Content)) {
                files.add(argument);
            }
            references(argument, tag, false);
        }
        describe(tag, run.stream().map(SourceText::text).toList(), files);
    }

    /**
     * Describes a program with the arguments that all programs accept: {@code files}, {@code env},
     * {@code connections} and {@code runtime}. {@link Authorities} reads its hosts and secrets.
     *
     * @param argv the program's name and arguments
     * @param required workspace files that it reads in addition to {@code files}
     */
    public void describe(Tag tag, List<String> argv, List<SourceText> required) {
        List<String> files = new ArrayList<>();
        required.forEach(it -> file(it, files));
        for (SourceText entry : values(tag, "files")) {
            if (entry.text().endsWith("/")) {
                directory(entry, files);
            } else {
                file(entry, files);
            }
        }
        List<SourceText> connections = values(tag, "connections");
        connections.stream()
                .filter(it -> !Connection.validName(it.text()))
                .forEach(it ->
                        wrong(
                                it,
                                "is not a valid connection name",
                                "write the name from the environment file, without braces"));
        programs.put(
                tag.place(),
                new Program(
                        argv,
                        files,
                        tag.text("runtime").orElse(""),
                        variables(tag),
                        connections.stream().map(SourceText::text).distinct().toList()));
    }

    /**
     * Adds to the description of a program, and returns all its files.
     *
     * @param files the digests of further files, by path
     * @param links see {@link Program#LINKED}
     */
    List<String> include(Tag tag, Map<String, String> files, List<String> links) {
        Program old = Objects.requireNonNull(programs.get(tag.place()));
        List<String> all =
                Stream.concat(files.keySet().stream(), old.files().stream()).distinct().toList();
        programs.put(
                tag.place(),
                new Program(old.argv(), all, old.runtime(), old.variables(), old.connections()));
        digests.putAll(files);
        linked.put(tag.place(), links);
        return all;
    }

    private boolean listedDirectory(Tag tag, String name) {
        return tag.texts("files").stream()
                        .anyMatch(it -> it.endsWith("/") && (name + "/").startsWith(it))
                && !CompilerInputs.read(() -> listed(name)).isEmpty();
    }

    /** Returns whether a tag has been described as a program. */
    public boolean describes(Tag tag) {
        return programs.containsKey(tag.place());
    }

    /** Stores the description of a node's program, if it has one, in the node. */
    public LoweredNode attach(LoweredNode placed) {
        Tag tag = placed.vertex().tag();
        Program program = programs.get(tag.place());
        Node node = placed.node();
        // A command that needs no description retains its format and digest.
        if (program == null
                || (Program.of(node).equals(Optional.of(program))
                        && tag.argument("secrets").isEmpty())) {
            return placed;
        }
        List<String> links = linked.getOrDefault(tag.place(), List.of());
        if (!links.isEmpty()) {
            node = Program.with(node, Map.of(Program.LINKED, links));
        }
        return new LoweredNode(program.describe(node), placed.vertex(), placed.inflows());
    }

    static List<SourceText> values(Tag tag, String key) {
        List<SourceText> values = new ArrayList<>();
        for (Tag.Argument argument : tag.argument(key).stream().toList()) {
            int item = 0;
            for (Tag.Value value :
                    argument.value() instanceof Tag.Value.Items items
                            ? items.values()
                            : List.of(argument.value())) {
                String text =
                        switch (value) {
                            case Tag.Value.Text it -> it.text();
                            case Tag.Value.Numeral it -> it.digits();
                            case Tag.Value.Bool it -> Boolean.toString(it.value());
                            default -> "";
                        };
                boolean quoted = value instanceof Tag.Value.Text;
                values.add(new SourceText(text, argument, quoted ? item++ : 0, 0));
            }
        }
        return values;
    }

    private SortedMap<String, String> variables(Tag tag) {
        SortedMap<String, String> variables = new TreeMap<>();
        for (SourceText entry : values(tag, "env")) {
            String[] parts = entry.text().split("=", 2);
            // Messages omit the value, in case it is a password.
            SourceText name = entry.part(0, parts[0].length());
            if (parts.length < 2 || !VARIABLE.matcher(parts[0]).matches()) {
                wrong(name, "does not assign a variable", "write \"NAME=value\"");
            } else if (parts[0].startsWith("RUNI_")) {
                wrong(name, "is reserved", "use a name that does not start with RUNI_");
            } else if (Program.LOADS_CODE.matcher(parts[0]).matches()) {
                wrong(
                        name,
                        "would run code other than the program that the herd grants",
                        "remove it, or export it in a script that a granted shell runs");
            } else if (parts[1].indexOf('\0') >= 0 || parts[1].length() > LENGTH_MAX) {
                wrong(
                        name,
                        "contains a null character or more than " + LENGTH_MAX + " characters",
                        "pass the value in a file");
            } else if (variables.put(parts[0], parts[1]) != null) {
                wrong(name, "is assigned twice", "remove the duplicate");
            } else {
                references(entry, tag, true);
            }
        }
        return variables;
    }

    private void references(SourceText text, Tag tag, boolean variable) {
        for (var found : Program.REFERENCE.matcher(text.text()).results().toList()) {
            String name = found.group(1);
            SourceText at = text.part(found.start(), found.end());
            String[] parts = name.split("\\.", 2);
            boolean secret = name.startsWith(Program.SECRET);
            boolean listed = parts.length == 2 && tag.texts("connections").contains(parts[0]);
            boolean field = parts.length == 2 && Program.FIELDS.contains(parts[1]);
            // In the arguments of a command without secrets, such braces have always been text.
            boolean meant = variable || tag.argument("secrets").isPresent();
            if (!variable && ((secret && meant) || (listed && parts[1].equals("password")))) {
                wrong(
                        at,
                        "would put a secret into the command line, which other users can read",
                        "assign it in env=[\"NAME=" + at.text() + "\"]");
            } else if (secret) {
                if (variable
                        && !SecretProvider.validName(name.substring(Program.SECRET.length()))) {
                    wrong(at, "is not a valid secret name", "use a-z, 0-9, '.', '_' and -");
                }
            } else if (listed && !field) {
                wrong(
                        at,
                        "is not a field of a connection",
                        "use one of " + String.join(", ", Program.FIELDS));
            } else if (variable && field && !listed) {
                wrong(
                        at,
                        "refers to a connection that the program does not list",
                        "add connections=[\"" + parts[0] + "\"]");
            }
        }
    }

    void wrong(SourceText argument, String what, String remedy) {
        problems.add(
                CompileError.COMMAND,
                argument.place(places),
                "'" + argument.text() + "' " + what,
                remedy);
    }

    private void file(SourceText argument, List<String> files) {
        switch (CompilerInputs.file(workspace, argument.text())) {
            case WorkspaceFile.Refused it -> wrong(argument, it.what(), it.remedy());
            case WorkspaceFile.Content it -> {
                digests.put(argument.text(), DagArchiveWriter.sha256(it.bytes()));
                files.add(argument.text());
            }
        }
    }

    private void directory(SourceText entry, List<String> files) {
        List<String> names = CompilerInputs.read(() -> listed(entry.text()));
        if (names.isEmpty()) {
            wrong(
                    entry,
                    "is not a readable directory with files inside the workspace",
                    "correct the path; it cannot be hidden or contain a link");
        } else if (files.size() + names.size() > FILES_MAX) {
            wrong(
                    entry,
                    "brings the program's files above " + FILES_MAX,
                    "list only the subdirectories that it needs");
        } else {
            names.forEach(it -> file(new SourceText(it, entry.argument(), entry.item(), 0), files));
        }
    }

    /** Returns the files below a directory, and nothing about places outside the workspace. */
    private List<String> listed(String name) {
        try {
            Path root = workspace.toRealPath();
            Path directory = root.resolve(name);
            if (name.startsWith("/")
                    || SKIPPED.matcher(name).find()
                    || !Files.isDirectory(directory)
                    || !directory.toRealPath().equals(directory)) {
                return List.of();
            }
            try (Stream<Path> all = Files.walk(directory)) {
                return all.filter(it -> Files.isSymbolicLink(it) || !Files.isDirectory(it))
                        .map(it -> PathSyntax.format(root.relativize(it)))
                        .filter(it -> !SKIPPED.matcher(it).find())
                        .limit(FILES_MAX + 1)
                        .sorted()
                        .toList();
            }
        } catch (IOException | UncheckedIOException | InvalidPathException e) {
            return List.of();
        }
    }
}
