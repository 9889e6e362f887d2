/** {@code runi contract}: contract files and recorded versions. */
@NullMarked
package io.runink.cli.contract;

import org.jspecify.annotations.NullMarked;
