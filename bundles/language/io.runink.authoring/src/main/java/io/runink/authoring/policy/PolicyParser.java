package io.runink.authoring.policy;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.toml.TomlMapper;
import io.runink.api.access.AccessRequest;
import io.runink.api.access.Action;
import io.runink.api.access.Policy;
import io.runink.api.access.PolicyReader.Expected;
import io.runink.api.access.PolicyReader.PolicyFile;
import io.runink.api.access.Principal;
import io.runink.api.access.Role;
import io.runink.api.contract.DataType;
import io.runink.api.error.EditDistance;
import io.runink.api.error.Location;
import io.runink.api.error.Outcome;
import io.runink.api.error.Problem;
import io.runink.api.herd.Herd;
import io.runink.cel.CelException;
import io.runink.cel.CelExpression;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Parses a policy file. */
public final class PolicyParser {

    /** Maximum file length in characters, enough for a few thousand rules. */
    private static final int SIZE_MAX = 256 * 1024;

    private static final TomlMapper TOML = new TomlMapper();

    private final String file;
    private final List<String> lines;
    private final List<Problem> problems = new ArrayList<>();
    private final SortedMap<String, List<String>> roles = new TreeMap<>();

    private PolicyParser(String file, String text) {
        this.file = file;
        this.lines = text.lines().map(String::strip).toList();
    }

    public static Outcome<PolicyFile> parse(String file, String text) {
        if (text.length() > SIZE_MAX) {
            return Outcome.refused(
                    PolicyError.SYNTAX.at(
                            Location.of(file),
                            "the file has "
                                    + text.length()
                                    + " characters, but the limit is "
                                    + SIZE_MAX,
                            "use roles instead of individual actions"));
        }
        try {
            String plain = text.startsWith("\uFEFF") ? text.substring(1) : text;
            return new PolicyParser(file, plain).policy(TOML.readTree(plain));
        } catch (JacksonException e) {
            JsonLocation at = e.getLocation();
            return Outcome.refused(
                    PolicyError.SYNTAX.at(
                            at == null
                                    ? Location.of(file)
                                    : new Location(file, Math.max(at.getLineNr(), 0), 0),
                            "invalid TOML: "
                                    + e.getOriginalMessage().lines().findFirst().orElse(""),
                            "correct the syntax, see https://toml.io"));
        }
    }

    private Outcome<PolicyFile> policy(JsonNode root) {
        refuseUnknownKeys(root, Location.of(file), "herd", "roles", "permit", "forbid", "expect");
        String herd = root.path("herd").asText();
        if (!herd.equals(Policy.ALL) && !Herd.validName(herd)) {
            invalid(
                    Location.of(file),
                    "herd",
                    "a herd name, or \"*\" for all herds",
                    "start the file with herd = \"my-herd\"");
        }
        for (var role : root.path("roles").properties()) {
            role(role.getKey(), role.getValue());
        }
        List<Policy.Rule> rules = new ArrayList<>();
        for (String kind : List.of("forbid", "permit")) {
            int number = 0;
            for (JsonNode rule : root.path(kind)) {
                rules.add(rule(rule, kind.equals("permit"), place(kind, number++)));
            }
        }
        List<Expected> expected = new ArrayList<>();
        int number = 0;
        for (JsonNode golden : root.path("expect")) {
            expected(golden, herd, place("expect", number++), expected);
        }
        return problems.isEmpty()
                ? Outcome.done(new PolicyFile(new Policy(herd, roles, rules), expected))
                : Outcome.refused(problems);
    }

    /**
     * Returns the location of the nth table of an array, or of the file if other syntax is used.
     */
    private Location place(String table, int number) {
        int left = number;
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).replace(" ", "").startsWith("[[" + table + "]]") && left-- == 0) {
                return new Location(file, i + 1, 0);
            }
        }
        return Location.of(file);
    }

    private void role(String name, JsonNode actions) {
        Location place = Location.of(file);
        if (name.contains(".") || Role.parse(name).isPresent()) {
            invalid(
                    place,
                    "roles." + name,
                    "a name that has no dot and is not a built-in role",
                    "choose another name");
        }
        List<String> named = texts(actions, "roles." + name, place);
        named.stream()
                .filter(it -> Action.parse(it).isEmpty())
                .forEach(it -> unknownAction(it, actions(), place));
        roles.put(name, named);
    }

    private Policy.Rule rule(JsonNode rule, boolean permits, Location place) {
        refuseUnknownKeys(rule, place, "who", "what", "when");
        List<String> who = texts(rule.path("who"), "who", place);
        List<String> what = texts(rule.path("what"), "what", place);
        who.stream()
                .filter(it -> !named(it))
                .forEach(it ->
                        invalid(
                                place,
                                "who",
                                "a list of names without spaces, or of groups such as"
                                        + " \"group:Finance\"",
                                "correct the name"));
        List<String> words =
                Stream.of(
                                List.of(Policy.ALL),
                                List.copyOf(roles.keySet()),
                                Arrays.stream(Role.values()).map(Role::text).toList(),
                                actions())
                        .flatMap(List::stream)
                        .toList();
        what.stream()
                .filter(it -> !words.contains(it))
                .forEach(it -> unknownAction(it, words, place));
        String when = rule.path("when").asText("");
        if (!when.isBlank()) {
            condition(when, place);
        } else if (rule.has("when")) {
            // Treating a blank value as no condition would make the rule always apply.
            invalid(
                    place,
                    "when",
                    "a string that contains a condition",
                    "specify a condition, or remove 'when'");
        }
        return new Policy.Rule(permits, who, what, when);
    }

    private static boolean named(String who) {
        return who.startsWith(Principal.GROUP)
                ? Principal.validGroup(who.substring(Principal.GROUP.length()))
                : Principal.validName(who);
    }

    private static List<String> actions() {
        return Arrays.stream(Action.values())
                .filter(it -> it != Action.RUN_WORK)
                .map(Action::text)
                .toList();
    }

    private void condition(String when, Location place) {
        String wrong;
        try {
            DataType type = CelExpression.compile(when, AccessRequest.VARIABLES).type();
            if (type.kind() == DataType.Kind.BOOLEAN) {
                return;
            }
            wrong = "it has type " + type + ", expected boolean";
        } catch (CelException e) {
            wrong = e.getMessage();
        }
        problems.add(
                PolicyError.CONDITION.at(
                        place,
                        "'when' is invalid: " + wrong,
                        "use a comparison on who, what, herd, on (strings) or at (a timestamp)"));
    }

    private void expected(JsonNode golden, String herd, Location place, List<Expected> into) {
        refuseUnknownKeys(golden, place, "who", "groups", "what", "herd", "on", "at", "decision");
        List<String> groups =
                golden.has("groups") ? texts(golden.path("groups"), "groups", place) : List.of();
        String who = golden.path("who").asText();
        String decision = golden.path("decision").asText();
        Action what = Action.parse(golden.path("what").asText()).orElse(null);
        if (what == null) {
            unknownAction(golden.path("what").asText(), actions(), place);
        }
        if (!Principal.validName(who)) {
            invalid(place, "who", "a user name", "write who = \"alice@example.com\"");
        }
        if (!List.of("permit", "forbid").contains(decision)) {
            invalid(place, "decision", "\"permit\" or \"forbid\"", "write decision = \"permit\"");
        }
        Instant at = Instant.EPOCH;
        try {
            at = Instant.parse(golden.path("at").asText(Instant.EPOCH.toString()));
        } catch (DateTimeException e) {
            invalid(place, "at", "a timestamp", "write at = 2026-01-31T09:30:00Z");
        }
        if (what != null && problems.isEmpty()) {
            AccessRequest request =
                    new AccessRequest(
                            Principal.user(who, groups),
                            what,
                            golden.path("herd").asText(herd),
                            golden.path("on").asText(""),
                            at);
            into.add(new Expected(request, decision.equals("permit"), place.line()));
        }
    }

    private List<String> texts(JsonNode node, String key, Location place) {
        List<String> texts = new ArrayList<>();
        node.forEach(it -> texts.add(it.isTextual() ? it.textValue() : ""));
        if (!node.isArray() || texts.isEmpty() || texts.contains("")) {
            invalid(place, key, "a list of strings", "write " + key + " = [\"…\"]");
        }
        return texts;
    }

    private void refuseUnknownKeys(JsonNode table, Location place, String... names) {
        List<String> all = List.of(names);
        for (var entry : table.properties()) {
            String name = entry.getKey();
            if (!all.contains(name)) {
                problems.add(
                        PolicyError.UNKNOWN_KEY.at(
                                place, "unknown key '" + name + "'", remedy(name, all)));
            }
        }
    }

    private void unknownAction(String word, List<String> words, Location place) {
        problems.add(
                PolicyError.UNKNOWN_ACTION.at(
                        place,
                        "'"
                                + word
                                + "' is not a known action"
                                + (words.contains(Policy.ALL) ? " or role" : ""),
                        remedy(word, words)));
    }

    private static String remedy(String word, List<String> words) {
        return EditDistance.nearest(word, words)
                .map(near -> "did you mean '" + near + "'?")
                .orElse("use " + String.join(", ", words));
    }

    private void invalid(Location place, String key, String expected, String remedy) {
        problems.add(PolicyError.VALUE.at(place, "'" + key + "' is not " + expected, remedy));
    }
}
