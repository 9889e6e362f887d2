/** Creates and describes deployments and backfills. */
@NullMarked
package io.runink.operations.deploy;

import org.jspecify.annotations.NullMarked;
