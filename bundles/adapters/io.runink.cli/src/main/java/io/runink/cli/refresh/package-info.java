/** The command that refreshes datasets, and the screens of their states. */
@NullMarked
package io.runink.cli.refresh;

import org.jspecify.annotations.NullMarked;
