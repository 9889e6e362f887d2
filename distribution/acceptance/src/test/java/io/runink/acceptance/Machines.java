package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Machines that share nothing: each has a network namespace, and a disk that no other can see. A
 * machine's name stays the same, while the node on it gets a new name whenever it is replaced.
 */
final class Machines {

    static final int VOTERS = 3;

    /** Mounts one disk at the path {@code $2}, and hides the directory of all disks. */
    private static final String MOUNT =
            "mount --bind \"$1\" \"$2\" && mount -t tmpfs none \"$1/..\" && cd \"$2/$3\""
                    + " && shift 3 && exec \"$@\"";

    /** A cluster node, and the disk that contains its working directory and home. */
    record Node(String name, Runi runi, Path disk) {}

    private final Path root;
    private final Namespaces network;
    private final Path masterKey;
    private final Map<Integer, Node> nodes = new TreeMap<>();
    private final boolean smallDisks;
    private int created;

    Machines(Path root, Namespaces network) throws IOException {
        this(root, network, false);
    }

    /** With {@code smallDisks}, each disk is a file system that {@link #fill} can fill. */
    Machines(Path root, Namespaces network, boolean smallDisks) throws IOException {
        this.smallDisks = smallDisks;
        this.root = root;
        this.network = network;
        Files.createDirectory(root.resolve("mount"));
        masterKey = root.resolve("master.key");
        Files.writeString(masterKey, Base64.getEncoder().encodeToString(new byte[32]) + "\n");
        Files.setPosixFilePermissions(masterKey, PosixFilePermissions.fromString("rw-------"));
    }

    Node node(int machine) {
        return Objects.requireNonNull(nodes.get(machine));
    }

    Runi on(int machine) {
        return node(machine).runi();
    }

    /** Returns the machine of a node, or 0. */
    int of(String name) {
        return nodes.keySet().stream()
                .filter(it -> node(it).name().equals(name))
                .findFirst()
                .orElse(0);
    }

    /** Gives a machine an empty disk. Only voting nodes get the master key. */
    Runi install(int machine) throws IOException {
        String name = "n" + ++created;
        Path disk = root.resolve("disks").resolve(name);
        if (smallDisks) {
            shell("mkdir -p \"$1\" && mount -t tmpfs -o size=512m,mode=755 none \"$1\"", disk);
        }
        Path mount = root.resolve("mount");
        List<String> wrapper = new ArrayList<>(List.of(network.inside(machine)));
        wrapper.addAll(List.of("unshare", "--mount", "sh", "-c", MOUNT, "sh"));
        wrapper.addAll(List.of(disk.toString(), mount.toString(), name));
        Runi runi =
                new Runi(Files.createDirectories(disk.resolve(name)))
                        .writingTo(root)
                        .behind(wrapper.toArray(String[]::new))
                        .with("XDG_CONFIG_HOME", mount.resolve("config").toString());
        if (machine <= VOTERS) {
            runi.with("RUNINK_MASTER_KEY_FILE", masterKey.toString());
        }
        nodes.put(machine, new Node(name, runi, disk));
        return runi;
    }

    /** Creates the cluster on a machine. */
    void found(int machine) {
        String name = node(machine).name();
        on(machine).run("server", "init", "--name", name, "--listen", address(machine)).exits(0);
    }

    /** Joins a machine with an empty disk, using a token from another. */
    void join(int machine, int issuer) throws IOException {
        String role = machine <= VOTERS ? "voter" : "worker";
        String token = root.resolve("token-" + created).toString();
        on(issuer).run("nodes", "token", "--role", role, "--out", token).exits(0);
        Runi runi = install(machine);
        String name = node(machine).name();
        runi.run("server", "join", token, "--name", name, "--listen", address(machine)).exits(0);
    }

    private static String address(int machine) {
        return Namespaces.host(machine) + ":7411";
    }

    long pid(int machine) {
        return on(machine).run("server", "status", "--json").exits(0).json().path("pid").asLong();
    }

    /** Deletes the disk of a machine whose server has been killed. */
    void wipe(int machine) throws IOException {
        shell(
                (smallDisks ? "umount --lazy \"$1\" && " : "") + "rm -rf \"$1\"",
                node(machine).disk());
    }

    /** Uses all free space of a small disk. */
    void fill(int machine) throws IOException {
        assertThat(smallDisks).isTrue();
        // Writing to all free pages would take longer than a commit, so the disk shrinks first.
        shell(
                """
                used=$(df --output=used "$1" | tail -1)
                mount -o remount,size=$((used + 4096))k "$1"
                ! head -c 512M /dev/zero > "$1/filler"
                """,
                node(machine).disk());
    }

    /** Undoes {@link #fill}. */
    void free(int machine) throws IOException {
        shell("rm \"$1/filler\" && mount -o remount,size=512m \"$1\"", node(machine).disk());
    }

    /** Unmounts and deletes the disks of stopped machines. */
    void wipeAll() throws IOException {
        for (int machine : nodes.keySet()) {
            if (Files.exists(node(machine).disk())) {
                wipe(machine);
            }
        }
    }

    private static void shell(String script, Path disk) throws IOException {
        Process process =
                new ProcessBuilder("sh", "-c", script, "sh", disk.toString())
                        .redirectErrorStream(true)
                        .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.onExit().join().exitValue()).as("%s: %s", script, output).isZero();
    }

    /** Returns whether a machine reports a status for a node. */
    boolean has(int asked, String node, String status) {
        return members(asked).stream()
                .anyMatch(it ->
                        it.path("name").asText().equals(node)
                                && it.path("status").asText().equals(status));
    }

    /** Returns the members as one machine reports them; none during a leader election. */
    List<JsonNode> members(int asked) {
        List<JsonNode> members = new ArrayList<>();
        on(asked).run("nodes", "list", "--json").json().path("members").forEach(members::add);
        return members;
    }

    /** Stops all servers at once; otherwise the last would wait for a lost majority. */
    void stop() throws IOException, InterruptedException {
        Map<Integer, Process> stops = new TreeMap<>();
        for (int machine : nodes.keySet()) {
            if (Files.exists(node(machine).disk())) {
                stops.put(machine, on(machine).start("server", "stop"));
            }
        }
        for (var stop : stops.entrySet()) {
            var _ = on(stop.getKey()).result(stop.getValue());
        }
    }

    /** Copies the logs of the current nodes to a directory. */
    void saveLogs(Path folder) throws IOException {
        Files.createDirectories(folder);
        for (Node node : nodes.values()) {
            Path log = node.runi().home().resolve("logs/runink.jsonl");
            if (Files.exists(log)) {
                Files.copy(
                        log,
                        folder.resolve(node.name() + ".jsonl"),
                        StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }
}
