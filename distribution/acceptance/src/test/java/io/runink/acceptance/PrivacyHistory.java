package io.runink.acceptance;

import com.fasterxml.jackson.databind.JsonNode;
import io.runink.connector.postgres.PostgresServer;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Runs random pipelines over six persons, erases one, and compares the stored bytes with a model.
 * The model knows only whose marker is whose, which sinks reveal phone numbers, and the legal hold.
 */
final class PrivacyHistory {

    static final String LOGIN = "user=\"postgres\", secrets=[\"database\"], ca=\"ca.pem\"";

    /** Without policies, this is a warning. With policies, the engineer could not proceed. */
    private static final String NEEDS_APPROVAL = "RNK-CLI-037";

    /** The erased person is number 0, and has a second row that some contracts reject. */
    private static final List<Integer> PERSONS = List.of(1, 0, 2, 3, 4, 0, 5);

    final Set<String> violations = new LinkedHashSet<>();
    final List<GeneratedScenario> running = new ArrayList<>();
    boolean certified;

    private final String id;
    private final Random random;
    private final Runi runi;
    private final TestHerd herd;
    private final boolean held;
    private final boolean strict;
    private final Instant started = Instant.now().minusSeconds(1);
    private final PostgresServer database = PostgresServer.shared();
    private final Set<String> revealing = new TreeSet<>();
    private final List<String> tables = new ArrayList<>();
    private final StringBuilder responses = new StringBuilder();

    PrivacyHistory(int seed, Runi runi) {
        this.id = "h" + seed;
        // The first values of Random are similar for adjacent seeds.
        this.random = new Random(new SplittableRandom(seed).nextLong());
        this.runi = runi;
        this.herd = TestHerd.named(id, runi);
        this.held = random.nextInt(5) == 0;
        this.strict = random.nextBoolean();
    }

    void play() throws Exception {
        (strict ? herd.strict() : herd)
                .inThreads()
                .grant("hosts", "localhost:" + database.port())
                .grant("commands", "cat")
                .apply();
        herd.secret("database", PostgresServer.PASSWORD);
        runi.write("ca.pem", database.ca());
        writeSources(true);
        for (int i = 0; i < 2; i++) {
            submit(new GeneratedScenario(id + "p" + i, random, held, strict, !running.isEmpty()));
        }
        if (!tables.isEmpty() && random.nextBoolean()) {
            copyWithATask(tables.getFirst());
        }
        if (!running.isEmpty()) {
            erase();
        }
    }

    private void erase() throws Exception {
        Map<String, Set<String>> before = search();
        if (random.nextInt(4) > 0) {
            JsonNode plan = command("compliance", "erase", marker("key", 0), "--request").json();
            requireListed(plan, before, false);
            Runi.Result approval =
                    runi.run("compliance", "approve", plan.path("request").asText(), "--json");
            responses.append(approval.out());
            require(approval.exit() <= 1, "the approval failed: " + approval);
            Map<String, Set<String>> erased = search();
            requireRetained(before, erased);
            if (!held && random.nextBoolean()) {
                running.forEach(it -> run(it.name));
                search().forEach((place, markers) ->
                        require(
                                !hasPerson(markers)
                                        || hasPerson(erased.getOrDefault(place, Set.of())),
                                "the erased person has returned to " + place));
            }
        }
        writeSources(false);
        running.forEach(it -> run(it.name));
        JsonNode certificate = command("compliance", "erase", marker("key", 0), "--certify").json();
        certified = certificate.path("erased").asBoolean();
        requireListed(certificate, search(), certified && !held);
    }

    private void submit(GeneratedScenario scenario) throws IOException {
        runi.write(scenario.name + ".java", scenario.java());
        runi.write(scenario.name + ".dsl", scenario.dsl());
        Runi.Result compiled =
                command(
                        "compile",
                        "--scenario",
                        scenario.name + ".dsl",
                        "--out",
                        scenario.name + ".jar");
        if (compiled.exit() != 0 || compiled.toString().contains(NEEDS_APPROVAL)) {
            require(scenario.careless, "a safe scenario was refused: " + compiled + scenario.dsl());
            return;
        }
        run(scenario.name);
        running.add(scenario);
        revealing.addAll(scenario.revealing);
        tables.addAll(scenario.tables);
    }

    private void copyWithATask(String table) throws IOException {
        String copy = id + "_copy";
        runi.write("copy.sql", "CREATE TABLE " + copy + " AS SELECT * FROM " + table);
        runi.write(
                "copy.dsl",
                "Scenario: Copy\n@task(\"sql\", file=\"copy.sql\", on=\"%s\", reads=\"%s\", writes=\"%s\", %s)\n"
                        .formatted(
                                database.address(""),
                                database.address(table),
                                database.address(copy),
                                LOGIN));
        run("copy");
        tables.add(copy);
        if (revealing.contains(table)) {
            revealing.add(copy);
        }
    }

    /** Returns the markers outside the sources, and checks that each is permitted in its place. */
    private Map<String, Set<String>> search() throws Exception {
        StoredMarkers found =
                new StoredMarkers(Pattern.compile("marker" + id + "(key|email|phone)[0-9]"));
        found.searchFiles(runi.folder(), started);
        found.searchFiles(runi.home(), started);
        found.searchText("a response", responses.toString());
        for (String table : tables) {
            found.searchText(
                    table, database.query("SELECT t::text FROM " + table + " t").toString());
        }
        found.byPlace().keySet().removeIf(it -> it.startsWith(runi.folder() + "/data/"));
        found.byPlace()
                .forEach((place, markers) -> {
                    String output = output(place);
                    boolean rejected =
                            place.contains("/rejected/") || place.contains("/quarantine/");
                    String all = markers.toString();
                    require(!all.contains("email"), "an address is in " + place);
                    require(
                            !all.contains("phone") || revealing.contains(output),
                            "a phone number is in " + place);
                    require(
                            !all.contains("key") || rejected || !output.isEmpty(),
                            "a key is in " + place);
                });
        return found.byPlace();
    }

    /** An output with the person's values must be reported as erasable, held or not searched. */
    private void requireListed(JsonNode plan, Map<String, Set<String>> found, boolean gone) {
        require(plan.has("places"), "the search failed: " + plan);
        List<String> listed = new ArrayList<>();
        plan.path("unsearched").fieldNames().forEachRemaining(listed::add);
        for (JsonNode place : plan.path("places")) {
            if (!place.path("state").asText().equals("pseudonymised")) {
                listed.add(place.path("dataset").asText());
            }
        }
        found.forEach((place, markers) -> {
            if (hasPerson(markers)) {
                String output = output(place);
                require(!gone, "the erasure was certified, but the person is in " + place);
                require(
                        output.isEmpty()
                                || listed.stream()
                                        .anyMatch(it -> it.matches(".*\\b" + output + "\\b.*")),
                        (plan.toString().contains(output)
                                        ? "reported as pseudonymized: "
                                        : "not reported: ")
                                + place);
            }
        });
    }

    private void requireRetained(Map<String, Set<String>> before, Map<String, Set<String>> after) {
        before.forEach((place, markers) -> {
            for (String marker : markers) {
                boolean other = !hasPerson(Set.of(marker));
                if (other || (held && !output(place).isEmpty())) {
                    require(
                            after.getOrDefault(place, Set.of()).contains(marker),
                            (other ? "another person's" : "a held")
                                    + " row was deleted from "
                                    + place);
                }
            }
        });
    }

    /** Returns the table or output directory whose content a place is; empty for other places. */
    private String output(String place) {
        String parent = runi.folder() + "/out/";
        if (place.startsWith(parent) && !place.endsWith(StoredMarkers.NAME)) {
            return place.substring(parent.length(), place.indexOf('/', parent.length()));
        }
        return tables.contains(place) ? place : "";
    }

    private void writeSources(boolean withPerson) throws IOException {
        StringBuilder people = new StringBuilder("cid,email,phone,note,account,age\n");
        Set<String> tickets = new LinkedHashSet<>(List.of("value\n"));
        for (int row = 0; row < PERSONS.size(); row++) {
            int person = PERSONS.get(row);
            if (withPerson || person != 0) {
                people.append(
                        "%s,%s,%s,,a%d,%d\n"
                                .formatted(
                                        marker("key", person),
                                        marker("email", person),
                                        marker("phone", person),
                                        person,
                                        row < 5 ? 20 + row : 70));
                tickets.add(marker("email", person) + "\n");
            }
        }
        runi.write("data/people.csv", people.toString());
        runi.write("data/tickets.csv", String.join("", tickets));
        runi.write("data/orders.csv", "value\na0\na1\na2\na4\na5\n");
    }

    private String marker(String column, int person) {
        return "marker" + id + column + person;
    }

    private static boolean hasPerson(Set<String> markers) {
        return markers.stream().anyMatch(it -> it.endsWith("0"));
    }

    private void run(String scenario) {
        command("run", "--scenario", scenario + ".dsl").exits(0);
    }

    private Runi.Result command(String... arguments) {
        Runi.Result result = herd.run(Trade.concat(new String[] {"--json"}, arguments));
        responses.append(result);
        return result;
    }

    private void require(boolean condition, String violation) {
        if (!condition) {
            violations.add(violation.replace(runi.folder().getParent() + "/", ""));
        }
    }
}
