package io.runink.acceptance;

import com.fasterxml.jackson.databind.JsonNode;
import io.runink.acceptance.ExternalSinks.Target;
import io.runink.acceptance.GeneratedScenario.Reader;
import io.runink.acceptance.Violations.Kind;
import io.runink.connector.postgres.PostgresServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs random pipelines over six persons, erases one, and compares the stored bytes with a model.
 * The model knows only whose marker is whose, which sinks reveal phone numbers, and the legal hold.
 */
final class PrivacyHistory implements GeneratedHistory {

    /** Without policies, this is a warning. With policies, the engineer could not proceed. */
    private static final String NEEDS_APPROVAL = "RNK-CLI-037";

    /** The erased person is number 0, and has a second row that some contracts reject. */
    private static final List<Integer> PERSONS = List.of(1, 0, 2, 3, 4, 0, 5);

    /** A refresh, attestations, and those of the outputs that were traced from attested sources. */
    private static final int REMEDIES_MAX = 3;

    private final Violations violations;
    private final List<GeneratedScenario> running = new ArrayList<>();
    private boolean approved;
    private boolean certified;

    private final String id;
    private final Random random;
    private final Runi runi;
    private final TestHerd herd;
    private final boolean held;
    private final boolean strict;
    private final boolean changesInput;
    private final SourceLayout layout;
    private final Instant started = Instant.now().minusSeconds(1);
    private final PostgresServer database = PostgresServer.shared();
    private final Set<String> revealing = new TreeSet<>();
    private final Map<String, Target> external = new TreeMap<>();
    private final Target postgres;
    private final Target other;
    private final StringBuilder responses = new StringBuilder();
    private int submitted;
    private final @Nullable CapturedPeople captured;

    /** The output that only a reader has put under legal hold; empty for none. */
    private String heldByReader = "";

    PrivacyHistory(int seed, Runi runi, ExternalSinks sinks, Violations violations)
            throws IOException {
        this.violations = violations;
        this.postgres = sinks.target("postgres");
        this.other = sinks.target(ExternalSinks.OTHERS.get(seed % ExternalSinks.OTHERS.size()));
        this.id = "h" + seed;
        // The first values of Random are similar for adjacent seeds.
        this.random = new Random(new SplittableRandom(seed).nextLong());
        this.runi = runi;
        this.herd = TestHerd.named(id, runi);
        this.held = random.nextInt(5) == 0;
        this.changesInput = seed % 4 == 1;
        // The second term varies the external sink with which a layout is combined.
        SourceLayout[] layouts = SourceLayout.values();
        this.layout = layouts[seed % 3 == 0 ? (seed / 3 + seed / 21) % layouts.length : 0];
        this.strict = random.nextBoolean();
        this.captured =
                seed % 4 == 2 && !held
                        ? new CapturedPeople(sinks.logical(), id, seed % 8 == 2)
                        : null;
    }

    @Override
    public boolean certified() {
        return certified;
    }

    @Override
    public String describe() {
        return running.stream()
                .flatMap(it -> it.files.values().stream())
                .collect(Collectors.joining("\n"));
    }

    @Override
    public void close() throws SQLException {
        if (captured != null) {
            captured.dropSlots();
        }
    }

    @Override
    public void play() throws Exception {
        (strict ? herd.strict() : herd)
                .inThreads()
                .grant(
                        "hosts",
                        Stream.concat(
                                        Stream.of(postgres, other)
                                                .flatMap(it -> it.hosts().stream()),
                                        Stream.ofNullable(captured).map(CapturedPeople::host))
                                .toArray(String[]::new))
                .grant("commands", "cat", "python3")
                .grant("runtimes", "ml")
                .apply();
        herd.secret("database", PostgresServer.PASSWORD);
        if (!other.password().isEmpty()) {
            herd.secret("other", other.password());
        }

        if (captured != null) {
            // The snapshot is empty, so every person arrives through the log.
            captured.create(runi, database);
            run(captured.name());
        }
        writeSources(true);
        Reader first = held ? Reader.HELD : Reader.COMPLETE;
        // Some scenarios are refused, and a history without any would test little.
        for (int attempt = 0; attempt < 3 && running.isEmpty(); attempt++) {
            submit(first);
        }
        submit(running.isEmpty() || held || random.nextBoolean() ? first : careless());
        String table =
                external.keySet().stream()
                        .filter(it -> postgres.equals(external.get(it)))
                        .findFirst()
                        .orElse("");
        if (!table.isEmpty() && random.nextBoolean()) {
            copyWithATask(table);
        }
        if (!held && random.nextInt(5) == 0) {
            holdAnOutput();
        }
        if (!table.isEmpty() && random.nextBoolean()) {
            export(table);
        }
        if (captured != null) {
            external.put(captured.name(), postgres);
        }
        if (!running.isEmpty()) {
            if (changesInput) {
                runWithAnotherInput(running.getFirst());
            }
            erase();
        }
    }

    /** Afterward, no latest run may declare that the first input has personal data. */
    private void runWithAnotherInput(GeneratedScenario scenario) throws Exception {
        layout.write(runi.folder(), "data/others", people(false));
        command(
                        "run",
                        "--scenario",
                        scenario.name + ".dsl",
                        "--input",
                        scenario.people + "=" + layout.uri("data/others"))
                .exits(0);
    }

    /** Other herds permit rejected rows that a contract without marks does not hide. */
    private Reader careless() {
        List<Reader> readers =
                List.of(
                        Reader.WITHOUT_KEY,
                        Reader.ANONYMOUS,
                        Reader.WITHOUT_MARKS,
                        Reader.WITHOUT_MARKS);
        Reader reader = readers.get(random.nextInt(strict ? readers.size() : 2));
        // Without a header, a contract cannot omit columns.
        return reader == Reader.ANONYMOUS && layout == SourceLayout.NO_HEADER
                ? Reader.WITHOUT_KEY
                : reader;
    }

    private void erase() throws Exception {
        Map<String, Set<String>> before = search();
        if (random.nextInt(4) > 0) {
            JsonNode plan = command("compliance", "erase", marker("key", 0), "--request").json();
            requireListed(plan, before);
            Runi.Result approval =
                    runi.run("compliance", "approve", plan.path("request").asText(), "--json");
            responses.append(approval.out());
            approved = true;
            require(approval.exit() <= 1, "the approval failed: " + approval);
            Map<String, Set<String>> erased = search();
            requireRetained(before, erased);
            if (!heldByReader.isEmpty()) {
                running.forEach(it -> run(it.name));
                requireRetained(before, search());
            }
            if (!held && heldByReader.isEmpty() && random.nextBoolean()) {
                capture(true);
                running.forEach(it -> run(it.name));
                if (random.nextBoolean()) {
                    submit(random.nextBoolean() ? Reader.HELD : careless());
                }
                search().forEach((place, markers) ->
                        require(
                                !hasPerson(markers)
                                        || hasPerson(erased.getOrDefault(place, Set.of())),
                                "the erased person has returned to " + place));
            }
        }
        writeSources(false);
        running.forEach(it -> run(it.name));
        JsonNode certificate = certify();
        if (!certified && !GeneratedProject.RELEASED) {
            closeGaps(certificate);
        }
    }

    private JsonNode certify() throws Exception {
        JsonNode certificate = command("compliance", "erase", marker("key", 0), "--certify").json();
        certified = certificate.path("erased").asBoolean();
        requireListed(certificate, search());
        return certificate;
    }

    /** Once no stored byte has the person, the printed remedies must lead to a certificate. */
    private void closeGaps(JsonNode first) throws Exception {
        JsonNode plan = first;
        if (!approved) {
            String request =
                    command("compliance", "erase", marker("key", 0), "--request")
                            .json()
                            .path("request")
                            .asText();
            runi.run("compliance", "approve", request);
            plan = certify();
        }
        for (int round = 0; round < REMEDIES_MAX && !certified; round++) {
            List<String> commands =
                    OperatedHerd.items(plan.path("remedies"))
                            .map(JsonNode::asText)
                            .distinct()
                            .toList();
            if (commands.stream().anyMatch(it -> it.startsWith("runi refresh"))) {
                runi.run("refresh", "--herd", id);
            } else if (search().entrySet().stream()
                    .anyMatch(it -> hasPerson(it.getValue()) && !isHeld(output(it.getKey())))) {
                // Only the owner of that system can delete the rows.
                return;
            } else {
                commands.forEach(it ->
                        runi.run(
                                        it.replace("'", "")
                                                .replace("TEXT", "compared")
                                                .substring("runi ".length())
                                                .split(" ", -1))
                                .exits(0));
            }
            plan = certify();
        }
        violations.require(
                certified,
                Kind.NO_REMEDY,
                "no certificate: "
                        + plan.path("unsearched")
                        + plan.path("remedies")
                        + plan.path("places"));
    }

    private void submit(Reader reader) throws Exception {
        submitted++;
        GeneratedScenario scenario =
                new GeneratedScenario(
                        id + "p" + submitted,
                        random,
                        reader,
                        strict,
                        layout,
                        List.of(postgres, other));
        for (Map.Entry<String, String> file : scenario.files.entrySet()) {
            runi.write(file.getKey(), file.getValue());
            if (file.getKey().endsWith(".py")) {
                installPython();
            }
        }
        Runi.Result compiled =
                command(
                        "compile",
                        "--scenario",
                        scenario.name + ".dsl",
                        "--out",
                        scenario.name + ".jar");
        if (compiled.exit() != 0 || compiled.toString().contains(NEEDS_APPROVAL)) {
            require(scenario.careless, "a safe scenario was refused: " + compiled + scenario.files);
            return;
        }
        run(scenario.name);
        running.add(scenario);
        revealing.addAll(scenario.revealing);
        external.putAll(scenario.external);
    }

    private void installPython() throws IOException, InterruptedException {
        Path script = Path.of(System.getProperty("runink.checkout"), ".ci", "test-runtime");
        Process process =
                new ProcessBuilder(
                                script.toString(),
                                runi.folder().toString(),
                                runi.home().toString(),
                                id)
                        .redirectErrorStream(true)
                        .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        require(process.waitFor() == 0, "the runtime was not installed: " + output);
    }

    /** Reads a table with a query, unmarked. Only a strict herd must keep phone numbers from it. */
    private void export(String table) throws Exception {
        runi.write("export.sql", "SELECT t::text AS note FROM " + table + " t");
        String source =
                "\"" + database.address("").replaceFirst("/$", "") + "\", query=\"export.sql\"";
        runi.write(
                "Note.java",
                """
                import io.runink.api.*;
                @Contract(id = "note", version = "1.0.0") record Note(String note) {}
                """);
        runi.write(
                "export.dsl",
                "@contract(\"Note.java\")\nScenario: Export\n@source(%s, contract=\"Note\", %s)\n@sink(\"csv://out/export/rows.csv\")\n"
                        .formatted(source, ExternalSinks.POSTGRES));
        Runi.Result compiled =
                command("compile", "--scenario", "export.dsl", "--out", "export.jar").exits(0);
        if (!compiled.toString().contains(NEEDS_APPROVAL)) {
            run("export");
            if (!strict && revealing.contains(table)) {
                revealing.add("export");
            }
        }
    }

    /** Reads a local output with a contract that has a legal hold. */
    private void holdAnOutput() throws Exception {
        List<String> files =
                search().keySet().stream()
                        .filter(it -> !output(it).isEmpty() && !external.containsKey(it))
                        .toList();
        if (files.isEmpty()) {
            return;
        }
        String file = files.get(random.nextInt(files.size()));
        heldByReader = output(file);
        runi.write(
                "Age.java",
                """
                import io.runink.api.*;
                @Label(name = "legal-hold", value = "audit")
                @Contract(id = "age", version = "1.0.0") record Age(Long age) {}
                """);
        runi.write(
                "audit.dsl",
                """
                @contract("Age.java")
                Scenario: Audit
                @source("%1$s://out/%2$s/**.%1$s", contract="Age")
                @sink("csv://ages.csv")
                """
                        .formatted(file.substring(file.lastIndexOf('.') + 1), heldByReader));
        run("audit");
    }

    private void copyWithATask(String table) throws IOException {
        String copy = id + "_copy";
        runi.write("copy.sql", "CREATE TABLE " + copy + " AS SELECT * FROM " + table);
        runi.write(
                "copy.dsl",
                "Scenario: Copy\n@task(\"sql\", file=\"copy.sql\", on=\"%s\", reads=\"%s\", writes=\"%s\", %s)\n"
                        .formatted(
                                database.address(""),
                                database.address(random.nextBoolean() ? table : "public." + table),
                                database.address(copy),
                                ExternalSinks.POSTGRES));
        run("copy");
        external.put(copy, postgres);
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
        for (Map.Entry<String, Target> it : external.entrySet()) {
            found.searchText(it.getKey(), it.getValue().content().of(it.getKey()));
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

    private void requireListed(JsonNode plan, Map<String, Set<String>> found) {
        ErasureClaims claims = new ErasureClaims(plan, violations);
        found.forEach((place, markers) -> {
            if (hasPerson(markers)) {
                claims.requireAdmitted(place, output(place), "", held || isHeld(output(place)));
            }
        });
    }

    private void requireRetained(Map<String, Set<String>> before, Map<String, Set<String>> after) {
        before.forEach((place, markers) -> {
            for (String marker : markers) {
                boolean other = !hasPerson(Set.of(marker));
                if (other || isHeld(output(place))) {
                    require(
                            after.getOrDefault(place, Set.of()).contains(marker),
                            (other ? "another person's" : "a held")
                                    + " row was deleted from "
                                    + place);
                }
            }
        });
    }

    private boolean isHeld(String output) {
        return !output.isEmpty() && (held || output.equals(heldByReader));
    }

    /** Returns the table or output directory whose content a place is; empty for other places. */
    private String output(String place) {
        String parent = runi.folder() + "/out/";
        if (place.startsWith(parent) && !place.endsWith(StoredMarkers.NAME)) {
            return place.substring(parent.length(), place.indexOf('/', parent.length()));
        }
        return external.containsKey(place) ? place : "";
    }

    private void writeSources(boolean withPerson) throws Exception {
        layout.write(runi.folder(), "data/people", people(withPerson));
        capture(withPerson);
        runi.write(
                "data/tickets.csv",
                PERSONS.stream()
                        .distinct()
                        .filter(it -> withPerson || it != 0)
                        .map(it -> marker("email", it))
                        .collect(Collectors.joining("\n", "value\n", "\n")));
        runi.write("data/orders.csv", "value\na0\na1\na2\na4\na5\n");
    }

    private void capture(boolean withPerson) throws SQLException {
        if (captured != null) {
            captured.replace(people(withPerson));
            run(captured.name());
        }
    }

    private String people(boolean withPerson) {
        StringBuilder people = new StringBuilder("cid,email,phone,note,account,age\n");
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
            }
        }
        return people.toString();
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
        violations.require(condition, Kind.PRIVACY, violation);
    }
}
