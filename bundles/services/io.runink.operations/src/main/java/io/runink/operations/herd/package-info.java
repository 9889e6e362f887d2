/** Creates workspaces and stores uploaded files. */
@NullMarked
package io.runink.operations.herd;

import org.jspecify.annotations.NullMarked;
