/** The writable directory on disk of a process that spills to named files. */
@NullMarked
package io.runink.agent.scratch;

import org.jspecify.annotations.NullMarked;
