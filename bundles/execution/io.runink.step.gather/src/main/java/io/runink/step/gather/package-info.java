/** Steps that need many rows before they can emit output, such as sort, join and aggregate. */
@NullMarked
package io.runink.step.gather;

import org.jspecify.annotations.NullMarked;
