package io.runink.connector.sftp;

import io.runink.connector.file.JsonConnector;
import io.runink.tck.Promise;
import io.runink.tck.RemotePromises;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SftpConnectorIT {

    @TempDir Path root;
    private LoopbackServer server;

    @BeforeEach
    void start() throws IOException, GeneralSecurityException {
        server = new LoopbackServer(root);
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
    }

    private RemotePromises promises(String name) {
        return new RemotePromises(SftpConnector::new, new ServerSystem(server, name))
                .format(new JsonConnector())
                .secret("key", LoopbackServer.PASSWORD)
                .sourceOption("user", LoopbackServer.USER)
                .sourceOption("host-key", server.fingerprint())
                .sourceOption("since", "modified")
                .sinkOption("user", LoopbackServer.USER)
                .sinkOption("host-key", server.fingerprint());
    }

    @Test
    void aFolderKeepsWhatEveryConnectorPromises() {
        promises("").verify();
    }

    @Test
    void aFileKeepsWhatEveryConnectorPromises() {
        String reason = "the file is replaced, and a source reads it as it does any other";
        promises("all.json")
                .without(Promise.BOOKMARK, reason)
                .without(Promise.BATCHES, reason)
                .without(Promise.EMPTY, reason)
                .without(Promise.REPLAY, reason)
                .without(Promise.BROKEN_INPUT, reason)
                .without(Promise.SPLITS, reason)
                .verify();
    }
}
