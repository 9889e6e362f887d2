package io.runink.cel;

/** Thrown when an expression fails to compile. */
public final class CelException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** Separates a suggested name from the rest of the message. */
    static final String SUGGESTION = "; did you mean ";

    private final int offset;

    CelException(int offset, String message) {
        super(message, null, false, false);
        this.offset = offset;
    }

    /**
     * Returns the zero-based offset of the error in UTF-16 units, or the text's length if the
     * expression ends unexpectedly.
     */
    public int offset() {
        return offset;
    }

    /** Returns a human-readable description of the error and its remedy, without the location. */
    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }

    /** Returns the message without the suggested name, if it ends with one. */
    public String problem() {
        int at = suggestion();
        return at < 0 ? getMessage() : getMessage().substring(0, at);
    }

    /** Returns the suggestion that ends the message, or the fallback if there is none. */
    public String remedy(String fallback) {
        int at = suggestion();
        return at < 0 ? fallback : getMessage().substring(at + "; ".length());
    }

    private int suggestion() {
        return getMessage().endsWith("?") ? getMessage().lastIndexOf(SUGGESTION) : -1;
    }
}
