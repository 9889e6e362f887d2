package io.runink.agent.log;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.runink.api.error.PlainText;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * Converts one stream of output to lines without secrets and terminal control sequences. The
 * sequences are removed first, because colors may interrupt a secret.
 */
final class CleanLines {

    /** Longer lines are split. */
    static final int LINE_BYTES_MAX = 16 * 1024;

    /** The end of a split line is searched again: it may begin a secret in nested escapes. */
    private static final int OVERLAP = 512;

    private static final int ESCAPE = 0x1b;
    private static final int BELL = 0x07;
    private static final int DELETE = 0x7f;

    /** The position in a control sequence of ECMA-48. */
    private enum State {
        TEXT,
        ESCAPED,
        PARAMETERS,
        STRING
    }

    private final Redactor redactor;

    /** The current line, with one character for each byte. */
    private final StringBuilder line = new StringBuilder();

    private BitSet secret = new BitSet();
    private State state = State.TEXT;

    CleanLines(Redactor redactor) {
        this.redactor = redactor;
    }

    /** Returns the lines that these bytes complete. */
    synchronized List<String> add(byte[] bytes, int count) {
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            int one = bytes[i] & 0xff;
            if (one == '\n' || one == '\r') {
                // A progress bar ends its lines with carriage returns. Blank lines are dropped.
                lines.addAll(finish());
            } else if (isText(one)) {
                line.append((char) one);
                if (line.length() == LINE_BYTES_MAX + OVERLAP) {
                    lines.add(take(characterStart(LINE_BYTES_MAX)));
                }
            }
        }
        return lines;
    }

    /** Ends the current line, and returns it unless it is empty. */
    synchronized List<String> finish() {
        state = State.TEXT;
        return line.isEmpty() ? List.of() : List.of(take(line.length()));
    }

    private boolean isText(int one) {
        State before = state;
        state =
                one == ESCAPE
                        ? State.ESCAPED
                        : switch (before) {
                            case TEXT -> State.TEXT;
                            case ESCAPED -> afterEscape(one);
                            case PARAMETERS -> one < '@' ? State.PARAMETERS : State.TEXT;
                            case STRING -> one == BELL ? State.TEXT : State.STRING;
                        };
        return before == State.TEXT && (one == '\t' || (one >= ' ' && one != DELETE));
    }

    private static State afterEscape(int one) {
        return switch (one) {
            case '[' -> State.PARAMETERS;
            case ']', 'P', 'X', '^', '_' -> State.STRING;
            default -> one < '0' ? State.ESCAPED : State.TEXT;
        };
    }

    /** Moves a position back over the continuation bytes of UTF-8, of which there are up to 3. */
    private int characterStart(int position) {
        int start = position;
        while (start > position - 3 && (line.charAt(start) & 0xc0) == 0x80) {
            start--;
        }
        return start;
    }

    private String take(int length) {
        secret.or(redactor.find(line.toString()));
        String clean = Redactor.hide(line.substring(0, length), secret);
        secret = secret.get(length, line.length());
        line.delete(0, length);
        return PlainText.lines(new String(clean.getBytes(ISO_8859_1), UTF_8));
    }
}
