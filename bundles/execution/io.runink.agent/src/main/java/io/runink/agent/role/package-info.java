/** Temporary credentials of roles, which the agent obtains with the node's identity for slices. */
@NullMarked
package io.runink.agent.role;

import org.jspecify.annotations.NullMarked;
