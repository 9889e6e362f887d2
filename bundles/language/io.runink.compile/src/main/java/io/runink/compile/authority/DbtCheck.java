package io.runink.compile.authority;

import io.runink.api.dag.Program;
import io.runink.api.error.Location;
import io.runink.api.herd.Connection;
import io.runink.api.scenario.PathSyntax;
import io.runink.api.scenario.ScenarioReader;
import io.runink.api.scenario.Tag;
import io.runink.compile.diagnostic.CompileError;
import io.runink.compile.diagnostic.Problems;
import io.runink.compile.diagnostic.SourceText;
import io.runink.compile.parameter.PlaceholderCheck;
import io.runink.compile.scenario.CompilerInputs;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks the options of a dbt task, and describes its program. It never runs dbt. */
public record DbtCheck(
        Path workspace,
        ScenarioReader reader,
        CommandCheck commands,
        PlaceholderCheck placeholders,
        Problems problems) {

    private static final Pattern ON = Pattern.compile("([a-z][a-z0-9+.-]*)://\\{([^{}]+)}/?");
    private static final Pattern VARIABLE = Pattern.compile("[^\\s={}]+");
    private static final String CONNECTIONS = "connections";

    /**
     * Of bubblewrap's 9,000 arguments, a file takes three and a directory two. The sandbox needs
     * the remainder.
     */
    private static final int ARGUMENTS_MAX = 8_300;

    void describe(Tag tag) {
        Stream.of("vars", "schema", "target", "select", "exclude")
                .flatMap(it -> CommandCheck.values(tag, it).stream())
                .forEach(it -> placeholders.undeclared(it, false));
        variables(tag);
        List<SourceText> profiles = CommandCheck.values(tag, "profiles");
        if (!profiles.isEmpty() && tag.argument("schema").isPresent()) {
            wrong(
                    tag,
                    "schema",
                    "'schema' cannot be combined with 'profiles'",
                    "specify the schema in the profile");
        }
        Tag connected =
                connection(tag, profiles.isEmpty()).map(it -> connected(tag, it)).orElse(tag);
        commands.describe(connected, List.of("python3"), profiles);
        String project = tag.text("project").orElse(".");
        Map<String, String> variables = Program.pairs(tag.texts("env"));
        DbtFiles.Found found =
                CompilerInputs.read(() -> new DbtFiles(workspace, reader, variables).find(project));
        found.faults().forEach(it -> wrong(tag, "project", it.what(), it.remedy()));
        fit(tag, commands.include(tag, found.digests(), found.linked()), found.linked());
    }

    private void variables(Tag tag) {
        Set<String> names = new HashSet<>();
        for (SourceText entry : CommandCheck.values(tag, "vars")) {
            String[] parts = entry.text().split("=", 2);
            SourceText name = entry.part(0, parts[0].length());
            if (parts.length < 2 || !VARIABLE.matcher(parts[0]).matches()) {
                commands.wrong(name, "does not assign a variable", "write \"NAME=VALUE\"");
            } else if (!names.add(parts[0])) {
                commands.wrong(name, "is assigned twice", "remove the duplicate");
            } else if (parts[1].contains("{" + Program.SECRET)) {
                commands.wrong(
                        name,
                        "cannot contain a secret, because dbt records its variables",
                        "assign it in env=[\"DBT_ENV_SECRET_NAME={secret:NAME}\"]");
            }
        }
    }

    /** Messages omit the URI, in case it contains a password. */
    private Optional<String> connection(Tag tag, boolean generated) {
        String remedy = "write on=\"postgres://{warehouse}/\", or profiles=\"FILE\"";
        Matcher on = ON.matcher(tag.text("on").orElse(""));
        if (tag.argument("on").isEmpty()) {
            if (generated) {
                wrong(tag, "on", "the dbt task does not specify a database", remedy);
            }
        } else if (!on.matches() || !Connection.validName(on.group(2))) {
            wrong(
                    tag,
                    "on",
                    "'on' is not of the form SCHEME://{connection}/",
                    "define the address in the environment file, and the schema in 'schema'");
        } else if (generated && !on.group(1).equals("postgres")) {
            wrong(tag, "on", "no profile can be generated for '" + on.group(1) + "'", remedy);
        } else {
            return Optional.of(on.group(2));
        }
        return Optional.empty();
    }

    /** Returns the tag as if it listed the connection first. */
    private static Tag connected(Tag tag, String connection) {
        List<Tag.Value> names =
                Stream.concat(Stream.of(connection), tag.texts(CONNECTIONS).stream())
                        .<Tag.Value>map(Tag.Value.Text::new)
                        .toList();
        List<Tag.Argument> arguments = new ArrayList<>(tag.arguments());
        arguments.removeIf(it -> it.key().equals(CONNECTIONS));
        arguments.add(
                new Tag.Argument(CONNECTIONS, new Tag.Value.Items(names), place(tag, CONNECTIONS)));
        return new Tag(tag.name(), arguments, tag.place());
    }

    private void fit(Tag tag, List<String> files, List<String> linked) {
        long directories =
                Stream.concat(files.stream(), linked.stream())
                        .map(it -> PathSyntax.parse(it).getParent())
                        .flatMap(it -> Stream.iterate(it, Objects::nonNull, Path::getParent))
                        .distinct()
                        .count();
        if (3L * files.size() + 2 * directories > ARGUMENTS_MAX) {
            wrong(
                    tag,
                    "project",
                    "the task has %d files in %d directories, which is too many for a sandbox"
                            .formatted(files.size(), directories),
                    "remove unused packages, or split the project; 2,500 files in 400"
                            + " directories fit");
        }
    }

    private void wrong(Tag tag, String key, String message, String remedy) {
        problems.add(CompileError.COMMAND, place(tag, key), message, remedy);
    }

    private static Location place(Tag tag, String key) {
        return tag.argument(key).map(Tag.Argument::place).orElse(tag.place());
    }
}
