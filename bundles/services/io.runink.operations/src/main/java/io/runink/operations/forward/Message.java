package io.runink.operations.forward;

import io.runink.api.access.Principal;
import io.runink.api.error.ErrorCategory;
import io.runink.api.error.ErrorCode;
import io.runink.api.error.ErrorType;
import io.runink.api.error.ExitStatus;
import io.runink.api.error.Problem;
import io.runink.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request about a forwarded call. Requests between nodes time out after seconds, so a worker
 * polls. The voting node issues the call's ID and forgets it when it restarts, so repeating a
 * message never repeats the call.
 *
 * @param offset the position in the stream that is read
 * @param call null unless the message starts it
 */
record Message(Step step, String id, long offset, @Nullable Call call) {

    static final String TOPIC = "forward";
    static final String BACKUP = "backup";

    enum Step {
        /** Returns a new ID, if the node has a master key. */
        OPEN,
        /** Starts the call, unless it has started. */
        START,
        /** Returns a {@link Status}. */
        POLL,
        /** Returns a part of the {@link Outcome}; empty at its end. */
        OUTCOME,
        /** Returns a part of the file that the call wrote; empty at its end. */
        FILE,
        /** Forgets the call, and interrupts it if it is running. */
        CLOSE
    }

    enum State {
        RUNNING,
        DONE,
        UNKNOWN
    }

    /** The state of a call, and what it has last started, as in {@code run 'ID'}, or "". */
    record Status(State state, String work) {}

    /** The caller, and the request as JSON. */
    record Call(String name, Principal who, String herd, String access, String request) {}

    record BackupOptions(boolean partial, boolean encrypt) {}

    /** The response as JSON, or else problems. */
    record Outcome(
            String response, List<Problem> problems, List<Problem> warnings, List<Code> codes) {
        static Outcome of(String response, List<Problem> problems, List<Problem> warnings) {
            return new Outcome(
                    response,
                    problems,
                    warnings,
                    problems.stream()
                            .map(it ->
                                    new Code(it.code(), it.type(), it.exit(), ErrorCategory.of(it)))
                            .toList());
        }
    }

    /** The HTTP status of a problem depends on a category that only its own process knows. */
    record Code(String code, ErrorType type, ExitStatus exit, ErrorCategory category)
            implements ErrorCode {}

    static <T> T parse(String json, Class<T> type) {
        return Json.read(json.getBytes(StandardCharsets.UTF_8), type);
    }
}
