package io.runink.delivery.draft;

import io.runink.api.herd.Connection;
import io.runink.api.herd.Environment;
import io.runink.api.herd.EnvironmentFile;
import io.runink.api.herd.Herd;
import io.runink.json.Json;
import io.runink.service.workspace.DraftService.Draft;
import io.runink.service.workspace.DraftService.DraftArchive;
import io.runink.service.workspace.DraftService.DraftExport;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Renders the workspace of a draft. Has no side effects. */
public final class WorkspaceArchive {

    private WorkspaceArchive() {}

    public static DraftArchive of(DraftExport request, Herd herd) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, String> file : files(request, herd).entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue().getBytes(StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new DraftArchive(
                environment(herd).name(), Base64.getEncoder().encodeToString(bytes.toByteArray()));
    }

    /** Returns the herd's environment, or an empty one with the name of the herd. */
    static Environment environment(Herd herd) {
        return Objects.requireNonNullElseGet(
                herd.environment(),
                () -> new Environment(herd.name(), new TreeMap<>(), new TreeMap<>()));
    }

    /** Returns the file contents by path. */
    private static SortedMap<String, String> files(DraftExport request, Herd herd) {
        Draft draft = request.draft();
        SortedMap<String, String> files = new TreeMap<>();
        files.put(".gitignore", ".runink/\n/dags/\n/out/\n/herds/\n");
        files.put(Draft.scenarioFile(draft.name()), draft.scenario());
        files.put(Draft.contractFile(draft.name()), draft.contract());
        StringBuilder toml =
                new StringBuilder(
                        request.server().isEmpty() ? "" : entry("server", request.server()));
        toml.append(entry("herd", herd.name())).append(entry("project", draft.name()));
        // An apply removes the connections and defaults that the file omits.
        herd.connections().forEach((name, it) -> toml.append(connection(name, it, files)));
        if (!herd.parameters().isEmpty()) {
            toml.append("\n[parameters]\n");
            herd.parameters().forEach((name, value) -> toml.append(entry(name, value)));
        }
        files.put(EnvironmentFile.path(identifier(environment(herd).name())), toml.toString());
        return files;
    }

    /** Returns the table of a connection, and adds its certificates and host keys to the files. */
    private static String connection(
            String name, Connection connection, Map<String, String> files) {
        StringBuilder toml = new StringBuilder("\n[connections." + identifier(name) + "]\n");
        toml.append(entry("address", connection.address()));
        connection
                .options()
                .forEach((option, values) -> {
                    String text = String.join(", ", values);
                    boolean list =
                            values.size() != 1
                                    || List.of(Connection.SECRETS, Connection.HOSTS)
                                            .contains(option);
                    if (text.equals(connection.shown().get(option))) {
                        toml.append(entry(option, list ? values : text));
                    } else {
                        String file =
                                EnvironmentFile.DIRECTORY
                                        + "/"
                                        + identifier(name)
                                        + "."
                                        + identifier(option)
                                        + ".txt";
                        files.put(file, text);
                        toml.append(entry(option, file));
                    }
                });
        return toml.toString();
    }

    /** Names from other clients become keys and paths in the archive. Valid ones are unchanged. */
    private static String identifier(String name) {
        return name.replaceAll("[^\\w-]", "_");
    }

    /** JSON strings and arrays of strings are also TOML values. */
    private static String entry(String key, Object value) {
        return identifier(key) + " = " + Json.text(value) + "\n";
    }
}
