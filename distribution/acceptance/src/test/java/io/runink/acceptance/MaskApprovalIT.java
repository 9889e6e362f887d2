package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Weakening a mask needs a second person. The tests share a cluster, and use their own names. */
final class MaskApprovalIT {

    private static final String MASKED = "@Pii @Mask(Masking.REDACT)";
    private static final String SWAPPED =
            "@Name(source = \"email\") String note, @Name(source = \"note\") ";
    private static final String MASK = "@step(\"mask\")\n";
    private static final String SINK = "@sink(\"json://out/SCENARIO.json\", name=\"out\")\n";

    private static final Pattern REMEDY =
            Pattern.compile("'runi (contract approve \\S+ --herd masks)'");

    @TempDir static Path root;

    private static LeasedCluster cluster;
    private static List<Runi> nodes = List.of();
    private static Runi first = new Runi(Path.of("."));
    private static Runi second = first;

    @BeforeAll
    static void start() throws IOException {
        cluster = LeasedCluster.acquire();
        nodes = cluster.in(root);
        first = nodes.get(0);
        second = nodes.get(1);
        first.write("masks.herd", "id = \"masks\"\n[policy]\nisolation = \"none\"\n");
        first.run("herd", "apply", "masks.herd").exits(0);
        first.write("hidden.herd", "id = \"hidden\"\n");
        first.run("herd", "apply", "hidden.herd").exits(0);
        first.write(
                "masks.policy",
                """
                herd = "masks"
                [roles]
                starter = ["run.start", "run.read", "herd.read"]
                [[permit]]
                who = ["alice", "bob"]
                what = ["engineer"]
                [[permit]]
                who = ["carol"]
                what = ["starter"]
                """);
        first.run("policy", "apply", "masks.policy").exits(0);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    /** Writes the scenario {@code p.dsl}, whose contract is given as {@code ID@VERSION}. */
    private static void write(
            Runi node, String scenario, String contract, String marks, String steps)
            throws IOException {
        String[] named = contract.split("@", 2);
        // Each contract has its own file, because the labels of a dataset bind all of its readers.
        node.write(named[0] + ".csv", "id,email\n1,ann@example.org\n");
        node.write(
                "Person.java",
                """
                import io.runink.api.*;
                @Contract(id = "%s", version = "%s")
                record Person(String id, %s String email) {}
                """
                        .formatted(named[0], named[1], marks));
        node.write(
                "p.dsl",
                """
                @herd("masks")
                @contract("Person.java")
                Scenario: %s
                @source("csv://%s.csv", contract="Person", name="people")
                %s
                """
                        .formatted(
                                scenario,
                                named[0],
                                steps.replace("SCENARIO", scenario.replace(' ', '-'))));
    }

    private static Runi.Result as(String user, Runi node, String command) {
        return node.run((command + " --as " + user).split(" "));
    }

    private static Runi.Result compile(Runi node) {
        return as("alice", node, "compile --scenario p.dsl --out p.jar");
    }

    private static String denied(Runi.Result result) {
        assertThat(result.exits(4).err()).contains("RNK-CLI-037");
        return result.err();
    }

    /** The command that the error recommends. */
    private static String remedy(Runi.Result result) {
        Matcher remedy = REMEDY.matcher(denied(result));
        assertThat(remedy.find()).as(result.err()).isTrue();
        return remedy.group(1);
    }

    @Test
    void anyNodeComparesAndAnyNodeApproves() throws IOException {
        write(first, "nodes", "nodes@1.0.0", MASKED, MASK + SINK);
        compile(first).exits(0);
        write(second, "nodes", "nodes@2.0.0", "", SINK);

        Runi.Result result = compile(second);

        assertThat(result.err()).contains("'email' (it is no longer marked as personal");
        assertThat(as("alice", first, remedy(result)).exits(4).err()).contains("RNK-CLI-038");
        as("bob", first, remedy(result)).exits(0);
        compile(second).exits(0);
    }

    @Test
    void lineageNamesTheApproverOfAnExemption() throws IOException {
        String weak = "@step(\"mask\", \"email\", with=\"partial\")\n";
        write(first, "exempt", "exempt@1.0.0", MASKED, weak + SINK);
        as("bob", first, remedy(compile(first))).exits(0);
        as("alice", first, "run --scenario p.dsl").exits(0);
        String bob =
                first.run("log", "list", "--who", "bob", "--json")
                        .exits(0)
                        .json()
                        .findValuesAsText("who")
                        .getFirst();

        assertThat(first.run("lineage", "exempt.json.email").exits(0).out())
                .contains(
                        "partial, from exempt.email, which requires redact", "approved by " + bob);
        assertThat(as("alice", first, "lineage exempt.json.email").exits(0).out())
                .contains("; approved on ");
    }

    @Test
    void anApprovalAppliesOnlyToTheReviewedContent() throws IOException {
        write(first, "lead", "lead@1.0.0", "String note, " + MASKED, MASK + SINK);
        compile(first).exits(0);
        String mask = "@Pii @Mask(Masking.PARTIAL)";
        String partial = "String note, " + mask;
        write(first, "lead", "lead@2.0.0", partial, MASK + SINK);
        String reviewed = remedy(compile(first));
        write(first, "lead", "lead@2.0.0", "", SINK);
        denied(compile(first));

        assertThat(as("bob", first, "contract approve lead@2.0.0").exits(3).err())
                .contains("several proposals", reviewed.split(" ", -1)[2]);
        assertThat(as("bob", first, reviewed).exits(0).out()).contains("mask partial");

        denied(compile(first));
        // Source names are not part of the hash, so this counts as the approved version.
        write(first, "lead", "lead@2.0.0", SWAPPED + mask, MASK + SINK);
        denied(compile(first));
        write(first, "lead", "lead@2.0.0", partial, MASK + SINK);
        compile(first).exits(0);
    }

    @Test
    void aMaskedSourceColumnCannotBeReadIntoAnUnmaskedColumn() throws IOException {
        write(first, "swap", "swap@1.0.0", "String note, " + MASKED, MASK + SINK);
        compile(first).exits(0);
        write(first, "swap", "swap@2.0.0", SWAPPED + MASKED, MASK + SINK);

        Runi.Result result = compile(first);

        assertThat(result.err()).contains("'out/source:email' (it is no longer masked");
        as("bob", first, remedy(result)).exits(0);
        compile(first).exits(0);
    }

    @Test
    void aNewScenarioCannotWriteAMaskedDatasetUnmasked() throws IOException {
        write(first, "kept", "kept@1.0.0", MASKED, MASK + SINK);
        compile(first).exits(0);
        write(first, "intruder", "intruder@1.0.0", "", SINK);
        compile(first).exits(0);
        denied(as("alice", first, "run --dag p.jar --output out=json://out/kept.json"));
        write(first, "intruder", "intruder@1.0.0", "", "@sink(\"json://out/kept.json\")");

        Runi.Result result = compile(first);

        assertThat(result.err()).contains("'dataset/email' (it is no longer masked");
        as("bob", first, remedy(result)).exits(0);
        compile(first).exits(0);
    }

    @Test
    void aNewScenarioCannotReplaceAMaskedDeploymentUnmasked() throws IOException {
        String deploy = "deploy --dag p.jar --on-hook people --name people";
        write(first, "old", "old@1.0.0", MASKED, MASK + SINK);
        compile(first).exits(0);
        as("alice", first, deploy).exits(0);
        write(first, "new", "new@1.0.0", "", SINK);
        compile(first).exits(0);
        denied(as("alice", first, deploy + "2 --output out=json://out/old.json"));

        Runi.Result result = as("alice", first, deploy);

        assertThat(result.err()).contains("deployment 'people' exposes");
        as("bob", first, remedy(result)).exits(0);
        as("alice", first, deploy).exits(0);
    }

    @Test
    void aRunRecordsItsContractAndAChangeNeedsANewVersion() throws IOException {
        write(first, "run one", "ran@1.0.0", MASKED, MASK + SINK);
        as("alice", first, "run --scenario p.dsl").exits(0);
        write(first, "run two", "ran@1.0.0", "", SINK);

        assertThat(denied(as("alice", first, "run --scenario p.dsl")))
                .contains("new version number");
        // Without a tag, the scenario runs in the only herd that the user sees.
        String tagged = Files.readString(first.folder().resolve("p.dsl"));
        first.write("p.dsl", tagged.replace("@herd(\"masks\")", ""));
        denied(as("alice", first, "run --scenario p.dsl"));
        assertThat(first.folder().resolve("out/run-two.json")).doesNotExist();
    }

    @Test
    void aReplayCannotAvoidTheCheckByNamingAnotherHerd() throws IOException {
        String outputs =
                "@sink(\"json://replayed/\", mode=\"append\")\n@dlq(\"json://rejected.json\")\n";
        write(first, "replay", "replay@1.0.0", MASKED + " @OneOf({\"x\"})", MASK + outputs);
        String run =
                as("alice", first, "run --scenario p.dsl --json")
                        .exits(0)
                        .json()
                        .path("run")
                        .asText();
        write(first, "replay", "replay@2.0.0", "", outputs);
        String replay = "quarantine replay " + run + " --scenario p.dsl";

        denied(as("alice", first, replay));
        assertThat(as("alice", first, replay + " --herd other").exits(3).err())
                .contains("RNK-CONTROL-011");
    }

    @Test
    void aDagFromAnotherHomeIsCheckedWhereverItEnters() throws IOException {
        write(first, "foreign", "foreign@1.0.0", MASKED, MASK + SINK);
        compile(first).exits(0);
        Runi laptop = SharedServer.in(Files.createDirectory(root.resolve("laptop")));
        write(laptop, "foreign", "foreign@2.0.0", "", SINK);
        String local = Files.readString(laptop.folder().resolve("p.dsl"));
        // An uploaded DAG may use only the folder of its herd.
        laptop.write("p.dsl", local.replace("://", "://herds/masks/"));
        laptop.run("compile", "--scenario", "p.dsl", "--out", "p.jar").exits(0);
        Files.copy(laptop.folder().resolve("p.jar"), first.folder().resolve("foreign.jar"));

        assertThat(denied(as("carol", first, "run --dag foreign.jar"))).doesNotContain("email");
        denied(as("alice", first, "deploy --dag foreign.jar --name foreign --every day"));
        denied(as("alice", first, "server record foreign.jar"));
    }

    @Test
    void aScenarioCannotWeakenItsOwnMasks() throws IOException {
        write(first, "steps", "steps@1.0.0", "@Pii", MASK + SINK);
        compile(first).exits(0);
        for (String steps :
                List.of(
                        "@step(\"mask\", \"email\", with=\"partial\")\n" + SINK,
                        MASK + SINK + "@sink(\"json://out/all.json\", from=\"people\")\n",
                        "@step(\"derive\", copy=\"email\")\n@step(\"mask\", \"email\")\n" + SINK)) {
            write(first, "steps", "steps@1.0.0", "@Pii", steps);
            denied(compile(first));
        }
        write(first, "steps", "renamed@1.0.0", "", SINK);
        String approve = remedy(compile(first));
        String version = approve.split(" ", -1)[2];

        assertThat(
                        as(
                                        "bob",
                                        second,
                                        "contract diff "
                                                + version.split("@", -1)[0]
                                                + " "
                                                + version)
                                .exits(1)
                                .out())
                .contains("out/email", "it is no longer masked");
        as("bob", second, approve).exits(0);
        compile(first).exits(0);
        assertThat(first.run("contract", "list").exits(0).out()).doesNotContain("scenario.");
    }

    @Test
    void aStrongerMaskNeedsNoApprovalButTheWayBackDoes() throws IOException {
        write(first, "back", "back@1.0.0", "", SINK);
        compile(first).exits(0);
        write(first, "back", "back@2.0.0", MASKED, MASK + SINK);
        compile(first).exits(0);
        write(first, "back", "back@1.0.0", "", SINK);

        denied(compile(first));
    }

    @Test
    void aLostVersionDeniesUntilAnotherUserApproves() throws IOException {
        write(first, "lost", "lost@1.0.0", MASKED, MASK + SINK);
        compile(first).exits(0);
        // Reading makes each node copy the files before they are deleted.
        for (Runi node : nodes) {
            node.run("contract", "show", "lost", "--herd=masks").exits(0);
            node.run("compliance", "erasures", "--herd=masks").exits(0);
        }
        Map<Path, Path> removed = new HashMap<>();
        for (Runi node : nodes) {
            try (Stream<Path> files = Files.list(node.home().resolve("contracts"))) {
                for (Path file : files.toList()) {
                    if (Files.readString(file).contains("lost")) {
                        removed.put(file, Files.move(file, root.resolve("lost-" + removed.size())));
                    }
                }
            }
        }
        try {
            write(second, "lost", "lost@2.0.0", "", SINK);

            Runi.Result result = compile(second);

            assertThat(result.err()).contains("no reachable node stores version '1.0.0'");
            as("bob", second, remedy(result)).exits(0);
            compile(second).exits(0);
        } finally {
            // While a file is lost, every search for a person on this cluster is incomplete.
            for (Map.Entry<Path, Path> file : removed.entrySet()) {
                Files.move(file.getValue(), file.getKey(), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        Waits.await()
                .until(
                        () -> first.run("barn", "lost", "--json").json().required("files"),
                        JsonNode::isEmpty);
    }
}
