package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A strict herd with a file of two persons, and contracts that describe it in many ways. */
abstract class HerdWithPeople {

    private static final String CONTRACTS =
            """
            import io.runink.api.*;
            interface Rows {
                @Contract(id = "person", version = "1.0.0")
                @Label(name = "subject-key", value = "id")
                @Label(name = "subjects", value = "customers")
                record Person(String id, @Pii @Mask(Masking.REDACT) String email, String note) {}

                @Contract(id = "employee", version = "1.0.0")
                @Label(name = "subject-key", value = "id")
                @Label(name = "subjects", value = "employees")
                record Employee(String id, String desk) {}

                @Contract(id = "plain", version = "1.0.0")
                record Plain(@Name(source = "email") String text) {}

                @Contract(id = "contact", version = "1.0.0")
                @Label(name = "subject-key", value = "cid")
                record Contact(String cid, @Pii String phone, String seat) {}

                @Contract(id = "renamed", version = "1.0.0")
                record Renamed(String cid, String number) {}

                @Contract(id = "short", version = "1.0.0")
                record Brief(@Length(max = 1) String cid, String reach) {}

                @Contract(id = "size", version = "1.0.0")
                @Label(name = "personal-data", value = "none")
                record Size(int letters) {}

                @Contract(id = "bare", version = "1.0.0")
                record Bare(String id) {}
                @Contract(id = "order", version = "1.0.0")
                record Order(String id, String customer) {}
                @Contract(id = "letter", version = "1.0.0")
                record Letter(@Pii String address) {}
                @Contract(id = "kept", version = "1.0.0")
                @Label(name = "subject-key", value = "id")
                @Label(name = "legal-hold", value = "audit")
                record Kept(String id, @Pii String email, String note) {}
                @Contract(id = "note", version = "1.0.0")
                record Note(String note) {}
                @Contract(id = "bill", version = "1.0.0")
                @Label(name = "subject-key", value = "id")
                @Label(name = "legal-hold", value = "tax")
                record Bill(@Length(max = 1) String id) {}
                @Contract(id = "card", version = "1.0.0")
                record Card(@Pii String id, @Pii String email, String note) {}
                record Profile(@Pii java.util.List<String> aliases, String state) {}

                @Contract(id = "member", version = "1.0.0")
                @Label(name = "subject-key", value = "id")
                record Member(String id, Profile profile, @Pii java.util.Map<String, Long> seen,
                        java.util.Map<String, Profile> others) {}

                @Step("Print")
                static Card print(Kept it) { return new Card("-", it.email(), it.email()); }
                @Step("Count")
                static Size count(Person it) { return new Size(it.email().length()); }

                @Step("Fill")
                static Person fill(Person it) { return new Person(it.id(), it.email(), it.email()); }
            }
            """;

    static final String PEOPLE = "@source(\"csv://people.csv\", contract=\"Person\")\n";

    @TempDir Path folder;
    TestHerd herd;

    @BeforeEach
    void aHerdWithPeople() throws IOException {
        herd = TestHerd.in(folder).inThreads().strict().apply();
        herd.runi().write("Rows.java", CONTRACTS);
        herd.runi().write("people.csv", "id,email,note\n42,ada@example.com,\n7,bo@example.com,\n");
    }

    /** Erases person 42, and returns the plan. */
    JsonNode erase() {
        JsonNode plan = herd.run("compliance", "erase", "42", "--request", "--json").json();
        Runi.Result approval =
                herd.runi().run("compliance", "approve", plan.path("request").asText());
        assertThat(approval.exit()).as("%s", approval).isIn(0, 1);
        return plan;
    }

    /** Runs a scenario that writes the file NAME.csv, and returns its output and warnings. */
    String run(String name, String tags) throws IOException {
        herd.runi()
                .write(
                        name + ".dsl",
                        "@contract(\"Rows.java\")\nScenario: %1$s\n%2$s@sink(\"csv://%1$s.csv\")\n"
                                .formatted(name, tags));
        return herd.run("run", "--scenario", name + ".dsl").exits(0).toString();
    }
}
