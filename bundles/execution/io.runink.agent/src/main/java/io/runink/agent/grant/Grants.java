package io.runink.agent.grant;

import io.runink.agent.egress.EgressProxy;
import io.runink.agent.error.AgentError;
import io.runink.agent.output.StagedRows;
import io.runink.agent.role.CredentialSocket;
import io.runink.agent.wire.RunStreams;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.Node;
import io.runink.api.error.Problem;
import io.runink.api.error.RuninkException;
import io.runink.api.files.UnreadFiles;
import io.runink.api.plan.Assignment;
import io.runink.api.plan.SlicePlan;
import io.runink.api.secret.SecretProvider;
import io.runink.api.slice.Endpoint;
import io.runink.api.slice.RepairedSources;
import io.runink.posix.OpenMode;
import io.runink.posix.Posix;
import io.runink.spi.isolation.LaunchSpec;
import io.runink.support.erasure.Suppression;
import io.runink.support.run.PersonalDirectories;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The file descriptors granted to the slices of one run: inputs, staged outputs, edge ends, the
 * DAG's jar, scratch space, secrets, and the streams of commands. These are a slice's capabilities;
 * it never receives a host path.
 */
public final class Grants implements AutoCloseable {

    /** The socket is empty, so sending never blocks. */
    private static final int SEND_MILLIS_MAX = 1_000;

    private static final Endpoint RECORDING = new Endpoint(Endpoint.Role.RECORDING, "", "", "", 0);

    private static final RepairedSources NO_REPAIRS = new RepairedSources(new TreeMap<>());

    private final Map<String, List<Grant>> bySlice = new HashMap<>();
    private final Map<String, CommandGrant> commands = new HashMap<>();
    private final Map<String, Map<String, byte[]>> programSecrets = new HashMap<>();
    private final SecretDigests digests = new SecretDigests();
    private final FlightRecordings recordings;
    private final DatasetGrants datasets;
    private final ProvenanceFiles origins;

    private Grants(
            Assignment assignment,
            Dag dag,
            Path home,
            RepairedSources repaired,
            ModifiedFileFilter newFiles) {
        this.recordings = new FlightRecordings(assignment, home);
        this.origins = new ProvenanceFiles(assignment, home);
        this.datasets =
                new DatasetGrants(
                        assignment,
                        dag.schemes(),
                        repaired,
                        newFiles,
                        StagedRows.of(home),
                        this::add);
    }

    /** A descriptor of the agent and its role in the slice. */
    public record Grant(int descriptor, Endpoint endpoint) {}

    /**
     * The descriptors granted to a command.
     *
     * @param command the command
     * @param input its standard input; its slice has the other end
     * @param output its standard output; its slice has the other end
     * @param files the files that it may read
     * @param network the socket to the egress proxy; null if no host is allowed
     * @param secrets the values of its secrets by name, which are wiped with the grant
     */
    public record CommandGrant(
            SlicePlan.Command command,
            int input,
            int output,
            List<LaunchSpec.Copy> files,
            @Nullable Integer network,
            Map<String, byte[]> secrets) {

        private void close() {
            secrets.values().forEach(it -> Arrays.fill(it, (byte) 0));
            Posix.close(input);
            Posix.close(output);
            files.forEach(file -> Posix.close(file.descriptor()));
            if (network != null) {
                Posix.close(network);
            }
        }
    }

    /**
     * Opens everything that the slices on this node need.
     *
     * @param secrets the provider of herd secrets
     * @param egress the proxy to the granted hosts, which the caller must close
     * @param home the kernel's home; it contains scratch space and is off limits to commands
     * @param repaired the repairs that a replay applies to source rows
     * @param newFiles the file selection for local sources that have {@code since}
     * @param wires the local slices and the streams to remote ones, which the caller must close
     * @throws RuninkException if anything cannot be opened; all partial work is undone
     */
    public static Grants open(
            Assignment assignment,
            DagArchive archive,
            SecretProvider secrets,
            EgressProxy egress,
            Path home,
            RepairedSources repaired,
            ModifiedFileFilter newFiles,
            PersonalDirectories personal,
            RunStreams wires) {
        Grants grants = new Grants(assignment, archive.dag(), home, repaired, newFiles);
        Dag dag = archive.dag().at(assignment.uris());
        try {
            for (SlicePlan slice : wires.slices()) {
                grants.secrets(slice, dag, assignment.plan().herd(), secrets);
            }
            for (SlicePlan slice : wires.slices()) {
                grants.add(
                        slice,
                        Posix.open(archive.jar(), OpenMode.READ),
                        new Endpoint(Endpoint.Role.CODE, "", "", "", 0));
                for (String name : slice.nodes()) {
                    Node node = dag.node(name);
                    grants.datasets.open(slice, node, dag.nodes().indexOf(node));
                }
                grants.origins.open(slice, dag, grants::add);
                grants.scratch(slice, home);
                grants.recordings.open(slice).ifPresent(it -> grants.add(slice, it, RECORDING));
                Integer network = network(slice, dag, egress);
                if (slice.command() != null) {
                    grants.command(slice, assignment.workspace(), home, dag.sources(), network);
                } else if (network != null) {
                    grants.add(slice, network, egress.endpoint(slice.name(), assignment.plan()));
                }
            }
            grants.datasets.names(dag, personal);
            EdgeGrants.open(assignment, wires, grants::add);
            return grants;
        } catch (RuninkException e) {
            grants.close();
            // Staged files belong to the coordinator, even if a guest node can see them.
            if (wires.coordinates()) {
                grants.discard();
            }
            throw e;
        }
    }

    /**
     * Opens the grants that one slice needs to commit or abort the data that its sinks prepared in,
     * or staged for, external systems.
     */
    public static Grants authority(
            Assignment assignment,
            Dag dag,
            SlicePlan slice,
            SecretProvider secrets,
            EgressProxy egress,
            Path home) {
        Grants grants =
                new Grants(
                        assignment.recorded(""),
                        dag,
                        home,
                        NO_REPAIRS,
                        new ModifiedFileFilter(dag, Map.of()));
        Dag actual = dag.at(assignment.uris());
        try {
            grants.secrets(slice, actual, assignment.plan().herd(), secrets);
            Integer network = network(slice, actual, egress);
            if (network != null) {
                grants.add(slice, network, egress.endpoint(slice.name(), assignment.plan()));
            }
            for (String name : slice.nodes()) {
                Node node = dag.node(name);
                grants.datasets.reopen(slice, node, dag.nodes().indexOf(node));
            }
            return grants;
        } catch (RuninkException e) {
            grants.close();
            throw e;
        }
    }

    private void secrets(SlicePlan slice, Dag dag, String herd, SecretProvider provider) {
        List<String> names =
                slice.authorities(dag).flatMap(it -> it.secrets().stream()).distinct().toList();
        for (String name : names) {
            byte[] value = provider.open(herd, name).orElse(new byte[0]);
            if (value.length == 0) {
                throw AgentError.NO_SECRET.exception(
                        "slice '"
                                + slice.name()
                                + "' requires the secret '"
                                + name
                                + "', which does not exist in herd '"
                                + herd
                                + "'",
                        "run 'runi secrets put "
                                + name
                                + " --herd "
                                + herd
                                + "', or store it in 'secrets/"
                                + herd
                                + "/"
                                + name
                                + "' in the workspace, readable only by its owner");
            }
            digests.add(slice.name(), name, value);
            if (slice.command() != null) {
                programSecrets.computeIfAbsent(slice.name(), _ -> new TreeMap<>()).put(name, value);
                // A source's connector needs them too, for the program's configuration and state.
                if (!(dag.node(slice.nodes().getFirst()) instanceof Node.Source)) {
                    continue;
                }
                value = value.clone();
            }
            // Use a message rather than a file, so that no copy remains after the slice reads it.
            int[] ends = Posix.datagramPair();
            add(slice, ends[1], new Endpoint(Endpoint.Role.SECRET, name, "", "", 0));
            try {
                Posix.send(ends[0], value, List.of(), SEND_MILLIS_MAX);
            } finally {
                Arrays.fill(value, (byte) 0);
                Posix.close(ends[0]);
            }
        }
        slice.authorities(dag)
                .flatMap(it -> Stream.ofNullable(it.role()))
                .distinct()
                .forEach(role ->
                        add(
                                slice,
                                new CredentialSocket(provider, herd, role, InstantSource.system())
                                        .open(),
                                new Endpoint(Endpoint.Role.CREDENTIALS, role, "", "", 0)));
    }

    private static @Nullable Integer network(SlicePlan slice, Dag dag, EgressProxy egress) {
        List<String> hosts =
                slice.nodes().stream()
                        .flatMap(node -> dag.authority(node).hosts().stream())
                        .distinct()
                        .toList();
        if (hosts.isEmpty()) {
            return null;
        }
        return slice.command() == null
                ? egress.open(slice.name(), hosts)
                : egress.openForProgram(slice.name(), hosts);
    }

    private void scratch(SlicePlan slice, Path home) {
        long bytes = slice.resources().scratchBytes();
        if (bytes > 0) {
            add(
                    slice,
                    ScratchSpace.of(home).open(),
                    new Endpoint(Endpoint.Role.SPILL, "", "", "", bytes));
        }
    }

    private void command(
            SlicePlan slice,
            String workspace,
            Path home,
            Map<String, String> compiled,
            @Nullable Integer network) {
        SlicePlan.Command command = Objects.requireNonNull(slice.command());
        String node = slice.nodes().getFirst();
        List<LaunchSpec.Copy> files =
                CommandFiles.open(Path.of(workspace), home, node, command.files(), compiled);
        int[] input = Posix.streamPair();
        int[] output = Posix.streamPair();
        Map<String, byte[]> secrets = programSecrets.getOrDefault(slice.name(), Map.of());
        commands.put(
                slice.name(),
                new CommandGrant(command, input[1], output[1], files, network, secrets));
        add(slice, input[0], new Endpoint(Endpoint.Role.COMMAND_IN, node, node, "", 0));
        add(slice, output[0], new Endpoint(Endpoint.Role.COMMAND_OUT, node, node, "", 0));
    }

    private void add(SlicePlan slice, int descriptor, Endpoint endpoint) {
        bySlice.computeIfAbsent(slice.name(), key -> new ArrayList<>())
                .add(new Grant(descriptor, endpoint));
    }

    /** Passes the erased keys to a slice that needs them. */
    public void suppress(SlicePlan slice, Suppression suppression) {
        suppression
                .message(slice.nodes())
                .ifPresent(it -> pass(slice, Endpoint.Role.ERASED_KEYS, "", it));
    }

    /** Passes a read-only message to a slice. The source is empty if it concerns none. */
    public void pass(SlicePlan slice, Endpoint.Role role, String source, byte[] message) {
        Endpoint endpoint = new Endpoint(role, source, "", "", message.length);
        add(slice, Posix.memfd("runink-message", message), endpoint);
    }

    /** Returns the grants of one slice, in the order in which they are sent. */
    public List<Grant> of(SlicePlan slice) {
        return bySlice.getOrDefault(slice.name(), List.of());
    }

    /** Returns a digest of the secrets of a slice and its command. */
    public String secretDigest(SlicePlan slice) {
        return digests.of(slice.name());
    }

    /** Returns the grant of a slice's command, if it has one. */
    public Optional<CommandGrant> command(SlicePlan slice) {
        return Optional.ofNullable(commands.get(slice.name()));
    }

    /** Writes the flight recordings to their directory; returns a problem for each missing one. */
    public List<Problem> recorded() {
        return recordings.write();
    }

    /** Stores the provenance of the output rows for later queries. */
    public void keepOrigins() {
        origins.keep(datasets.inputs());
    }

    /** Returns a problem for each input that has changed since it was opened. */
    public List<Problem> changed() {
        return datasets.changed();
    }

    /** Returns the other files in the directory of each local source. */
    public Map<String, UnreadFiles> skipped() {
        return datasets.skipped();
    }

    /** Returns the total size of all inputs. */
    public long inputBytes() {
        return datasets.inputBytes();
    }

    /** Returns the expected size of the input files as uncompressed text. */
    public long textBytes() {
        return datasets.textBytes();
    }

    /** Removes the staged files and the directories that were created for them. */
    public void discard() {
        datasets.discard();
    }

    /**
     * Closes the agent's copies of the descriptors, after the claims are sent, so that an edge
     * breaks when the slice at its other end dies. Idempotent.
     */
    @Override
    public void close() {
        closeBut(List.of());
        recordings.close();
        origins.close();
    }

    /** Like {@link #close}, but retains the descriptors of slices that have not started yet. */
    public void closeBut(List<SlicePlan> waiting) {
        Set<String> kept = waiting.stream().map(SlicePlan::name).collect(Collectors.toSet());
        bySlice.forEach((slice, list) -> {
            if (!kept.contains(slice)) {
                list.forEach(grant -> Posix.close(grant.descriptor()));
            }
        });
        bySlice.keySet().retainAll(kept);
        commands.values().forEach(CommandGrant::close);
        commands.clear();
    }
}
