package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Authors pipelines over HTTP, in a herd that is created in the same way. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class DraftsIT {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String SAMPLE =
            "id,email,phone\n1,a@example.org,5550101\n2,b@example.org,5550102\n";
    private static final String MASK = "@step(\"mask\", [\"email\", \"phone\"])";

    private final HttpClient client = HttpClient.newHttpClient();
    private Runi runi = new Runi(Path.of("unset"));
    private URI api = URI.create("unset:/");
    private JsonNode inferred = JSON.nullNode();
    private TokenIssuer issuer;
    private LeasedServer server;
    private Path others;

    @BeforeAll
    void inferADraft(@TempDir Path temporary) throws Exception {
        issuer = new TokenIssuer();
        others = temporary;
        server = LeasedServer.governed();
        runi = server.workspace();
        runi.write("access/sign-in.toml", issuer.settings());
        runi.write(
                "all.policy",
                HerdFixture.policy("*", List.of("administrator", "engineer", "viewer")));

        run("policy apply all.policy");
        api = URI.create(server.url()).resolve("api/v1/");
        send("administrator", "herds", "{\"name\":\"main\"}", 200);
        inferred = post("infer?herd=main&name=orders&extension=csv", SAMPLE, 200).path("draft");
    }

    @AfterAll
    void stop() {
        server.close();
        issuer.close();
        client.close();
    }

    /** Creates another workspace that uses the same server. */
    private Runi workspace(String name) throws IOException {
        return server.in(Files.createDirectory(others.resolve(name)));
    }

    private Runi.Result run(String command) {
        return runi.run(command.split(" ", -1)).exits(0);
    }

    private JsonNode send(String role, String path, Object body, int status) throws Exception {
        return send(role, "POST", path, body, status);
    }

    private JsonNode send(String role, String method, String path, Object body, int status)
            throws Exception {
        HttpRequest request =
                HttpRequest.newBuilder(api.resolve(path))
                        .header("Authorization", "Bearer " + issuer.token(role))
                        .header("Content-Type", "application/json")
                        .method(method, HttpRequest.BodyPublishers.ofString(body.toString()))
                        .build();
        HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        return JSON.readTree(response.body());
    }

    private JsonNode post(String path, Object body, int status) throws Exception {
        return send("engineer", "drafts/" + path, body, status);
    }

    /** Returns the inferred draft as another pipeline. */
    private ObjectNode draft(String name) throws IOException {
        String record = Character.toUpperCase(name.charAt(0)) + name.substring(1);
        return (ObjectNode)
                JSON.readTree(
                        inferred.toString().replace("orders", name).replace("Orders", record));
    }

    private static ObjectNode edit(ObjectNode draft, String file, String before, String after) {
        assertThat(draft.path(file).asText()).contains(before);
        return draft.deepCopy().put(file, draft.path(file).asText().replace(before, after));
    }

    private JsonNode preview(JsonNode draft, int status) throws Exception {
        return post(
                "preview?herd=main&extension=csv",
                draft + "\n" + SAMPLE + "x,c@example.org,5550103\n",
                status);
    }

    private ObjectNode planned(ObjectNode draft) throws Exception {
        return draft.deepCopy().put("revision", post("plan", draft, 200).path("revision").asText());
    }

    private static void assertCode(JsonNode response, String code) {
        assertThat(response.findValuesAsText("code")).as("%s", response).contains(code);
    }

    @Test
    void aPreviewShowsNoPersonalValuesAndCreatesNoPipeline() throws Exception {
        JsonNode preview = preview(inferred, 200);

        assertThat(preview.at("/outputs/0/rows")).hasToString("[{\"id\":\"1\"},{\"id\":\"2\"}]");
        assertThat(preview.at("/rejected/0/violations/0/rule").asText()).isEqualTo("id.type");
        assertThat(inferred + " " + preview).doesNotContain("example.org", "555010");
        assertThat(run("pipelines list --herd main").out()).doesNotContain("orders");
        assertThat(runi.folder().resolve("herds/main/out/orders")).doesNotExist();
        assertThat(runi.folder().resolve(".runink/run/copies")).isEmptyDirectory();
    }

    @Test
    void aPreviewWithoutADeadLetterQueueCountsItsRejectedRows() throws Exception {
        JsonNode preview = preview(edit(draft("orders"), "scenario", "@dlq", "# @dlq"), 200);

        assertThat(preview.at("/rows/quarantined").asInt()).isEqualTo(1);
        assertThat(preview.path("rejected")).isEmpty();
    }

    @Test
    void aDraftCannotUseOtherFilesOrHerds() throws Exception {
        ObjectNode draft = draft("orders");
        runi.write("Other.java", draft.path("contract").asText());
        String outside = runi.folder().resolve("Other.java").toString();
        assertCode(
                post("check", edit(draft, "scenario", "contracts/Orders.java", outside), 200),
                "RNK-CHANGE-015");
        assertCode(
                post(
                        "plan",
                        edit(draft, "scenario", "Feature:", "@herd(\"other\")\nFeature:"),
                        422),
                "RNK-CHANGE-015");
        assertCode(
                post("export", draft.deepCopy().put("name", "../orders"), 422), "RNK-CHANGE-015");
        ObjectNode query =
                edit(
                        draft,
                        "scenario",
                        MASK,
                        "@step(\"sql\", file=\"" + outside + ".sql\", contract=\"Orders\")");
        assertThat(post("check", query, 200).toString())
                .contains("not a path inside the workspace");
        ObjectNode foreign = edit(draft, "scenario", "herds/main/inbox", "herds/other/inbox");
        assertCode(post("plan", foreign, 403), "RNK-CLI-017");
        assertCode(preview(foreign, 403), "RNK-CLI-017");
        assertCode(preview(JSON.createObjectNode(), 422), "RNK-CHANGE-015");
    }

    @Test
    void permissionsApply() throws Exception {
        for (String verb : List.of("check", "export", "plan", "deploy")) {
            assertCode(send("viewer", "drafts/" + verb, inferred, 403), "RNK-CLI-017");
        }
        send("engineer", "herds", "{\"name\":\"second\"}", 403);
        assertThat(send("administrator", "herds", "{\"name\":\"main\"}", 400).toString())
                .contains("already exists");
    }

    @Test
    void replacingADeploymentNeedsACurrentPlanAndApprovedMasks() throws Exception {
        ObjectNode draft = draft("visits");
        ObjectNode reviewed = planned(draft);
        assertThat(post("deploy", edit(reviewed, "scenario", "06:00", "07:00"), 409).toString())
                .contains("stale");
        post("deploy", reviewed, 200);
        assertThat(post("deploy", reviewed, 409).toString()).contains("stale");
        assertThat(post("plan", draft, 200).path("replaces").asBoolean()).isTrue();

        ObjectNode unmasked = edit(edit(draft, "scenario", MASK, ""), "contract", "@Pii ", "");
        assertCode(preview(unmasked, 403), "RNK-CLI-037");
        assertCode(
                post("deploy", planned(edit(unmasked, "contract", "1.0.0", "2.0.0")), 409),
                "RNK-CLI-037");
        ObjectNode twin =
                edit(draft, "scenario", "Scenario:", "@module(deployment=\"twin\")\nScenario:");
        assertCode(post("deploy", planned(twin), 409), "RNK-CHANGE-010");
    }

    @Test
    void aRenamedScenarioCannotWriteTheSameRowsAgain() throws Exception {
        post("deploy", planned(draft("clicks")), 200);
        ObjectNode renamed =
                edit(draft("clicks"), "scenario", "Scenario: clicks", "Scenario: taps");

        assertCode(post("deploy", planned(renamed), 409), "RNK-CHANGE-010");
        post("deploy", planned(edit(renamed, "scenario", "out/clicks", "out/taps")), 200);
    }

    @Test
    void aDraftRefersToTheSinkOfADeployment() throws Exception {
        post("deploy", planned(draft("signups")), 200);
        ObjectNode reader =
                draft("report")
                        .put("contract", "")
                        .put(
                                "scenario",
"""
@every(day, at="07:00", in="UTC")
Scenario: report
  @source(ref="out/signups")
  @sink("csv://herds/main/out/report.csv")
  @dlq("json://herds/main/rejected/report.json")
""");

        JsonNode checked = post("check", reader, 200);

        assertThat(checked.toString()).contains("\"email\":\"redact\"").doesNotContain("RNK-");
        post("deploy", planned(reader), 200);
        assertCode(
                post("check", edit(reader, "scenario", "signups", "signup"), 200),
                "RNK-COMPILE-120");
    }

    private boolean storesSample(ObjectNode draft) throws Exception {
        return post("plan", draft, 200).required("storeSample").asBoolean();
    }

    @Test
    void theSampleIsNotStoredInAnInputThatIsInUse() throws Exception {
        post("deploy", planned(draft("leads")), 200);
        assertThat(storesSample(draft("leads"))).isFalse();
        ObjectNode draft = draft("calls");
        for (String input : List.of("inbox/leads/*", "inbox/leads/one", "inbox/*/*")) {
            assertThat(storesSample(edit(draft, "scenario", "inbox/calls/*", input)))
                    .as(input)
                    .isFalse();
        }

        assertThat(storesSample(draft)).isTrue();
        ObjectNode reviewed = planned(draft);
        runi.write("herds/main/inbox/calls/one.csv", SAMPLE);
        assertThat(post("deploy", reviewed, 409).toString()).contains("stale");
        assertThat(storesSample(draft)).isFalse();
        assertThat(storesSample(edit(draft, "scenario", "calls/*", "calls/one"))).isFalse();
    }

    @Test
    void aPreviewAddsNoLineage() throws Exception {
        preview(draft("views"), 200);
        post("deploy", planned(draft("views")), 200);

        assertThat(run("lineage herds/main/out/views --json").json().findValuesAsText("pipeline"))
                .containsOnly("views");
    }

    @Test
    void onlyFilesOfTheInboxAreListedAndDeleted() throws Exception {
        runi.write("herds/main/inbox/notes/wrong.csv", "foo;bar");
        runi.write("herds/main/kept.csv", SAMPLE);
        String list = "herds/main/inbox?pattern=notes/*.csv";
        String file = "herds/main/inbox/notes%2Fwrong.csv";
        send("viewer", "GET", list, "", 403);
        send("viewer", "DELETE", file, "", 403);
        send("engineer", "GET", "herds/main/inbox?pattern=../*", "", 400);
        send("engineer", "DELETE", "herds/main/inbox/..%2Fkept.csv", "", 400);
        assertThat(send("engineer", "GET", list, "", 200).findValuesAsText("name"))
                .containsExactly("notes/wrong.csv");

        assertThat(send("engineer", "DELETE", file, "", 200)).hasToString("{\"deleted\":true}");
        assertThat(send("engineer", "DELETE", file, "", 200)).hasToString("{\"deleted\":false}");
        assertThat(send("engineer", "GET", list, "", 200).required("files")).isEmpty();
    }

    @Test
    void theInboxIsRefusedForADeploymentOfAnotherWorkspace() throws Exception {
        post("deploy", planned(draft("near")), 200);
        Runi other = workspace("other");
        other.write("contracts/Far.java", draft("far").path("contract").asText());
        other.write("far.dsl", "@herd(\"main\")\n" + draft("far").path("scenario").asText());
        other.run("deploy", "--scenario", "far.dsl", "--name", "far").exits(0);

        send("engineer", "GET", "herds/main/inbox?deployment=near", "", 200);
        assertThat(send("engineer", "GET", "herds/main/inbox?deployment=far", "", 400).toString())
                .contains("other' on node");
    }

    @Test
    void nestedPersonalDataIsMasked() throws Exception {
        String sample =
                "{\"id\":1,\"payload\":{\"email\":\"a@example.org\"},\"to\":[\"b@example.org\"]}\n";
        JsonNode draft =
                post("infer?herd=main&name=events&extension=jsonl&snapshot=true", sample, 200)
                        .path("draft");
        JsonNode preview = post("preview?herd=main&extension=jsonl", draft + "\n" + sample, 200);
        assertThat(preview.at("/outputs/0/rows")).hasToString("[{\"id\":\"1\"}]");

        Runi local = workspace("nested");
        local.write("herds/main/inbox/events.jsonl", sample);
        local.write("raw.jsonl", sample);
        local.run("new", "raw.jsonl", "--herd", "main").exits(0);
        local.write("contracts/Events.java", draft.path("contract").asText());
        local.write("features/events.dsl", draft.path("scenario").asText());
        for (String scenario : List.of("features/raw.dsl", "features/events.dsl")) {
            local.run("run", "--scenario", scenario, "--herd", "main").exits(0);
        }
        assertThat(local.folder().resolve("herds/main/out/events.json"))
                .content()
                .contains("\"id\":1")
                .doesNotContain("example.org");
    }

    @Test
    void theDownloadedWorkspaceTakesOverAndKeepsTheEnvironment() throws Exception {
        runi.write("hosts.txt", "# No host is trusted.\n");
        runi.write(
                "environments/main.toml",
                """
                [parameters]
                region = 'a "b"'
                [connections.drop]
                address = "sftp://127.0.0.1/drop"
                user = "loader"
                secrets = ["drop"]
                known-hosts = "hosts.txt"
                """);
        ObjectNode draft = draft("sales");
        runi.write("contracts/Sales.java", draft.path("contract").asText());
        runi.write(
                "features/sales.dsl",
                draft.path("scenario").asText().replaceFirst("@every.*\n", ""));
        run("apply --env main");
        post("deploy", planned(draft), 200);

        byte[] archive = post("export", draft, 200).path("zip").binaryValue();
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(archive))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                runi.write(entry.getName(), new String(zip.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        Runi.Result check = run("check --isolation " + CheapSlices.level());
        assertThat(check.out() + check.err()).doesNotContain("RNK-CONTRACT-101");
        JsonNode changes = run("plan --env main --json").json().path("changes");
        assertThat(changes).hasSize(1);
        assertThat(changes.at("/0/details")).singleElement().asString().contains("adopts");
        run("apply --env main");

        assertCode(post("deploy", planned(draft), 409), "RNK-CHANGE-004");
    }

    @Test
    void onlyOneOfTwoConcurrentPlansIsDeployed() throws Exception {
        ObjectNode draft = draft("races");
        String bearer = "Bearer " + issuer.token("engineer");
        var responses =
                List.of(planned(draft), planned(edit(draft, "scenario", "06:00", "07:00"))).stream()
                        .map(it ->
                                HttpRequest.newBuilder(api.resolve("drafts/deploy"))
                                        .header("Content-Type", "application/json")
                                        .POST(HttpRequest.BodyPublishers.ofString(it.toString()))
                                        .header("Authorization", bearer)
                                        .build())
                        .map(it -> client.sendAsync(it, HttpResponse.BodyHandlers.ofString()))
                        .toList();

        assertThat(responses)
                .extracting(it -> it.join().statusCode())
                .containsExactlyInAnyOrder(200, 409);
    }
}
