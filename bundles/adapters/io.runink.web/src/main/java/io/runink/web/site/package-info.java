/** Serves the console's files and the sign-in pages. */
@NullMarked
package io.runink.web.site;

import org.jspecify.annotations.NullMarked;
