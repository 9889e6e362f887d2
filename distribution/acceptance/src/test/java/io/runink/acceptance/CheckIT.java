package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.w3c.dom.Document;

/** Checks a workspace that has environments, a database source and YAML contracts. */
final class CheckIT {

    private static final Path CHECKOUT = Path.of(System.getProperty("runink.checkout", "."));

    private static final String CUSTOMER =
            """
            apiVersion: v3.1.0
            kind: DataContract
            id: shop
            version: 1.0.0
            status: active
            schema:
              - name: Customer
                properties:
                  - { name: id, logicalType: integer, primaryKey: true }
                  - { name: country, logicalType: string, required: true }
                  - { name: phone, logicalType: string, classification: personal }
                  - name: email
                    logicalType: string
                    classification: personal
                    customProperties:
                      - { property: runink.mask, value: { masking: pseudonym, key: people } }
            """;

    private static final String COUNTRY =
            """
            apiVersion: v3.1.0
            kind: DataContract
            id: report
            version: 1.0.0
            status: active
            schema:
              - name: Country
                properties:
                  - { name: country, logicalType: string, required: true }
            """;

    private static final String LOAD =
            """
            @contract("contracts/customer.odcs.yaml")
            Feature: Customers

            @golden("golden/load")
            @parameter("country", type="string")
            Scenario: Load
              @source("postgres://{shop}/customers", contract="Customer", name="customers")
              @step("filter", "country == {country}")
              @step("mask", columns=["email"])
              @sink("json://{lake}/customers.json", name="lake", reveal="phone")
              @dlq("json://out/load-rejected.json")
            """;

    private static final String REPORT =
            """
            @contract("contracts/country.odcs.yaml")
            Feature: Report

            @golden("golden/report")
            Scenario: Report
              @source("json://{lake}/customers.json", contract="Country", name="lake")
              @sink("csv://{lake}/countries.csv", name="countries")
              @dlq("json://out/report-rejected.json")
            """;

    /** Nothing connects to the address. */
    private static final String ENVIRONMENT =
            """
            [connections.shop]
            address = "postgres://localhost:1/shop"
            user = "reader"
            secrets = ["shop-db"]

            [connections.lake]
            address = "lake"

            [parameters]
            country = "DE"
            """;

    @TempDir Path root;

    private Runi workspace() throws IOException {
        Runi runi = new Runi(Files.createDirectory(root.resolve("shop")));
        runi.with("XDG_CONFIG_HOME", root.resolve("config").toString());
        runi.write("contracts/customer.odcs.yaml", CUSTOMER);
        runi.write("contracts/country.odcs.yaml", COUNTRY);
        runi.write("features/load.dsl", LOAD);
        runi.write("features/report.dsl", REPORT);
        runi.write("environments/dev.toml", ENVIRONMENT);
        runi.write("environments/prod.toml", ENVIRONMENT);
        runi.write("herd/prod.herd", "id = \"prod\"\n[policy]\npersonal-data = \"masked\"\n");
        runi.write(
                "golden/load/in/customers.csv",
                "id,country,phone,email\n1,DE,0301,a@example.org\n2,FR,,b@example.org\n3,DE,,\n");
        runi.write(
                "golden/load/out/lake.json",
                """
                {"country":"DE","email":"recorded with the real key","id":1,"phone":"0301"}
                {"country":"DE","id":3}
                """);
        runi.write("golden/report/in/lake.json", "{\"country\":\"DE\"}\n");
        runi.write("golden/report/out/countries.json", "{\"country\":\"DE\"}\n");
        runi.write("golden/load/out/dlq.json", "");
        runi.write("golden/report/out/dlq.json", "");
        return runi;
    }

    private static void git(Runi runi, String arguments) throws Exception {
        String command = "git -c user.name=test -c user.email=test@example.org " + arguments;
        Process git =
                new ProcessBuilder(command.split(" ", -1))
                        .directory(runi.folder().toFile())
                        .start();
        assertThat(git.waitFor()).as(command).isZero();
    }

    private static List<String> results(Runi.Result result, String status) {
        return result.json()
                .path("checks")
                .valueStream()
                .filter(it -> it.path("status").asText().equals(status))
                .map(CheckIT::describe)
                .toList();
    }

    private static String describe(JsonNode check) {
        return String.join(
                        " ",
                        check.path("kind").asText(),
                        check.path("file").asText(),
                        String.join(" ", check.path("problems").findValuesAsText("code")))
                .strip();
    }

    private static List<Path> files(Runi runi) throws IOException {
        try (Stream<Path> all = Files.walk(runi.folder())) {
            return all.sorted().toList();
        }
    }

    @Test
    void aFreshCloneNeedsNoSetupAndStaysUnchanged() throws Exception {
        Runi runi = workspace();
        List<Path> before = files(runi);

        Process check = runi.start("check", "--json");
        Set<Long> slices = new HashSet<>();
        Waits.await()
                .pollInterval(Duration.ofMillis(100))
                .until(() -> {
                    slices.addAll(Slices.of(check));
                    return !check.isAlive();
                });
        Runi.Result result = runi.result(check).exits(0);

        // The second run of 'Load' needs a new slice only for its mask, which has another key.
        assertThat(slices).hasSizeBetween(4, 6);

        assertThat(results(result, "passed"))
                .contains(
                        "test features/load.dsl",
                        "test features/report.dsl",
                        "dataset features/report.dsl",
                        "environment environments/prod.toml");
        assertThat(results(result, "skipped"))
                .containsExactly(
                        "version contracts/customer.odcs.yaml RNK-CHECK-101",
                        "version contracts/country.odcs.yaml RNK-CHECK-101",
                        "test features/load.dsl RNK-CHECK-101");
        assertThat(result.out()).contains("Load (lake.email)");
        assertThat(files(runi)).isEqualTo(before);
        assertThat(root.resolve("config")).as("no master key is created").doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({"'', DE", "FR, FR"})
    void theRemedyForAChangedOutputWorksWithoutAHome(String ofEnvironment, String country)
            throws Exception {
        Runi runi = new Runi(Files.createDirectory(root.resolve("clone"))).with("CI", "");
        runi.write("contracts/country.odcs.yaml", COUNTRY);
        runi.write(
                "features/report.dsl",
                """
                @herd("shop")
                @contract("contracts/country.odcs.yaml")
                @golden("golden")
                @parameter("country", type="string", default="DE")
                Scenario: Report
                  @source("csv://all.csv", contract="Country", name="all")
                  @step("filter", "country == {country}")
                  @sink("csv://selected.csv", name="selected")
                """);
        runi.write(
                "herd/shop.herd",
                "id = \"shop\"\n[policy]\nisolation = \"%s\"\n"
                        .formatted(FiveCommandsTest.level()));
        if (!ofEnvironment.isEmpty()) {
            runi.write(
                    "environments/dev.toml",
                    "herd = \"shop\"\n[parameters]\ncountry = \"%s\"\n".formatted(ofEnvironment));
        }
        runi.write("golden/in/all.csv", "country\nDE\nFR\n");
        Path expected = runi.write("golden/out/selected.json", "");

        runi.run("test", "--update", "--scenario", "features/report.dsl").exits(0);

        assertThat(expected).hasContent("{\"country\":\"%s\"}".formatted(country));
        assertThat(runi.home()).doesNotExist();
    }

    @Test
    void onlyTheParametersOfEachNeedNoValue() throws Exception {
        Runi runi = new Runi(Files.createDirectory(root.resolve("each")));
        runi.write("contracts/country.odcs.yaml", COUNTRY);
        runi.write("environments/dev.toml", "");
        runi.write(
                "features/each.dsl",
                """
                @contract("contracts/country.odcs.yaml")
                Feature: Export

                Scenario: List
                  @task("command", run=["true"], contract="Country")

                @each("List")
                @parameter("country")
                Scenario: Export
                  @task("command", run=["true"])

                @requires("Export")
                @parameter("recipient")
                Scenario: Send
                  @task("command", run=["true"])
                """);

        assertThat(runi.run("check", "--json").exits(1).out())
                .contains("parameter 'recipient' has no value")
                .doesNotContain("parameter 'country' has no value");
    }

    @Test
    void allProblemsAreReportedTogether() throws Exception {
        Runi runi = workspace();
        runi.write(".gitignore", "out/\n");
        git(runi, "init -q");
        git(runi, "add .");
        git(runi, "commit -q -m first");
        runi.write(
                "features/load.dsl",
                LOAD.replace("  @step(\"mask", "    @step(\"mask").replace("{country}", "'FR'"));
        runi.write(
                "contracts/country.odcs.yaml",
                COUNTRY.replace("1.0.0", "1.1.0")
                        + "      - { name: phone, logicalType: string }\n"
                        + "      - { name: region, logicalType: string, required: true }\n");
        runi.write(
                "contracts/customer.odcs.yaml",
                CUSTOMER.replace("1.0.0", "2.0.0").replace("string, required: true", "string"));
        runi.write("golden/report/in/lake.json", "{\"town\":\"Ulm\"}\n");
        runi.write("environments/prod.toml", "[connections.lake]\naddress = \"lake\"\n");
        runi.write("access/a.policy", "herd = \n");
        runi.write("features/draft.dsl", "Scenario <&>\n");
        Path xml = root.resolve("check.xml");

        Runi.Result result =
                runi.run(
                        "check",
                        "--since",
                        "HEAD",
                        "--isolation",
                        CheapSlices.level(),
                        "--json",
                        "--junit",
                        xml.toString());

        assertThat(result.exit()).isNotZero();
        assertThat(results(result, "failed"))
                .satisfiesExactly(
                        it -> assertThat(it).isEqualTo("format features/load.dsl RNK-CHECK-004"),
                        it -> assertThat(it).startsWith("compile features/draft.dsl RNK-SCENARIO"),
                        it -> assertThat(it).startsWith("policy access/a.policy RNK-POLICY"),
                        it -> assertThat(it).contains("prod.toml RNK-CONNECTION", "RNK-PARAMETER"),
                        it -> assertThat(it).endsWith("country.odcs.yaml RNK-CHECK-006"),
                        it -> assertThat(it).endsWith("report.dsl RNK-CHECK-008 RNK-CHECK-007"),
                        it -> assertThat(it).isEqualTo("test features/load.dsl RNK-CHECK-005"),
                        it -> assertThat(it).contains("report.dsl RNK-CHECK-005 RNK-SOURCE-001"));
        assertThat(result.out())
                .contains("RNK-CHECK-102", "RNK-CHECK-104", "set the version to 2.0.0")
                .contains("mark it with 'classification: personal'", "'physicalName'")
                .doesNotContainPattern("@[A-Z]");
        Document report =
                DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(xml.toFile());
        assertThat(report.getElementsByTagName("failure").getLength())
                .isEqualTo(result.json().path("failed").asInt());
        assertThat(report.getElementsByTagName("skipped").getLength())
                .isEqualTo(result.json().path("skipped").asInt());
        assertThat(Files.readString(xml)).contains("file=\"features/load.dsl\" line=\"7\"");
    }

    @Test
    void generatedContractsAreValidAgainstTheSchemaOfTheStandard() throws IOException {
        Path standard =
                CHECKOUT.resolve("../shared/data/odcs/schema/odcs-json-schema-v3.1.0-20260505.json")
                        .normalize();
        assumeTrue(Files.exists(standard), () -> "skipped: no schema at " + standard);
        Schema schema =
                SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2019_09)
                        .getSchema(Files.readString(standard));
        Path proposals =
                CHECKOUT.resolve("bundles/execution/io.runink.slice/src/test/resources/proposals");

        for (String name : List.of("flat", "nested", "table")) {
            String document = Files.readString(proposals.resolve(name + ".odcs.yaml"));
            assertThat(schema.validate(document, InputFormat.YAML)).as(name).isEmpty();
            assertThat(schema.validate(document.replace("logicalType:", "type:"), InputFormat.YAML))
                    .isNotEmpty();
        }
    }
}
