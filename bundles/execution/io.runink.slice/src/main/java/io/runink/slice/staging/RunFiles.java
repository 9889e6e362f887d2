package io.runink.slice.staging;

import io.runink.api.dag.Authority;
import io.runink.api.dag.Dag;
import io.runink.api.dag.Node;
import io.runink.api.dag.RemoteUri;
import io.runink.api.engine.Engine;
import io.runink.api.engine.StagingBucket;
import io.runink.api.engine.TaskAccess;
import io.runink.api.slice.Claim;
import io.runink.api.slice.SourcePart;
import io.runink.slice.error.Failures;
import io.runink.slice.host.NodeSecrets;
import io.runink.slice.plugin.SlicePlugins;
import io.runink.spi.connector.Network;
import io.runink.spi.engine.StagingFolder;
import io.runink.spi.secret.Secrets;
import io.runink.spi.storage.Storage;
import io.runink.spi.storage.StorageConnector;
import io.runink.spi.storage.StorageContext;
import io.runink.spi.storage.StoredFile;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Opens the staged files and the sources of a run, on the node or in a task. */
public final class RunFiles implements Closeable {

    /** The minimum that S3 allows: a task writes several files, and buffers four parts of each. */
    private static final Map<String, String> SETTINGS = Map.of("part-bytes", "5242880");

    private final SlicePlugins plugins;
    private final Secrets secrets;
    private final Staging staging;
    private final Map<String, Storage> sources = new ConcurrentHashMap<>();

    /** Creates the access to a run's files, which connects on first use. */
    public RunFiles(Engine engine, byte[] stagingKey, SlicePlugins plugins, Secrets secrets) {
        this.plugins = plugins;
        this.secrets = secrets;
        this.staging =
                StagingBucket.of(engine)
                        .map(it ->
                                storage(
                                        it.address(),
                                        it.options(),
                                        StagingBucket.authority(engine)))
                        .<Staging>map(it -> new BucketStaging(new EncryptedStorage(it, stagingKey)))
                        .orElse(DirectoryStaging.SHARED);
    }

    /** Creates a task's access. */
    public static RunFiles of(TaskAccess access, SlicePlugins plugins) {
        Secrets secrets =
                new Secrets() {
                    @Override
                    public byte[] open(String name) {
                        byte[] value = access.secrets().get(name);
                        return value == null ? NONE.open(name) : value.clone();
                    }

                    @Override
                    public List<String> names() {
                        return access.secrets().keySet().stream().sorted().toList();
                    }
                };
        return new RunFiles(access.engine(), access.stagingKey(), plugins, secrets);
    }

    /** Returns the staging directory of a run. */
    public static Path directory(Engine engine, Claim claim) {
        String root =
                StagingBucket.of(engine)
                        .flatMap(it -> RemoteUri.parse(it.address()))
                        .map(it -> "/" + it.name())
                        .orElse(engine.staging());
        return Path.of(root, StagingFolder.of(claim.run(), claim.token()));
    }

    private Storage storage(String uri, Map<String, List<String>> options, Authority authority) {
        RemoteUri address = RemoteUri.parse(uri).orElseThrow();
        if (!(plugins.connector(address.scheme()).service()
                instanceof StorageConnector connector)) {
            throw Failures.connector(uri, "cannot list files", "a storage connector");
        }
        return connector.open(
                new StorageContext(
                        address,
                        SETTINGS,
                        new NodeSecrets(secrets, authority),
                        Network.NONE,
                        options));
    }

    public Staging staging() {
        return staging;
    }

    public Secrets secrets() {
        return secrets;
    }

    /**
     * Opens the file of a part.
     *
     * @param from the offset of the first byte
     * @param to the offset up to which the caller reads at most, which limits read-ahead
     */
    public InputStream open(Dag dag, SourcePart part, long from, long to) throws IOException {
        SourcePart.Original original = part.original();
        InputStream input;
        if (original != null && original.version() != null) {
            Node.Source node = (Node.Source) dag.node(part.source());
            Storage storage =
                    sources.computeIfAbsent(
                            node.name(),
                            it -> storage(original.uri(), node.options(), dag.authority(it)));
            input =
                    storage.open(
                            new StoredFile(
                                    original.name(),
                                    Math.min(to, original.size()),
                                    Instant.EPOCH,
                                    original.version()));
        } else {
            input =
                    staging instanceof BucketStaging
                            ? staging.open(part.path())
                            : new FileInputStream(part.path().toFile());
        }
        input.skipNBytes(from);
        return input;
    }

    /** Opens a part. The stream continues past its end, so that the last row is complete. */
    public InputStream open(Dag dag, SourcePart part) throws IOException {
        if (part.from() == 0) {
            return open(dag, part, 0, Long.MAX_VALUE);
        }
        try (InputStream head = open(dag, part, 0, part.head())) {
            return new SequenceInputStream(
                    new ByteArrayInputStream(head.readNBytes(Math.toIntExact(part.head()))),
                    open(dag, part, part.from(), Long.MAX_VALUE));
        }
    }

    @Override
    public void close() throws IOException {
        try (staging) {
            for (Storage storage : sources.values()) {
                storage.close();
            }
        }
    }
}
