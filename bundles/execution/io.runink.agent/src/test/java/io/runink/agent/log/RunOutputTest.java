package io.runink.agent.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.runink.agent.log.StoredOutput.Numbered;
import io.runink.agent.log.StoredOutput.Part;
import io.runink.agent.log.StoredOutput.Query;
import io.runink.posix.Posix;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RunOutputTest {

    @TempDir Path home;

    private void attempt(String step, String text) {
        try (RunOutput output = new RunOutput(home, "r")) {
            output.line(step, text);
        }
    }

    @Test
    void aDescriptorCanBeOpenedByNameAndItsLastLineNeedsNoLineFeed() throws IOException {
        try (RunOutput output = new RunOutput(home, "r")) {
            var _ =
                    output.guarding((_, _) -> Optional.of("hunter22".getBytes(UTF_8)))
                            .open("h", "s");
            int descriptor = output.descriptor("../a step");
            Files.writeString(Path.of("/proc/self/fd/" + descriptor), "one\nis hunter22");
            Posix.close(descriptor);
        }
        assertThat(OutputText.of(home, "r")).isEqualTo("../a step: one\n../a step: is ***\n");
    }

    @Test
    void aFloodRetainsItsBeginningAndItsEndAndCountsTheRest() throws IOException {
        attempt("quiet", "hello");
        try (RunOutput output = new RunOutput(home, "r")) {
            for (int i = 1; i <= 2_000; i++) {
                output.line("loud", i + " " + "x".repeat(10_000));
            }
        }
        List<Numbered> all = readAll("loud", 0);

        assertThat(all).allMatch(it -> it.line().text().startsWith(it.number() + " "));
        assertThat(all.getFirst().number()).isOne();
        assertThat(all).filteredOn(it -> it.line().omitted() > 0).hasSize(1);
        assertThat(all.stream().mapToLong(it -> it.line().omitted() + 1).sum()).isEqualTo(2_000);
        assertThat(all.size()).isBetween(1_680, 1_785);
        assertThat(OutputText.of(home, "r")).startsWith("quiet: hello\n");
        assertThat(StoredOutput.read(home, new Query("r", "", Map.of(), 2)).lines())
                .extracting(Numbered::number)
                .containsExactly(1_999L, 2_000L);
        // A segment has 105 lines, so these tails start at and around a boundary and the gap.
        for (int tail : List.of(5, 6, 110, all.size() - 105, all.size() - 104, all.size())) {
            assertThat(readAll("loud", tail)).isEqualTo(all.subList(all.size() - tail, all.size()));
        }
    }

    @Test
    void aHundredThousandLinesAreRetainedInFull() throws IOException {
        attempt("transform", ("x".repeat(120) + "\n").repeat(100_000));

        assertThat(readAll("transform", 0))
                .hasSize(100_000)
                .allMatch(it -> it.line().omitted() == 0);
    }

    private List<Numbered> readAll(String step, int tail) throws IOException {
        List<Numbered> all = new ArrayList<>();
        Map<String, Long> after = new HashMap<>();
        Part part;
        do {
            part = StoredOutput.read(home, new Query("r", step, after, all.isEmpty() ? tail : 0));
            all.addAll(part.lines());
            part.lines().forEach(it -> after.put(it.key(), it.number()));
        } while (part.more());
        return all;
    }

    @Test
    void anotherAttemptContinuesAfterTheLastCompleteLine() throws IOException {
        attempt("load", "first");
        Path file = Segment.in(Segment.directory(home, "r")).getFirst().file();
        Files.writeString(file, "2026-12-26T", StandardOpenOption.APPEND);
        assertThat(OutputText.of(home, "r")).isEqualTo("load: first\n");

        attempt("load", "second");

        assertThat(OutputText.of(home, "r")).isEqualTo("load: first\nload: second\n");
    }

    @Test
    void linesThatCannotBeWrittenAreCounted() throws IOException {
        Path obstacle = Files.createFile(home.resolve("logs"));
        try (RunOutput output = new RunOutput(home, "r")) {
            output.line("load", "one\ntwo");
            Files.delete(obstacle);
            output.line("load", "three");
        }
        assertThat(OutputText.of(home, "r"))
                .isEqualTo("load: ... 2 lines could not be stored ...\nload: three\n");
    }
}
