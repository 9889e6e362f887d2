/** Text output for row provenance. */
@NullMarked
package io.runink.cli.why;

import org.jspecify.annotations.NullMarked;
