/** Plans and starts the runs that make datasets current. */
@NullMarked
package io.runink.refresh.rerun;

import org.jspecify.annotations.NullMarked;
