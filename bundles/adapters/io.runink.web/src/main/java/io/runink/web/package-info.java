/** Serves the API and the console over HTTP. */
@NullMarked
package io.runink.web;

import org.jspecify.annotations.NullMarked;
