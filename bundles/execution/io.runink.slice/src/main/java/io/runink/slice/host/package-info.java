/**
 * A slice's access to the outside: the control channel to its agent, and the descriptors sent with
 * the claim for files, edges, scratch space, secrets and the network.
 */
@NullMarked
package io.runink.slice.host;

import org.jspecify.annotations.NullMarked;
