package io.runink.slice.command;

/** Signals unreadable command output. The catching code adds the step and the expected output. */
final class InvalidOutputException extends RuntimeException {

    private static final long serialVersionUID = 1;

    InvalidOutputException(String found) {
        super(found);
    }

    String found() {
        return String.valueOf(getMessage());
    }
}
