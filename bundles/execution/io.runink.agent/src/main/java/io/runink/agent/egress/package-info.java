/** Network egress: slices and commands request connections to the hosts that they were granted. */
@NullMarked
package io.runink.agent.egress;

import org.jspecify.annotations.NullMarked;
