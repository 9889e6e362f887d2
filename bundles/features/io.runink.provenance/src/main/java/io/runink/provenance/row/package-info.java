/** Traces single rows through runs. */
@NullMarked
package io.runink.provenance.row;

import org.jspecify.annotations.NullMarked;
