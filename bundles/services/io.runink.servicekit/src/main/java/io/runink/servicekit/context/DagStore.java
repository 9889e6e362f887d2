package io.runink.servicekit.context;

import io.runink.api.access.Principal;
import io.runink.api.command.KernelInfo;
import io.runink.api.dag.Dag;
import io.runink.api.dag.DagArchive;
import io.runink.api.dag.DagCompiler;
import io.runink.api.error.Outcome;
import io.runink.service.ServiceError;
import io.runink.servicekit.file.AtomicFile;
import io.runink.support.Sha256;
import io.runink.support.home.DagFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Stores a home's compiled pipelines as jars named by digest. Each is stored once, so that runs can
 * be inspected or repeated later.
 */
public final class DagStore {

    /**
     * The label of a DAG that a service derives for one call. Such a DAG may omit masks or read
     * with a sink's login, so only that service may run it.
     */
    public static final String INTERNAL = "runink.internal";

    /** The label of an internal DAG that names the scenario whose corrections apply to it. */
    public static final String DERIVED_FROM = "internal-scenario";

    private final DagFiles paths;

    public DagStore(Path home) {
        this.paths = new DagFiles(home);
    }

    /** Stores a pipeline. */
    public DagArchive put(DagCompiler.Compiled compiled) {
        Path jar = jar(compiled.digest());
        AtomicFile.write(jar, jar.toString(), compiled.jar());
        return new DagArchive(compiled.dag(), compiled.digest(), jar);
    }

    /** Stores a pipeline that was compiled elsewhere. */
    public void put(DagArchive archive) throws IOException {
        Path jar = jar(archive.digest());
        AtomicFile.write(jar, jar.toString(), Files.readAllBytes(archive.jar()));
    }

    /** Stores the files of a DAG's commands where agents look for them, and returns the digests. */
    public List<String> putScripts(Dag dag, Map<String, byte[]> files) {
        List<String> digests = new ArrayList<>();
        dag.sources()
                .forEach((name, sha256) -> {
                    byte[] content = files.get(name);
                    if (content != null && Sha256.hex(content).equals(sha256)) {
                        AtomicFile.write(paths.commandFile(sha256), name, content);
                        digests.add(sha256);
                    }
                });
        return digests;
    }

    /** Replicates a stored DAG and the files of its commands, before the Barn refers to them. */
    public static void publish(KernelInfo kernel, ServiceStore store, Dag dag, String digest) {
        DagStore dags = new DagStore(kernel.home());
        List<Path> files = new ArrayList<>(List.of(dags.jar(digest)));
        dag.sources().values().forEach(it -> files.add(dags.paths.commandFile(it)));
        // Publishing an absent file would delete it on the other nodes.
        store.replica().publish(files.stream().filter(Files::exists).toList());
    }

    /** Throws if a DAG has the label {@link #INTERNAL}. */
    public static void rejectInternal(Dag dag) {
        if (dag.labels().containsKey(INTERNAL)) {
            throw ServiceError.FORBIDDEN.exception(
                    "the DAG is internal to the command that generated it, and cannot be run or"
                            + " deployed",
                    "repeat that command, or specify the DAG of the pipeline");
        }
    }

    /**
     * Opens a stored pipeline.
     *
     * @throws io.runink.api.error.RuninkException if it does not exist, or the caller may not see
     *     it
     */
    public static DagArchive open(ServiceContext context, String digest) {
        boolean seen =
                context.who().kind() == Principal.Kind.OWNER
                        || context.barn().image().dags().keySet().stream()
                                .anyMatch(it -> it.endsWith("/" + digest));
        if (!seen) {
            throw unknown(digest);
        }
        return known(context, digest);
    }

    /** Opens the pipeline of a visible run or deployment; starting it needs no read access. */
    public static DagArchive known(ServiceContext context, String digest) {
        Path jar = fetched(context.kernel(), context.files(), digest);
        if (!Files.exists(jar)) {
            throw unknown(digest);
        }
        return context.value(context.compiler().open(digest, jar));
    }

    /**
     * Returns the path of a pipeline's jar, after fetching it from another node if necessary. The
     * file is missing if it was deleted or, before files are replicated, no reachable node has it.
     */
    public static Path fetched(KernelInfo kernel, ServiceStore store, String digest) {
        return DagFiles.isDigest(digest)
                ? store.fetchDag(digest)
                : new DagStore(kernel.home()).jar(digest);
    }

    /** Returns a pipeline; empty if this home does not have it, or cannot read its format. */
    public static Optional<Dag> ifStored(ServiceContext context, String digest) {
        Path jar = context.dags().jar(digest);
        return Files.exists(jar)
                        && context.compiler().open(digest, jar)
                                instanceof Outcome.Done<DagArchive> opened
                ? Optional.of(opened.value().dag())
                : Optional.empty();
    }

    private static RuntimeException unknown(String digest) {
        return ServiceError.DAG_UNKNOWN.exception(
                "DAG '" + digest + "' was not found",
                "specify the digest of a DAG that ran here; see 'dag' in 'runi runs list --json'");
    }

    /** Returns the path at which a pipeline is stored, if it exists. */
    public Path jar(String digest) {
        return paths.jar(digest);
    }
}
