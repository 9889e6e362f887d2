/** Opens every file descriptor that the slices and commands of a run are given. */
@NullMarked
package io.runink.agent.grant;

import org.jspecify.annotations.NullMarked;
