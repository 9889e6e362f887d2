/** Plans and starts the runs that make datasets current. */
@NullMarked
package io.runink.operations.refresh;

import org.jspecify.annotations.NullMarked;
