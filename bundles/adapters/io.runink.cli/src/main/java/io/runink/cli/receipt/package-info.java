/** Text output for receipts and repeated runs. */
@NullMarked
package io.runink.cli.receipt;

import org.jspecify.annotations.NullMarked;
