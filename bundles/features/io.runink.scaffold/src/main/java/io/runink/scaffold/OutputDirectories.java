package io.runink.scaffold;

import io.runink.api.error.RuninkException;
import io.runink.api.herd.EnvironmentFile;
import io.runink.service.Caller;
import io.runink.service.herd.HerdService;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Chooses where a generated scenario writes files. One DAG runs in all environments, so only a
 * connection that all of them define can separate their files.
 */
public final class OutputDirectories {

    private OutputDirectories() {}

    /**
     * Returns a directory connection in braces, or else the shared directory {@code out}.
     *
     * @param notes receives advice if several environments would share the directory
     */
    public static String of(
            Caller caller, Supplier<HerdService> herds, String connection, List<String> notes) {
        List<String> all = EnvironmentFile.names(caller.workspace().root());
        List<String> lacking =
                all.stream()
                        .filter(it -> !defines(caller, herds, it, connection))
                        .map(EnvironmentFile::path)
                        .toList();
        if (!all.isEmpty() && lacking.isEmpty()) {
            return "{" + connection + "}";
        }
        if (all.size() > 1) {
            notes.add(
                    ("All environments write to out/. To separate them, add [connections.%1$s] with"
                                    + " address = \"herds/HERD/%1$s\" to %2$s, then delete the"
                                    + " scenario and generate it again.")
                            .formatted(connection, String.join(" and ", lacking)));
        }
        return "out";
    }

    private static boolean defines(
            Caller caller, Supplier<HerdService> herds, String environment, String connection) {
        try {
            EnvironmentFile file =
                    herds.get().environment(caller, new HerdService.EnvironmentName(environment));
            return Optional.ofNullable(file.environment().connections().get(connection))
                    .filter(it -> it.scheme().isEmpty())
                    .isPresent();
        } catch (RuninkException e) {
            // An error in another environment must not prevent work in this one.
            return false;
        }
    }
}
