/** The command {@code runi plan}, and the parts of it that {@code runi apply} shares. */
@NullMarked
package io.runink.cli.plan;

import org.jspecify.annotations.NullMarked;
