package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the files that commands leave in the working directory. */
final class HomeIT {

    /** An unassigned user ID; no account is needed. */
    private static final int USER = 54_321;

    private static final String HERD =
            """
            id = "pets"
            [policy]
            isolation = "none"
            """;

    private static final String CONTRACT =
            """
            import io.runink.api.*;
            @Contract(id = "pet", version = "1.0.0")
            public record Pet(@Required String name) {}
            """;

    private static final String SCENARIO =
            """
            @contract("Pet.java")
            Scenario: pets
              @source("csv://pets.csv", contract="Pet")
              @sink("json://out/pets.json")
              @dlq("json://out/dlq.json")
            """;

    @TempDir Path temporary;

    @Test
    void commandsThatOnlyLookLeaveNothing() throws IOException {
        Path folder = Files.createDirectory(temporary.resolve("somewhere"));
        Path scratch = Files.createDirectory(temporary.resolve("scratch"));
        Runi runi = new Runi(folder).with("TMPDIR", scratch.toString());

        assertThat(runi.run("doctor", "--json").json().get("checks").toString())
                .contains(folder + "/.runink, created by the first command that stores state");
        assertThat(runi.run("runs", "list").exits(0).out()).contains("No runs yet.");
        runi.run("plugin", "list").exits(0);

        assertThat(folder).isEmptyDirectory();
        assertThat(scratch).isEmptyDirectory();
    }

    /** This also holds when a server with a different umask does the work. */
    @Test
    void outputsFollowTheUmaskOfWhoeverAsks() throws IOException {
        Runi runi = SharedServer.in(workspace().folder());
        runi.run("herd", "apply", "pets.herd").exits(0);

        runi.behind("sh", "-c", "umask 027; exec \"$@\"", "sh")
                .run("run", "--scenario", "pets.dsl", "--herd", "pets")
                .exits(0);

        assertThat(mode(runi, "out")).isEqualTo("rwxr-x---");
        assertThat(mode(runi, "out/pets.json")).isEqualTo("rw-r-----");
        assertThat(mode(runi, "out/dlq.json")).as("rejected rows").isEqualTo("rw-------");
    }

    @Test
    void rootLeavesSomebodysWorkspaceToThem() throws IOException, InterruptedException {
        assumeTrue(Runi.root(), "only root can work as another user");
        Runi runi = workspace();
        runi.run("herd", "apply", "pets.herd").exits(0);
        owned(runi.folder());
        // The scenario names no herd, so the only one is used.
        assertThat(run(runi).json().path("herd").asText()).isEqualTo("pets");
        runi.run("server", "start").exits(0);
        String[] somebody = {"setpriv", "--reuid=" + USER, "--regid=" + USER, "--clear-groups"};
        try {
            // The server checks the files that it writes itself every ten seconds.
            Instant last = Instant.now().plusSeconds(60);
            while (!roots(runi.folder()).isEmpty() && Instant.now().isBefore(last)) {
                Thread.sleep(200);
            }
            assertThat(roots(runi.folder())).isEmpty();
            runi.behind(somebody);
            Files.setPosixFilePermissions(temporary, PosixFilePermissions.fromString("rwxr-xr-x"));
            Runi.Result help = runi.run("server", "--help");
            assumeTrue(help.exit() == 0, "this build's folder is closed to others: " + help.err());

            assertThat(runi.run("runs", "list").exits(4).err()).startsWith("RNK-KERNEL-013");
        } finally {
            runi.behind().run("server", "stop").exits(0);
        }
        assertThat(roots(runi.folder())).isEmpty();
        runi.behind(somebody);
        assertThat(runi.run("runs", "list", "--json").exits(0).json().path("runs")).hasSize(1);

        Path left = runi.folder().resolve(".runink/barn");
        Files.setAttribute(left, "unix:uid", 0);
        assertThat(runi.run("runs", "list").exits(5).err())
                .startsWith("RNK-KERNEL-012: '" + left + "' belongs to root")
                .contains("sudo chown -R");
    }

    private static Runi.Result run(Runi runi) {
        return runi.run("run", "--scenario", "pets.dsl", "--isolation", "none", "--json").exits(0);
    }

    private Runi workspace() throws IOException {
        Path folder = Files.createDirectory(temporary.resolve("workspace"));
        Files.writeString(folder.resolve("pets.csv"), "name\nRex\n");
        Files.writeString(folder.resolve("pets.herd"), HERD);
        Files.writeString(folder.resolve("Pet.java"), CONTRACT);
        Files.writeString(folder.resolve("pets.dsl"), SCENARIO);
        Runi runi = new Runi(folder);

        return runi;
    }

    private static String mode(Runi runi, String file) throws IOException {
        return PosixFilePermissions.toString(
                Files.getPosixFilePermissions(runi.folder().resolve(file)));
    }

    private static void owned(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.toList()) {
                Files.setAttribute(file, "unix:uid", USER);
                Files.setAttribute(file, "unix:gid", USER);
            }
        }
    }

    /** Returns the files in a directory that root owns. */
    private static List<Path> roots(Path folder) throws IOException {
        List<Path> roots = new ArrayList<>();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.toList()) {
                if (Files.getAttribute(file, "unix:uid", LinkOption.NOFOLLOW_LINKS).equals(0)) {
                    roots.add(file);
                }
            }
        }
        return roots;
    }
}
