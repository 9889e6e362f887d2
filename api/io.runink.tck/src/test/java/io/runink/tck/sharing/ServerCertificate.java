package io.runink.tck.sharing;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;

/** A self-signed certificate for {@code localhost} as a key store and in PEM. */
public final class ServerCertificate {

    private static final String PASSWORD = "changeit";

    private ServerCertificate() {}

    public static void write(Path folder) throws IOException {
        Path store = folder.resolve("server.p12");
        try {
            Process keytool =
                    new ProcessBuilder(
                                    Path.of(System.getProperty("java.home"), "bin/keytool")
                                            .toString(),
                                    "-J-XX:TieredStopAtLevel=1",
                                    "-J-Dkeystore.pkcs12.keyPbeIterationCount=1",
                                    "-J-Dkeystore.pkcs12.certPbeIterationCount=1",
                                    "-J-Dkeystore.pkcs12.macIterationCount=1",
                                    "-genkeypair",
                                    "-alias",
                                    "server",
                                    "-keyalg",
                                    "EC",
                                    "-dname",
                                    "CN=localhost",
                                    "-ext",
                                    "san=dns:localhost",
                                    "-storetype",
                                    "PKCS12",
                                    "-keystore",
                                    store.toString(),
                                    "-storepass",
                                    PASSWORD)
                            .redirectErrorStream(true)
                            .redirectOutput(folder.resolve("keytool.log").toFile())
                            .start();
            if (keytool.waitFor() != 0) {
                throw new IOException("keytool failed");
            }
            KeyStore keys = KeyStore.getInstance("PKCS12");
            try (InputStream bytes = Files.newInputStream(store)) {
                keys.load(bytes, PASSWORD.toCharArray());
            }
            Path key = folder.resolve("server.key");
            byte[] secret = keys.getKey("server", PASSWORD.toCharArray()).getEncoded();
            Files.writeString(key, pem("PRIVATE KEY", secret));
            Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));
            byte[] certificate = keys.getCertificate("server").getEncoded();
            Files.writeString(folder.resolve("server.crt"), pem("CERTIFICATE", certificate));
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
    }

    private static String pem(String what, byte[] bytes) {
        String lines = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(bytes);
        return "-----BEGIN " + what + "-----\n" + lines + "\n-----END " + what + "-----\n";
    }
}
