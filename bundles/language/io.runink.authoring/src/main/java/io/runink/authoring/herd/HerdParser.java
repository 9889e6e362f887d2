package io.runink.authoring.herd;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.toml.TomlMapper;
import io.runink.api.dag.Authority;
import io.runink.api.engine.Engine;
import io.runink.api.error.Location;
import io.runink.api.error.Outcome;
import io.runink.api.error.Problem;
import io.runink.api.herd.Herd;
import io.runink.api.herd.IsolationLevel;
import io.runink.api.runtime.RuntimeDefinition;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses a herd definition. */
public final class HerdParser {

    private static final String ROLE_EXAMPLE = "arn:aws:iam::123456789012:role/lake";

    /** The labels in which settings are stored, each with an example of its setting. */
    private static final SortedMap<String, String> RESERVED_LABELS =
            new TreeMap<>(
                    Map.of(
                            Herd.ENGINES, "engines = [\"big\"] in the table [grants]",
                            Herd.TRUSTED_ENGINES,
                                    "trusted-engines = [\"big\"] in the table [grants]",
                            Herd.ROLES, "roles = [\"" + ROLE_EXAMPLE + "\"] in the table [grants]",
                            Herd.RUNTIMES, "runtimes = [\"ml\"] in the table [grants]",
                            Herd.REUSE_SLICES, "reuse-slices = true in the table [policy]",
                            Herd.POSSIBLE_EXPOSURES,
                                    "possible-exposures = \"approve\" in the table [policy]"));

    /** Maximum length of a definition in characters. */
    static final int SIZE_MAX = 64 * 1024;

    /** Maximum number of labels per herd. */
    static final int LABELS_MAX = 64;

    private static final int LABEL_SIZE_MAX = 256;
    private static final long MEBIBYTE = 1024 * 1024;
    private static final long MEMORY_MIN = 64 * MEBIBYTE;
    private static final List<String> UNSUPPORTED_POLICIES = List.of("masking", "trusted-keys");
    private static final List<String> UNSUPPORTED_GRANTS = List.of("files", "secrets");

    /**
     * A program name to look up in the system directories, or an absolute path without {@code ..}.
     */
    private static final Pattern PROGRAM =
            Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.+-]{0,127}|(/[A-Za-z0-9_+][A-Za-z0-9_.+-]*)+");

    static final TomlMapper TOML = new TomlMapper();

    private final String file;
    private final HerdValues values;

    private HerdParser(String file, String text) {
        this.file = file;
        this.values = new HerdValues(new TomlKeyLocations(file, text));
    }

    public static Outcome<Herd> parse(String file, String text) {
        if (text.length() > SIZE_MAX) {
            return Outcome.refused(
                    HerdError.TOO_LARGE.at(
                            Location.of(file),
                            "the file has "
                                    + text.length()
                                    + " characters, but the limit is "
                                    + SIZE_MAX,
                            "limit the file to the herd's ID, labels, quota, policy and grants"));
        }
        String plain = text.startsWith("\uFEFF") ? text.substring(1) : text;
        HerdParser reader = new HerdParser(file, plain);
        return reader.herd(plain);
    }

    private Outcome<Herd> herd(String text) {
        JsonNode root;
        try {
            root = TOML.readTree(text);
        } catch (JacksonException e) {
            return Outcome.refused(syntax(file, e, text));
        }
        values.refuseUnknownKeys(
                root,
                "",
                List.of("id", "labels", "weight", "quota", "guaranteed", "policy", "grants"));
        String id = root.path("id").isTextual() ? root.path("id").textValue() : "";
        if (!Herd.validName(id)) {
            values.error(
                    HerdError.ID,
                    "id",
                    id.isEmpty() ? "the herd has no ID" : "'" + id + "' is not a valid herd ID",
                    "write id = \"my-herd\", using 1 to 63 characters from a-z, 0-9 and -,"
                            + " starting with a letter and not ending with a hyphen");
        }
        SortedMap<String, String> labels = labels(values.table(root, "labels"));
        int weight = values.count(root, "", "weight", 1, Herd.WEIGHT_MAX);
        Herd.Quota quota = quota(values.table(root, "quota"));
        Herd.Guarantee guaranteed = guaranteed(values.table(root, "guaranteed"), quota);
        JsonNode policy = values.table(root, "policy");
        IsolationLevel isolation = isolation(policy);
        boolean slicePerStep = values.flag(policy, "slice-per-step");
        boolean shared = shared(policy, slicePerStep);
        addPolicies(policy, labels);
        JsonNode grants = grants(values.table(root, "grants"));
        List<String> commands =
                values.granted(
                        grants,
                        "commands",
                        it -> PROGRAM.matcher(it).matches(),
                        "program names or absolute paths",
                        "python3");
        List<String> hosts =
                values.granted(
                        grants,
                        "hosts",
                        Authority::validHost,
                        "hosts with ports",
                        "db.example.org:5432");
        addGrants(grants, labels);
        return values.problems().isEmpty()
                ? Outcome.done(
                        new Herd(
                                id,
                                labels,
                                quota,
                                isolation,
                                slicePerStep,
                                commands,
                                hosts,
                                shared,
                                weight,
                                guaranteed))
                : Outcome.refused(values.problems());
    }

    private Optional<String> engines(JsonNode grants, String key) {
        List<String> engines =
                values.granted(grants, key, Engine::validName, "engine names", "big");
        return engines.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", engines));
    }

    private void addGrants(JsonNode grants, Map<String, String> labels) {
        engines(grants, "engines").ifPresent(it -> labels.put(Herd.ENGINES, it));
        engines(grants, "trusted-engines").ifPresent(it -> labels.put(Herd.TRUSTED_ENGINES, it));
        roles(grants).ifPresent(it -> labels.put(Herd.ROLES, it));
        runtimes(grants).ifPresent(it -> labels.put(Herd.RUNTIMES, it));
    }

    private Optional<String> runtimes(JsonNode grants) {
        List<String> names =
                values.granted(
                        grants, "runtimes", RuntimeDefinition::validName, "runtime names", "ml");
        return names.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", names));
    }

    private Optional<String> roles(JsonNode grants) {
        List<String> roles =
                values.granted(grants, "roles", Authority::validRole, "role ARNs", ROLE_EXAMPLE);
        return roles.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", roles));
    }

    static Problem syntax(String file, JacksonException e, String text) {
        JsonLocation at = e.getLocation();
        String line =
                at == null
                        ? ""
                        : text.lines().skip(Math.max(at.getLineNr() - 1, 0)).findFirst().orElse("");
        return HerdError.SYNTAX.at(
                at == null
                        ? Location.of(file)
                        : new Location(
                                file, Math.max(at.getLineNr(), 0), Math.max(at.getColumnNr(), 0)),
                "invalid TOML: " + e.getOriginalMessage().lines().findFirst().orElse(""),
                line.indexOf('\u00A0') >= 0
                        ? "replace the no-break space (U+00A0) on this line with a space"
                        : "correct the syntax, see https://toml.io");
    }

    private SortedMap<String, String> labels(JsonNode table) {
        SortedMap<String, String> labels = new TreeMap<>();
        for (var entry : table.properties()) {
            JsonNode label = entry.getValue();
            if (!label.isTextual() || label.textValue().length() > LABEL_SIZE_MAX) {
                values.invalid(
                        "labels." + entry.getKey(),
                        label,
                        "a string of at most " + LABEL_SIZE_MAX + " characters",
                        "enclose it in double quotes");
            } else {
                labels.put(entry.getKey(), label.textValue());
            }
        }
        RESERVED_LABELS.forEach((label, setting) -> {
            if (labels.containsKey(label)) {
                values.error(
                        HerdError.VALUE,
                        "labels",
                        "'" + label + "' is reserved and cannot be a label",
                        "specify " + setting);
            }
        });
        if (table.size() > LABELS_MAX) {
            values.error(
                    HerdError.VALUE,
                    "labels",
                    "the herd has " + table.size() + " labels, but the limit is " + LABELS_MAX,
                    "specify fewer labels");
        }
        return labels;
    }

    private Herd.Quota quota(JsonNode table) {
        values.refuseUnknownKeys(table, "quota.", List.of("slices", "cpu", "memory", "storage"));
        Herd.Quota standard = Herd.Quota.STANDARD;
        int slices = values.count(table, "quota.", "slices", standard.slices(), Integer.MAX_VALUE);
        int cpu = values.cores(table, "quota.", standard.cpuMillis());
        long memory = values.amount(table, "quota.", "memory", MEMORY_MIN, standard.memoryBytes());
        long storage =
                values.amount(
                        table,
                        "quota.",
                        "storage",
                        Herd.Quota.STORAGE_MIN,
                        standard.storageBytes());
        return new Herd.Quota(slices, cpu, memory, storage);
    }

    private Herd.@Nullable Guarantee guaranteed(JsonNode table, Herd.Quota quota) {
        values.refuseUnknownKeys(table, "guaranteed.", List.of("slices", "cpu", "memory"));
        int slices = values.count(table, "guaranteed.", "slices", 0, Integer.MAX_VALUE);
        int cpu = values.cores(table, "guaranteed.", 0);
        long memory = values.amount(table, "guaranteed.", "memory", MEMORY_MIN, 0);
        if (slices > quota.slices() || cpu > quota.cpuMillis() || memory > quota.memoryBytes()) {
            values.error(
                    HerdError.VALUE,
                    "guaranteed",
                    "the guarantee exceeds the quota",
                    "raise the quota, or lower the guarantee");
        }
        return slices == 0 && cpu == 0 && memory == 0
                ? null
                : new Herd.Guarantee(slices, cpu, memory);
    }

    private IsolationLevel isolation(JsonNode table) {
        List<String> names =
                new ArrayList<>(
                        List.of(
                                "isolation",
                                "slice-per-step",
                                "shared-slice",
                                "reuse-slices",
                                "possible-exposures",
                                Herd.PERSONAL_DATA));
        names.addAll(UNSUPPORTED_POLICIES);
        values.refuseUnknownKeys(table, "policy.", names);
        for (String name : UNSUPPORTED_POLICIES) {
            if (table.has(name)) {
                values.notSupported("policy." + name);
            }
        }
        JsonNode node = table.path("isolation");
        if (node.isMissingNode()) {
            return IsolationLevel.FULL;
        }
        List<String> levels =
                Arrays.stream(IsolationLevel.values()).map(IsolationLevel::text).toList();
        if (!node.isTextual() || !levels.contains(node.textValue())) {
            values.invalid(
                    "policy.isolation",
                    node,
                    "one of " + String.join(", ", levels),
                    "write isolation = \"full\"");
            return IsolationLevel.FULL;
        }
        return IsolationLevel.parse(node.textValue());
    }

    /** Adds the policies that are stored as labels. */
    private void addPolicies(JsonNode policy, Map<String, String> labels) {
        choice(policy, Herd.PERSONAL_DATA, Herd.MASKED, "clear")
                .ifPresent(it -> labels.put(Herd.PERSONAL_DATA, it));
        choice(policy, "possible-exposures", "approve", "report")
                .ifPresent(it -> labels.put(Herd.POSSIBLE_EXPOSURES, it));
        if (policy.has("reuse-slices")) {
            labels.put(Herd.REUSE_SLICES, Boolean.toString(values.flag(policy, "reuse-slices")));
        }
    }

    private Optional<String> choice(JsonNode policy, String name, String strict, String lenient) {
        JsonNode node = policy.path(name);
        if (node.isMissingNode()) {
            return Optional.empty();
        }
        if (!List.of(strict, lenient).contains(node.asText())) {
            values.invalid(
                    "policy." + name,
                    node,
                    strict + " or " + lenient,
                    "write " + name + " = \"" + strict + "\"");
        }
        return Optional.ofNullable(node.textValue());
    }

    private boolean shared(JsonNode policy, boolean slicePerStep) {
        boolean shared = values.flag(policy, "shared-slice");
        if (slicePerStep && shared) {
            values.invalid(
                    "policy.shared-slice",
                    policy.path("shared-slice"),
                    "false when slice-per-step = true",
                    "remove one of them");
        }
        return shared;
    }

    /** Validates the keys of the grants table and returns it. */
    private JsonNode grants(JsonNode table) {
        List<String> names =
                new ArrayList<>(
                        List.of(
                                "commands",
                                "hosts",
                                "engines",
                                "trusted-engines",
                                "roles",
                                "runtimes"));
        names.addAll(UNSUPPORTED_GRANTS);
        values.refuseUnknownKeys(table, "grants.", names);
        for (String name : UNSUPPORTED_GRANTS) {
            if (table.has(name)) {
                values.notSupported("grants." + name);
            }
        }
        return table;
    }
}
