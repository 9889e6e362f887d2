package io.runink.connector.sftp;

import com.jcraft.jsch.JSch;
import com.jcraft.jsch.JSchException;
import com.jcraft.jsch.KeyPair;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.sshd.common.AttributeRepository.AttributeKey;
import org.apache.sshd.common.NamedResource;
import org.apache.sshd.common.channel.Channel;
import org.apache.sshd.common.config.keys.PublicKeyEntry;
import org.apache.sshd.common.file.virtualfs.VirtualFileSystemFactory;
import org.apache.sshd.common.keyprovider.KeyPairProvider;
import org.apache.sshd.common.session.Session;
import org.apache.sshd.common.signature.BuiltinSignatures;
import org.apache.sshd.common.util.security.SecurityUtils;
import org.apache.sshd.core.CoreModuleProperties;
import org.apache.sshd.server.SshServer;
import org.apache.sshd.server.channel.ChannelSession;
import org.apache.sshd.server.channel.ChannelSessionFactory;
import org.apache.sshd.server.session.ServerSession;
import org.apache.sshd.sftp.server.Handle;
import org.apache.sshd.sftp.server.SftpEventListener;
import org.apache.sshd.sftp.server.SftpSubsystemFactory;
import org.jspecify.annotations.Nullable;

/** An SFTP server on loopback, rooted in a test directory. */
final class LoopbackServer implements AutoCloseable {

    static final String USER = "reader";
    static final String PASSWORD = "s3cret-9";

    private final SshServer server = SshServer.setUpDefaultServer();
    private final Key key = new Key(KeyPair.ED25519, 0);
    private final Path root;

    /** The error to return when a file or directory is opened. */
    volatile @Nullable IOException refusal;

    /** Keys accepted in addition to the password. */
    final List<Key> authorized = new CopyOnWriteArrayList<>();

    /** A pair of keys as 'ssh-keygen' writes them. */
    record Key(String privateKey, String publicKey, byte[] blob) {

        static Key of(KeyPair pair) {
            ByteArrayOutputStream secret = new ByteArrayOutputStream();
            ByteArrayOutputStream open = new ByteArrayOutputStream();
            try {
                pair.writeOpenSSHv1PrivateKey(secret, null);
            } catch (JSchException e) {
                throw new IllegalStateException(e);
            }
            pair.writePublicKey(open, "test");
            return new Key(
                    secret.toString(StandardCharsets.US_ASCII),
                    open.toString(StandardCharsets.US_ASCII).strip(),
                    pair.getPublicKeyBlob());
        }

        /** Generates a key pair of a type and size that the library supports. */
        Key(int type, int bits) {
            this(of(generated(type, bits)));
        }

        private Key(Key other) {
            this(other.privateKey, other.publicKey, other.blob);
        }

        private static KeyPair generated(int type, int bits) {
            try {
                return KeyPair.genKeyPair(new JSch(), type, bits);
            } catch (JSchException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    LoopbackServer(Path root) throws IOException, GeneralSecurityException {
        this.root = root;
        server.setHost("127.0.0.1");
        CoreModuleProperties.TCP_NODELAY.set(server, true);
        server.setKeyPairProvider(
                KeyPairProvider.wrap(
                        SecurityUtils.loadKeyPairIdentities(
                                null,
                                NamedResource.ofName("host"),
                                new ByteArrayInputStream(
                                        key.privateKey().getBytes(StandardCharsets.US_ASCII)),
                                null)));
        server.setPasswordAuthenticator(
                (user, password, _) -> user.equals(USER) && password.equals(PASSWORD));
        server.setPublickeyAuthenticator((user, found, _) ->
                user.equals(USER)
                        && authorized.stream()
                                .map(it -> it.publicKey().replaceFirst(" test$", ""))
                                .anyMatch(PublicKeyEntry.toString(found)::equals));
        server.setFileSystemFactory(new VirtualFileSystemFactory(root));
        SftpSubsystemFactory files = new SftpSubsystemFactory.Builder().build();
        files.addSftpEventListener(
                new SftpEventListener() {
                    @Override
                    public void opening(ServerSession session, String handle, Handle file)
                            throws IOException {
                        IOException refused = refusal;
                        if (refused != null) {
                            throw refused;
                        }
                    }
                });
        server.setSubsystemFactories(List.of(files));
        server.start();
    }

    /** Rejects every channel of a connection but the first. */
    void allowOneChannelPerConnection() {
        AttributeKey<Boolean> used = new AttributeKey<>();
        server.setChannelFactories(
                List.of(
                        new ChannelSessionFactory() {
                            @Override
                            public @Nullable Channel createChannel(Session session) {
                                return session.setAttribute(used, true) == null
                                        ? new ChannelSession()
                                        : null;
                            }
                        }));
    }

    /** Offers only RSA signatures with SHA-1. */
    void offerOnlySshRsa() throws GeneralSecurityException {
        KeyPairGenerator keys = KeyPairGenerator.getInstance("RSA");
        keys.initialize(1024);
        server.setKeyPairProvider(KeyPairProvider.wrap(keys.generateKeyPair()));
        server.setSignatureFactories(List.of(BuiltinSignatures.rsa));
    }

    /** The fingerprint that OpenSSH would show. */
    String fingerprint() {
        return HostKeys.fingerprint(key.blob());
    }

    /** The line of a file as 'ssh-keyscan' writes it. */
    String knownAs(String host) {
        return host + " " + key.publicKey() + "\n";
    }

    int port() {
        return server.getPort();
    }

    String address(String path) {
        return "sftp://127.0.0.1:" + port() + "/" + path;
    }

    Path file(String name) {
        return root.resolve(name);
    }

    void put(String name, String text) throws IOException {
        Files.createDirectories(file(name).getParent());
        Files.writeString(file(name), text);
    }

    @Override
    public void close() throws IOException {
        server.stop(true);
    }
}
