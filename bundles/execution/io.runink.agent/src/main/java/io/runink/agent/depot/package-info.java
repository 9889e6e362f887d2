/** Fetches the files and secrets that runs need from other nodes. */
@NullMarked
package io.runink.agent.depot;

import org.jspecify.annotations.NullMarked;
