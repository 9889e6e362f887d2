package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks each compliance report of the example shop against the files that it describes. */
final class ComplianceIT {

    private static final String PERSON = "ada@example.com";

    @TempDir Path root;
    private Runi runi = new Runi(Path.of("unset"));
    private String herd = "visits";

    private JsonNode ask(int exit, String... words) {
        String[] asked = Trade.concat(new String[] {"--json"}, words);
        if (!Set.of("access", "approve", "attest", "changes", "verify").contains(words[0])) {
            // The reports would include the runs of other tests.
            asked = Trade.concat(new String[] {"--herd", herd}, asked);
        }
        return runi.run(Trade.concat(asked, "compliance")).exits(exit).json();
    }

    private Path file(String name) {
        return runi.folder().resolve(name);
    }

    /** Returns the numbers of the lines that contain a string, from 1. */
    private List<Integer> lines(String name, String text) throws IOException {
        List<String> all = Files.readAllLines(file(name));
        List<Integer> lines = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            if (all.get(i).contains(text)) {
                lines.add(i + 1);
            }
        }
        return lines;
    }

    /** Returns the entry of a dataset, or a missing node. */
    private JsonNode of(JsonNode all, String name) {
        for (JsonNode it : all) {
            if (it.path("dataset").asText().equals("file://" + file(name))) {
                return it;
            }
        }
        return new ObjectMapper().missingNode();
    }

    private static List<Integer> numbers(JsonNode all) {
        List<Integer> numbers = new ArrayList<>();
        all.forEach(it -> numbers.add(it.asInt()));
        return numbers;
    }

    @Test
    void everyReportMatchesTheFiles() throws Exception {
        try (LeasedServer server = LeasedServer.governed()) {
            runi = server.in(Files.createDirectory(root.resolve("shop")));
            herd = "shop";
            checkReports();
        }
    }

    private void checkReports() throws Exception {
        runi.run("herd", "init", "shop", "--example", "medallion").exits(0);
        String scenario = "features/shop.dsl";
        runi.run("compile", "--scenario", scenario, "--name", "Bronze", "--out", "b.jar").exits(0);
        runi.run("run", "--scenario", scenario).exits(0);

        recordsAndColumns();
        subject();
        accessRetentionAndChanges();
        masksAndLeaks();
        // BucketQueueIT and SliceReuseIT cover erasures in processes.
        TestHerd.inThreads(runi, "herd/shop.herd");
        erased(scenario);
    }

    private void recordsAndColumns() throws IOException {
        JsonNode activity = ask(0, "records").path("activities").path(0);
        assertThat(activity.path("pipeline").asText()).isEqualTo("Silver");
        assertThat(activity.path("purpose").path(0).asText()).isEqualTo("deliver and bill orders");
        assertThat(activity.path("controller").asText()).isEqualTo("Example Shop Ltd");
        assertThat(activity.path("missing")).isEmpty();

        JsonNode columns = ask(0, "personal").path("columns");
        for (String name : List.of("support", "analyst", "watch")) {
            String dataset = "lake/silver/" + name + ".json";
            boolean clear = Files.readString(file(dataset)).matches("(?s).*[a-z]@example.com.*");
            assertThat(of(columns, dataset).path("state").asText())
                    .as(dataset)
                    .isEqualTo(clear ? "clear" : "masked");
            JsonNode recipient = of(activity.path("recipients"), dataset);
            assertThat(recipient.path("clear").isEmpty()).as(dataset).isEqualTo(!clear);
        }
    }

    private void subject() throws IOException {
        runi.given("C1\n");
        JsonNode found = ask(0, "find", "-");
        Set<String> orders = new TreeSet<>();
        for (String source : List.of("data/orders.csv", "data/customers.csv")) {
            assertThat(numbers(of(found.path("places"), source).path("lines")))
                    .isEqualTo(lines(source, "C1,"));
        }
        for (int line : lines("data/orders.csv", "C1,")) {
            String order = Files.readAllLines(file("data/orders.csv")).get(line - 1);
            orders.add(order.split(",", -1)[0]);
        }
        // Silver has no customer ID, so its rows are traced.
        for (String output : List.of("bronze/orders", "silver/support", "silver/analyst")) {
            String dataset = "lake/" + output + ".json";
            List<Integer> lines = new ArrayList<>();
            for (String order : orders) {
                lines.addAll(lines(dataset, order));
            }
            assertThat(numbers(of(found.path("places"), dataset).path("lines")))
                    .as(dataset)
                    .isNotEmpty()
                    .isEqualTo(lines.stream().sorted().toList());
        }
        assertThat(found.toString()).doesNotContain(PERSON).doesNotContain("\"C1\"");
        String payload = found.at("/evidence/payload").asText();
        assertThat(new String(Base64.getDecoder().decode(payload), StandardCharsets.UTF_8))
                .contains("runink.io/compliance/find/v1")
                .doesNotContain(PERSON);
    }

    private void accessRetentionAndChanges() throws Exception {
        JsonNode access = ask(0, "access", "data/customers.csv.email");
        assertThat(access.path("readers")).hasSize(3);
        assertThat(access.path("deeds").findValuesAsText("on")).contains("Silver");

        assertThat(of(ask(0, "retention").path("datasets"), "data/orders.csv").path("state"))
                .hasToString("\"kept\"");

        JsonNode recorded =
                runi.run("contract", "show", "order@1.0.0", "--herd", herd, "--json")
                        .exits(0)
                        .json();
        // Other herds may have a contract with this ID.
        JsonNode change =
                ask(0, "changes", "order")
                        .path("changes")
                        .valueStream()
                        .filter(it -> it.path("hash").equals(recorded.required("hash")))
                        .findFirst()
                        .orElseThrow();
        assertThat(change.path("recordedBy").path(0).asText()).isEqualTo("owner");
        assertThat(change.path("twoPersons").asBoolean()).isFalse();

        String report = "lake/gold/daily_sales.csv";
        JsonNode attested = ask(0, "attest", report, "--out", "a.json");
        assertThat(attested.path("sha256").asText()).isEqualTo(sha256(file(report)));
        assertThat(ask(0, "verify", "a.json").path("answer").path("run"))
                .isEqualTo(attested.path("run"));
    }

    private void masksAndLeaks() throws IOException {
        Path support = file("lake/silver/support.json");
        String rows = Files.readString(support);
        Files.writeString(support, rows.replaceFirst("O-[0-9]{4}", "4111 1111 1111 1111"));
        JsonNode faults = ask(1, "masking").path("faults");
        assertThat(faults).hasSize(1);
        JsonNode fault = faults.path(0);
        assertThat(fault.path("column").asText()).isEqualTo("order_id");
        assertThat(fault.path("problem").asText()).startsWith("1 rows").doesNotContain("4111");
        Files.writeString(support, rows);

        Files.writeString(file("golden/copy.json"), "{\"email\":\"" + PERSON + "\"}\n");
        JsonNode leaks = ask(1, "leaks").path("leaks");
        assertThat(leaks).hasSize(1);
        assertThat(leaks.path(0).path("file").asText()).isEqualTo("golden/copy.json");
        assertThat(leaks.toString()).contains("\"email\":1").doesNotContain(PERSON);
    }

    /** Two users erase the outputs, and the owner of the sources erases the rest. */
    private void erased(String scenario) throws IOException {

        String orders = Files.readString(file("lake/bronze/orders.json"));
        String gold = Files.readString(file("lake/gold/daily_sales.csv"));
        JsonNode certificate = approved();

        for (String name : List.of("bronze/orders", "silver/support")) {
            String rows = Files.readString(file("lake/" + name + ".json"));
            assertThat(rows).as(name).contains("O-0002").doesNotContain("O-0001");
        }
        assertThat(Files.readString(file("lake/silver/support.json"))).doesNotContain(PERSON);
        assertThat(orders.lines().filter(it -> !it.contains("\"C1\"")))
                .containsExactlyElementsOf(Files.readAllLines(file("lake/bronze/orders.json")));
        assertThat(file("golden/mine/out/rows.json")).hasContent("{\"email\":\"b@x.org\"}");
        assertThat(file("reports/mail.txt")).hasContent("to " + "*".repeat(PERSON.length()));
        for (JsonNode it : certificate.path("files")) {
            Path file = Path.of(it.path("file").asText());
            assertThat(sha256(file)).as("%s", file).isEqualTo(it.path("after").asText());
        }
        JsonNode source = of(certificate.path("left"), "data/orders.csv");
        assertThat(source.path("condition").asText()).isEqualTo("customer_id = KEY");
        assertThat(numbers(source.path("lines"))).isEqualTo(lines("data/orders.csv", "C1,"));
        // An aggregate also includes the orders of other customers.
        assertThat(file("lake/gold/daily_sales.csv")).hasContent(gold);
        assertThat(of(certificate.path("left"), "lake/gold/daily_sales.csv").path("why").asText())
                .contains("next run of 'Gold'");

        for (String name : List.of("data/orders.csv", "data/customers.csv")) {
            try (Stream<String> all = Files.lines(file(name))) {
                Files.write(file(name), all.filter(it -> !it.contains("C1,")).toList());
            }
        }
        // Aggregates and masked rows remain until the next run.
        assertThat(ask(0, "erase", "C1", "--certify").path("places")).isNotEmpty();
        runi.run("run", "--scenario", scenario).exits(0);
        JsonNode gone = ask(0, "erase", "C1", "--certify");
        assertThat(gone.path("erased").asBoolean()).isTrue();
        assertThat(gone.path("places")).isEmpty();
    }

    /** One user requests the erasure, and another approves it twice with the same result. */
    private JsonNode approved() throws IOException {
        Files.createDirectories(file("golden/mine/out"));
        Files.createDirectories(file("reports"));
        Files.writeString(
                file("golden/mine/out/rows.json"),
                "{\"email\":\"%s\"}\n{\"email\":\"b@x.org\"}\n".formatted(PERSON));
        Files.writeString(file("reports/mail.txt"), "to " + PERSON);
        Files.writeString(
                file("shop.policy"),
                """
                herd = "shop"
                [[permit]]
                who  = ["alice@example.com", "bob@example.com"]
                what = ["operator"]
                """);
        runi.run("policy", "apply", "shop.policy").exits(0);
        String[] alice = {"--as", "alice@example.com"};
        JsonNode asked = ask(0, Trade.concat(alice, "erase", "C1", "--request"));
        assertThat(asked.path("erased").asBoolean()).isFalse();
        assertThat(asked.path("steps")).hasSize(5);
        String id = asked.path("request").asText();
        String refused = runi.run("compliance", "approve", id, "--as", alice[1]).exits(4).err();
        assertThat(refused).contains("RNK-COMPLIANCE-005");

        JsonNode certificate = ask(1, "approve", id, "--as", "bob@example.com");
        assertThat(certificate.path("approvedBy")).isNotEqualTo(certificate.path("askedBy"));
        assertThat(certificate.toString()).doesNotContain(PERSON).doesNotContain("\"C1\"");
        JsonNode again = ask(1, "approve", id, "--as", "bob@example.com");
        assertThat(again.path("deleted")).isEqualTo(certificate.path("deleted"));
        assertThat(runi.run("secrets", "list", "--herd", herd, "--json").exits(0).out())
                .doesNotContain("erasure");
        return certificate;
    }

    @Test
    void aPersonIsFoundInTheOutputsOfEarlierRuns() throws Exception {
        runi = SharedServer.in(Files.createDirectory(root.resolve("visits")));
        Files.createDirectories(file("in"));
        Files.writeString(
                file("Visits.java"),
                """
                import io.runink.api.*;
                @Contract(id = "visit", version = "1.0.0", owner = "desk")
                @Label(name = "subject-key", value = "guest")
                record Visit(@Required String guest, @Pii String phone) {}
                """);
        Files.writeString(
                file("visits.dsl"),
                """
                @herd("visits")
                @contract("Visits.java")
                Feature: Visits
                Scenario: Keep
                  @source("csv://in/{day}.csv", contract="Visit")
                  @sink("csv://out/{day}.csv", reveal="phone")
                  @sink("json://all/", mode="append", reveal="phone")
                """);
        TestHerd.named("visits", runi).inThreads().apply();
        for (int day = 1; day <= 2; day++) {
            String rows = "guest,phone\nG%d,0123456%d\n%s,0999999\n".formatted(day, day, "GX");
            Files.writeString(file("in/2026-12-0" + day + ".csv"), rows);
            runi.run("run", "--scenario", "visits.dsl", "--partition", "2026-12-0" + day).exits(0);
        }

        JsonNode found = ask(0, "find", "GX");
        assertThat(found.path("unsearched")).isEmpty();
        assertThat(found.path("searched").asText())
                .startsWith("Searched the inputs and remaining outputs of 2 runs of 1 pipeline");
        // For each day: the source, its output, and the appended file.
        assertThat(found.path("places")).hasSize(6);
        assertThat(numbers(of(found.path("places"), "out/2026-12-01.csv").path("lines")))
                .containsExactly(3);

        // Without its source, the rows cannot be traced, so the output itself is searched.
        Files.delete(file("in/2026-12-01.csv"));
        JsonNode later = ask(0, "find", "GX");
        assertThat(later.path("unsearched")).isEmpty();
        assertThat(later.path("places")).hasSize(5);
        assertThat(numbers(of(later.path("places"), "out/2026-12-01.csv").path("lines")))
                .containsExactly(3);
    }

    private static String sha256(Path file) throws IOException {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            return HexFormat.of().formatHex(digest.digest(Files.readAllBytes(file)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
