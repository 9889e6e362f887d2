/** Authenticates, limits and dispatches the requests of the API. */
@NullMarked
package io.runink.web.api;

import org.jspecify.annotations.NullMarked;
