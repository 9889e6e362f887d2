/** Records the run history and deletes old files from a home according to its retention limits. */
@NullMarked
package io.runink.retention;

import org.jspecify.annotations.NullMarked;
