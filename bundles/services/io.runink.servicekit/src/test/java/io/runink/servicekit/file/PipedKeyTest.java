package io.runink.servicekit.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.nio.charset.Charset;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class PipedKeyTest {

    private static String read(String text, String charset) {
        return PipedKey.read(new ByteArrayInputStream(text.getBytes(Charset.forName(charset))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aByteOrderMarkIsNotPartOfTheKey(String charset) {
        assertThat(read("\uFEFFZoë 李\r\n", charset)).isEqualTo("Zoë 李");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "1", "Zoë 李"})
    void aKeyWithoutAMarkIsUtf8(String key) {
        assertThat(read(key, "UTF-8")).isEqualTo(key);
    }

    @ParameterizedTest
    @CsvSource({"Zoë, ISO-8859-1", "C1, UTF-16LE", "C1, UTF-16BE", "'\uFEFFC1', UTF-32LE"})
    void otherEncodingsAreRejectedWithoutShowingTheKey(String key, String charset) {
        assertThatThrownBy(() -> read(key, charset))
                .hasMessageContaining("not UTF-8")
                .hasMessageNotContaining(key);
    }
}
