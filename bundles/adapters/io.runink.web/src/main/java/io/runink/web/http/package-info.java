/** Requests, responses and the HTTP server. Only this package uses Jetty. */
@NullMarked
package io.runink.web.http;

import org.jspecify.annotations.NullMarked;
