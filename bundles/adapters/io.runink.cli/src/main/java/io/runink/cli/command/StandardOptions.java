package io.runink.cli.command;

import io.runink.api.access.Principal;
import io.runink.service.ServiceError;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The options common to all commands. Two of them are needed before picocli parses the arguments,
 * and even if parsing fails, so {@link #json} and {@link #named} read them from the raw arguments.
 * Their fields exist only for the help text and the parser.
 */
public final class StandardOptions {

    private static final String JSON = "--json";
    private static final String AS = "--as";

    @Mixin HelpOption help = new HelpOption();

    @Option(
            names = AS,
            paramLabel = "USER",
            description =
                    "Act as this user, with only the permissions that policies grant. Use it to"
                            + " test policies.")
    String as = "";

    @Option(names = JSON, description = "Print exactly one JSON document.")
    boolean json;

    /** Returns whether the arguments request JSON, which then also applies to usage errors. */
    public static boolean json(List<String> arguments) {
        return options(arguments).contains(JSON);
    }

    /** Returns the user that {@code --as} specifies, before any command is built. */
    public static Optional<Principal> named(List<String> arguments) {
        List<String> options = options(arguments);
        for (int i = 0; i < options.size(); i++) {
            String option = options.get(i);
            if (option.equals(AS)) {
                return Optional.of(user(i + 1 < options.size() ? options.get(i + 1) : ""));
            }
            if (option.startsWith(AS + "=")) {
                return Optional.of(user(option.substring(AS.length() + 1)));
            }
        }
        return Optional.empty();
    }

    /** The arguments before {@code --}, which ends the options. */
    private static List<String> options(List<String> arguments) {
        int end = arguments.indexOf("--");
        return end < 0 ? arguments : arguments.subList(0, end);
    }

    /**
     * Returns the user with this name.
     *
     * @throws io.runink.api.error.RuninkException if the name is invalid
     */
    public static Principal user(String name) {
        if (!Principal.validName(name)) {
            throw ServiceError.WRONG_USAGE.exception(
                    "'"
                            + name
                            + "' is not a valid user name, expected 1 to 256 characters without"
                            + " spaces",
                    "specify a user, such as --as alice@example.com or --who alice@example.com");
        }
        return Principal.user(name);
    }
}
