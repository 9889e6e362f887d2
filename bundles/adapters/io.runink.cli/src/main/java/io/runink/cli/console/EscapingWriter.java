package io.runink.cli.console;

import io.runink.api.error.PlainText;
import java.io.PrintWriter;
import java.io.Writer;

/**
 * Escapes control characters, so that names and values cannot send escape sequences to a terminal.
 * The program's own sequences are written with {@link #control}.
 */
public final class EscapingWriter extends PrintWriter {

    public EscapingWriter(Writer out) {
        super(out, true);
    }

    /** Writes an escape sequence, which must be a constant and never external input. */
    void control(String sequence) {
        super.write(sequence, 0, sequence.length());
    }

    @Override
    public void write(String text, int offset, int length) {
        String plain = PlainText.lines(text.substring(offset, offset + length));
        super.write(plain, 0, plain.length());
    }

    @Override
    public void write(char[] text, int offset, int length) {
        write(new String(text, offset, length), 0, length);
    }

    @Override
    public void write(int character) {
        write(String.valueOf((char) character), 0, 1);
    }
}
