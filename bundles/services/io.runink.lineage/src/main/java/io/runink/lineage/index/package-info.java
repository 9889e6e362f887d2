/** An index over the event files that records which datasets each dataset derives from. */
@NullMarked
package io.runink.lineage.index;

import org.jspecify.annotations.NullMarked;
