/** Tests of a node as a member of a cluster. */
@NullMarked
package io.runink.control.node;

import org.jspecify.annotations.NullMarked;
