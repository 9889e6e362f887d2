/** Signs and verifies receipts, and repeats runs. */
@NullMarked
package io.runink.provenance.receipt;

import org.jspecify.annotations.NullMarked;
