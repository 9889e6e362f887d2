package io.runink.support.erasure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.flow.ColumnLayout;
import io.runink.api.flow.DatasetKey;
import io.runink.api.flow.SubjectScope;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ErasedKeysTest {

    private static final DigestKey KEY = new DigestKey(1, 2);
    private static final ErasureScope ALL =
            new ErasureScope(
                    new SubjectScope("", Set.of(), Set.of()),
                    Set.of(),
                    Set.of(),
                    Set.of(),
                    Set.of(),
                    Set.of(ErasureScope.ANY_HOLDER));
    private static final ErasureScope MAIL =
            new ErasureScope(
                    new SubjectScope("email", Set.of("staff"), Set.of("email")),
                    Set.of("staff/email"),
                    Set.of(
                            new DatasetKey(
                                    "csv:///staff.csv",
                                    "",
                                    "email",
                                    "staff",
                                    "staff@1.0.0",
                                    "crm",
                                    new ColumnLayout(2, "", ";", ""))),
                    Set.of(new DatasetKey("csv:///former.csv", "", "email", "", "staff@1.0.0", "")),
                    Set.of("postgres://db/held"),
                    Set.of("csv:///payslips.csv"));
    private static final String FIRST = "0000000000a1";
    private static final String SECOND = "ffffffffffff";

    private final ErasedKeys keys =
            ErasedKeys.of(FIRST, ALL, "042", KEY)
                    .with(ErasedKeys.of(SECOND, MAIL, "Ada@Example.com", KEY));

    @TempDir Path folder;

    private static boolean has(ErasedKeys keys, ErasureScope scope, KeyForm form, String value) {
        byte[] bytes = form.canonical(value).orElseThrow().getBytes(StandardCharsets.UTF_8);

        return new DigestSet(keys.digests(List.of(scope), form))
                .contains(KEY.hasher(), bytes, 0, bytes.length);
    }

    @Test
    void aDigestAppliesOnlyToItsScopeAndForm() {
        assertThat(has(keys, ALL, KeyForm.NUMBER, "4.20e1")).isTrue();
        assertThat(has(keys, ALL, KeyForm.EXACT, " 042 ")).isTrue();
        assertThat(has(keys, ALL, KeyForm.EXACT, "42")).isFalse();
        assertThat(has(keys, MAIL, KeyForm.EXACT, "042")).isFalse();
        assertThat(has(keys, MAIL, KeyForm.CASELESS, "ADA@example.com")).isTrue();
        assertThat(has(keys, MAIL, KeyForm.EXACT, "ada@example.com")).isFalse();
    }

    @Test
    void theStoredFormHasTheErasuresButNoKey() throws IOException {
        Path file = Files.write(folder.resolve("keys"), keys.with(keys).bytes());

        ErasedKeys read = ErasedKeys.read(file);

        assertThat(read.bytes()).hasSameSizeAs(keys.bytes());
        assertThat(read.erasures()).containsExactlyInAnyOrder(FIRST, SECOND);
        assertThat(read.only(SECOND::equals).scopes()).containsExactly(MAIL);
        assertThat(has(read, MAIL, KeyForm.EXACT, "Ada@Example.com")).isTrue();
        assertThat(Files.readString(file, StandardCharsets.ISO_8859_1))
                .doesNotContainIgnoringCase("example");
    }

    @Test
    void theFirstFormatIsReadAndLeavesEveryLegalHoldInForce() throws IOException {
        // The version, one scope of an empty name and four empty sets, and one entry.
        ByteBuffer stored = ByteBuffer.allocate(58).putInt(1).putInt(1).put(new byte[18]);
        stored.putInt(3).putLong(5).putLong(6).putLong(0xa1ff);
        CRC32 checksum = new CRC32();
        checksum.update(stored.array(), 0, stored.position());
        stored.putInt((int) checksum.getValue());

        ErasedKeys read = ErasedKeys.read(Files.write(folder.resolve("keys"), stored.array()));

        assertThat(read.scopes()).containsExactly(ALL);
        assertThat(read.erasures()).containsExactly(FIRST);
        assertThat(read.digests(List.of(ALL), KeyForm.EXACT)).containsExactly(5, 6);
    }

    @Test
    void theKeysOfTheSecondFormatHaveTheDefaultLayout() throws IOException {
        // An empty name, five empty sets, and one key of six empty strings.
        byte[] stored = ByteBuffer.allocate(38).putInt(22, 1).array();

        ErasureScope read =
                ErasureScope.read(new DataInputStream(new ByteArrayInputStream(stored)), 2);

        assertThat(read.sources()).containsExactly(new DatasetKey("", "", "", "", "", ""));
    }

    @Test
    void theThirdFormatHasNoUncertainKeys() throws IOException {
        // The key has a seventh string.
        byte[] stored = ByteBuffer.allocate(40).putInt(22, 1).array();

        ErasureScope read =
                ErasureScope.read(new DataInputStream(new ByteArrayInputStream(stored)), 3);

        assertThat(read.sources()).hasSize(1);
        assertThat(read.uncertain()).isEmpty();
    }

    @Test
    void aTruncatedFileIsAnErrorAndNotAShorterList() throws IOException {
        byte[] bytes = keys.bytes();
        for (int length = 0; length < bytes.length; length++) {
            Path file = Files.write(folder.resolve("keys"), Arrays.copyOf(bytes, length));

            assertThatThrownBy(() -> ErasedKeys.read(file)).hasMessageContaining("damaged");
        }
    }

    @Test
    void aSetOfAnySizeHasExactlyItsDigests() {
        Random random = new Random(1);
        for (int size : new int[] {0, 1, 2, 3, 4, 63, 64, 65, 100_000}) {
            long[] digests = random.longs(2L * size).toArray();
            DigestSet set = new DigestSet(digests);
            int right = set.contains(random.nextLong(), random.nextLong()) ? -1 : 0;
            for (int i = 0; i < digests.length; i += 2) {
                right +=
                        set.mayContain(digests[i])
                                        && set.contains(digests[i], digests[i + 1])
                                        && !set.contains(digests[i], ~digests[i + 1])
                                ? 1
                                : 0;
            }

            assertThat(right).isEqualTo(size);
        }
    }
}
