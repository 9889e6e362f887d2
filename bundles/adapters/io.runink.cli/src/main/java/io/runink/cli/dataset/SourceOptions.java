package io.runink.cli.dataset;

import io.runink.service.preview.DatasetLocation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Option;

/** The options that specify which herd reads a dataset, and how. */
final class SourceOptions {

    @Option(
            names = "--herd",
            paramLabel = "NAME",
            description = "Herd whose slices read the dataset, if there are several herds.")
    String herd = "";

    @Option(
            names = {"--with", "--option"},
            paramLabel = "KEY=VALUE",
            description =
                    "Option for reading the data, as on a scenario's source, such as"
                            + " header-line=2, encoding=windows-1252 or tls=off. Repeatable.")
    Map<String, String> with = new LinkedHashMap<>();

    @Option(
            names = "--user",
            paramLabel = "NAME",
            description = "User name for the database or other external system.")
    String user = "";

    @Option(
            names = "--secret",
            paramLabel = "NAME",
            description =
                    "Name of the herd's secret that contains the password (see 'runi secrets"
                            + " put').")
    String secret = "";

    DatasetLocation locate(String uri) {
        return new DatasetLocation(herd, uri, values());
    }

    Map<String, List<String>> values() {
        Map<String, List<String>> values = new TreeMap<>();
        with.forEach((key, value) -> values.put(key, List.of(value)));
        if (!user.isEmpty()) {
            values.put("user", List.of(user));
        }
        if (!secret.isEmpty()) {
            values.put("secrets", List.of(secret));
        }
        return values;
    }
}
