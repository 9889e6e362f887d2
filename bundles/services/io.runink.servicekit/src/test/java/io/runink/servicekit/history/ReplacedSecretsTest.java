package io.runink.servicekit.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.runink.api.access.Principal;
import io.runink.api.log.DecisionLog;
import io.runink.json.Json;
import io.runink.service.access.DecisionEntry;
import io.runink.servicekit.testing.FakeBarn;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ReplacedSecretsTest {

    private static final Instant RUN = Instant.ofEpochSecond(1000);

    /** Each entry is {@code SECOND:HERD:NAME}; that of a data key has no name. */
    @ParameterizedTest
    @CsvSource({
        "'1:h: 2:h:people', ''",
        "'2:h:people 900:h:people', ''",
        "'2:h:people 1100:h:people', earlier",
        "'1100:h:people', ''",
        "'2:h:people 1100:h:other 1200:h:other', ''",
        "'2:g:people 3:h:people 1100:g:people', ''",
        "'2:h:people 1100:h: 1101:h:people', ''",
        "'2:h:people 1100:h: 1101:h:people 1102:h:people', earlier",
        "'2:h:people 1100:h: 1300:h:people', earlier",
        "'2:h:people 1100:g: 1101:h:people', earlier"
    })
    void aRunHasAnEarlierSecretIfThatWasStoredAgainAfterIt(String entries, String expected) {
        assertThat(fingerprint(2, new Log(List.of(entries.split(" ", -1)), true)))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"1, ''", "2, earlier"})
    void withAnIncompleteLogOnlyTheFirstVersionIsUnchanged(int versions, String expected) {
        assertThat(fingerprint(versions, new Log(List.of(), false))).isEqualTo(expected);
    }

    private static String fingerprint(int versions, DecisionLog log) {
        FakeBarn barn = new FakeBarn();
        IntStream.range(0, versions)
                .forEach(_ -> barn.secrets().put(Principal.OWNER, "h", "people", new byte[1]));
        return new ReplacedSecrets(barn.image(), () -> log).fingerprint("h", "people", RUN);
    }

    private record Log(List<String> entries, boolean complete) implements DecisionLog {

        @Override
        public Head head() {
            return new Head(entries.size(), "", "");
        }

        @Override
        public void read(long size, Reader reader) throws IOException {
            if (!complete) {
                throw new IOException("a file was archived");
            }
            for (String entry : entries) {
                String[] parts = entry.split(":", -1);
                Instant at = Instant.ofEpochSecond(Long.parseLong(parts[0]));
                reader.take(
                        entries.indexOf(entry),
                        Json.bytes(
                                new DecisionEntry(
                                        at,
                                        "owner",
                                        "secret.write",
                                        parts[1],
                                        parts[2],
                                        true,
                                        "")));
            }
        }

        @Override
        public String digest(String user) {
            return user;
        }
    }
}
