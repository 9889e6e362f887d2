package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Follows rejected rows and their corrections through later runs. */
final class QuarantineKeysIT extends ItemPipelines {
    private static final int KEYS = 12;

    static Stream<Arguments> histories() {
        return IntStream.range(0, Integer.getInteger("keys.histories", Sample.LONG ? 20 : 1))
                .boxed()
                .flatMap(it ->
                        Stream.of(
                                Arguments.of(4 * it, FILE, "\"csv://out.csv\""),
                                Arguments.of(4 * it + 1, FILE, TARGET + "\"upsert\""),
                                Arguments.of(4 * it + 2, TABLE, TARGET + "\"merge\""),
                                Arguments.of(
                                        4 * it + 3,
                                        TABLE + ", since=\"version\"",
                                        TARGET + "\"upsert\"")));
    }

    @ParameterizedTest
    @MethodSource("histories")
    void eachKeyIsEitherRightInTheTargetOrOpenOnce(int seed, String source, String sink)
            throws Exception {
        TestHerd.named(herd.name(), runi).inProcesses().apply();
        Random random = new Random(seed);
        Set<Integer> corrected = new HashSet<>();
        scenario(source, sink);
        for (int round = 0; round < 6; round++) {
            put(0, 1);
            for (int id = 1; id <= KEYS; id++) {
                if (round == 0 || random.nextInt(3) == 0) {
                    put(id, (1 + random.nextInt(3)) * (random.nextBoolean() ? 1 : -1));
                    corrected.remove(id);
                }
            }
            load();
            List<String> rejecting = herd.rejecting();
            List<Integer> invalid =
                    amounts.keySet().stream()
                            .filter(it ->
                                    amounts.getOrDefault(it, 0) < 0 && !corrected.contains(it))
                            .toList();
            assertThat(rejecting.stream().flatMap(it -> open(it).stream()))
                    .as("round " + round)
                    .containsExactlyInAnyOrderElementsOf(invalid);
            if (round % 2 == 1) {
                rejecting.forEach(it -> replay(it, NEGATE));
                corrected.addAll(invalid);
                assertThat(herd.states().values()).containsExactly("current");
            }
            assertThat(written(sink))
                    .as("round " + round)
                    .containsAll(
                            amounts.entrySet().stream()
                                    .filter(it ->
                                            it.getValue() > 0 || corrected.contains(it.getKey()))
                                    .map(it -> it.getKey() + "," + Math.abs(it.getValue()))
                                    .toList());
        }
    }

    @Test
    void aCorrectedRowThatIsRejectedAgainGetsBothCorrections() throws Exception {
        scenario(TABLE, TARGET + "\"merge\"");
        put(1, 5);
        put(2, -7);
        replay(load().path("run").asText(), "amount = amount + 4");
        replay(load().path("run").asText(), NEGATE);
        assertThat(load().at("/rows/quarantined").asInt()).isZero();
        assertThat(written(TARGET)).containsExactlyInAnyOrder("1,5", "2,3");
        assertThat(herd.rejecting()).isEmpty();
    }

    @Test
    void aWithdrawnCorrectionOutdatesItsDatasetAndStillAppliesToRepetitions() throws Exception {
        scenario(FILE, "\"csv://out.csv\"");
        put(1, 5);
        put(2, -7);
        String first = load().path("run").asText();
        runi.write("edited.jsonl", runi.run("quarantine", first).out().replace("-7", "70"));
        assertThat(runi.run("quarantine", "replay", first, "--file", "edited.jsonl").exits(0).out())
                .contains("Later runs apply 1 correction");
        JsonNode second = load();
        assertThat(second.path("warnings").findValuesAsText("code")).contains("RNK-QUARANTINE-015");
        assertThat(written("")).contains("2,70");
        runi.run("verify", "--scenario", "load.dsl").exits(0);
        assertThat(runi.run("quarantine", "show", first).out()).contains("later runs apply");

        runi.run("quarantine", "withdraw", first).exits(0);
        assertThat(runi.run("quarantine", "withdraw", first, "--json").codes())
                .containsExactly("RNK-QUARANTINE-001");
        assertThat(herd.states().values()).containsExactly("outdated");
        runi.run("runs", "repeat", second.path("run").asText()).exits(0);
        herd.json("refresh");
        assertThat(written("")).containsExactly("1,5");
        assertThat(open(herd.rejecting().getFirst())).containsExactly(2);
    }

    @Test
    void aRowIsNotCorrectedOnTopOfAWithdrawnCorrection() throws Exception {
        scenario(FILE, "\"csv://out.csv\"");
        put(1, 5);
        put(2, -7);
        String first = load().path("run").asText();
        runi.run("quarantine", "replay", first, "--set", "amount = amount + 4");
        String second = load().path("run").asText();
        runi.run("quarantine", "withdraw", first).exits(0);
        assertThat(runi.run("quarantine", "replay", second, "--set", NEGATE, "--json").codes())
                .containsExactly("RNK-QUARANTINE-007");
        Files.delete(runi.home().resolve("quarantine/" + second + ".keys"));
        assertThat(runi.run("quarantine", "replay", second, "--set", NEGATE, "--json").codes())
                .containsExactly("RNK-QUARANTINE-007");
    }

    @Test
    void onlyALaterPartitionSupersedesAKeyAndNeverItsDuplicate() throws Exception {
        scenario("\"csv://{day}.csv\"", TARGET + "\"upsert\"");
        runi.write("2026-03-02.csv", "id,amount,version\n1,5,2\n1,6,2\n2,-7,2\n");
        String run = load("--partition=2026-03-02").path("run").asText();
        for (String day : List.of("2026-03-01", "2026-03-03")) {
            assertThat(open(run)).containsExactlyInAnyOrder(1, 2);
            runi.write(day + ".csv", "id,amount,version\n1,5,0\n2,7,0\n");
            load("--partition=" + day);
        }
        assertThat(open(run)).containsExactly(1);
    }

    @Test
    void aCorrectionAppliesToAColumnarSource() throws Exception {
        put(1, 5);
        put(2, -7);
        runi.write(
                "Any.java",
                """
                import io.runink.api.*;
                @Contract(id = "any", version = "1.0.0")
                record Item(long id, long amount, long version) {}
                """);
        scenario(FILE, "\"parquet://in.parquet\"");
        runi.write(
                "load.dsl",
                Files.readString(folder.resolve("load.dsl")).replace("Item.java", "Any.java"));
        load();
        scenario("\"parquet://in.parquet\"", "\"csv://out.csv\"");
        replay(load().path("run").asText(), NEGATE);
        assertThat(load().at("/rows/quarantined").asInt()).isZero();
        assertThat(written("")).containsExactly("1,5", "2,7");
    }

    @Test
    void theLatestOfTwoCorrectionsApplies() throws Exception {
        scenario(TABLE, TARGET + "\"merge\"");
        put(1, 5);
        put(2, -7);
        String first = load().path("run").asText();
        replay(load().path("run").asText(), NEGATE);
        replay(first, "amount = 1000");
        put(1, -5);
        String last = load().path("run").asText();
        assertThat(runi.run("quarantine", "discard", last, "--reason", "test").exits(0).err())
                .contains("RNK-QUARANTINE-018");
        assertThat(written(TARGET)).containsExactlyInAnyOrder("1,5", "2,1000");
    }

    @Test
    void aDamagedQueueCostsItsCorrectionsButNotTheRun() throws Exception {
        scenario(FILE, "\"csv://out.csv\"");
        put(1, 5);
        put(2, -7);
        String first = load().path("run").asText();
        replay(first, NEGATE);
        Files.writeString(runi.home().resolve("quarantine/" + first + ".jsonl"), "damaged\n");
        JsonNode second = load();
        assertThat(second.path("warnings").findValuesAsText("code")).contains("RNK-QUARANTINE-016");
        assertThat(open(second.path("run").asText())).containsExactly(2);
    }

    @Test
    void correctionsNeitherChangePersonalColumnsNorRestoreErasedPersons() throws Exception {
        contract(
                "@Label(name = \"subject-key\", value = \"id\")",
                "@Pii @Length(max = 5) String name");
        scenario(FILE, "\"csv://out.csv\"");
        runi.write("in.csv", "id,amount,name\n1,5,ann\n2222,-7,bob\n3,5,carolina\n4,-8,dan\n");
        String first = load().path("run").asText();
        runi.run("quarantine", "replay", first, "--rule", "amount.greater-than", "--set", NEGATE)
                .exits(0);
        assertThat(replay(herd.rejecting().getFirst(), "name = 'carol'"))
                .contains("Also correct 1 row in the source");
        assertThat(open(load().path("run").asText())).containsExactly(3);
        assertThat(written("")).containsExactly("1,5", "2222,7", "4,8");

        JsonNode plan =
                runi.run(
                                "compliance",
                                "erase",
                                "2222",
                                "--herd",
                                herd.name(),
                                "--request",
                                "--json")
                        .json();
        JsonNode erasure =
                runi.run("compliance", "approve", plan.path("request").asText(), "--json").json();
        assertThat(erasure.path("state").asText()).as(plan + "\n" + erasure).isEqualTo("done");
        assertThat(written("")).containsExactly("1,5", "4,8");
        assertThat(load().path("warnings").findValuesAsText("code"))
                .doesNotContain("RNK-QUARANTINE-016");
        assertThat(written("")).containsExactly("1,5", "4,8");
    }
}
