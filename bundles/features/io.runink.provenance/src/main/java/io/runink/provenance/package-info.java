/** Traces rows through a run, and issues and verifies receipts. */
@NullMarked
package io.runink.provenance;

import org.jspecify.annotations.NullMarked;
