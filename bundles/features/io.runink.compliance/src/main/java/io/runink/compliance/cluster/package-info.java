/** Extends searches and erasures to the other nodes of a cluster. */
@NullMarked
package io.runink.compliance.cluster;

import org.jspecify.annotations.NullMarked;
