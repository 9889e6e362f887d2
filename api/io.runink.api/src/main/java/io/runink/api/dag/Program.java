package io.runink.api.dag;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An external program that a step, source or task runs. It is stored in the node's options. Its
 * hosts and secrets are the node's {@link Authority}.
 *
 * @param argv the program name that the herd grants, and its arguments
 * @param files the workspace files that it may read
 * @param runtime the name of its runtime; empty to use the system's programs
 * @param variables its environment variables, whose values may contain {@link #REFERENCE}s
 * @param connections the names of the connections that it uses
 */
public record Program(
        List<String> argv,
        List<String> files,
        String runtime,
        SortedMap<String, String> variables,
        List<String> connections) {

    /** The option that contains {@link #argv}. Only the compiler sets options with this prefix. */
    public static final String ARGV = "program.argv";

    /** The option that contains {@link #files}. */
    public static final String FILES = "program.files";

    /**
     * The option that gives some {@link #files} another path in a sandbox, which has no links. Each
     * file is followed by that path.
     */
    public static final String LINKED = "program.linked";

    /**
     * The limit on the total size of {@link #files}, which are copied into the program's memory.
     */
    public static final int BYTES_MAX = 32 * 1024 * 1024;

    /** The option in which a run binds connections, as {@code connection.field=value}. */
    public static final String BOUND = "program.bound";

    /** The directory of a program's secrets. */
    public static final String SECRETS = "/run/secrets";

    /** The directory of the files that the agent supplies to a program. */
    public static final String SUPPLIED = "/run/runink";

    /** The prefix of a reference to a secret. */
    public static final String SECRET = "secret:";

    /**
     * A name in braces, which is group 1: {@code secret:NAME}, {@code CONNECTION.FIELD} or a
     * parameter. Braces around any other name are ordinary text.
     */
    public static final Pattern REFERENCE = Pattern.compile("\\{([A-Za-z][\\w.:-]*)}");

    /** The variables with which the C library or bash runs code other than the granted program. */
    public static final Pattern LOADS_CODE = Pattern.compile("LD_.*|GCONV_PATH|BASH_ENV");

    /** The fields of a connection that a program can refer to. */
    public static final List<String> FIELDS =
            List.of("url", "host", "port", "path", "user", "password", "ca");

    private static final String VARIABLES = "program.env";
    private static final String CONNECTIONS = "program.connections";
    private static final String RUNTIME = "runtime";

    public Program {
        argv = List.copyOf(argv);
        files = files.stream().distinct().toList();
        variables = Collections.unmodifiableSortedMap(new TreeMap<>(variables));
        connections = List.copyOf(connections);
        if (argv.isEmpty()) {
            throw new IllegalArgumentException("no program");
        }
    }

    /** Creates a program without a runtime, variables or connections. */
    public Program(List<String> argv, List<String> files) {
        this(argv, files, "", new TreeMap<>(), List.of());
    }

    /** Returns the program that a node runs, if any. */
    public static Optional<Program> of(Node node) {
        Map<String, List<String>> options = options(node);
        if (!values(options, ARGV).isEmpty()) {
            return Optional.of(
                    new Program(
                            values(options, ARGV),
                            values(options, FILES),
                            String.join("", values(options, RUNTIME)),
                            pairs(values(options, VARIABLES)),
                            values(options, CONNECTIONS)));
        }
        // Before Dag.PROGRAMS, every argument with a slash is a file.
        List<String> run = values(options, "run");
        Stream<String> named = run.stream().skip(1).filter(it -> it.contains("/"));
        List<String> files = Stream.concat(named, values(options, "files").stream()).toList();
        return node instanceof Node.Step step
                        && step.work() instanceof Node.Work.Plug plug
                        && plug.step().equals("command")
                        && !run.isEmpty()
                ? Optional.of(new Program(run, files))
                : Optional.empty();
    }

    /**
     * Describes a program that a repetition of a run must not start again, because it may change
     * external data: any source, or a step with hosts or connections. Tasks have their own guard.
     *
     * @param inputs the URIs that replace sources, by name
     * @return a clause such as "step 'score' connects to a host"
     */
    public static Optional<String> unrepeatable(Dag dag, Map<String, String> inputs) {
        for (Node node : dag.nodes()) {
            if (of(node).isEmpty() || TaskNode.of(node).isPresent()) {
                continue;
            }
            if (node instanceof Node.Source source) {
                String scheme = source.uri().substring(0, source.uri().indexOf(':') + 1);
                if (inputs.getOrDefault(source.name(), scheme).startsWith(scheme)) {
                    return Optional.of("source '" + node.name() + "' runs a program");
                }
            } else if (!dag.authority(node.name()).hosts().isEmpty()
                    || options(node).containsKey(CONNECTIONS)) {
                return Optional.of("step '" + node.name() + "' connects to a host");
            }
        }
        return Optional.empty();
    }

    /** Returns the options of a source or the arguments of a plugin step; otherwise none. */
    public static SortedMap<String, List<String>> options(Node node) {
        return switch (node) {
            case Node.Source it -> it.options();
            case Node.Step it when it.work() instanceof Node.Work.Plug plug -> plug.parameters();
            default -> Collections.emptySortedMap();
        };
    }

    /** Returns whether a node stores a description, which requires {@link Dag#PROGRAMS}. */
    public static boolean described(Node node) {
        return options(node).containsKey(ARGV);
    }

    /** Returns a copy of a source or plugin step with further options. */
    public static Node with(Node node, Map<String, List<String>> more) {
        SortedMap<String, List<String>> all = new TreeMap<>(options(node));
        all.putAll(more);
        return switch (node) {
            case Node.Source it ->
                    new Node.Source(it.name(), it.uri(), it.contract(), it.enforced(), all);
            case Node.Step it when it.work() instanceof Node.Work.Plug plug ->
                    new Node.Step(
                            it.name(),
                            new Node.Work.Plug(plug.step(), all),
                            it.input(),
                            it.output(),
                            it.enforced());
            default -> node;
        };
    }

    /** Parses entries of the form {@code name=value}, and ignores others. */
    public static SortedMap<String, String> pairs(List<String> entries) {
        SortedMap<String, String> pairs = new TreeMap<>();
        entries.stream()
                .map(it -> it.split("=", 2))
                .filter(it -> it.length == 2)
                .forEach(it -> pairs.put(it[0], it[1]));
        return pairs;
    }

    private static List<String> values(Map<String, List<String>> options, String key) {
        return options.getOrDefault(key, List.of());
    }

    /** Returns a copy of a source or plugin step that runs this program. */
    public Node describe(Node node) {
        SortedMap<String, List<String>> options = new TreeMap<>();
        options.put(ARGV, argv);
        options.put(FILES, files);
        options.put(RUNTIME, runtime.isEmpty() ? List.of() : List.of(runtime));
        options.put(CONNECTIONS, connections);
        options.put(
                VARIABLES,
                variables.entrySet().stream()
                        .map(it -> it.getKey() + "=" + it.getValue())
                        .toList());
        options.values().removeIf(List::isEmpty);
        return with(node, options);
    }

    /** Returns the program's name, which the herd must grant. */
    public String name() {
        return argv.getFirst();
    }

    /** Returns the names in braces in its arguments and variables. */
    public List<String> references() {
        return Stream.concat(argv.stream(), variables.values().stream())
                .flatMap(Program::references)
                .distinct()
                .toList();
    }

    /** Returns the names in braces in a string. */
    public static Stream<String> references(String text) {
        return REFERENCE.matcher(text).results().map(it -> it.group(1));
    }

    /** Returns the secrets that its variables refer to by name. */
    public List<String> secrets() {
        return variables.values().stream()
                .flatMap(Program::references)
                .filter(it -> it.startsWith(SECRET))
                .map(it -> it.substring(SECRET.length()))
                .toList();
    }
}
