/** Commands for deployments, backfills and hooks, and their screens. */
@NullMarked
package io.runink.cli.deploy;

import org.jspecify.annotations.NullMarked;
