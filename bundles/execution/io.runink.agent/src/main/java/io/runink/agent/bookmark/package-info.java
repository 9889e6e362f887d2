/** Decides where each source of a run starts to read, and which bookmarks the run commits. */
@NullMarked
package io.runink.agent.bookmark;

import org.jspecify.annotations.NullMarked;
