package io.runink.posix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests root in another user's directory. Skipped unless run as root. */
final class OwnershipTest {

    /** An unused user ID; no account is required. */
    private static final int SOMEBODY = 54_321;

    @TempDir Path folder;

    private Path theirs;

    @BeforeEach
    void prepare() throws IOException {
        assumeTrue(Posix.uid() == 0, "only root can give files away");
        theirs = Files.createDirectory(folder.resolve("theirs"));
        Files.setAttribute(theirs, "unix:uid", SOMEBODY);
        Files.setAttribute(theirs, "unix:gid", SOMEBODY);
    }

    private static int owner(Path file) throws IOException {
        Object uid = Files.getAttribute(file, "unix:uid", LinkOption.NOFOLLOW_LINKS);
        assertThat(Files.getAttribute(file, "unix:gid", LinkOption.NOFOLLOW_LINKS)).isEqualTo(uid);
        return (Integer) uid;
    }

    @Test
    void whatIsMadeThereIsTheirs() throws IOException {
        Ownership.check(theirs);
        Path made = theirs.resolve("a/b");
        Ownership.createDirectories(made);
        Path file = Files.createFile(made.resolve("x"));
        Ownership.inherit(file);

        assertThat(owner(theirs.resolve("a"))).isEqualTo(SOMEBODY);
        assertThat(owner(made)).isEqualTo(SOMEBODY);
        assertThat(owner(file)).isEqualTo(SOMEBODY);
    }

    @Test
    void whatIsRootsStaysRoots() throws IOException {
        Path file = Files.createFile(folder.resolve("x"));
        Ownership.inherit(file);
        Ownership.inheritAll(folder);

        assertThat(owner(file)).isZero();
    }

    @Test
    void aTreeIsGivenBackWholeWithItsSockets() throws IOException {
        Path deep = Files.createDirectories(theirs.resolve("a/b"));
        Path file = Files.createFile(deep.resolve("x"));
        Path socket = theirs.resolve("s");
        try (ServerSocketChannel channel = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            channel.bind(UnixDomainSocketAddress.of(socket));
            Ownership.inheritAll(theirs);
        }

        assertThat(owner(deep)).isEqualTo(SOMEBODY);
        assertThat(owner(file)).isEqualTo(SOMEBODY);
        assertThat(owner(socket)).isEqualTo(SOMEBODY);
    }

    @Test
    void noLinkLeadsElsewhere() throws IOException {
        Path secret = Files.createFile(folder.resolve("secret"));
        Path inside = Files.createDirectory(folder.resolve("roots"));
        Path below = Files.createFile(inside.resolve("below"));
        Path byLink = Files.createSymbolicLink(theirs.resolve("link"), secret);
        Files.createSymbolicLink(theirs.resolve("folder"), inside);
        Files.createLink(theirs.resolve("second-name"), secret);

        Ownership.inherit(byLink);
        Ownership.inherit(theirs.resolve("folder/below"));
        Ownership.inherit(theirs.resolve("second-name"));
        Ownership.inheritAll(theirs);

        assertThat(owner(secret)).isZero();
        assertThat(owner(inside)).isZero();
        assertThat(owner(below)).isZero();
        assertThat(owner(byLink)).as("the link itself is theirs").isEqualTo(SOMEBODY);
    }
}
