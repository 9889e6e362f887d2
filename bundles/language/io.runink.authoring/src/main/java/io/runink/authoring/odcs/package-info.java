/** Reads and validates Open Data Contract Standard (ODCS) documents. */
@NullMarked
package io.runink.authoring.odcs;

import org.jspecify.annotations.NullMarked;
