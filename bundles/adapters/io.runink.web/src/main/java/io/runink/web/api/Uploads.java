package io.runink.web.api;

import io.runink.api.access.Action;
import io.runink.api.error.ErrorCategory;
import io.runink.api.error.RuninkException;
import io.runink.service.Caller;
import io.runink.service.gateway.Gateway;
import io.runink.service.gateway.Gateway.UploadPermission;
import io.runink.web.http.HttpCall;
import io.runink.web.http.WebError;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Receives uploads once they are authorized.
 *
 * @param folder the directory that stores files during their request
 * @param actions the actions of all operations that accept a file
 */
record Uploads(Path folder, Gateway gateway, List<Action> actions) {

    /** Larger data belongs in a store that both sides can reach. */
    private static final long BYTES_MAX = 512L << 20;

    /** Returns the body of a request as a file. */
    UploadedFile of(Caller caller, UploadPermission permission, String name, HttpCall.Body body) {
        return new UploadedFile(
                folder,
                name,
                file -> {
                    authorize(caller, permission);
                    body.save(file, BYTES_MAX);
                });
    }

    /** Returns a file that was part of a request body. */
    UploadedFile of(String name, byte[] content) {
        return new UploadedFile(folder, name, file -> Files.write(file, content));
    }

    /** Returns whether any operation accepts a file from the caller. */
    boolean anyPermitted(Caller caller) {
        return actions.stream()
                .anyMatch(it -> gateway.mayUpload(caller, new UploadPermission(it, "")));
    }

    private void authorize(Caller caller, UploadPermission permission) {
        try {
            gateway.authorizeUpload(caller, permission);
        } catch (RuninkException e) {
            if (ErrorCategory.of(e.problems().getFirst()) != ErrorCategory.DENIED) {
                throw e;
            }
            String herd = permission.herd();
            throw WebError.UPLOAD_FORBIDDEN.exception(
                    "%s may not '%s' in %s, which this upload requires"
                            .formatted(
                                    caller.who(),
                                    permission.action(),
                                    herd.isEmpty() ? "any herd" : "herd '" + herd + "'"),
                    "ask an administrator to change the policy");
        }
    }
}
