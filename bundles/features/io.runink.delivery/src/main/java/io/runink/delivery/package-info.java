/** Takes changes from a workspace to a herd, and verifies the result. */
@NullMarked
package io.runink.delivery;

import org.jspecify.annotations.NullMarked;
