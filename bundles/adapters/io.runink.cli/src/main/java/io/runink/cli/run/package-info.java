/** Commands that start and inspect runs, and their screens. */
@NullMarked
package io.runink.cli.run;

import org.jspecify.annotations.NullMarked;
