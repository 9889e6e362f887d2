package io.runink.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.cli.deploy.ApplyCommand;
import io.runink.cli.golden.CheckCommand;
import io.runink.cli.plan.PlanCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

final class ApplyCommandTest {

    @TempDir Path root;

    @Test
    void aFileThatIsNotAPlanChangesNothing() throws IOException {
        CliFixture bench = new CliFixture(root);
        for (String content : List.of("", "{}", "null", "[1]", "{\"project\": \"sho")) {
            Files.writeString(bench.directory.resolve("plan.json"), content);

            assertThat(bench.run("apply", "plan.json").err()).startsWith("RNK-APPLY-003");
        }
        assertThat(bench.run("apply").err()).contains("no environment is selected");
        assertThat(bench.barn.commands).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"github-actions.yml", "gitlab-ci.yml"})
    void theCommandsOfACiExampleAreValid(String example) throws IOException {
        List<List<String>> commands =
                Files.readAllLines(Path.of("../../../examples", example)).stream()
                        .filter(it -> it.matches(" +(- )?runi .*"))
                        .map(it -> it.replaceFirst(".*?runi ", "").replaceFirst(" [|>] .*", ""))
                        .map(it -> it.replaceAll("\\$\\{ACCEPT:\\+(.*)}", "$1"))
                        .map(it -> List.of(it.split(" ", -1)))
                        .toList();
        List<String> parsed = new ArrayList<>();

        new CliFixture(root)
                .run(
                        session -> {
                            CommandLine runi =
                                    new CommandLine(CommandLine.Model.CommandSpec.create())
                                            .addSubcommand(new CheckCommand(session))
                                            .addSubcommand(new PlanCommand(session))
                                            .addSubcommand(new ApplyCommand(session));
                            commands.forEach(it ->
                                    parsed.add(
                                            runi.parseArgs(it.toArray(String[]::new))
                                                    .subcommand()
                                                    .commandSpec()
                                                    .name()));
                            return new ApplyCommand(session);
                        },
                        false,
                        List.of("--help"));

        assertThat(parsed).containsExactly("check", "plan", "apply");
        assertThat(commands.getFirst()).contains("--since");
        assertThat(commands.subList(1, 3)).allMatch(it -> it.contains("--prune"));
        assertThat(Path.of("../../../examples", example))
                .content()
                .containsPattern("(?s)git ls-remote .*runi apply");
    }
}
