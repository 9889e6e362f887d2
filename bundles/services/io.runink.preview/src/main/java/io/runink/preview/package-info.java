/** Reads, profiles, queries and searches datasets through temporary pipelines. */
@NullMarked
package io.runink.preview;

import org.jspecify.annotations.NullMarked;
