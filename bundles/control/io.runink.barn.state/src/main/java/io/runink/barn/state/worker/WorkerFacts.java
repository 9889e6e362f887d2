package io.runink.barn.state.worker;

import static io.runink.api.barn.Facts.PARTS;

import io.runink.api.barn.BarnImage;
import io.runink.api.barn.BarnRecord;
import io.runink.api.barn.Fact;
import io.runink.api.barn.Facts;
import io.runink.api.barn.SharedSettings;
import io.runink.api.plan.Assignment;
import io.runink.json.Json;
import io.runink.support.Sha256;
import io.runink.support.home.FileKind;
import io.runink.support.home.PartFile;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which facts a restricted worker may change: its own settings, and the index entries of
 * its runs' files.
 *
 * <p>A worker may publish files after its run has ended or moved. A fact therefore records the part
 * that it had in a run, for as long as the Barn retains that run.
 */
public record WorkerFacts(String node, BarnImage image) {

    /** The role of the node of a run's latest attempt. */
    private static final String AGENT = "agent";

    /** The role of a guest, or of the node of an earlier attempt. */
    private static final String HELPER = "helper";

    private static final String FILE = "files/path/";

    /** Counters that only make concurrent changes conflict. */
    private static final Set<String> COUNTERS =
            Set.of("files/epoch", SharedSettings.PREFIX + "version");

    private static final String DELETED = "-";
    private static final Pattern VERSION = Pattern.compile("(-|[0-9a-f]{64})( \\d{1,18}){3}");

    /** A run's ID, the number of an attempt, and an extension or the name of a log. */
    private static final Pattern NAME =
            Pattern.compile(
                    "(?<attempt>(?<run>\\d{8}-\\d{6}-[0-9a-z]+)(-a\\d+)?)(?<rest>[./][^/]{1,200})");

    boolean permits(Fact fact) {
        String key = fact.key();
        String value = fact.value();
        if (Objects.equals(fact.seen(), value)) {
            // This is only a condition.
            return true;
        }
        if (key.startsWith(FILE)) {
            return value != null
                    && VERSION.matcher(value).matches()
                    && mayPublish(key.substring(FILE.length()), digest(value));
        }
        if (COUNTERS.contains(key)) {
            return Long.toString(
                            Long.parseLong(image.governance().facts().getOrDefault(key, "0")) + 1)
                    .equals(value);
        }
        return key.startsWith(SharedSettings.PREFIX + SharedSettings.NODE + node + "/")
                || (key.equals(SharedSettings.PREFIX + SharedSettings.IMPORTED + node)
                        && "true".equals(value));
    }

    private boolean mayPublish(String path, String digest) {
        return FileKind.isReplicated(path)
                && Stream.of(FileKind.values())
                        .anyMatch(kind ->
                                name(kind, path)
                                        .filter(it -> mayPublish(kind, it, digest))
                                        .isPresent());
    }

    private static Optional<Matcher> name(FileKind kind, String path) {
        boolean parts = kind == FileKind.LINEAGE && path.endsWith(PartFile.ENDING);
        String directory = kind.replicated() + "/" + (parts ? PartFile.DIRECTORY : "");
        return Optional.of(path)
                .filter(it -> it.startsWith(directory))
                .map(it -> NAME.matcher(it.substring(directory.length())))
                .filter(Matcher::matches);
    }

    private boolean mayPublish(FileKind kind, Matcher name, String digest) {
        Assignment current = image.assignments().get(name.group("run"));
        List<String> part = part(name.group("run"));
        if (part.isEmpty() || name.group("rest").startsWith("/") != (kind == FileKind.LOGS)) {
            return false;
        }
        boolean agent = part.contains(AGENT);
        boolean live = current != null && current.stagingName().equals(name.group("attempt"));
        boolean removal = digest.equals(DELETED) && (agent || !live);
        return switch (kind) {
            case LINEAGE, ROWS, QUARANTINE ->
                    agent && name.group("attempt").equals(name.group("run"));
            case LOGS -> true;
            case STAGED -> removal || (agent && live);
            // Voting nodes execute an undo entry with the secrets of its herd.
            case UNDO ->
                    removal
                            || (name.group("rest").equals(".json")
                                    && (part.contains(digest)
                                            || (current != null
                                                    && agent
                                                    && live
                                                    && digest.equals(
                                                            Sha256.hex(Json.bytes(current))))));
            case CONTRACTS, DAGS, ERASURES, HISTORY, PROFILES, SHARED -> false;
        };
    }

    /** Returns the worker's role in a run, followed by its digests; empty if it had none. */
    private List<String> part(String run) {
        String value = image.governance().facts().get(PARTS + run + "/" + node);
        return value == null ? List.of() : List.of(value.split(" ", -1));
    }

    private static String digest(String version) {
        return version.substring(0, version.indexOf(' '));
    }

    /** Returns the records of this worker's command, with the digests of its undo entries. */
    public List<BarnRecord> withDigests(List<BarnRecord> records) {
        List<BarnRecord> all = new ArrayList<>(records);
        for (BarnRecord record : records) {
            if (record instanceof BarnRecord.FactPut(String key, String value)
                    && key.startsWith(FILE)
                    && value != null
                    && !value.startsWith(DELETED)) {
                name(FileKind.UNDO, key.substring(FILE.length()))
                        .map(it -> it.group("run"))
                        .filter(run -> !part(run).contains(digest(value)))
                        .ifPresent(run ->
                                all.add(
                                        new BarnRecord.FactPut(
                                                PARTS + run + "/" + node,
                                                String.join(" ", part(run))
                                                        + " "
                                                        + digest(value))));
            }
        }
        return all;
    }

    /** Returns the records of any command, with the roles that result from them. */
    public static List<BarnRecord> withRoles(List<BarnRecord> records, BarnImage image) {
        Map<String, @Nullable String> changes = new TreeMap<>();
        boolean restricted = Facts.restrictsWorkers(image);
        for (BarnRecord record : records) {
            switch (record) {
                case BarnRecord.Assigned(Assignment it) when restricted ->
                        assign(it.run(), it.agent(), it.guests().values(), image, changes);
                case BarnRecord.RunMoved it when restricted ->
                        assign(it.run(), it.node(), List.of(), image, changes);
                case BarnRecord.FactPut it when it.key().equals(Facts.RESTRICTED_WORKERS) -> {
                    Facts.under(PARTS, image)
                            .keySet()
                            .forEach(key -> changes.put(PARTS + key, null));
                    image.assignments().values().stream()
                            .filter(_ -> it.value() != null)
                            .forEach(open ->
                                    assign(
                                            open.run(),
                                            open.agent(),
                                            open.guests().values(),
                                            image,
                                            changes));
                }
                default -> {}
            }
        }
        List<BarnRecord> all = new ArrayList<>();
        changes.forEach((key, value) -> all.add(new BarnRecord.FactPut(key, value)));
        all.addAll(records);
        return all;
    }

    private static void assign(
            String run,
            String agent,
            Collection<String> guests,
            BarnImage image,
            Map<String, @Nullable String> changes) {
        Facts.under(PARTS, image).keySet().stream()
                .filter(it -> !image.runs().containsKey(it.split("/", 2)[0]))
                .forEach(it -> changes.put(PARTS + it, null));
        SortedMap<String, String> parts = Facts.under(PARTS + run + "/", image);
        Stream.concat(Stream.of(agent), guests.stream())
                .forEach(it -> parts.putIfAbsent(it, HELPER));
        parts.forEach((name, value) ->
                changes.put(
                        PARTS + run + "/" + name,
                        value.replaceFirst("[a-z]+", name.equals(agent) ? AGENT : HELPER)));
    }
}
