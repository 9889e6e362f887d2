package io.runink.slice.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.runink.api.error.RuninkException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;

final class PlainTextTest {

    private static final String TEXT = "id,name\n1,José 😀\n";

    private static String read(byte[] bytes, Optional<String> encoding) throws IOException {
        // A stream may return one byte at a time.
        InputStream slow =
                new ByteArrayInputStream(bytes) {
                    @Override
                    public synchronized int read(byte[] into, int offset, int length) {
                        return super.read(into, offset, Math.min(length, 3));
                    }
                };
        try (InputStream plain = new PlainText("csv://a.csv", encoding).of(slow)) {
            return new String(plain.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static String read(byte[] bytes) throws IOException {
        return read(bytes, Optional.empty());
    }

    private static byte[] zip(String... names) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (String name : names) {
                zip.putNextEntry(new ZipEntry(name));
                zip.write(TEXT.getBytes(StandardCharsets.UTF_8));
            }
        }
        return bytes.toByteArray();
    }

    @Test
    void theMarkSaysWhatTheEncodingIs() throws IOException {
        assertThat(read(TEXT.getBytes(StandardCharsets.UTF_8))).isEqualTo(TEXT);
        for (String encoding : new String[] {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE"}) {
            byte[] marked = ("\uFEFF" + TEXT).getBytes(Charset.forName(encoding));
            assertThat(read(marked)).as(encoding).isEqualTo(TEXT);
        }
    }

    @Test
    void theScenarioSaysWhatNoMarkDoes() throws IOException {
        byte[] windows = "José €".getBytes(Charset.forName("windows-1252"));
        assertThat(read(windows, Optional.of("windows-1252"))).isEqualTo("José €");
        assertThatThrownBy(() -> read(TEXT.getBytes(StandardCharsets.UTF_16LE)))
                .isInstanceOf(RuninkException.class)
                .hasMessageStartingWith("RNK-SOURCE-004")
                .hasMessageContaining("utf-16le");
        assertThatThrownBy(() -> read(new byte[] {'a', (byte) 0xFF}, Optional.of("us-ascii")))
                .hasMessageContaining("bytes that are not valid US-ASCII");
    }

    @Test
    void packedTextIsUnpacked() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (String member : new String[] {"id,name\n", "1,José 😀\n"}) {
            try (GZIPOutputStream gzip = new GZIPOutputStream(bytes)) {
                gzip.write(member.getBytes(StandardCharsets.UTF_8));
            }
        }
        assertThat(read(bytes.toByteArray())).isEqualTo(TEXT);
        assertThat(read(zip("data/", "data/a.csv", "__MACOSX/a.csv"))).isEqualTo(TEXT);
        assertThatThrownBy(() -> read(zip("a.csv", "b.csv")))
                .hasMessageContaining("a zip archive with several files");
    }

    @Test
    void whatIsNoTextIsNamed() throws IOException {
        assertThatThrownBy(() -> read(zip("[Content_Types].xml", "xl/workbook.xml")))
                .hasMessageContaining("is an Excel workbook")
                .hasMessageContaining("xlsx://");
        assertThatThrownBy(
                        () -> read("\n <!DOCTYPE html><p>Sorry".getBytes(StandardCharsets.UTF_8)))
                .hasMessageContaining("is a web page");
        assertThatThrownBy(() -> read("PAR1....".getBytes(StandardCharsets.UTF_8)))
                .hasMessageContaining("parquet://");
    }

    @Test
    void aCarriageReturnAloneEndsALineToo() throws IOException {
        assertThat(read("a,b\r1,2\r".getBytes(StandardCharsets.UTF_8))).isEqualTo("a,b\n1,2\n");
        assertThat(read("a,b\r\n1,2\r\n".getBytes(StandardCharsets.UTF_8)))
                .isEqualTo("a,b\r\n1,2\r\n");
    }
}
