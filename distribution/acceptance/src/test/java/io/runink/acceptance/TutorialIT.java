package io.runink.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.connector.postgres.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the tutorials for new users. */
final class TutorialIT {

    private static final String PROMPT = "runink> ";

    private static final Pattern SCREEN =
            Pattern.compile("```\\nRunink console: [^\\n]*\\n(.*?)```", Pattern.DOTALL);

    /** Shared by all pages, so that they reuse Maven's downloads. */
    @TempDir static Path installed;

    private static FreshInstallation newcomer;

    @TempDir Path temporary;

    @BeforeAll
    static void install() throws IOException {
        newcomer = new FreshInstallation(installed);
    }

    @AfterEach
    void stopTheWarmKernel() {
        new Runi(temporary.resolve("work")).run("server", "stop");
    }

    /** The console's screens show the connector that the first page creates. */
    @ParameterizedTest
    @CsvSource({"first-connector.md, guides/plugins.md", "first-check.md, ", "first-step.md, "})
    void doesWhatItSays(String page, @Nullable String screens) throws Exception {
        Path folder = Files.createDirectory(temporary.resolve("work"));
        Map<String, String> environment = new HashMap<>(newcomer.environment());
        // The first page covers the same commands without a server.
        try (LeasedServer server =
                screens == null && !Sample.LONG ? LeasedServer.acquire() : null) {
            if (server != null) {
                environment.put("RUNINK_HOME", server.workspace().home().toString());
            }
            follow(new ManualPage("develop/" + page, folder, environment), screens);
        }
    }

    private static void follow(ManualPage manual, @Nullable String screens) throws Exception {
        manual.follow();
        if (screens != null) {
            Path checkout = Path.of(System.getProperty("runink.checkout"));
            showsWhatIsTyped(Files.readString(checkout.resolve("docs").resolve(screens)), manual);
        }
    }

    @Test
    void theSecondPartOfTheTutorialReachesProduction() throws Exception {
        PostgresServer server = PostgresServer.shared();
        server.execute("CREATE USER learner SUPERUSER PASSWORD 'learner'");
        Map<String, String> environment = new HashMap<>(newcomer.environment());
        environment.putAll(
                Map.of(
                        "PGHOST", "localhost",
                        "PGPORT", String.valueOf(server.port()),
                        "PGDATABASE", PostgresServer.DATABASE,
                        "PGUSER", "learner",
                        "PGPASSWORD", "learner"));
        Path folder = Files.createDirectory(temporary.resolve("work"));
        ManualPage page =
                new ManualPage("getting-started/tutorial-production.md", folder, environment);
        AtomicInteger runs = new AtomicInteger();

        page.follow(commands -> {
            if (commands.contains("runi deployments run")) {
                String completed = "runi runs list --env prod | grep -c ' completed '";
                await(page, "[ $(%s) -ge %d ]".formatted(completed, runs.addAndGet(2)));
                String alert = "runi notices list --env prod | grep rejected/";
                await(page, commands.contains("-8.00") ? alert : "! " + alert);
            } else if (commands.contains("raw.customers ORDER BY")) {
                assertThat(page.execute("psql dwh_dev -c 'TABLE raw.customers'"))
                        .doesNotContain("example.com");
            }
        });
        server.execute("DROP USER learner");
    }

    /** Waits until a shell condition holds. The page limits the time of each command. */
    private static void await(ManualPage page, String condition) throws Exception {
        page.execute("until " + condition + "; do sleep 2; done");
    }

    /** Runs the commands after the prompts and checks the output below them. */
    private static void showsWhatIsTyped(String page, ManualPage manual) throws Exception {
        Matcher screen = SCREEN.matcher(page);
        assertThat(screen.find()).isTrue();
        List<String> lines = screen.group(1).lines().toList();
        String typed =
                lines.stream()
                        .filter(it -> it.startsWith(PROMPT))
                        .map(it -> it.substring(PROMPT.length()) + "\n")
                        .collect(Collectors.joining());
        String said = manual.execute("runi shell <<'END'\n" + typed + "END\n");
        lines.stream()
                .filter(it -> !it.startsWith(PROMPT))
                .forEach(line -> assertThat(said).contains(line));
    }
}
