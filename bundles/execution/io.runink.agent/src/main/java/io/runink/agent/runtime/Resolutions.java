package io.runink.agent.runtime;

import io.runink.api.runtime.RuntimeLock.Artifact;
import io.runink.json.Json;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Reads the packages that micromamba and pip have chosen. The components have the names of the JSON
 * keys. The caller validates the values by parsing the lock.
 */
final class Resolutions {

    private record CondaReport(@Nullable Actions actions) {}

    private record Actions(@Nullable List<CondaPackage> LINK) {}

    private record CondaPackage(String url, String subdir, String fn, String sha256) {}

    /** The format is specified in "Installation Report" in the documentation of pip. */
    private record PipReport(List<Wheel> install, PipEnvironment environment) {}

    private record PipEnvironment(String python_version) {}

    private record Wheel(Metadata metadata, Download download_info) {}

    private record Metadata(String name, String version) {}

    private record Download(@Nullable Archive archive_info) {}

    private record Archive(@Nullable String hash, @Nullable Hashes hashes) {}

    private record Hashes(@Nullable String sha256) {}

    private Resolutions() {}

    /** Returns the packages in installation order, without the mirror's address. */
    static List<Artifact> conda(byte[] json, List<String> channels) {
        Actions actions = Json.read(json, CondaReport.class).actions();
        if (actions == null || actions.LINK() == null) {
            throw new IllegalArgumentException("micromamba chose no packages");
        }
        return actions.LINK().stream()
                .map(it -> new Artifact(directory(it, channels) + it.fn(), it.sha256()))
                .toList();
    }

    private static String directory(CondaPackage chosen, List<String> channels) {
        return channels.stream()
                .map(it -> it + "/" + chosen.subdir() + "/")
                .filter(it -> chosen.url().contains("/" + it))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException(chosen.fn() + " is in no listed channel"));
    }

    static String python(byte[] json) {
        return Json.read(json, PipReport.class).environment().python_version();
    }

    static List<Artifact> pip(byte[] json) {
        return Json.read(json, PipReport.class).install().stream()
                .map(it ->
                        new Artifact(
                                it.metadata().name().toLowerCase(Locale.ROOT)
                                        + ("==" + it.metadata().version()),
                                sha256(it)))
                .sorted(Comparator.comparing(Artifact::id))
                .toList();
    }

    private static String sha256(Wheel wheel) {
        Archive archive = wheel.download_info().archive_info();
        if (archive != null && archive.hashes() != null && archive.hashes().sha256() != null) {
            return archive.hashes().sha256();
        }
        if (archive != null && archive.hash() != null && archive.hash().startsWith("sha256=")) {
            return archive.hash().substring("sha256=".length());
        }
        throw new IllegalArgumentException(
                "the index has no SHA-256 for " + wheel.metadata().name());
    }
}
