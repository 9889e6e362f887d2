/** Options and text output of the quarantine commands. */
@NullMarked
package io.runink.cli.quarantine;

import org.jspecify.annotations.NullMarked;
