/** External commands, which run alongside a slice. */
@NullMarked
package io.runink.agent.command;

import org.jspecify.annotations.NullMarked;
