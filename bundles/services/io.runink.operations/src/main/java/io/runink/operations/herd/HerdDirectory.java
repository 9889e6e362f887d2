package io.runink.operations.herd;

import io.runink.api.access.Action;
import io.runink.api.dag.DatasetFiles;
import io.runink.api.deploy.Deployment;
import io.runink.api.herd.Herd;
import io.runink.service.ServiceError;
import io.runink.service.herd.HerdService.HerdFile;
import io.runink.service.herd.HerdService.InboxFile;
import io.runink.service.herd.HerdService.InboxListing;
import io.runink.servicekit.context.ServiceContext;
import io.runink.servicekit.file.AtomicFile;
import io.runink.support.AtomicFiles;
import io.runink.support.Sha256;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The directory {@code herds/NAME} of the workspace, which receives the uploads of a herd. */
public final class HerdDirectory {

    /** A relative path in which no segment starts with a dot. */
    private static final Pattern NAME =
            Pattern.compile("[A-Za-z0-9_][A-Za-z0-9._=-]*(/[A-Za-z0-9_][A-Za-z0-9._=-]*){0,15}");

    private static final String INBOX = "inbox";

    /** Limits the response, because an inbox keeps the files that have been read. */
    private static final int LISTED_MAX = 100;

    private final ServiceContext context;
    private final Herd herd;
    private final Path workspace;
    private final Path folder;

    public HerdDirectory(ServiceContext context, Herd herd) {
        this.context = context;
        this.herd = herd;
        this.workspace = context.kernel().workspace();
        this.folder = workspace.resolve("herds").resolve(herd.name());
    }

    /**
     * Copies a file into the directory, atomically replacing one of the same name.
     *
     * @param expected the required digest; empty for any
     */
    public HerdFile put(Path file, String name, String expected) {
        requireName(name);
        Path target = folder.resolve(name);
        Path part = target.resolveSibling("." + target.getFileName() + ".part");
        try {
            long bytes = Files.size(file);
            checkQuota(bytes);
            Files.createDirectories(target.resolveSibling(""));
            String digest = copy(file, part);
            if (!expected.isEmpty() && !expected.equals(digest)) {
                throw ServiceError.WRONG_USAGE.exception(
                        "the file has digest '" + digest + "', expected '" + expected + "'",
                        "upload it again; it may have changed or been truncated");
            }
            // The log gets the digest, because a file can be named after a person.
            context.requireChange(Action.RUN_START, herd.name(), "file:" + digest);
            AtomicFiles.rename(part, target);
            return new HerdFile(
                    herd.name(), workspace.relativize(target).toString(), bytes, digest);
        } catch (IOException e) {
            throw AtomicFile.unwritable(name, e);
        } finally {
            delete(part);
        }
    }

    private static void requireName(String name) {
        if (!NAME.matcher(name).matches()) {
            throw ServiceError.WRONG_USAGE.exception(
                    "'" + name + "' is not a valid file name such as in/orders.csv",
                    "use letters, digits, '.', '_', '=' and '-', with '/' between directories");
        }
    }

    /** Throws unless a deployment resolves its paths in this node's workspace. */
    public void requireUsedBy(String name) {
        String key = Deployment.key(herd.name(), name);
        var deployed = context.barn().image().automation().deployments().get(key);
        if (deployed == null) {
            throw ServiceError.WRONG_USAGE.exception(
                    "deployment '" + name + "' does not exist", "see 'runi deployments list'");
        }
        Deployment it = deployed.deployment();
        if (!it.node().equals(context.barn().node())
                || !Path.of(it.workspace()).equals(workspace)) {
            throw ServiceError.WRONG_USAGE.exception(
                    "deployment '%s' reads its files from '%s' on node '%s', not from this inbox"
                            .formatted(name, it.workspace(), it.node()),
                    "use the console of the server with that workspace, or copy the file there");
        }
    }

    /** Lists the files that a source with this pattern, relative to the inbox, would find. */
    public InboxListing inbox(String pattern) {
        String glob = pattern.isEmpty() ? "**" : pattern;
        requireName(glob.replace('*', '_'));
        Path inbox = folder.resolve(INBOX);
        List<InboxFile> files = new ArrayList<>();
        try {
            DatasetFiles.visit(
                    inbox.resolve(glob),
                    (file, it) -> {
                        String name = inbox.relativize(file).toString();
                        files.add(
                                new InboxFile(name, it.size(), it.lastModifiedTime().toInstant()));
                    });
        } catch (IOException e) {
            throw AtomicFile.unreadable(INBOX, e);
        }
        files.sort(Comparator.comparing(InboxFile::modified).reversed());
        return new InboxListing(files.stream().limit(LISTED_MAX).toList(), files.size());
    }

    /** Deletes a file of the inbox, and returns whether it existed. */
    public boolean deleteFromInbox(String name) {
        requireName(name);
        Path file = folder.resolve(INBOX).resolve(name);
        if (!Files.isRegularFile(file)) {
            return false;
        }
        try {
            context.requireChange(
                    Action.RUN_START, herd.name(), "deleted-file:sha256:" + Sha256.hex(file));
            return Files.deleteIfExists(file);
        } catch (IOException e) {
            throw AtomicFile.unwritable(name, e);
        }
    }

    private static void delete(Path part) {
        try {
            Files.deleteIfExists(part);
        } catch (IOException e) {
            // The next upload of that name replaces it.
        }
    }

    /** Copies a file and returns its digest. */
    private static String copy(Path from, Path to) throws IOException {
        try (DigestInputStream in =
                        new DigestInputStream(Files.newInputStream(from), Sha256.create());
                OutputStream out = Files.newOutputStream(to)) {
            in.transferTo(out);
            return "sha256:" + HexFormat.of().formatHex(in.getMessageDigest().digest());
        }
    }

    /** Limits the directory to the herd's storage quota, so that uploads cannot fill the disk. */
    private void checkQuota(long added) throws IOException {
        long bytes = added;
        if (Files.exists(folder)) {
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    bytes += Files.size(file);
                }
            }
        }
        if (bytes > herd.quota().storageBytes()) {
            throw ServiceError.FORBIDDEN.exception(
                    "herd '%s' would have %d bytes in its directory, but the limit is %d"
                            .formatted(herd.name(), bytes, herd.quota().storageBytes()),
                    "remove files from it, or increase 'storage' in the herd's quota");
        }
    }
}
