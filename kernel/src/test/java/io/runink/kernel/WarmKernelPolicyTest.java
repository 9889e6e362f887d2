package io.runink.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.kernel.framework.Distribution;
import io.runink.kernel.home.Home;
import io.runink.kernel.ipc.Request;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class WarmKernelPolicyTest {

    private static final Map<String, String> ENVIRONMENT =
            Map.of("HOME", "/home/ada", "PATH", "/bin", "TOKEN", "s3cret");

    @TempDir Path folder;

    private Home home;
    private Path root;

    @BeforeEach
    void install() throws IOException {
        home = new Home(folder.resolve(".runink"));
        home.create();
        Files.createFile(home.lock());
        root = folder.resolve("runink");
        Files.createDirectories(root.resolve("lib/bundles"));
        Files.writeString(root.resolve("lib/bundles/a.jar"), "1");
    }

    private WarmKernelPolicy begin() {
        return new WarmKernelPolicy(home, new Distribution(root), ENVIRONMENT);
    }

    private Request request(String distribution, String variable, String value) {
        Map<String, String> environment = new HashMap<>(ENVIRONMENT);
        environment.put(variable, value);
        return new Request(
                Request.Kind.COMMAND,
                List.of(),
                folder,
                false,
                false,
                "",
                environment,
                distribution);
    }

    @Test
    void servesWhoeverWouldGetTheSameKernel() {
        WarmKernelPolicy life = begin();

        assertThat(life.serves(request(root.toString(), "TOKEN", "another"))).isTrue();
        assertThat(life.serves(request(root.toString(), "TZ", "Asia/Tokyo"))).isFalse();
        assertThat(life.serves(request(root.toString(), "RUNINK_MASTER_KEY_FILE", "/k"))).isFalse();
        assertThat(life.serves(request(folder.toString(), "TOKEN", ""))).isFalse();
    }

    @Test
    void keepsNothingThatSomebodyExportedForOneCommand() {
        assertThat(WarmKernelPolicy.known(ENVIRONMENT)).containsOnlyKeys("HOME", "PATH");
    }

    @Test
    void keepsTheWebIdentityOfTheNodeButNoAccessKey() {
        Map<String, String> identity =
                Map.of(
                        "AWS_WEB_IDENTITY_TOKEN_FILE", "/run/token",
                        "AWS_REGION", "eu-west-1",
                        "AWS_ENDPOINT_URL_STS", "https://sts.example.org");
        Map<String, String> exported = new HashMap<>(identity);
        exported.put("AWS_SECRET_ACCESS_KEY", "s3cret");
        exported.put("AWS_SESSION_TOKEN", "s3cret");

        assertThat(WarmKernelPolicy.known(exported)).isEqualTo(identity);
    }

    @Test
    void endsWhenWhatIsInstalledOrSetChanges() throws IOException {
        WarmKernelPolicy life = begin();
        Files.writeString(root.resolve("lib/begun"), "by bin/runi");
        assertThat(life.over(Duration.ZERO)).isFalse();

        Files.writeString(root.resolve("lib/bundles/a.jar"), "23");
        assertThat(life.over(Duration.ZERO)).isTrue();
        assertThat(life.serves(request(root.toString(), "TOKEN", ""))).isFalse();

        WarmKernelPolicy next = begin();
        Files.writeString(home.config().resolve("x.config"), "a=\"1\"");
        assertThat(next.over(Duration.ZERO)).isTrue();
    }

    @Test
    void staysTenMinutesUnlessTheHomeSaysOtherwise() throws IOException {
        assertThat(begin().over(Duration.ofMinutes(9))).isFalse();
        assertThat(begin().over(Duration.ofMinutes(10))).isTrue();

        Path settings = home.config().resolve("io/runink/kernel.config");
        Files.writeString(settings, "service.pid=\"io.runink.kernel\"\nkeep-warm=L\"3\"\n");
        assertThat(begin().over(Duration.ofMinutes(2))).isFalse();
        assertThat(begin().over(Duration.ofMinutes(3))).isTrue();
    }

    @Test
    void noticesThatItsHomeIsGoneOrAnother() throws IOException {
        WarmKernelPolicy life = begin();
        assertThat(life.homeless()).isFalse();

        Files.move(home.lock(), home.run().resolve("old"));
        assertThat(life.homeless()).isTrue();
        Files.createFile(home.lock());
        assertThat(life.homeless()).isTrue();
    }

    @Test
    void inheritsTheSourcesOfPackages() {
        Map<String, String> sources =
                Map.of(
                        "PIP_NO_INDEX",
                        "1",
                        "CONDA_CHANNEL_ALIAS",
                        "file:///mirror",
                        "HTTPS_PROXY",
                        "");

        assertThat(WarmKernelPolicy.known(sources)).isEqualTo(sources);
    }
}
