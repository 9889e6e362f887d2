package io.runink.web.http;

/** Handles requests concurrently. */
public interface Responder {

    /** Handles one request, and may block. */
    Response respond(HttpCall call);
}
